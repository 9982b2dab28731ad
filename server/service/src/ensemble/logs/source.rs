//! Reads one container's log, entry by entry.

use std::{collections::VecDeque, io, sync::Arc};

use futures::{
    StreamExt, TryStreamExt,
    stream::{BoxStream, Fuse},
};
use menagerie_kubernetes::{Cluster, LogRequest};
use menagerie_model::{Member, ensemble::log::LogEntry};
use menagerie_view::ensemble::logs::LogPage;
use menagerie_zookeeper::log::EntryParser;

use super::filter::Filter;
use crate::boxed;

/// The number of trailing lines that usually fills a page.
const INITIAL_TAIL_LINES: u32 = 1_000;
pub(super) const MAX_TAIL_LINES: u32 = 100_000;

/// A container that has a log.
pub(super) struct Source<'a> {
    pub cluster: Arc<Cluster>,
    pub namespace: &'a str,
    pub member: &'a Member,
    pub previous: bool,
}

pub(super) struct Reader {
    lines: Fuse<BoxStream<'static, io::Result<String>>>,
    entries: EntryParser,
    lines_read: u32,
}

impl Source<'_> {
    #[boxed]
    pub async fn open(&self, filter: &Filter, tail: u32) -> io::Result<Reader> {
        let Member { myid, pod, facts, .. } = self.member;
        let image = facts.as_ref().and_then(|facts| facts.image.as_deref());
        let request = LogRequest { pod, image, previous: self.previous, tail, since: filter.since };
        let lines =
            self.cluster.log_lines(self.namespace, &request).await.map_err(io::Error::other)?;
        Ok(Reader {
            lines: lines.fuse(),
            entries: EntryParser::new(*myid, pod, self.previous),
            lines_read: 0,
        })
    }

    /// Returns the newest matching entries, up to one more than a page holds.
    #[boxed]
    pub async fn read_newest(&self, filter: &Filter) -> io::Result<Vec<LogEntry>> {
        let mut newest = VecDeque::new();
        for tail in [INITIAL_TAIL_LINES, 10 * INITIAL_TAIL_LINES, MAX_TAIL_LINES] {
            newest.clear();
            let mut reader = self.open(filter, tail).await?;
            while let Some(entry) = reader.next(filter).await? {
                if newest.len() > LogPage::SIZE {
                    newest.pop_front();
                }
                newest.push_back(entry);
            }
            // Kubernetes counts each fragment of a long line, so a full tail may have fewer lines
            // than requested.
            if newest.len() > LogPage::SIZE || reader.lines_read < tail / 2 {
                break;
            }
        }
        Ok(newest.into())
    }
}

impl Reader {
    /// Returns the next matching entry.
    #[boxed]
    pub async fn next(&mut self, filter: &Filter) -> io::Result<Option<LogEntry>> {
        while let Some(line) = self.lines.try_next().await? {
            self.lines_read += 1;
            tokio::task::consume_budget().await;
            if let Some(entry) = self.entries.push(&line).filter(|entry| filter.matches(entry)) {
                return Ok(Some(entry));
            }
        }
        Ok(self.entries.flush().filter(|entry| filter.matches(entry)))
    }
}
