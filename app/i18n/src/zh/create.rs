use menagerie_model::{
    actions::create::{Preset, VolumePolicy, platform::MissingPrerequisite},
    ensemble::driver::DriverKind,
};

use super::super::create::{CreateMessages, majority, tolerated_losses};

pub const CREATE: CreateMessages = CreateMessages {
    title: "创建集群",
    errors: |n| format!("有 {n} 处需要更正，才能生成计划"),
    driver: "由谁运行",
    driver_note: "以后不能更改",
    driver_description: |kind| match kind {
        DriverKind::OpenSaola => "平台的 Middleware，由 pravega 的 Operator 运行：通过 reconfig 扩缩容，没有 ACL，只有其软件包的版本。",
        DriverKind::Pravega => "其 Operator 通过 reconfig 扩缩容并升级。它关闭 ACL，其状态可能滞后半分钟。",
        DriverKind::Stackable => "其 Operator 以 TLS 运行它，调整一个角色组，并可按要求停止。仅按其文档中的模式：这里没有人试过。",
        _ => "由 Menagerie 自己通过 reconfig 扩缩容，拥有自己的超级用户。无需安装其他东西。",
    },
    driver_clusters: |clusters| format!("可用于 {}", clusters.join("、")),
    driver_install: |kind| match kind {
        DriverKind::OpenSaola => {
            "没有 Kubernetes 集群可用：请先安装 OpenSaola，发布其 ZooKeeper 软件包（saola install），再为它创建 MiddlewareOperator。"
        }
        DriverKind::Pravega => {
            "没有 Kubernetes 集群可用：请先安装 pravega 的 zookeeper-operator 及其 CRD zookeeperclusters.zookeeper.pravega.io。"
        }
        DriverKind::Stackable => {
            "没有 Kubernetes 集群可用：请先安装 Stackable 的 commons、secret、listener 和 zookeeper Operator，以及 SecretClass tls。"
        }
        _ => "没有应答的 Kubernetes 集群。",
    },
    platform_missing: |cluster, missing| match missing {
        MissingPrerequisite::Platform => format!("{cluster}：未安装 OpenSaola。"),
        MissingPrerequisite::Package => {
            format!("{cluster}：没有启用的 ZooKeeper 软件包。请发布一个（saola install）；若仍如此，请看其 Secret 上的错误。")
        }
        MissingPrerequisite::Operator => {
            format!("{cluster}：没有就绪的 ZooKeeper MiddlewareOperator。请用基线 zookeeper-operator-standard 创建一个。")
        }
    },
    location: "位置",
    topology: "拓扑",
    topology_note: "按可承受的故障数选择",
    size: "规格",
    custom: "自定义",
    minimal: "最小规格或自定义",
    custom_hint: "在“高级”中设置成员数、CPU、内存和卷",
    custom_sizes: |form| {
        format!("{} 个成员，每个 {} CPU、{} 内存、{} 卷；可在“高级”中修改", form.members, form.cpu, form.memory, form.storage)
    },
    advanced: "高级",
    advanced_note: "管理方式、版本、规格、存储和调度",
    set_by_preset: "成员数、CPU、内存、堆和卷由预设决定。如需修改，请选择“自定义”。",
    preset: |preset| match preset {
        Preset::Development => "开发",
        Preset::Production => "生产",
    },
    features: "安全、指标、Observer 与配置",
    features_note: "适用于 Menagerie 自己运行的集群",
    metrics_hint: "供 Prometheus 采集，端口为 7000。",
    settings_hint: "按 zoo.cfg 的写法，每行一个 key=value。",
    preset_hint: |preset| match preset {
        Preset::Development => "1 个成员，1 CPU，2 Gi 内存，20 Gi 卷；不能失去任何成员",
        Preset::Production => "3 个成员，每个 2 CPU、4 Gi 内存、50 Gi 卷；可失去 1 个。由 Menagerie 运行时还包含 TLS 和指标",
    },
    resources: "规格与存储",
    choose: "请选择",
    members: "成员数",
    namespace_hint: "不存在时会创建",
    own_namespaces_hint: "你有权创建集群的命名空间",
    name_hint: "a–z、0–9 和“-”（字母数字开头）",
    per_member: "每个成员",
    heap_hint: "每个成员，MiB",
    storage_hint: "每个成员，数据与日志",
    default_class: "Kubernetes 集群的默认值",
    storage_class: |class| if class.default { format!("{}（默认）", class.name) } else { class.name.clone() },
    volume_policy: |volumes| match volumes {
        VolumePolicy::Retain => "卷，删除集群后保留",
        VolumePolicy::Delete => "卷，随集群一起删除",
        VolumePolicy::Ephemeral => "Pod，随 Pod 消失",
    },
    network: |is_closed| if is_closed { "客户端只能访问端口 2181" } else { "所有 Pod 可访问所有端口" },
    requirements: "所需资源",
    requirements_note: "尚未写入任何内容",
    fault_tolerance: |n| match n {
        1 => "1 个投票成员，承受不了任何故障。".into(),
        n => format!("{n} 个投票成员，可承受失去 {} 个。", tolerated_losses(n)),
    },
    write_cost: |n| match n {
        1 => "每次写入等待 1 块磁盘。".into(),
        n => format!("每次写入等待 {} 块磁盘。", majority(n)),
    },
    cpu: "处理器（CPU）",
    memory: "内存",
    volumes: "卷",
    times: |n, each| format!("{n} × {each}"),
    objects: "将创建",
    object_list: |kind| match kind {
        DriverKind::OpenSaola => &[
            "Middleware；平台由它生成 ZookeeperCluster，其 Operator 创建下面的一切",
            "自动生成的超级用户，取代软件包的公开默认值；Operator 对两者都不强制",
        ],
        DriverKind::Stackable => &[
            "ZookeeperCluster，含一个角色组；下面的一切由其 Operator 创建",
            "由 SecretClass tls 提供 TLS，它必须已存在",
            "堆为内存的五分之四，无论表单中写什么",
            "删除时保留卷",
        ],
        DriverKind::Pravega => &["ZookeeperCluster；下面的一切由其 Operator 创建"],
        _ => &[
            "StatefulSet，启动脚本在 ConfigMap 中",
            "两个 Service：成员用的 headless，客户端用的一个",
            "PodDisruptionBudget，每次只允许一个成员离开",
            "NetworkPolicy，成员之间的端口只对成员开放（选择时）",
            "Secret，自动生成的超级用户，从不显示",
        ],
    },
    review: "预览",
    review_next: "下一步：将写入的每个对象。在那里确认。",
    summary: |form| format!("{} 上的 {}/{}", form.cluster, form.namespace, form.name),
    no_cluster: "没有 Kubernetes 集群应答",
    no_cluster_detail: "只要有一个 API server 应答，就可以创建集群。",
};
