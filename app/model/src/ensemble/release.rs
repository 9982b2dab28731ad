//! Known issues of ZooKeeper releases, used by the create form, the upgrade guards and the
//! findings.
//!
//! An unlisted release isn't necessarily safe. See <https://zookeeper.apache.org/releases.html> for
//! the supported branches.

use serde::{Deserialize, Serialize};

/// Major, minor, patch.
pub type VersionNumber = (u32, u32, u32);

/// A reason not to run a release, worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ReleaseFlaw {
    /// Acknowledged writes can be lost when members restart.
    LosesWrites,
    /// A member might fail to read its own data when it restarts.
    MayNotStart,
    /// The branch no longer gets fixes.
    #[serde(rename = "ended")]
    EndOfLife,
}

/// A flaw in an inclusive range of releases.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct KnownIssue {
    pub flaw: ReleaseFlaw,
    from: VersionNumber,
    to: VersionNumber,
    /// The ID in ZooKeeper's issue tracker, or the branch's end-of-life date.
    pub reference: &'static str,
    /// The nearest release without the flaw.
    pub fixed_in: &'static str,
}

const fn row(
    flaw: ReleaseFlaw,
    from: VersionNumber,
    to: VersionNumber,
    reference: &'static str,
    fixed_in: &'static str,
) -> KnownIssue {
    KnownIssue { flaw, from, to, reference, fixed_in }
}

const ANY_PATCH: u32 = u32::MAX;

/// The first row that matches a release is the one reported.
const TABLE: [KnownIssue; 10] = [
    row(ReleaseFlaw::LosesWrites, (3, 9, 3), (3, 9, 3), "ZOOKEEPER-4925", "3.9.5"),
    row(ReleaseFlaw::LosesWrites, (3, 9, 0), (3, 9, 1), "ZOOKEEPER-4785", "3.9.5"),
    row(ReleaseFlaw::LosesWrites, (3, 8, 0), (3, 8, 4), "ZOOKEEPER-4785", "3.8.6"),
    row(ReleaseFlaw::LosesWrites, (3, 7, 0), (3, 7, 2), "ZOOKEEPER-4785", "3.8.6"),
    row(ReleaseFlaw::LosesWrites, (3, 6, 4), (3, 6, 4), "ZOOKEEPER-4785", "3.8.6"),
    row(ReleaseFlaw::MayNotStart, (3, 9, 2), (3, 9, 2), "ZOOKEEPER-4846", "3.9.5"),
    row(ReleaseFlaw::EndOfLife, (3, 7, 0), (3, 7, ANY_PATCH), "2024-02-02", "3.8.6"),
    row(ReleaseFlaw::EndOfLife, (3, 6, 0), (3, 6, ANY_PATCH), "2022-12-30", "3.8.6"),
    row(ReleaseFlaw::EndOfLife, (3, 5, 0), (3, 5, ANY_PATCH), "2022-06-01", "3.8.6"),
    row(ReleaseFlaw::EndOfLife, (0, 0, 0), (3, 4, ANY_PATCH), "2020-06-01", "3.8.6"),
];

impl KnownIssue {
    /// Returns the worst known issue of a release. `None` if there is none or the version can't be
    /// parsed.
    pub fn for_version(version: &str) -> Option<&'static Self> {
        Self::all(version).next()
    }

    /// Returns the end-of-life entry for the release's branch, regardless of other issues.
    pub fn end_of_life(version: &str) -> Option<&'static Self> {
        Self::all(version).find(|issue| issue.flaw == ReleaseFlaw::EndOfLife)
    }

    fn all(version: &str) -> impl Iterator<Item = &'static Self> {
        let number = parse_version(version);
        TABLE.iter().filter(move |issue| {
            number.is_some_and(|number| (issue.from..=issue.to).contains(&number))
        })
    }
}

/// The most severe Apache advisories up to November 2026, each with the last affected patch of 3.8
/// and of 3.9.
const ADVISORIES: [(&str, u32, u32); 6] = [
    ("CVE-2026-24281", 5, 4),
    ("CVE-2026-24308", 5, 4),
    ("CVE-2026-59739", 6, 5),
    ("CVE-2026-79993", 6, 5),
    ("CVE-2026-100300", 7, 6),
    ("CVE-2026-100302", 7, 6),
];

/// Returns the known vulnerabilities of a release, and the first release of its branch without
/// them.
///
/// Older branches aren't listed, because they are reported as out of support.
pub fn vulnerabilities(version: &str) -> Option<(Vec<&'static str>, &'static str)> {
    let (3, minor @ (8 | 9), patch) = parse_version(version)? else { return None };
    let mut ids = Vec::new();
    for (id, last_3_8, last_3_9) in ADVISORIES {
        let last_affected = if minor == 8 { last_3_8 } else { last_3_9 };
        if patch <= last_affected {
            ids.push(id);
        }
    }
    let fixed_in = if minor == 8 { "3.8.8" } else { "3.9.7" };
    (!ids.is_empty()).then_some((ids, fixed_in))
}

/// Returns whether no client can get around the release's ACLs, or stop it with a quota. An unknown
/// version can't promise that.
pub fn holds_acls(version: &str) -> bool {
    parse_version(version).is_some_and(|number| number >= (3, 8, 0))
        && vulnerabilities(version).is_none()
}

/// Returns whether the release's AdminServer can snapshot and restore the entire database.
pub fn has_snapshot_commands(version: &str) -> bool {
    parse_version(version).is_some_and(|number| number >= (3, 9, 0))
}

/// Parses a version and ignores any suffix: `3.9.4-jre-17` is 3.9.4. A missing patch counts as 0.
pub fn parse_version(version: &str) -> Option<VersionNumber> {
    let mut parts = version.trim().split('.');
    let major = leading_number(parts.next()?)?;
    let minor = leading_number(parts.next()?)?;
    let patch = match parts.next() {
        Some(part) => leading_number(part)?,
        None => 0,
    };
    Some((major, minor, patch))
}

fn leading_number(text: &str) -> Option<u32> {
    text.split(|c: char| !c.is_ascii_digit()).next()?.parse().ok()
}

/// Returns whether the release logs with Logback, as it does from 3.8 on. An unknown version counts
/// as recent.
pub fn has_logback(version: &str) -> bool {
    parse_version(version).is_none_or(|version| version >= (3, 8, 0))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn flawed_and_end_of_life_releases_are_listed() {
        let flaw = |version: &str| KnownIssue::for_version(version).map(|issue| issue.flaw);
        for (version, expected) in [
            ("3.9.5", None),
            ("3.9.4", None),
            ("3.9.4-jre-17", None),
            ("3.9.3", Some(ReleaseFlaw::LosesWrites)),
            ("3.9.2", Some(ReleaseFlaw::MayNotStart)),
            ("3.8.6", None),
            ("3.8.4", Some(ReleaseFlaw::LosesWrites)),
            ("3.7.2", Some(ReleaseFlaw::LosesWrites)),
            ("3.7.0", Some(ReleaseFlaw::LosesWrites)),
            ("3.6.4", Some(ReleaseFlaw::LosesWrites)),
            ("3.6.3", Some(ReleaseFlaw::EndOfLife)),
            ("3.4.14", Some(ReleaseFlaw::EndOfLife)),
            ("latest", None),
        ] {
            assert_eq!(flaw(version), expected, "{version}");
        }
    }

    #[test]
    fn vulnerabilities_end_with_the_release_that_fixes_them() {
        for (version, expected) in [
            ("3.9.4-jre-17", Some((6, "3.9.7"))),
            ("3.9.5", Some((4, "3.9.7"))),
            ("3.9.6", Some((2, "3.9.7"))),
            ("3.9.7", None),
            ("3.8.5", Some((6, "3.8.8"))),
            ("3.8.8", None),
            ("3.7.2", None),
            ("latest", None),
        ] {
            assert_eq!(
                vulnerabilities(version).map(|(ids, fixed_in)| (ids.len(), fixed_in)),
                expected,
                "{version}"
            );
        }
    }

    #[test]
    fn acls_hold_only_on_fixed_releases() {
        let versions =
            ["3.7.2", "3.8.6", "3.8.8", "3.9.4", "3.9.6", "3.9.7-jre-17", "3.10.0", "latest"];
        assert_eq!(
            Vec::from_iter(versions.into_iter().filter(|version| holds_acls(version))),
            ["3.8.8", "3.9.7-jre-17", "3.10.0"]
        );
    }

    #[test]
    fn end_of_life_branches_have_dates() {
        let end_of_life =
            |version: &str| KnownIssue::end_of_life(version).map(|issue| issue.reference);
        for (version, day) in [
            ("3.9.3", None),
            ("3.8.4", None),
            ("3.7.2", Some("2024-02-02")),
            ("3.6.4", Some("2022-12-30")),
            ("3.5.10", Some("2022-06-01")),
            ("3.4.14", Some("2020-06-01")),
        ] {
            assert_eq!(end_of_life(version), day, "{version}");
        }
    }

    #[test]
    fn recommended_releases_have_no_known_issue() {
        assert!(TABLE.iter().all(|issue| KnownIssue::for_version(issue.fixed_in).is_none()));
    }
}
