use menagerie_model::package::{PackageDeed, PackageObstacle, PackageState, PackageWrite};

use super::{
    super::publish::{DeedWords, Publish},
    package_fault::wrong,
};
use crate::number::{bytes, thousands};

pub const PUBLISH: Publish = Publish {
    link: "Publish a package",
    title: |cluster| format!("Publish a package on {cluster}"),
    note: |namespace| format!("as a Secret in {namespace}, which OpenSaola installs"),
    file: "Package archive",
    file_hint: |most| format!("A tar archive (plain, gzip or zstd) of up to {}.", bytes(most as u64)),
    submit: "Check",
    found: "Result",
    clean: |check| format!("{} can be published.", check.name),
    clean_so: "All files, references and templates are valid.",
    unclean: |faults| format!("Not published: {} found.", super::count(faults as u64, "error", "errors")),
    unclean_so: "OpenSaola itself would find them only after disabling the current package.",
    faults: "Errors",
    at: "File",
    what: "Error",
    archive: "the archive",
    wrong,
    name: "Name",
    versions: "ZooKeeper versions",
    size: "Size",
    size_is: |files, packed| format!("{} files, {} in the Secret", thousands(files as u64), bytes(packed as u64)),
    brings: "Contains",
    definitions: "Definitions",
    definitions_so: "A MiddlewareOperator from this package replaces the cluster's definitions, even if another operator needs them.",
    replaces: "Replaces",
    replaces_nothing: "nothing: no package is enabled",
    replaces_so: |users| match users {
        0 => "It is disabled first. No ensemble uses it.".into(),
        users => {
            format!("It is disabled first. {} it and can still be changed.", super::count(users as u64, "ensemble uses", "ensembles use"))
        }
    },
    lacks: |baselines| format!("The new one has no {}: new ensembles can't be created from them.", super::list(baselines)),
    confirm: "Publish",
    publish: "Publish",
    deed: DEED,
    update: super::package_update::UPDATE,
};

const DEED: DeedWords = DeedWords {
    word,
    title: |deed, package| format!("{} {package}", word(deed)),
    means: |deed| match deed {
        PackageDeed::Enable => "Used for new ensembles. OpenSaola disables the current package first.",
        PackageDeed::Disable => {
            "OpenSaola removes its baselines, actions and configurations. Its Secret is kept, so it can be enabled again."
        }
        PackageDeed::Remove => "Deletes its Secret and everything installed from it. To restore it, publish it again.",
        PackageDeed::Heal => {
            "The installation failed. The package is removed, or disabled if it is still in use. If no package is enabled now, the previous one is enabled again."
        }
    },
    writes: "What will be written, in this order",
    write: |write| match write {
        PackageWrite::Annotate { secret, annotation } => format!("Secret {secret}: annotation {annotation}"),
        PackageWrite::TakeBack { secret } => {
            format!("Secret {secret}: annotation middleware.cn/install removed, so it is not installed again")
        }
        PackageWrite::Delete { secret } => format!("Secret {secret}: deleted"),
    },
    replaces: |package| format!("{package} is enabled now and will be disabled."),
    blocked: "Not possible now.",
    obstacle,
    reason: "Reason",
    reason_hint: "Kept in the audit log.",
    typed: |package| format!("Type “{package}” to confirm"),
    typed_hint: "The name of the package, with its version.",
    back: "Back to the packages",
    actions: "Actions",
    done: |deed, package| match (deed, PackageDeed::from_key(deed)) {
        (_, Some(PackageDeed::Enable)) => format!("{package} is enabled."),
        (_, Some(PackageDeed::Disable)) => format!("{package} is disabled."),
        (_, Some(PackageDeed::Remove)) => format!("{package} is removed."),
        (_, Some(PackageDeed::Heal)) => format!("{package} is healed: a working package is enabled."),
        _ => format!("{package} is published and enabled."),
    },
    done_so: "Recorded in the audit log.",
    waiting: |package| format!("{package} was written, but OpenSaola has not responded within 30 s."),
    waiting_so: "Check that it is running. The state below is updated as soon as it responds.",
};

const fn word(deed: PackageDeed) -> &'static str {
    match deed {
        PackageDeed::Enable => "Enable",
        PackageDeed::Disable => "Disable",
        PackageDeed::Remove => "Remove",
        PackageDeed::Heal => "Heal",
    }
}

pub fn obstacle(obstacle: &PackageObstacle) -> String {
    match obstacle {
        PackageObstacle::State { state: PackageState::Enabled } => "It is already enabled.".into(),
        PackageObstacle::State { state: PackageState::Disabled } => "It is disabled and has no errors.".into(),
        PackageObstacle::State { state: PackageState::Installing } => "OpenSaola has not finished installing it.".into(),
        PackageObstacle::State { state: PackageState::Failed } => "It could not be installed. Heal or remove it.".into(),
        PackageObstacle::State { state: PackageState::Gone } => "It no longer exists.".into(),
        PackageObstacle::Used { by } => {
            format!("It is used by {}. Without it, they can't be changed or deleted after the next restart of OpenSaola.", super::list(by))
        }
        PackageObstacle::NothingEnabled => "No package is enabled on this cluster.".into(),
        PackageObstacle::SamePackage => "It already uses the enabled package.".into(),
        PackageObstacle::Pending { version } => format!("OpenSaola has not applied version {version}. Revert that request first."),
        PackageObstacle::NothingAsked => "Nothing to revert.".into(),
        PackageObstacle::NotOfThePlatform => "This ensemble is not managed by OpenSaola.".into(),
        PackageObstacle::NothingElse => "There is no other working package. Publish one, then remove this one.".into(),
    }
}
