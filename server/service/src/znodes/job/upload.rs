//! Keeps the znodes of a file or a backup until they are imported, so that any replica can preview
//! and import them, as often as it takes.

use std::io::{self, Read};

use bytes::Bytes;
use futures::{
    StreamExt, TryStreamExt,
    stream::{self, BoxStream},
};
use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
    import_file::{self, Limits},
};
use menagerie_model::{
    EnsembleName, Verb,
    error::AppError,
    form_field::{Field, FieldError},
    requests::direct_change::common_ancestor,
    timestamp::DAY,
    znodes::{
        ZnodePath,
        change::{ImportFileError, ZnodeInputError},
        cmp_walk_order,
    },
};
use menagerie_store::{PartKind, Spool};
use serde::{Deserialize, Serialize};
use tokio::{
    io::AsyncWriteExt,
    sync::{Semaphore, mpsc},
    task::spawn_blocking,
};
use tokio_util::io::SyncIoBridge;
use uuid::Uuid;

use super::{
    change::{BATCH_BYTES, BATCH_ZNODES},
    spool::{PartWriter, Target},
};
use crate::{
    boxed,
    znodes::{Record, ZnodeService, invalid},
};

/// The limits on an upload, unpacked.
const MAX_BYTES_IN_STORE: u64 = 100_000_000_000;
const MAX_BYTES_IN_DATABASE: u64 = 4_000_000_000;
const KEPT_PER_ACCOUNT: u32 = 8;
const PIPE_BYTES: usize = 256 << 10;

/// Each upload takes a thread and a few parts of memory. Further ones wait.
static UPLOADS: Semaphore = Semaphore::const_new(16);

/// Znodes that wait to be imported. Only the account that has uploaded them can use them.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Upload {
    pub id: Uuid,
    pub znodes: u64,
    /// The first paths of the file that were left out.
    pub skipped: Vec<String>,
    pub first: ZnodePath,
    /// The deepest znode whose subtree has all of them.
    pub(in crate::znodes) top: ZnodePath,
    pub(in crate::znodes) origin: Origin,
    pub(super) parts: u32,
    /// Whether each path follows the one before in the order of an export.
    #[serde(default)]
    pub(super) is_in_walk_order: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Origin {
    File,
    Backup,
}

impl ZnodeService {
    /// Returns the size of the largest file that can be uploaded, unpacked.
    pub(in crate::znodes) fn max_upload_bytes(&self, name: &EnsembleName) -> u64 {
        if self.may_use_store(name) { MAX_BYTES_IN_STORE } else { MAX_BYTES_IN_DATABASE }
    }

    /// Checks a file of any supported kind while it arrives, and stores its znodes for a day. `to`
    /// is where they are meant to go, if that is known, and decides which of them are secret.
    #[boxed]
    pub async fn upload_file(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        mut content: BoxStream<'_, Result<Bytes>>,
        to: Option<ZnodePath>,
    ) -> Result<Upload> {
        cx.authorize(Verb::ZnodeWrite, name)?;
        let limits = Limits::new(self.max_upload_bytes(name));
        let _permit = UPLOADS.acquire().await;
        let (mut pipe, source) = tokio::io::duplex(PIPE_BYTES);
        let (sender, mut receiver) = mpsc::channel(1);
        let source = SyncIoBridge::new(source);
        let parser = spawn_blocking(move || parse_file(source, limits, &sender));
        let receive = async move {
            while let Some(chunk) = content.try_next().await? {
                // The parser has stopped, and tells why.
                if pipe.write_all(&chunk).await.is_err() {
                    break;
                }
            }
            Ok(())
        };
        let mut skipped = Vec::new();
        let end = async {
            let parsed = parser
                .await
                .map_err(|error| Error::internal("could not read a file").with_source(error))?;
            skipped = parsed.map_err(invalid_file)?;
            Ok(Vec::new())
        };
        // A file that breaks off must not look complete, so its end comes only after all of it.
        let records = stream::select(
            stream::poll_fn(|task| receiver.poll_recv(task)).map(Ok).chain(stream::once(end)),
            stream::once(receive).map_ok(|()| Vec::new()),
        );
        let mut upload =
            self.store_records(cx, name, records.boxed(), Origin::File, to.as_ref()).await?;
        if !skipped.is_empty() {
            upload.skipped = skipped;
            self.upload_target(name, upload.id).save_state(&upload).await?;
        }
        Ok(upload)
    }

    /// Stores records as an upload. Fails if there are none.
    pub(crate) async fn store_records(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        records: BoxStream<'_, Result<Vec<Record>>>,
        origin: Origin,
        to: Option<&ZnodePath>,
    ) -> Result<Upload> {
        cx.authorize(Verb::ZnodeWrite, name)?;
        let now = self.clock.now();
        let spool = Spool {
            id: Uuid::now_v7(),
            ensemble_uid: self.lookup.status_of(name)?.uid.clone(),
            account: cx.account(),
            source: None,
            selection: None,
            state: serde_json::Value::Null,
            expires_at: Some(now.plus_ms(DAY)),
        };
        self.store.insert_spool(&spool, now).await?;
        self.store.expire_uploads(cx.account(), KEPT_PER_ACCOUNT, now).await?;
        let target = self.upload_target(name, spool.id);
        let stored =
            self.write_records(target, records, origin, to, self.max_upload_bytes(name)).await;
        if stored.is_err() {
            self.store.expire_spool(spool.id, self.clock.now()).await?;
        }
        stored
    }

    async fn write_records(
        &self,
        target: Target<'_>,
        mut records: BoxStream<'_, Result<Vec<Record>>>,
        origin: Origin,
        to: Option<&ZnodePath>,
        max: u64,
    ) -> Result<Upload> {
        let mut parts = PartWriter::new(target, PartKind::Records);
        let mut upload: Option<Upload> = None;
        let mut total_bytes = 0;
        let mut last_path = String::new();
        while let Some(batch) = records.try_next().await? {
            for record in batch {
                let path = &record.path;
                let upload = upload.get_or_insert_with(|| Upload {
                    id: target.spool,
                    znodes: 0,
                    skipped: Vec::new(),
                    first: path.clone(),
                    top: path.clone(),
                    origin,
                    parts: 0,
                    is_in_walk_order: true,
                });
                upload.znodes += 1;
                upload.is_in_walk_order &= cmp_walk_order(&last_path, path.as_str()).is_lt();
                path.as_str().clone_into(&mut last_path);
                if !upload.top.contains(path) {
                    upload.top = common_ancestor(upload.top.clone(), path);
                }
                let destination = to.and_then(|to| path.rebase(&upload.first, to));
                if self.is_secret(path) || destination.is_some_and(|path| self.is_secret(&path)) {
                    parts.mark_secret(path);
                }
                let bytes = record.size();
                total_bytes += bytes as u64;
                if total_bytes > max {
                    return Err(invalid_file(ZnodeInputError::File(ImportFileError::TooLarge {
                        max,
                    })));
                }
                parts.push(record, bytes);
                parts.flush_if_full().await?;
            }
        }
        parts.flush().await?;
        let upload =
            upload.ok_or_else(|| invalid_file(ZnodeInputError::File(ImportFileError::Empty)))?;
        let upload = Upload { parts: parts.parts, ..upload };
        target.save_state(&upload).await?;
        Ok(upload)
    }

    fn upload_target(&self, name: &EnsembleName, spool: Uuid) -> Target<'_> {
        Target { service: self, spool, uses_store: self.may_use_store(name), lease: None }
    }

    /// Returns one of the caller's uploads to this ensemble.
    #[boxed]
    pub async fn get_upload(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        id: &str,
    ) -> Result<Upload> {
        cx.authorize(Verb::ZnodeWrite, name)?;
        let uid = self.lookup.status_of(name)?.uid.clone();
        let spool = match id.parse() {
            Ok(id) => self.store.find_spool(id).await?,
            Err(_) => None,
        };
        let now = self.clock.now();
        let is_usable = |spool: &Spool| {
            spool.account == cx.account()
                && spool.ensemble_uid == uid
                && spool.expires_at > Some(now)
        };
        spool.filter(is_usable).map_or_else(|| Err(expired()), Upload::from_spool)
    }
}

impl Upload {
    pub(super) fn from_spool(spool: Spool) -> Result<Self> {
        spool.expires_at.ok_or_else(expired)?;
        serde_json::from_value(spool.state).map_err(|error| expired().with_source(error))
    }
}

/// Sends the file's znodes in batches, and returns the first paths that it left out.
fn parse_file(
    source: impl Read,
    limits: Limits,
    sender: &mpsc::Sender<Vec<Record>>,
) -> Result<Vec<String>, ZnodeInputError> {
    let file = import_file::read(io::BufReader::with_capacity(PIPE_BYTES, source), limits)?;
    let mut znodes = file.znodes.peekable();
    while znodes.peek().is_some() {
        let (mut batch, mut bytes) = (Vec::new(), 0);
        while batch.len() < BATCH_ZNODES
            && bytes < BATCH_BYTES
            && let Some(znode) = znodes.next()
        {
            let record = Record::from_imported(znode?)?;
            bytes += record.size();
            batch.push(record);
        }
        if sender.blocking_send(batch).is_err() {
            break;
        }
    }
    Ok(file.skipped)
}

pub(super) fn invalid_file(error: ZnodeInputError) -> Error {
    invalid((Field::Data, FieldError::Znode(error)))
}

pub(super) fn expired() -> Error {
    let error = FieldError::Znode(ZnodeInputError::File(ImportFileError::Expired));
    Error::new(AppError::Invalid { field: Field::Data, error }, "could not find an upload")
}
