//! Decides what a reader who is no administrator sees of a znode's history.
//!
//! An ACL may have been added because the earlier data shouldn't have been open, so that data
//! counts as open only while its znode is. A deleted znode may have been closed, or moved with its
//! data, after the time that is read.

use menagerie_backup::{PastWrite, Version};

pub struct Visibility {
    /// Whether the version at the chosen time is shown, with its children.
    pub is_open: bool,
    pub hides_anything: bool,
    /// The number of writes to earlier znodes with that path.
    earlier_writes: usize,
}

impl Visibility {
    /// `writes` is oldest first. `is_live` tells whether the same znode still exists, and can be
    /// read.
    pub fn new(version: Option<&Version>, writes: &[PastWrite], is_live: bool) -> Self {
        let earlier_writes = writes.partition_point(|write| write.is_of_deleted);
        let mut versions = writes[earlier_writes..]
            .iter()
            .flat_map(|write| write.before.iter().chain(&write.after))
            .chain(version);
        let is_open = is_live && versions.all(is_readable_by_anyone);
        Self {
            is_open,
            hides_anything: earlier_writes > 0 || (version.is_some() && !is_open),
            earlier_writes,
        }
    }

    pub const fn shows_write(&self, index: usize) -> bool {
        self.is_open && index >= self.earlier_writes
    }
}

fn is_readable_by_anyone(version: &Version) -> bool {
    version.acl.entries().any(|entry| entry.read && entry.scheme == "world" && entry.id == "anyone")
}

#[cfg(test)]
mod tests {
    use menagerie_backup::Excerpt;
    use menagerie_datadir::{SessionId, StoredAcl};
    use menagerie_model::{Timestamp, Zxid};

    use super::*;

    const OPEN: Option<&str> = Some("world:anyone:r");
    const CLOSED: Option<&str> = Some("sasl:app:r");

    #[test]
    fn writes_are_shown_since_the_creation_of_a_live_znode_that_was_always_open() {
        let version = |acl: Option<&str>| {
            acl.map(|acl| Version {
                data: Excerpt { start: Vec::new(), bytes: None },
                acl: StoredAcl::from_iter([acl.parse().unwrap()]),
            })
        };
        let write = |acls: &[Option<&str>]| PastWrite {
            zxid: Zxid(1),
            at: Timestamp::from_ms(0),
            session: SessionId(1),
            before: version(acls[0]),
            after: version(acls[1]),
            whole_at: None,
            is_of_deleted: false,
        };
        for (acls, is_live, expected) in [
            ([None, OPEN, OPEN, OPEN], true, [true, true, true]),
            ([None, OPEN, OPEN, OPEN], false, [false, false, false]),
            ([OPEN, CLOSED, OPEN, OPEN], true, [false, false, false]),
            ([CLOSED, None, OPEN, OPEN], true, [false, true, true]),
            ([OPEN, OPEN, None, OPEN], true, [false, false, true]),
            ([OPEN, OPEN, OPEN, None], false, [false, false, false]),
        ] {
            let mut writes: Vec<PastWrite> = acls.windows(2).map(write).collect();
            for (index, write) in writes.iter_mut().enumerate() {
                write.is_of_deleted = acls[index + 1..].contains(&None);
            }
            let visibility = Visibility::new(version(acls[3]).as_ref(), &writes, is_live);
            assert_eq!([0, 1, 2].map(|index| visibility.shows_write(index)), expected, "{acls:?}");
            assert_eq!(visibility.hides_anything, expected.contains(&false), "{acls:?}");
        }
    }
}
