//! A znode's ACL as ZooKeeper's files have it.

use std::{fmt, hash::Hash, io::BufRead, iter, sync::Arc};

use menagerie_model::znodes::Acl;

use crate::{
    Error,
    jute::{Decoder, length},
};

/// The permissions of `ZooDefs.Perms`: read, write, create, delete and admin.
const PERMISSION_BITS: [i32; 5] = [1, 2, 4, 8, 16];
const ALL_PERMISSIONS: i32 = 31;

/// An ACL in its serialized form, which takes a fraction of the memory of its entries. Its strings
/// are valid UTF-8.
#[derive(Clone, PartialEq, Eq, Hash)]
pub struct StoredAcl(Arc<[u8]>);

impl StoredAcl {
    /// Returns `world:anyone:cdrwa`.
    pub fn open() -> Self {
        Self::for_anyone(ALL_PERMISSIONS)
    }

    /// Returns an ACL that permits nothing. ZooKeeper takes an empty one to permit everything.
    pub fn closed() -> Self {
        Self::for_anyone(0)
    }

    fn for_anyone(permissions: i32) -> Self {
        let mut bytes = 1_i32.to_be_bytes().to_vec();
        push_entry(&mut bytes, permissions, "world", "anyone");
        Self(bytes.into())
    }

    pub(crate) fn decode<R: BufRead>(decoder: &mut Decoder<R>) -> Result<Self, Error> {
        let mut bytes = vec![0; 4];
        let entries = decoder.list(|entry| {
            push_entry(&mut bytes, entry.i32()?, &entry.string()?, &entry.string()?);
            Ok(())
        })?;
        bytes[..4].copy_from_slice(&length(entries.len()));
        Ok(Self(bytes.into()))
    }

    /// Returns the ACL as a server has it after reading its own encoding, which turns each half of
    /// a character above U+FFFF into U+FFFD.
    pub(crate) fn as_reread(&self) -> Self {
        let is_wide = |character: char| character.len_utf16() == 2;
        if self.entries().all(|entry| !entry.id.contains(is_wide)) {
            return self.clone();
        }
        self.entries()
            .map(|entry| Acl { id: entry.id.replace(is_wide, "\u{fffd}\u{fffd}"), ..entry })
            .collect()
    }

    pub fn as_bytes(&self) -> &[u8] {
        &self.0
    }

    /// Decodes the entries one at a time.
    pub fn entries(&self) -> impl Iterator<Item = Acl> {
        let mut decoder = Decoder::new(&self.0[4..]);
        iter::from_fn(move || {
            // The bytes were checked when they were read, so the only error is their end.
            let permissions = decoder.i32().ok()?;
            let [read, write, create, delete, admin] =
                PERMISSION_BITS.map(|bit| permissions & bit != 0);
            Some(Acl {
                scheme: decoder.string().ok()?,
                id: decoder.string().ok()?,
                read,
                write,
                create,
                delete,
                admin,
            })
        })
    }
}

fn push_entry(bytes: &mut Vec<u8>, permissions: i32, scheme: &str, id: &str) {
    bytes.extend(permissions.to_be_bytes());
    for text in [scheme, id] {
        bytes.extend(length(text.len()));
        bytes.extend_from_slice(text.as_bytes());
    }
}

impl Default for StoredAcl {
    /// Returns the ACL without entries.
    fn default() -> Self {
        Self([0; 4].into())
    }
}

impl FromIterator<Acl> for StoredAcl {
    fn from_iter<T: IntoIterator<Item = Acl>>(entries: T) -> Self {
        let mut bytes = vec![0; 4];
        let mut count = 0;
        for Acl { scheme, id, read, write, create, delete, admin } in entries {
            let granted = PERMISSION_BITS
                .into_iter()
                .zip([read, write, create, delete, admin])
                .filter(|(_, is_granted)| *is_granted);
            push_entry(&mut bytes, granted.map(|(bit, _)| bit).sum(), &scheme, &id);
            count += 1;
        }
        bytes[..4].copy_from_slice(&length(count));
        Self(bytes.into())
    }
}

impl fmt::Debug for StoredAcl {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.entries().map(Acl::masked)).finish()
    }
}

/// The part of an ACL that a caller keeps.
pub trait RetainedAcl: Clone + Eq + Hash {
    fn new(acl: StoredAcl) -> Self;

    /// Returns the memory that all clones share.
    fn heap_bytes(&self) -> usize {
        0
    }
}

impl RetainedAcl for StoredAcl {
    fn new(acl: StoredAcl) -> Self {
        acl
    }

    fn heap_bytes(&self) -> usize {
        self.0.len() + 2 * size_of::<usize>()
    }
}
