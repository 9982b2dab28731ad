//! A real S3-compatible store on loopback, with one bucket.

use std::{
    io,
    process::{Child, Stdio},
};

use menagerie_core::config::{BackupConfig, S3Config};
use tempfile::TempDir;
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::{TcpListener, TcpStream},
};
use tokio_util::task::AbortOnDropHandle;

use super::{environment::program, operations::wait_until, process::free_address};

const USER: &str = "menagerie";
pub const SECRET: &str = "what/only+the=store knows";

/// A MinIO process, which is killed on drop.
pub struct TestBucket {
    child: Child,
    /// A backup configuration that points to the bucket.
    pub config: BackupConfig,
    _data: TempDir,
}

impl TestBucket {
    pub async fn start() -> Self {
        let address = free_address();
        let data = tempfile::tempdir().unwrap();
        std::fs::create_dir(data.path().join("backups")).unwrap();
        let mut command = program("minio");
        command
            .args(["server", "--address", &address.to_string()])
            .arg(data.path())
            .stdout(Stdio::null())
            .stderr(Stdio::null());
        command.envs([
            ("MINIO_ROOT_USER", USER),
            ("MINIO_ROOT_PASSWORD", SECRET),
            ("MINIO_UPDATE", "off"),
            ("MINIO_BROWSER", "off"),
        ]);
        let s3 = S3Config {
            endpoint: format!("http://{address}"),
            bucket: "backups".into(),
            prefix: "/zoo keeper/".into(),
            access_key_id: USER.into(),
            secret_access_key: Some(SECRET.into()),
            ..S3Config::default()
        };
        let this = Self {
            child: command.spawn().unwrap(),
            config: BackupConfig { s3: Some(s3), ..BackupConfig::default() },
            _data: data,
        };
        let archive = menagerie_integrations::archive::from_config(&this.config).unwrap().unwrap();
        wait_until("the store accepts files", 120, async || archive.check().await.is_ok()).await;
        this
    }

    /// Returns a configuration through which the bucket refuses to be listed, as for a key without
    /// `s3:ListBucket`.
    pub async fn without_listing(&self) -> (BackupConfig, AbortOnDropHandle<()>) {
        let mut s3 = self.config.s3.clone().unwrap();
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let store = std::mem::replace(
            &mut s3.endpoint,
            format!("http://{}", listener.local_addr().unwrap()),
        );
        let proxy = tokio::spawn(async move {
            loop {
                let (client, _) = listener.accept().await.unwrap();
                tokio::spawn(forward_unless_listing(client, store.replace("http://", "")));
            }
        });
        (BackupConfig { s3: Some(s3), ..BackupConfig::default() }, AbortOnDropHandle::new(proxy))
    }
}

async fn forward_unless_listing(mut client: TcpStream, store: String) -> io::Result<()> {
    let mut store = TcpStream::connect(store).await?;
    let (mut request, mut response) = (vec![0; 64 << 10], vec![0; 64 << 10]);
    loop {
        tokio::select! {
            length = client.read(&mut request) => match &request[..length?] {
                [] => return Ok(()),
                bytes if bytes.starts_with(b"GET ") && String::from_utf8_lossy(bytes).contains("list-type=2") => {
                    return client.write_all(b"HTTP/1.1 403 Forbidden\r\nconnection: close\r\n\r\n\
                        <Error><Code>AccessDenied</Code></Error>").await;
                }
                bytes => store.write_all(bytes).await?,
            },
            length = store.read(&mut response) => match &response[..length?] {
                [] => return Ok(()),
                bytes => client.write_all(bytes).await?,
            },
        }
    }
}

impl Drop for TestBucket {
    fn drop(&mut self) {
        drop(self.child.kill());
        drop(self.child.wait());
    }
}
