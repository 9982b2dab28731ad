//! English messages of the pages that list, show and edit policies.

use menagerie_model::self_service::policy::PolicyField;

use crate::policy_editor::PolicyEditorMessages;

pub const POLICY_EDITOR: PolicyEditorMessages = PolicyEditorMessages {
    title: "Policies",
    intro: "Every policy that covers an ensemble applies, and the strictest wins. Policies also bind administrators.",
    empty: ["No policies", "Roles alone decide who can change an ensemble. A policy adds ceilings, approvals and maintenance windows."],
    add: "Add a policy",
    edit: "Edit policy",
    restrictions: "Restrictions",
    changed: "Changed",
    first_page: "First page",
    policy_of: |scope| format!("Policy of {scope}"),
    unreadable: "This release can't read it, so changes in its scope are refused. Upgrade Menagerie, or delete it with “menagerie policies delete”.",
    no_policy: ["This scope has no policy of its own", "Roles and the policies of wider scopes still apply."],
    also_applies: "also applies",
    unrestricted: "No restrictions",
    read_only: "An administrator of a wider scope can change this policy.",
    delete: "Delete policy",
    delete_hint: "Its ceilings, approvals, windows and freezes end at once. Ensembles, roles and wider policies stay.",
    team: "Team and scope",
    sizes: "Sizes and versions",
    ceilings: ["Ceilings", "for the whole scope; empty means no limit"],
    rules: ["Actions", "configuring, upgrading and stopping also need approval if restarting does"],
    times: ["Windows and freezes", "Repair, replace and start never wait. Helm, Kubernetes operators and node drains ignore these times."],
    pods: ["Allowed pod settings", "One on each line: key, key=value or prefix*. An empty field allows all, and “-” allows none."],
    scope_hint: "Usually cluster/namespace. It needs no ensemble yet.",
    hint,
    review: "Review",
    review_title: "What would change",
    columns: ["Setting", "Before", "After"],
    overruled: |rule| format!("A wider policy is stricter: {rule}"),
    unlisted_version: "runs a version that isn't listed.",
    unchanged: "The saved policy already has these settings.",
    conflict: [
        "The saved policy differs from the one that you started from.",
        "Nothing was changed. This page uses the latest one: check it before you continue.",
    ],
    reason_hint: "Optional. It is recorded in the audit.",
    save: "Save policy",
    back: "Back to the form",
};

const fn hint(field: PolicyField) -> &'static str {
    match field {
        PolicyField::Team => "Such as Checkout.",
        PolicyField::Contact => "Shown when a rule stops a change, such as #platform.",
        PolicyField::Presets => "With any selected, other presets are refused and a custom size at least needs approval.",
        PolicyField::Versions => "Such as 3.9, 3.8.4. Empty allows all.",
        PolicyField::MaxEnsembles | PolicyField::MaxMembers => "Stopped ones count.",
        PolicyField::MaxCpu => "Such as 12 or 1500m.",
        PolicyField::MaxMemory => "Such as 32Gi.",
        PolicyField::MaxStorage => "Such as 500Gi. Kept volumes count.",
        PolicyField::TimeZone => "Such as Europe/Berlin. Empty means UTC.",
        PolicyField::Windows => "One on each line, such as Mon-Thu 22:00-02:00. Empty allows any time.",
        PolicyField::Freezes => "One on each line, such as 2027-12-20..2028-01-03 Holidays.",
        PolicyField::ServiceAccounts | PolicyField::PriorityClasses => "Plain names. Only those that a policy lists can be used.",
        PolicyField::PodDefaults => "For new ensembles, such as cpuLimit=2, imagePullSecrets=registry or readOnlyRoot=on.",
        PolicyField::Tolerations | PolicyField::NodeSelectors | PolicyField::Labels | PolicyField::Annotations | PolicyField::Rules => "",
    }
}
