//! Where a member's server writes, and whether the next pod of the member finds it there.

use serde::{Deserialize, Serialize};

/// Where something that a server writes lies.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Place {
    /// On the volume of this claim. One that is being deleted is gone as soon as no pod uses it.
    Claim { claim: String, deleting: bool },
    /// On a volume without a claim that stays where it is, and that every pod of the member finds.
    Outside,
    /// In a folder of its node: a pod on another node does not find it.
    Node,
    /// In the pod: gone with it.
    Pod,
    /// Neither the member nor its image says.
    #[default]
    Unknown,
}

impl Place {
    /// Whether the next pod finds it; `None` where nobody knows.
    pub const fn lasts(&self) -> Option<bool> {
        match self {
            Place::Claim { deleting, .. } => Some(!*deleting),
            Place::Outside => Some(true),
            Place::Node | Place::Pod => Some(false),
            Place::Unknown => None,
        }
    }
}

/// What a member keeps, and where.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Storage {
    /// Its snapshots (`dataDir`).
    pub data: Place,
    /// Its transaction log (`dataLogDir`): without it, everything since the last snapshot is gone.
    pub log: Place,
    /// Claims of the member beside the one of its data.
    pub beside: Vec<String>,
}

impl Storage {
    /// Whether the next pod finds all of it; `None` where nobody knows.
    pub const fn lasts(&self) -> Option<bool> {
        match (self.data.lasts(), self.log.lasts()) {
            (Some(false), _) | (_, Some(false)) => Some(false),
            (Some(true), Some(true)) => Some(true),
            _ => None,
        }
    }

    /// The worse of both places: what the next pod does not find, else what nobody knows.
    pub fn weakest(&self) -> &Place {
        let rank = |place: &Place| match place.lasts() {
            Some(false) => 0,
            None => 1,
            Some(true) => 2,
        };
        if rank(&self.log) < rank(&self.data) { &self.log } else { &self.data }
    }

    /// Claims on which its data or its log lies, and that stay.
    pub fn staying(&self) -> impl Iterator<Item = &String> {
        self.claims(false)
    }

    /// Those that are being deleted.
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
    fn a_member_keeps_its_data_only_where_both_data_and_log_stay() {
        let claim = |deleting| Place::Claim { claim: "data-zk-0".into(), deleting };
        let of = |data: Place, log: Place| Storage { data, log, beside: vec![] };
        assert_eq!(of(claim(false), claim(false)).lasts(), Some(true));
        assert_eq!((of(claim(false), Place::Pod).lasts(), of(claim(false), Place::Pod).weakest()), (Some(false), &Place::Pod));
        assert_eq!(of(claim(true), claim(true)).lasts(), Some(false), "a claim that is being deleted keeps nothing");
        assert_eq!((of(Place::Unknown, claim(false)).lasts(), of(Place::Unknown, Place::Node).lasts()), (None, Some(false)));
    }
}
