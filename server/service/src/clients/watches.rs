//! Lists the watches of each session. A member fires no watch while it copies its list, so one that
//! has many is asked only on request.

use std::{collections::HashMap, time::Duration};

use futures::future::join_all;
use menagerie_model::Timestamp;
use menagerie_view::ensemble::client_load::WatchCount;
use menagerie_zookeeper::clients::PathsBySession;
use tokio::time::Instant;

use super::source::{LIST_TIMEOUT, MemberSource};
use crate::boxed;

const MAX_UNASKED_WATCHES: u64 = 20_000;
/// The time for all members, which leaves some of a request's minute to the rest of the page.
const COUNT_TIMEOUT: Duration = Duration::from_secs(40);

pub enum MemberWatches {
    Listed(PathsBySession),
    Crowded(u64),
    Unlisted,
}

/// Returns the watches of each member that has few, by pod.
pub(super) async fn list_if_few(sources: &[MemberSource]) -> HashMap<String, MemberWatches> {
    let lists = join_all(sources.iter().map(list_member)).await;
    sources.iter().map(|source| source.pod().to_owned()).zip(lists).collect()
}

async fn list_member(source: &MemberSource) -> MemberWatches {
    match source.watch_count().await {
        Some(0) => MemberWatches::Listed(PathsBySession::default()),
        Some(count) if count > MAX_UNASKED_WATCHES => MemberWatches::Crowded(count),
        Some(_) => match source.watches(LIST_TIMEOUT).await {
            Some(paths) => MemberWatches::Listed(paths),
            None => MemberWatches::Unlisted,
        },
        None => MemberWatches::Unlisted,
    }
}

/// The watches of the members that have many.
pub struct RequestedCount {
    /// By pod. Only the numbers are kept.
    pub members: HashMap<String, HashMap<i64, u64>>,
    pub count: WatchCount,
}

impl RequestedCount {
    /// Asks one member after another, so that the others keep serving at full speed.
    #[boxed]
    pub async fn take(sources: &[MemberSource], now: Timestamp) -> Self {
        let deadline = Instant::now() + COUNT_TIMEOUT;
        let mut members = HashMap::new();
        let mut longest = Duration::ZERO;
        for source in sources {
            let began_at = Instant::now();
            if began_at >= deadline {
                break;
            }
            if let Some(paths) = source.watches(deadline - began_at).await {
                members.insert(
                    source.pod().to_owned(),
                    paths.iter().map(|(session, paths)| (session, paths.count)).collect(),
                );
            }
            longest = longest.max(began_at.elapsed());
        }
        Self { members, count: WatchCount { at: now, took_ms: longest.as_millis() as u64 } }
    }
}
