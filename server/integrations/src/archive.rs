//! Storage for backup files, in a folder or a bucket. A file only appears under its key once it is
//! complete.

mod bucket;
mod folder;

use std::{fmt::Display, io};

use async_trait::async_trait;
use futures::{
    StreamExt, TryStreamExt,
    stream::{self, BoxStream},
};
use hyper::body::Bytes;
use menagerie_core::config::BackupConfig;
use uuid::Uuid;

use self::bucket::{Bucket, Provider};

/// A file's contents as a stream.
pub type Content<'a> = BoxStream<'a, io::Result<Bytes>>;

/// The names within a folder, in no order.
#[derive(Debug, Default)]
pub struct Listing {
    pub folders: Vec<String>,
    /// Each with its size.
    pub files: Vec<(String, u64)>,
}

/// A file store with keys like `cluster/namespace/name/file`. `Display` shows its location.
#[async_trait]
pub trait Archive: Display + Send + Sync {
    /// Writes a file. If `content` yields an error, no file is created.
    async fn put(&self, key: &str, content: Content<'_>) -> io::Result<()>;

    async fn get(&self, key: &str) -> io::Result<Content<'static>>;

    /// Removes a file if it exists.
    async fn remove(&self, key: &str) -> io::Result<()>;

    /// Lists the folders and files directly below a key, or at the top for an empty one. Only a
    /// scan needs the permission for this.
    async fn list(&self, key: &str) -> io::Result<Listing>;

    /// Tests the store by writing, reading and removing a file.
    async fn check(&self) -> io::Result<()> {
        let key = format!("check-{}", Uuid::now_v7());
        self.put(&key, stream::iter([Ok(Bytes::from_static(b"check"))]).boxed()).await?;
        let read = async { self.get(&key).await?.try_next().await }.await;
        self.remove(&key).await.and(read.map(drop))
    }
}

/// Opens the configured store, if any.
pub fn from_config(config: &BackupConfig) -> io::Result<Option<Box<dyn Archive>>> {
    let provider =
        config.s3.clone().map(Provider::S3).or_else(|| config.gcs.clone().map(Provider::Gcs));
    Ok(match (provider.or_else(|| config.azure.clone().map(Provider::Azure)), &config.folder) {
        (Some(provider), _) => Some(Box::new(Bucket::new(provider)?)),
        (None, Some(folder)) => Some(Box::new(folder::Folder(folder.clone()))),
        (None, None) => None,
    })
}
