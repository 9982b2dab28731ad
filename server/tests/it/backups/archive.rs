//! Storing backup files in a folder and in a real bucket.

use std::{collections::BTreeMap, io, sync::Arc};

use axum::{
    Router,
    extract::DefaultBodyLimit,
    http::{Method, StatusCode, Uri},
};
use futures::{StreamExt, TryStreamExt, stream};
use hyper::body::Bytes;
use menagerie_core::config::{BackupConfig, S3Config};
use menagerie_integrations::archive;
use parking_lot::Mutex;
use tokio::net::TcpListener;

use crate::support::bucket::{SECRET, TestBucket};

#[tokio::test(flavor = "multi_thread")]
async fn put_stores_file_atomically() {
    let bucket = TestBucket::start().await;
    let folder = tempfile::tempdir().unwrap();
    // Large enough for a multipart upload of more than two parts.
    let chunks: Vec<Bytes> = (0..11).map(|n| vec![n; 1 << 20].into()).collect();
    for config in [
        &bucket.config,
        &BackupConfig { folder: Some(folder.path().into()), ..BackupConfig::default() },
    ] {
        let archive = archive::from_config(config).unwrap().unwrap();
        let is_missing = async || {
            archive.get("a/file").await.is_err_and(|error| error.kind() == io::ErrorKind::NotFound)
        };
        let complete = || stream::iter(chunks.clone()).map(Ok);
        let broken = complete().chain(stream::iter([Err(io::Error::other("no member answers"))]));
        assert_eq!(
            archive.put("a/file", broken.boxed()).await.unwrap_err().to_string(),
            "no member answers"
        );
        assert!(is_missing().await, "{archive}");
        archive.put("a/file", complete().boxed()).await.unwrap();
        let downloaded: Vec<Bytes> =
            archive.get("a/file").await.unwrap().try_collect().await.unwrap();
        assert!(downloaded.concat() == chunks.concat(), "{archive}");
        archive.remove("a/file").await.and(archive.remove("a/file").await).unwrap();
        assert!(is_missing().await, "{archive}");
    }
    assert_eq!(
        std::fs::read_dir(folder.path().join("a")).unwrap().count(),
        0,
        "no partial file remains"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn bucket_errors_give_cause_without_signed_url() {
    let bucket = TestBucket::start().await;
    let valid = bucket.config.s3.clone().unwrap();
    let check_error = async |s3| {
        let archive =
            archive::from_config(&BackupConfig { s3: Some(s3), ..BackupConfig::default() })
                .unwrap()
                .unwrap();
        archive.check().await.unwrap_err().to_string()
    };
    let wrong_secret = S3Config { secret_access_key: Some("wrong".into()), ..valid.clone() };
    assert_eq!(
        check_error(wrong_secret).await,
        "the store answered 403 Forbidden (SignatureDoesNotMatch)"
    );
    assert_eq!(
        check_error(S3Config { bucket: "other".into(), ..valid.clone() }).await,
        "the store answered 404 Not Found (NoSuchBucket)"
    );
    drop(bucket);
    assert_eq!(
        check_error(valid).await,
        "the store can't be reached: Connection refused (os error 111)"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn upload_retries_errors_and_sends_equal_parts() {
    let received = Arc::new(Mutex::new(Vec::new()));
    let requests = received.clone();
    // Each request fails once. The namespace is that of Alibaba's OSS.
    let store = async move |method: Method, uri: Uri, body: Bytes| {
        let query = uri.query().unwrap_or_default().to_owned();
        let mut requests = requests.lock();
        let is_repeated = requests.iter().any(|(earlier, _)| *earlier == query);
        requests.push((query.clone(), body.len()));
        let (status, text) = match (method, query.starts_with("uploads"), is_repeated) {
            (Method::POST, false, false) => {
                (StatusCode::OK, "<Error><Code>InternalError</Code></Error>")
            }
            (_, _, false) => {
                (StatusCode::SERVICE_UNAVAILABLE, "<Error><Code>SlowDown</Code></Error>")
            }
            (Method::POST, true, _) => (
                StatusCode::OK,
                r#"<InitiateMultipartUploadResult xmlns="http://doc.oss-cn-hangzhou.aliyuncs.com"><UploadId>1</UploadId></InitiateMultipartUploadResult>"#,
            ),
            (Method::POST, ..) => (
                StatusCode::OK,
                "<CompleteMultipartUploadResult><ETag>a</ETag></CompleteMultipartUploadResult>",
            ),
            _ => (StatusCode::OK, ""),
        };
        (status, [("etag", "a")], text)
    };
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let endpoint = format!("http://{}", listener.local_addr().unwrap());
    tokio::spawn(
        axum::serve(listener, Router::new().fallback(store).layer(DefaultBodyLimit::disable()))
            .into_future(),
    );
    let keys = S3Config {
        access_key_id: "id".into(),
        secret_access_key: Some("secret".into()),
        ..S3Config::default()
    };
    let s3 = S3Config { endpoint, bucket: "backups".into(), ..keys };
    let archive = archive::from_config(&BackupConfig { s3: Some(s3), ..BackupConfig::default() })
        .unwrap()
        .unwrap();

    archive
        .put("file", stream::iter([3, 4, 4].map(|mib| Ok(Bytes::from(vec![0; mib << 20])))).boxed())
        .await
        .unwrap();

    let received = received.lock();
    let parts: BTreeMap<_, _> =
        received.iter().filter(|(query, _)| query.contains("partNumber")).cloned().collect();
    assert_eq!(parts.into_values().collect::<Vec<_>>(), [5 << 20, 5 << 20, 1 << 20]);
    assert_eq!(received.len(), 10, "{received:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn bucket_with_object_lock_gets_checksums() {
    let store = async |method: Method, headers: axum::http::HeaderMap| {
        if method == Method::PUT && !headers.contains_key("x-amz-checksum-sha256") {
            let refusal = "<Error><Code>InvalidRequest</Code><Message>Content-MD5 OR \
                x-amz-checksum- HTTP header is required for Put Object requests with Object Lock \
                parameters</Message></Error>";
            return (StatusCode::BAD_REQUEST, [("etag", "a")], refusal);
        }
        (StatusCode::OK, [("etag", "a")], "")
    };
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let endpoint = format!("http://{}", listener.local_addr().unwrap());
    tokio::spawn(axum::serve(listener, Router::new().fallback(store)).into_future());
    let put = async |s3: serde_json::Value, bytes: usize| {
        let config = BackupConfig {
            s3: Some(serde_json::from_value(s3).unwrap()),
            ..BackupConfig::default()
        };
        let archive = archive::from_config(&config).unwrap().unwrap();
        archive.put("file", stream::iter([Ok(Bytes::from(vec![0; bytes]))]).boxed()).await
    };
    let mut s3 = serde_json::json!({
        "endpoint": endpoint,
        "bucket": "backups",
        "access_key_id": "menagerie",
        "secret_access_key": SECRET,
    });

    let refusal = put(s3.clone(), 1).await.unwrap_err().to_string();
    assert!(refusal.contains("backup.s3.checksums"), "{refusal}");
    s3["checksums"] = true.into();
    put(s3.clone(), 1).await.unwrap();

    // A real store verifies the checksums, also those of parts.
    let bucket = TestBucket::start().await;
    s3["endpoint"] = bucket.config.s3.as_ref().unwrap().endpoint.as_str().into();
    for bytes in [1, 6 << 20] {
        put(s3.clone(), bytes).await.unwrap();
    }
}
