//! Estimates the size of a tree, at a cost that grows with its depth but hardly with its size.
//!
//! Reads stats and names level by level, but no data. A level that is too wide is sampled.

mod sample;
mod tally;

use std::time::Duration;

use menagerie_model::{
    Timestamp,
    znode::{ZnodePath, usage::Usage},
};
use tokio::time::Instant;

use self::{
    sample::{Sampled, Sampler, quota},
    tally::Tally,
};
use super::{
    ReadError, Told,
    many::{Answer, Read, Reply},
};
use crate::{name_list::NameSink, session::Session};

/// The number of znodes sampled per level.
const LEVEL: usize = 4_000;
/// The maximum number of reads, and of names in their responses, between two checks of whether the ensemble is busy.
const AT_ONCE: usize = 200;
const NAMES_AT_ONCE: usize = 20_000;
/// After this time the measurement stops with a partial result.
const LONGEST: Duration = Duration::from_secs(15);

/// A sampled znode and its child count.
type Parent = (Sampled, usize);

struct Measuring<'a> {
    session: &'a Session,
    tally: Tally,
    until: Instant,
}

impl Session {
    /// Measures the tree at a znode.
    pub async fn usage(&self, root: &ZnodePath, at: Timestamp) -> Result<Usage, ReadError> {
        let stat = self.stat(root).await?;
        let mut measuring = Measuring { session: self, tally: Tally::of(root, &stat), until: Instant::now() + LONGEST };
        let mut parents = vec![(Sampled::root(root), stat.num_children.unsigned_abs() as usize)];
        while !parents.is_empty() {
            let level = measuring.sample_children(&parents).await?;
            parents = measuring.count(&level).await?;
        }
        Ok(measuring.tally.into_usage(at))
    }
}

impl Measuring<'_> {
    async fn sample_children(&mut self, mut parents: &[Parent]) -> Result<Vec<Sampled>, ReadError> {
        let (each, mut level) = (quota(parents.iter().map(|(_, children)| *children).collect(), LEVEL), Vec::new());
        while !parents.is_empty() && self.may_go_on().await? {
            let (now, later) = parents.split_at(listed_at_once(parents));
            parents = later;
            for sampler in self.list(now, each).await? {
                self.tally.listed(&sampler);
                level.extend(sampler.into_sample());
            }
        }
        Ok(level)
    }

    /// Lists parents in one request, and samples at most `per_parent` children of each.
    async fn list(&mut self, parents: &[Parent], each: usize) -> Result<Vec<Sampler>, ReadError> {
        if let [(parent, _)] = parents {
            return Ok(Vec::from_iter(self.list_alone(parent, each).await?));
        }
        let reads: Vec<Read> = parents.iter().map(|(parent, _)| Read::Children(parent.path.clone())).collect();
        let mut samplers = Vec::new();
        for ((parent, _), reply) in parents.iter().zip(self.session.read_many(&reads, AT_ONCE).await?) {
            match reply {
                Reply::Answer(Answer::Children(names)) => {
                    let mut sampler = Sampler::new(parent, each);
                    names.iter().for_each(|name| sampler.add(name));
                    samplers.push(sampler);
                }
                Reply::OmittedNames => samplers.extend(self.list_alone(parent, each).await?),
                Reply::Answer(Answer::Denied) => self.tally.is_partial = true,
                Reply::Answer(Answer::Gone | Answer::Data(..)) | Reply::Omitted(_) => {}
            }
        }
        Ok(samplers)
    }

    /// Samples the children of a parent that may have millions.
    async fn list_alone(&mut self, parent: &Sampled, each: usize) -> Result<Option<Sampler>, ReadError> {
        match self.session.list_into(&parent.path, Sampler::new(parent, each)).await {
            Ok((sampler, _)) => return Ok(Some(sampler)),
            Err(ReadError::NoAuth) => self.tally.is_partial = true,
            Err(ReadError::NoNode) => {}
            Err(error) => return Err(error),
        }
        Ok(None)
    }

    /// Adds a level to the tally, and returns its znodes that have children.
    async fn count(&mut self, level: &[Sampled]) -> Result<Vec<Parent>, ReadError> {
        let mut parents = Vec::new();
        for znodes in level.chunks(AT_ONCE) {
            if !self.may_go_on().await? {
                break;
            }
            let paths: Vec<ZnodePath> = znodes.iter().map(|znode| znode.path.clone()).collect();
            let stats = self.session.stats(&paths).await?;
            for (znode, told) in znodes.iter().zip(stats) {
                self.tally.is_partial |= told == Told::Denied;
                let Told::Stat(stat) = told else { continue };
                let counted = self.tally.count(znode.clone(), &stat);
                parents.extend((stat.num_children > 0).then(|| (counted, stat.num_children.unsigned_abs() as usize)));
            }
        }
        Ok(parents)
    }

    async fn may_go_on(&mut self) -> Result<bool, ReadError> {
        self.session.give_way().await?;
        let is_late = Instant::now() >= self.until;
        self.tally.is_partial |= is_late;
        Ok(!is_late)
    }
}

/// Returns how many of the leading parents fit into one request.
fn listed_at_once(parents: &[Parent]) -> usize {
    let mut names = 0;
    let fitting = parents.iter().take(AT_ONCE).take_while(|(_, children)| {
        names += children;
        names <= NAMES_AT_ONCE
    });
    fitting.count().max(1)
}
