//! Deletes chroots and their quotas.

use menagerie_core::error::Result;
use menagerie_engine::work::Work;
use menagerie_model::znodes::ZnodePath;
use menagerie_zookeeper::znodes::{Walk, Write, quota};

use super::{ANY_VERSION, SharedTree, closed_acl, quota_paths};
use crate::boxed;

const DELETES_PER_BATCH: usize = 500;

impl SharedTree {
    /// Deletes a chroot with its znodes and its quota. It is closed first, so that clients can't
    /// bring a deleted branch back. `total` is the number of znodes to expect.
    #[boxed]
    pub async fn delete(&self, chroot: &ZnodePath, work: &Work, total: Option<u64>) -> Result<()> {
        if self.acl(chroot).await?.is_some() {
            self.write(&[Write::Acl {
                path: chroot.clone(),
                acl: closed_acl().into(),
                version: ANY_VERSION,
                czxid: None,
            }])
            .await?;
        }
        self.delete_subtree(chroot, &[], |done| work.report(done, total)).await?;
        self.delete_subtree(&quota::storage_path(chroot), &[], drop).await
    }

    /// Deletes what earlier quotas have left below a chroot's. A client could put a larger quota
    /// there, which would take precedence.
    #[boxed]
    pub async fn clear_below_quota(&self, chroot: &ZnodePath) -> Result<()> {
        self.delete_subtree(&quota::storage_path(chroot), &quota_paths(chroot), drop).await
    }

    async fn delete_subtree(
        &self,
        root: &ZnodePath,
        kept: &[ZnodePath],
        report: impl Fn(u64),
    ) -> Result<()> {
        let mut walk = Walk::new(root);
        let mut ancestors: Vec<ZnodePath> = Vec::new();
        let mut deletes = Vec::new();
        let mut done = 0;
        loop {
            let next =
                walk.next(&self.session).await.map_err(|error| self.to_error(error, root))?;
            while let Some(path) = ancestors
                .pop_if(|ancestor| next.as_ref().is_none_or(|next| !ancestor.contains(next.path())))
            {
                if !kept.contains(&path) {
                    deletes.push(Write::Delete { path, version: ANY_VERSION, czxid: None });
                }
            }
            if next.is_none() || deletes.len() >= DELETES_PER_BATCH {
                done += deletes.len() as u64;
                self.write(&std::mem::take(&mut deletes)).await?;
                report(done);
            }
            match next {
                Some(step) => ancestors.push(step.path().clone()),
                None => return Ok(()),
            }
        }
    }
}
