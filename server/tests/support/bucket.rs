//! A real S3-compatible store on loopback, with one bucket.

use std::process::{Child, Stdio};

use menagerie_core::config::{BackupConfig, S3Config};
use tempfile::TempDir;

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
        command.args(["server", "--address", &address.to_string()]).arg(data.path()).stdout(Stdio::null()).stderr(Stdio::null());
        command.envs([("MINIO_ROOT_USER", USER), ("MINIO_ROOT_PASSWORD", SECRET), ("MINIO_UPDATE", "off"), ("MINIO_BROWSER", "off")]);
        let s3 = S3Config {
            endpoint: format!("http://{address}"),
            bucket: "backups".into(),
            prefix: "/zoo keeper/".into(),
            access_key_id: USER.into(),
            secret_access_key: Some(SECRET.into()),
            ..S3Config::default()
        };
        let this = Self { child: command.spawn().unwrap(), config: BackupConfig { s3: Some(s3), ..BackupConfig::default() }, _data: data };
        let archive = menagerie_integrations::archive::from_config(&this.config).unwrap().unwrap();
        wait_until("the store accepts files", 120, async || archive.check().await.is_ok()).await;
        this
    }
}

impl Drop for TestBucket {
    fn drop(&mut self) {
        drop(self.child.kill());
        drop(self.child.wait());
    }
}
