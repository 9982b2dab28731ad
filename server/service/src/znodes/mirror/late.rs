//! Finds the writes that a source got after its copy. The target may have writes of its own by
//! then.

use futures::TryStreamExt;
use menagerie_core::error::Result;
use menagerie_model::{Zxid, moves::ListedPaths, znodes::Stat};

use super::{Tree, may_be_container, pairs::read_pairs};
use crate::boxed;

impl Tree {
    /// Lists the znodes that have changed since the copy, and that `target` has otherwise.
    ///
    /// `is_late` tells whether a znode of this tree was written after the copy. `target_zxid` is
    /// the target's newest write at the copy.
    #[boxed]
    pub async fn find_late_writes(
        &self,
        is_late: &(dyn Fn(&Stat) -> bool + Sync),
        target: &Self,
        target_zxid: Zxid,
    ) -> Result<ListedPaths> {
        let has_copied_acl = |source: &Stat, _: &Stat| source.aversion == 0 && !is_late(source);
        let mut pairs = read_pairs(self, target, &has_copied_acl).await?;
        let mut late = ListedPaths::default();
        while let Some(pair) = pairs.try_next().await? {
            match pair {
                (Some(source), Some(target)) => {
                    // If the target's znode is as it was copied, the source's has changed, whatever
                    // its zxid is after a restore.
                    let may_have_changed =
                        is_late(&source.stat) || target.stat.mzxid <= target_zxid;
                    let mismatch = source.compare(&target);
                    if (may_have_changed && mismatch.needs_data_write())
                        || mismatch.has_other_acl
                        || mismatch.missing_steps > 0
                    {
                        late.push(source.path);
                    }
                }
                (Some(source), None) if is_late(&source.stat) => late.push(source.path),
                (None, Some(target))
                    if target.stat.czxid <= target_zxid && !may_be_container(&target.stat) =>
                {
                    late.push(target.path)
                }
                _ => {}
            }
        }
        Ok(late)
    }
}
