use menagerie_model::{Health, Maintenance, MemberState, ensemble::driver::DriverKind};

use super::super::health::HealthMessages;

pub const HEALTH: HealthMessages = HealthMessages {
    label: |health| match health {
        Health::NoQuorum => "No quorum",
        Health::AtRisk => "At risk",
        Health::Degraded => "Degraded",
        Health::Unknown => "Unknown",
        Health::Healthy => "Healthy",
        Health::Stopped => "Stopped",
    },
    maintenance: |maintenance| match maintenance {
        Maintenance::Creating => "Creating",
        Maintenance::Starting => "Starting",
        Maintenance::Stopping => "Stopping",
        Maintenance::Deleting => "Deleting",
        Maintenance::Restarting => "Restarting",
        Maintenance::Upgrading => "Upgrading",
        Maintenance::Scaling => "Scaling",
        Maintenance::Repairing => "Repairing",
        Maintenance::Changing => "Changing",
    },
    advice: "Next:",
    avoid: "Avoid:",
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
