//! The kinds of ensembles, and the mix of actions for each.

use clap::ValueEnum;

use super::{Action, Runner};
use crate::{replica::UNPULLABLE_VERSION, rng::Rng};

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Kind {
    /// A StatefulSet created by Menagerie.
    Own,
    /// A hand-written StatefulSet.
    Others,
    /// The same with Helm's marks and `OnDelete`. The test deploys its versions and settings.
    Helm,
    /// A ZookeeperCluster managed by the pravega operator.
    Pravega,
    /// An OpenSaola Middleware, ultimately run by the pravega operator.
    Saola,
}

impl Kind {
    /// Returns the name used in the log and in namespace names.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Own => "own",
            Self::Others => "others",
            Self::Helm => "helm",
            Self::Pravega => "pravega",
            Self::Saola => "saola",
        }
    }

    /// Returns the driver's name in the REST API.
    pub const fn driver(self) -> &'static str {
        match self {
            Self::Own | Self::Others | Self::Helm => "stateful_set",
            Self::Pravega => "pravega",
            Self::Saola => "open_saola",
        }
    }

    /// Returns whether the test creates the ensemble from `others.yaml`.
    pub const fn is_from_manifest(self) -> bool {
        matches!(self, Self::Others | Self::Helm)
    }

    pub const fn initial_version(self) -> &'static str {
        match self {
            Self::Own | Self::Pravega | Self::Helm => "3.8.6",
            Self::Others => "3.9.7",
            Self::Saola => "3.7.2",
        }
    }

    /// Picks a random action. Occasionally picks one that the driver doesn't support, which must be
    /// blocked.
    pub fn random_action(self, runner: &Runner, rng: &mut Rng) -> Action {
        let size = rng.choose_weighted(
            &[(2, 1), (5, 3), (3, 5)]
                .map(|(weight, size)| (if size == runner.size { 0 } else { weight }, size)),
        );
        let is_own = self == Self::Own;
        let is_pravega = self == Self::Pravega;
        let is_saola = self == Self::Saola;
        let is_external = self == Self::Others;
        let weight_if = |condition: bool, weight: u8| if condition { weight } else { 0 };
        let is_managed = !self.is_from_manifest();
        let [older, newer] = if is_saola { ["3.7.1", "3.7.2"] } else { ["3.8.6", "3.9.7"] };
        let actions = [
            (8, Action::Restart("panel")),
            (weight_if(!is_own, 3), Action::Restart("owner")),
            (weight_if(is_saola, 2), Action::Restart("annotation")),
            (if is_managed { 7 } else { 1 }, Action::Scale(size.unwrap_or(3))),
            (if is_own { 5 } else { 1 }, Action::Observers(u16::from(runner.observers == 0))),
            (if is_external { 1 } else { 4 }, Action::Configure(60 + rng.below(100) as u16)),
            (if is_own { 3 } else { 1 }, Action::Metrics(rng.percent(60))),
            (3, Action::Heap(96 + 4 * rng.below(5) as u16)),
            (if is_own { 6 } else { 2 }, Action::ExpandVolumes(101 + rng.below(10_000) as u16)),
            (
                if is_external { 1 } else { 4 },
                Action::Upgrade(if runner.version == newer { older } else { newer }),
            ),
            (weight_if(is_own || is_pravega, 3), Action::Upgrade(UNPULLABLE_VERSION)),
            (1, Action::Repair),
            (weight_if(is_external, 12), Action::Adopt),
            (
                weight_if(is_external && runner.last_action == Some(Action::Adopt), 20),
                Action::UndoAdoption,
            ),
            (if is_own { 6 } else { 1 }, Action::Security(rng.percent(60))),
            (if is_own { 2 } else { 1 }, Action::AddUser),
            (if is_own { 3 } else { 1 }, Action::RotatePassword),
            (
                if runner.last_action == Some(Action::RotatePassword) { 20 } else { 1 },
                Action::RetirePassword,
            ),
            (if is_own { 3 } else { 1 }, Action::Stop),
            (if is_own { 5 } else { 1 }, Action::Restore),
            (weight_if(is_own, 3), Action::Recover),
            (2, Action::Delete { volumes: rng.percent(60) }),
            (weight_if(is_own, 3), Action::Replace(1 + rng.below(usize::from(runner.size)))),
        ];
        let selected = &runner.harness.args.actions;
        let is_selected = |action: Action| {
            selected.is_empty() || selected.iter().any(|label| label == action.label())
        };
        let actions =
            actions.map(|(weight, action)| (weight_if(is_selected(action), weight), action));
        rng.choose_weighted(&actions).unwrap_or(Action::Restart("panel"))
    }
}
