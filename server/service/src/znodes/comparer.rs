//! Tells how a znode differs from the one that is wanted. It reads and writes nothing: each caller
//! finds the two znodes, and decides what follows from a difference.

use std::collections::HashSet;

use menagerie_model::znodes::{Acl, Stat};

/// What a znode should be. The default accepts any znode.
#[derive(Default)]
pub struct Wanted<'a> {
    pub data: Data<'a>,
    pub version: Version,
    /// `None` accepts any ACL.
    pub acl: Option<&'a [Acl]>,
    /// The lowest number that the next sequential child may get.
    pub sequence: u32,
}

/// The wanted data. `None` is null, which differs from empty data.
#[derive(Clone, Copy, Default)]
pub enum Data<'a> {
    #[default]
    Any,
    Exactly(Option<&'a [u8]>),
    /// For a source that doesn't tell null from empty data.
    OrNull(Option<&'a [u8]>),
}

/// The wanted version of the data.
#[derive(Clone, Copy, Default)]
pub enum Version {
    #[default]
    Any,
    AtLeast(i32),
    Exactly(i32),
}

/// A znode as it was read.
pub struct Present<'a> {
    pub data: Option<&'a [u8]>,
    pub version: i32,
    /// `None` if it wasn't read. It then differs from every wanted ACL.
    pub acl: Option<&'a [Acl]>,
    pub sequence: u32,
}

/// How a znode differs. The default is no difference.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Mismatch {
    pub has_other_data: bool,
    pub has_other_version: bool,
    pub has_other_acl: bool,
    /// How far the sequence counter is behind. One that is ahead repeats no number, so that is no
    /// difference.
    pub missing_steps: u32,
}

impl<'a> Wanted<'a> {
    pub fn only_data(data: Option<&'a [u8]>) -> Self {
        Self { data: Data::Exactly(data), ..Self::default() }
    }
}

impl<'a> Present<'a> {
    pub const fn without_acl(data: Option<&'a [u8]>, stat: &Stat) -> Self {
        Self { data, version: stat.version, acl: None, sequence: stat.next_sequence() }
    }
}

impl Mismatch {
    /// Returns whether the data must be written, which is also the only way to change a version.
    pub const fn needs_data_write(self) -> bool {
        self.has_other_data || self.has_other_version
    }
}

pub fn compare(wanted: &Wanted<'_>, present: &Present<'_>) -> Mismatch {
    Mismatch {
        has_other_data: match wanted.data {
            Data::Any => false,
            Data::Exactly(data) => present.data != data,
            Data::OrNull(data) => present.data.is_some() && present.data != data,
        },
        has_other_version: match wanted.version {
            Version::Any => false,
            Version::AtLeast(version) => present.version < version,
            Version::Exactly(version) => present.version != version,
        },
        has_other_acl: wanted
            .acl
            .is_some_and(|wanted| present.acl.is_none_or(|acl| !is_same_acl(acl, wanted))),
        missing_steps: wanted.sequence.saturating_sub(present.sequence),
    }
}

/// The order of the entries counts. Repeated ones don't, because ZooKeeper drops them from a write.
pub fn is_same_acl(a: &[Acl], b: &[Acl]) -> bool {
    a == b || without_repeats(a).eq(without_repeats(b))
}

fn without_repeats(acl: &[Acl]) -> impl Iterator<Item = &Acl> {
    let mut seen = HashSet::new();
    acl.iter().filter(move |entry| seen.insert(*entry))
}

#[cfg(test)]
mod tests {
    use super::*;

    const NULL: Option<&[u8]> = None;
    const EMPTY: Option<&[u8]> = Some(b"".as_slice());
    const TEXT: Option<&[u8]> = Some(b"a".as_slice());
    const OTHER_TEXT: Option<&[u8]> = Some(b"b".as_slice());
    const PRESENT: Present<'static> = Present { data: TEXT, version: 5, acl: None, sequence: 7 };

    #[test]
    fn null_differs_from_empty_data_unless_the_source_cannot_tell() {
        let rows = [
            (Data::Any, TEXT, false),
            (Data::Exactly(TEXT), TEXT, false),
            (Data::Exactly(TEXT), OTHER_TEXT, true),
            (Data::Exactly(NULL), NULL, false),
            (Data::Exactly(NULL), EMPTY, true),
            (Data::Exactly(EMPTY), NULL, true),
            (Data::OrNull(EMPTY), NULL, false),
            (Data::OrNull(EMPTY), EMPTY, false),
            (Data::OrNull(EMPTY), TEXT, true),
        ];
        for (row, (data, present, has_other_data)) in rows.into_iter().enumerate() {
            let wanted = Wanted { data, ..Wanted::default() };
            let mismatch = compare(&wanted, &Present { data: present, ..PRESENT });
            assert_eq!(mismatch, Mismatch { has_other_data, ..Mismatch::default() }, "row {row}");
            assert_eq!(mismatch.needs_data_write(), has_other_data, "row {row}");
        }
    }

    #[test]
    fn higher_version_differs_only_from_an_exact_one() {
        let rows = [
            (Version::Any, false),
            (Version::AtLeast(4), false),
            (Version::AtLeast(5), false),
            (Version::AtLeast(6), true),
            (Version::Exactly(4), true),
            (Version::Exactly(5), false),
            (Version::Exactly(6), true),
        ];
        for (row, (version, has_other_version)) in rows.into_iter().enumerate() {
            let mismatch = compare(&Wanted { version, ..Wanted::only_data(TEXT) }, &PRESENT);
            let expected = Mismatch { has_other_version, ..Mismatch::default() };
            assert_eq!(mismatch, expected, "row {row}");
            assert_eq!(mismatch.needs_data_write(), has_other_version, "row {row}");
        }
    }

    #[test]
    fn wanted_acl_needs_the_same_entries_in_order() {
        let entries: [Acl; 3] = ["world:anyone:r", "sasl:app:cdrwa", "world:anyone:r"]
            .map(|entry| entry.parse().unwrap());
        let (both, reversed, first) = (&entries[..2], &entries[1..], &entries[..1]);
        let rows = [
            (None, Some(both), false),
            (Some(both), Some(both), false),
            (Some(&entries[..]), Some(both), false),
            (Some(both), Some(reversed), true),
            (Some(both), Some(first), true),
            (Some(both), None, true),
        ];
        for (row, (acl, present, has_other_acl)) in rows.into_iter().enumerate() {
            let wanted = Wanted { acl, ..Wanted::default() };
            let mismatch = compare(&wanted, &Present { acl: present, ..PRESENT });
            assert_eq!(mismatch, Mismatch { has_other_acl, ..Mismatch::default() }, "row {row}");
        }
    }

    #[test]
    fn counter_differs_only_if_it_is_behind() {
        for (sequence, missing_steps) in [(0, 0), (6, 0), (7, 0), (10, 3)] {
            let mismatch = compare(&Wanted { sequence, ..Wanted::default() }, &PRESENT);
            assert_eq!(mismatch, Mismatch { missing_steps, ..Mismatch::default() }, "{sequence}");
        }
    }
}
