//! The ensemble configuration as reported by its members.

use menagerie_model::{EnsembleName, MyId, Timestamp, Votes, ensemble::member::PeerType};
use serde::{Deserialize, Serialize};

/// Ensemble-wide facts reported by members. They outlive the pods that reported them.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Told {
    /// The committed configuration (`/zookeeper/config`, 3.5.3 on).
    pub config: Option<Committed>,
    /// The last reported voting view (AdminServer `voting_view`, since 3.6), and its time.
    pub view: Option<(Timestamp, Vec<MyId>)>,
    /// The other ensemble whose servers the committed configuration lists, if it lists none of this one's.
    pub list_of: Option<String>,
}

impl Told {
    /// Returns a server's host in the committed configuration.
    pub fn host(&self, myid: MyId) -> Option<&str> {
        self.config.as_ref()?.servers().find(|(server, ..)| *server == myid).map(|(_, host, _)| host)
    }
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Committed {
    /// When it was read.
    #[serde(skip, default = "at_no_time")]
    pub at: Timestamp,
    /// Each voter's ID and host.
    pub voters: Vec<(MyId, String)>,
    /// Each observer's ID and host.
    pub observers: Vec<(MyId, String)>,
    /// The voters' weights.
    pub votes: Votes,
}

impl Committed {
    /// Returns each server's ID, host and role.
    pub fn servers(&self) -> impl Iterator<Item = (MyId, &str, PeerType)> {
        let voters = self.voters.iter().map(|(myid, host)| (*myid, host.as_str(), PeerType::Participant));
        voters.chain(self.observers.iter().map(|(myid, host)| (*myid, host.as_str(), PeerType::Observer)))
    }
}

/// A committed configuration that was read before this replica started.
#[derive(Clone, Debug, PartialEq)]
pub struct Remembered {
    pub name: EnsembleName,
    /// The UID of the object that the ensemble is named after.
    pub uid: String,
    pub config: Committed,
}

/// Returns a placeholder, because the real time is stored separately from the configuration.
const fn at_no_time() -> Timestamp {
    Timestamp::from_ms(0)
}
