//! Writes and opens portable files in the archive. With a key, they are encrypted like exact
//! backups.

use std::{
    io::{self, Write},
    mem,
};

use bytes::Bytes;
use futures::{AsyncRead, AsyncReadExt, StreamExt, TryStreamExt, stream};
use menagerie_backup::{ChunkDecryptor, Encryptor, Error as FileError, Keys};
use menagerie_core::error::{Error, Result};
use menagerie_integrations::archive::Content;
use menagerie_model::backups::BackupBlocker;
use tokio::task::spawn_blocking;

use super::{BackupService, blocked, file::unreadable, read_keys};

type Source = Box<dyn AsyncRead + Send + Unpin>;

impl BackupService {
    /// Returns whether [`Self::put_file`] encrypts.
    pub(super) fn encrypts_files(&self) -> bool {
        self.config.backup.exact.has_key()
    }

    /// Reads the keys anew, so that they rotate without a restart.
    pub(super) async fn current_keys(&self) -> Result<Keys> {
        let config = self.config.backup.exact.clone();
        spawn_blocking(move || read_keys(&config))
            .await
            .map_err(|error| Error::internal("could not read the keys").with_source(error))?
    }

    /// Stores a file. Stores nothing if a configured key can't be read.
    pub(super) async fn put_file(&self, key: &str, content: Content<'_>) -> Result<()> {
        let keys = self.current_keys().await?;
        let archive = self.archive()?;
        let content = encrypt(content, &keys).map_err(unwritable)?;
        archive.put(key, content).await.map_err(unwritable)
    }

    /// Returns a file's plain content. The caller says whether it is encrypted, so that a plain
    /// file can't be put in its place.
    pub(super) async fn open_file(
        &self,
        key: &str,
        is_encrypted: bool,
    ) -> Result<Content<'static>> {
        let content = self.archive()?.get(key).await.map_err(unreadable)?;
        if !is_encrypted {
            return Ok(content);
        }
        let mut source: Source = Box::new(content.into_async_read());
        let mut header = [0; ChunkDecryptor::HEADER_BYTES];
        source.read_exact(&mut header).await.map_err(unreadable)?;
        match ChunkDecryptor::new(&header, &self.current_keys().await?) {
            Ok(decryptor) => Ok(decrypt(source, decryptor)),
            Err(FileError::UnknownKey) => Err(blocked(BackupBlocker::UnknownKey)),
            Err(error) => Err(unreadable(io::Error::other(error))),
        }
    }
}

fn unwritable(error: io::Error) -> Error {
    Error::internal("could not write the backup").with_source(error)
}

fn encrypt<'a>(content: Content<'a>, keys: &Keys) -> io::Result<Content<'a>> {
    let encryptor = Encryptor::new(Vec::new(), keys)?;
    let chunks = stream::try_unfold(Some((content, encryptor)), |state| async move {
        let Some((mut content, mut encryptor)) = state else { return Ok(None) };
        let Some(plain) = content.try_next().await? else {
            return Ok(Some((Bytes::from(encryptor.finish()?), None)));
        };
        encryptor.write_all(&plain)?;
        Ok(Some((Bytes::from(mem::take(encryptor.get_mut())), Some((content, encryptor)))))
    });
    Ok(chunks.boxed())
}

fn decrypt(source: Source, decryptor: ChunkDecryptor) -> Content<'static> {
    let chunks = stream::try_unfold(Some((source, decryptor)), |state| async move {
        let Some((mut source, mut decryptor)) = state else { return Ok(None) };
        let mut chunk = Vec::with_capacity(ChunkDecryptor::CHUNK_BYTES);
        (&mut source).take(ChunkDecryptor::CHUNK_BYTES as u64).read_to_end(&mut chunk).await?;
        let is_last = decryptor.decrypt(&mut chunk)?;
        let next = if is_last { None } else { Some((source, decryptor)) };
        Ok(Some((Bytes::from(chunk), next)))
    });
    chunks.boxed()
}
