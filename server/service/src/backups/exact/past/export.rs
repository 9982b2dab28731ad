//! Reads a subtree from exact backups and shipped logs, as an export or to bring it back.

use std::io;

use futures::{StreamExt, TryStreamExt, stream};
use menagerie_backup::{Error as FileError, Point};
use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_datadir::{Lifetime, Znode};
use menagerie_model::{
    EnsembleName, Timestamp, Verb, Zxid,
    error::AppError,
    znodes::{Acl, ZnodePath, versions::kept_version},
};
use menagerie_view::backups::{past::PastQuery, restore::BringBackQuery};
use serde_json::json;
use tokio::sync::mpsc;
use tokio::time::timeout;
use tracing::{Instrument, warn};

use super::in_time;
use crate::{
    backups::{
        BackupService, Download,
        bring_back::{Records, Selection},
        exact::{
            blocking::{self, Size},
            point::read_error,
        },
    },
    boxed,
    input::time::parse_time,
    znodes::{ExportLines, Record, parse_path},
};

/// Each may have a megabyte.
const QUEUED_RECORDS: usize = 16;

impl BackupService {
    /// Streams a subtree as it was, in the format of an export. Leaves out ephemeral znodes and
    /// ZooKeeper's own.
    ///
    /// The stream ends with an error if the client hasn't read it within `backup.max_minutes`.
    #[boxed]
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
            walk(&open(&runtime), keeps, |path, znode| {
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

    /// Streams the selected znodes as they were at a time or a zxid. The caller has authorized and
    /// audited the read.
    pub(in crate::backups) async fn read_exact_znodes(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        query: &BringBackQuery,
        selection: Selection,
    ) -> Result<Records> {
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
        let (sender, mut receiver) = mpsc::channel(QUEUED_RECORDS);
        let read = blocking::run(move |runtime| {
            let _permit = permit;
            let send = |path: &str, znode: Znode| match to_record(path, znode)? {
                Some(record) => sender.blocking_send(record).map_err(io::Error::other),
                None => Ok(()),
            };
            walk(&open(&runtime), |path: &str| selection.contains(path), send)
        });
        // The stream ends only once the read has, so that its failure can't look like the end.
        let records =
            stream::poll_fn(move |task| receiver.poll_recv(task)).map(|record| Ok(vec![record]));
        let end = stream::once(async { read.await.map(|()| Vec::new()).map_err(read_error) });
        Ok(stream::select(records, end).boxed())
    }
}

/// Visits the selected znodes in bounded memory. If the temporary folder is missing or full, it
/// starts again with the changed ones in memory, which may still recover the data.
fn walk(
    point: &Point<'_>,
    keeps: impl Fn(&str) -> bool + Sync,
    mut visit: impl FnMut(&str, Znode) -> io::Result<()> + Send,
) -> Result<(), FileError> {
    let result = point.walk_spilling(&keeps, &mut visit);
    if let Err(FileError::TempFile(error)) = &result {
        warn!(%error, "could not keep the changed znodes of a backup in a temporary file");
        return point.walk(keeps, visit);
    }
    result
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
