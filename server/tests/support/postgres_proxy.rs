//! A proxy to Postgres that can be cut and restored. Faults are injected in the network, where they
//! really occur, instead of in mocks.

use std::{path::PathBuf, str::FromStr};

use sqlx::postgres::PgConnectOptions;
use tempfile::TempDir;
use tokio::{
    io::{AsyncRead, AsyncWrite, copy_bidirectional},
    net::{TcpStream, UnixListener, UnixStream},
    task::JoinHandle,
};

/// A Unix socket that forwards to a Postgres server.
pub struct PostgresProxy {
    folder: TempDir,
    upstream: PgConnectOptions,
    task: Option<JoinHandle<()>>,
}

trait Duplex: AsyncRead + AsyncWrite + Unpin + Send {}
impl<T: AsyncRead + AsyncWrite + Unpin + Send> Duplex for T {}

impl PostgresProxy {
    /// Starts forwarding to the server of this URL.
    pub fn start(url: &str) -> Self {
        let folder = tempfile::tempdir().unwrap();
        let mut proxy =
            Self { folder, upstream: PgConnectOptions::from_str(url).unwrap(), task: None };
        proxy.restore();
        proxy
    }

    /// Returns the URL of the same database through the proxy.
    pub fn url(&self) -> String {
        let database = self.upstream.get_database().unwrap();
        format!(
            "postgres:///{database}?host={}&user={}",
            self.folder.path().display(),
            self.upstream.get_username()
        )
    }

    fn socket(&self) -> PathBuf {
        self.folder.path().join(".s.PGSQL.5432")
    }

    /// Starts accepting connections.
    pub fn restore(&mut self) {
        let listener = UnixListener::bind(self.socket()).unwrap();
        let upstream = self.upstream.clone();
        self.task = Some(tokio::spawn(async move {
            let mut connections = tokio::task::JoinSet::new();
            while let Ok((mut client, _)) = listener.accept().await {
                let upstream = upstream.clone();
                connections.spawn(async move {
                    if let Some(mut server) = connect(&upstream).await {
                        let _ = copy_bidirectional(&mut client, &mut server).await;
                    }
                });
            }
        }));
    }

    /// Closes every connection and stops accepting new ones.
    pub async fn cut(&mut self) {
        if let Some(task) = self.task.take() {
            task.abort();
            let _ = task.await;
        }
        std::fs::remove_file(self.socket()).unwrap();
    }
}

async fn connect(upstream: &PgConnectOptions) -> Option<Box<dyn Duplex>> {
    let port = upstream.get_port();
    match upstream.get_socket() {
        Some(folder) => {
            Some(Box::new(UnixStream::connect(folder.join(format!(".s.PGSQL.{port}"))).await.ok()?))
        }
        None => Some(Box::new(TcpStream::connect((upstream.get_host(), port)).await.ok()?)),
    }
}
