use menagerie_model::{Health, MemberState, Underway, ensemble::driver::DriverKind};

use super::super::health::HealthWords;

pub const HEALTH: HealthWords = HealthWords {
    word: |health| match health {
        Health::NoQuorum => "No quorum",
        Health::AtRisk => "At risk",
        Health::Degraded => "Degraded",
        Health::Unknown => "Unknown",
        Health::Serves => "Healthy",
        Health::Stopped => "Stopped",
    },
    underway: |what| match what {
        Underway::Creating => "Creating",
        Underway::Starting => "Starting",
        Underway::Stopping => "Stopping",
        Underway::Deleting => "Deleting",
        Underway::Restarting => "Restarting",
        Underway::Upgrading => "Upgrading",
        Underway::Scaling => "Scaling",
        Underway::Repairing => "Repairing",
        Underway::Changing => "Changing",
    },
    safe: "Next:",
    not_safe: "Avoid:",
    member: |state| match state {
        MemberState::Leader => "Leader",
        MemberState::Follower => "Follower",
        MemberState::Observer => "Observer",
        MemberState::Standalone => "Standalone",
        MemberState::ReadOnly => "Read-only",
        MemberState::NotServing => "Not serving",
        MemberState::Starting => "Starting",
        MemberState::Down => "Down",
        MemberState::Unknown => "Unknown",
        MemberState::Stopped => "Stopped",
    },
    lags: "Lags",
    announce_lost: |name| format!("{name} lost its quorum."),
    announce: |name, verdict| format!("{name}: {verdict}."),
    driver: |kind| match kind {
        DriverKind::OpenSaola => "OpenSaola Middleware",
        DriverKind::Pravega => "pravega ZookeeperCluster",
        DriverKind::Stackable => "Stackable ZookeeperCluster",
        DriverKind::StatefulSet => "StatefulSet",
        DriverKind::Foreign => "Other controller",
    },
};
