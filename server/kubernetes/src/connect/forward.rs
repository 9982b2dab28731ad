//! A stream through the API server's port-forward.
//!
//! A refused connection is reported late and on a separate channel. This module converts it to the
//! error of a direct connection.

use std::{
    io,
    pin::Pin,
    task::{Context, Poll, ready},
    time::Duration,
};

use futures::{FutureExt, future::BoxFuture};
use k8s_openapi::api::core::v1::Pod;
use kube::{Api, Client};
use tokio::{
    io::{AsyncRead, AsyncWrite, DuplexStream, ReadBuf},
    time::timeout,
};

use super::{ConnectError, PodPort};

/// Opening takes 12 to 55 ms on a quiet machine (measured).
const OPEN_TIMEOUT: Duration = Duration::from_secs(3);
/// How long to wait for a refusal when the result decides which transport is cached.
pub(super) const REFUSAL_TIMEOUT: Duration = Duration::from_millis(300);

pub(super) struct PortForwardStream {
    stream: DuplexStream,
    refusal: BoxFuture<'static, Option<String>>,
    is_eof: bool,
}

pub(super) async fn open(
    client: Client,
    target: &PodPort,
    refusal_timeout: Duration,
) -> Result<PortForwardStream, ConnectError> {
    let pods: Api<Pod> = Api::namespaced(client, &target.namespace);
    let no_route = |text: &str| ConnectError::NoRoute(text.to_owned());
    let opened = timeout(OPEN_TIMEOUT, pods.portforward(&target.pod, &[target.port])).await;
    let mut forwarder = opened
        .map_err(|_| ConnectError::TimedOut)?
        .map_err(|error| no_route(&error.to_string()))?;
    let stream = forwarder
        .take_stream(target.port)
        .ok_or_else(|| no_route("the port-forward has no stream"))?;
    let refusal = forwarder
        .take_error(target.port)
        .ok_or_else(|| no_route("the port-forward has no error channel"))?;
    // The forwarder's task keeps running until the stream is dropped.
    let mut forward = PortForwardStream { stream, refusal: refusal.boxed(), is_eof: false };
    match timeout(refusal_timeout, &mut forward.refusal).await {
        Ok(Some(refusal)) => Err(parse_error(&refusal)),
        Ok(None) => Err(no_route("the port-forward ended")),
        Err(_) => Ok(forward),
    }
}

/// Classifies the kubelet's message, which ends with the error of the connection inside the pod.
fn parse_error(refusal: &str) -> ConnectError {
    if is_refused(refusal) {
        ConnectError::Refused
    } else {
        ConnectError::NoRoute(refusal.trim().to_owned())
    }
}

fn is_refused(refusal: &str) -> bool {
    refusal.contains("connection refused") || refusal.contains("Connection refused")
}

impl AsyncRead for PortForwardStream {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buf: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        let filled = buf.filled().len();
        if !self.is_eof {
            ready!(Pin::new(&mut self.stream).poll_read(cx, buf))?;
            if buf.filled().len() > filled || buf.remaining() == 0 {
                return Poll::Ready(Ok(()));
            }
            self.is_eof = true;
        }
        // EOF without an error means that the pod closed the connection.
        match self.refusal.as_mut().poll(cx) {
            Poll::Ready(Some(refusal)) => {
                self.refusal = std::future::ready(None).boxed();
                let kind = if is_refused(&refusal) {
                    io::ErrorKind::ConnectionRefused
                } else {
                    io::ErrorKind::ConnectionAborted
                };
                Poll::Ready(Err(io::Error::new(kind, refusal)))
            }
            Poll::Ready(None) => {
                self.refusal = std::future::ready(None).boxed();
                Poll::Ready(Ok(()))
            }
            Poll::Pending => Poll::Pending,
        }
    }
}

impl AsyncWrite for PortForwardStream {
    fn poll_write(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.stream).poll_write(cx, bytes)
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(cx)
    }
}
