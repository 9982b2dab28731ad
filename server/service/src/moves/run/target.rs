//! Makes sure that nobody but the move uses its target or writes there.

use std::time::Duration;

use menagerie_core::error::Result;
use menagerie_model::moves::{ListedPaths, MoveBlocker, MoveMethod};
use tokio::time::{Instant, sleep};

use super::{POLL_INTERVAL, Run};
use crate::{
    moves::{blocked, to_target_mark},
    znodes::mirror::{Mark, Tree},
};

/// How long a session on the target may be another replica's canary.
const CANARY_TIMEOUT: Duration = Duration::from_secs(6);
/// How long a copy waits for busy members to list their sessions.
const LISTING_TIMEOUT: Duration = Duration::from_secs(90);

impl Run<'_> {
    /// Fails if the target's newest write isn't the move's.
    fn check_newest_write(&mut self, mark: &Mark) -> Result<()> {
        if self.own_writes().includes(mark.newest_write) {
            return Ok(());
        }
        Err(blocked(MoveBlocker::TargetWritten {
            znodes: ListedPaths::of(mark.newest_path.clone()),
        }))
    }

    /// Checks that the target has no clients and hasn't changed, and records that the move's writes
    /// will follow.
    pub(super) async fn claim_target(&mut self, target: &Tree) -> Result<Mark> {
        let is_in_use = self.is_target_in_use(LISTING_TIMEOUT).await;
        let mark = target.mark().await?;
        let own_acl_changes = self.own_writes().acl_changes;
        let (method, has_copy) = (self.stored.state.method, self.stored.state.copy.is_some());
        let present = to_target_mark(&mark, method);
        let has_changed = self.stored.target_mark.is_some_and(|own| match method {
            // Before the first successful copy, a missing znode may be a TTL znode that has
            // expired, and is ignored. The restore backs up the target first.
            MoveMethod::Exact => {
                mark.acl_changes > own_acl_changes || (has_copy && present.digest != own.digest)
            }
            MoveMethod::Counters(_) => present != own,
        });
        if has_changed {
            return Err(blocked(MoveBlocker::TargetChanged));
        }
        // A restore replaces the whole tree, so any client's write stops it. A copy with counters
        // checks znode by znode instead.
        if self.stored.state.method == MoveMethod::Exact {
            self.check_newest_write(&mark)?;
            self.own_writes().extend_to(mark.newest_write);
        }
        if is_in_use != Some(false) {
            return Err(blocked(MoveBlocker::TargetInUse));
        }
        self.stored.target_mark = None;
        self.stored.state.copy = None;
        self.is_writing = true;
        self.save().await.map(|()| mark)
    }

    /// Records the target as it is now, unless a client has connected or written.
    pub(super) async fn note_own_writes(&mut self) -> Result<()> {
        let target = self.moves.znodes.open_tree(&self.stored.state.target).await?;
        let (mark, is_in_use) = tokio::join!(target.mark(), self.is_target_in_use(CANARY_TIMEOUT));
        let mark = mark?;
        self.is_writing = false;
        if is_in_use == Some(true) {
            return Err(blocked(MoveBlocker::TargetInUse));
        }
        self.check_newest_write(&mark)?;
        self.own_writes().acl_changes = mark.acl_changes;
        self.stored.target_mark = Some(to_target_mark(&mark, self.stored.state.method));
        self.save().await
    }

    /// Returns `None` if that is still unknown after `timeout`. A session counts once it has
    /// outlasted a canary.
    async fn is_target_in_use(&self, timeout: Duration) -> Option<bool> {
        let target = &self.stored.state.target;
        let started_at = Instant::now();
        let mut in_use_since = None;
        loop {
            let is_in_use = Box::pin(self.moves.clients.has_other_clients(target)).await;
            let is_settled = match is_in_use {
                Some(false) => true,
                Some(true) => {
                    in_use_since.get_or_insert_with(Instant::now).elapsed() >= CANARY_TIMEOUT
                }
                None => started_at.elapsed() >= timeout,
            };
            if is_settled {
                return is_in_use;
            }
            sleep(POLL_INTERVAL).await;
        }
    }
}
