//! Compares an exported file with the current znodes, and imports selected znodes from it.

use std::collections::HashSet;

use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::{
    EnsembleName, Verb,
    znodes::{ZnodePath, cmp_walk_order},
};
use menagerie_view::{requests::page::Submitted, znodes::compare::Difference};
use menagerie_zookeeper::{
    session::Session,
    znodes::{ReadError, ReadOutcome, Step, Walk},
};
use tokio::time::Instant;

use super::{
    ImportOptions, ImportSummary, Record, ZnodeAccessError, ZnodeService,
    compare::{MAX_ROWS, PAGE_TIME_LIMIT, is_compared},
};
use crate::boxed;

impl ZnodeService {
    /// Returns the first differences between a file and the ensemble, and whether that list is
    /// complete.
    ///
    /// Paths are absolute, and the file is the source side. The compared tree is rooted at the
    /// file's first znode.
    #[boxed]
    pub async fn compare_file(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        records: &[Record],
    ) -> Result<(Vec<Difference>, bool)> {
        records
            .iter()
            .try_for_each(|record| cx.authorize_at(Verb::ZnodeRead, name, &record.path))?;
        let Some(Record { path: root, .. }) = records.first() else {
            return Ok((Vec::new(), true));
        };
        // Credentials for one part of the file must not give access to the other parts.
        let common = root
            .ancestry()
            .into_iter()
            .rfind(|ancestor| records.iter().all(|record| ancestor.contains(&record.path)));
        let session =
            self.require_session(cx, name, &common.unwrap_or_else(ZnodePath::root)).await?;
        let (mut rows, is_complete) = find_differences(&session, root, records)
            .await
            .map_err(|error| ZnodeAccessError::from(error).into_error(name, root))?;
        let is_complete = is_complete && rows.len() <= MAX_ROWS;
        rows.truncate(MAX_ROWS);
        rows.sort_by(|a, b| cmp_walk_order(&a.relative_path, &b.relative_path));
        Ok((rows, is_complete))
    }

    /// Writes the file's data to the selected znodes. Creates missing parents and leaves existing
    /// ones unchanged.
    #[boxed]
    pub async fn import_selected(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        mut records: Vec<Record>,
        selected: &HashSet<ZnodePath>,
        reason: &str,
    ) -> Result<Submitted<ImportSummary>> {
        let needed: HashSet<ZnodePath> = selected.iter().flat_map(ZnodePath::ancestry).collect();
        records.retain(|record| needed.contains(&record.path));
        for record in &mut records {
            record.keeps_data |= !selected.contains(&record.path);
        }
        self.import_znodes(
            cx,
            name,
            records,
            ImportOptions { replace: true, reason, dry_run: false },
        )
        .await
    }
}

async fn find_differences(
    session: &Session,
    root: &ZnodePath,
    records: &[Record],
) -> Result<(Vec<Difference>, bool), ReadError> {
    let paths: Vec<ZnodePath> = records.iter().map(|record| record.path.clone()).collect();
    let file_rows = session.read_each(&paths, |index, response| {
        let record = &records[index];
        let current_bytes = match response {
            ReadOutcome::Data(data, _) if record.has_data(data.as_deref()) => return Ok(None),
            ReadOutcome::Data(data, _) => Some(data.map_or(0, |bytes| bytes.len() as u64)),
            ReadOutcome::Denied => return Err(ReadError::NoAuth),
            ReadOutcome::NotFound | ReadOutcome::Children(_) => None,
        };
        Ok(Some(Difference {
            relative_path: record.path.to_string(),
            bytes: Some(record.bytes().len() as u64),
            other_bytes: current_bytes,
        }))
    });
    let mut rows: Vec<Difference> = file_rows.await?.into_iter().flatten().collect();
    let in_file = paths.into_iter().collect::<HashSet<_>>();
    let mut walk = Walk::new(root);
    let deadline = Instant::now() + PAGE_TIME_LIMIT;
    while rows.len() <= MAX_ROWS && Instant::now() < deadline {
        let Some(step) = walk.next(session).await? else { return Ok((rows, true)) };
        if is_compared(root, &step)
            && !in_file.contains(step.path())
            && let Step::Found(znode) = step
        {
            rows.push(Difference {
                relative_path: znode.path.to_string(),
                bytes: None,
                other_bytes: Some(znode.bytes().len() as u64),
            });
        }
    }
    Ok((rows, false))
}
