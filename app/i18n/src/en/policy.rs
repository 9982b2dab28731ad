use menagerie_model::{
    access::Scope,
    actions::create::Preset,
    kubernetes::pod::PodKey,
    self_service::{
        capacity::{CeilingCheck, CeilingResult, Resource},
        policy::{CheckResult, MAX_ENTRIES, PolicyAction, PolicyCheck, PolicyError, PolicyFact, PolicyField, Rule, Timing},
    },
};
use menagerie_view::self_service::policy_preview::{OverCeiling, PolicyPreview};

use super::{count, create::CREATE, list, time::TIME};
use crate::{policy::PolicyMessages, to_strings};

pub const POLICY: PolicyMessages = PolicyMessages {
    action: |action| action_names(action)[0],
    rule: |rule| match rule {
        Rule::Free => "Free",
        Rule::NeedsApproval => "Needs approval",
        Rule::Forbidden => "Forbidden",
    },
    field: |field| match field {
        PolicyField::Team => "Team",
        PolicyField::Contact => "Whom to ask",
        PolicyField::Presets => "Presets",
        PolicyField::Versions => "Versions",
        PolicyField::MaxEnsembles => "Ensemble ceiling",
        PolicyField::MaxMembers => "Member ceiling",
        PolicyField::MaxCpu => "CPU ceiling",
        PolicyField::MaxMemory => "Memory ceiling",
        PolicyField::MaxStorage => "Storage ceiling",
        PolicyField::Tolerations => "Tolerations",
        PolicyField::NodeSelectors => "Node selectors",
        PolicyField::Labels => "Labels",
        PolicyField::Annotations => "Annotations",
        PolicyField::ServiceAccounts => "Service accounts",
        PolicyField::PriorityClasses => "Priority classes",
        PolicyField::PodDefaults => "Pod defaults",
        PolicyField::Rules => "Rules",
        PolicyField::TimeZone => "Time zone",
        PolicyField::Windows => "Maintenance windows",
        PolicyField::Freezes => "Freezes",
    },
    result: |result| match result {
        CheckResult::Refuses => "Refused",
        CheckResult::NeedsApproval => "Needs approval",
        CheckResult::Waits => "Waits",
        CheckResult::Passes => "Passed",
    },
    check,
    check_note,
    timing: |timing| match timing {
        Timing::Open => "Windows and freezes allow a start now.".into(),
        Timing::WaitsUntil(at) => format!("The earliest start is {}.", at.format_utc()),
        Timing::NoOpening => "Windows and freezes leave no time for this change within a year.".into(),
    },
    error,
    entries,
    effects,
};

/// Returns an action's label, and its name within a sentence.
const fn action_names(action: PolicyAction) -> [&'static str; 2] {
    match action {
        PolicyAction::Create => ["Create", "new ensembles"],
        PolicyAction::CustomSize => ["Custom size", "custom sizes"],
        PolicyAction::Scale => ["Scale", "scaling"],
        PolicyAction::Restart => ["Restart", "restarts"],
        PolicyAction::Configure => ["Configure", "configuration changes"],
        PolicyAction::PodTemplate => ["Pod template", "pod template changes"],
        PolicyAction::Upgrade => ["Upgrade", "upgrades"],
        PolicyAction::Stop => ["Stop", "stopping ensembles"],
        PolicyAction::Start => ["Start", "starting ensembles"],
        PolicyAction::Repair => ["Repair", "repairs"],
        PolicyAction::Replace => ["Replace member", "replacing members"],
        PolicyAction::Delete => ["Delete", "deleting ensembles and volumes"],
        PolicyAction::ZnodeWrite => ["Write znodes", "writing znodes"],
        PolicyAction::ZnodeDelete => ["Delete znodes", "deleting znodes"],
        PolicyAction::Restore => ["Restore backup", "restoring backups"],
    }
}

fn policy_name(scope: &Scope) -> String {
    if *scope == Scope::Everything { "global policy".into() } else { format!("policy of {scope}") }
}

fn check(check: &PolicyCheck) -> String {
    let policy = policy_name(&check.scope);
    let ruling = |subject: &str| match check.result {
        CheckResult::Refuses => format!("The {policy} forbids {subject}."),
        CheckResult::NeedsApproval => format!("The {policy} requires approval for {subject}."),
        CheckResult::Waits | CheckResult::Passes => format!("The {policy} allows {subject}."),
    };
    match &check.fact {
        PolicyFact::Action { action } => ruling(action_names(*action)[1]),
        PolicyFact::RestartsMembers => ruling("changes that restart or stop members"),
        PolicyFact::Preset { preset, .. } => ruling(&format!("the {} preset", (CREATE.preset)(*preset))),
        PolicyFact::CustomSize { .. } => ruling("sizes outside its presets"),
        PolicyFact::Version { version, .. } => ruling(&format!("ZooKeeper {version}")),
        PolicyFact::PodEntries { key, refused, .. } if refused.is_empty() => ruling(&format!("the new {}", pod_field(*key))),
        PolicyFact::PodEntries { key, refused, .. } => ruling(&format!("these {}: {}", pod_field(*key), refused.join(", "))),
        PolicyFact::NotGranted { key, name } => format!("No policy lists {name} among its {}.", pod_field(*key)),
        PolicyFact::HidesUsage => format!("The {policy} has ceilings, and a hidden ensemble wouldn't count against them."),
        PolicyFact::Ceiling(check) => ceiling(check, &policy),
        PolicyFact::Window { .. } if check.result == CheckResult::Passes => {
            format!("The change fits into the current maintenance window of the {policy}.")
        }
        PolicyFact::Window { windows, time_zone, .. } => {
            format!("The {policy} limits this change to its maintenance windows: {} ({time_zone}).", to_strings(windows).join("; "))
        }
        PolicyFact::Freeze { until, reason } if reason.is_empty() => format!("The {policy} freezes changes until {}.", until.format_utc()),
        PolicyFact::Freeze { until, reason } => format!("The {policy} freezes changes until {} ({reason}).", until.format_utc()),
        PolicyFact::Unreadable => format!("This release of Menagerie can't read the {policy}."),
        PolicyFact::Unavailable => "Policies can't be checked, because Postgres is unreachable.".into(),
    }
}

fn ceiling(check: &CeilingCheck, policy: &str) -> String {
    let resource = check.resource;
    let limit = amount(resource, check.limit);
    match check.result {
        CeilingResult::Fits => format!("The change fits the ceiling of {limit} in the {policy}."),
        CeilingResult::Exceeded { needed, available } => format!(
            "The {policy} has a ceiling of {limit}. This change needs {} more, with {} left.",
            resource.format(needed),
            resource.format(available)
        ),
        CeilingResult::Unknown => format!("The ceiling of {limit} in the {policy} can't be checked until all its clusters respond."),
    }
}

fn check_note(check: &PolicyCheck) -> String {
    if check.result == CheckResult::Passes {
        return String::new();
    }
    let hint = match &check.fact {
        PolicyFact::Unavailable => return "The change can start once Postgres is back.".into(),
        PolicyFact::Unreadable => return "An administrator can upgrade Menagerie, or replace the policy.".into(),
        PolicyFact::Preset { allowed, .. } | PolicyFact::CustomSize { allowed } => {
            format!("Allowed: {}. ", allowed.iter().copied().map(CREATE.preset).collect::<Vec<_>>().join(", "))
        }
        PolicyFact::PodEntries { key, allowed, .. } if allowed.is_empty() => format!("It allows no {}. ", pod_field(*key)),
        PolicyFact::Version { allowed, .. } | PolicyFact::PodEntries { allowed, .. } => format!("Allowed: {}. ", allowed.join(", ")),
        PolicyFact::NotGranted { .. } => "It grants rights, so the policy of the namespace or a wider one must list it. ".into(),
        PolicyFact::HidesUsage => "Only an administrator who can change that policy can hide the ensemble. ".into(),
        PolicyFact::Ceiling(_) => "Stopped ensembles, kept volumes and approved requests count too. ".into(),
        PolicyFact::Window { estimate_s: seconds @ 1.., .. } => {
            format!("It takes {}, which must fit before the window closes. ", (TIME.about)(u64::from(*seconds) * 1000))
        }
        PolicyFact::Action { .. } | PolicyFact::RestartsMembers | PolicyFact::Window { .. } | PolicyFact::Freeze { .. } => String::new(),
    };
    let contact = if check.contact.is_empty() { "an administrator" } else { &check.contact };
    format!("{hint}Ask {contact} about this rule.")
}

const fn pod_field(key: PodKey) -> &'static str {
    match key {
        PodKey::NodeSelector => "node selectors",
        PodKey::ServiceAccount => "service accounts",
        PodKey::PriorityClass => "priority classes",
        other => other.key(),
    }
}

fn amount(resource: Resource, amount: u64) -> String {
    match resource {
        Resource::Ensembles => count(amount, "ensemble", "ensembles"),
        Resource::Members => count(amount, "member", "members"),
        Resource::Cpu => format!("{} CPU", resource.format(amount)),
        Resource::Memory => format!("{} memory", resource.format(amount)),
        Resource::Storage => format!("{} storage", resource.format(amount)),
    }
}

fn error(error: &PolicyError) -> String {
    match error {
        PolicyError::NotAVersion { value } => format!("“{value}” isn't a version. Enter one such as 3.9.4, or a series such as 3.9."),
        PolicyError::NotAPattern { value } => format!("“{value}” isn't a pattern. Enter key, key=value or prefix*."),
        PolicyError::NotADefault { value } => {
            format!("“{value}” isn't a default. Enter field=value, once for each of {}.", PodKey::WITH_DEFAULTS.map(PodKey::key).join(", "))
        }
        PolicyError::NotAWindow { value } => format!("“{value}” isn't a window. Enter days and times, such as Mon-Fri 22:00-02:00."),
        PolicyError::NotAFreeze { value } => {
            format!(
                "“{value}” isn't a freeze. Enter 2027-12-20..2028-01-03 or 2027-11-26T18:00..2027-11-29T06:00, then an optional reason."
            )
        }
        PolicyError::EmptyPeriod { value } => format!("“{value}” must end after it starts. A whole day runs from 00:00 to 24:00."),
        PolicyError::UnknownTimeZone { value } => format!("“{value}” isn't a time zone. Enter an IANA name, such as Europe/Berlin or UTC."),
        PolicyError::ControlCharacter => "Remove line breaks and other control characters.".into(),
        PolicyError::TooManyEntries => format!("Enter at most {MAX_ENTRIES} entries."),
    }
}

fn entries(field: PolicyField, entries: Option<&[String]>) -> String {
    match (field, entries) {
        (
            PolicyField::Team
            | PolicyField::Contact
            | PolicyField::Freezes
            | PolicyField::Rules
            | PolicyField::ServiceAccounts
            | PolicyField::PriorityClasses
            | PolicyField::PodDefaults,
            None,
        ) => "None".into(),
        (PolicyField::Windows, None) => "Any time".into(),
        (_, None) => "No limit".into(),
        (_, Some([])) => "None allowed".into(),
        (PolicyField::Presets, Some(keys)) => {
            let presets = Preset::ALL.into_iter().filter(|preset| keys.iter().any(|key| key == preset.key()));
            presets.map(CREATE.preset).collect::<Vec<_>>().join(", ")
        }
        (PolicyField::Windows | PolicyField::Freezes, Some(entries)) => entries.join("; "),
        (_, Some(entries)) => entries.join(", "),
    }
}

fn effects(preview: &PolicyPreview) -> Vec<String> {
    let mut effects = vec![match preview.ensembles.total {
        0 => "The scope has no ensembles yet.".into(),
        total => format!("The policy applies to {}. Running operations continue.", count(total as u64, "ensemble", "ensembles")),
    }];
    if !preview.is_current {
        effects.push("A cluster of the scope isn't responding, so these figures may be incomplete.".into());
    }
    if !preview.wider_scopes.is_empty() {
        let policies: Vec<String> = preview.wider_scopes.iter().map(|scope| format!("the {}", policy_name(scope))).collect();
        effects.push(format!("The scope is also covered by {}; the strictest rule wins.", list(&policies)));
    }
    for &OverCeiling { resource, used, limit } in &preview.over_ceiling {
        let used = amount(resource, used);
        effects.push(format!("The scope uses {used}, above the ceiling of {}. Further growth is refused.", resource.format(limit)));
    }
    if preview.unlisted_versions.total > 0 {
        let ensembles = count(preview.unlisted_versions.total as u64, "ensemble keeps", "ensembles keep");
        effects.push(format!("{ensembles} running a version that the policy doesn't list."));
    }
    if preview.requests.total > 0 {
        effects.push(format!("{} would meet a stricter rule.", count(preview.requests.total as u64, "open request", "open requests")));
    }
    match preview.timing {
        Timing::Open => {}
        Timing::WaitsUntil(at) => effects.push(format!("Changes to running ensembles would wait until {}.", at.format_utc())),
        Timing::NoOpening => effects.push("Windows and freezes would leave no time for changes within a year.".into()),
    }
    effects
}
