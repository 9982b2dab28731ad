//! Reads one znode with its history from exact backups and shipped logs. [`export`] reads a
//! subtree.
//!
//! ZooKeeper's ACLs don't protect its files, so this module applies them. Only the ensemble's
//! administrators see past them, which is audited.

mod export;
mod last_moment;
mod visibility;

use std::time::Duration;

use menagerie_backup::{Excerpt, Past, Version};
use menagerie_core::{
    context::RequestContext,
    error::{LogError, Result},
};
use menagerie_datadir::StoredAcl;
use menagerie_model::{
    EnsembleName, Timestamp, Verb, Zxid,
    backups::{BackupBlocker, exact::ExactBackup, past::ChangeKind},
    ensemble::client::format_session_id,
    znodes::{Acl, ZnodePath},
};
use menagerie_view::backups::past::{PastData, PastPage, PastQuery, PastVersion, PastWrite};
use menagerie_zookeeper::{decode::as_text, znodes::ReadError};
use serde_json::json;
use tokio::{sync::OwnedSemaphorePermit, time::timeout};

use self::visibility::Visibility;
use super::{
    blocking,
    point::{StoredPoint, find_start, find_zxid_start, read_error},
};
use crate::{
    backups::{BackupService, blocked, slots},
    boxed,
    input::time::{bad_parameter, parse_time},
    znodes::{ZnodeAccessError, parse_path},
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
    #[boxed]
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
        let kind = parse_kind(&query.kind)?;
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
            open(&runtime).read_past(&wanted, kind)
        });
        let Past { zxid, znode, children, child_count, writes, complete_from, series, earliest } =
            past.await.map_err(read_error)?;

        let comparison = if query.compare {
            Some(self.compare_past_znodes(cx, name, &PastQuery::new(&path, at)).await?)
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
        let writes_since = complete_from.unwrap_or(stored.backup.cut_at);
        // The oldest millisecond is listed again, because it may have more writes.
        let earlier = if complete_from.is_some() {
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
        let series = if is_admin { series } else { Vec::new() };
        let is_restorable = |zxid: &Zxid| {
            find_zxid_start(&backups, &chains, *zxid, Some(stored.backup.at)).is_ok_and(
                |(start, _)| {
                    start.zxid <= *zxid
                        || earliest.is_some_and(|earliest| zxid.has_reached(earliest))
                },
            )
        };
        let restorable = series.iter().map(|series| series.before).filter(is_restorable).collect();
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
            restorable,
            kind: query.kind.clone(),
            backup_at: stored.backup.at,
            is_upload: stored.backup.is_upload(),
            is_native: self.lookup.status_of(name).is_ok_and(|status| status.is_native()),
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

    /// Also returns the time that names the point.
    pub(super) async fn find_requested_point(
        &self,
        name: &EnsembleName,
        backups: &[ExactBackup],
        at: &str,
    ) -> Result<(StoredPoint, Timestamp)> {
        let at = match parse_time("at", at)? {
            Some(at) => at.into(),
            None if backups.is_empty() => return Err(blocked(BackupBlocker::NoHistory)),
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

fn parse_kind(text: &str) -> Result<Option<ChangeKind>> {
    if text.is_empty() {
        return Ok(None);
    }
    text.parse()
        .map(Some)
        .map_err(|_| bad_parameter("kind", "Expected delete, create, data or acl."))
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
