//! What is known against releases of ZooKeeper: one table, by which the create form, the guards of a change of version and the findings speak. What no
//! row names is not known to be good either; <https://zookeeper.apache.org/releases.html> says which branches get fixes.

use serde::{Deserialize, Serialize};

/// Major, minor, patch.
pub type Number = (u32, u32, u32);

/// What speaks against running a release, worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ReleaseFlaw {
    /// Writes that clients were told are done can be lost when members restart.
    LosesWrites,
    /// A member may not be able to read its own data when it restarts.
    MayNotStart,
    /// Nothing is fixed in its branch any more.
    Ended,
}

/// One row: from which patch to which.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Known {
    /// What it is.
    pub flaw: ReleaseFlaw,
    from: Number,
    to: Number,
    /// The issue in ZooKeeper's tracker, or the day on which the branch ended.
    pub since: &'static str,
    /// The nearest release that does not have it.
    pub fixed: &'static str,
}

const fn known(flaw: ReleaseFlaw, from: Number, to: Number, since: &'static str, fixed: &'static str) -> Known {
    Known { flaw, from, to, since, fixed }
}

use ReleaseFlaw as F;

const LAST: u32 = u32::MAX;

/// The first row that names a release is what is said of it.
const TABLE: [Known; 10] = [
    known(F::LosesWrites, (3, 9, 3), (3, 9, 3), "ZOOKEEPER-4925", "3.9.5"),
    known(F::LosesWrites, (3, 9, 0), (3, 9, 1), "ZOOKEEPER-4785", "3.9.5"),
    known(F::LosesWrites, (3, 8, 0), (3, 8, 4), "ZOOKEEPER-4785", "3.8.6"),
    known(F::LosesWrites, (3, 7, 0), (3, 7, 2), "ZOOKEEPER-4785", "3.8.6"),
    known(F::LosesWrites, (3, 6, 4), (3, 6, 4), "ZOOKEEPER-4785", "3.8.6"),
    known(F::MayNotStart, (3, 9, 2), (3, 9, 2), "ZOOKEEPER-4846", "3.9.5"),
    known(F::Ended, (3, 7, 0), (3, 7, LAST), "2024-02-02", "3.8.6"),
    known(F::Ended, (3, 6, 0), (3, 6, LAST), "2022-12-30", "3.8.6"),
    known(F::Ended, (3, 5, 0), (3, 5, LAST), "2022-06-01", "3.8.6"),
    known(F::Ended, (0, 0, 0), (3, 4, LAST), "2020-06-01", "3.8.6"),
];

impl Known {
    /// What is known against a release; nothing where its version is no number.
    pub fn against(version: &str) -> Option<&'static Self> {
        Self::all(version).next()
    }

    /// The end of its branch, whatever else is known against the release.
    pub fn ended(version: &str) -> Option<&'static Self> {
        Self::all(version).find(|known| known.flaw == ReleaseFlaw::Ended)
    }

    fn all(version: &str) -> impl Iterator<Item = &'static Self> {
        let number = number(version);
        TABLE.iter().filter(move |known| number.is_some_and(|number| (known.from..=known.to).contains(&number)))
    }
}

/// The gravest of Apache's advisories up to November 2026, each with the last affected patch of 3.8 and of 3.9.
const ADVISORIES: [(&str, u32, u32); 6] = [
    ("CVE-2026-24281", 5, 4),
    ("CVE-2026-24308", 5, 4),
    ("CVE-2026-59739", 6, 5),
    ("CVE-2026-79993", 6, 5),
    ("CVE-2026-100300", 7, 6),
    ("CVE-2026-100302", 7, 6),
];

/// Returns the known vulnerabilities of a release, and the first release of its branch without them.
///
/// Older branches aren't listed, because they are reported as out of support.
pub fn vulnerabilities(version: &str) -> Option<(Vec<&'static str>, &'static str)> {
    let (3, minor @ (8 | 9), patch) = number(version)? else { return None };
    let affecting = ADVISORIES.iter().filter(|(_, last_3_8, last_3_9)| patch <= if minor == 8 { *last_3_8 } else { *last_3_9 });
    let ids: Vec<_> = affecting.map(|(id, ..)| *id).collect();
    (!ids.is_empty()).then_some((ids, if minor == 8 { "3.8.8" } else { "3.9.7" }))
}

/// Whether the AdminServer of a release has commands that copy and replace the whole database.
pub fn has_copies(version: &str) -> bool {
    number(version).is_some_and(|number| number >= (3, 9, 0))
}

/// The number in front of a version, whatever follows it: `3.9.4-jre-17` is 3.9.4. Without a patch it is the first.
pub fn number(version: &str) -> Option<Number> {
    let digits = |part: &str| -> Option<u32> { part.split(|c: char| !c.is_ascii_digit()).next()?.parse().ok() };
    let mut parts = version.trim().split('.');
    let (major, minor) = (digits(parts.next()?)?, digits(parts.next()?)?);
    let patch = match parts.next() {
        Some(part) => digits(part)?,
        None => 0,
    };
    Some((major, minor, patch))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn releases_that_lose_data_and_branches_that_ended_are_known() {
        let flaw = |version: &str| Known::against(version).map(|known| known.flaw);
        for (version, expected) in [
            ("3.9.5", None),
            ("3.9.4", None),
            ("3.9.4-jre-17", None),
            ("3.9.3", Some(F::LosesWrites)),
            ("3.9.2", Some(F::MayNotStart)),
            ("3.8.6", None),
            ("3.8.4", Some(F::LosesWrites)),
            ("3.7.2", Some(F::LosesWrites)),
            ("3.7.0", Some(F::LosesWrites)),
            ("3.6.4", Some(F::LosesWrites)),
            ("3.6.3", Some(F::Ended)),
            ("3.4.14", Some(F::Ended)),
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
            assert_eq!(vulnerabilities(version).map(|(ids, fixed)| (ids.len(), fixed)), expected, "{version}");
        }
    }

    #[test]
    fn each_branch_that_ended_has_its_day() {
        let ended = |version: &str| Known::ended(version).map(|known| known.since);
        for (version, day) in [
            ("3.9.3", None),
            ("3.8.4", None),
            ("3.7.2", Some("2024-02-02")),
            ("3.6.4", Some("2022-12-30")),
            ("3.5.10", Some("2022-06-01")),
            ("3.4.14", Some("2020-06-01")),
        ] {
            assert_eq!(ended(version), day, "{version}");
        }
    }

    #[test]
    fn what_is_named_as_the_way_out_has_no_flaw_itself() {
        assert!(TABLE.iter().all(|known| Known::against(known.fixed).is_none()));
    }
}
