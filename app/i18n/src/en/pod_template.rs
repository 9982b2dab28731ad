use menagerie_model::{
    actions::pod_template::{AntiAffinity, PodFieldError, PodKey, PodTemplateSource, ReadOnlyReason},
    ensemble::driver::DriverKind,
    plan::GuardFact,
};
use menagerie_view::actions::pod_template::{CurrentPodField, CurrentVolume};

use super::super::pod_template::PodTemplateMessages;

pub const POD_TEMPLATE: PodTemplateMessages = PodTemplateMessages {
    title: "Pod template",
    stored_in: |object| match object.source {
        PodTemplateSource::StatefulSet => format!("Stored in the template of {}.", object.title()),
        PodTemplateSource::Stackable => format!("Stored in role group {} of {}.", object.group, object.title()),
        _ => format!("Stored in {}.", object.title()),
    },
    resources: "Resources",
    resources_note: "of each member",
    scheduling: "Where pods may run",
    scheduling_note: "by nodes and by each other",
    metadata: "Labels and annotations",
    metadata_note: "of each pod",
    log: "Log and JVM",
    probes: "Probes",
    identity: "Identity and security",
    volume: "Volume",
    volume_text,
    volume_note: "To make the volumes larger, choose Expand volumes under More. Their StorageClass can't be changed.",
    label,
    hint,
    choice,
    facts: "What happens",
    facts_note: "nothing is changed yet",
    restarts: |source| match source {
        PodTemplateSource::StatefulSet => "Every change restarts the members one at a time, leader last.",
        PodTemplateSource::Pravega | PodTemplateSource::OpenSaola => {
            "With every change, the operator replaces all pods: one at a time, highest number first, regardless of the leader."
        }
        PodTemplateSource::Stackable => {
            "With every change, Kubernetes replaces all pods: one at a time, highest number first, regardless of the leader."
        }
    },
    reserved: "Entries set by Kubernetes, operators or Menagerie are hidden and kept.",
    optional: "optional",
    more: "Limits, nodes, labels, identity, JVM and log",
    default_choice: "Default",
    review: "Review",
    review_next: "Next: every changed line. Nothing is written until you confirm.",
    error,
};

fn volume_text(volume: &CurrentVolume) -> String {
    match (&volume.size, &volume.storage_class) {
        (Some(size), Some(class)) => format!("{size} of class {class} for each member."),
        (Some(size), None) => format!("{size} for each member."),
        (None, Some(class)) => format!("Class {class}; members have different sizes."),
        (None, None) => "No volume is known.".into(),
    }
}

const fn label(key: PodKey) -> &'static str {
    match key {
        PodKey::Cpu => "CPU request",
        PodKey::Memory => "Memory request and limit",
        PodKey::HeapMb => "Heap, MiB",
        PodKey::NodeSelector => "Node selector",
        PodKey::Tolerations => "Tolerations",
        PodKey::AntiAffinity => "Anti-affinity",
        PodKey::Labels => "Labels",
        PodKey::Annotations => "Annotations",
        PodKey::LogLevel => "Log level",
        PodKey::LogFormat => "Log format",
        PodKey::JvmOptions => "JVM options",
        PodKey::NodeAffinity => "Node affinity",
        PodKey::ZoneSpread => "Zone spread",
        PodKey::CpuLimit => "CPU limit",
        PodKey::LogCollection => "Log collection",
        PodKey::LivenessProbe => "Liveness probe",
        PodKey::ReadinessProbe => "Readiness probe",
        PodKey::ImagePullSecrets => "Image pull secrets",
        PodKey::PriorityClass => "Priority class",
        PodKey::ServiceAccount => "Service account",
        PodKey::ReadOnlyRoot => "Read-only root file system",
        PodKey::ProbeType => "Probe type",
    }
}

fn hint(field: &CurrentPodField) -> String {
    let Some(reason) = field.read_only_reason else { return meaning(field.key).into() };
    refusal(reason).into()
}

const fn meaning(key: PodKey) -> &'static str {
    match key {
        PodKey::Cpu => "E.g. 500m or 2.",
        PodKey::Memory => "E.g. 1Gi. A new value sets both.",
        PodKey::HeapMb => "At most three quarters of the memory.",
        PodKey::NodeSelector => "key=value, one per line. Pods run only on nodes with all of these labels.",
        PodKey::Tolerations => "One taint per line, as in kubectl: key=value:NoSchedule, key:NoExecute, or * for all.",
        PodKey::AntiAffinity => "With Required, a member stays Pending if no separate node is free.",
        PodKey::Labels => "key=value, one per line.",
        PodKey::Annotations => "key=value, one per line.",
        PodKey::LogLevel => "Of each ZooKeeper server.",
        PodKey::LogFormat => "JSON has one object per line.",
        PodKey::JvmOptions => "For tuning, such as -XX:MaxGCPauseMillis=50 or -Xlog:gc. The heap has its own field.",
        PodKey::NodeAffinity => "One rule per line, as in kubectl: zone in (a,b), disk!=hdd, gpu or !spot. Nodes must meet all.",
        PodKey::ZoneSpread => "Evens out members across zones. It moves no member whose volume is bound to a zone.",
        PodKey::CpuLimit => "E.g. 2. It rises with a request that exceeds it.",
        PodKey::LogCollection => "What the platform's log agent collects.",
        PodKey::LivenessProbe => {
            "Kubernetes restarts a member that fails it. Leave time to load the data. A line left out gets its default."
        }
        PodKey::ReadinessProbe => "A member that fails it gets no new clients. A line left out gets its default.",
        PodKey::ImagePullSecrets => "Names of Secrets in the namespace, one per line.",
        PodKey::PriorityClass | PodKey::ServiceAccount => "A policy must list it, because it grants rights.",
        PodKey::ReadOnlyRoot => "The members then get an emptyDir volume for /tmp.",
        PodKey::ProbeType => "Behind a service mesh's sidecar, only HTTP shows whether a member serves.",
    }
}

const fn refusal(reason: ReadOnlyReason) -> &'static str {
    match reason {
        ReadOnlyReason::HeapByOperator => "The operator always sets the heap to 80% of the memory. Change the memory instead.",
        ReadOnlyReason::LogByImage => "The image or its operator decides this; there is no parameter for it.",
        ReadOnlyReason::LogByOperator => "Managed by the operator. Change logging in its ZookeeperCluster.",
        ReadOnlyReason::LogByOldConfigMap => "Not supported: the ensemble was created by an earlier version of Menagerie.",
        ReadOnlyReason::NotOwnEnsemble => "Menagerie changes it only for its own ensembles.",
        ReadOnlyReason::NotOpenSaola => "Menagerie changes it only for ensembles of OpenSaola.",
        ReadOnlyReason::CustomAffinity => "It has alternatives or operators that this field can't show. Change it with kubectl.",
        ReadOnlyReason::CustomJvmOptions => "They were set by hand and may hold secrets, so they aren't shown. Change them with kubectl.",
    }
}

fn choice(key: PodKey, value: &str) -> String {
    match AntiAffinity::from_key(value) {
        _ if (key, value) == (PodKey::ZoneSpread, "preferred") => "Preferred".into(),
        None if value == "required" => "Required".into(),
        None if value == "both" => "Standard output and files".into(),
        None if value == "stdout" => "Standard output".into(),
        None if value == "files" => "Files".into(),
        None if value == "text" => "Text".into(),
        None if ["json", "http", "tcp"].contains(&value) => value.to_uppercase(),
        None if value == "on" => "On".into(),
        Some(AntiAffinity::Off) => "Off".into(),
        Some(AntiAffinity::Preferred) => "Preferred: other nodes, other zones".into(),
        Some(AntiAffinity::PreferredHostname) => "Preferred: other nodes".into(),
        Some(AntiAffinity::PreferredZone) => "Preferred: other zones".into(),
        Some(AntiAffinity::RequiredHostname) => "Required: other nodes".into(),
        Some(AntiAffinity::RequiredZone) => "Required: other zones".into(),
        None if value == "other" => "Custom".into(),
        None if value.is_empty() => "Not set".into(),
        None => value.into(),
    }
}

fn error(error: &PodFieldError) -> String {
    match error {
        PodFieldError::Required => "Required: it can't be removed.".into(),
        PodFieldError::Refused { reason } => refusal(*reason).into(),
        PodFieldError::NotAPair { line } => format!("“{line}” is not key=value."),
        PodFieldError::NotAKey { key } => {
            format!("“{key}” is not a valid key. Use letters, digits, -, _ and ., optionally with a domain prefix.")
        }
        PodFieldError::NotAName { name } => format!("“{name}” is not a valid name. Use lowercase letters, digits, hyphens and dots."),
        PodFieldError::NotALabelValue { value } => {
            format!("“{value}” is not a valid value: at most 63 letters, digits, -, _ and . (an annotation: at most 1024 characters).")
        }
        PodFieldError::Reserved { key } => format!("“{key}” is reserved by Kubernetes, an operator or Menagerie."),
        PodFieldError::Duplicate { key } => format!("“{key}” is listed twice."),
        PodFieldError::NotAToleration { line } => {
            format!(
                "“{line}” is not a taint; write key=value:NoSchedule, PreferNoSchedule or NoExecute. After NoExecute you may add “for 300s”."
            )
        }
        PodFieldError::NotANodeRule { line } => format!("“{line}” is not a rule. Write key in (a,b), key notin (a), key or !key."),
        PodFieldError::NotAJvmOption { option } => {
            format!("“{option}” isn't allowed. Use up to 40 of -XX:+Flag, -XX:Name=number, -Xms, -Xmn, -Xss, -Xlog:gc and -Duser.timezone.")
        }
        PodFieldError::NotAProbeTiming { line } => {
            format!(
                "“{line}” is not a timing. Set failureThreshold, initialDelaySeconds, periodSeconds or timeoutSeconds to a whole number."
            )
        }
        PodFieldError::TimingOutOfBounds { name, min, max } => format!("{name} must be between {min} and {max}."),
        PodFieldError::LivenessTooStrict { min_s } => {
            format!(
                "A short pause would restart a member. Allow at least {min_s} s from the first failure to the last: raise failureThreshold or periodSeconds."
            )
        }
        PodFieldError::TemplateUnsafe { value } => {
            format!("“{value}” would break OpenSaola's templates. Use only letters, digits, spaces and -_./:,=@+.")
        }
        PodFieldError::NotRemovable { line } => {
            format!("OpenSaola can't remove “{line}” once it is set. Change its value instead.")
        }
    }
}

pub fn guard(fact: &GuardFact) -> String {
    match fact {
        GuardFact::PodTemplateSource { object: Some(object), .. } => format!("The pod template is stored in {object}."),
        GuardFact::PodTemplateSource { object: None, .. } => "Menagerie can't change its pod template.".into(),
        GuardFact::PodTemplateChanged { count: 0 } => "No changes.".into(),
        GuardFact::PodTemplateChanged { count } => {
            format!("{} will change.", super::count(*count, "field", "fields"))
        }
        GuardFact::HeapPressure { data_mb, heap_mb } => format!("The new heap is {heap_mb} MiB; the data alone takes {data_mb} MiB."),
        GuardFact::NodesNotSeen => "Unknown whether the new pods fit on a node.".into(),
        GuardFact::AntiAffinityNodes { members, nodes, zones: false } => {
            format!("{} must run on different nodes; they run on {nodes} now.", super::count(*members, "member", "members"))
        }
        GuardFact::AntiAffinityNodes { members, zones: true, .. } => {
            format!("{} must run in different zones.", super::count(*members, "member", "members"))
        }
        _ => String::new(),
    }
}

pub fn note(fact: &GuardFact) -> String {
    match fact {
        GuardFact::PodTemplateSource { driver: DriverKind::StatefulSet, object: None } => {
            "Menagerie didn't create this StatefulSet. Change the template where it is defined (Helm, Git, kubectl).".into()
        }
        GuardFact::PodTemplateSource { driver: DriverKind::Stackable, object: None } => {
            "It has several role groups; change each in its own object.".into()
        }
        GuardFact::PodTemplateSource { object: None, .. } => "Its operator would overwrite the changes.".into(),
        GuardFact::HeapPressure { .. } => "Allow three times the data. With less, a member may run out of memory when it restarts.".into(),
        GuardFact::NodesNotSeen => "Menagerie lacks permission to read nodes. If none fits, the change stops at the first member.".into(),
        GuardFact::AntiAffinityNodes { zones: true, .. } => {
            "The nodes' zones are unknown. If there are too few, a member stays Pending and the others are not touched.".into()
        }
        GuardFact::AntiAffinityNodes { members, nodes, .. } if nodes < members => {
            "If there are too few nodes, a member stays Pending and the others are not touched.".into()
        }
        _ => String::new(),
    }
}
