//! Compares an exported file with the current znodes, and imports selected znodes from it.

use std::{collections::HashSet, sync::Arc};

use menagerie_core::{context::OpContext, error::Result};
use menagerie_model::{
    EnsembleName, Verb,
    znode::{ZnodePath, compare::Difference},
};
use menagerie_zookeeper::{
    session::Session,
    znodes::{Answer, ReadError, Step, Walk},
};
use tokio::time::Instant;

use super::{
    Record, Trouble,
    compare::{PIECE, ROWS, in_order, is_compared},
};
use crate::Services;

impl Services {
    /// Returns the first differences between a file and the ensemble, and whether that list is complete.
    ///
    /// Paths are absolute, and the file is the source side. The compared tree is rooted at the file's first znode.
    pub async fn compare_file(&self, cx: &OpContext, name: &EnsembleName, records: &[Record]) -> Result<(Vec<Difference>, bool)> {
        records.iter().try_for_each(|record| cx.authorize_at(Verb::ZnodeRead, name, &record.path))?;
        let Some(Record { path: root, .. }) = records.first() else { return Ok((Vec::new(), true)) };
        // Credentials for one part of the file must not give access to the other parts.
        let common = root.ancestry().into_iter().rfind(|above| records.iter().all(|record| above.holds(&record.path)));
        let session = self.session_of(cx, name, &common.unwrap_or_else(ZnodePath::root)).await?;
        let (mut rows, is_all) = differences(&session, root, records).await.map_err(|error| Trouble::from(error).into_error(name, root))?;
        let is_all = is_all && rows.len() <= ROWS;
        rows.truncate(ROWS);
        rows.sort_by(|one, other| in_order(&one.below, &other.below));
        Ok((rows, is_all))
    }

    /// Writes the file's data to the selected znodes. Creates missing parents and leaves existing ones unchanged.
    ///
    /// Returns the parents whose sequence counters weren't carried over.
    pub async fn import_chosen(
        self: &Arc<Self>,
        cx: &OpContext,
        name: &EnsembleName,
        (mut records, chosen): (Vec<Record>, &HashSet<ZnodePath>),
        reason: &str,
    ) -> Result<Vec<ZnodePath>> {
        let needed: HashSet<ZnodePath> = chosen.iter().flat_map(ZnodePath::ancestry).collect();
        records.retain(|record| needed.contains(&record.path));
        let created = self.import_znodes(cx, name, records.clone(), (false, reason, false)).await?;
        records.retain(|record| chosen.contains(&record.path));
        self.import_znodes(cx, name, records, (true, reason, false)).await?;
        Ok(created.counters_behind)
    }
}

async fn differences(session: &Session, root: &ZnodePath, records: &[Record]) -> Result<(Vec<Difference>, bool), ReadError> {
    let paths: Vec<ZnodePath> = records.iter().map(|record| record.path.clone()).collect();
    let of_file = session.look_at(&paths, |index, answer| {
        let record = &records[index];
        let there = match answer {
            Answer::Data(data, _) if record.has_data(data.as_deref()) => return Ok(None),
            Answer::Data(data, _) => Some(data.map_or(0, |bytes| bytes.len() as u64)),
            Answer::Denied => return Err(ReadError::NoAuth),
            Answer::Gone | Answer::Children(_) => None,
        };
        Ok(Some(Difference { below: record.path.to_string(), here: Some(record.bytes().len() as u64), there }))
    });
    let mut rows: Vec<Difference> = of_file.await?.into_iter().flatten().collect();
    let (in_file, mut walk, until) = (paths.into_iter().collect::<HashSet<_>>(), Walk::from(root), Instant::now() + PIECE);
    while rows.len() <= ROWS && Instant::now() < until {
        let Some(step) = walk.next(session).await? else { return Ok((rows, true)) };
        if is_compared(root, &step)
            && !in_file.contains(step.path())
            && let Step::Found(found) = step
        {
            rows.push(Difference { below: found.path.to_string(), here: None, there: Some(found.bytes().len() as u64) });
        }
    }
    Ok((rows, false))
}
