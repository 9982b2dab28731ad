//! The ensemble configuration as reported by its members, and what is stored of their reports.

use menagerie_model::{
    EnsembleName, MyId, Timestamp, Uid, Votes,
    ensemble::explanation::Clue,
    ensemble::{agreement::Difference, client_problem::ClientReport, member::PeerType},
    tenants::{TenantProblem, TenantQuota},
};
use serde::{Deserialize, Serialize};

/// Ensemble-wide facts reported by members. They outlive the pods that reported them.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ReportedConfig {
    /// The committed configuration (`/zookeeper/config`, 3.5.3 on).
    pub config: Option<CommittedConfig>,
    /// The last reported voting view (AdminServer `voting_view`, since 3.6), and its time.
    pub voting_view: Option<(Timestamp, Vec<MyId>)>,
    /// The other ensemble whose servers the committed configuration lists, if it lists none of this
    /// one's.
    pub listed_ensemble: Option<String>,
    /// The results of the survey of the clients.
    pub clients: Vec<ClientReport>,
    /// `None` for an ensemble, and before a tenant's first check.
    pub tenant: Option<TenantReport>,
}

/// What a session with a tenant's login has found.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct TenantReport {
    /// Why the last check couldn't read the chroot.
    pub access: Option<TenantProblem>,
    pub used: Option<TenantQuota>,
    /// The number of znodes that others may read or write, and the first of them.
    pub open_count: u64,
    pub open_znodes: Vec<Clue>,
}

impl ReportedConfig {
    /// Returns a server's host in the committed configuration.
    pub fn host(&self, myid: MyId) -> Option<&str> {
        self.config
            .as_ref()?
            .servers()
            .find(|(server, ..)| *server == myid)
            .map(|(_, host, _)| host)
    }
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct CommittedConfig {
    /// When it was read.
    #[serde(skip, default = "unix_epoch")]
    pub at: Timestamp,
    /// Each voter's ID and host.
    pub voters: Vec<(MyId, String)>,
    /// Each observer's ID and host.
    pub observers: Vec<(MyId, String)>,
    /// The voters' weights.
    pub votes: Votes,
}

impl CommittedConfig {
    /// Returns each server's ID, host and role.
    pub fn servers(&self) -> impl Iterator<Item = (MyId, &str, PeerType)> {
        let voters =
            self.voters.iter().map(|(myid, host)| (*myid, host.as_str(), PeerType::Participant));
        voters.chain(
            self.observers.iter().map(|(myid, host)| (*myid, host.as_str(), PeerType::Observer)),
        )
    }
}

/// A committed configuration that was read before this replica started.
#[derive(Clone, Debug, PartialEq)]
pub struct StoredConfig {
    pub name: EnsembleName,
    /// The UID of the object that the ensemble is named after.
    pub uid: Uid,
    pub config: CommittedConfig,
}

/// A difference between the members of the ensemble with this UID, as Postgres has it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoredDifference {
    pub name: EnsembleName,
    pub uid: Uid,
    pub difference: Difference,
    pub split: Option<Split>,
}

/// A comparison that found a difference.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Split {
    pub began_at: Timestamp,
    /// The members, grouped by their data.
    pub groups: Vec<Vec<MyId>>,
}

/// Returns a placeholder, because the real time is stored separately from the configuration.
const fn unix_epoch() -> Timestamp {
    Timestamp::from_ms(0)
}
