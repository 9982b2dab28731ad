use menagerie_model::{
    actions::create::{Preset, VolumePolicy, fact::CreateFact, platform::MissingPrerequisite},
    ensemble::driver::DriverKind,
};

use super::super::{COMMA, list};
use crate::actions::create::{CreateMessages, majority, tolerated_losses};

pub const CREATE: CreateMessages = CreateMessages {
    title: text!("Create an ensemble", "创建集群"),
    errors: |n| {
        message!(
            "{} to correct",
            "有 {}需要更正，才能生成计划",
            count!(n, ["field", "fields"], ["处"])
        )
    },
    driver: text!("Managed by", "由谁运行"),
    driver_note: text!("can't be changed later", "以后不能更改"),
    driver_description: |kind| match kind {
        DriverKind::OpenSaola => {
            text!(
                "A Middleware, run by the operator of OpenSaola's package. Scales by reconfig; no \
                 ACLs; only the package's versions.",
                "平台的 Middleware，由 pravega 的 Operator 运行：通过 reconfig 扩缩容，没有 ACL，\
                 只有其软件包的版本。"
            )
        }
        DriverKind::Pravega => text!(
            "The pravega operator scales by reconfig and upgrades. It disables ACLs, and its \
             status lags by up to 30 s.",
            "其 Operator 通过 reconfig 扩缩容并升级。它关闭 ACL，其状态可能滞后半分钟。"
        ),
        DriverKind::Stackable => text!(
            "The Stackable operator, with TLS. Experimental: not tested against the real operator.",
            "其 Operator 以 TLS 运行它，调整一个角色组，并可按要求停止。仅按其文档中的模式：\
             这里没有人试过。"
        ),
        _ => text!(
            "Menagerie itself: scales by reconfig, upgrades, stops and starts. No operator needed.",
            "由 Menagerie 自己通过 reconfig 扩缩容，拥有自己的超级用户。无需安装其他东西。"
        ),
    },
    driver_clusters: |clusters| message!("On {}", "可用于 {}", clusters.join(COMMA)),
    driver_install: |kind| match kind {
        DriverKind::OpenSaola => {
            text!(
                "Not available on any cluster: install OpenSaola, publish its ZooKeeper package \
                 (saola install), then create a MiddlewareOperator.",
                "没有 Kubernetes 集群可用：请先安装 OpenSaola，发布其 ZooKeeper 软件包（saola \
                 install），再为它创建 MiddlewareOperator。"
            )
        }
        DriverKind::Pravega => {
            text!(
                "Not available on any cluster: install the pravega zookeeper-operator and its CRD \
                 zookeeperclusters.zookeeper.pravega.io.",
                "没有 Kubernetes 集群可用：请先安装 pravega 的 zookeeper-operator 及其 CRD \
                 zookeeperclusters.zookeeper.pravega.io。"
            )
        }
        DriverKind::Stackable => {
            text!(
                "Not available on any cluster: install the Stackable commons, secret, listener and \
                 zookeeper operators, and the SecretClass tls.",
                "没有 Kubernetes 集群可用：请先安装 Stackable 的 commons、secret、listener 和 \
                 zookeeper Operator，以及 SecretClass tls。"
            )
        }
        _ => text!("No reachable cluster.", "没有应答的 Kubernetes 集群。"),
    },
    platform_missing: |cluster, missing| match missing {
        MissingPrerequisite::Platform => {
            message!("{cluster}: OpenSaola is not installed.", "{cluster}：未安装 OpenSaola。")
        }
        MissingPrerequisite::Package => {
            message!(
                "{cluster}: no ZooKeeper package is enabled. Publish one (saola install); if it \
                 stays disabled, see the error on its Secret.",
                "{cluster}：没有启用的 ZooKeeper 软件包。请发布一个（saola install）；若仍如此，\
                 请看其 Secret 上的错误。"
            )
        }
        MissingPrerequisite::Operator => {
            message!(
                "{cluster}: no MiddlewareOperator for ZooKeeper is ready. Create one with the \
                 baseline zookeeper-operator-standard.",
                "{cluster}：没有就绪的 ZooKeeper MiddlewareOperator。请用基线 \
                 zookeeper-operator-standard 创建一个。"
            )
        }
    },
    location: text!("Where", "位置"),
    topology: text!("Topology", "拓扑"),
    topology_note: text!("more voters, more failures tolerated", "按可承受的故障数选择"),
    size: text!("Size", "规格"),
    custom: text!("Custom", "自定义"),
    minimal: text!("Minimal or custom", "最小规格或自定义"),
    custom_hint: text!(
        "Set members, CPU, memory and volume under Advanced",
        "在“高级”中设置成员数、CPU、内存和卷"
    ),
    custom_sizes: |form| {
        message!(
            "{} × {} CPU, {} memory, {} volume; change it under Advanced",
            "{} 个成员，每个 {} CPU、{} 内存、{} 卷；可在“高级”中修改",
            form.members,
            form.cpu,
            form.memory,
            form.storage
        )
    },
    advanced: text!("Advanced", "高级"),
    advanced_note: text!(
        "driver, version, sizes, storage and placement",
        "管理方式、版本、规格、存储和调度"
    ),
    set_by_preset: text!(
        "The preset sets members, CPU, memory, heap and volume. Choose Custom to change them.",
        "成员数、CPU、内存、堆和卷由预设决定。如需修改，请选择“自定义”。"
    ),
    preset: |preset| match preset {
        Preset::Development => text!("Development", "开发"),
        Preset::Production => text!("Production", "生产"),
    },
    features: text!("Security, metrics, observers and settings", "安全、指标、Observer 与配置"),
    features_note: text!(
        "for ensembles that Menagerie runs itself",
        "适用于 Menagerie 自己运行的集群"
    ),
    metrics_hint: text!("For Prometheus, on port 7000.", "供 Prometheus 采集，端口为 7000。"),
    settings_hint: text!(
        "key=value, one per line, as in zoo.cfg.",
        "按 zoo.cfg 的写法，每行一个 key=value。"
    ),
    preset_hint: |preset| match preset {
        Preset::Development => {
            text!(
                "1 member, 1 CPU, 2 Gi memory, 20 Gi volume; survives no loss",
                "1 个成员，1 CPU，2 Gi 内存，20 Gi 卷；不能失去任何成员"
            )
        }
        Preset::Production => {
            text!(
                "3 members, each 2 CPU, 4 Gi memory, 50 Gi volume; survives the loss of 1. With \
                 the Menagerie driver, it also gets TLS and metrics",
                "3 个成员，每个 2 CPU、4 Gi 内存、50 Gi 卷；可失去 1 个。由 Menagerie 运行时还包含 \
                 TLS 和指标"
            )
        }
    },
    resources: text!("Size and storage", "规格与存储"),
    choose: text!("Choose one", "请选择"),
    members: text!("Members", "成员数"),
    namespace_hint: text!("Created if missing", "不存在时会创建"),
    own_namespaces_hint: text!("Where you can create ensembles", "你有权创建集群的命名空间"),
    name_hint: text!("a–z, 0–9 and “-”", "a–z、0–9 和“-”（字母数字开头）"),
    per_member: text!("per member", "每个成员"),
    heap_hint: text!("MiB per member", "每个成员，MiB"),
    storage_hint: text!("per member, data and log", "每个成员，数据与日志"),
    default_class: text!("The cluster's default", "Kubernetes 集群的默认值"),
    storage_class: |class| {
        if class.default {
            message!("{} (default)", "{}（默认）", class.name)
        } else {
            class.name.clone()
        }
    },
    volume_policy: |volumes| match volumes {
        VolumePolicy::Retain => text!("Keep volumes after deletion", "卷，删除集群后保留"),
        VolumePolicy::Delete => text!("Delete volumes with the ensemble", "卷，随集群一起删除"),
        VolumePolicy::Ephemeral => {
            text!("No volumes (data is lost with the pods)", "Pod，随 Pod 消失")
        }
    },
    network: |is_closed| {
        if is_closed {
            text!("Clients on port 2181 only", "客户端只能访问端口 2181")
        } else {
            text!("Every port from every pod", "所有 Pod 可访问所有端口")
        }
    },
    requirements: text!("Requirements", "所需资源"),
    requirements_note: text!("nothing is written yet", "尚未写入任何内容"),
    fault_tolerance: |n| match n {
        1 => message!("1 voter, survives no loss.", "1 个投票成员，承受不了任何故障。"),
        n => message!(
            "{n} voters, survives the loss of {}.",
            "{n} 个投票成员，可承受失去 {} 个。",
            tolerated_losses(n)
        ),
    },
    write_cost: |n| match n {
        1 => message!("A write waits for 1 disk.", "每次写入等待 1 块磁盘。"),
        n => message!("A write waits for {} disks.", "每次写入等待 {} 块磁盘。", majority(n)),
    },
    cpu: text!("CPU", "处理器（CPU）"),
    memory: text!("Memory", "内存"),
    volumes: text!("Volumes", "卷"),
    times: |n, each| format!("{n} × {each}"),
    objects: text!("What will be created", "将创建"),
    object_list: |kind| match kind {
        DriverKind::OpenSaola => &[
            text!(
                "Middleware; OpenSaola and its operator create everything below it",
                "Middleware；平台由它生成 ZookeeperCluster，其 Operator 创建下面的一切"
            ),
            text!(
                "A generated super-user password instead of the package's public one; the operator \
                 enforces neither",
                "自动生成的超级用户，取代软件包的公开默认值；Operator 对两者都不强制"
            ),
        ],
        DriverKind::Stackable => &[
            text!(
                "ZookeeperCluster with one role group; its operator creates everything below it",
                "ZookeeperCluster，含一个角色组；下面的一切由其 Operator 创建"
            ),
            text!(
                "TLS from the SecretClass tls, which must exist",
                "由 SecretClass tls 提供 TLS，它必须已存在"
            ),
            text!(
                "A heap of 80% of the memory, regardless of the form",
                "堆为内存的五分之四，无论表单中写什么"
            ),
            text!("Volumes are kept when it is deleted", "删除时保留卷"),
        ],
        DriverKind::Pravega => &[text!(
            "ZookeeperCluster; its operator creates everything below it",
            "ZookeeperCluster；下面的一切由其 Operator 创建"
        )],
        _ => &[
            text!(
                "StatefulSet with its start script in a ConfigMap",
                "StatefulSet，启动脚本在 ConfigMap 中"
            ),
            text!(
                "Services: one headless for the members, one for clients",
                "两个 Service：成员用的 headless，客户端用的一个"
            ),
            text!(
                "PodDisruptionBudget: one member at a time",
                "PodDisruptionBudget，每次只允许一个成员离开"
            ),
            text!(
                "NetworkPolicy that closes the members' internal ports, if selected",
                "NetworkPolicy，成员之间的端口只对成员开放（选择时）"
            ),
            text!(
                "Secret with a generated super-user password, never shown",
                "Secret，自动生成的超级用户，从不显示"
            ),
        ],
    },
    review: text!("Review", "预览"),
    review_next: text!(
        "Next: every object that will be written. Nothing is written until you confirm.",
        "下一步：将写入的每个对象。在那里确认。"
    ),
    summary: |form| {
        message!("{}/{} on {}", "{2} 上的 {0}/{1}", form.namespace, form.name, form.cluster)
    },
    no_cluster: text!("No cluster is reachable", "没有 Kubernetes 集群应答"),
    no_cluster_detail: text!(
        "You can create an ensemble as soon as an API server responds.",
        "只要有一个 API server 应答，就可以创建集群。"
    ),
};

pub fn guard(fact: &CreateFact) -> String {
    match fact {
        CreateFact::VolumesTakenOver { claims, known: true } => {
            message!("The ensemble reuses the data on {}.", "集群重用 {} 上的数据。", list(claims))
        }
        CreateFact::VolumesTakenOver { known: false, .. } => {
            message!(
                "The kept volumes are not from an ensemble that Menagerie created.",
                "保留的卷不是来自 Menagerie 创建的集群。"
            )
        }
        CreateFact::NameFree { taken_by: None } => message!("Name available.", "名称未被占用。"),
        CreateFact::NameFree { taken_by: Some(by) } => {
            message!("{by} already has this name.", "{by} 已占用该名称。")
        }
        CreateFact::ImagePull { image } => {
            message!("{image} may have to be pulled.", "没有已知的节点拥有镜像 {image}。")
        }
        CreateFact::PortsOpen { .. } => message!(
            "No NetworkPolicy: every pod that reaches its members can reach all of their ports.",
            "没有 NetworkPolicy：能访问其成员的 Pod 可以访问它们的所有端口。"
        ),
        CreateFact::DataNotRetained { volumes: VolumePolicy::Ephemeral } => {
            message!("The data will be stored in the pods.", "它的数据将在 Pod 中。")
        }
        CreateFact::DataNotRetained { .. } => {
            message!("Its volumes will be deleted with the ensemble.", "它的卷将随它一起删除。")
        }
        CreateFact::NotWatched { namespace, watched } => {
            message!(
                "No ready MiddlewareOperator watches {namespace}; the ready ones watch {}.",
                "没有就绪的 MiddlewareOperator 作用于 {namespace}；已就绪的作用于 {}。",
                list(watched)
            )
        }
        CreateFact::NamespaceCreated { namespace } => {
            message!("Namespace {namespace} will be created.", "命名空间 {namespace} 也将被创建。")
        }
        CreateFact::NamespaceRestricted { namespace } => message!(
            "Namespace {namespace} enforces Pod Security “restricted”.",
            "命名空间 {namespace} 强制执行 Pod 安全级别“restricted”。"
        ),
    }
}

pub fn guard_note(fact: &CreateFact) -> Option<String> {
    Some(match fact {
        CreateFact::VolumesTakenOver { known: true, .. } => message!(
            "Sessions and ephemeral znodes of the old ensemble expire; all other data is restored. \
             Of its settings, only jute.maxbuffer and the encoding of passwords are, if Menagerie \
             deleted it.",
            "旧集群的会话和临时 znode 会过期；其余数据都会恢复。其配置中只有 jute.maxbuffer \
             和密码的编码会恢复，前提是旧集群由 Menagerie 删除。"
        ),
        CreateFact::VolumesTakenOver { known: false, .. } => message!(
            "Its servers would not find the data. Restore the ensemble the way it was created.",
            "它的服务器找不到数据。请按原来的创建方式恢复该集群。"
        ),
        CreateFact::PortsOpen { refused: true } => {
            message!(
                "Menagerie lacks permission to create one. Apply the current role menagerie-act, \
                 or restrict ports 2888, 3888 and 8080 yourself.",
                "Menagerie 没有创建它的权限。请应用当前的角色 menagerie-act，或自行限制端口 2888、\
                 3888 和 8080。"
            )
        }
        CreateFact::PortsOpen { refused: false } => {
            message!(
                "Members don't authenticate each other, so anyone who reaches ports 2888 and 3888 \
                 could join them. Restrict these ports yourself.",
                "成员之间没有身份验证，能访问端口 2888 和 3888 的任何人都可能加入集群。\
                 请自行限制这些端口。"
            )
        }
        CreateFact::DataNotRetained { volumes: VolumePolicy::Ephemeral } => {
            message!(
                "If all pods stop at once, all data is lost. Use this only for data that can be \
                 recreated.",
                "当所有 Pod 同时消失时，取而代之的是一个新的空集群。只适合可以重新生成的数据。"
            )
        }
        CreateFact::DataNotRetained { .. } => {
            message!(
                "You won't be able to delete the ensemble and keep its data.",
                "删除它就是删除数据：要求保留卷的删除会被拒绝。"
            )
        }
        CreateFact::NotWatched { .. } => {
            message!(
                "Without an operator there, no pods will be created.",
                "除非另有 Operator 作用于那里，否则不会创建 Pod。"
            )
        }
        CreateFact::ImagePull { .. } => {
            message!("The first start waits until it is pulled.", "首次启动要等镜像拉取完成。")
        }
        CreateFact::NamespaceRestricted { .. } => message!(
            "The pods of pravega's operator can't meet it, so Kubernetes would refuse them. Choose \
             another namespace, or let Menagerie run the ensemble.",
            "pravega Operator 的 Pod 无法满足该级别，Kubernetes 会拒绝它们。请选择其他命名空间，\
             或由 Menagerie 运行该集群。"
        ),
        CreateFact::NameFree { .. } | CreateFact::NamespaceCreated { .. } => return None,
    })
}
