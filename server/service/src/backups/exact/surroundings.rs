//! Reads the logs around a restore's point, for what its plan should say about that choice.
//!
//! Logs that can't be read give a warning, but no error: the restore may not need them, and
//! verifies those that it does.

use std::{io, time::Duration};

use menagerie_backup::{Surroundings, Until, read_surroundings};
use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::{
    EnsembleName, Timestamp, Zxid,
    actions::restore::RestoreFact,
    backups::{BackupBlocker, exact::ExactBackup},
};
use tokio::time::timeout;
use tracing::warn;

use super::{
    backup_key, blocking, in_time,
    point::{StoredPoint, continues, count_needed, read_error},
    segment_key,
};
use crate::backups::{BackupService, blocked};

/// The one with the point, and those before it. A series that began earlier is reported without its
/// beginning.
const SEGMENTS_BEFORE: usize = 4;
const READ_TIMEOUT: Duration = Duration::from_secs(15);

impl BackupService {
    /// Returns the warnings that the logs give. For a zxid, checks that it exists, and gives the
    /// point its time.
    pub(super) async fn inspect_surroundings(
        &self,
        point: &mut StoredPoint,
    ) -> Result<Vec<RestoreFact>> {
        if point.last.zxid < point.backup.zxid {
            return self.inspect_upload(point).await;
        }
        let Some(chain) = self.find_chain(point).await? else {
            // No series goes on after a server has stopped.
            return Ok(if point.backup.is_committed() {
                vec![RestoreFact::NoLaterLogs]
            } else {
                Vec::new()
            });
        };
        let segments =
            self.store.log_segments(chain, Zxid(0), Zxid(i64::MAX.cast_unsigned())).await?;
        let until = point.until;
        let next = count_needed(&segments, until);
        let first = next.saturating_sub(SEGMENTS_BEFORE);
        // No segment has the transactions before a chain's first backup.
        let begins_at_backup = first == 0
            && segments.first().is_some_and(|segment| segment.last_zxid > point.backup.zxid);
        let mut files = Vec::new();
        if begins_at_backup {
            files.push(backup_key(&point.name, &point.backup));
        }
        for segment in segments.iter().take(next + 1).skip(first) {
            files.push(segment_key(&point.name, segment.shipped_at, segment.is_encrypted));
        }
        let (archive, keys) = self.exact_store().await?;
        let read = blocking::run(move |runtime| {
            read_surroundings(&runtime.open_series(&archive, files), &keys, until)
        });
        let read = timeout(READ_TIMEOUT, read)
            .await
            .unwrap_or_else(|elapsed| Err(io::Error::from(elapsed).into()));
        let Surroundings { last, divided, may_begin_earlier, has_earlier_times } = match read {
            Ok(surroundings) => surroundings,
            Err(error) => {
                warn!(
                    ensemble = %point.name,
                    %error,
                    "could not read the logs of a restore's point"
                );
                return Ok(vec![RestoreFact::LogsUnread]);
            }
        };
        if let (Until::Zxid(zxid), Some(_)) = (until, point.chain) {
            point.last = last
                .filter(|last| last.zxid == zxid)
                .ok_or_else(|| blocked(BackupBlocker::NotCovered))?;
        }
        let mut facts = Vec::new();
        if let Some(series) = divided {
            let is_beginning_seen =
                !may_begin_earlier || (first == 0 && series.before >= point.backup.zxid);
            facts.push(RestoreFact::WithinSeries {
                session: series.session,
                before: is_beginning_seen.then_some(series.before),
            });
        }
        let has_earlier_segment = matches!(
            until,
            Until::Time(at) if segments.iter().skip(next).any(|segment| segment.first_at < at)
        );
        if has_earlier_times || has_earlier_segment {
            facts.push(RestoreFact::ClockWentBack);
        }
        Ok(facts)
    }

    /// Checks that an upload's own logs have the point's zxid, and gives the point its time.
    async fn inspect_upload(&self, point: &mut StoredPoint) -> Result<Vec<RestoreFact>> {
        let found = self.read_own_logs(&point.name, &point.backup, point.until).await?;
        let last = found.last.filter(|last| last.zxid == point.last.zxid);
        point.last = last.ok_or_else(|| blocked(BackupBlocker::NotCovered))?;
        let divided = found.divided.map(|series| RestoreFact::WithinSeries {
            session: series.session,
            before: (!found.may_begin_earlier).then_some(series.before),
        });
        Ok(Vec::from_iter(divided))
    }

    /// Returns the last transaction before a time in the logs of the upload `of`. `None` if that
    /// isn't the time of an upload, or the time isn't earlier.
    pub(in crate::backups) async fn find_zxid_in_upload(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        of: Timestamp,
        at: Timestamp,
    ) -> Result<Option<Zxid>> {
        let backups = self.visible_exact_backups(&cx.rights(), name).await?;
        let is_named = |backup: &&ExactBackup| backup.is_upload() && backup.at == of;
        let Some(upload) = backups.iter().find(is_named).filter(|upload| at < upload.at) else {
            return Ok(None);
        };
        let last = self.read_own_logs(name, upload, Until::Time(at)).await?.last;
        last.map(|last| Some(last.zxid)).ok_or_else(|| blocked(BackupBlocker::NotCovered))
    }

    async fn read_own_logs(
        &self,
        name: &EnsembleName,
        backup: &ExactBackup,
        until: Until,
    ) -> Result<Surroundings> {
        let (archive, keys) = self.exact_store().await?;
        let files = vec![backup_key(name, backup)];
        let read = blocking::run(move |runtime| {
            read_surroundings(&runtime.open_series(&archive, files), &keys, until)
        });
        in_time(async { read.await.map_err(read_error) }).await
    }

    /// Returns the chain that leads to the point, or that continues it if it is a backup.
    async fn find_chain(&self, point: &StoredPoint) -> Result<Option<i64>> {
        if point.chain.is_some() {
            return Ok(point.chain);
        }
        let chains = self.store.log_chains(&point.name).await?;
        let following = chains.iter().find(|chain| {
            continues(chain, &point.backup) && chain.covered_until > point.backup.cut_at
        });
        Ok(following.map(|chain| chain.id))
    }
}
