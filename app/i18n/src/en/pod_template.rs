use menagerie_model::{
    action::pod_template::{AntiAffinity, PodFault, PodHome, PodKey, PresentPod, PresentVolume, Refusal},
    ensemble::driver::DriverKind,
    plan::GuardFact,
};

use super::super::pod_template::PodTemplate;

pub const POD_TEMPLATE: PodTemplate = PodTemplate {
    title: "Pod template",
    stands_in: |object| match object.home {
        PodHome::StatefulSet => format!("Stored in the template of {}.", object.title()),
        PodHome::Stackable => format!("Stored in role group {} of {}.", object.group, object.title()),
        _ => format!("Stored in {}.", object.title()),
    },
    resources: "Resources",
    resources_note: "of each member",
    placing: "Where pods may run",
    placing_note: "by nodes and by each other",
    marks: "Labels and annotations",
    marks_note: "of each pod",
    log: "Log",
    volume: "Volume",
    volume_is,
    volume_why: |home| match home {
        PodHome::StatefulSet => "Kubernetes can't change the volumes of an existing StatefulSet.",
        PodHome::OpenSaola | PodHome::Pravega => "Its operator ignores changes to size and class.",
        PodHome::Stackable => "Kubernetes can't change the volumes of an existing StatefulSet, so the operator would fail.",
    },
    label,
    hint,
    choice,
    facts: "What happens",
    facts_note: "nothing is changed yet",
    restarts: |home| match home {
        PodHome::StatefulSet => "Every change restarts the members one at a time, leader last.",
        PodHome::Pravega | PodHome::OpenSaola => {
            "With every change, the operator replaces all pods: one at a time, highest number first, regardless of the leader."
        }
        PodHome::Stackable => {
            "With every change, Kubernetes replaces all pods: one at a time, highest number first, regardless of the leader."
        }
    },
    reserved: "Entries set by Kubernetes, operators or Menagerie are hidden and kept.",
    optional: "optional",
    more: "Nodes, labels and annotations",
    usual: "Default",
    review: "Review",
    review_next: "Next: every changed line. Nothing is written until you confirm.",
    fault,
};

fn volume_is(volume: &PresentVolume) -> String {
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
    }
}

fn hint(field: &PresentPod) -> String {
    let Some(why) = field.refused else { return meaning(field.key).into() };
    refusal(why).into()
}

const fn meaning(key: PodKey) -> &'static str {
    match key {
        PodKey::Cpu => "E.g. 500m or 2.",
        PodKey::Memory => "E.g. 1Gi.",
        PodKey::HeapMb => "At most three quarters of the memory.",
        PodKey::NodeSelector => "key=value, one per line. Pods run only on nodes with all of these labels.",
        PodKey::Tolerations => "One taint per line, as in kubectl: key=value:NoSchedule, key:NoExecute, or * for all.",
        PodKey::AntiAffinity => "With Required, a member stays Pending if no separate node is free.",
        PodKey::Labels => "key=value, one per line.",
        PodKey::Annotations => "key=value, one per line.",
        PodKey::LogLevel => "Of each ZooKeeper server.",
    }
}

const fn refusal(why: Refusal) -> &'static str {
    match why {
        Refusal::HeapByOperator => "The operator always sets the heap to 80% of the memory. Change the memory instead.",
        Refusal::LogByImage => "The log settings are part of the image and can't be changed here.",
        Refusal::LogByOperator => "Managed by the operator. Change logging in its ZookeeperCluster.",
        Refusal::LogOfEarlierPanel => "Not supported: the ensemble was created by an earlier version of Menagerie.",
    }
}

fn choice(_: PodKey, word: &str) -> String {
    match AntiAffinity::from_key(word) {
        Some(AntiAffinity::Off) => "Off".into(),
        Some(AntiAffinity::Preferred) => "Preferred: other nodes, other zones".into(),
        Some(AntiAffinity::PreferredHostname) => "Preferred: other nodes".into(),
        Some(AntiAffinity::PreferredZone) => "Preferred: other zones".into(),
        Some(AntiAffinity::RequiredHostname) => "Required: other nodes".into(),
        Some(AntiAffinity::RequiredZone) => "Required: other zones".into(),
        None if word == "other" => "Custom".into(),
        None if word.is_empty() => "Not set".into(),
        None => word.into(),
    }
}

fn fault(fault: &PodFault) -> String {
    match fault {
        PodFault::Needed => "Required: it can't be removed.".into(),
        PodFault::Refused { why } => refusal(*why).into(),
        PodFault::NotAPair { line } => format!("“{line}” is not key=value."),
        PodFault::NotAKey { key } => {
            format!("“{key}” is not a valid key. Use letters, digits, -, _ and ., optionally with a domain prefix.")
        }
        PodFault::NotALabelValue { value } => {
            format!("“{value}” is not a valid value: at most 63 letters, digits, -, _ and . (an annotation: at most 1024 characters).")
        }
        PodFault::Reserved { key } => format!("“{key}” is reserved by Kubernetes, an operator or Menagerie."),
        PodFault::Twice { key } => format!("“{key}” is listed twice."),
        PodFault::NotAToleration { line } => {
            format!(
                "“{line}” is not a taint; write key=value:NoSchedule, PreferNoSchedule or NoExecute. After NoExecute you may add “for 300s”."
            )
        }
        PodFault::NotForTemplates { value } => {
            format!("“{value}” would break OpenSaola's templates. Use only letters, digits, spaces and -_./:,=@+.")
        }
        PodFault::Stays { line } => {
            format!("OpenSaola can't remove “{line}” once it is set. Change its value instead.")
        }
    }
}

pub fn guard(fact: &GuardFact) -> String {
    match fact {
        GuardFact::PodTemplateKept { object: Some(object), .. } => format!("The pod template is stored in {object}."),
        GuardFact::PodTemplateKept { object: None, .. } => "Menagerie can't change its pod template.".into(),
        GuardFact::PodTemplateChanged { count: 0 } => "No changes.".into(),
        GuardFact::PodTemplateChanged { count } => {
            format!("{} will change.", super::count(*count, "field", "fields"))
        }
        GuardFact::HeapCrowded { data_mb, heap_mb } => format!("The new heap is {heap_mb} MiB; the data alone takes {data_mb} MiB."),
        GuardFact::NodesNotSeen => "Unknown whether the new pods fit on a node.".into(),
        GuardFact::MembersApart { members, nodes, zones: false } => {
            format!("{} must run on different nodes; they run on {nodes} now.", super::count(*members, "member", "members"))
        }
        GuardFact::MembersApart { members, zones: true, .. } => {
            format!("{} must run in different zones.", super::count(*members, "member", "members"))
        }
        _ => String::new(),
    }
}

pub fn note(fact: &GuardFact) -> String {
    match fact {
        GuardFact::PodTemplateKept { driver: DriverKind::StatefulSet, object: None } => {
            "Menagerie didn't create this StatefulSet. Change the template where it is defined (Helm, Git, kubectl).".into()
        }
        GuardFact::PodTemplateKept { driver: DriverKind::Stackable, object: None } => {
            "It has several role groups; change each in its own object.".into()
        }
        GuardFact::PodTemplateKept { object: None, .. } => "Its operator would overwrite the changes.".into(),
        GuardFact::HeapCrowded { .. } => "Allow three times the data. With less, a member may run out of memory when it restarts.".into(),
        GuardFact::NodesNotSeen => "Menagerie lacks permission to read nodes. If none fits, the change stops at the first member.".into(),
        GuardFact::MembersApart { zones: true, .. } => {
            "The nodes' zones are unknown. If there are too few, a member stays Pending and the others are not touched.".into()
        }
        GuardFact::MembersApart { members, nodes, .. } if nodes < members => {
            "If there are too few nodes, a member stays Pending and the others are not touched.".into()
        }
        _ => String::new(),
    }
}
