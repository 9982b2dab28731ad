//! Reads the log segments around a restore's point, for what its plan should say about that choice.

use std::time::Duration;

use menagerie_backup::{Surroundings, Until, read_surroundings};
use menagerie_core::error::Result;
use menagerie_model::{Zxid, action::restore::RestoreFact, backup::BackupBlocker};
use menagerie_store::LogSegment;
use tokio::time::timeout;
use tracing::warn;

use super::{
    blocking,
    point::{StoredPoint, count_needed},
    segment_key,
};
use crate::{Services, backup::blocked};

/// The one with the point, and those before it. A series that began earlier is reported without its beginning.
const SEGMENTS_BEFORE: usize = 4;
const READ_TIMEOUT: Duration = Duration::from_secs(15);

impl Services {
    /// Returns the warnings that the logs give. For a zxid, checks that it exists, and gives the point its time.
    ///
    /// Segments that can't be read give a warning, but no error: the restore may not need them, and verifies those that it does.
    pub(super) async fn inspect_surroundings(&self, point: &mut StoredPoint) -> Result<Vec<RestoreFact>> {
        let Some(chain) = point.chain else { return Ok(Vec::new()) };
        let segments = self.store.log_segments(chain, Zxid(0), Zxid(i64::MAX.cast_unsigned())).await?;
        let until = point.until;
        let next = count_needed(&segments, until);
        let first = next.saturating_sub(SEGMENTS_BEFORE);
        let key = |segment: &LogSegment| segment_key(&point.name, segment.shipped_at, segment.is_encrypted);
        let files: Vec<String> = segments.iter().take(next + 1).skip(first).map(key).collect();
        let (archive, keys) = self.exact_store()?;
        let read = blocking::run(move |runtime| read_surroundings(&runtime.open_series(&archive, files), &keys, until));
        let surroundings = timeout(READ_TIMEOUT, read).await.unwrap_or_else(|elapsed| Err(std::io::Error::from(elapsed).into()));
        let Surroundings { last, divided, may_begin_earlier, has_earlier_times } = match surroundings {
            Ok(surroundings) => surroundings,
            Err(error) => {
                warn!(ensemble = %point.name, %error, "could not read the logs around a restore's point");
                return Ok(vec![RestoreFact::LogsUnread]);
            }
        };
        if let Until::Zxid(zxid) = until {
            point.last = last.filter(|last| last.zxid == zxid).ok_or_else(|| blocked(BackupBlocker::NotCovered))?;
        }
        let is_beginning_seen = first == 0 || !may_begin_earlier;
        let series =
            divided.map(|series| RestoreFact::WithinSeries { session: series.session, before: is_beginning_seen.then_some(series.before) });
        let has_earlier_segment = matches!(until, Until::Time(at) if segments.iter().skip(next).any(|segment| segment.first_at < at));
        Ok(series.into_iter().chain((has_earlier_times || has_earlier_segment).then_some(RestoreFact::ClockWentBack)).collect())
    }
}
