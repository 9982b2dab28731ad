//! Finds the last moment at which the backups have a znode, which may have been deleted since.

use std::time::Duration;

use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::{EnsembleName, Timestamp, Zxid, backups::BackupBlocker, znodes::ZnodePath};
use menagerie_view::backups::restore::BringBackQuery;
use serde_json::json;
use tokio::time::{Instant, timeout_at};

use crate::backups::{
    BackupService, blocked,
    choose::Moment,
    exact::{blocking, point::read_error},
    file::RecordReader,
};
use crate::encrypted_files::unreadable;

/// A mistyped path would otherwise have every backup read.
const SEARCH_TIMEOUT: Duration = Duration::from_secs(20);

/// What the files of one moment say about a znode.
enum Trace {
    Present,
    /// The logs after `backup` have its deletion.
    Deleted {
        whole_at: Zxid,
        backup: Timestamp,
    },
    /// It hasn't existed from this time on.
    AbsentSince(Timestamp),
}

impl BackupService {
    /// Returns `subtree` with the last moment that had the znode at `path`. After a recursive
    /// delete in the shipped logs, that is the transaction before it began.
    ///
    /// The caller has authorized reading the backups.
    pub(in crate::backups) async fn at_last_moment_with(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        path: &ZnodePath,
        subtree: BringBackQuery,
    ) -> Result<BringBackQuery> {
        let deadline = Instant::now() + SEARCH_TIMEOUT;
        let latest = self.find_moment(cx, name, self.clock.now(), true).await?;
        let latest = latest.ok_or_else(|| blocked(BackupBlocker::NothingBefore))?;
        let mut next = Some(latest);
        while let Some(moment) = next {
            let trace = match timeout_at(deadline, self.trace(cx, name, path, moment)).await {
                Ok(trace) => trace?,
                // The preview has more time to read it.
                Err(_) if moment == latest => Trace::Present,
                Err(_) => break,
            };
            next = match trace {
                Trace::Present => return Ok(at_moment(subtree, moment)),
                Trace::Deleted { whole_at, backup } => {
                    return Ok(BringBackQuery {
                        at: whole_at.to_string(),
                        backup: backup.rfc3339(),
                        ..subtree
                    });
                }
                Trace::AbsentSince(since) => self.find_moment_before(cx, name, since).await?,
            };
        }
        // No preview follows, which would record the read.
        let details = json!({ "backup": time_of(latest).rfc3339(), "path": path });
        self.audit_backup_read(cx, name, details).await?;
        Err(blocked(BackupBlocker::NotInBackup))
    }

    /// Returns `None` where the backups of an earlier ensemble with this name would begin.
    async fn find_moment_before(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        at: Timestamp,
    ) -> Result<Option<Moment>> {
        let wanted = at.plus_ms(-1).floor_to_second();
        if self.state.observed(name).is_some() && wanted < self.lookup.lifetime_start(name) {
            return Ok(None);
        }
        self.find_moment(cx, name, wanted, true).await
    }

    async fn trace(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        path: &ZnodePath,
        moment: Moment,
    ) -> Result<Trace> {
        match moment {
            Moment::Exact(at) => Box::pin(self.trace_in_exact(cx, name, path, at)).await,
            Moment::Portable { at, .. } => {
                Box::pin(self.trace_in_portable(cx, name, path, at)).await
            }
        }
    }

    async fn trace_in_exact(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        path: &ZnodePath,
        at: Timestamp,
    ) -> Result<Trace> {
        let backups = self.visible_exact_backups(&cx.rights(), name).await?;
        let stored = self.find_point(name, &backups, at).await?;
        let open = self.opener(&stored).await?;
        let permit = self.acquire_read(cx).await?;
        let wanted = path.clone();
        let past = blocking::run(move |runtime| {
            let _permit = permit;
            open(&runtime).read_past(&wanted, None)
        });
        let past = past.await.map_err(read_error)?;
        if past.znode.is_some() {
            return Ok(Trace::Present);
        }
        Ok(match past.writes.last().and_then(|write| write.whole_at) {
            Some(whole_at) => Trace::Deleted { whole_at, backup: stored.backup.at },
            None => Trace::AbsentSince(at.min(stored.backup.cut_at)),
        })
    }

    async fn trace_in_portable(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        path: &ZnodePath,
        at: Timestamp,
    ) -> Result<Trace> {
        let backup = self.find_backup(cx, name, &at.rfc3339()).await?;
        let _permit = self.acquire_read(cx).await?;
        let mut reader = RecordReader::new(self.backup_content(name, &backup).await?);
        while let Some(records) = reader.next().await.map_err(unreadable)? {
            if records.iter().any(|record| record.path == *path) {
                return Ok(Trace::Present);
            }
        }
        Ok(Trace::AbsentSince(at))
    }
}

const fn time_of(moment: Moment) -> Timestamp {
    let (Moment::Exact(at) | Moment::Portable { at, .. }) = moment;
    at
}

fn at_moment(subtree: BringBackQuery, moment: Moment) -> BringBackQuery {
    let at = time_of(moment).rfc3339();
    match moment {
        Moment::Exact(_) => BringBackQuery { at, ..subtree },
        Moment::Portable { is_partial, .. } => {
            BringBackQuery { at, portable: true, partial: is_partial, ..subtree }
        }
    }
}
