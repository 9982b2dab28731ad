//! Buffers history that has yet to be written. Writes are idempotent, so entries stay until Postgres has confirmed them.

use menagerie_model::{EnsembleName, ensemble::series::Series};
use menagerie_store::{PackedSeries, Store, TimelineRow};

/// Beyond these limits, the oldest entries are dropped.
const MAX_ROWS: usize = 30_000;
const MAX_MINUTES: usize = 60_000;
const BATCH_SIZE: usize = 200;

#[derive(Default)]
pub(super) struct Outbox {
    pub rows: Vec<TimelineRow>,
    minutes: Vec<(EnsembleName, PackedSeries)>,
}

impl Outbox {
    pub fn add_minute(&mut self, name: &EnsembleName, minute: Option<Series>) {
        self.minutes.extend(minute.as_ref().and_then(PackedSeries::pack).map(|packed| (name.clone(), packed)));
    }

    pub fn take_from(&mut self, other: &mut Self) {
        let other = std::mem::take(other);
        self.rows.extend(other.rows);
        self.minutes.extend(other.minutes);
        self.rows.drain(..self.rows.len().saturating_sub(MAX_ROWS));
        self.minutes.drain(..self.minutes.len().saturating_sub(MAX_MINUTES));
    }

    pub async fn flush(&mut self, store: &Store) -> menagerie_store::Result<()> {
        while let Some(rows) = self.rows.chunks(BATCH_SIZE).next() {
            store.save_timeline(rows).await?;
            self.rows.drain(..rows.len());
        }
        while let Some(minutes) = self.minutes.chunks(BATCH_SIZE).next() {
            store.save_series(minutes).await?;
            self.minutes.drain(..minutes.len());
        }
        *self = Self::default();
        Ok(())
    }
}
