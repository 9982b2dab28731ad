//! A finding's evidence and consequences, or how far the search for its cause has got.
//!
//! Explanations quote logs, so they are never stored, and only receivers and users who may read
//! logs get those quotes. The same holds for paths and clients.

use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

use crate::{
    MyId, Timestamp,
    ensemble::finding::Finding,
    znodes::{ZnodePath, escape_invisible},
};

/// One piece of evidence, in the words of its source.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Clue {
    pub myid: MyId,
    pub at: Timestamp,
    pub source: ClueSource,
    /// Empty if the viewer lacks permission to read it.
    pub text: String,
}

impl Clue {
    pub fn path(&self) -> Option<ZnodePath> {
        if self.source == ClueSource::Znode { ZnodePath::parse(&self.text).ok() } else { None }
    }

    /// Returns the text for display.
    pub fn quote(&self) -> String {
        if self.source == ClueSource::Znode {
            escape_invisible(&self.text)
        } else {
            self.text.clone()
        }
    }
}

/// Where evidence comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum ClueSource {
    Log,
    /// A Kubernetes event.
    Event,
    /// The pod's status.
    Pod,
    /// A file in the member's container, also one of the kernel.
    File,
    /// The member's response to `srvr` or `mntr`, or the configuration that it has reported.
    Poll,
    /// A comparison of the members' digests or trees.
    Comparison,
    /// A znode that was read. The text is its path.
    Znode,
    /// A member's list of clients. The text names one.
    Client,
}

/// A kind of cause that evidence speaks against.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum RuledOut {
    /// The servers run and respond.
    Crash,
    /// Their logs were read, and have no error that Menagerie knows.
    KnownError,
    /// Their data directories have snapshots or logs.
    EmptyVolume,
    FullVolume,
    /// Each has received the vote of another member.
    ElectionPort,
}

/// The state of the search for a cause that is unknown.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct UnknownCause {
    pub ruled_out: Vec<RuledOut>,
    /// The sources that couldn't be read.
    pub unread: Vec<ClueSource>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Explanation {
    pub clues: Vec<Clue>,
    /// The findings that follow from this one, and aren't listed beside it.
    pub consequences: Vec<Finding>,
    pub unknown: Option<UnknownCause>,
}

impl Explanation {
    /// Removes the text of the clues that a user may not read. Their member and time stay.
    #[must_use]
    pub fn redacted(mut self, may_read: impl Fn(&Clue) -> bool) -> Self {
        self.clues.iter_mut().filter(|clue| !may_read(clue)).for_each(|clue| clue.text.clear());
        self
    }
}
