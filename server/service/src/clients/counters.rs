//! One reading of the members' counters. The load of each top-level znode follows from the one
//! before.

use std::collections::{BTreeMap, HashMap};

use futures::future::join_all;
use menagerie_model::{
    ensemble::activity::{Activity, PathCounters},
    znodes::ZnodePath,
};
use menagerie_view::ensemble::client_load::PathLoad;
use tokio::time::Instant;

use super::source::MemberSource;
use crate::boxed;

pub struct Counters {
    /// The watches of all members. `None` unless each has reported its own.
    pub watches: Option<u64>,
    /// The paths in use, the busiest first. `None` if no member has counted by path in both
    /// readings.
    pub paths: Option<Vec<PathLoad>>,
    pub is_first: bool,
    /// By pod.
    members: HashMap<String, MemberCounters>,
}

struct MemberCounters {
    at: Instant,
    /// Sorted by name.
    paths: Vec<PathCounters>,
}

impl Counters {
    #[boxed]
    pub async fn take(sources: &[MemberSource], previous: Option<&Self>) -> Self {
        let read = async |source: &MemberSource| Some((source.counters().await?, Instant::now()));
        let answers = join_all(sources.iter().map(read)).await;
        let watches = answers.iter().map(|answer| answer.as_ref()?.0.watches).sum();
        let mut members = HashMap::new();
        for (source, answer) in sources.iter().zip(answers) {
            if let Some((mntr, at)) = answer
                && mntr.load.activity.is_some()
            {
                members.insert(source.pod().to_owned(), MemberCounters { at, paths: mntr.paths });
            }
        }
        let paths = previous.and_then(|previous| path_loads(&previous.members, &members));
        Self { watches, paths, is_first: previous.is_none(), members }
    }
}

/// Each member counts its own reads, but the writes of all.
fn path_loads(
    before: &HashMap<String, MemberCounters>,
    after: &HashMap<String, MemberCounters>,
) -> Option<Vec<PathLoad>> {
    let mut members =
        after.iter().filter_map(|(pod, after)| Some((before.get(pod)?, after))).peekable();
    members.peek()?;
    let mut loads: BTreeMap<&str, PathLoad> = BTreeMap::new();
    for (before, after) in members {
        let seconds = after.at.duration_since(before.at).as_secs_f64().max(f64::EPSILON);
        for counters in &after.paths {
            let earlier = before
                .paths
                .binary_search_by(|other| other.name.cmp(&counters.name))
                .map(|index| before.paths[index].activity);
            let Some(new) = counters
                .activity
                .since(earlier.unwrap_or_default())
                .filter(|new| *new != Activity::default())
            else {
                continue;
            };
            let Ok(path) = ZnodePath::parse(&format!("/{}", counters.name)) else { continue };
            let load = loads.entry(&counters.name).or_insert(PathLoad {
                path,
                reads: 0.0,
                writes: 0.0,
                written_bytes: 0.0,
            });
            load.reads += new.reads as f64 / seconds;
            load.writes = load.writes.max(new.writes as f64 / seconds);
            load.written_bytes = load.written_bytes.max(new.written_bytes as f64 / seconds);
        }
    }
    let mut loads: Vec<PathLoad> = loads.into_values().collect();
    loads.sort_by(|a, b| (b.reads + b.writes).total_cmp(&(a.reads + a.writes)));
    Some(loads)
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    #[test]
    fn reads_of_members_add_up_but_their_writes_do_not() {
        let start = Instant::now();
        let members = |seconds: u64, paths: &[(&str, u64, u64)]| {
            let counters = |&(name, reads, writes): &(&str, u64, u64)| PathCounters {
                name: name.into(),
                activity: Activity {
                    reads,
                    writes,
                    written_bytes: 100 * writes,
                    ..Activity::default()
                },
                quota_rejections: 0,
            };
            let member = || MemberCounters {
                at: start + Duration::from_secs(seconds),
                paths: paths.iter().map(counters).collect(),
            };
            HashMap::from([("zk-0".to_owned(), member()), ("zk-1".to_owned(), member())])
        };
        let before = members(0, &[("busy", 10, 10), ("idle", 9_000, 9_000)]);
        let after = members(2, &[("busy", 30, 50), ("idle", 9_000, 9_000), ("new", 0, 2)]);
        let loads = path_loads(&before, &after).unwrap();
        let loads: Vec<_> = loads
            .iter()
            .map(|load| (load.path.as_str(), load.reads, load.writes, load.written_bytes))
            .collect();
        assert_eq!(loads, [("/busy", 20.0, 20.0, 2_000.0), ("/new", 0.0, 1.0, 100.0)]);
        assert_eq!(path_loads(&HashMap::new(), &after), None);
    }
}
