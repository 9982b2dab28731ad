//! Reads znodes from exact backups and shipped logs: one znode with its history, or a subtree as an
//! export.
//!
//! ZooKeeper's ACLs don't protect its files, so this module applies them. Only the ensemble's
//! administrators see past them, which is audited.

mod visibility;

use std::{io, time::Duration};

use futures::{StreamExt, TryStreamExt, stream};
use menagerie_backup::{Excerpt, Past, Version};
use menagerie_core::{
    context::RequestContext,
    error::{Error, LogError, Result},
};
use menagerie_datadir::{Lifetime, StoredAcl, Znode};
use menagerie_model::{
    EnsembleName, Timestamp, Verb, Zxid,
    backups::{BackupBlocker, exact::ExactBackup},
    ensemble::client::format_session_id,
    error::AppError,
    znodes::{Acl, ZnodePath, versions::kept_version},
};
use menagerie_view::backups::{
    past::{PastData, PastPage, PastQuery, PastVersion, PastWrite},
    restore::BringBackQuery,
};
use menagerie_zookeeper::{decode::as_text, znodes::ReadError};
use serde_json::json;
use tokio::{sync::OwnedSemaphorePermit, time::timeout};
use tracing::{Instrument, warn};

use self::visibility::Visibility;
use super::{
    blocking::{self, Size},
    point::{StoredPoint, find_start, read_error},
};
use crate::{
    backups::{BackupService, Download, blocked, bring_back::SubtreeFile, slots},
    input::time::parse_time,
    znodes::{ExportLines, Record, ZnodeAccessError, parse_path},
};

/// Binary data is shown as hex, which is of little use at length.
const MAX_HEX_BYTES: usize = 64;
/// A history has up to 101 versions, and each of their ACLs can be as large as a request.
const MAX_ACL_ENTRIES: usize = 20;
const MAX_ACL_ID_CHARS: usize = 200;
const LIVE_READ_TIMEOUT: Duration = Duration::from_secs(3);
/// Just below the limit of any GET request, whose error would tell nothing.
const READ_TIMEOUT: Duration = Duration::from_secs(55);

impl BackupService {
    /// Returns a znode as it was, and the writes to it before then.
    pub async fn get_past_znode(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        query: &PastQuery,
    ) -> Result<PastPage> {
        in_time(Box::pin(self.read_past_znode(cx, name, query))).await
    }

    async fn read_past_znode(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        query: &PastQuery,
    ) -> Result<PastPage> {
        let path = parse_path(&query.path)?;
        cx.authorize_at(Verb::ZnodeRead, name, &path)?;
        let is_admin = cx.rights().may(Verb::Admin, name);
        let backups = self.visible_exact_backups(&cx.rights(), name).await?;
        let (stored, at) = self.find_requested_point(name, &backups, &query.at).await?;
        let live_czxid = if is_admin {
            // An administrator reads also while the ensemble is down or refuses. What can't be
            // shown to be open is audited.
            self.try_live_czxid(cx, name, &path).await
        } else {
            self.live_czxid(cx, name, &path).await?
        };
        let open = self.opener(&stored).await?;
        let permit = self.acquire_read(cx).await?;
        let wanted = path.clone();
        let past = blocking::run(move |runtime| {
            let _permit = permit;
            open(&runtime).read_past(wanted.as_str())
        });
        let Past { zxid, znode, children, child_count, writes, has_earlier_writes, series } =
            past.await.map_err(read_error)?;

        let comparison = if query.compare {
            Some(Box::pin(self.compare_past_znodes(cx, name, &PastQuery::new(&path, at))).await?)
        } else {
            None
        };

        let is_live = znode.as_ref().is_some_and(|znode| Some(znode.stat.czxid) == live_czxid);
        let version =
            znode.map(|znode| Version { data: znode.data, acl: znode.acl.unwrap_or_default() });
        let visibility = Visibility::new(version.as_ref(), &writes, is_live);
        if is_admin && visibility.hides_anything {
            self.audit_backup_read(
                cx,
                name,
                json!({ "backup": at.rfc3339(), "path": path, "history": true }),
            )
            .await?;
        }
        let can_read = is_admin || visibility.is_open;
        let is_secret = self.znodes.is_secret(&path);
        let writes_since = match writes.first() {
            Some(oldest) if has_earlier_writes => oldest.at,
            _ => stored.backup.cut_at,
        };
        // The oldest millisecond is listed again, because it may have more writes.
        let earlier = if has_earlier_writes {
            writes_since.plus_ms(1).min(at.plus_ms(-1))
        } else {
            writes_since.plus_ms(-1)
        };
        let chains = self.store.log_chains(name).await?;
        let writes = writes.into_iter().enumerate().rev().map(|(index, write)| {
            let convert = |version| {
                to_version(&version, is_admin || visibility.shows_write(index), is_secret)
            };
            PastWrite {
                zxid: write.zxid,
                at: write.at,
                session: (write.session.0 != 0)
                    .then(|| format_session_id(write.session.0.cast_signed())),
                before: write.before.map(convert),
                after: write.after.map(convert),
                whole_at: if is_admin { write.whole_at } else { None },
            }
        });
        let writes: Vec<PastWrite> = writes.collect();
        // They tell of znodes below, whose ACLs aren't checked.
        let series: Vec<_> = if is_admin { series.into_iter().rev().collect() } else { Vec::new() };
        let writers = writes.iter().filter_map(|write| write.session.as_deref());
        let sessions: Vec<&str> =
            writers.chain(series.iter().map(|series| series.session.as_str())).collect();
        Ok(PastPage {
            clients: self.clients.known_clients(&stored.backup.ensemble_uid, &sessions).await?,
            ensemble: name.clone(),
            at,
            zxid,
            writes,
            version: version.map(|version| to_version(&version, can_read, is_secret)),
            children: if can_read { children } else { Vec::new() },
            child_count: if can_read { child_count } else { 0 },
            writes_since,
            earlier: find_start(&backups, &chains, earlier).map(|_| earlier),
            series,
            backup_at: stored.backup.at,
            next_segment_s: self
                .shipping_chain(&backups, &chains)
                .filter(|chain| {
                    chain.covered_until.floor_to_second() <= at || query.at.trim().is_empty()
                })
                .map(|chain| self.next_segment_s(chain)),
            can_export: is_admin,
            can_import: is_admin && cx.rights().may_at(Verb::ZnodeWrite, name, &path),
            comparison,
            path,
            read_at: self.clock.now(),
        })
    }

    /// Streams a subtree as it was, in the format of an export. Leaves out ephemeral znodes and
    /// ZooKeeper's own.
    ///
    /// The stream ends with an error if the client hasn't read it within `backup.max_minutes`.
    pub async fn export_past_znodes(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        query: &PastQuery,
    ) -> Result<Download> {
        cx.authorize(Verb::Admin, name)?;
        let root = parse_path(&query.path)?;
        let backups = self.visible_exact_backups(&cx.rights(), name).await?;
        let (stored, at) = self.find_requested_point(name, &backups, &query.at).await?;
        let open = self.opener(&stored).await?;
        let permit = self.cache.exports.acquire(cx.account()).await?;
        self.audit_backup_read(cx, name, json!({ "backup": at.rfc3339(), "path": root })).await?;
        let subtree = root.clone();
        let (mut content, work) = blocking::pipe(Size::up_to(u32::MAX), move |runtime, target| {
            let _permit = permit;
            let keeps = |path: &str| {
                subtree.contains_str(path) && path.split('/').nth(1) != Some("zookeeper")
            };
            let mut lines = ExportLines::default();
            open(&runtime).walk(keeps, |path, znode| {
                match to_record(path, znode)?.and_then(|record| lines.push(record)) {
                    Some(line) => target.write_all(line.as_bytes()),
                    None => Ok(()),
                }
            })?;
            Ok(target.write_all(lines.finish().unwrap_or_default().as_bytes())?)
        });
        let ensemble = name.clone();
        let deadline = self.config.backup.time_limit();
        let export = async move {
            let result = timeout(deadline, work)
                .await
                .unwrap_or_else(|elapsed| Err(io::Error::from(elapsed).into()));
            result.inspect_err(
                |error| warn!(%ensemble, %error, "could not export from an exact backup"),
            )
        };
        let task = tokio::spawn(export.in_current_span());
        // Until something is sent, a failure can still become an error response.
        let first = match in_time(async { Ok(content.try_next().await) }).await? {
            Ok(Some(first)) => first,
            Ok(None) => {
                return Err(Error::new(
                    AppError::NoZnode { path: root },
                    "could not find the znode in the backup",
                ));
            }
            Err(error) => {
                let result = task.await.map_err(|error| {
                    Error::internal("could not export from an exact backup").with_source(error)
                })?;
                return Err(read_error(result.err().unwrap_or(error.into())));
            }
        };
        let name = format!(
            "{}-{}.jsonl",
            name.name,
            at.floor_to_second().rfc3339().replace([':', '-'], "")
        );
        Ok(Download {
            name,
            bytes: None,
            content: stream::iter([Ok(first)]).chain(content).boxed(),
        })
    }

    /// Fills `file` with its znodes as they were at a time or a zxid. The caller has authorized and
    /// audited the read.
    pub(in crate::backups) async fn read_exact_znodes(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        query: &BringBackQuery,
        mut file: SubtreeFile,
    ) -> Result<SubtreeFile> {
        let backups = self.visible_exact_backups(&cx.rights(), name).await?;
        let stored = match Zxid::parse_hex(&query.at.to_ascii_lowercase()) {
            Some(zxid) => {
                let of = parse_time("backup", &query.backup)?.map(Timestamp::from);
                self.find_zxid(name, &backups, zxid, of).await?
            }
            None => {
                let (stored, _) = self.find_requested_point(name, &backups, &query.at).await?;
                stored
            }
        };
        let open = self.opener(&stored).await?;
        let permit = self.acquire_read(cx).await?;
        let read = blocking::run(move |runtime| {
            let _permit = permit;
            let selection = file.selection.clone();
            let walked = open(&runtime).walk(
                |path: &str| selection.contains(path),
                |path, znode| {
                    if let Some(record) = to_record(path, znode)? {
                        file.push(&record);
                    }
                    if file.is_too_large() {
                        Err(io::ErrorKind::FileTooLarge.into())
                    } else {
                        Ok(())
                    }
                },
            );
            if file.is_too_large() { Ok(file) } else { walked.map(|_| file) }
        });
        read.await.map_err(read_error)
    }

    /// Also returns the time that names the point.
    pub(super) async fn find_requested_point(
        &self,
        name: &EnsembleName,
        backups: &[ExactBackup],
        at: &str,
    ) -> Result<(StoredPoint, Timestamp)> {
        let at = match parse_time("at", at)? {
            Some(at) => at.into(),
            None => self.latest_time(name, backups).await?,
        };
        Ok((self.find_point(name, backups, at).await?, at))
    }

    /// Returns the transaction that created the live znode, if there is one. Fails if the ensemble
    /// or the znode's ACL refuses the caller.
    async fn live_czxid(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        path: &ZnodePath,
    ) -> Result<Option<Zxid>> {
        match self.znodes.require_session(cx, name, path).await?.data_and_stat(path).await {
            Ok((_, stat)) => Ok(Some(stat.czxid)),
            Err(ReadError::NoNode) => Ok(None),
            Err(error) => Err(ZnodeAccessError::from(error).into_error(name, path)),
        }
    }

    /// Like [`Self::live_czxid`], but returns `None` for a failure too.
    pub(super) async fn try_live_czxid(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        path: &ZnodePath,
    ) -> Option<Zxid> {
        let read = timeout(LIVE_READ_TIMEOUT, self.live_czxid(cx, name, path))
            .await
            .ok_or_debug("could not read a live znode in time")?;
        read.ok_or_debug("could not read a live znode")?
    }

    pub(in crate::backups) async fn acquire_read(
        &self,
        cx: &RequestContext,
    ) -> Result<[OwnedSemaphorePermit; 2]> {
        let cache = &self.cache.exact;
        slots::acquire(&cache.reads, &cache.readers, cx.account()).await
    }
}

pub(in crate::backups) async fn in_time<T>(read: impl Future<Output = Result<T>>) -> Result<T> {
    timeout(READ_TIMEOUT, read).await.map_err(|_| blocked(BackupBlocker::ReadTooSlow))?
}

fn to_version(version: &Version, can_read: bool, is_secret: bool) -> PastVersion {
    let acl = if can_read { version.acl.clone() } else { StoredAcl::default() };
    PastVersion {
        data: if can_read && !is_secret { to_data(&version.data) } else { PastData::Hidden },
        acl: acl.entries().take(MAX_ACL_ENTRIES).map(format_entry).collect(),
        more_acl: acl.entries().skip(MAX_ACL_ENTRIES).count() as u64,
    }
}

fn format_entry(entry: Acl) -> String {
    let mut entry = entry.masked();
    if let Some((end, _)) = entry.id.char_indices().nth(MAX_ACL_ID_CHARS) {
        entry.id.replace_range(end.., "…");
    }
    entry.to_string()
}

fn to_data(excerpt: &Excerpt) -> PastData {
    let Some(bytes) = excerpt.bytes else { return PastData::Null };
    // The excerpt may end within a character.
    let max_cut = if excerpt.start.len() < bytes { 3 } else { 0 };
    let text = (0..=max_cut).find_map(|cut| {
        let end = excerpt.start.len().checked_sub(cut)?;
        as_text(&excerpt.start[..end])
    });
    match text {
        Some(text) => PastData::Text { start: text.to_owned(), bytes: bytes as u64 },
        None => PastData::Binary {
            hex: hex::encode(&excerpt.start[..excerpt.start.len().min(MAX_HEX_BYTES)]),
            bytes: bytes as u64,
        },
    }
}

fn to_record(path: &str, znode: Znode) -> io::Result<Option<Record>> {
    if let Lifetime::Ephemeral(_) = znode.stat.lifetime {
        return Ok(None);
    }
    let path = ZnodePath::parse(path).map_err(|_| io::Error::other("a path can't be exported"))?;
    // An import would open a record without an ACL to everyone.
    let acl: Vec<Acl> = znode.acl.unwrap_or_default().entries().collect();
    if acl.is_empty() {
        return Err(io::Error::other("a znode has no ACL"));
    }
    let sequence = znode.stat.created_children.try_into().unwrap_or(0);
    let version = kept_version(&path, znode.data.as_deref(), znode.stat.version);
    Ok(Some(Record {
        path,
        data: znode.data,
        may_be_null: false,
        keeps_data: false,
        acl,
        sequence,
        version,
    }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn excerpt_that_ends_within_a_character_is_text() {
        let excerpt = |start: &[u8], bytes| to_data(&Excerpt { start: start.into(), bytes });
        assert_eq!(
            excerpt(&"a订".as_bytes()[..3], Some(9)),
            PastData::Text { start: "a".into(), bytes: 9 }
        );
        assert_eq!(
            excerpt(&[b'a', 0xff], Some(2)),
            PastData::Binary { hex: "61ff".into(), bytes: 2 }
        );
        assert_eq!(excerpt(&[], None), PastData::Null);
    }
}
