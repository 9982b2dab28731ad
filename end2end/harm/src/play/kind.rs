//! The kinds of ensembles, and the mix of actions for each.

use clap::ValueEnum;

use super::{Deed, Player};
use crate::{dice::Dice, panel::NOWHERE};

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Kind {
    /// A StatefulSet created by Menagerie.
    Own,
    /// A hand-written StatefulSet.
    Others,
    /// A ZookeeperCluster managed by the pravega operator.
    Pravega,
    /// An OpenSaola Middleware, ultimately run by the pravega operator.
    Saola,
}

impl Kind {
    /// Returns the name used in the log and in namespace names.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Own => "own",
            Self::Others => "others",
            Self::Pravega => "pravega",
            Self::Saola => "saola",
        }
    }

    /// Returns the driver's name in the REST API.
    pub const fn driver(self) -> &'static str {
        match self {
            Self::Own | Self::Others => "stateful_set",
            Self::Pravega => "pravega",
            Self::Saola => "open_saola",
        }
    }

    pub const fn first_version(self) -> &'static str {
        match self {
            Self::Own | Self::Pravega => "3.8.6",
            Self::Others => "3.9.4",
            Self::Saola => "3.7.2",
        }
    }

    /// Picks a random action. Occasionally picks one that the driver doesn't support, which must be blocked.
    pub fn deed(self, player: &Player, dice: &mut Dice) -> Deed {
        let size = dice.among(&[(2, 1), (5, 3), (3, 5)].map(|(weight, size)| (if size == player.size { 0 } else { weight }, size)));
        let (own, pravega, saola, others) = (self == Self::Own, self == Self::Pravega, self == Self::Saola, self == Self::Others);
        let when = |holds: bool, weight: u8| if holds { weight } else { 0 };
        let ours = !others;
        let deeds = [
            (8, Deed::Restart("panel")),
            (when(!own, 3), Deed::Restart("owner")),
            (when(saola, 2), Deed::Restart("annotation")),
            (if ours { 7 } else { 1 }, Deed::Scale(size.unwrap_or(3))),
            (if ours { 4 } else { 1 }, Deed::Configure(60 + dice.below(100) as u16)),
            (3, Deed::Heap(96 + 4 * dice.below(5) as u16)),
            (if own || pravega { 4 } else { 1 }, Deed::Upgrade(if player.version == "3.9.4" { "3.8.6" } else { "3.9.4" })),
            (when(own || pravega, 3), Deed::Upgrade(NOWHERE)),
            (1, Deed::Repair),
            (if own { 3 } else { 1 }, Deed::Stop),
            (2, Deed::Delete { volumes: dice.percent(60) }),
        ];
        dice.among(&deeds).unwrap_or(Deed::Restart("panel"))
    }
}
