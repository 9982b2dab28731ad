use menagerie_model::{actions::upgrade::VersionChange, ensemble::driver::DriverKind, operations::FailureReason};

use super::super::upgrade::UpgradeMessages;

pub const UPGRADE: UpgradeMessages = UpgradeMessages {
    choose: "Version",
    choose_note: "versions enabled in the configuration",
    change,
    change_note,
    current: |version| match version {
        Some(version) => format!("Current version: {version}."),
        None => "Current version unknown.".into(),
    },
    none: "No versions available",
    none_detail: "Add one under [[versions]] in the configuration, with its image and driver.",
    managed_elsewhere,
    pull_advice,
};

const fn change(change: VersionChange) -> &'static str {
    match change {
        VersionChange::SameImage => "current version",
        VersionChange::Same => "same version, other image",
        VersionChange::Patch => "newer patch",
        VersionChange::Minor => "next minor release",
        VersionChange::Skips => "skips a minor release",
        VersionChange::Major => "another major release",
        VersionChange::TooOld => "not possible from before 3.4.6",
        VersionChange::PatchDowngrade => "older patch",
        VersionChange::Downgrade => "downgrade",
        VersionChange::Unknown => "not comparable",
    }
}

const fn change_note(change: VersionChange) -> &'static str {
    match change {
        VersionChange::SameImage => "Members on an older image get it with a restart.",
        VersionChange::Same | VersionChange::Patch => "",
        VersionChange::Minor => "Both releases run side by side during the upgrade. Read the release notes first.",
        VersionChange::Skips => "ZooKeeper documents upgrades from one minor release to the next only.",
        VersionChange::Major => "Read the upgrade guide first: members of both releases may be incompatible.",
        VersionChange::TooOld => "Upgrade to the latest 3.4 first: older servers can't elect a leader with newer ones.",
        VersionChange::PatchDowngrade => "ZooKeeper doesn't guarantee that an older version can read newer data.",
        VersionChange::Downgrade => "ZooKeeper doesn't guarantee that an older release can read newer data: it could be lost.",
        VersionChange::Unknown => "The versions can't be compared.",
    }
}

const fn managed_elsewhere(driver: DriverKind) -> &'static str {
    match driver {
        DriverKind::OpenSaola => "The image comes from OpenSaola's package. Change the version in the Middleware.",
        DriverKind::Stackable => "The image comes from the Stackable operator. Change spec.image.productVersion in its ZookeeperCluster.",
        DriverKind::Pravega | DriverKind::StatefulSet | DriverKind::Foreign => {
            "Menagerie didn't create this ensemble. Upgrade it where it is defined (Helm, Git, kubectl)."
        }
    }
}

const fn pull_advice(failure: &FailureReason) -> &'static str {
    match failure {
        FailureReason::ImageNotPulled { driver: DriverKind::Pravega | DriverKind::OpenSaola | DriverKind::StatefulSet, .. } => {
            "The other members were not touched. Repair the ensemble to go back to the previous image."
        }
        FailureReason::ImageNotPulled { .. } => "The other members were not touched. Correct the image where it is defined.",
        _ => "",
    }
}
