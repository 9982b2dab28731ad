//! Files in a folder that replicas share.

use std::{
    fmt, io,
    path::{Path, PathBuf},
    time::Duration,
};

use async_trait::async_trait;
use futures::{StreamExt, TryStreamExt};
use tokio::{
    fs::{self, File},
    io::AsyncWriteExt,
};
use tokio_util::io::ReaderStream;

use super::{Archive, Content, Listing};

/// The name prefix of files that are still being written.
const TEMP_PREFIX: &str = ".menagerie-part";
const ABANDONED_AFTER: Duration = Duration::from_secs(3_600);
const READ_CHUNK_BYTES: usize = 64 << 10;

pub struct Folder(pub PathBuf);

#[async_trait]
impl Archive for Folder {
    async fn put(&self, key: &str, mut content: Content<'_>) -> io::Result<()> {
        let path = self.0.join(key);
        let folder = path.parent().unwrap_or(&self.0);
        fs::create_dir_all(folder).await?;
        remove_abandoned(folder).await?;
        let (file, temp_path) =
            tempfile::NamedTempFile::with_prefix_in(TEMP_PREFIX, folder)?.into_parts();
        let mut file = File::from_std(file);
        while let Some(bytes) = content.try_next().await? {
            file.write_all(&bytes).await?;
        }
        // Only `flush` reports a failure of the last write.
        file.flush().await?;
        file.sync_all().await?;
        temp_path.persist(&path)?;
        File::open(folder).await?.sync_all().await
    }

    async fn get(&self, key: &str) -> io::Result<Content<'static>> {
        Ok(ReaderStream::with_capacity(File::open(self.0.join(key)).await?, READ_CHUNK_BYTES)
            .boxed())
    }

    async fn remove(&self, key: &str) -> io::Result<()> {
        match fs::remove_file(self.0.join(key)).await {
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
            removed => removed,
        }
    }

    async fn list(&self, key: &str) -> io::Result<Listing> {
        let mut listing = Listing::default();
        let mut entries = match fs::read_dir(self.0.join(key)).await {
            Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(listing),
            entries => entries?,
        };
        while let Some(entry) = entries.next_entry().await? {
            let name = entry.file_name().to_string_lossy().into_owned();
            match fs::metadata(entry.path()).await {
                Ok(metadata) if metadata.is_dir() => listing.folders.push(name),
                Ok(metadata) => listing.files.push((name, metadata.len())),
                // A temporary file has got its name, or retention has removed one.
                Err(error) if error.kind() == io::ErrorKind::NotFound => {}
                Err(error) => return Err(error),
            }
        }
        Ok(listing)
    }
}

/// Removes temporary files left by a replica that was killed.
async fn remove_abandoned(folder: &Path) -> io::Result<()> {
    let mut entries = fs::read_dir(folder).await?;
    while let Some(entry) = entries.next_entry().await? {
        if entry.file_name().to_string_lossy().starts_with(TEMP_PREFIX)
            && entry.metadata().await?.modified()?.elapsed().is_ok_and(|age| age > ABANDONED_AFTER)
        {
            fs::remove_file(entry.path()).await?;
        }
    }
    Ok(())
}

impl fmt::Display for Folder {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.display().fmt(f)
    }
}
