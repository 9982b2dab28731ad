//! Sends a server's snapshots and logs as a tar archive.

use std::{io, path::PathBuf};

use async_stream::try_stream;
use clap::Args;
use futures::Stream;
use menagerie_datadir::DataDir;
use menagerie_wire::ExactBackup;
use reqwest::Body;
use tokio::{fs::File, io::AsyncReadExt};

use crate::{
    Failure,
    client::{ApiClient, Reply},
    progress,
    run::ensemble_path,
};

/// The server begins with the oldest of this many from which the logs lead to their end.
const MAX_SNAPSHOTS: usize = 3;
const BLOCK_BYTES: u64 = 512;
const CHUNK_BYTES: u64 = 1 << 20;

/// Arguments of `backups upload`.
#[derive(Args, Debug)]
pub struct UploadArgs {
    /// `cluster/namespace/name`.
    pub ensemble: String,
    /// A `version-2` folder, or a folder above those of `dataDir` and `dataLogDir`.
    folder: PathBuf,
    /// Accept a folder without transaction logs, which lacks the writes after the snapshot.
    #[arg(long)]
    without_logs: bool,
}

/// Returns the backup that the server has begun.
pub async fn send(client: &ApiClient, args: &UploadArgs) -> Result<Reply<ExactBackup>, Failure> {
    let folder = args.folder.display();
    let found = DataDir::find(&args.folder)
        .map_err(|error| Failure::Usage(format!("could not read {folder}: {error}")))?;
    let found = found.ok_or_else(|| {
        Failure::Usage(format!("{folder} has no snapshots or transaction logs of ZooKeeper"))
    })?;
    let [snapshots, logs] = found.files();
    let snapshots = &snapshots[snapshots.len().saturating_sub(MAX_SNAPSHOTS)..];
    // A log is named after its first transaction.
    let first_log = snapshots
        .first()
        .and_then(|(start, _)| logs.iter().rposition(|(first, _)| first <= start))
        .unwrap_or(0);
    let files: Vec<PathBuf> =
        snapshots.iter().chain(&logs[first_log..]).map(|(_, path)| path.clone()).collect();
    for path in &files {
        File::open(path).await.map_err(|error| {
            Failure::Usage(format!("could not read {}: {error}", path.display()))
        })?;
    }
    let endpoint = ensemble_path(&args.ensemble, &["exact-backups", "upload"])?;
    // A server that refuses the caller closes the connection, and its answer would be lost while
    // the files are sent.
    client
        .get::<serde_json::Value>(&ensemble_path(&args.ensemble, &["exact-backups"])?, &[])
        .await?;
    client
        .upload(
            &endpoint,
            &[("withoutLogs", &args.without_logs.to_string())],
            Body::wrap_stream(archive(files)),
        )
        .await
}

fn archive(files: Vec<PathBuf>) -> impl Stream<Item = io::Result<Vec<u8>>> {
    try_stream! {
        for path in files {
            progress::set(format!("Uploading {}", path.display()));
            let mut file = File::open(&path).await?;
            let bytes = file.metadata().await?.len();
            let mut header = tar::Header::new_gnu();
            header.set_path(path.file_name().unwrap_or_default())?;
            header.set_size(bytes);
            header.set_cksum();
            yield header.as_bytes().to_vec();
            let mut remaining = bytes;
            while remaining > 0 {
                let mut chunk = vec![0; remaining.min(CHUNK_BYTES) as usize];
                remaining -= file.read_exact(&mut chunk).await? as u64;
                yield chunk;
            }
            yield vec![0; (bytes.next_multiple_of(BLOCK_BYTES) - bytes) as usize];
        }
        yield vec![0; 2 * BLOCK_BYTES as usize];
    }
}
