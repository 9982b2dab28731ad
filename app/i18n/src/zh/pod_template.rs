use menagerie_model::{
    actions::pod_template::{AntiAffinity, PodFieldError, PodKey, PodTemplateSource, ReadOnlyReason},
    ensemble::driver::DriverKind,
    plan::GuardFact,
};
use menagerie_view::actions::pod_template::{CurrentPodField, CurrentVolume};

use super::super::pod_template::PodTemplateMessages;

pub const POD_TEMPLATE: PodTemplateMessages = PodTemplateMessages {
    title: "Pod 模板",
    stored_in: |object| match object.source {
        PodTemplateSource::StatefulSet => format!("它在 {} 的模板中。", object.title()),
        PodTemplateSource::Stackable => format!("它在 {} 的角色组 {} 中。", object.title(), object.group),
        _ => format!("它在 {} 中。", object.title()),
    },
    resources: "资源",
    resources_note: "每个成员",
    scheduling: "Pod 可以运行在哪里",
    scheduling_note: "相对于节点和彼此",
    metadata: "标签与注解",
    metadata_note: "每个 Pod",
    log: "日志与 JVM",
    probes: "探针",
    identity: "身份与安全",
    volume: "卷",
    volume_text,
    volume_note: "如需增大卷，请在“更多”中选择“卷扩容”。卷的 StorageClass 无法修改。",
    label,
    hint,
    choice,
    facts: "将会发生什么",
    facts_note: "尚未写入",
    restarts: |source| match source {
        PodTemplateSource::StatefulSet => "每项改动都会逐个重启成员，Leader 最后。",
        PodTemplateSource::Pravega | PodTemplateSource::OpenSaola => {
            "每项改动都会使 Operator 自行替换所有 Pod：一次一个，从编号最大的开始，不考虑谁是 Leader。"
        }
        PodTemplateSource::Stackable => "每项改动都会使 Kubernetes 自行替换所有 Pod：一次一个，从编号最大的开始，不考虑谁是 Leader。",
    },
    reserved: "由 Kubernetes、Operator 或 Menagerie 写入的内容不显示，并保持不变。",
    optional: "可选",
    more: "上限、节点、标签、身份、JVM 和日志",
    default_choice: "按惯例",
    review: "检查",
    review_next: "下一页显示每一行改动。在那里确认之前不会写入任何内容。",
    error,
};

fn volume_text(volume: &CurrentVolume) -> String {
    match (&volume.size, &volume.storage_class) {
        (Some(size), Some(class)) => format!("每个成员 {size}，存储类 {class}。"),
        (Some(size), None) => format!("每个成员 {size}。"),
        (None, Some(class)) => format!("存储类 {class}；各成员大小不同。"),
        (None, None) => "没有已知的卷。".into(),
    }
}

const fn label(key: PodKey) -> &'static str {
    match key {
        PodKey::Cpu => "CPU 请求量",
        PodKey::Memory => "内存请求量与上限",
        PodKey::HeapMb => "堆内存（MiB）",
        PodKey::NodeSelector => "节点选择器",
        PodKey::Tolerations => "容忍度",
        PodKey::AntiAffinity => "反亲和性",
        PodKey::Labels => "标签",
        PodKey::Annotations => "注解",
        PodKey::LogLevel => "日志级别",
        PodKey::LogFormat => "日志格式",
        PodKey::JvmOptions => "JVM 选项",
        PodKey::NodeAffinity => "节点亲和性",
        PodKey::ZoneSpread => "可用区分布",
        PodKey::CpuLimit => "CPU 上限",
        PodKey::LogCollection => "日志采集",
        PodKey::LivenessProbe => "存活探针",
        PodKey::ReadinessProbe => "就绪探针",
        PodKey::ImagePullSecrets => "镜像拉取 Secret",
        PodKey::PriorityClass => "优先级类",
        PodKey::ServiceAccount => "服务账号",
        PodKey::ReadOnlyRoot => "只读根文件系统",
        PodKey::ProbeType => "探针类型",
    }
}

fn hint(field: &CurrentPodField) -> String {
    let Some(reason) = field.read_only_reason else { return meaning(field.key).into() };
    refusal(reason).into()
}

const fn meaning(key: PodKey) -> &'static str {
    match key {
        PodKey::Cpu => "按 Kubernetes 的写法：500m 或 2。",
        PodKey::Memory => "例如 1Gi。新值同时用于两者。",
        PodKey::HeapMb => "最多为内存的四分之三。",
        PodKey::NodeSelector => "每行一个 key=value。只使用带有全部这些标签的节点。",
        PodKey::Tolerations => "按 kubectl 的污点写法，每行一个：key=value:NoSchedule、key:NoExecute，或 * 表示全部。",
        PodKey::AntiAffinity => "选择“必须”时，没有空闲节点的成员将无处运行。",
        PodKey::Labels => "每行一个 key=value。",
        PodKey::Annotations => "每行一个 key=value。",
        PodKey::LogLevel => "每个服务器日志的级别。",
        PodKey::LogFormat => "JSON 格式每行一个对象。",
        PodKey::JvmOptions => "用于调优，例如 -XX:MaxGCPauseMillis=50 或 -Xlog:gc。堆内存有单独的字段。",
        PodKey::NodeAffinity => "按 kubectl 的写法，每行一条：zone in (a,b)、disk!=hdd、gpu 或 !spot。节点必须满足全部规则。",
        PodKey::ZoneSpread => "使成员均匀分布在各可用区。卷已绑定可用区的成员不会迁移。",
        PodKey::CpuLimit => "例如 2。请求量超过上限时，上限会随之提高。",
        PodKey::LogCollection => "平台的日志代理所采集的内容。",
        PodKey::LivenessProbe => "未通过的成员会被 Kubernetes 重启。请为加载数据留出时间。省略的行使用默认值。",
        PodKey::ReadinessProbe => "未通过的成员不会接到新的客户端。省略的行使用默认值。",
        PodKey::ImagePullSecrets => "命名空间中 Secret 的名称，每行一个。",
        PodKey::PriorityClass | PodKey::ServiceAccount => "它会授予权限，因此必须列在策略中。",
        PodKey::ReadOnlyRoot => "开启后，成员的 /tmp 使用 emptyDir 卷。",
        PodKey::ProbeType => "在服务网格的 sidecar 之后，只有 HTTP 能反映成员是否在服务。",
    }
}

const fn refusal(reason: ReadOnlyReason) -> &'static str {
    match reason {
        ReadOnlyReason::HeapByOperator => "其 Operator 总是把内存的五分之四给 JVM。请修改内存。",
        ReadOnlyReason::LogByImage => "此项由镜像或其 Operator 决定，没有对应的参数。",
        ReadOnlyReason::LogByOperator => "其 Operator 把它写入 ConfigMap，从 Pod 上看不出是否生效。请在它自己的对象中修改 logging。",
        ReadOnlyReason::LogByOldConfigMap => "不支持：此集群由 Menagerie 的早期版本创建。",
        ReadOnlyReason::NotOwnEnsemble => "Menagerie 只为自己管理的集群修改此项。",
        ReadOnlyReason::NotOpenSaola => "Menagerie 只为 OpenSaola 的集群修改此项。",
        ReadOnlyReason::CustomAffinity => "其中含有此字段无法表示的备选项或运算符。请使用 kubectl 修改。",
        ReadOnlyReason::CustomJvmOptions => "这些选项是手动设置的，可能含有机密，因此不予显示。请使用 kubectl 修改。",
    }
}

fn choice(key: PodKey, value: &str) -> String {
    match AntiAffinity::from_key(value) {
        _ if (key, value) == (PodKey::ZoneSpread, "preferred") => "尽量".into(),
        None if value == "required" => "必须".into(),
        None if value == "both" => "标准输出和文件".into(),
        None if value == "stdout" => "标准输出".into(),
        None if value == "files" => "文件".into(),
        None if value == "text" => "文本".into(),
        None if ["json", "http", "tcp"].contains(&value) => value.to_uppercase(),
        None if value == "on" => "开启".into(),
        Some(AntiAffinity::Off) => "关闭".into(),
        Some(AntiAffinity::Preferred) => "尽量：不同节点、不同可用区".into(),
        Some(AntiAffinity::PreferredHostname) => "尽量：不同节点".into(),
        Some(AntiAffinity::PreferredZone) => "尽量：不同可用区".into(),
        Some(AntiAffinity::RequiredHostname) => "必须：不同节点".into(),
        Some(AntiAffinity::RequiredZone) => "必须：不同可用区".into(),
        None if value == "other" => "自定义".into(),
        None if value.is_empty() => "未设置".into(),
        None => value.into(),
    }
}

fn error(error: &PodFieldError) -> String {
    match error {
        PodFieldError::Required => "它已有值，不能为空。".into(),
        PodFieldError::Refused { reason } => refusal(*reason).into(),
        PodFieldError::NotAPair { line } => format!("“{line}”不是 key=value。"),
        PodFieldError::NotAKey { key } => format!("“{key}”不是键：只能用字母、数字、-、_ 和 .，前面可以有域名和 /。"),
        PodFieldError::NotAName { name } => format!("“{name}”不是合法的名称。只能使用小写字母、数字、连字符和点。"),
        PodFieldError::NotALabelValue { value } => {
            format!("“{value}”不是合法的值：最多 63 个字母、数字、-、_ 和 .（注解：最多 1024 个字符）。")
        }
        PodFieldError::Reserved { key } => format!("“{key}”属于 Kubernetes、Operator 或 Menagerie。"),
        PodFieldError::Duplicate { key } => format!("“{key}”出现了两次。"),
        PodFieldError::NotAToleration { line } => {
            format!("“{line}”不是污点；请写 key=value:NoSchedule、PreferNoSchedule 或 NoExecute。NoExecute 之后可以加“for 300s”。")
        }
        PodFieldError::NotANodeRule { line } => format!("“{line}”不是有效的规则。请写成 key in (a,b)、key notin (a)、key 或 !key。"),
        PodFieldError::NotAJvmOption { option } => {
            format!("不允许使用“{option}”。可使用 -XX:+Flag、-XX:Name=数值、-Xms、-Xmn、-Xss、-Xlog:gc 和 -Duser.timezone，最多 40 个。")
        }
        PodFieldError::NotAProbeTiming { line } => {
            format!("“{line}”不是探针参数。请把 failureThreshold、initialDelaySeconds、periodSeconds 或 timeoutSeconds 设为整数。")
        }
        PodFieldError::TimingOutOfBounds { name, min, max } => format!("{name} 必须在 {min} 到 {max} 之间。"),
        PodFieldError::LivenessTooStrict { min_s } => {
            format!("短暂的停顿就会导致成员重启。从首次失败到最后一次失败至少要有 {min_s} 秒，请提高 failureThreshold 或 periodSeconds。")
        }
        PodFieldError::TemplateUnsafe { value } => {
            format!("OpenSaola 的模板会把“{value}”当作自己的语法。只能用字母、数字、空格和 -_./:,=@+。")
        }
        PodFieldError::NotRemovable { line } => format!("OpenSaola 不会去掉已设置的内容：“{line}”会保留。请改为别的值。"),
    }
}

pub fn guard(fact: &GuardFact) -> String {
    match fact {
        GuardFact::PodTemplateSource { object: Some(object), .. } => format!("其 Pod 模板在 {object} 中。"),
        GuardFact::PodTemplateSource { object: None, .. } => "Menagerie 不修改它的 Pod 模板。".into(),
        GuardFact::PodTemplateChanged { count: 0 } => "没有任何字段会改变。".into(),
        GuardFact::PodTemplateChanged { count } => format!("{}将有新值。", super::count(*count, "个字段")),
        GuardFact::HeapPressure { data_mb, heap_mb } => format!("新的堆内存为 {heap_mb} MiB，而仅数据就占 {data_mb} MiB。"),
        GuardFact::NodesNotSeen => "不知道是否有节点能接纳新的 Pod。".into(),
        GuardFact::AntiAffinityNodes { members, nodes, zones: false } => {
            format!("{}必须运行在不同节点上；现在运行在 {nodes} 个节点上。", super::count(*members, "个成员"))
        }
        GuardFact::AntiAffinityNodes { members, zones: true, .. } => format!("{}必须运行在不同可用区。", super::count(*members, "个成员")),
        _ => String::new(),
    }
}

pub fn note(fact: &GuardFact) -> String {
    match fact {
        GuardFact::PodTemplateSource { driver: DriverKind::StatefulSet, object: None } => {
            "此 StatefulSet 不是由 Menagerie 创建的。请在其定义处（Helm、Git、kubectl）修改模板。".into()
        }
        GuardFact::PodTemplateSource { driver: DriverKind::Stackable, object: None } => {
            "它有多个角色组；请在它自己的对象中逐个修改。".into()
        }
        GuardFact::PodTemplateSource { object: None, .. } => "其管理者会把自己的值写回去。".into(),
        GuardFact::HeapPressure { .. } => "堆内存应为数据量的三倍以上；不足时，成员重启后可能耗尽内存。".into(),
        GuardFact::NodesNotSeen => "Menagerie 没有权限读取节点。若没有合适的节点，会停在第一个成员并说明，其他成员不受影响。".into(),
        GuardFact::AntiAffinityNodes { zones: true, .. } => {
            "这里不知道节点在哪些可用区。没有剩余可用区的成员会等待；其他成员不受影响。".into()
        }
        GuardFact::AntiAffinityNodes { members, nodes, .. } if nodes < members => "没有剩余节点的成员会等待；其他成员不受影响。".into(),
        _ => String::new(),
    }
}
