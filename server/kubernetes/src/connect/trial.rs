//! A stream that shows whether its transport works.
//!
//! A mesh's sidecar accepts every connection, also one that it then rejects. So only a response
//! proves a transport.

use std::{
    io,
    pin::Pin,
    task::{Context, Poll, ready},
};

use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};

use super::MemberStream;

pub(super) struct TrialStream {
    stream: Box<dyn MemberStream>,
    /// Is told once whether a response came before the stream ended.
    report: Option<Box<dyn FnOnce(bool) + Send>>,
}

impl TrialStream {
    pub fn new(stream: Box<dyn MemberStream>, report: impl FnOnce(bool) + Send + 'static) -> Self {
        Self { stream, report: Some(Box::new(report)) }
    }
}

impl AsyncRead for TrialStream {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buf: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        let filled = buf.filled().len();
        let has_room = buf.remaining() > 0;
        let result = ready!(Pin::new(&mut self.stream).poll_read(cx, buf));
        if let Some(report) = self.report.take_if(|_| has_room) {
            report(buf.filled().len() > filled);
        }
        Poll::Ready(result)
    }
}

impl AsyncWrite for TrialStream {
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
