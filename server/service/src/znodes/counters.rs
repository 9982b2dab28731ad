//! Carries sequence counters over to new znodes. Clients such as ClickHouse, Kafka and BookKeeper
//! break if a number is used twice.

use std::collections::HashMap;

use menagerie_core::error::{Error, LogError};
use menagerie_model::{EnsembleName, znodes::ZnodePath};
use menagerie_zookeeper::{
    session::Session,
    znodes::{Counter, ReadError, Write},
};

use super::{ZnodeAccessError, ZnodeService, versions};

/// The size of a transaction that advances a counter.
const TRANSACTION_BYTES: usize = 100_000;

/// Deducts `steps` from the budget. Returns `false` if the budget is too small.
fn spend(budget: &mut u32, steps: u32) -> bool {
    let is_affordable = steps <= *budget;
    if is_affordable {
        *budget -= steps;
    }
    is_affordable
}

/// Returns the counters of the znodes that these writes create.
pub fn from_writes(writes: &[Write]) -> impl Iterator<Item = Counter> {
    writes.iter().filter_map(|write| match write {
        Write::Create { path, sequence: Some(next @ 1..), .. } => {
            Some(Counter { parent: path.clone(), next: *next })
        }
        _ => None,
    })
}

/// Returns the counters that are behind, with the steps that each lacks. A parent that is listed
/// twice comes once, so that it doesn't get ahead.
pub async fn find_behind(
    session: &Session,
    counters: &[Counter],
) -> Result<Vec<(Counter, u32)>, ReadError> {
    let mut behind: Vec<(Counter, u32)> = Vec::new();
    let mut positions = HashMap::new();
    let missing = session.missing_steps(counters).await?;
    for (counter, steps) in counters.iter().zip(missing).filter(|(_, steps)| *steps > 0) {
        let position = *positions.entry(&counter.parent).or_insert(behind.len());
        match behind.get_mut(position) {
            Some(earlier) if earlier.0.next < counter.next => *earlier = (counter.clone(), steps),
            Some(_) => {}
            None => behind.push((counter.clone(), steps)),
        }
    }
    Ok(behind)
}

/// Returns why the version stays behind, if it does. Fails without a connection, so that an
/// operation's step runs again.
pub async fn raise_version(
    session: &Session,
    path: &ZnodePath,
    version: i32,
) -> Result<Option<Error>, ReadError> {
    let Err(behind) = versions::raise(session, path, version).await else { return Ok(None) };
    session.sync().await?;
    Ok(Some(behind))
}

impl ZnodeService {
    /// Advances counters within the step budget, and returns the parents that are still behind.
    ///
    /// A lost connection is not an error, because the znodes are already written. All unverified
    /// counters are then reported as behind.
    pub(super) async fn advance_counters(
        &self,
        name: &EnsembleName,
        session: &Session,
        counters: &[Counter],
        budget: &mut u32,
    ) -> Vec<ZnodePath> {
        let found = find_behind(session, counters).await;
        let Some(missing) = found.ok_or_warn("could not read the sequence counters") else {
            return counters.iter().map(|counter| counter.parent.clone()).collect();
        };
        let mut is_connected = true;
        let mut behind = Vec::new();
        for (counter, steps) in missing {
            if is_connected && spend(budget, steps) {
                let advanced = self.advance(name, session, &counter, steps).await;
                match advanced.ok_or_warn("could not advance a sequence counter") {
                    Some(true) => continue,
                    Some(false) => {}
                    None => is_connected = false,
                }
            }
            behind.push(counter.parent);
        }
        behind
    }

    /// Returns whether the counter has caught up.
    pub(super) async fn advance(
        &self,
        name: &EnsembleName,
        session: &Session,
        counter: &Counter,
        steps: u32,
    ) -> Result<bool, ZnodeAccessError> {
        if steps > 1_000 {
            self.learn_limit(name, session, TRANSACTION_BYTES).await?;
        }
        Ok(session.advance(counter, steps).await?)
    }
}
