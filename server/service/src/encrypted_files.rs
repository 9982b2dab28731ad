//! Writes and opens portable backups and undo data in the archive. With a key, they are encrypted
//! like exact backups.

use std::{
    io::{self, Write},
    mem,
};

use bytes::Bytes;
use futures::{AsyncRead, AsyncReadExt, StreamExt, TryStreamExt, stream};
use menagerie_backup::{ChunkDecryptor, Encryptor, Error as FileError, Keys};
use menagerie_core::{
    config::ExactBackupConfig,
    error::{Error, Result},
};
use menagerie_integrations::archive::{Archive, Content};
use menagerie_model::{backups::BackupBlocker, error::AppError};
use secrecy::ExposeSecret;
use tokio::task::spawn_blocking;

type Source = Box<dyn AsyncRead + Send + Unpin>;

/// Reads the configured secrets.
pub fn read_keys(config: &ExactBackupConfig) -> Result<Keys> {
    let failed = || Error::internal("could not read `backup.exact.key`");
    let Some(text) = config.read_key().map_err(|error| failed().with_source(error))? else {
        return Ok(Keys::default());
    };
    Keys::parse(text.expose_secret())
        .map_err(|problem| failed().with_source(format!("it {problem}")))
}

/// Reads the keys anew, so that they rotate without a restart.
pub(crate) async fn current_keys(config: &ExactBackupConfig) -> Result<Keys> {
    let config = config.clone();
    spawn_blocking(move || read_keys(&config))
        .await
        .map_err(|error| Error::internal("could not read the keys").with_source(error))?
}

#[derive(Clone, Copy)]
pub(crate) struct EncryptedFiles<'a> {
    pub archive: &'a dyn Archive,
    pub config: &'a ExactBackupConfig,
}

impl EncryptedFiles<'_> {
    /// Stores a file. Stores nothing if a configured key can't be read.
    pub async fn put(&self, key: &str, content: Content<'_>) -> Result<()> {
        let keys = current_keys(self.config).await?;
        let content = encrypt(content, &keys).map_err(unwritable)?;
        self.archive.put(key, content).await.map_err(unwritable)
    }

    /// Returns a file's plain content. The caller says whether it is encrypted, so that a plain
    /// file can't be put in its place.
    pub async fn open(&self, key: &str, is_encrypted: bool) -> Result<Content<'static>> {
        let content = self.archive.get(key).await.map_err(unreadable)?;
        if !is_encrypted {
            return Ok(content);
        }
        let mut source: Source = Box::new(content.into_async_read());
        let mut header = [0; ChunkDecryptor::HEADER_BYTES];
        source.read_exact(&mut header).await.map_err(unreadable)?;
        match ChunkDecryptor::new(&header, &current_keys(self.config).await?) {
            Ok(decryptor) => Ok(decrypt(source, decryptor)),
            Err(FileError::UnknownKey) => Err(Error::new(
                AppError::BackupBlocked { blocker: BackupBlocker::UnknownKey },
                "could not find the key of a file",
            )),
            Err(error) => Err(unreadable(io::Error::other(error))),
        }
    }
}

pub fn unreadable(error: io::Error) -> Error {
    Error::new(
        AppError::BackupBlocked { blocker: BackupBlocker::Unreadable },
        "could not read the backup's file",
    )
    .with_source(error)
}

fn unwritable(error: io::Error) -> Error {
    Error::internal("could not write to the backup store").with_source(error)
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
