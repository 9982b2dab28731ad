pub(super) mod destinations;
pub(super) mod installation;
pub(super) mod objects;
pub(super) mod search;
pub(super) mod what_if;
use menagerie_model::{Health, Timestamp, clusters::ClusterState};
use menagerie_view::fleet::{Sort, Tally};

use super::{actions::names::running, clusters::no_access::no_access, count, time::TIME};
use crate::{
    fleet::{FacetMessages, FleetMessages, Headline, SavedViewMessages, count_reachable},
    number::thousands,
};

pub const FLEET: FleetMessages = FleetMessages {
    views: SavedViewMessages {
        title: text!("Saved views", "已保存的视图"),
        save: text!("Save this view", "保存此视图"),
        name: text!("Name", "名称"),
        shared: text!("Share with everyone", "与所有人共享"),
        saved: text!("Saved", "已保存"),
        none: text!(
            "None yet. Filter the fleet, then choose “Save this view”.",
            "还没有。先筛选集群，再选择“保存此视图”。"
        ),
        remove: text!("Remove", "移除"),
        shared_badge: text!("shared", "共享"),
    },
    title: text!("Fleet", "集群总览"),
    headline,
    reading: |clusters| {
        Some(match count_reachable(clusters) {
            0 => return None,
            n => message!(
                "{} connected.",
                "已连接 {}。",
                count!(n, ["cluster", "clusters"], ["个 Kubernetes 集群"])
            ),
        })
    },
    unreachable,
    all: text!("All", "全部"),
    changing: text!("Changing", "变更中"),
    by_health: text!("Filter by health", "按健康状态筛选"),
    list: text!("Ensembles", "集群"),
    caption: text!("Ensembles, those that need attention first", "集群，需要关注的在前"),
    search: text!("Filter", "筛选"),
    search_hint: text!("Filter: name, namespace, pod, node", "筛选：名称、命名空间、Pod、节点"),
    apply: text!("Apply", "应用"),
    clear: text!("Clear", "清除"),
    facet: FacetMessages {
        cluster: text!("Cluster", "Kubernetes 集群"),
        namespace: text!("Namespace", "命名空间"),
        driver: text!("Driver", "驱动"),
        version: text!("Version", "版本"),
        size: text!("Size", "规模"),
        selected: |name, value| message!("{name}: {value}", "{name}：{value}"),
        any: text!("Any", "全部"),
        voters: |n| {
            plural!(
                n.parse::<u16>().unwrap_or_default(),
                ["{n} voter", "{n} voters"],
                ["{n} 个投票成员"]
            )
        },
    },
    column: |sort| match sort {
        Sort::Health => text!("Health", "健康"),
        Sort::Name => text!("Ensemble", "集群"),
        Sort::Survives => text!("Survives", "余量"),
        Sort::Lag => text!("Lag", "落后"),
        Sort::Cluster => text!("Cluster", "Kubernetes 集群"),
        Sort::Version => text!("Version", "版本"),
        Sort::Znodes => text!("Znodes", "Znode 数"),
        Sort::Clients => text!("Clients", "客户端"),
        Sort::Since => text!("Since", "持续"),
    },
    column_hint: |sort| match sort {
        Sort::Survives => {
            Some(text!("How many more voters it can lose", "还能再失去几个投票成员而不停止写入"))
        }
        Sort::Lag => Some(text!(
            "Transactions by which the slowest voter trails the leader",
            "最慢的在服务投票成员落后 Leader 的事务数"
        )),
        Sort::Since => Some(text!("Start of the current health", "当前健康状态持续的时间")),
        _ => None,
    },
    quorum: text!("Quorum", "法定人数"),
    quorum_hint: text!(
        "Left of the divider: the required majority. Right: spare voters. Circles: observers.",
        "竖线左边：必须在服务的多数。右边：富余的投票成员。圆点：观察者。"
    ),
    driver: text!("Driver", "驱动"),
    operation: text!("Operation", "操作"),
    attention: |n| message!("Needs attention · {}", "需要关注 · {}", thousands(n)),
    maintenance: |n| message!("Changes in progress · {}", "按计划变更中 · {}", thousands(n)),
    serving: |n| message!("Healthy · {}", "正常服务 · {}", thousands(n)),
    stopped: |n| message!("Stopped · {}", "已停止 · {}", thousands(n)),
    rows: |n| count::ensembles(n),
    voters_needed: |n| message!("{n} more needed", "需要 {n}"),
    unknown_margin: "?",
    running,
    progress: |operation| message!("{} of {}", "{}/{} 步", operation.done, operation.steps),
    operations_unknown: text!(
        "Operations are unavailable: the database does not respond.",
        "操作未知：数据库没有应答。"
    ),
    range: |from, to, total| {
        message!("{}–{} of {}", "{}–{}，共 {}", thousands(from), thousands(to), thousands(total))
    },
    order_frozen: text!("Order is frozen while you read.", "查看期间各行位置不变。"),
    bulk_note: text!("Restart, upgrade or configure together:", "批量重启、升级或配置："),
    change_selected: text!("Change selected…", "变更所选集群…"),
    change_all: text!("All rows on this page…", "本页所有集群…"),
    re_sort: text!("Re-sort", "重新排序"),
    new_problems: text!("New problems", "新出现的问题"),
    more_problems: |n| message!("and {} more", "另有 {} 个", thousands(n)),
    new_rows: |n| message!("{n} new", "新增 {n} 个"),
    gone: text!("No longer exists.", "已不存在。"),
    previous: text!("Previous page", "上一页"),
    next: text!("Next page", "下一页"),
    empty: text!("No ensembles yet", "还没有集群"),
    empty_detail: |clusters| {
        let clusters = count!(clusters, ["cluster", "clusters"], ["个 Kubernetes 集群"]);
        message!(
            "No ZooKeeper that you may see was found on {clusters}. To add one that is missing, \
             label its StatefulSet menagerie.dev/zookeeper=true.",
            "Menagerie 读取了 {clusters}，没有找到你有权查看的 ZooKeeper。如有遗漏，请为其 \
             StatefulSet 加上标签 menagerie.dev/zookeeper=true。"
        )
    },
    create_first: text!("Create your first ensemble", "创建第一个集群"),
    create_first_hint: text!(
        "Unless your role or a policy limits it, it gets three small members with 1 GiB of storage \
         each.",
        "如果角色或策略没有限制，第一个集群有三个小规格成员，各用 1 GiB 存储。"
    ),
    create_first_reason: text!("First ensemble", "第一个集群"),
    create_custom: text!("Choose settings", "自定义设置"),
    no_role: text!("You have no role yet", "你还没有角色"),
    no_role_detail: text!("Without one you see no ensembles.", "没有角色就看不到任何集群。"),
    request_role: text!("Request a role", "申请角色"),
    no_clusters: text!("No cluster connected", "没有接入 Kubernetes 集群"),
    no_clusters_detail: text!(
        "Under Settings, an administrator can connect one, or add an ensemble by its address.",
        "管理员可在“设置”中接入 Kubernetes 集群，或按地址添加集群。"
    ),
    no_data: text!("No data yet", "状态未知"),
    no_match: text!("No matching ensembles", "没有匹配项"),
    no_match_detail: |total, query, has_filters| {
        let total = count::ensembles(total);
        match (query, has_filters) {
            ("", _) => {
                message!("{total}, none with this filter.", "共 {total}，没有符合此筛选的。")
            }
            (query, false) => {
                message!("{total}, none with “{query}”.", "共 {total}，没有包含“{query}”的。")
            }
            (query, true) => message!(
                "{total}, none with “{query}” and this filter.",
                "共 {total}，没有包含“{query}”且符合此筛选的。"
            ),
        }
    },
    did_you_mean: |name| {
        message!("Did you mean {}/{}?", "是否要找 {}/{}？", name.namespace, name.name)
    },
    clear_filter: text!("Clear the filter", "清除筛选"),
};

fn headline(tally: &Tally) -> String {
    let others = if tally.count(Health::Stopped) > 0 {
        text!("the others are healthy or stopped", "其余正常服务或已停止")
    } else {
        text!("the others are healthy", "其余正常服务")
    };
    let ensembles = |n: u32| count::ensembles(n);
    match Headline::choose(tally) {
        Headline::Degraded(n) => plural!(
            n,
            ["{} is degraded; none is at risk", "{} are degraded; none is at risk"],
            ["{}降级；再有一次故障也不会停止服务"],
            ensembles(n)
        ),
        Headline::AllUnknown(1) => message!("Your ensemble is unreachable", "唯一的集群无法连接"),
        Headline::AllUnknown(n) => message!("All {} are unknown", "全部 {}状态未知", ensembles(n)),
        Headline::Unknown(n) => plural!(
            n,
            ["{} is unknown; {others}", "{} are unknown; {others}"],
            ["{}状态未知；{others}"],
            ensembles(n)
        ),
        Headline::Empty => message!("No ensembles known", "没有已知的集群"),
        Headline::AllInMaintenance(n) => plural!(
            n,
            ["{} is being changed", "{} are being changed"],
            ["{}按计划变更中"],
            ensembles(n)
        ),
        Headline::InMaintenance(n) => {
            plural!(
                n,
                ["{} is being changed; {others}", "{} are being changed; {others}"],
                ["{}按计划变更中，{others}"],
                ensembles(n)
            )
        }
        Headline::AllStopped(n) => {
            plural!(n, ["{} is stopped", "{} are stopped"], ["{}已停止"], ensembles(n))
        }
        Headline::Stopped(n) => plural!(
            n,
            ["{} is stopped; the others are healthy", "{} are stopped; the others are healthy"],
            ["{}已停止；其余正常服务"],
            ensembles(n)
        ),
        Headline::AllHealthy(1) => message!("Your ensemble is healthy", "唯一的集群正常服务"),
        Headline::AllHealthy(n) => message!("All {} are healthy", "全部 {}正常服务", ensembles(n)),
        Headline::AtRisk(n) => {
            plural!(n, ["{} is at risk", "{} are at risk"], ["{}有风险"], ensembles(n))
        }
        Headline::NoQuorum(n) => {
            plural!(n, ["{} has no quorum", "{} have no quorum"], ["{}失去法定人数"], ensembles(n))
        }
        Headline::NoQuorumAndAtRisk(n, m) => {
            plural!(
                n,
                ["{} has no quorum; {m} at risk", "{} have no quorum; {m} at risk"],
                ["{}失去法定人数；{m} 个有风险"],
                ensembles(n)
            )
        }
    }
}

fn unreachable(cluster: &ClusterState, now: Timestamp) -> Option<String> {
    let since = cluster.unreachable_since?;
    let name = &cluster.name;
    let since = (TIME.timestamp)(since, now);
    let unknown = match cluster.ensembles {
        0 => message!("what it holds is unknown", "其内容未知"),
        n => plural!(n, ["{} is unknown", "{} are unknown"], ["{}状态未知"], count::ensembles(n)),
    };
    Some(match &cluster.no_access {
        Some(reason) => message!(
            "No access to {name} since {since}: {}; {unknown}.",
            "自 {since} 起无法访问 {name}：{}；{unknown}。",
            no_access(reason)
        ),
        None => message!(
            "{name} has not answered since {since}; {unknown}.",
            "{name} 自 {since} 起没有应答；{unknown}。"
        ),
    })
}
