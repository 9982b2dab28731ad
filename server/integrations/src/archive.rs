//! Where the files of backups are kept: in a folder, or in a bucket. A file has its name only once it is whole.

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

/// The bytes of a file as they come.
pub type Content<'a> = BoxStream<'a, io::Result<Bytes>>;

/// Files by keys like `cluster/namespace/name/file`. It displays as the place where they are.
#[async_trait]
pub trait Archive: Display + Send + Sync {
    /// Writes a file. Where the content ends with an error there is none.
    async fn put(&self, key: &str, content: Content<'_>) -> io::Result<()>;

    /// Reads one.
    async fn get(&self, key: &str) -> io::Result<Content<'static>>;

    /// Removes one, if it is there.
    async fn remove(&self, key: &str) -> io::Result<()>;

    /// Tries all three.
    async fn check(&self) -> io::Result<()> {
        let key = format!("check-{}", Uuid::now_v7());
        self.put(&key, stream::iter([Ok(Bytes::from_static(b"check"))]).boxed()).await?;
        let read = async { self.get(&key).await?.try_next().await }.await;
        self.remove(&key).await.and(read.map(drop))
    }
}

/// The one that is configured, if any.
pub fn of(config: &BackupConfig) -> io::Result<Option<Box<dyn Archive>>> {
    let provider = config.s3.clone().map(Provider::S3).or_else(|| config.gcs.clone().map(Provider::Gcs));
    Ok(match (provider.or_else(|| config.azure.clone().map(Provider::Azure)), &config.folder) {
        (Some(provider), _) => Some(Box::new(Bucket::new(provider)?)),
        (None, Some(folder)) => Some(Box::new(folder::Folder(folder.clone()))),
        (None, None) => None,
    })
}
