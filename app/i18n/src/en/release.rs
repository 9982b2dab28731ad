//! English messages about known issues in ZooKeeper releases.

use menagerie_model::ensemble::release::{Known, ReleaseFlaw, vulnerabilities};

/// Describes a release's known issue in one sentence. Returns an empty string if there is none.
pub fn flaw(version: &str) -> String {
    let Some(known) = Known::against(version) else { return String::new() };
    let (since, fixed) = (known.since, known.fixed);
    match known.flaw {
        ReleaseFlaw::LosesWrites => format!("ZooKeeper {version} can lose writes when members restart ({since}); {fixed} does not."),
        ReleaseFlaw::MayNotStart => {
            format!("A member of ZooKeeper {version} may fail to load its data after a restart ({since}); {fixed} does not.")
        }
        ReleaseFlaw::Ended => ended(version),
    }
}

/// States that a release's branch no longer gets fixes. Returns an empty string if it is still supported.
pub fn ended(version: &str) -> String {
    Known::ended(version).map_or_else(String::new, |Known { since, fixed, .. }| {
        format!("ZooKeeper {version} is out of support: no fixes since {since}. {fixed} is supported.")
    })
}

/// Names the vulnerabilities of a release; empty if none is known.
pub fn vulnerable(version: &str) -> String {
    vulnerabilities(version).map_or_else(String::new, |(ids, fixed)| {
        format!("ZooKeeper {version} has known vulnerabilities, including {}. {fixed} fixes them.", ids.join(", "))
    })
}
