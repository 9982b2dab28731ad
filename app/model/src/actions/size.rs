//! Validates a requested number of voters, regardless of the current size.

use serde::{Deserialize, Serialize};

use crate::{MyId, QuorumBar};

/// The allowed sizes. Every write waits for a majority, so more voters make writes slower, not
/// safer.
pub const SIZES: [u16; 5] = [1, 3, 5, 7, 9];
/// The limit on voters, and on voters and observers together.
pub const MAX_SIZE: u16 = SIZES[SIZES.len() - 1];

/// The reason that a number of voters is invalid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SizeError {
    NotANumber,
    /// Zero or below.
    TooFew,
    /// More than nine.
    TooMany,
    /// An even number tolerates no more failures than the odd number below it.
    Even,
    /// The ensemble already has this size.
    Same,
}

impl SizeError {
    /// Returns the error for this number of voters, if any.
    pub const fn for_size(voters: u16) -> Option<SizeError> {
        match voters {
            0 => Some(SizeError::TooFew),
            _ if voters > MAX_SIZE => Some(SizeError::TooMany),
            _ if voters.is_multiple_of(2) => Some(SizeError::Even),
            _ => None,
        }
    }

    /// Parses and validates a number of voters from user input.
    pub fn check(input: &str) -> Result<u16, SizeError> {
        let input = input.trim();
        let digits = input.strip_prefix(['-', '+']).unwrap_or(input);
        if digits.is_empty() || !digits.bytes().all(|b| b.is_ascii_digit()) {
            return Err(SizeError::NotANumber);
        }
        if input.starts_with('-') {
            return Err(SizeError::TooFew);
        }
        // A number that overflows counts as too many.
        let voters = digits.parse().unwrap_or(u16::MAX);
        Self::for_size(voters).map_or(Ok(voters), Err)
    }
}

/// Returns whether scaling to `to` voters must be confirmed by typing the ensemble's name. An
/// invalid size is left to the plan, which blocks it.
pub fn needs_typed_name(now: &QuorumBar, to: u16) -> bool {
    SizeError::for_size(to).is_none() && usize::from(to) < now.voters.len()
}

/// The reason why scaling an ensemble with static server lists would lose its data or its quorum.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum StaticListRisk {
    /// Two empty members would outvote the one with the data (observed: 5 of 55 znodes were left).
    FromOne,
    /// The operator restarts all members, which don't always form a quorum while their lists
    /// differ. Observed: from three to four, the last two stayed outside if the third had been the
    /// leader; from four to three, there were two complete outages.
    Differing,
    /// Nothing restarts the members, so none reads the new list.
    NotRead,
}

/// A fact about a scaling.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ScaleFact {
    /// A non-serving voter that the scaling itself brings back (`stays`) or removes.
    #[serde(rename = "VoterPutRight")]
    VoterFixedByScaling { myid: MyId, stays: bool },
    /// Whether Menagerie knows how the members' server lists are generated.
    #[serde(rename = "LayoutUnderstood")]
    ServerListFormat { understood: bool },
    /// The requested number of voters.
    TargetSize {
        to: u16,
        #[serde(rename = "fault")]
        error: Option<SizeError>,
    },
    /// The sizes that the operator supports. No other size is ever written to its object.
    #[serde(rename = "OwnerSizes")]
    OperatorSizeRange {
        object: String,
        #[serde(rename = "least")]
        min: u16,
        #[serde(rename = "most")]
        max: u16,
        fits: bool,
    },
    /// The members have static server lists, so scaling would lose the data or the quorum.
    ListsStatic {
        object: String,
        stateful_set: String,
        #[serde(rename = "why")]
        reason: StaticListRisk,
    },
    /// Clients are connected, so a removed member is killed before it gives up its vote. `field` is
    /// the setting that gives it more time.
    #[serde(rename = "StopsTooSoon")]
    GracePeriodTooShort { object: String, field: String, seconds: u32 },
    /// The ensemble briefly has an even number of voters.
    #[serde(rename = "EvenOnTheWay")]
    TemporarilyEven { voters: u16 },
    /// New members would get the volumes of former members.
    StaleVolumes { claims: Vec<String> },
    /// The ensemble survives fewer failures afterwards.
    RedundancyFalls { from: u16, to: u16 },
    /// The volumes of removed members are deleted.
    MemberVolumesDeleted { claims: Vec<String> },
    /// Whether the members allow `reconfig` and the super-user's Secret exists.
    ReconfigPossible { possible: bool },
    /// Only Menagerie's own ensembles can get observers.
    ObserversUnsupported,
    /// Voters and observers together exceed the limit.
    TooManyMembers { limit: u16 },
    /// These members have no vote, so a scaling hasn't finished.
    MembersWithoutVote { members: Vec<MyId> },
    /// The operator hasn't finished scaling. Holds its declared size, the StatefulSet's replicas
    /// and the number of voters.
    SizeUnsettled {
        object: String,
        declared: u16,
        #[serde(rename = "wanted")]
        replicas: u16,
        voters: u16,
    },
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_odd_sizes_up_to_nine_are_valid() {
        for voters in ["1", "3", "5", "7", "9", " 5 ", "+3", "03"] {
            assert!(SizeError::check(voters).is_ok(), "{voters}");
        }
        for (input, error) in [
            ("", SizeError::NotANumber),
            ("three", SizeError::NotANumber),
            ("3.0", SizeError::NotANumber),
            ("-", SizeError::NotANumber),
            ("٣", SizeError::NotANumber),
            ("0", SizeError::TooFew),
            ("-3", SizeError::TooFew),
            ("-0", SizeError::TooFew),
            ("2", SizeError::Even),
            ("6", SizeError::Even),
            ("8", SizeError::Even),
            ("10", SizeError::TooMany),
            ("11", SizeError::TooMany),
            ("99999999999999999999", SizeError::TooMany),
        ] {
            assert_eq!(SizeError::check(input), Err(error), "{input}");
        }
    }
}
