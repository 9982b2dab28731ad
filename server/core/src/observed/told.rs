//! What members told of the ensemble as a whole.

use menagerie_model::{EnsembleName, MyId, Timestamp, Votes, ensemble::member::PeerType};
use serde::{Deserialize, Serialize};

/// What members told of the ensemble as a whole. It outlives the pods that told it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Told {
    /// The committed configuration (`/zookeeper/config`, 3.5.3 on).
    pub config: Option<Committed>,
    /// The voting view as it was told last (AdminServer `voting_view`, 3.6 on), and when.
    pub view: Option<(Timestamp, Vec<MyId>)>,
    /// The ensemble whose servers the committed configuration names, where it names none of its own.
    pub list_of: Option<String>,
}

impl Told {
    /// The host under which the other members know a voter.
    pub fn host(&self, myid: MyId) -> Option<&str> {
        self.config.as_ref()?.servers().find(|(server, ..)| *server == myid).map(|(_, host, _)| host)
    }
}

/// A committed configuration.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Committed {
    /// When it was read.
    #[serde(skip, default = "at_no_time")]
    pub at: Timestamp,
    /// Those who vote, each with the host under which the others know it.
    pub voters: Vec<(MyId, String)>,
    /// Those who do not, in the same way.
    pub observers: Vec<(MyId, String)>,
    /// How much each voter counts.
    pub votes: Votes,
}

impl Committed {
    /// Every server with its host, and whether it votes.
    pub fn servers(&self) -> impl Iterator<Item = (MyId, &str, PeerType)> {
        let voters = self.voters.iter().map(|(myid, host)| (*myid, host.as_str(), PeerType::Participant));
        voters.chain(self.observers.iter().map(|(myid, host)| (*myid, host.as_str(), PeerType::Observer)))
    }
}

/// A committed configuration as it was read before this panel started.
#[derive(Clone, Debug, PartialEq)]
pub struct Remembered {
    pub name: EnsembleName,
    /// Of the object that gave the ensemble its name.
    pub uid: String,
    pub config: Committed,
}

/// It is kept beside the configuration.
const fn at_no_time() -> Timestamp {
    Timestamp::from_ms(0)
}
