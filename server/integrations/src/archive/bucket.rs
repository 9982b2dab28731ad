//! Files in S3, Google Cloud Storage or Azure Blob Storage.

use std::{error::Error, fmt, io, iter::successors, sync::Arc, time::Duration};

use async_trait::async_trait;
use futures::{StreamExt, TryStreamExt};
use http_body_util::BodyExt;
use menagerie_core::{
    config::{AzureConfig, GcsConfig, S3Config},
    tls::http_client,
};
use object_store::{
    BackoffConfig, ClientOptions, ObjectStore, ObjectStoreExt, RetryConfig,
    aws::{AmazonS3Builder, Checksum},
    azure::MicrosoftAzureBuilder,
    buffered::BufWriter,
    client::{
        HttpClient, HttpConnector, HttpError, HttpErrorKind, HttpRequest, HttpResponse,
        HttpResponseBody, HttpService,
    },
    gcp::GoogleCloudStorageBuilder,
    path::Path,
};
use reqwest::{Body, Client, redirect::Policy};
use secrecy::ExposeSecret;
use tokio::io::AsyncWriteExt;

use super::{Archive, Content, Listing};

/// S3's minimum part size. All parts but the last have this size, as R2 requires. A smaller file is
/// sent in one request.
const PART_BYTES: usize = 5 << 20;
const PARALLEL_PARTS: usize = 2;
const RETRY: RetryConfig = RetryConfig {
    backoff: BackoffConfig {
        init_backoff: Duration::from_millis(200),
        max_backoff: Duration::from_secs(3),
        base: 3.0,
    },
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

    /// Builds a client for one use, so that rotated secrets take effect. Returns it with the key's
    /// path in the bucket.
    fn open(&self, key: &str) -> io::Result<(Arc<dyn ObjectStore>, Path)> {
        let (store, prefix) = match &self.provider {
            Provider::S3(config) => (self.s3(config)?, &config.prefix),
            Provider::Gcs(config) => (self.gcs(config)?, &config.prefix),
            Provider::Azure(config) => (self.azure(config)?, &config.prefix),
        };
        Ok((
            store,
            Path::parse(format!("{}/{key}", prefix.trim_matches('/'))).map_err(io::Error::other)?,
        ))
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
        if config.sends_checksums().map_err(io::Error::other)? {
            builder = builder.with_checksum_algorithm(Checksum::SHA256);
        }
        if let Some(mut url) = config.url().map_err(io::Error::other)? {
            if config.virtual_hosted {
                let host = format!("{}.{}", config.bucket, url.host_str().unwrap_or_default());
                url.set_host(Some(&host)).map_err(io::Error::other)?;
            }
            builder = builder.with_endpoint(url.as_str().trim_end_matches('/'));
        }
        let builder = builder
            .with_bucket_name(&config.bucket)
            .with_virtual_hosted_style_request(config.virtual_hosted);
        // Several compatible stores lack DeleteObjects.
        let builder = builder
            .with_disable_bulk_delete(true)
            .with_retry(RETRY)
            .with_http_connector(self.transport.clone());
        Ok(Arc::new(builder.build().map_err(io::Error::other)?))
    }

    fn gcs(&self, config: &GcsConfig) -> io::Result<Arc<dyn ObjectStore>> {
        let builder = match &config.service_account_file {
            Some(file) => {
                GoogleCloudStorageBuilder::new().with_service_account_path(file.to_string_lossy())
            }
            None => GoogleCloudStorageBuilder::from_env(),
        };
        let builder = builder
            .with_bucket_name(&config.bucket)
            .with_retry(RETRY)
            .with_http_connector(self.transport.clone());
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
        Ok(Arc::new(
            builder
                .with_retry(RETRY)
                .with_http_connector(self.transport.clone())
                .build()
                .map_err(io::Error::other)?,
        ))
    }
}

#[async_trait]
impl Archive for Bucket {
    async fn put(&self, key: &str, mut content: Content<'_>) -> io::Result<()> {
        let (store, path) = self.open(key)?;
        let mut writer =
            BufWriter::with_capacity(store, path, PART_BYTES).with_max_concurrency(PARALLEL_PARTS);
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
        Ok(store
            .get(&path)
            .await
            .map_err(|error| redact(&error))?
            .into_stream()
            .map_err(|error| redact(&error))
            .boxed())
    }

    async fn remove(&self, key: &str) -> io::Result<()> {
        let (store, path) = self.open(key)?;
        match store.delete(&path).await.map_err(|error| redact(&error)) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
            removed => removed,
        }
    }

    async fn list(&self, key: &str) -> io::Result<Listing> {
        let (store, path) = self.open(key)?;
        let listed =
            store.list_with_delimiter(Some(&path)).await.map_err(|error| redact(&error))?;
        let name = |path: &Path| path.filename().map(str::to_owned);
        Ok(Listing {
            folders: listed.common_prefixes.iter().filter_map(name).collect(),
            files: listed
                .objects
                .iter()
                .filter_map(|object| Some((name(&object.location)?, object.size)))
                .collect(),
        })
    }
}

/// Keeps only the status and the error code, because URLs may be signed and an error body may echo
/// the signed request.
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
        return io::Error::other(format!(
            "the store can't be used: {:.200}",
            root.split('?').next().unwrap_or_default()
        ));
    }
    let is_missing = status.is_some_and(|status| status.starts_with("404"))
        && !matches!(code, Some("NoSuchBucket" | "ContainerNotFound"));
    let kind = if is_missing { io::ErrorKind::NotFound } else { io::ErrorKind::Other };
    let advice = if root.to_ascii_lowercase().contains("content-md5") {
        "; with Object Lock, set backup.s3.checksums"
    } else {
        ""
    };
    io::Error::new(
        kind,
        format!(
            "the store answered {} ({:.60}){advice}",
            status.unwrap_or("an error"),
            code.unwrap_or("no code")
        ),
    )
}

impl fmt::Display for Bucket {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.provider {
            Provider::S3(config) if config.endpoint.is_empty() => {
                write!(f, "bucket {} at Amazon S3", config.bucket)
            }
            Provider::S3(config) => write!(f, "bucket {} at {}", config.bucket, config.endpoint),
            Provider::Gcs(config) => write!(f, "bucket {} at Google Cloud Storage", config.bucket),
            Provider::Azure(config) => {
                write!(f, "container {} of the Azure account {}", config.container, config.account)
            }
        }
    }
}

const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);
const READ_TIMEOUT: Duration = Duration::from_secs(60);

/// The HTTP client of `object_store`.
#[derive(Clone, Debug)]
struct Transport(Client);

impl Transport {
    fn new() -> io::Result<Self> {
        let builder = http_client()
            .connect_timeout(CONNECT_TIMEOUT)
            .read_timeout(READ_TIMEOUT)
            .redirect(Policy::none());
        builder.build().map(Self).map_err(io::Error::other)
    }
}

impl HttpConnector for Transport {
    fn connect(&self, _: &ClientOptions) -> object_store::Result<HttpClient> {
        Ok(HttpClient::new(self.clone()))
    }
}

#[async_trait]
impl HttpService for Transport {
    async fn call(&self, request: HttpRequest) -> Result<HttpResponse, HttpError> {
        let (parts, body) = request.into_parts();
        let request = self
            .0
            .request(parts.method, parts.uri.to_string())
            .headers(parts.headers)
            .body(Body::wrap(body));
        let response = http::Response::from(request.send().await.map_err(classify)?);
        Ok(response.map(|body| HttpResponseBody::new(body.map_err(classify))))
    }
}

/// Maps an error to the kind that decides whether the request is retried.
fn classify(error: reqwest::Error) -> HttpError {
    let kind = match &error {
        error if error.is_connect() => HttpErrorKind::Connect,
        error if error.is_timeout() => HttpErrorKind::Timeout,
        error if error.is_builder() => HttpErrorKind::Unknown,
        _ => HttpErrorKind::Interrupted,
    };
    HttpError::new(kind, error.without_url())
}
