use menagerie_model::opensaola::{PackageAction, PackageBlocker, PackageState, PackageWrite};

use super::{
    super::publish::{PackageActionMessages, PublishMessages},
    package_error::describe,
};
use crate::number::{bytes, thousands};

pub const PUBLISH: PublishMessages = PublishMessages {
    link: "Publish a package",
    title: |cluster| format!("Publish a package on {cluster}"),
    note: |namespace| format!("as a Secret in {namespace}, which OpenSaola installs"),
    file: "Package archive",
    file_hint: |max| format!("A tar archive (plain, gzip or zstd) of up to {}.", bytes(max as u64)),
    submit: "Check",
    result: "Result",
    valid: |check| format!("{} can be published.", check.name),
    valid_detail: "All files, references and templates are valid.",
    invalid: |errors| format!("Not published: {} found.", super::count(errors as u64, "error", "errors")),
    invalid_detail: "OpenSaola itself would find them only after disabling the current package.",
    errors: "Errors",
    file_column: "File",
    error_column: "Error",
    archive: "the archive",
    describe_error: describe,
    name: "Name",
    versions: "ZooKeeper versions",
    size: "Size",
    size_text: |files, packed| format!("{} files, {} in the Secret", thousands(files as u64), bytes(packed as u64)),
    contents: "Contains",
    definitions: "Definitions",
    definitions_detail: "A MiddlewareOperator from this package replaces the cluster's definitions, even if another operator needs them.",
    replaces: "Replaces",
    replaces_nothing: "nothing: no package is enabled",
    replaces_detail: |ensembles| match ensembles {
        0 => "It is disabled first. No ensemble uses it.".into(),
        ensembles => {
            format!(
                "It is disabled first. {} it and can still be changed.",
                super::count(ensembles as u64, "ensemble uses", "ensembles use")
            )
        }
    },
    missing_baselines: |baselines| format!("The new one has no {}: new ensembles can't be created from them.", super::list(baselines)),
    confirm: "Publish",
    publish: "Publish",
    action: ACTION,
    update: super::package_update::UPDATE,
};

const ACTION: PackageActionMessages = PackageActionMessages {
    label,
    title: |action, package| format!("{} {package}", label(action)),
    detail: |action| match action {
        PackageAction::Enable => "Used for new ensembles. OpenSaola disables the current package first.",
        PackageAction::Disable => {
            "OpenSaola removes its baselines, actions and configurations. Its Secret is kept, so it can be enabled again."
        }
        PackageAction::Remove => "Deletes its Secret and everything installed from it. To restore it, publish it again.",
        PackageAction::Heal => {
            "The installation failed. The package is removed, or disabled if it is still in use. If no package is enabled now, the previous one is enabled again."
        }
    },
    writes: "What will be written, in this order",
    write: |write| match write {
        PackageWrite::Annotate { secret, annotation } => format!("Secret {secret}: annotation {annotation}"),
        PackageWrite::CancelInstall { secret } => {
            format!("Secret {secret}: annotation middleware.cn/install removed, so it is not installed again")
        }
        PackageWrite::Delete { secret } => format!("Secret {secret}: deleted"),
    },
    replaces: |package| format!("{package} is enabled now and will be disabled."),
    blocked: "Not possible now.",
    blocker,
    reason: "Reason",
    reason_hint: "Kept in the audit log.",
    confirm_name: |package| format!("Type “{package}” to confirm"),
    confirm_name_hint: "The name of the package, with its version.",
    back: "Back to the packages",
    actions: "Actions",
    done: |action, package| match (action, PackageAction::from_key(action)) {
        (_, Some(PackageAction::Enable)) => format!("{package} is enabled."),
        (_, Some(PackageAction::Disable)) => format!("{package} is disabled."),
        (_, Some(PackageAction::Remove)) => format!("{package} is removed."),
        (_, Some(PackageAction::Heal)) => format!("{package} is healed: a working package is enabled."),
        _ => format!("{package} is published and enabled."),
    },
    done_detail: "Recorded in the audit log.",
    waiting: |package| format!("{package} was written, but OpenSaola has not responded within 30 s."),
    waiting_advice: "Check that it is running. The state below is updated as soon as it responds.",
};

const fn label(action: PackageAction) -> &'static str {
    match action {
        PackageAction::Enable => "Enable",
        PackageAction::Disable => "Disable",
        PackageAction::Remove => "Remove",
        PackageAction::Heal => "Heal",
    }
}

pub fn blocker(blocker: &PackageBlocker) -> String {
    match blocker {
        PackageBlocker::State { state: PackageState::Enabled } => "It is already enabled.".into(),
        PackageBlocker::State { state: PackageState::Disabled } => "It is disabled and has no errors.".into(),
        PackageBlocker::State { state: PackageState::Installing } => "OpenSaola has not finished installing it.".into(),
        PackageBlocker::State { state: PackageState::Failed } => "It could not be installed. Heal or remove it.".into(),
        PackageBlocker::State { state: PackageState::Gone } => "It no longer exists.".into(),
        PackageBlocker::Used { by } => {
            format!("It is used by {}. Without it, they can't be changed or deleted after the next restart of OpenSaola.", super::list(by))
        }
        PackageBlocker::NothingEnabled => "No package is enabled on this cluster.".into(),
        PackageBlocker::SamePackage => "It already uses the enabled package.".into(),
        PackageBlocker::Pending { version } => format!("OpenSaola has not applied version {version}. Revert that request first."),
        PackageBlocker::NothingPending => "Nothing to revert.".into(),
        PackageBlocker::NotOpenSaola => "This ensemble is not managed by OpenSaola.".into(),
        PackageBlocker::NoFallback => "There is no other working package. Publish one, then remove this one.".into(),
    }
}
