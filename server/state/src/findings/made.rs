//! How an ensemble was made: by which release of ZooKeeper, and whether its members know that it has served.

use menagerie_core::observed::ObservedEnsemble;
use menagerie_model::{
    Timestamp,
    ensemble::{
        driver::DriverKind,
        finding::Finding,
        release::{Known, ReleaseFlaw},
    },
};

use crate::projection::Sight;

/// The note that an ensemble has served is written within seconds, in milliseconds.
const NOTED_MS: i64 = 60_000;

/// What is wrong with that.
pub fn of(observed: &ObservedEnsemble, sights: &[Sight<'_>], leader: Option<usize>, now: Timestamp) -> Vec<Finding> {
    let leader = leader.map(|leader| &sights[leader]);
    let version = leader.and_then(Sight::fresh).map(|srvr| srvr.version.clone());
    // That its branch has ended weighs less, and is said apart.
    let is_flawed = |version: &String| Known::against(version).is_some_and(|known| known.flaw != ReleaseFlaw::Ended);
    let is_packaged = observed.driver == DriverKind::OpenSaola;
    let flawed = version.filter(is_flawed).map(|version| Finding::ReleaseFlawed { version, is_packaged });
    let has_led = leader.and_then(|leader| leader.member.since).is_some_and(|since| since.plus_ms(NOTED_MS) < now);
    let unprotected = (observed.formed == Some(false) && has_led).then_some(Finding::Unprotected);
    flawed.into_iter().chain(unprotected).collect()
}
