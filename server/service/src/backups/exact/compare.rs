//! Compares a subtree in an exact backup with the live one. Neither is held in memory, only a hash
//! of each past path. A backup isn't in walk order, so the two can't be read side by side.

use std::{
    hash::{BuildHasher, RandomState},
    io,
};

use menagerie_core::{context::RequestContext, error::Result};
use menagerie_datadir::Lifetime;
use menagerie_model::{
    EnsembleName, Verb,
    znodes::{ZnodePath, cmp_walk_order},
};
use menagerie_view::{
    backups::past::{PastComparison, PastQuery},
    znodes::compare::Difference,
};
use menagerie_zookeeper::{
    session::Session,
    znodes::{ReadError, ReadOutcome, Step},
};
use serde_json::json;
use tokio::sync::mpsc;

use super::{blocking, past::in_time, point::read_error};
use crate::{
    backups::BackupService,
    boxed,
    znodes::{
        ZnodeAccessError,
        compare::{Cursor, MAX_ROWS, is_selected},
        comparer::{self, Present, Wanted},
        parse_path,
    },
};

const BATCH_ZNODES: usize = 1_000;
const BATCH_BYTES: usize = 1 << 20;

/// Paths with their past data.
type Batch = Vec<(ZnodePath, Option<Vec<u8>>)>;

impl BackupService {
    /// Compares a subtree as it was with the live one. That ignores past ACLs, so it is audited and
    /// for administrators.
    #[boxed]
    pub async fn compare_past_znodes(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        query: &PastQuery,
    ) -> Result<PastComparison> {
        in_time(Box::pin(self.compare_past(cx, name, query))).await
    }

    async fn compare_past(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        query: &PastQuery,
    ) -> Result<PastComparison> {
        cx.authorize(Verb::Admin, name)?;
        let root = parse_path(&query.path)?;
        let backups = self.visible_exact_backups(&cx.rights(), name).await?;
        let (stored, at) = self.find_requested_point(name, &backups, &query.at).await?;
        self.lookup.status_of(name)?;
        let session = self.znodes.require_session(cx, name, &root).await?;
        let open = self.opener(&stored).await?;
        let permit = self.acquire_read(cx).await?;
        self.audit_backup_read(
            cx,
            name,
            json!({ "backup": at.rfc3339(), "path": root, "comparison": true }),
        )
        .await?;
        let (sender, receiver) = mpsc::channel(1);
        let subtree = root.clone();
        let read_past = blocking::run(move |runtime| {
            let send = |batch: Batch| {
                runtime.wait(async { sender.send(batch).await.map_err(io::Error::other) })
            };
            let mut batch = Batch::new();
            let mut bytes = 0;
            let keeps = |path: &str| subtree.contains_str(path);
            open(&runtime).walk(keeps, |path, znode| {
                let path = ZnodePath::parse(path)
                    .map_err(|_| io::Error::other("a path can't be compared"))?;
                if is_selected(&subtree, &path)
                    && !matches!(znode.stat.lifetime, Lifetime::Ephemeral(_))
                {
                    bytes += path.as_str().len() + znode.data.as_ref().map_or(0, Vec::len);
                    batch.push((path, znode.data));
                }
                if batch.len() < BATCH_ZNODES && bytes < BATCH_BYTES {
                    return Ok(());
                }
                bytes = 0;
                send(std::mem::take(&mut batch))
            })?;
            send(batch)?;
            Ok(permit)
        });
        let mut finder = DifferenceFinder {
            session,
            comparison: PastComparison::default(),
            hasher: RandomState::new(),
            past_paths: Vec::new(),
        };
        let (permit, compared) = tokio::join!(read_past, finder.compare_past(receiver));
        compared.map_err(|error| ZnodeAccessError::from(error).into_error(name, &root))?;
        let _permit = permit.map_err(read_error)?;
        finder.find_created(name, &root).await?;
        finder.keep_first_rows();
        Ok(finder.comparison)
    }
}

struct DifferenceFinder {
    session: Session,
    comparison: PastComparison,
    hasher: RandomState,
    past_paths: Vec<u64>,
}

impl DifferenceFinder {
    async fn compare_past(&mut self, mut batches: mpsc::Receiver<Batch>) -> Result<(), ReadError> {
        while let Some(batch) = batches.recv().await {
            let (paths, data): (Vec<ZnodePath>, Vec<Option<Vec<u8>>>) = batch.into_iter().unzip();
            self.past_paths.extend(paths.iter().map(|path| self.hasher.hash_one(path.as_str())));
            let counts = &mut self.comparison;
            let compare = |index: usize, outcome| {
                Ok(compare_znode(counts, &paths[index], data[index].as_deref(), outcome))
            };
            let rows = self.session.read_each(&paths, compare).await?;
            for row in rows.into_iter().flatten() {
                self.add_row(row);
            }
        }
        Ok(())
    }

    async fn find_created(&mut self, name: &EnsembleName, root: &ZnodePath) -> Result<()> {
        self.past_paths.sort_unstable();
        let session = self.session.clone();
        let mut live = Cursor::open(name, &session, root, None, is_selected).await?;
        while let Some(step) = live.take().await? {
            match step {
                _ if self.has_existed(step.path()) => {}
                Step::Denied(_) => self.comparison.denied += 1,
                Step::Found(znode) => {
                    self.comparison.created += 1;
                    self.add_row(Difference {
                        relative_path: znode.path.to_string(),
                        bytes: None,
                        other_bytes: Some(size(znode.data.as_deref())),
                    });
                }
            }
        }
        Ok(())
    }

    /// `past_paths` must be sorted.
    fn has_existed(&self, path: &ZnodePath) -> bool {
        self.past_paths.binary_search(&self.hasher.hash_one(path.as_str())).is_ok()
    }

    fn add_row(&mut self, row: Difference) {
        self.comparison.rows.push(row);
        if self.comparison.rows.len() >= 2 * MAX_ROWS {
            self.keep_first_rows();
        }
    }

    fn keep_first_rows(&mut self) {
        self.comparison.rows.sort_by(|a, b| cmp_walk_order(&a.relative_path, &b.relative_path));
        self.comparison.rows.truncate(MAX_ROWS);
    }
}

/// Counts a past znode, and returns its row if the live one differs or is gone.
fn compare_znode(
    counts: &mut PastComparison,
    path: &ZnodePath,
    past: Option<&[u8]>,
    live: ReadOutcome,
) -> Option<Difference> {
    let other_bytes = match live {
        ReadOutcome::Denied => {
            counts.denied += 1;
            return None;
        }
        ReadOutcome::Data(live, stat) => {
            let present = Present::without_acl(live.as_deref(), &stat);
            if !comparer::compare(&Wanted::only_data(past), &present).has_other_data {
                counts.same += 1;
                return None;
            }
            counts.changed += 1;
            Some(size(live.as_deref()))
        }
        ReadOutcome::NotFound | ReadOutcome::Children(_) => {
            counts.deleted += 1;
            None
        }
    };
    Some(Difference { relative_path: path.to_string(), bytes: Some(size(past)), other_bytes })
}

fn size(data: Option<&[u8]>) -> u64 {
    data.map_or(0, |data| data.len() as u64)
}
