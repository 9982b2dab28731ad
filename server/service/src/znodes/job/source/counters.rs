//! Advances the counters of existing znodes, and writes nothing else.

use std::slice::Chunks;

use async_trait::async_trait;
use menagerie_model::znodes::{ZnodePath, change::MAX_COUNTER_STEPS};
use menagerie_zookeeper::znodes::Counter;

use super::{Read, Reading, Source};
use crate::znodes::{
    counters::find_behind,
    job::change::{BATCH_ZNODES, Batch},
};

pub struct Counters<'a> {
    chunks: Chunks<'a, (ZnodePath, u32)>,
}

impl<'a> Counters<'a> {
    pub fn new(counters: &'a [(ZnodePath, u32)]) -> Self {
        Self { chunks: counters.chunks(BATCH_ZNODES) }
    }
}

#[async_trait]
impl Source for Counters<'_> {
    async fn next(&mut self, reading: &mut Reading) -> Read<Option<Batch>> {
        let Some(chunk) = self.chunks.next() else { return Ok(None) };
        let wanted: Vec<Counter> = chunk
            .iter()
            .map(|(parent, next)| Counter { parent: parent.clone(), next: *next })
            .collect();
        let behind = find_behind(&reading.session, &wanted).await?;
        let totals = &mut reading.totals;
        totals.read += wanted.len() as u64;
        let mut batch = Batch::default();
        for (counter, steps) in behind {
            // One that is too high takes no transaction, and is only reported.
            if steps <= MAX_COUNTER_STEPS {
                totals.counter_gap += u64::from(steps);
            }
            totals.add_first(&counter.parent);
            batch.counters.push(counter);
        }
        Ok(Some(batch))
    }
}
