//! An ensemble's timeline: events alongside the metrics of the same period.

pub mod past;
pub mod series;

use serde::{Deserialize, Serialize};

use crate::{
    Health, Maintenance, MemberState, MyId, Timestamp,
    alerts::{AlertEvent, Rule},
    ensemble::{finding::Finding, status::KubeEvent},
    operations::OperationRow,
    timeline::series::Metric,
};

/// The way that charts mark an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Marker {
    Change,
    Fault,
}

/// A timeline event. `Health`, `Kubernetes` and `Alert` are stored as JSON.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Event {
    /// Recording started, or resumed after a gap during which something changed.
    Recording {
        resumed: bool,
    },
    /// The verdict changed.
    Health {
        health: Health,
        #[serde(rename = "underway")]
        maintenance: Option<Maintenance>,
    },
    Member {
        pod: String,
        #[serde(rename = "what")]
        event: MemberEvent,
    },
    /// The desired number of members changed.
    Size {
        from: u16,
        to: u16,
    },
    /// The pod template changed. `image` is set if the image changed too.
    Template {
        image: Option<String>,
    },
    /// Menagerie wrote settings.
    Settings,
    /// A finding appeared.
    Found(Finding),
    /// The last finding of this kind was resolved.
    Resolved(String),
    Kubernetes(KubeEvent),
    /// An operation was requested.
    Operation(OperationRow),
    /// An alert event. `rule` is `None` for a mute of all rules.
    Alert {
        rule: Option<Rule>,
        #[serde(rename = "what")]
        event: AlertEvent,
    },
    /// A metric rose far above its previous level.
    Spike {
        myid: MyId,
        metric: Metric,
        from: u32,
        to: u32,
    },
    /// A stored row, or a part of one, that this version can't read.
    Unreadable,
}

impl Event {
    /// Returns the marker, if the event is important enough for one.
    pub fn marker(&self) -> Option<Marker> {
        match self {
            Self::Health {
                health: Health::NoQuorum | Health::AtRisk | Health::Degraded,
                maintenance: None,
            }
            | Self::Member { event: MemberEvent::Restarted(_), .. }
            | Self::Alert { event: AlertEvent::Fired, .. } => Some(Marker::Fault),
            Self::Operation(_)
            | Self::Size { .. }
            | Self::Template { .. }
            | Self::Settings
            | Self::Member {
                event:
                    MemberEvent::PodDeleted
                    | MemberEvent::Setting { .. }
                    | MemberEvent::Role(_, MemberState::Leader),
                ..
            } => Some(Marker::Change),
            _ => None,
        }
    }

    /// Returns the sort order within one second, the resolution of stored entries. An alert follows
    /// its cause, and a notification follows its alert.
    pub fn order_in_second(&self) -> u8 {
        let Self::Alert { event, .. } = self else { return 0 };
        match event {
            AlertEvent::Fired => 1,
            AlertEvent::Sent { is_resolved: false, .. } => 2,
            AlertEvent::Acknowledged { .. } | AlertEvent::Muted { .. } => 3,
            AlertEvent::Unmuted { .. } => 4,
            AlertEvent::Resolved => 5,
            AlertEvent::Sent { is_resolved: true, .. } | AlertEvent::NotSent { .. } => 6,
        }
    }
}

/// A change to one member.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum MemberEvent {
    Added,
    Removed,
    /// The member gained (`true`) or lost its vote.
    Votes(bool),
    PodDeleted,
    /// A new pod was created on this node.
    PodCreated(Option<String>),
    /// The container restarted after exiting with this code.
    Restarted(Option<i32>),
    /// The old and the new state.
    Role(MemberState, MemberState),
    /// The old and the new version.
    Version(String, String),
    /// An effective setting changed, whether through Menagerie or not.
    Setting {
        /// As in `zoo.cfg`.
        key: String,
        from: u32,
        to: u32,
    },
}

/// An event with its time.
pub type Entry = (Timestamp, Event);
