//! Which backups an ensemble gets. The configuration file, policies and the ensemble's
//! administrators can each turn them on.
//!
//! None of the three can turn off what another has turned on.

use serde::{Deserialize, Serialize};
use strum::{EnumIter, EnumString, IntoStaticStr};

use crate::access::Scope;

/// What a policy or an administrator asks for, weakest first. Menagerie chooses the kind of backup.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Serialize,
    Deserialize,
    EnumString,
    IntoStaticStr,
    EnumIter,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum BackupMode {
    Scheduled,
    /// Logs are also shipped between the backups.
    Continuous,
}

impl BackupMode {
    /// Stands for an ensemble that has no mode of its own.
    pub const INHERITED: &str = "inherited";

    /// Parses an ensemble's own mode. [`Self::INHERITED`] gives `None`.
    pub fn parse_own(key: &str) -> Result<Option<Self>, strum::ParseError> {
        if key == Self::INHERITED { Ok(None) } else { key.parse().map(Some) }
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct BackupKinds {
    pub portable: bool,
    pub exact: bool,
    /// Whether logs are shipped, which needs exact backups.
    pub logs: bool,
}

impl BackupKinds {
    pub const fn any(self) -> bool {
        self.portable || self.exact
    }
}

/// Everything that decides on one ensemble's backups.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Coverage {
    /// Whether there is a folder or a bucket that may hold this ensemble's data. Without one, the
    /// other fields are empty.
    pub has_storage: bool,
    /// What the configuration file turns on.
    pub configured: BackupKinds,
    /// Whether the configuration file lets nobody else turn on backups here. `policy` and `own` are
    /// then empty.
    pub is_fixed: bool,
    /// The policy that asks for the most.
    pub policy: Option<(Scope, BackupMode)>,
    pub own: Option<BackupMode>,
    /// Whether Menagerie may run commands in the members' pods. `None` until Kubernetes has
    /// answered that.
    pub may_read_files: Option<bool>,
    /// Whether it is a tenant or outside Kubernetes, so that no role would give access to its
    /// files.
    pub lacks_pods: bool,
}

impl Coverage {
    pub fn requested(&self) -> Option<BackupMode> {
        self.own.max(self.policy.as_ref().map(|(_, mode)| *mode))
    }

    /// Returns whether shipped logs are asked for, even if they aren't possible now.
    pub fn wants_logs(&self) -> bool {
        self.configured.logs || self.requested() == Some(BackupMode::Continuous)
    }

    /// Returns whether missing exact backups should raise an alert: they are on, or have stopped
    /// for lack of a permission.
    pub fn expects_exact(&self, has_made_one: bool) -> bool {
        self.kinds().exact || (self.requested().is_some() && has_made_one)
    }

    pub fn kinds(&self) -> BackupKinds {
        let is_requested = self.requested().is_some();
        let exact = self.configured.exact || (is_requested && self.may_read_files == Some(true));
        let portable = self.configured.portable || (is_requested && !exact);
        BackupKinds { portable, exact, logs: exact && self.wants_logs() }
    }
}

#[cfg(test)]
mod tests {
    use super::{BackupMode::*, *};

    fn kinds(coverage: &Coverage) -> [bool; 3] {
        let BackupKinds { portable, exact, logs } = coverage.kinds();
        [portable, exact, logs]
    }

    #[test]
    fn exact_backups_are_chosen_where_files_can_be_read() {
        for (own, may_read_files, expected) in [
            (None, Some(true), [false, false, false]),
            (Some(Scheduled), Some(true), [false, true, false]),
            (Some(Continuous), Some(true), [false, true, true]),
            (Some(Continuous), Some(false), [true, false, false]),
            (Some(Scheduled), None, [true, false, false]),
        ] {
            let coverage =
                Coverage { has_storage: true, own, may_read_files, ..Coverage::default() };
            assert_eq!(kinds(&coverage), expected, "{coverage:?}");
        }
    }

    #[test]
    fn exact_backups_stay_expected_when_the_permission_is_lost() {
        let lost = Coverage {
            has_storage: true,
            own: Some(Scheduled),
            may_read_files: Some(false),
            ..Coverage::default()
        };
        assert_eq!(
            [true, false].map(|has_made_one| lost.expects_exact(has_made_one)),
            [true, false]
        );
        assert!(!Coverage { own: None, ..lost }.expects_exact(true));
    }

    #[test]
    fn weaker_mode_turns_nothing_off() {
        let own = Coverage {
            has_storage: true,
            own: Some(Scheduled),
            may_read_files: Some(true),
            ..Coverage::default()
        };
        assert_eq!(
            kinds(&Coverage { policy: Some((Scope::Everything, Continuous)), ..own.clone() }),
            [false, true, true]
        );
        assert_eq!(
            kinds(&Coverage {
                configured: BackupKinds { portable: true, exact: true, logs: true },
                ..own
            }),
            [true; 3]
        );
    }
}
