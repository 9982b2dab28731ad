//! Stores lists of any length in compressed parts: in the backup store if it may hold the
//! ensemble's data, and otherwise in Postgres.

use std::{
    io::{self, Read, Write},
    mem,
    time::Duration,
};

use bytes::Bytes;
use futures::{
    FutureExt, StreamExt, TryStreamExt,
    future::{BoxFuture, ready},
    stream,
};
use lz4_flex::frame::{BlockSize, FrameDecoder, FrameEncoder, FrameInfo};
use menagerie_core::error::{Error, LogError, Result};
use menagerie_model::{
    EnsembleName,
    error::AppError,
    znodes::{ZnodePath, change::ZnodeBlocker},
};
use menagerie_store::{Leaseholder, PartId, PartKind, StoredPart, UnusedPart};
use serde::{Serialize, de::DeserializeOwned};
use tokio::{task::spawn_blocking, time::timeout};
use uuid::Uuid;

use crate::{
    boxed,
    encrypted_files::EncryptedFiles,
    znodes::{ZnodeService, change::blocked},
};

/// A part ends after this many items or bytes.
const PART_ITEMS: usize = 5_000;
const PART_BYTES: usize = 2 << 20;
/// A scan for backups passes over names that begin with a dot.
const FOLDER: &str = ".znodes";
const STORE_CHECK_TIMEOUT: Duration = Duration::from_secs(10);
const MAX_SWEPT_PARTS: u32 = 2_000;

/// The result of work on another thread, which goes on while nobody waits for it.
pub type Underway<T> = BoxFuture<'static, Result<T>>;

/// The spool that is being written.
#[derive(Clone, Copy)]
pub struct Target<'a> {
    pub service: &'a ZnodeService,
    pub spool: Uuid,
    pub uses_store: bool,
    pub lease: Option<&'a Leaseholder>,
}

/// Collects the items of one list, and stores them part by part.
pub struct PartWriter<'a, T> {
    target: Target<'a>,
    kind: PartKind,
    /// The number of the next part.
    pub parts: u32,
    items: Vec<T>,
    bytes: usize,
    /// A secret znode whose data is among the items.
    secret: Option<ZnodePath>,
    /// The previous part, which is encoded while this one fills.
    packing: Option<Underway<Vec<u8>>>,
}

impl<'a, T: Serialize + Send + Sync + 'static> PartWriter<'a, T> {
    pub const fn new(target: Target<'a>, kind: PartKind) -> Self {
        Self { target, kind, parts: 0, items: Vec::new(), bytes: 0, secret: None, packing: None }
    }

    pub fn push(&mut self, item: T, bytes: usize) {
        self.items.push(item);
        self.bytes += bytes;
    }

    /// Keeps the present part out of the backup store, and encrypts it.
    pub fn mark_secret(&mut self, path: &ZnodePath) {
        self.secret.get_or_insert_with(|| path.clone());
    }

    pub async fn flush_if_full(&mut self) -> Result<()> {
        if self.items.len() >= PART_ITEMS || self.bytes >= PART_BYTES {
            self.end_part().await
        } else {
            Ok(())
        }
    }

    /// Ends the present part, and waits until all parts are stored.
    pub async fn flush(&mut self) -> Result<()> {
        self.end_part().await?;
        self.store_previous().await
    }

    async fn end_part(&mut self) -> Result<()> {
        if self.items.is_empty() {
            return Ok(());
        }
        self.store_previous().await?;
        let items = mem::take(&mut self.items);
        match self.secret.take() {
            Some(path) => self.target.put_secret(self.kind, self.parts, &items, &path).await?,
            None => self.packing = Some(in_background(move || pack(&items))),
        }
        self.bytes = 0;
        self.parts += 1;
        Ok(())
    }

    async fn store_previous(&mut self) -> Result<()> {
        let Some(packing) = self.packing.take() else { return Ok(()) };
        self.target.put(self.kind, self.parts - 1, packing.await?).await
    }
}

impl Target<'_> {
    /// Stores a part that has the data of the secret znode at `path`.
    async fn put_secret(
        &self,
        kind: PartKind,
        number: u32,
        items: &(impl Serialize + Sync),
        path: &ZnodePath,
    ) -> Result<()> {
        let cipher = self.service.access.credentials().cipher();
        let cipher = cipher.ok_or_else(|| blocked(path, ZnodeBlocker::SecretNeedsKey))?;
        let content = Some(cipher.encrypt(items).into_bytes());
        let id = PartId { spool: self.spool, kind, number };
        self.save(id, &StoredPart { content, file: None, is_encrypted: true }).await
    }

    /// Stores a part that [`pack`] has encoded.
    pub async fn put(&self, kind: PartKind, number: u32, content: Vec<u8>) -> Result<()> {
        let id = PartId { spool: self.spool, kind, number };
        let Some(files) = self.service.files().filter(|_| self.uses_store) else {
            return self
                .save(id, &StoredPart { content: Some(content), file: None, is_encrypted: false })
                .await;
        };
        // The row comes first, so that the sweep knows every file. The name is new, so that an
        // engine which has lost its lease overwrites nothing.
        let key = format!("{FOLDER}/{}/{}", self.spool, Uuid::now_v7());
        let is_encrypted = files.config.has_key();
        self.save(id, &StoredPart { content: None, file: Some(key.clone()), is_encrypted }).await?;
        files
            .put(&key, stream::iter([Ok(Bytes::from(content))]).boxed())
            .await
            .map_err(store_unavailable)
    }

    async fn save(&self, id: PartId, part: &StoredPart) -> Result<()> {
        if self.service.store.save_part(id, part, self.lease).await? {
            Ok(())
        } else {
            Err(lease_lost())
        }
    }

    pub async fn save_state(&self, state: &(impl Serialize + Sync)) -> Result<()> {
        let (state, now) = (serde_json::json!(state), self.service.clock.now());
        if self.service.store.save_spool_state(self.spool, &state, self.lease, now).await? {
            Ok(())
        } else {
            Err(lease_lost())
        }
    }
}

impl ZnodeService {
    /// Returns whether there is a backup store that may hold this ensemble's data.
    pub(in crate::znodes) fn may_use_store(&self, name: &EnsembleName) -> bool {
        let is_allowed = |name: &EnsembleName| {
            self.config.backup.allow_modes.iter().any(|scope| scope.covers(name))
        };
        self.archive.is_some()
            && is_allowed(name)
            && self.lookup.tenant_of(name).is_none_or(|tenant| is_allowed(&tenant.host))
    }

    /// Returns whether the backup store takes a file now.
    pub(super) async fn is_store_working(&self) -> bool {
        let Some(archive) = &self.archive else { return false };
        let checked = timeout(STORE_CHECK_TIMEOUT, archive.check())
            .await
            .unwrap_or_else(|elapsed| Err(elapsed.into()));
        checked.ok_or_warn("could not use the backup store, so Postgres holds the undo").is_some()
    }

    fn files(&self) -> Option<EncryptedFiles<'_>> {
        Some(EncryptedFiles {
            archive: self.archive.as_deref()?,
            config: &self.config.backup.exact,
        })
    }

    /// Returns `None` if there is no such part.
    pub(super) async fn find_part<T: DeserializeOwned + Send + 'static>(
        &self,
        id: PartId,
    ) -> Result<Option<Underway<T>>> {
        let Some(StoredPart { content, file, is_encrypted }) = self.store.find_part(id).await?
        else {
            return Ok(None);
        };
        let content = match (content, file) {
            (Some(content), _) if is_encrypted => {
                let cipher = self.access.credentials().cipher().zip(str::from_utf8(&content).ok());
                let items = cipher.and_then(|(cipher, text)| cipher.decrypt(text));
                return Ok(Some(ready(items.ok_or_else(unreadable)).boxed()));
            }
            (Some(content), _) => content,
            (None, file) => {
                let (files, key) = self.files().zip(file).ok_or_else(unreadable)?;
                let chunks = files
                    .open(&key, is_encrypted)
                    .await
                    .map_err(store_unavailable)?
                    .map_ok(Vec::from)
                    .try_concat()
                    .await;
                chunks.map_err(store_unavailable)?
            }
        };
        Ok(Some(in_background(move || unpack(&content))))
    }

    /// Fetches a part, and begins to decode it.
    pub(super) async fn fetch_part<T: DeserializeOwned + Send + 'static>(
        &self,
        spool: Uuid,
        kind: PartKind,
        number: u32,
    ) -> Result<Underway<Vec<T>>> {
        self.find_part(PartId { spool, kind, number }).await?.ok_or_else(unreadable)
    }

    pub(super) async fn read_part<T: DeserializeOwned + Send + 'static>(
        &self,
        spool: Uuid,
        kind: PartKind,
        number: u32,
    ) -> Result<Vec<T>> {
        self.fetch_part(spool, kind, number).await?.await
    }

    pub(super) async fn remove_part(&self, part: &UnusedPart) -> Result<()> {
        if let Some((key, archive)) = part.file.as_ref().zip(self.archive.as_ref()) {
            let removed = archive.remove(key).await;
            removed.map_err(|error| {
                Error::internal(format!("could not remove {key}")).with_source(error)
            })?;
        }
        Ok(self.store.delete_part(part).await?)
    }

    /// Removes expired uploads, the writes of jobs that have ended, and old undo data.
    #[boxed]
    pub async fn sweep_spools(&self) -> Result<()> {
        for part in self.store.sweep_spools(self.clock.now(), MAX_SWEPT_PARTS).await? {
            self.remove_part(&part)
                .await
                .ok_or_debug("could not remove a part of a change to znodes");
        }
        Ok(())
    }
}

fn in_background<T: Send + 'static>(
    work: impl FnOnce() -> Result<T> + Send + 'static,
) -> Underway<T> {
    let to_error = |error| Error::internal("could not convert stored znodes").with_source(error);
    spawn_blocking(work).map(move |joined| joined.map_err(to_error)?).boxed()
}

/// Returns JSON in an LZ4 frame with a checksum.
pub fn pack(items: &impl Serialize) -> Result<Vec<u8>> {
    let encode = || -> io::Result<Vec<u8>> {
        let format = FrameInfo::new().block_size(BlockSize::Max256KB).content_checksum(true);
        let mut encoder = FrameEncoder::with_frame_info(format, Vec::new());
        encoder.write_all(&serde_json::to_vec(items)?)?;
        Ok(encoder.finish()?)
    };
    encode().map_err(|error| Error::internal("could not encode znodes").with_source(error))
}

fn unpack<T: DeserializeOwned>(content: &[u8]) -> Result<T> {
    let mut json = Vec::new();
    FrameDecoder::new(content)
        .read_to_end(&mut json)
        .map_err(|error| unreadable().with_source(error))?;
    // The parser's message could quote the data of a znode.
    serde_json::from_slice(&json).map_err(|_| unreadable())
}

pub fn unreadable() -> Error {
    Error::internal("could not read the stored data of a change to znodes")
}

fn store_unavailable(error: impl std::error::Error + Send + Sync + 'static) -> Error {
    Error::new(AppError::BackupStoreUnavailable, "could not use the backup store")
        .with_source(error)
}

pub fn lease_lost() -> Error {
    Error::new(AppError::CannotRecord, "could not save a change to znodes: its lease is lost")
}
