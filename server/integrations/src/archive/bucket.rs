//! Files in S3, Google Cloud Storage or Azure Blob Storage.

mod transport;

use std::{error::Error, fmt, io, iter::successors, sync::Arc, time::Duration};

use async_trait::async_trait;
use futures::{StreamExt, TryStreamExt};
use menagerie_core::config::{AzureConfig, GcsConfig, S3Config};
use object_store::{
    BackoffConfig, ObjectStore, ObjectStoreExt, RetryConfig, aws::AmazonS3Builder, azure::MicrosoftAzureBuilder, buffered::BufWriter,
    client::HttpError, gcp::GoogleCloudStorageBuilder, path::Path,
};
use secrecy::ExposeSecret;
use tokio::io::AsyncWriteExt;

use self::transport::Transport;
use super::{Archive, Content};

/// S3's minimum part size. All parts but the last have this size, as R2 requires. A smaller file is sent in one request.
const PART_BYTES: usize = 5 << 20;
const PARALLEL_PARTS: usize = 2;
const RETRY: RetryConfig = RetryConfig {
    backoff: BackoffConfig { init_backoff: Duration::from_millis(200), max_backoff: Duration::from_secs(3), base: 3.0 },
    max_retries: 5,
    retry_timeout: Duration::from_secs(60),
};
/// The region that stores without regions expect.
const DEFAULT_REGION: &str = "us-east-1";

/// The settings of one kind of store.
pub enum Provider {
    S3(S3Config),
    Gcs(GcsConfig),
    Azure(AzureConfig),
}

pub struct Bucket {
    provider: Provider,
    transport: Transport,
}

impl Bucket {
    pub fn new(provider: Provider) -> io::Result<Self> {
        Ok(Self { provider, transport: Transport::new()? })
    }

    /// Builds a client for one use, so that rotated secrets take effect. Returns it with the key's path in the bucket.
    fn open(&self, key: &str) -> io::Result<(Arc<dyn ObjectStore>, Path)> {
        let (store, prefix) = match &self.provider {
            Provider::S3(config) => (self.s3(config)?, &config.prefix),
            Provider::Gcs(config) => (self.gcs(config)?, &config.prefix),
            Provider::Azure(config) => (self.azure(config)?, &config.prefix),
        };
        Ok((store, Path::parse(format!("{}/{key}", prefix.trim_matches('/'))).map_err(io::Error::other)?))
    }

    fn s3(&self, config: &S3Config) -> io::Result<Arc<dyn ObjectStore>> {
        let mut builder = match config.read_secret().map_err(io::Error::other)? {
            Some(secret) => AmazonS3Builder::new()
                .with_access_key_id(config.access_key_id.trim())
                .with_secret_access_key(secret.expose_secret())
                .with_region(DEFAULT_REGION),
            None => AmazonS3Builder::from_env(),
        };
        if let Some(region) = &config.region {
            builder = builder.with_region(region);
        }
        if let Some(mut url) = config.url().map_err(io::Error::other)? {
            if config.virtual_hosted {
                let host = format!("{}.{}", config.bucket, url.host_str().unwrap_or_default());
                url.set_host(Some(&host)).map_err(io::Error::other)?;
            }
            builder = builder.with_endpoint(url.as_str().trim_end_matches('/'));
        }
        let builder = builder.with_bucket_name(&config.bucket).with_virtual_hosted_style_request(config.virtual_hosted);
        // Several compatible stores lack DeleteObjects.
        let builder = builder.with_disable_bulk_delete(true).with_retry(RETRY).with_http_connector(self.transport.clone());
        Ok(Arc::new(builder.build().map_err(io::Error::other)?))
    }

    fn gcs(&self, config: &GcsConfig) -> io::Result<Arc<dyn ObjectStore>> {
        let builder = match &config.service_account_file {
            Some(file) => GoogleCloudStorageBuilder::new().with_service_account_path(file.to_string_lossy()),
            None => GoogleCloudStorageBuilder::from_env(),
        };
        let builder = builder.with_bucket_name(&config.bucket).with_retry(RETRY).with_http_connector(self.transport.clone());
        Ok(Arc::new(builder.build().map_err(io::Error::other)?))
    }

    fn azure(&self, config: &AzureConfig) -> io::Result<Arc<dyn ObjectStore>> {
        let mut builder = match config.read_key().map_err(io::Error::other)? {
            Some(key) => MicrosoftAzureBuilder::new().with_access_key(key.expose_secret()),
            None => MicrosoftAzureBuilder::from_env(),
        };
        if let Some(url) = config.url().map_err(io::Error::other)? {
            builder = builder.with_endpoint(url.as_str().trim_end_matches('/').to_owned());
        }
        let builder = builder.with_account(&config.account).with_container_name(&config.container);
        Ok(Arc::new(builder.with_retry(RETRY).with_http_connector(self.transport.clone()).build().map_err(io::Error::other)?))
    }
}

#[async_trait]
impl Archive for Bucket {
    async fn put(&self, key: &str, mut content: Content<'_>) -> io::Result<()> {
        let (store, path) = self.open(key)?;
        let mut writer = BufWriter::with_capacity(store, path, PART_BYTES).with_max_concurrency(PARALLEL_PARTS);
        let upload = async {
            while let Some(bytes) = content.try_next().await? {
                writer.put(bytes).await.map_err(|error| redact(&error))?;
            }
            Ok(())
        };
        if let Err(error) = upload.await {
            // The first error is the one to report.
            drop(writer.abort().await);
            return Err(error);
        }
        writer.shutdown().await.map_err(|error| redact(&error))
    }

    async fn get(&self, key: &str) -> io::Result<Content<'static>> {
        let (store, path) = self.open(key)?;
        Ok(store.get(&path).await.map_err(|error| redact(&error))?.into_stream().map_err(|error| redact(&error)).boxed())
    }

    async fn remove(&self, key: &str) -> io::Result<()> {
        let (store, path) = self.open(key)?;
        match store.delete(&path).await.map_err(|error| redact(&error)) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
            removed => removed,
        }
    }
}

/// Keeps only the status and the error code, because URLs may be signed and an error body may echo the signed request.
fn redact(error: &(dyn Error + 'static)) -> io::Error {
    let causes = || successors(Some(error), |&error| error.source());
    let root = causes().last().unwrap_or(error).to_string();
    if causes().any(|cause| cause.is::<HttpError>()) {
        return io::Error::other(format!("the store can't be reached: {root}"));
    }
    // The library's type with the status and the body is private.
    let status = root.split_once("status code: ").and_then(|(_, rest)| rest.split(':').next());
    let code = root.split_once("<Code>").and_then(|(_, rest)| rest.split('<').next());
    if status.is_none() && code.is_none() {
        return io::Error::other(format!("the store can't be used: {:.200}", root.split('?').next().unwrap_or_default()));
    }
    let is_missing = status.is_some_and(|status| status.starts_with("404")) && !matches!(code, Some("NoSuchBucket" | "ContainerNotFound"));
    let kind = if is_missing { io::ErrorKind::NotFound } else { io::ErrorKind::Other };
    io::Error::new(kind, format!("the store answered {} ({:.60})", status.unwrap_or("an error"), code.unwrap_or("no code")))
}

impl fmt::Display for Bucket {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.provider {
            Provider::S3(config) if config.endpoint.is_empty() => write!(f, "bucket {} at Amazon S3", config.bucket),
            Provider::S3(config) => write!(f, "bucket {} at {}", config.bucket, config.endpoint),
            Provider::Gcs(config) => write!(f, "bucket {} at Google Cloud Storage", config.bucket),
            Provider::Azure(config) => write!(f, "container {} of the Azure account {}", config.container, config.account),
        }
    }
}
