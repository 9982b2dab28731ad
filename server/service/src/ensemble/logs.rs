//! Reads members' logs from Kubernetes on demand. Holds at most one page of each log in memory.
//!
//! # Invariants
//!
//! - Secrets are masked before a log is searched, shown or downloaded.

mod filter;
mod source;

use std::{io, time::Duration};

use async_stream::try_stream;
use futures::{StreamExt, future::join_all, stream};
use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_integrations::archive::Content;
use menagerie_kubernetes::READ_LOG;
use menagerie_model::{
    EnsembleName, EnsembleStatus, Verb, ensemble::log::LogEntry, error::AppError,
};
use menagerie_view::{
    ensemble::logs::{LogPage, LogQuery, LogsInRange},
    timeline::range::TimeQuery,
};
use menagerie_zookeeper::log::classify;
use tokio::time::timeout;

use self::{
    filter::Filter,
    source::{MAX_TAIL_LINES, Reader, Source},
};
use super::EnsembleService;
use crate::{backups::Download, boxed, timeline::time_window::page_window};

/// The longest that one slow node may delay the other members' logs.
const READ_TIMEOUT: Duration = Duration::from_secs(20);
/// The chunk size of a download.
const CHUNK_BYTES: usize = 64 << 10;

impl EnsembleService {
    /// Loads the log page. `query.before` is the cursor within the range.
    #[boxed]
    pub async fn read_logs_in_range(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        query: &LogQuery,
        mut time: TimeQuery,
    ) -> Result<LogsInRange> {
        // A link may give its range as REST does.
        if time == TimeQuery::default() {
            time.from.clone_from(&query.since);
            time.to.clone_from(&query.before);
        }
        let window = page_window(&time, self.clock.now())?;
        let mut bounded = query.within(&window);
        if !query.before.is_empty() {
            bounded.before.clone_from(&query.before);
        }
        let page = self.read_logs(cx, name, &bounded).await?;
        Ok(LogsInRange { page, members: self.timeline.member_pods(name), window })
    }

    /// Returns the newest matching entries.
    #[boxed]
    pub async fn read_logs(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        query: &LogQuery,
    ) -> Result<LogPage> {
        cx.authorize(Verb::LogRead, name)?;
        let status = self.lookup.status_of(name)?;
        let filter = Filter::from_query(query)?;
        let read_at = self.clock.now();
        let sources = self.log_sources(&status, &query.pod)?;
        let read = join_all(
            sources.iter().map(|source| timeout(READ_TIMEOUT, source.read_newest(&filter))),
        )
        .await;
        let mut page = LogPage {
            ensemble: name.clone(),
            entries: Vec::new(),
            has_older: false,
            unread: Vec::new(),
            read_at,
        };
        for (source, read) in sources.iter().zip(read) {
            match read.unwrap_or_else(|_| Err(io::ErrorKind::TimedOut.into())) {
                Ok(entries) => page.add(entries),
                // Kubernetes garbage-collects terminated containers.
                Err(_) if source.previous => {}
                Err(error) => page.unread.push((source.member.pod.clone(), error.to_string())),
            }
        }
        for entry in &mut page.entries {
            entry.known = classify(&entry.text);
        }
        Ok(page)
    }

    /// Exports all matching entries as a file, oldest first. Its first lines name the logs that
    /// could not be read.
    #[boxed]
    pub async fn export_logs(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        query: &LogQuery,
    ) -> Result<Download> {
        cx.authorize(Verb::LogRead, name)?;
        let status = self.lookup.status_of(name)?;
        let filter = Filter::from_query(query)?;
        let sources = self.log_sources(&status, &query.pod)?;
        let mut readers = Vec::new();
        let mut missing = Vec::new();
        for (source, opened) in sources
            .iter()
            .zip(join_all(sources.iter().map(|source| source.open(&filter, MAX_TAIL_LINES))).await)
        {
            match opened {
                Ok(reader) => readers.push(reader),
                Err(error) => {
                    missing.push(Ok(format!("# {}: {error}\n", source.member.pod).into()))
                }
            }
        }
        Ok(Download {
            name: format!("{}.log", name.name),
            bytes: None,
            content: stream::iter(missing).chain(merge_by_time(readers, filter)).boxed(),
        })
    }

    /// Returns the containers to read. `pod` must be empty or one of the ensemble's pods.
    fn log_sources<'a>(&self, status: &'a EnsembleStatus, pod: &str) -> Result<Vec<Source<'a>>> {
        let cluster = self.lookup.cluster(&status.name.cluster)?;
        let namespace = &status.name.namespace;
        let refuse =
            |kind| Err(Error::new(kind, format!("could not read the logs of {}", status.name)));
        if !cluster.has_permissions(&[READ_LOG], namespace) {
            return refuse(AppError::ServerForbidden { permission: READ_LOG });
        }
        let mut sources = Vec::new();
        for member in status.members.iter().filter(|member| pod.is_empty() || member.pod == pod) {
            if member.facts.as_ref().is_some_and(|facts| facts.restarts > 0) {
                sources.push(Source {
                    cluster: cluster.clone(),
                    namespace,
                    member,
                    previous: true,
                });
            }
            if member.facts.is_some() {
                sources.push(Source {
                    cluster: cluster.clone(),
                    namespace,
                    member,
                    previous: false,
                });
            }
        }
        let is_known = pod.is_empty() || status.members.iter().any(|member| member.pod == pod);
        if is_known {
            Ok(sources)
        } else {
            refuse(AppError::NoObject { object: format!("Pod {pod}") })
        }
    }
}

fn merge_by_time(mut readers: Vec<Reader>, filter: Filter) -> Content<'static> {
    Box::pin(try_stream! {
        let mut heads = vec![None::<LogEntry>; readers.len()];
        let mut chunk = String::new();
        loop {
            for (head, reader) in heads.iter_mut().zip(&mut readers) {
                if head.is_none() {
                    *head = reader.next(&filter).await?;
                }
            }
            let Some(oldest) = take_oldest(&mut heads) else { break };
            chunk.extend([&oldest.at().rfc3339(), " ", &oldest.pod, " ", &oldest.text, "\n"]);
            if chunk.len() >= CHUNK_BYTES {
                yield std::mem::take(&mut chunk).into();
            }
        }
        yield chunk.into();
    })
}

/// Takes the oldest entry and drops its duplicates. While a container waits to restart, Kubernetes
/// serves its log as both the current and the previous one.
fn take_oldest(heads: &mut [Option<LogEntry>]) -> Option<LogEntry> {
    let oldest = heads.iter().flatten().min_by_key(|entry| entry.key())?.clone();
    for head in heads {
        head.take_if(|entry| entry.key() == oldest.key());
    }
    Some(oldest)
}
