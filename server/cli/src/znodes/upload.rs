//! Streams znodes to the server as one file of JSON lines.

use std::{io, mem, time::Duration};

use futures::{Stream, TryStreamExt, stream::LocalBoxStream};
use menagerie_wire::{ZnodeRecord, ZnodeUpload};
use reqwest::Body;
use tokio::{
    sync::{mpsc, oneshot},
    time::timeout,
};

use crate::{Failure, client::ApiClient, progress, run::ensemble_path};

const CHUNK_BYTES: usize = 256 << 10;
/// While the source is slow, blank lines keep the server from ending the upload as stalled.
const KEEP_ALIVE_INTERVAL: Duration = Duration::from_secs(20);

pub type Znodes<'a> = LocalBoxStream<'a, Result<ZnodeRecord, Failure>>;

enum Part {
    Lines(Vec<u8>),
    End,
}

/// Uploads the znodes, of which there are `total` if that is known. If they fail, so does the
/// request.
pub async fn upload(
    client: &ApiClient,
    ensemble: &str,
    znodes: Znodes<'_>,
    total: Option<u64>,
) -> Result<ZnodeUpload, Failure> {
    let endpoint = ensemble_path(ensemble, &["znode", "uploads"])?;
    let (sender, parts) = mpsc::channel(2);
    let (on_start, started) = oneshot::channel();
    let request = client.upload(&endpoint, &[], Body::wrap_stream(to_body(parts, on_start)));
    let send = async {
        // Reading a pipe blocks this task, which must not happen while it connects.
        if started.await.is_err() {
            return Ok(());
        }
        send_lines(znodes, total, sender).await
    };
    let ((), uploaded) = tokio::try_join!(send, request)?;
    Ok(uploaded)
}

/// Stops without an error if the request has ended, because its response has the reason.
async fn send_lines(
    mut znodes: Znodes<'_>,
    total: Option<u64>,
    sender: mpsc::Sender<Part>,
) -> Result<(), Failure> {
    let of_total = total.map(|total| format!(" of {total}")).unwrap_or_default();
    let mut lines = Vec::new();
    let mut count = 0_u64;
    while let Some(znode) = znodes.try_next().await? {
        lines.extend(encode(&znode)?);
        lines.push(b'\n');
        count += 1;
        if lines.len() >= CHUNK_BYTES {
            if sender.send(Part::Lines(mem::take(&mut lines))).await.is_err() {
                return Ok(());
            }
            progress::set(format!("Uploaded {count}{of_total} znodes"));
        }
    }
    for part in [Part::Lines(lines), Part::End] {
        if sender.send(part).await.is_err() {
            break;
        }
    }
    Ok(())
}

pub fn encode(znode: &ZnodeRecord) -> Result<Vec<u8>, Failure> {
    serde_json::to_vec(znode)
        .map_err(|error| Failure::Failed(format!("could not encode a znode: {error}")))
}

/// Fails unless the parts close with [`Part::End`], so that half a file never looks complete.
fn to_body(
    mut parts: mpsc::Receiver<Part>,
    on_start: oneshot::Sender<()>,
) -> impl Stream<Item = io::Result<Vec<u8>>> {
    async_stream::stream! {
        // If nobody listens, the parts close without their end.
        on_start.send(()).unwrap_or_default();
        loop {
            match timeout(KEEP_ALIVE_INTERVAL, parts.recv()).await {
                Ok(Some(Part::Lines(lines))) => yield Ok(lines),
                Ok(Some(Part::End)) => break,
                Ok(None) => {
                    yield Err(io::Error::other("the znodes could not be read to their end"));
                    break;
                }
                Err(_) => yield Ok(b"\n".to_vec()),
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use futures::{StreamExt, stream};

    use super::*;

    #[tokio::test]
    async fn body_is_complete_only_if_its_source_is() {
        for is_complete in [true, false] {
            let mut znodes = vec![Ok(ZnodeRecord { path: "/a".into(), ..ZnodeRecord::default() })];
            if !is_complete {
                znodes.push(Err(Failure::Usage("damaged".into())));
            }
            let (sender, parts) = mpsc::channel(2);
            let sent = send_lines(stream::iter(znodes).boxed_local(), None, sender).await;
            let body = to_body(parts, oneshot::channel().0).try_concat().await;
            assert_eq!((sent.is_ok(), body.is_ok()), (is_complete, is_complete));
        }
    }
}
