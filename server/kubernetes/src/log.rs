//! Reads a server's container log. Logs are passed through and never stored, because they may
//! contain anything.

use std::{io, time::Duration};

use futures::{
    AsyncBufRead, AsyncBufReadExt, StreamExt,
    stream::{self, BoxStream},
};
use k8s_openapi::{api::core::v1::Pod, jiff};
use kube::{Api, api::LogParams};
use menagerie_model::{Permission, Timestamp};
use tokio::time::timeout;

use super::{Cluster, WriteError, write::with_timeout};

pub const READ_LOG: Permission = Permission::new("get", "", "pods/log");

const MAX_LINE_BYTES: usize = 4_000;
/// A stream that stalls for this long counts as broken.
const READ_TIMEOUT: Duration = Duration::from_secs(10);

/// The log and the range of lines to read.
pub struct LogRequest<'a> {
    pub pod: &'a str,
    /// The image of the server's container.
    pub image: Option<&'a str>,
    /// Whether to read the container from before the last restart.
    pub previous: bool,
    /// The number of lines from the end.
    pub tail: u32,
    pub since: Option<Timestamp>,
}

impl Cluster {
    /// Streams log lines, each prefixed with its timestamp and a space.
    pub async fn log_lines(
        &self,
        namespace: &str,
        request: &LogRequest<'_>,
    ) -> Result<BoxStream<'static, io::Result<String>>, WriteError> {
        let params = LogParams {
            container: self.container_name(namespace, request.pod, request.image),
            previous: request.previous,
            tail_lines: Some(request.tail.into()),
            since_time: request
                .since
                .and_then(|since| jiff::Timestamp::from_millisecond(since.ms()).ok()),
            timestamps: true,
            ..LogParams::default()
        };
        let pods: Api<Pod> = Api::namespaced(self.client.clone(), namespace);
        let log = with_timeout(
            format!("the log of Pod {}", request.pod),
            pods.log_stream(request.pod, &params),
        )
        .await?;
        let next = |mut log| async move {
            Ok(timeout(READ_TIMEOUT, read_line(&mut log)).await??.map(|line| (line, log)))
        };
        Ok(stream::try_unfold(Box::pin(log), next).boxed())
    }

    /// Visits each of [`Self::log_lines`].
    pub async fn visit_log_lines(
        &self,
        namespace: &str,
        request: &LogRequest<'_>,
        mut visit: impl FnMut(&str) + Send,
    ) -> io::Result<()> {
        let mut lines = self.log_lines(namespace, request).await.map_err(io::Error::other)?;
        while let Some(line) = lines.next().await {
            visit(&line?);
        }
        Ok(())
    }

    pub(crate) fn container_name(
        &self,
        namespace: &str,
        pod: &str,
        image: Option<&str>,
    ) -> Option<String> {
        let pod = self.objects.pods.find(namespace, pod)?;
        pod.spec
            .containers
            .iter()
            .find(|container| container.image.as_deref() == image)
            .map(|container| container.name.clone())
    }
}

/// Reads the next line, truncating it if it is too long and replacing invalid UTF-8.
async fn read_line(log: &mut (impl AsyncBufRead + Unpin)) -> io::Result<Option<String>> {
    let mut bytes = Vec::new();
    let mut length = 0;
    while let Some(chunk) = log.fill_buf().await?.split_inclusive(|byte| *byte == b'\n').next() {
        bytes.extend_from_slice(&chunk[..chunk.len().min(MAX_LINE_BYTES - bytes.len())]);
        let read = chunk.len();
        let is_complete = chunk.ends_with(b"\n");
        log.consume_unpin(read);
        length += read;
        if is_complete {
            break;
        }
    }
    Ok((length > 0).then(|| {
        String::from_utf8_lossy(&bytes).trim_end().to_owned()
            + if length > MAX_LINE_BYTES { " …" } else { "" }
    }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn read_line_survives_long_and_invalid_lines() {
        let log = [&[b'x'; 100_000][..], b"\n\xff\r\nlast"].concat();
        let mut log = futures::io::BufReader::with_capacity(7, &log[..]);
        let truncated = "x".repeat(MAX_LINE_BYTES) + " …";
        for expected in [Some(truncated.as_str()), Some("\u{fffd}"), Some("last"), None] {
            assert_eq!(read_line(&mut log).await.unwrap().as_deref(), expected);
        }
    }
}
