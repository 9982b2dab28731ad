//! Buffers history that has yet to be written. Writes are idempotent, so entries stay until Postgres has confirmed them.

use menagerie_model::{EnsembleName, ensemble::series::Series};
use menagerie_store::{PackedSeries, Store, TimelineRow};

/// Beyond these limits, the oldest entries are dropped.
const MOST_ROWS: usize = 30_000;
const MOST_MINUTES: usize = 60_000;
const AT_ONCE: usize = 200;

#[derive(Default)]
pub(super) struct Outbox {
    pub rows: Vec<TimelineRow>,
    minutes: Vec<(EnsembleName, PackedSeries)>,
}

impl Outbox {
    pub fn add_minute(&mut self, name: &EnsembleName, minute: Option<Series>) {
        self.minutes.extend(minute.as_ref().and_then(PackedSeries::of).map(|packed| (name.clone(), packed)));
    }

    pub fn take_from(&mut self, other: &mut Self) {
        let other = std::mem::take(other);
        self.rows.extend(other.rows);
        self.minutes.extend(other.minutes);
        self.rows.drain(..self.rows.len().saturating_sub(MOST_ROWS));
        self.minutes.drain(..self.minutes.len().saturating_sub(MOST_MINUTES));
    }

    pub async fn send(&mut self, store: &Store) -> menagerie_store::Result<()> {
        while let Some(rows) = self.rows.chunks(AT_ONCE).next() {
            store.keep_timeline(rows).await?;
            self.rows.drain(..rows.len());
        }
        while let Some(minutes) = self.minutes.chunks(AT_ONCE).next() {
            store.keep_series(minutes).await?;
            self.minutes.drain(..minutes.len());
        }
        *self = Self::default();
        Ok(())
    }
}
