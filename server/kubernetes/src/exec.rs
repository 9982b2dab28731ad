//! Runs short commands in a member's container, to read and write its files. They need only a shell
//! and the usual file utilities.
//!
//! Each command is read to its end. containerd 1.6 keeps a process forever if its client goes away
//! while it writes.

use std::{io, sync::Arc, time::Duration};

use k8s_openapi::api::core::v1::Pod;
use kube::{Api, api::AttachParams};
use menagerie_core::observed::Directories;
use tokio::{
    io::{AsyncRead, AsyncReadExt, AsyncWriteExt},
    time::timeout,
};

use crate::Cluster;

pub(crate) const COMMAND_TIMEOUT: Duration = Duration::from_secs(120);
/// A container at its CPU limit is slow to run commands.
const INSPECTION_TIMEOUT: Duration = Duration::from_secs(20);
const MAX_REPORT_BYTES: usize = 128 << 10;
const BUFFER_BYTES: usize = 256 << 10;
const MAX_MESSAGE_BYTES: usize = 400;
/// More than the arguments of one command can name.
const MAX_LISTING_BYTES: usize = 8 << 20;
/// Only a missing or empty folder gives no lines. A volume that can't be read must not look like
/// one without data.
const LIST: &str = r#"for folder; do
  [ -e "$folder" ] || continue
  ls "$folder/" >/dev/null || exit
  [ -e "$folder/version-2" ] || continue
  names=$(ls "$folder/version-2/") || exit
  [ -z "$names" ] || stat -Lc '%s %n' "$folder"/version-2/* || exit
done"#;

/// The container of a member's server.
#[derive(Clone)]
pub struct Container {
    cluster: Arc<Cluster>,
    namespace: String,
    pub pod: String,
    name: Option<String>,
}

#[derive(Debug)]
pub struct DirectoryEntry {
    pub path: String,
    pub bytes: u64,
}

impl Cluster {
    /// Returns the pod's container that has this image.
    pub fn container(
        self: &Arc<Self>,
        namespace: &str,
        pod: &str,
        image: Option<&str>,
    ) -> Container {
        Container {
            cluster: self.clone(),
            namespace: namespace.into(),
            pod: pod.into(),
            name: self.container_name(namespace, pod, image),
        }
    }
}

impl Container {
    /// Lists the files in the `version-2` folders.
    pub async fn list_files(&self, directories: &Directories) -> io::Result<Vec<DirectoryEntry>> {
        let listing = self
            .run(
                &["sh", "-c", LIST, "sh", &directories.data, &directories.log],
                None,
                MAX_LISTING_BYTES,
            )
            .await?;
        let parse = |line: &str| {
            let (bytes, path) = line.split_once(' ')?;
            Some(DirectoryEntry { path: path.to_owned(), bytes: bytes.parse().ok()? })
        };
        Ok(String::from_utf8_lossy(&listing).lines().filter_map(parse).collect())
    }

    /// Reports on the server's process, configuration, files and sockets.
    /// `menagerie_zookeeper::inspection` parses that.
    pub async fn inspect(&self) -> io::Result<String> {
        let report = self
            .run_within(
                INSPECTION_TIMEOUT,
                &["sh", "-c", include_str!("inspect.sh")],
                None,
                MAX_REPORT_BYTES,
            )
            .await?;
        Ok(String::from_utf8_lossy(&report).into_owned())
    }

    /// Reads blocks of a file, or less at its end.
    pub async fn read_blocks(
        &self,
        path: &str,
        block_bytes: u64,
        first: u64,
        count: u64,
    ) -> io::Result<Vec<u8>> {
        let command = [
            "dd",
            &format!("if={path}"),
            &format!("bs={block_bytes}"),
            &format!("skip={first}"),
            &format!("count={count}"),
        ];
        self.run(&command, None, (block_bytes * count) as usize).await
    }

    pub(crate) async fn run(
        &self,
        command: &[&str],
        input: Option<&[u8]>,
        max_bytes: usize,
    ) -> io::Result<Vec<u8>> {
        self.run_within(COMMAND_TIMEOUT, command, input, max_bytes).await
    }

    /// Runs a command, and returns its output. A command with `input` must stop reading by itself,
    /// because the end of it isn't sent: before Kubernetes 1.30, that would also end the output.
    pub(crate) async fn run_within(
        &self,
        limit: Duration,
        command: &[&str],
        input: Option<&[u8]>,
        max_bytes: usize,
    ) -> io::Result<Vec<u8>> {
        let result = timeout(limit, self.exchange(command, input, max_bytes)).await;
        let result = result.unwrap_or_else(|_| {
            Err(io::Error::other(format!("no result within {} s", limit.as_secs())))
        });
        result.map_err(|error| {
            io::Error::other(format!("could not run a command in {}: {error}", self.pod))
        })
    }

    async fn exchange(
        &self,
        command: &[&str],
        input: Option<&[u8]>,
        max_bytes: usize,
    ) -> io::Result<Vec<u8>> {
        let params = AttachParams {
            container: self.name.clone(),
            stdin: input.is_some(),
            max_stdin_buf_size: Some(BUFFER_BYTES),
            max_stdout_buf_size: Some(BUFFER_BYTES),
            ..AttachParams::default()
        };
        let pods: Api<Pod> = Api::namespaced(self.cluster.client.clone(), &self.namespace);
        let mut process = pods
            .exec(&self.pod, command.iter().copied(), &params)
            .await
            .map_err(io::Error::other)?;
        let mut stdin = process.stdin();
        let (Some(stdout), Some(stderr), Some(status)) =
            (process.stdout(), process.stderr(), process.take_status())
        else {
            return Err(io::Error::other("it has no output"));
        };
        // A command that fails doesn't read its input, so only its end counts.
        let write = async {
            if let Some((stdin, input)) = stdin.as_mut().zip(input) {
                drop(stdin.write_all(input).await);
            }
            std::future::pending().await
        };
        let read = async {
            tokio::try_join!(read_start(stdout, max_bytes), read_start(stderr, MAX_MESSAGE_BYTES))
        };
        let ((output, is_whole), (message, _)) = tokio::select! {
            read = read => read?,
            never = write => never,
        };
        match status.await {
            Some(status) if status.status.as_deref() != Some("Success") => {
                let message = String::from_utf8_lossy(&message).trim().to_owned();
                Err(io::Error::other(if message.is_empty() {
                    status.message.unwrap_or_default()
                } else {
                    message
                }))
            }
            Some(_) if is_whole => Ok(output),
            Some(_) => Err(io::Error::other(format!("its output has more than {max_bytes} bytes"))),
            None => Err(io::Error::other("the connection ended before the command")),
        }
    }
}

/// Reads to the end. Returns the first bytes, and whether that was all.
async fn read_start(
    mut source: impl AsyncRead + Unpin,
    max_bytes: usize,
) -> io::Result<(Vec<u8>, bool)> {
    // The spare byte keeps a full buffer from doubling.
    let mut bytes = Vec::with_capacity(max_bytes + 1);
    (&mut source).take(max_bytes as u64).read_to_end(&mut bytes).await?;
    Ok((bytes, tokio::io::copy(&mut source, &mut tokio::io::sink()).await? == 0))
}
