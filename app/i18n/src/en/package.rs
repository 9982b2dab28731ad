use menagerie_model::opensaola::PackageState;

use super::super::package::PackageMessages;

pub const PACKAGE: PackageMessages = PackageMessages {
    title: "OpenSaola packages",
    note: "templates for ZooKeeper Middlewares",
    caption: |cluster| format!("Packages on {cluster}"),
    package: "Package",
    version: "Version",
    state: "State",
    used_by: "Used by",
    state_label: |state| match state {
        PackageState::Enabled => "enabled",
        PackageState::Disabled => "not enabled",
        PackageState::Installing => "installing",
        PackageState::Failed => "not installed",
        PackageState::Gone => "missing",
    },
    state_detail: |state| match state {
        PackageState::Enabled => "",
        PackageState::Disabled => "Not used for new ensembles; those that use it can still be changed.",
        PackageState::Installing => "OpenSaola has not finished installing it. If this persists, check that OpenSaola is running.",
        PackageState::Failed => {
            "New ensembles can't be created: the failed installation disabled the previous package. Heal enables that one again."
        }
        PackageState::Gone => "After the next restart of OpenSaola, ensembles that use it can't be changed or deleted. Publish it again.",
    },
    reinstall_warning: |enabled| format!("At its next restart, OpenSaola installs it again and disables {enabled}. Heal it before then."),
    unused: "no ensemble",
    operators: "Operators",
    operators_note: "MiddlewareOperators, which run the ensembles",
    no_operators: "No MiddlewareOperator for ZooKeeper. Without one, new ensembles are not started.",
    name: "Name",
    baseline: "Baseline",
    ready: |ready| if ready { "ready" } else { "not ready" },
    available: "Available pods",
    runtime: "OpenSaola diagnosis",
    history: "OpenSaola actions",
    history_note: "kept for 90 days; OpenSaola itself deletes them after ten minutes",
    collected: "deleted since",
    all_actions: "All actions",
    ensemble: "Ensemble",
    requested_at: "Requested",
    message: "Message, which reports the command's exit and not its result",
    pending: "pending",
    operator: |name| format!("MiddlewareOperator {name}"),
    unreadable: |namespace| format!("Menagerie lacks permission to read Secrets in {namespace}."),
    unreadable_detail: "Package states are inferred from baselines, and installation errors are unknown. See deploy/kubernetes/packages.yaml.",
    none: "No ZooKeeper package is published.",
    none_enabled: "Enable one. If an installation failed, heal that package.",
    no_platform: "OpenSaola is not installed",
    no_platform_detail: "Its packages appear here once it is installed on a cluster. Other ensembles don't need it.",
};
