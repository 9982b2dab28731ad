use menagerie_model::{
    actions::pod_template::{
        AntiAffinity, PodFieldError, PodKey, PodTemplateFact, PodTemplateSource, ReadOnlyReason,
    },
    ensemble::driver::DriverKind,
};
use menagerie_view::actions::pod_template::{CurrentPodField, CurrentVolume};

use crate::actions::pod_template::PodTemplateMessages;

pub const POD_TEMPLATE: PodTemplateMessages = PodTemplateMessages {
    title: text!("Pod template", "Pod 模板"),
    stored_in: |object| match object.source {
        PodTemplateSource::StatefulSet => {
            message!("Stored in the template of {}.", "它在 {} 的模板中。", object.title())
        }
        PodTemplateSource::Stackable => {
            message!(
                "Stored in role group {} of {}.",
                "它在 {1} 的角色组 {0} 中。",
                object.group,
                object.title()
            )
        }
        _ => message!("Stored in {}.", "它在 {} 中。", object.title()),
    },
    resources: text!("Resources", "资源"),
    resources_note: text!("of each member", "每个成员"),
    scheduling: text!("Where pods may run", "Pod 可以运行在哪里"),
    scheduling_note: text!("by nodes and by each other", "相对于节点和彼此"),
    metadata: text!("Labels and annotations", "标签与注解"),
    metadata_note: text!("of each pod", "每个 Pod"),
    log: text!("Log and JVM", "日志与 JVM"),
    probes: text!("Probes", "探针"),
    identity: text!("Identity and security", "身份与安全"),
    volume: text!("Volume", "卷"),
    volume_text,
    volume_note: text!(
        "To make the volumes larger, choose Expand volumes under More. Their StorageClass can't be \
         changed.",
        "如需增大卷，请在“更多”中选择“卷扩容”。卷的 StorageClass 无法修改。"
    ),
    label,
    hint,
    choice,
    facts: text!("What happens", "将会发生什么"),
    facts_note: text!("nothing is changed yet", "尚未写入"),
    restarts: |source| match source {
        PodTemplateSource::StatefulSet => {
            text!(
                "Every change restarts the members one at a time, leader last.",
                "每项改动都会逐个重启成员，Leader 最后。"
            )
        }
        PodTemplateSource::Pravega | PodTemplateSource::OpenSaola => {
            text!(
                "With every change, the operator replaces all pods: one at a time, highest number \
                 first, regardless of the leader.",
                "每项改动都会使 Operator 自行替换所有 Pod：一次一个，从编号最大的开始，不考虑谁是 \
                 Leader。"
            )
        }
        PodTemplateSource::Stackable => {
            text!(
                "With every change, Kubernetes replaces all pods: one at a time, highest number \
                 first, regardless of the leader.",
                "每项改动都会使 Kubernetes 自行替换所有 Pod：一次一个，从编号最大的开始，\
                 不考虑谁是 Leader。"
            )
        }
    },
    reserved: text!(
        "Entries set by Kubernetes, operators or Menagerie are hidden and kept.",
        "由 Kubernetes、Operator 或 Menagerie 写入的内容不显示，并保持不变。"
    ),
    optional: text!("optional", "可选"),
    more: text!(
        "Limits, nodes, labels, identity, JVM and log",
        "上限、节点、标签、身份、JVM 和日志"
    ),
    default_choice: text!("Default", "按惯例"),
    review: text!("Review", "检查"),
    review_next: text!(
        "Next: every changed line. Nothing is written until you confirm.",
        "下一页显示每一行改动。在那里确认之前不会写入任何内容。"
    ),
    error,
};

fn volume_text(volume: &CurrentVolume) -> String {
    match (&volume.size, &volume.storage_class) {
        (Some(size), Some(class)) => message!(
            "{size} of class {class} for each member.",
            "每个成员 {size}，存储类 {class}。"
        ),
        (Some(size), None) => message!("{size} for each member.", "每个成员 {size}。"),
        (None, Some(class)) => message!(
            "Class {class}; members have different sizes.",
            "存储类 {class}；各成员大小不同。"
        ),
        (None, None) => message!("No volume is known.", "没有已知的卷。"),
    }
}

const fn label(key: PodKey) -> &'static str {
    match key {
        PodKey::Cpu => text!("CPU request", "CPU 请求量"),
        PodKey::Memory => text!("Memory request and limit", "内存请求量与上限"),
        PodKey::HeapMb => text!("Heap, MiB", "堆内存（MiB）"),
        PodKey::NodeSelector => text!("Node selector", "节点选择器"),
        PodKey::Tolerations => text!("Tolerations", "容忍度"),
        PodKey::AntiAffinity => text!("Anti-affinity", "反亲和性"),
        PodKey::Labels => text!("Labels", "标签"),
        PodKey::Annotations => text!("Annotations", "注解"),
        PodKey::LogLevel => text!("Log level", "日志级别"),
        PodKey::LogFormat => text!("Log format", "日志格式"),
        PodKey::JvmOptions => text!("JVM options", "JVM 选项"),
        PodKey::NodeAffinity => text!("Node affinity", "节点亲和性"),
        PodKey::ZoneSpread => text!("Zone spread", "可用区分布"),
        PodKey::CpuLimit => text!("CPU limit", "CPU 上限"),
        PodKey::LogCollection => text!("Log collection", "日志采集"),
        PodKey::LivenessProbe => text!("Liveness probe", "存活探针"),
        PodKey::ReadinessProbe => text!("Readiness probe", "就绪探针"),
        PodKey::ImagePullSecrets => text!("Image pull secrets", "镜像拉取 Secret"),
        PodKey::PriorityClass => text!("Priority class", "优先级类"),
        PodKey::ServiceAccount => text!("Service account", "服务账号"),
        PodKey::ReadOnlyRoot => text!("Read-only root file system", "只读根文件系统"),
        PodKey::ProbeType => text!("Probe type", "探针类型"),
    }
}

fn hint(field: &CurrentPodField) -> String {
    let Some(reason) = field.read_only_reason else { return meaning(field.key).into() };
    refusal(reason).into()
}

const fn meaning(key: PodKey) -> &'static str {
    match key {
        PodKey::Cpu => text!("E.g. 500m or 2.", "按 Kubernetes 的写法：500m 或 2。"),
        PodKey::Memory => text!("E.g. 1Gi. A new value sets both.", "例如 1Gi。新值同时用于两者。"),
        PodKey::HeapMb => text!("At most three quarters of the memory.", "最多为内存的四分之三。"),
        PodKey::NodeSelector => text!(
            "key=value, one per line. Pods run only on nodes with all of these labels.",
            "每行一个 key=value。只使用带有全部这些标签的节点。"
        ),
        PodKey::Tolerations => text!(
            "One taint per line, as in kubectl: key=value:NoSchedule, key:NoExecute, or * for all.",
            "按 kubectl 的污点写法，每行一个：key=value:NoSchedule、key:NoExecute，或 * 表示全部。"
        ),
        PodKey::AntiAffinity => {
            text!(
                "With Required, a member stays Pending if no separate node is free.",
                "选择“必须”时，没有空闲节点的成员将无处运行。"
            )
        }
        PodKey::Labels => text!("key=value, one per line.", "每行一个 key=value。"),
        PodKey::Annotations => text!("key=value, one per line.", "每行一个 key=value。"),
        PodKey::LogLevel => text!("Of each ZooKeeper server.", "每个服务器日志的级别。"),
        PodKey::LogFormat => text!("JSON has one object per line.", "JSON 格式每行一个对象。"),
        PodKey::JvmOptions => text!(
            "For tuning, such as -XX:MaxGCPauseMillis=50 or -Xlog:gc. The heap has its own field.",
            "用于调优，例如 -XX:MaxGCPauseMillis=50 或 -Xlog:gc。堆内存有单独的字段。"
        ),
        PodKey::NodeAffinity => text!(
            "One rule per line, as in kubectl: zone in (a,b), disk!=hdd, gpu or !spot. Nodes must \
             meet all.",
            "按 kubectl 的写法，每行一条：zone in (a,b)、disk!=hdd、gpu 或 !spot。\
             节点必须满足全部规则。"
        ),
        PodKey::ZoneSpread => text!(
            "Evens out members across zones. It moves no member whose volume is bound to a zone.",
            "使成员均匀分布在各可用区。卷已绑定可用区的成员不会迁移。"
        ),
        PodKey::CpuLimit => text!(
            "E.g. 2. It rises with a request that exceeds it.",
            "例如 2。请求量超过上限时，上限会随之提高。"
        ),
        PodKey::LogCollection => {
            text!("What the platform's log agent collects.", "平台的日志代理所采集的内容。")
        }
        PodKey::LivenessProbe => {
            text!(
                "Kubernetes restarts a member that fails it. Leave time to load the data. A line \
                 left out gets its default.",
                "未通过的成员会被 Kubernetes 重启。请为加载数据留出时间。省略的行使用默认值。"
            )
        }
        PodKey::ReadinessProbe => text!(
            "A member that fails it gets no new clients. A line left out gets its default.",
            "未通过的成员不会接到新的客户端。省略的行使用默认值。"
        ),
        PodKey::ImagePullSecrets => text!(
            "Names of Secrets in the namespace, one per line.",
            "命名空间中 Secret 的名称，每行一个。"
        ),
        PodKey::PriorityClass | PodKey::ServiceAccount => {
            text!(
                "A policy must list it, because it grants rights.",
                "它会授予权限，因此必须列在策略中。"
            )
        }
        PodKey::ReadOnlyRoot => text!(
            "The members then get an emptyDir volume for /tmp.",
            "开启后，成员的 /tmp 使用 emptyDir 卷。"
        ),
        PodKey::ProbeType => text!(
            "Behind a service mesh's sidecar, only HTTP shows whether a member serves.",
            "在服务网格的 sidecar 之后，只有 HTTP 能反映成员是否在服务。"
        ),
    }
}

const fn refusal(reason: ReadOnlyReason) -> &'static str {
    match reason {
        ReadOnlyReason::HeapByOperator => text!(
            "The operator always sets the heap to 80% of the memory. Change the memory instead.",
            "其 Operator 总是把内存的五分之四给 JVM。请修改内存。"
        ),
        ReadOnlyReason::LogByImage => {
            text!(
                "The image or its operator decides this; there is no parameter for it.",
                "此项由镜像或其 Operator 决定，没有对应的参数。"
            )
        }
        ReadOnlyReason::LogByOperator => text!(
            "Managed by the operator. Change logging in its ZookeeperCluster.",
            "其 Operator 把它写入 ConfigMap，从 Pod 上看不出是否生效。请在它自己的对象中修改 \
             logging。"
        ),
        ReadOnlyReason::LogByOldConfigMap => text!(
            "Not supported: the ensemble was created by an earlier version of Menagerie.",
            "不支持：此集群由 Menagerie 的早期版本创建。"
        ),
        ReadOnlyReason::NotOwnEnsemble => {
            text!(
                "Menagerie changes it only for its own ensembles.",
                "Menagerie 只为自己管理的集群修改此项。"
            )
        }
        ReadOnlyReason::NotOpenSaola => {
            text!(
                "Menagerie changes it only for ensembles of OpenSaola.",
                "Menagerie 只为 OpenSaola 的集群修改此项。"
            )
        }
        ReadOnlyReason::CustomAffinity => text!(
            "It has alternatives or operators that this field can't show. Change it with kubectl.",
            "其中含有此字段无法表示的备选项或运算符。请使用 kubectl 修改。"
        ),
        ReadOnlyReason::CustomJvmOptions => text!(
            "They were set by hand and may hold secrets, so they aren't shown. Change them with \
             kubectl.",
            "这些选项是手动设置的，可能含有机密，因此不予显示。请使用 kubectl 修改。"
        ),
    }
}

fn choice(key: PodKey, value: &str) -> String {
    match value.parse().ok() {
        _ if (key, value) == (PodKey::ZoneSpread, "preferred") => message!("Preferred", "尽量"),
        None if value == "required" => message!("Required", "必须"),
        None if value == "both" => message!("Standard output and files", "标准输出和文件"),
        None if value == "stdout" => message!("Standard output", "标准输出"),
        None if value == "files" => message!("Files", "文件"),
        None if value == "text" => message!("Text", "文本"),
        None if ["json", "http", "tcp"].contains(&value) => value.to_uppercase(),
        None if value == "on" => message!("On", "开启"),
        Some(AntiAffinity::Off) => message!("Off", "关闭"),
        Some(AntiAffinity::Preferred) => {
            message!("Preferred: other nodes, other zones", "尽量：不同节点、不同可用区")
        }
        Some(AntiAffinity::PreferredHostname) => {
            message!("Preferred: other nodes", "尽量：不同节点")
        }
        Some(AntiAffinity::PreferredZone) => message!("Preferred: other zones", "尽量：不同可用区"),
        Some(AntiAffinity::RequiredHostname) => message!("Required: other nodes", "必须：不同节点"),
        Some(AntiAffinity::RequiredZone) => message!("Required: other zones", "必须：不同可用区"),
        None if value == "other" => message!("Custom", "自定义"),
        None if value.is_empty() => message!("Not set", "未设置"),
        None => value.into(),
    }
}

fn error(error: &PodFieldError) -> String {
    match error {
        PodFieldError::Required => {
            message!("Required: it can't be removed.", "它已有值，不能为空。")
        }
        PodFieldError::Refused { reason } => refusal(*reason).into(),
        PodFieldError::NotAPair { line } => {
            message!("“{line}” is not key=value.", "“{line}”不是 key=value。")
        }
        PodFieldError::NotAKey { key } => {
            message!(
                "“{key}” is not a valid key. Use letters, digits, -, _ and ., optionally with a \
                 domain prefix.",
                "“{key}”不是键：只能用字母、数字、-、_ 和 .，前面可以有域名和 /。"
            )
        }
        PodFieldError::NotAName { name } => message!(
            "“{name}” is not a valid name. Use lowercase letters, digits, hyphens and dots.",
            "“{name}”不是合法的名称。只能使用小写字母、数字、连字符和点。"
        ),
        PodFieldError::NotALabelValue { value } => {
            message!(
                "“{value}” is not a valid value: at most 63 letters, digits, -, _ and . (an \
                 annotation: at most 1024 characters).",
                "“{value}”不是合法的值：最多 63 个字母、数字、-、_ 和 .（注解：最多 1024 个字符）。"
            )
        }
        PodFieldError::Reserved { key } => {
            message!(
                "“{key}” is reserved by Kubernetes, an operator or Menagerie.",
                "“{key}”属于 Kubernetes、Operator 或 Menagerie。"
            )
        }
        PodFieldError::Duplicate { key } => {
            message!("“{key}” is listed twice.", "“{key}”出现了两次。")
        }
        PodFieldError::NotAToleration { line } => {
            message!(
                "“{line}” is not a taint; write key=value:NoSchedule, PreferNoSchedule or \
                 NoExecute. After NoExecute you may add “for 300s”.",
                "“{line}”不是污点；请写 key=value:NoSchedule、PreferNoSchedule 或 NoExecute。\
                 NoExecute 之后可以加“for 300s”。"
            )
        }
        PodFieldError::NotANodeRule { line } => message!(
            "“{line}” is not a rule. Write key in (a,b), key notin (a), key or !key.",
            "“{line}”不是有效的规则。请写成 key in (a,b)、key notin (a)、key 或 !key。"
        ),
        PodFieldError::NotAJvmOption { option } => {
            message!(
                "“{option}” isn't allowed. Use up to 40 of -XX:+Flag, -XX:Name=number, -Xms, -Xmn, \
                 -Xss, -Xlog:gc and -Duser.timezone.",
                "不允许使用“{option}”。可使用 -XX:+Flag、-XX:Name=数值、-Xms、-Xmn、-Xss、-Xlog:gc \
                 和 -Duser.timezone，最多 40 个。"
            )
        }
        PodFieldError::NotAProbeTiming { line } => {
            message!(
                "“{line}” is not a timing. Set failureThreshold, initialDelaySeconds, \
                 periodSeconds or timeoutSeconds to a whole number.",
                "“{line}”不是探针参数。请把 failureThreshold、initialDelaySeconds、periodSeconds \
                 或 timeoutSeconds 设为整数。"
            )
        }
        PodFieldError::TimingOutOfBounds { name, min, max } => {
            message!(
                "{name} must be between {min} and {max}.",
                "{name} 必须在 {min} 到 {max} 之间。"
            )
        }
        PodFieldError::LivenessTooStrict { min_s } => {
            message!(
                "A short pause would restart a member. Allow at least {min_s} s from the first \
                 failure to the last: raise failureThreshold or periodSeconds.",
                "短暂的停顿就会导致成员重启。从首次失败到最后一次失败至少要有 {min_s} 秒，请提高 \
                 failureThreshold 或 periodSeconds。"
            )
        }
        PodFieldError::TemplateUnsafe { value } => {
            message!(
                "“{value}” would break OpenSaola's templates. Use only letters, digits, spaces and \
                 -_./:,=@+.",
                "OpenSaola 的模板会把“{value}”当作自己的语法。只能用字母、数字、空格和 -_./:,=@+。"
            )
        }
        PodFieldError::NotRemovable { line } => {
            message!(
                "OpenSaola can't remove “{line}” once it is set. Change its value instead.",
                "OpenSaola 不会去掉已设置的内容：“{line}”会保留。请改为别的值。"
            )
        }
    }
}

pub fn guard(fact: &PodTemplateFact) -> String {
    match fact {
        PodTemplateFact::ZonesUneven => message!(
            "The members' volumes aren't spread evenly over the zones, so some pods couldn't \
             start. Choose preferred.",
            "成员的卷在各可用区分布不均，部分 Pod 将无法启动。请选择 preferred。"
        ),
        PodTemplateFact::PodTemplateSource { object: Some(object), .. } => {
            message!("The pod template is stored in {object}.", "其 Pod 模板在 {object} 中。")
        }
        PodTemplateFact::PodTemplateSource { object: None, .. } => {
            message!("Menagerie can't change its pod template.", "Menagerie 不修改它的 Pod 模板。")
        }
        PodTemplateFact::PodTemplateChanged { count: 0 } => {
            message!("No changes.", "没有任何字段会改变。")
        }
        PodTemplateFact::PodTemplateChanged { count } => {
            message!(
                "{} will change.",
                "{}将有新值。",
                count!(*count, ["field", "fields"], ["个字段"])
            )
        }
        PodTemplateFact::HeapPressure { data_mb, heap_mb } => message!(
            "The new heap is {heap_mb} MiB; the data alone takes {data_mb} MiB.",
            "新的堆内存为 {heap_mb} MiB，而仅数据就占 {data_mb} MiB。"
        ),
    }
}

pub fn guard_note(fact: &PodTemplateFact) -> Option<String> {
    Some(match fact {
        PodTemplateFact::PodTemplateSource { driver: DriverKind::StatefulSet, object: None } => {
            message!(
                "Menagerie didn't create this StatefulSet. Change the template where it is defined \
                 (Helm, Git, kubectl).",
                "此 StatefulSet 不是由 Menagerie 创建的。请在其定义处（Helm、Git、kubectl）\
                 修改模板。"
            )
        }
        PodTemplateFact::PodTemplateSource { driver: DriverKind::Stackable, object: None } => {
            message!(
                "It has several role groups; change each in its own object.",
                "它有多个角色组；请在它自己的对象中逐个修改。"
            )
        }
        PodTemplateFact::PodTemplateSource { object: None, .. } => {
            message!("Its operator would overwrite the changes.", "其管理者会把自己的值写回去。")
        }
        PodTemplateFact::HeapPressure { .. } => message!(
            "Allow three times the data. With less, a member may run out of memory when it \
             restarts.",
            "堆内存应为数据量的三倍以上；不足时，成员重启后可能耗尽内存。"
        ),
        PodTemplateFact::PodTemplateSource { .. }
        | PodTemplateFact::PodTemplateChanged { .. }
        | PodTemplateFact::ZonesUneven => {
            return None;
        }
    })
}
