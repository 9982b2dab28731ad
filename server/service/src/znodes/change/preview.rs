//! Compares requested writes with the current znodes, for their approver.
//!
//! New data is shown only to the requester and to approvers, so that declining a copy keeps its
//! source private. Even they see it only if their credentials could read it afterwards.

use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::{
    Verb,
    plan::DiffLine,
    requests::direct_change::ZnodeEffect,
    znodes::{Acl, change::ZnodeMode},
};
use menagerie_view::requests::direct_change::{
    DataPreview, DirectPreview, WriteKind, WritePreview,
};
use menagerie_zookeeper::{
    session::Session,
    znodes::{ReadError, Write},
};
use sha2::{Digest, Sha256};

use super::{
    ZnodeAccessError,
    diff::diff_lines,
    editor::as_text,
    submit::{RequestedWrites, sets_data},
};
use crate::znodes::ZnodeService;

/// The number of deletions and ACL changes that are listed. Writes that set data are all listed.
const MAX_LISTED_WITHOUT_DATA: usize = 50;
/// The total size of the texts that are compared. Further data is shown by its hash.
const MAX_COMPARED_BYTES: usize = 256 << 10;
/// The number of entries of a current ACL that are shown as removed.
const MAX_REMOVED_ENTRIES: usize = 100;

impl ZnodeService {
    /// Adds the writes to `preview`. Fails if a znode has changed since they were requested.
    pub(crate) async fn preview_writes(
        &self,
        cx: &RequestContext,
        effect: &ZnodeEffect,
        requested: &RequestedWrites,
        preview: DirectPreview,
    ) -> Result<DirectPreview> {
        let name = &preview.change.ensemble;
        let are_acls_skipped = self.are_acls_skipped(name);
        let shows_data =
            cx.account() == requested.requester || cx.rights().may(Verb::Approve, name);
        let read = || async {
            let session = self.sessions.session(cx, name, &effect.path).await?;
            requested.check_versions(&session).await?;
            Previewer {
                session: &session,
                are_acls_skipped,
                shows_data,
                remaining_bytes: MAX_COMPARED_BYTES,
            }
            .list(&requested.writes)
            .await
        };
        let writes = self
            .retry_if_lost(name, read)
            .await
            .map_err(|error| error.into_error(name, &effect.path))?;
        let omitted = (requested.writes.len() - writes.len()) as u64;
        Ok(DirectPreview {
            writes,
            omitted,
            counters: requested.counters.len() as u64,
            no_undo: requested.no_undo,
            ..preview
        })
    }
}

struct Previewer<'a> {
    session: &'a Session,
    are_acls_skipped: bool,
    shows_data: bool,
    remaining_bytes: usize,
}

impl Previewer<'_> {
    async fn list(mut self, writes: &[Write]) -> Result<Vec<WritePreview>, ZnodeAccessError> {
        let mut previews = Vec::new();
        let mut without_data = 0;
        for write in writes {
            without_data += usize::from(!sets_data(write));
            if sets_data(write) || without_data <= MAX_LISTED_WITHOUT_DATA {
                previews.push(self.describe(write).await?);
            }
        }
        Ok(previews)
    }

    async fn describe(&mut self, write: &Write) -> Result<WritePreview, ReadError> {
        let base = WritePreview {
            path: write.path().clone(),
            kind: WriteKind::Delete,
            data: None,
            acl: Vec::new(),
            mode: ZnodeMode::Persistent,
            ttl_s: None,
        };
        Ok(match write {
            Write::Create { data, acl, mode, ttl_s, .. } => {
                let is_readable = self.are_acls_skipped
                    || self.session.identity.is_granted(acl, |entry| entry.read);
                let data =
                    Some(self.compare(
                        is_readable.then_some(&[][..]),
                        data.as_deref().unwrap_or_default(),
                    ));
                WritePreview {
                    kind: WriteKind::Create,
                    data,
                    acl: diff_acl(&[], acl),
                    mode: *mode,
                    ttl_s: *ttl_s,
                    ..base
                }
            }
            Write::Set { path, data, .. } => {
                let current = match self.session.data_and_stat(path).await {
                    Err(ReadError::NoAuth) => None,
                    current => Some(current?.0.unwrap_or_default()),
                };
                let data =
                    Some(self.compare(current.as_deref(), data.as_deref().unwrap_or_default()));
                WritePreview { kind: WriteKind::SetData, data, ..base }
            }
            Write::Acl { path, acl, .. } => {
                let current = match self.session.acl(path).await {
                    Err(ReadError::NoAuth) => Vec::new(),
                    current => current?,
                };
                WritePreview { kind: WriteKind::SetAcl, acl: diff_acl(&current, acl), ..base }
            }
            Write::Delete { .. } => base,
        })
    }

    /// Describes new data. `current` is `None` if the viewer can't read the znode.
    fn compare(&mut self, current: Option<&[u8]>, new: &[u8]) -> DataPreview {
        let bytes = new.len() as u64;
        let current = match current {
            Some(current) if self.shows_data => current,
            _ => return DataPreview::Hidden { bytes },
        };
        if let Some(remaining) = self.remaining_bytes.checked_sub(current.len() + new.len())
            && let Some((current, new)) = as_text(current).zip(as_text(new))
        {
            self.remaining_bytes = remaining;
            let lines = diff_lines(current, new);
            if !lines.is_empty() {
                return DataPreview::Diff(lines);
            }
        }
        DataPreview::Hashed { bytes, sha256: hex::encode(Sha256::digest(new)) }
    }
}

/// Compares before masking, so that a new password shows as a removed and an added entry.
fn diff_acl(current: &[Acl], new: &[Acl]) -> Vec<DiffLine> {
    let text = |entry: &Acl| entry.clone().masked().to_string();
    let removed = current
        .iter()
        .filter(|entry| !new.contains(entry))
        .take(MAX_REMOVED_ENTRIES)
        .map(|entry| DiffLine::Removed(text(entry)));
    let others = new.iter().map(|entry| {
        if current.contains(entry) {
            DiffLine::Same(text(entry))
        } else {
            DiffLine::Added(text(entry))
        }
    });
    removed.chain(others).collect()
}
