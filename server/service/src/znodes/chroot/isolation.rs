//! Finds and closes what lets tenants write outside their chroots.

use menagerie_core::error::Result;
use menagerie_model::{
    tenants::{IsolationFact, allows_changes, is_everyone, is_open_to_writes, tenants_root},
    znodes::{Acl, ZnodePath},
};
use menagerie_zookeeper::{
    name_list::NameRange,
    znodes::{Write, quota},
};

use super::{ANY_VERSION, SharedTree};
use crate::{boxed, znodes::is_client_znode};

impl SharedTree {
    /// Checks the ACLs above a chroot, and that of the quotas. An ancestor that is missing will be
    /// created closed.
    #[boxed]
    pub async fn check_acls(&self, chroot: &ZnodePath) -> Result<Vec<IsolationFact>> {
        let mut facts = Vec::new();
        for path in std::iter::successors(chroot.parent(), ZnodePath::parent) {
            let acl = self.acl(&path).await?.unwrap_or_default();
            if is_open_to_writes(&acl) {
                facts.push(IsolationFact::AncestorOpen {
                    is_parent: path.depth() + 1 == chroot.depth(),
                    path,
                });
            } else if acl.iter().any(allows_changes) {
                facts.push(IsolationFact::AncestorRestricted { path });
            }
        }
        if facts.is_empty() {
            facts.push(IsolationFact::AncestorsClosed);
        }
        let quotas = self.acl(&quota::storage_path(&ZnodePath::root())).await?;
        facts.push(IsolationFact::QuotaTree {
            is_open: quotas.is_some_and(|acl| is_open_to_writes(&acl)),
        });
        Ok(facts)
    }

    /// Returns the writes after which not everyone may write outside the chroots, or list the
    /// tenants. Entries that name a user stay.
    #[boxed]
    pub async fn closing_writes(&self) -> Result<Vec<Write>> {
        let root = ZnodePath::root();
        let readable =
            [root.child("zookeeper"), quota::storage_path(&root), root].map(|path| (path, true));
        let hidden =
            [quota::storage_path(&tenants_root()), tenants_root()].map(|path| (path, false));
        let mut writes = Vec::new();
        for (path, stays_readable) in readable.into_iter().chain(hidden) {
            let Some(acl) = self.acl(&path).await? else { continue };
            let mut closed = acl.clone();
            for entry in closed.iter_mut().filter(|entry| is_everyone(entry)) {
                *entry = Acl {
                    read: entry.read && stays_readable,
                    write: false,
                    create: false,
                    delete: false,
                    admin: false,
                    ..entry.clone()
                };
            }
            if closed != acl {
                writes.push(Write::Acl {
                    path,
                    acl: closed.into(),
                    version: ANY_VERSION,
                    czxid: None,
                });
            }
        }
        Ok(writes)
    }

    /// Lists the first children of the root that belong to clients, without those in `known`.
    #[boxed]
    pub async fn list_other_data(
        &self,
        known: &[ZnodePath],
        limit: usize,
    ) -> Result<Vec<ZnodePath>> {
        let root = ZnodePath::root();
        let names = self
            .session
            .names(&root, NameRange::default())
            .await
            .map_err(|error| self.to_error(error, &root))?;
        Ok(names
            .iter()
            .map(|name| root.child(name))
            .filter(|path| is_client_znode(path) && !known.contains(path))
            .take(limit)
            .collect())
    }
}
