//! English messages about known issues in ZooKeeper releases.

use menagerie_model::ensemble::release::{KnownIssue, ReleaseFlaw, vulnerabilities};

/// Describes a release's known issue in one sentence. Returns an empty string if there is none.
pub fn known_issue(version: &str) -> String {
    let Some(issue) = KnownIssue::for_version(version) else { return String::new() };
    let reference = issue.reference;
    let fixed = issue.fixed_in;
    match issue.flaw {
        ReleaseFlaw::LosesWrites => format!("ZooKeeper {version} can lose writes when members restart ({reference}); {fixed} does not."),
        ReleaseFlaw::MayNotStart => {
            format!("A member of ZooKeeper {version} may fail to load its data after a restart ({reference}); {fixed} does not.")
        }
        ReleaseFlaw::EndOfLife => end_of_life(version),
    }
}

/// States that a release's branch no longer gets fixes. Returns an empty string if it is still supported.
pub fn end_of_life(version: &str) -> String {
    KnownIssue::end_of_life(version).map_or_else(String::new, |KnownIssue { reference: since, fixed_in: fixed, .. }| {
        format!("ZooKeeper {version} is out of support: no fixes since {since}. {fixed} is supported.")
    })
}

/// Names the vulnerabilities of a release; empty if none is known.
pub fn vulnerable(version: &str) -> String {
    vulnerabilities(version).map_or_else(String::new, |(ids, fixed)| {
        format!("ZooKeeper {version} has known vulnerabilities, including {}. {fixed} fixes them.", ids.join(", "))
    })
}
