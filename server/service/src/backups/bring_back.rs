//! Reads one subtree from either kind of backup, as an upload to import.

use futures::{
    StreamExt, TryStreamExt,
    stream::{self, BoxStream},
};
use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::{
    EnsembleName, Verb, access::Scope, backups::BackupBlocker, znodes::ZnodePath,
};
use menagerie_view::backups::restore::BringBackQuery;
use menagerie_zookeeper::znodes::StatResult;
use serde_json::json;
use tokio::time::timeout;

use super::{BackupService, blocked, exact::in_time, file::RecordReader};
use crate::{
    boxed,
    encrypted_files::unreadable,
    znodes::{Origin, Record, Upload, ZnodeAccessError, parse_path},
};

/// Enough for any time or zxid.
const MAX_AUDITED_CHARS: usize = 40;

/// A subtree, and those of its ancestors that are gone too.
#[derive(Clone)]
pub(super) struct Selection {
    root: ZnodePath,
    missing_ancestors: Vec<ZnodePath>,
}

impl Selection {
    pub fn contains(&self, path: &str) -> bool {
        let is_selected = self.root.contains_str(path)
            || self.missing_ancestors.iter().any(|ancestor| ancestor.as_str() == path);
        is_selected && path.split('/').nth(1) != Some("zookeeper")
    }
}

pub(super) type Records = BoxStream<'static, Result<Vec<Record>>>;

impl BackupService {
    /// Stores a backed-up subtree as an upload to `target`. That ignores ACLs, so it is audited,
    /// and takes the right to download it.
    #[boxed]
    pub async fn upload_backed_up_subtree(
        &self,
        cx: &RequestContext,
        target: &EnsembleName,
        query: &BringBackQuery,
    ) -> Result<Upload> {
        let source = match query.from.trim().parse() {
            _ if query.from.trim().is_empty() => target.clone(),
            Ok(Scope::Ensemble(source)) => source,
            _ => return Err(blocked(BackupBlocker::NoBackup)),
        };
        self.authorize_reading(cx, &source)?;
        let root = parse_path(&query.path)?;
        let to = if query.to.trim().is_empty() { None } else { Some(parse_path(query.to.trim())?) };
        let missing_ancestors = match to {
            None => self.missing_ancestors(cx, target, &root).await?,
            Some(_) => Vec::new(),
        };
        let at: String = query.at.chars().take(MAX_AUDITED_CHARS).collect();
        self.audit_backup_read(cx, &source, json!({ "backup": at, "path": root })).await?;
        let selection = Selection { root: root.clone(), missing_ancestors };
        let mut records = match query.portable {
            true => in_time(self.read_portable_znodes(cx, &source, &query.at, selection)).await?,
            false => {
                in_time(Box::pin(self.read_exact_znodes(cx, &source, query, selection))).await?
            }
        };
        let checked = async_stream::try_stream! {
            let mut has_root = false;
            while let Some(batch) = records.try_next().await? {
                has_root |= batch.iter().any(|record| record.path == root);
                yield batch;
            }
            if !has_root {
                Err(blocked(BackupBlocker::NotInBackup))?;
            }
        };
        let stored =
            self.znodes.store_records(cx, target, checked.boxed(), Origin::Backup, to.as_ref());
        timeout(self.config.backup.time_limit(), stored)
            .await
            .map_err(|_| blocked(BackupBlocker::ReadTooSlow))?
    }

    async fn missing_ancestors(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        path: &ZnodePath,
    ) -> Result<Vec<ZnodePath>> {
        cx.authorize_at(Verb::ZnodeWrite, name, path)?;
        self.lookup.status_of(name)?;
        let ancestors: Vec<ZnodePath> =
            std::iter::successors(path.parent(), ZnodePath::parent).collect();
        let session = self.znodes.require_session(cx, name, path).await?;
        let stats = session
            .stats(&ancestors)
            .await
            .map_err(|error| ZnodeAccessError::from(error).into_error(name, path))?;
        Ok(ancestors
            .into_iter()
            .zip(stats)
            .filter(|(_, stat)| matches!(stat, StatResult::NotFound))
            .map(|(path, _)| path)
            .collect())
    }

    async fn read_portable_znodes(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        at: &str,
        selection: Selection,
    ) -> Result<Records> {
        let backup = self.find_backup(cx, name, at).await?;
        let permit = self.acquire_read(cx).await?;
        let reader = RecordReader::new(self.backup_content(name, &backup).await?);
        let batches = stream::try_unfold((reader, permit), |(mut reader, permit)| async move {
            let records = reader.next().await.map_err(unreadable)?;
            Ok(records.map(|records| (records, (reader, permit))))
        });
        let select = move |mut records: Vec<Record>| {
            records.retain(|record| selection.contains(record.path.as_str()));
            records
        };
        Ok(batches.map_ok(select).boxed())
    }
}
