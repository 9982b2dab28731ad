//! Where a member stores its data, and whether the data outlives the pod.

use serde::{Deserialize, Serialize};

/// The storage behind a directory that a server writes to.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Place {
    /// A PersistentVolumeClaim. If it is being deleted, it disappears as soon as no pod uses it.
    Claim { claim: String, deleting: bool },
    /// A persistent volume without a claim, which every pod of the member can reach.
    Outside,
    /// A directory on the node, which a pod on another node can't reach.
    Node,
    /// Storage that is deleted with the pod.
    Pod,
    /// Neither the member nor its image reveals the location.
    #[default]
    Unknown,
}

impl Place {
    /// Returns whether the data survives a pod replacement, or `None` if unknown.
    pub const fn lasts(&self) -> Option<bool> {
        match self {
            Place::Claim { deleting, .. } => Some(!*deleting),
            Place::Outside => Some(true),
            Place::Node | Place::Pod => Some(false),
            Place::Unknown => None,
        }
    }
}

/// The locations of a member's data.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Storage {
    /// The snapshots (`dataDir`).
    pub data: Place,
    /// The transaction log (`dataLogDir`). Without it, everything since the last snapshot is lost.
    pub log: Place,
    /// The member's claims other than the data claim.
    pub beside: Vec<String>,
}

impl Storage {
    /// Returns whether both snapshots and log survive a pod replacement, or `None` if unknown.
    pub const fn lasts(&self) -> Option<bool> {
        match (self.data.lasts(), self.log.lasts()) {
            (Some(false), _) | (_, Some(false)) => Some(false),
            (Some(true), Some(true)) => Some(true),
            _ => None,
        }
    }

    /// Returns the less durable location. Volatile ranks below unknown.
    pub fn weakest(&self) -> &Place {
        let rank = |place: &Place| match place.lasts() {
            Some(false) => 0,
            None => 1,
            Some(true) => 2,
        };
        if rank(&self.log) < rank(&self.data) { &self.log } else { &self.data }
    }

    /// Returns the data and log claims that aren't being deleted.
    pub fn staying(&self) -> impl Iterator<Item = &String> {
        self.claims(false)
    }

    /// Returns the data and log claims that are being deleted.
    pub fn leaving(&self) -> impl Iterator<Item = &String> {
        self.claims(true)
    }

    fn claims(&self, leave: bool) -> impl Iterator<Item = &String> {
        [&self.data, &self.log].into_iter().filter_map(move |place| match place {
            Place::Claim { claim, deleting } if *deleting == leave => Some(claim),
            _ => None,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn storage_is_durable_only_if_data_and_log_are() {
        let claim = |deleting| Place::Claim { claim: "data-zk-0".into(), deleting };
        let of = |data: Place, log: Place| Storage { data, log, beside: vec![] };
        assert_eq!(of(claim(false), claim(false)).lasts(), Some(true));
        assert_eq!((of(claim(false), Place::Pod).lasts(), of(claim(false), Place::Pod).weakest()), (Some(false), &Place::Pod));
        assert_eq!(of(claim(true), claim(true)).lasts(), Some(false), "a claim that is being deleted isn't durable");
        assert_eq!((of(Place::Unknown, claim(false)).lasts(), of(Place::Unknown, Place::Node).lasts()), (None, Some(false)));
    }
}
