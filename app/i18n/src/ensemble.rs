//! Messages of the ensemble page.

pub mod clients;
pub mod connect;
pub mod explanation;
pub mod finding;
pub mod health;
pub mod logs;
pub mod manifest;
pub mod member_menu;
pub mod owner;
pub mod quorum_bar;
pub mod settings;
pub mod status;
pub mod tenant;
pub(crate) mod verdict;
pub mod writes;

use menagerie_model::{
    EnsembleStatus, Member, Timestamp,
    actions::ActionKind,
    backups::Backup,
    ensemble::{
        driver::{Layer, ScalingMethod},
        finding::Finding,
        member::{PodFacts, Source, SpareVolume, Volume},
        polling::Polling,
        status::{Evidence, KubeEvent},
        storage::StorageLocation,
    },
};

pub struct EnsembleMessages {
    pub sections: &'static str,
    pub overview: &'static str,
    pub monitoring: &'static str,
    pub adopt_to_change: &'static str,
    pub members: &'static str,
    pub members_caption: fn(&str) -> String,
    pub members_note: &'static str,
    pub member_cards: &'static str,
    pub behind: &'static str,
    pub latency: &'static str,
    pub latency_hint: &'static str,
    pub node: &'static str,
    pub pod: &'static str,
    pub since: &'static str,
    pub lagging: fn(&str) -> String,
    /// The pod's state in a word or two.
    pub phase: fn(&PodFacts) -> String,
    pub no_pod: &'static str,
    pub volume_text: fn(&Volume) -> String,
    /// The location of a member's data, if known.
    pub storage_text: fn(&Member) -> Option<String>,
    pub source: fn(Source) -> &'static str,
    /// For example `From srvr, 2026-11-23 14:02:17 UTC`.
    pub source_note: fn(Source, Timestamp) -> String,
    pub operations: &'static str,
    pub no_operations: &'static str,
    pub all_operations: &'static str,
    pub pending_request: &'static str,
    pub scheduled_request: &'static str,
    /// Takes the change and its requester.
    pub request: fn(&str, &str) -> String,
    pub decide_request: &'static str,
    pub open_request: &'static str,
    pub more_requests: fn(u64) -> String,
    pub events: &'static str,
    pub events_note: &'static str,
    pub no_events: &'static str,
    pub event_count: fn(&KubeEvent) -> String,
    pub about: &'static str,
    pub managed_by: &'static str,
    pub managed_by_text: fn(&EnsembleStatus) -> String,
    pub next_restart: &'static str,
    pub next_restart_note: &'static str,
    pub data: &'static str,
    pub data_text: fn(Option<u64>, Option<u64>) -> String,
    pub backup: &'static str,
    pub no_backup: &'static str,
    /// Summarises a backup's contents.
    pub backup_text: fn(&Backup) -> String,
    /// Takes the reason that a newer backup failed.
    pub backup_failed: fn(&str) -> String,
    pub download: &'static str,
    pub image: &'static str,
    pub scaling: &'static str,
    pub scaling_text: fn(ScalingMethod) -> &'static str,
    pub polling: &'static str,
    pub polling_text: fn(Polling) -> String,
    pub observed_at: &'static str,
    pub configuration: &'static str,
    /// Compares the running configuration with the declared one.
    pub configuration_text: fn(&EnsembleStatus) -> String,
    pub recognised_by: &'static str,
    pub recognised_by_text: fn(&[Evidence]) -> String,
    /// Takes the blocked actions and the first reason that blocks them.
    pub blocked: fn(&[ActionKind], &str) -> String,
    /// Says why an ensemble outside Kubernetes has no actions.
    pub by_address: &'static str,
    pub tenant: tenant::TenantOverviewMessages,
    pub unsupported: fn(&[ActionKind]) -> String,
    pub not_granted: fn(&[ActionKind]) -> String,
    pub column: MemberColumnMessages,
    pub spare_volumes: SpareVolumeMessages,
    pub more: fn(u64) -> String,
}

/// The table of volumes that belong to none of the desired members.
pub struct SpareVolumeMessages {
    pub title: &'static str,
    pub note: &'static str,
    pub claim: &'static str,
    pub size: &'static str,
    pub storage_class: &'static str,
    pub created: &'static str,
    pub from_earlier_ensemble: &'static str,
    pub reuse: &'static str,
    /// Explains which pod would reuse the volume, and whether Menagerie deletes it first.
    pub reuse_text: fn(&SpareVolume, ScalingMethod) -> String,
    pub remove: &'static str,
}

/// The column headings of the members table.
pub struct MemberColumnMessages {
    pub member: &'static str,
    pub role: &'static str,
    pub address: &'static str,
    pub pod: &'static str,
    pub zxid: &'static str,
    pub behind: &'static str,
    pub latency: &'static str,
    pub waiting: &'static str,
    pub clients: &'static str,
    pub node: &'static str,
    pub volume: &'static str,
    pub restarts: &'static str,
    pub polled: &'static str,
}

/// Names the objects that manage an ensemble, from its workloads upwards.
pub(crate) fn owner_chain(
    status: &EnsembleStatus,
    list: impl Fn(&[String]) -> String,
) -> Vec<String> {
    // The lowest layer can have several workloads, which are listed as siblings.
    let lowest = status.chain.last().map_or("", |layer| &layer.kind);
    let layer = |layer: &Layer| format!("{} {}", layer.kind, layer.name);
    let (workloads, owners): (Vec<&Layer>, Vec<&Layer>) =
        status.chain.iter().partition(|layer| layer.kind == lowest);
    let workloads = list(&workloads.into_iter().map(layer).collect::<Vec<_>>());
    std::iter::once(workloads).chain(owners.into_iter().rev().map(layer)).collect()
}

pub(crate) fn is_bound(volume: &Volume) -> bool {
    volume.phase == "Bound"
}

pub(crate) enum PodPhase<'a> {
    Terminating,
    NotReady,
    /// The reason or phase that Kubernetes reports.
    Verbatim(&'a str),
}

impl<'a> PodPhase<'a> {
    pub(crate) fn choose(facts: &'a PodFacts) -> Self {
        match &facts.reason {
            _ if facts.terminating => Self::Terminating,
            Some(reason) => Self::Verbatim(reason),
            None if facts.phase == "Running" && !facts.ready => Self::NotReady,
            None => Self::Verbatim(&facts.phase),
        }
    }
}

pub(crate) enum DataLocation<'a> {
    Pod,
    Node,
    /// A claim of which only the name is known.
    Claim(&'a str),
    Volume(&'a Volume),
}

impl<'a> DataLocation<'a> {
    pub(crate) fn choose(member: &'a Member) -> Option<Self> {
        match member.storage.least_durable() {
            StorageLocation::Pod if member.facts.is_some() => Some(Self::Pod),
            StorageLocation::Node => Some(Self::Node),
            StorageLocation::Claim { claim, .. } if member.volume.is_none() => {
                Some(Self::Claim(claim))
            }
            _ => member.volume.as_ref().map(Self::Volume),
        }
    }
}

/// A difference between the running configuration and the declared one.
pub(crate) enum Drift<'a> {
    Template { waiting: u16 },
    Settings { waiting: u16 },
    Versions(&'a [String]),
    Size { voters: u16, desired: u16 },
}

impl<'a> Drift<'a> {
    pub(crate) fn from_finding(finding: &'a Finding) -> Option<Self> {
        match *finding {
            Finding::RestartNeeded { waiting } => Some(Self::Template { waiting }),
            Finding::SettingsPending { waiting, .. } => Some(Self::Settings { waiting }),
            Finding::MixedVersions { ref versions } => Some(Self::Versions(versions)),
            Finding::VotersScaledAway { voters, desired, .. } => {
                Some(Self::Size { voters, desired })
            }
            _ => None,
        }
    }
}
