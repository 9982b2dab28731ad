use menagerie_model::{Health, Timestamp, actions::ActionKind, clusters::ClusterState, operations::OperationRow};
use menagerie_view::fleet::{Sort, Tally};

use super::{
    super::fleet::{FacetMessages, FleetMessages, Headline, SavedViewMessages, count_reachable},
    count,
    no_access::no_access,
    time::TIME,
};
use crate::number::thousands;

pub const FLEET: FleetMessages = FleetMessages {
    views: SavedViewMessages {
        title: "已保存的视图",
        save: "保存此视图",
        name: "名称",
        shared: "与所有人共享",
        saved: "已保存",
        none: "还没有。先筛选集群，再选择“保存此视图”。",
        remove: "移除",
        shared_badge: "共享",
    },
    title: "集群总览",
    headline,
    reading: |clusters| match count_reachable(clusters) {
        0 => String::new(),
        n => format!("已连接 {}。", count(n, "个 Kubernetes 集群")),
    },
    unreachable,
    all: "全部",
    changing: "变更中",
    by_health: "按健康状态筛选",
    list: "集群",
    caption: "集群，需要关注的在前",
    search: "筛选",
    search_hint: "筛选：名称、命名空间、Pod、节点",
    apply: "应用",
    clear: "清除",
    facet: FacetMessages {
        cluster: "Kubernetes 集群",
        namespace: "命名空间",
        driver: "驱动",
        version: "版本",
        size: "规模",
        selected: |name, value| format!("{name}：{value}"),
        any: "全部",
        voters: |n| format!("{n} 个投票成员"),
    },
    column: |sort| match sort {
        Sort::Health => "健康",
        Sort::Name => "集群",
        Sort::Survives => "余量",
        Sort::Lag => "落后",
        Sort::Cluster => "Kubernetes 集群",
        Sort::Version => "版本",
        Sort::Znodes => "Znode 数",
        Sort::Clients => "客户端",
        Sort::Since => "持续",
    },
    column_hint: |sort| match sort {
        Sort::Survives => Some("还能再失去几个投票成员而不停止写入"),
        Sort::Lag => Some("最慢的在服务投票成员落后 Leader 的事务数"),
        Sort::Since => Some("当前健康状态持续的时间"),
        _ => None,
    },
    quorum: "法定人数",
    quorum_hint: "竖线左边：必须在服务的多数。右边：富余的投票成员。圆点：观察者。",
    driver: "驱动",
    operation: "操作",
    attention: |n| format!("需要关注 · {}", thousands(n)),
    maintenance: |n| format!("按计划变更中 · {}", thousands(n)),
    serving: |n| format!("正常服务 · {}", thousands(n)),
    stopped: |n| format!("已停止 · {}", thousands(n)),
    rows: |n| count(n, "个集群"),
    voters_needed: |n| format!("需要 {n}"),
    unknown_margin: "?",
    running,
    progress: |operation| format!("{}/{} 步", operation.done, operation.steps),
    operations_unknown: "操作未知：数据库没有应答。",
    range: |from, to, total| format!("{}–{}，共 {}", thousands(from), thousands(to), thousands(total)),
    order_frozen: "查看期间各行位置不变。",
    bulk_note: "批量重启、升级或配置：",
    change_selected: "变更所选集群…",
    change_all: "本页所有集群…",
    re_sort: "重新排序",
    new_problems: "新出现的问题",
    more_problems: |n| format!("另有 {} 个", thousands(n)),
    new_rows: |n| format!("新增 {n} 个"),
    gone: "已不存在。",
    previous: "上一页",
    next: "下一页",
    empty: "还没有集群",
    empty_detail: |clusters| {
        let clusters = count(clusters, "个 Kubernetes 集群");
        format!("Menagerie 读取了 {clusters}，没有找到 ZooKeeper。如有遗漏，请为其 StatefulSet 加上标签 menagerie.dev/zookeeper=true。")
    },
    create_first: "创建第一个集群",
    create_first_hint: "如果角色或策略没有限制，第一个集群有三个小规格成员，各用 1 GiB 存储。",
    create_first_reason: "第一个集群",
    create_custom: "自定义设置",
    no_role: "你还没有角色",
    no_role_detail: "你已登录，但没有角色就看不到任何内容。管理员可在“访问权限”中为你绑定角色。",
    no_clusters: "没有接入 Kubernetes 集群",
    no_clusters_detail: "请在 Menagerie 的配置中添加 Kubernetes 集群。",
    no_data: "状态未知",
    no_match: "没有匹配项",
    no_match_detail: |total, query, has_filters| {
        let total = count(total, "个集群");
        match (query, has_filters) {
            ("", _) => format!("共 {total}，没有符合此筛选的。"),
            (query, false) => format!("共 {total}，没有包含“{query}”的。"),
            (query, true) => format!("共 {total}，没有包含“{query}”且符合此筛选的。"),
        }
    },
    did_you_mean: |name| format!("是否要找 {}/{}？", name.namespace, name.name),
    clear_filter: "清除筛选",
};

fn headline(tally: &Tally) -> String {
    let others = if tally.count(Health::Stopped) > 0 { "其余正常服务或已停止" } else { "其余正常服务" };
    let ensembles = |n: u32| count(n, "个集群");
    match Headline::choose(tally) {
        Headline::Degraded(n) => format!("{}降级；再有一次故障也不会停止服务", ensembles(n)),
        Headline::AllUnknown(1) => "唯一的集群无法连接".into(),
        Headline::AllUnknown(n) => format!("全部 {}状态未知", ensembles(n)),
        Headline::Unknown(n) => format!("{}状态未知；{others}", ensembles(n)),
        Headline::Empty => "没有已知的集群".into(),
        Headline::AllInMaintenance(n) => format!("{}按计划变更中", ensembles(n)),
        Headline::InMaintenance(n) => format!("{}按计划变更中，{others}", ensembles(n)),
        Headline::AllStopped(n) => format!("{}已停止", ensembles(n)),
        Headline::Stopped(n) => format!("{}已停止；其余正常服务", ensembles(n)),
        Headline::AllHealthy(1) => "唯一的集群正常服务".into(),
        Headline::AllHealthy(n) => format!("全部 {}正常服务", ensembles(n)),
        Headline::AtRisk(n) => format!("{}再有一次故障就会停止服务", ensembles(n)),
        Headline::NoQuorum(n) => format!("{}失去法定人数", ensembles(n)),
        Headline::NoQuorumAndAtRisk(n, m) => format!("{}失去法定人数；{m} 个再有一次故障就会停止服务", ensembles(n)),
    }
}

fn unreachable(cluster: &ClusterState, now: Timestamp) -> Option<String> {
    let since = cluster.unreachable_since?;
    let name = &cluster.name;
    let since = (TIME.timestamp)(since, now);
    let unknown = match cluster.ensembles {
        0 => "其内容未知".into(),
        n => format!("{}状态未知", count(n, "个集群")),
    };
    Some(match &cluster.no_access {
        Some(reason) => format!("自 {since} 起无法访问 {name}：{}；{unknown}。", no_access(reason)),
        None => format!("{name} 自 {since} 起没有应答；{unknown}。"),
    })
}

fn running(operation: &OperationRow) -> String {
    match (operation.action, operation.sizes) {
        (ActionKind::Scale, Some((from, to))) => format!("扩缩容 {from} → {to}"),
        (ActionKind::Scale, None) => "扩缩容".into(),
        (ActionKind::Stop, _) => "停止".into(),
        (ActionKind::Repair, _) => "修复".into(),
        (ActionKind::Replace, _) => "替换成员".into(),
        (ActionKind::ExpandVolumes, _) => "卷扩容".into(),
        (ActionKind::Adopt, _) => "接管".into(),
        (ActionKind::UndoAdoption, _) => "撤销接管".into(),
        (ActionKind::Restore, _) => "恢复".into(),
        (ActionKind::Recover, _) => "重建".into(),
        (ActionKind::Security, _) => "修改 TLS 和 SASL".into(),
        (ActionKind::Start, _) => "启动".into(),
        (ActionKind::Delete, _) => "删除".into(),
        (ActionKind::Configure, _) => "修改配置".into(),
        (ActionKind::PodTemplate, _) => "修改 Pod 模板".into(),
        (ActionKind::Restart, _) => "重启".into(),
        (ActionKind::Upgrade, _) => "升级".into(),
        (ActionKind::Create, _) => "创建".into(),
    }
}
