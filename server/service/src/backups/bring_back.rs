//! Reads one subtree from either kind of backup, as a file to import.

use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::{
    EnsembleName, Verb, access::Scope, backups::BackupBlocker, znodes::ZnodePath,
};
use menagerie_view::backups::restore::BringBackQuery;
use menagerie_zookeeper::znodes::StatResult;
use serde_json::json;

use super::{
    BackupService, blocked,
    exact::in_time,
    file::{RecordReader, unreadable},
};
use crate::{
    boxed,
    znodes::{MAX_IMPORT_FILE_BYTES, Record, ZnodeAccessError, parse_path},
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

/// The JSON lines of the selected znodes.
pub(super) struct SubtreeFile {
    pub selection: Selection,
    lines: String,
    has_root: bool,
}

impl SubtreeFile {
    pub fn push(&mut self, record: &Record) {
        self.has_root |= record.path == self.selection.root;
        self.lines.push_str(&record.to_line());
    }

    pub const fn is_too_large(&self) -> bool {
        self.lines.len() > MAX_IMPORT_FILE_BYTES
    }
}

impl BackupService {
    /// Returns a backed-up subtree as JSON lines, to be imported into `target`. That ignores ACLs,
    /// so it is audited, and takes the right to download it.
    #[boxed]
    pub async fn read_backed_up_subtree(
        &self,
        cx: &RequestContext,
        target: &EnsembleName,
        query: &BringBackQuery,
    ) -> Result<String> {
        in_time(Box::pin(self.read_subtree(cx, target, query))).await
    }

    async fn read_subtree(
        &self,
        cx: &RequestContext,
        target: &EnsembleName,
        query: &BringBackQuery,
    ) -> Result<String> {
        let source = match query.from.trim().parse() {
            _ if query.from.trim().is_empty() => target.clone(),
            Ok(Scope::Ensemble(source)) => source,
            _ => return Err(blocked(BackupBlocker::NoBackup)),
        };
        self.authorize_reading(cx, &source)?;
        let root = parse_path(&query.path)?;
        let missing_ancestors = if query.to.trim().is_empty() {
            self.missing_ancestors(cx, target, &root).await?
        } else {
            Vec::new()
        };
        let at: String = query.at.chars().take(MAX_AUDITED_CHARS).collect();
        self.audit_backup_read(cx, &source, json!({ "backup": at, "path": root })).await?;
        let file = SubtreeFile {
            selection: Selection { root, missing_ancestors },
            lines: String::new(),
            has_root: false,
        };
        let file = match query.portable {
            true => self.read_portable_znodes(cx, &source, &query.at, file).await?,
            false => self.read_exact_znodes(cx, &source, query, file).await?,
        };
        if file.is_too_large() {
            return Err(blocked(BackupBlocker::SubtreeTooLarge {
                max_bytes: MAX_IMPORT_FILE_BYTES as u32,
            }));
        }
        if file.has_root { Ok(file.lines) } else { Err(blocked(BackupBlocker::NotInBackup)) }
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
        mut file: SubtreeFile,
    ) -> Result<SubtreeFile> {
        let backup = self.find_backup(cx, name, at).await?;
        let _permit = self.acquire_read(cx).await?;
        let mut reader = RecordReader::new(self.backup_content(name, &backup).await?);
        while !file.is_too_large()
            && let Some(records) = reader.next().await.map_err(unreadable)?
        {
            for record in records {
                if file.selection.contains(record.path.as_str()) {
                    file.push(&record);
                }
            }
        }
        Ok(file)
    }
}
