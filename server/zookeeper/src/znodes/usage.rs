//! Estimates the size of a tree, at a cost that grows with its depth but hardly with its size.
//!
//! Reads stats and names level by level, but no data. A level that is too wide is sampled.

mod detail;
mod outline;
mod sample;
mod tally;

use std::time::Duration;

use menagerie_model::{
    Timestamp,
    znodes::{
        ZnodePath,
        usage::{Usage, UsageDetail},
    },
};
use tokio::time::Instant;

use self::{
    detail::DetailTally,
    outline::OutlineTally,
    sample::{SampledZnode, Sampler, per_parent_limit},
    tally::Tally,
};
use super::{
    ReadError, StatResult,
    multi_read::{Read, ReadOutcome, Reply},
};
use crate::{name_list::NameSink, session::Session};

/// The number of znodes sampled per level.
const SAMPLES_PER_LEVEL: usize = 4_000;
/// The maximum number of reads, and of names in their responses, between two checks of whether the
/// ensemble is busy.
const MAX_BATCH_READS: usize = 200;
const MAX_BATCH_NAMES: usize = 20_000;
/// After this time the measurement stops with a partial result.
const MAX_DURATION: Duration = Duration::from_secs(15);

/// A sampled znode and its child count.
type Parent = (SampledZnode, usize);

struct Measurement<'a> {
    session: &'a Session,
    tally: Tally,
    detail: DetailTally,
    outline: OutlineTally,
    deadline: Instant,
}

impl Session {
    /// Measures the tree at a znode.
    pub async fn usage(
        &self,
        root: &ZnodePath,
        at: Timestamp,
    ) -> Result<(Usage, UsageDetail), ReadError> {
        let stat = self.stat(root).await?;
        let mut measurement = Measurement {
            session: self,
            tally: Tally::new(root, &stat),
            detail: DetailTally::new(root, &stat),
            outline: OutlineTally::default(),
            deadline: Instant::now() + MAX_DURATION,
        };
        let mut parents =
            vec![(SampledZnode::root(root), stat.num_children.unsigned_abs() as usize)];
        while !parents.is_empty() {
            let level = measurement.sample_children(&parents).await?;
            parents = measurement.count(&level).await?;
        }
        let usage = measurement.tally.into_usage(at);
        let detail = measurement.detail.into_detail(&usage.total);
        let detail =
            UsageDetail { outline: measurement.outline.into_outline(usage.is_partial), ..detail };
        Ok((usage, detail))
    }
}

impl Measurement<'_> {
    async fn sample_children(
        &mut self,
        mut parents: &[Parent],
    ) -> Result<Vec<SampledZnode>, ReadError> {
        let per_parent = per_parent_limit(
            parents.iter().map(|(_, children)| *children).collect(),
            SAMPLES_PER_LEVEL,
        );
        let mut level = Vec::new();
        while !parents.is_empty() && self.should_continue().await? {
            let (batch, rest) = parents.split_at(next_batch_len(parents));
            parents = rest;
            for sampler in self.list(batch, per_parent).await? {
                self.tally.record_listing(&sampler);
                level.extend(sampler.into_sample());
            }
        }
        Ok(level)
    }

    /// Lists parents in one request, and samples at most `per_parent` children of each.
    async fn list(
        &mut self,
        parents: &[Parent],
        per_parent: usize,
    ) -> Result<Vec<Sampler>, ReadError> {
        if let [(parent, _)] = parents {
            return Ok(Vec::from_iter(self.list_one(parent, per_parent).await?));
        }
        let reads: Vec<Read> =
            parents.iter().map(|(parent, _)| Read::Children(parent.path.clone())).collect();
        let mut samplers = Vec::new();
        for ((parent, _), reply) in
            parents.iter().zip(self.session.read_many(&reads, MAX_BATCH_READS).await?)
        {
            match reply {
                Reply::Complete(ReadOutcome::Children(names)) => {
                    let mut sampler = Sampler::new(parent, per_parent);
                    names.iter().for_each(|name| sampler.add(name));
                    samplers.push(sampler);
                }
                Reply::OmittedNames => samplers.extend(self.list_one(parent, per_parent).await?),
                Reply::Complete(ReadOutcome::Denied) => self.tally.is_partial = true,
                Reply::Complete(ReadOutcome::NotFound | ReadOutcome::Data(..))
                | Reply::Omitted(_) => {}
            }
        }
        Ok(samplers)
    }

    /// Samples the children of a parent that may have millions.
    async fn list_one(
        &mut self,
        parent: &SampledZnode,
        per_parent: usize,
    ) -> Result<Option<Sampler>, ReadError> {
        match self.session.list_into(&parent.path, Sampler::new(parent, per_parent)).await {
            Ok((sampler, _)) => return Ok(Some(sampler)),
            Err(ReadError::NoAuth) => self.tally.is_partial = true,
            Err(ReadError::NoNode) => {}
            Err(error) => return Err(error),
        }
        Ok(None)
    }

    /// Adds a level to the tally, and returns its znodes that have children.
    async fn count(&mut self, level: &[SampledZnode]) -> Result<Vec<Parent>, ReadError> {
        let mut parents = Vec::new();
        for znodes in level.chunks(MAX_BATCH_READS) {
            if !self.should_continue().await? {
                break;
            }
            let paths: Vec<ZnodePath> = znodes.iter().map(|znode| znode.path.clone()).collect();
            let stats = self.session.stats(&paths).await?;
            for (znode, result) in znodes.iter().zip(stats) {
                self.tally.is_partial |= result == StatResult::Denied;
                let StatResult::Stat(stat) = result else { continue };
                self.detail.count(znode, &stat);
                self.outline.count(znode, &stat);
                let counted = self.tally.count(znode.clone(), &stat);
                parents.extend(
                    (stat.num_children > 0)
                        .then(|| (counted, stat.num_children.unsigned_abs() as usize)),
                );
            }
        }
        Ok(parents)
    }

    async fn should_continue(&mut self) -> Result<bool, ReadError> {
        self.session.pause_if_busy().await?;
        let is_expired = Instant::now() >= self.deadline;
        self.tally.is_partial |= is_expired;
        Ok(!is_expired)
    }
}

/// Returns how many of the leading parents fit into one request.
fn next_batch_len(parents: &[Parent]) -> usize {
    let mut names = 0;
    let fitting = parents.iter().take(MAX_BATCH_READS).take_while(|(_, children)| {
        names += children;
        names <= MAX_BATCH_NAMES
    });
    fitting.count().max(1)
}
