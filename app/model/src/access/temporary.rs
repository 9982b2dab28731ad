//! Roles that expire, and requests for them.

use std::{fmt, str::FromStr};

use serde::{Deserialize, Serialize};

use super::{Binding, Role, Scope};
use crate::Timestamp;

const MINUTES_PER_DAY: u32 = 24 * 60;
/// The units of a duration with their minutes, in the order in which they are written.
const UNITS: [(char, u32); 3] = [('d', MINUTES_PER_DAY), ('h', 60), ('m', 1)];

/// How long a role lasts, from one minute to 365 days. It is written `30m`, `2h`, `7d` or `1h30m`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct RoleDuration {
    minutes: u32,
}

/// The error for a string that isn't a valid [`RoleDuration`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a duration is written like `30m`, `2h` or `7d`, and is between `1m` and `365d`")]
pub struct RoleDurationError;

impl RoleDuration {
    const MAX_MINUTES: u32 = 365 * MINUTES_PER_DAY;

    pub const fn ms(self) -> i64 {
        self.minutes as i64 * 60_000
    }

    /// Returns the days, and the remaining hours and minutes.
    pub const fn parts(self) -> [u32; 3] {
        [self.minutes / MINUTES_PER_DAY, self.minutes % MINUTES_PER_DAY / 60, self.minutes % 60]
    }
}

impl FromStr for RoleDuration {
    type Err = RoleDurationError;

    fn from_str(text: &str) -> Result<Self, RoleDurationError> {
        let mut rest = text.trim();
        let mut minutes = 0_u32;
        for (unit, unit_minutes) in UNITS {
            if let Some((count, tail)) = rest.split_once(unit) {
                let count: u32 = count.trim().parse().map_err(|_| RoleDurationError)?;
                minutes = minutes.saturating_add(count.saturating_mul(unit_minutes));
                rest = tail;
            }
        }
        if rest.is_empty() && (1..=Self::MAX_MINUTES).contains(&minutes) {
            Ok(Self { minutes })
        } else {
            Err(RoleDurationError)
        }
    }
}

impl fmt::Display for RoleDuration {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.parts()
            .into_iter()
            .zip(UNITS)
            .filter(|(count, _)| *count > 0)
            .try_for_each(|(count, (unit, _))| write!(f, "{count}{unit}"))
    }
}

impl TryFrom<String> for RoleDuration {
    type Error = RoleDurationError;

    fn try_from(text: String) -> Result<Self, RoleDurationError> {
        text.parse()
    }
}

impl From<RoleDuration> for String {
    fn from(duration: RoleDuration) -> Self {
        duration.to_string()
    }
}

/// A binding that expires.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TemporaryBinding {
    pub binding: Binding,
    /// The first instant at which the binding grants nothing.
    pub expires_at: Timestamp,
}

impl TemporaryBinding {
    pub fn is_active(&self, now: Timestamp) -> bool {
        now < self.expires_at
    }
}

/// A role that an account requests for itself.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct RoleRequest {
    pub role: Role,
    pub scope: Scope,
    /// Counted from the approval, so that waiting for it costs no time.
    pub duration: RoleDuration,
}

impl RoleRequest {
    pub fn binding(&self) -> Binding {
        Binding { role: self.role, scope: self.scope.clone() }
    }

    /// Returns the binding that an approval at this time grants.
    pub fn granted_at(&self, at: Timestamp) -> TemporaryBinding {
        TemporaryBinding { binding: self.binding(), expires_at: at.plus_ms(self.duration.ms()) }
    }
}

#[cfg(test)]
mod tests {
    use proptest::{prelude::*, test_runner::RngSeed};

    use super::*;

    #[test]
    fn duration_is_normalized() {
        for (input, expected) in [
            ("1m", "1m"),
            (" 2 h ", "2h"),
            ("90m", "1h30m"),
            ("1d 12h", "1d12h"),
            ("0h5m", "5m"),
            ("8760h", "365d"),
        ] {
            assert_eq!(input.parse::<RoleDuration>().unwrap().to_string(), expected);
        }
    }

    #[test]
    fn duration_rejects_bad_syntax_and_range() {
        for input in [
            "",
            "2",
            "h",
            "0m",
            "-1h",
            "1.5h",
            "30s",
            "5ms",
            "1M",
            "30m1h",
            "1h1h",
            "365d1m",
            "4294967295d",
            "两小时",
        ] {
            assert_eq!(input.parse::<RoleDuration>(), Err(RoleDurationError), "{input}");
        }
    }

    #[test]
    fn requested_role_runs_from_approval() {
        let request = RoleRequest {
            role: Role::Editor,
            scope: Scope::Everything,
            duration: "1m".parse().unwrap(),
        };
        let granted = request.granted_at(Timestamp::from_ms(1_000));
        assert!(granted.is_active(Timestamp::from_ms(60_999)));
        assert!(!granted.is_active(Timestamp::from_ms(61_000)));
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn duration_round_trips(minutes in 1..=RoleDuration::MAX_MINUTES) {
            let duration = RoleDuration { minutes };
            prop_assert_eq!(duration.to_string().parse::<RoleDuration>(), Ok(duration));
        }

        #[test]
        fn parsed_duration_is_in_range(text in "([0-9]{0,11}[dhm 天-]){0,4}") {
            if let Ok(duration) = text.parse::<RoleDuration>() {
                prop_assert!((1..=RoleDuration::MAX_MINUTES).contains(&duration.minutes));
            }
        }
    }
}
