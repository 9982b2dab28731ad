//! Reads server-sent events as an API client would.

use std::{pin::Pin, time::Duration};

use futures::{Stream, StreamExt};
use reqwest::Response;
use serde_json::Value;
use tokio::time::timeout;

#[derive(Clone, Debug, PartialEq)]
pub struct SseEvent {
    pub kind: String,
    pub id: Option<String>,
    pub data: Value,
}

/// An open event stream.
pub struct Events {
    bytes: Pin<Box<dyn Stream<Item = reqwest::Result<Vec<u8>>> + Send>>,
    buffer: String,
}

impl Events {
    pub fn from_response(response: Response) -> Self {
        assert_eq!(response.headers()["content-type"], "text/event-stream");
        Self {
            bytes: Box::pin(response.bytes_stream().map(|chunk| chunk.map(|bytes| bytes.to_vec()))),
            buffer: String::new(),
        }
    }

    /// Returns the next event, or `None` if the stream ends or none arrives in time.
    pub async fn next(&mut self, within: Duration) -> Option<SseEvent> {
        timeout(within, self.read()).await.ok().flatten()
    }

    async fn read(&mut self) -> Option<SseEvent> {
        loop {
            while let Some((event, rest)) = self
                .buffer
                .split_once("\n\n")
                .map(|(event, rest)| (event.to_owned(), rest.to_owned()))
            {
                self.buffer = rest;
                let field = |name: &str| {
                    event
                        .lines()
                        .find_map(|line| line.strip_prefix(&format!("{name}: ")).map(str::to_owned))
                };
                if let Some(data) = field("data") {
                    return Some(SseEvent {
                        kind: field("event").unwrap_or_default(),
                        id: field("id"),
                        data: serde_json::from_str(&data).unwrap(),
                    });
                }
            }
            self.buffer.push_str(&String::from_utf8(self.bytes.next().await?.ok()?).unwrap());
        }
    }

    /// Returns all events up to and including the first one with an ID.
    pub async fn next_batch(&mut self) -> Vec<SseEvent> {
        let mut events = Vec::new();
        while events.last().is_none_or(|last: &SseEvent| last.id.is_none()) {
            events
                .push(self.next(Duration::from_secs(20)).await.expect("the batch ends with an ID"));
        }
        events
    }
}
