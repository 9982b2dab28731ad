//! Determines the outcome of a write whose response was lost.

use menagerie_core::error::LogError;
use menagerie_model::znodes::{Acl, Stat, ZnodePath, change::ZnodeMode};

use super::Write;
use crate::{session::Session, znodes::ReadError};

impl Session {
    /// Syncs with the leader, and returns whether the write has been applied, or `None` if that
    /// can't be determined.
    ///
    /// A write that hasn't been applied may still be in flight while the session that sent it is
    /// alive. Don't resume that session through another member in order to close it: a 3.9.4
    /// follower mixes up the requests of the two connections and exits
    /// (`Committed proposal cached out of order`).
    pub async fn is_applied(&self, write: &Write) -> Option<bool> {
        self.sync().await.ok_or_debug("could not sync before verifying a write")?;
        let current = self.data_and_stat(write.path()).await;
        match (write, current) {
            (Write::Create { mode: ZnodeMode::Sequential, .. }, _) => None,
            (
                _,
                unread @ Err(ReadError::NoAuth | ReadError::NoResponse(_) | ReadError::Other(_)),
            ) => {
                unread.ok_or_debug("could not read the znode of a write");
                None
            }
            (_, Ok((_, stat))) if write.czxid().is_some_and(|czxid| czxid != stat.czxid) => None,
            (Write::Delete { .. }, Err(ReadError::NoNode)) => Some(true),
            (Write::Create { .. }, Err(ReadError::NoNode)) => Some(false),
            (Write::Create { data, .. }, Ok((current, stat)))
                if stat.version == 0 && current == *data =>
            {
                Some(true)
            }
            (Write::Set { data, version, .. }, Ok((current, stat))) => match stat.version - version
            {
                0 => Some(false),
                1 if current == *data => Some(true),
                _ => None,
            },
            (Write::Acl { path, acl, version, .. }, Ok((_, stat))) => match stat.aversion - version
            {
                0 => Some(false),
                // Another client may have set it.
                1 if self.has_acl(path, acl, &stat).await => Some(true),
                _ => None,
            },
            (Write::Delete { version, .. }, Ok((_, stat))) if stat.version == *version => {
                Some(false)
            }
            _ => None,
        }
    }

    /// Returns whether the znode had this ACL when `seen` was read.
    ///
    /// An ACL with masked digests, or one that the server has expanded from `auth`, is not known to
    /// be the same.
    async fn has_acl(&self, path: &ZnodePath, expected: &[Acl], seen: &Stat) -> bool {
        let Some((current, stat)) =
            self.acl_and_stat(path).await.ok_or_debug("could not read the ACL of a write")
        else {
            return false;
        };
        if stat.czxid != seen.czxid || stat.aversion != seen.aversion {
            return false;
        }
        current.iter().all(|entry| expected.contains(entry))
            && expected.iter().all(|entry| current.contains(entry))
    }
}
