//! Parses the response to `mntr`, and the same keys from the AdminServer's `monitor` command.
//!
//! Servers report about 400 keys, and every client namespace adds more. Only those in the model are
//! parsed.

use std::collections::BTreeMap;

use menagerie_model::ensemble::{
    activity::{Activity, PathCounters},
    member::Mntr,
};

use super::refusal::{self, Refusal};

/// A server's response to `mntr`.
#[derive(Clone, Debug, PartialEq)]
pub enum Reply {
    Mntr(Box<Mntr>),
    /// The server has no leader, or hasn't synced with it yet.
    NotServing,
    /// `mntr` is not on the whitelist (the default from 3.5.3 on).
    NotWhitelisted,
}

/// The error for text that isn't a ZooKeeper response.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("invalid response to mntr: {0:?}")]
pub struct ParseMntrError(pub String);

/// Parses a response. Each line has a key and a value, separated by the first tab.
pub fn parse(text: &str) -> Result<Reply, ParseMntrError> {
    match refusal::parse(text) {
        Some(Refusal::NotServing) => return Ok(Reply::NotServing),
        Some(Refusal::NotWhitelisted) => return Ok(Reply::NotWhitelisted),
        None => {}
    }
    if !text.starts_with("zk_") {
        return Err(ParseMntrError(text.chars().take(80).collect()));
    }
    let pairs = text.lines().filter_map(|line| line.strip_prefix("zk_")?.split_once('\t'));
    Ok(Reply::Mntr(from_pairs(pairs).into()))
}

/// Returns the start of a response without the whole lines that count reads and writes by top-level
/// znode. Those of `/zookeeper` stay, because they show that a quota was edited.
pub fn without_path_lines(response: &[u8]) -> Vec<u8> {
    let mut kept = Vec::new();
    for line in response.split_inclusive(|byte| *byte == b'\n') {
        let text = String::from_utf8_lossy(line);
        let counts_path =
            text.contains("_read_per_namespace") || text.contains("_write_per_namespace");
        let is_own = text.contains("_zookeeper_write_") || text.contains(r#"{key="zookeeper"}"#);
        if !counts_path || is_own || !text.ends_with('\n') {
            kept.extend_from_slice(line);
        }
    }
    kept
}

/// Builds the metrics from key-value pairs. The keys must not have the `zk_` prefix.
pub fn from_pairs<'a>(pairs: impl Iterator<Item = (&'a str, &'a str)>) -> Mntr {
    let mut mntr = Mntr::default();
    let mut synced_followers = None;
    let mut connects = None;
    let mut reads = 0;
    let mut expiries = 0;
    let mut paths: BTreeMap<&str, PathCounters> = BTreeMap::new();
    for (key, value) in pairs {
        match key {
            "peer_state" => mntr.peer_state = Some(value.to_owned()),
            "quorum_size" => mntr.quorum_size = parse_u16(value),
            "synced_followers" => synced_followers = parse_u16(value),
            "synced_non_voting_followers" => mntr.synced_non_voting = parse_u16(value),
            "digest_mismatches_count" => mntr.digest_mismatches = parse_count(value),
            "approximate_data_size" => mntr.data_size = parse_count(value),
            "watch_count" => mntr.watches = parse_count(value),
            "znode_count" => mntr.znodes = parse_count(value),
            "ephemerals_count" => mntr.ephemerals = parse_count(value),
            "open_file_descriptor_count" => mntr.open_fds = parse_count(value),
            "max_file_descriptor_count" => mntr.load.max_fds = parse_count(value),
            "pending_syncs" => mntr.load.pending_syncs = parse_count(value),
            "cnt_readlatency"
            | "cnt_updatelatency"
            | "readlatency_count"
            | "updatelatency_count" => {
                add(&mut mntr.load.requests.get_or_insert_default().count, value);
                if key.contains("read") {
                    add(&mut reads, value);
                }
            }
            "connection_rejected" => add(&mut mntr.load.signals.rejected_connections, value),
            "stale_sessions_expired" => add(&mut expiries, value),
            "connection_request_count" => connects = parse_count(value),
            "sum_readlatency" | "sum_updatelatency" | "readlatency_sum" | "updatelatency_sum" => {
                add(&mut mntr.load.requests.get_or_insert_default().ms, value)
            }
            "cnt_fsynctime" | "fsynctime_count" => {
                add(&mut mntr.load.fsyncs.get_or_insert_default().count, value)
            }
            "sum_fsynctime" | "fsynctime_sum" => {
                add(&mut mntr.load.fsyncs.get_or_insert_default().ms, value)
            }
            r#"jvm_memory_bytes_used{area="heap"}"# => mntr.load.heap = parse_count(value),
            _ => add_path_counter(&mut paths, key, value),
        }
    }
    let total = |counter: fn(&PathCounters) -> u64| {
        paths.values().map(counter).fold(0, u64::saturating_add)
    };
    mntr.load.activity = connects.map(|connects| Activity {
        reads,
        writes: total(|path| path.activity.writes),
        written_bytes: total(|path| path.activity.written_bytes),
        connects,
        expiries,
    });
    mntr.load.signals.quota_rejections = total(|path| path.quota_rejections);
    mntr.load.signals.quota_edits = paths.get("zookeeper").map_or(0, |path| path.activity.writes);
    mntr.paths = paths
        .into_iter()
        .map(|(name, counters)| PathCounters { name: name.to_owned(), ..counters })
        .collect();
    // The leader's count of synced followers includes non-voting ones: joining servers, and those
    // that a reconfig has removed.
    mntr.synced_voters =
        synced_followers.map(|total| total.saturating_sub(mntr.synced_non_voting.unwrap_or(0)));
    mntr
}

/// Adds the value if its key counts the reads, writes or rejections below a top-level znode.
///
/// The default provider has keys like `cnt_NAME_write_per_namespace`. Those of the Prometheus
/// provider look like `write_per_namespace_count{key="NAME"}`, and don't escape the name.
fn add_path_counter<'a>(paths: &mut BTreeMap<&'a str, PathCounters>, key: &'a str, value: &str) {
    if !key.ends_with("_per_namespace") && !key.ends_with('}') {
        return;
    }
    let find = |forms: [(&str, &str); 2]| {
        forms
            .into_iter()
            .find_map(|(prefix, suffix)| key.strip_prefix(prefix)?.strip_suffix(suffix))
    };
    if let Some(name) =
        find([("cnt_", "_read_per_namespace"), ("read_per_namespace_count{key=\"", "\"}")])
    {
        add(&mut paths.entry(name).or_default().activity.reads, value);
    } else if let Some(name) =
        find([("cnt_", "_write_per_namespace"), ("write_per_namespace_count{key=\"", "\"}")])
    {
        add(&mut paths.entry(name).or_default().activity.writes, value);
    } else if let Some(name) =
        find([("sum_", "_write_per_namespace"), ("write_per_namespace_sum{key=\"", "\"}")])
    {
        add(&mut paths.entry(name).or_default().activity.written_bytes, value);
    } else if let Some(name) = find([
        ("", "_quota_exceeded_error_per_namespace"),
        ("quota_exceeded_error_per_namespace{key=\"", "\"}"),
    ]) {
        add(&mut paths.entry(name).or_default().quota_rejections, value);
    }
}

/// Parses a count. The default metrics provider writes integers. The Prometheus provider writes
/// floats such as `2.24634122E8`, and `NaN` for no value.
fn parse_count(value: &str) -> Option<u64> {
    let number: f64 = value.trim().parse().ok()?;
    (number.is_finite() && number >= 0.0).then_some(number as u64)
}

fn add(sum: &mut u64, value: &str) {
    *sum = sum.saturating_add(parse_count(value).unwrap_or(0));
}

fn parse_u16(value: &str) -> Option<u16> {
    parse_count(value).and_then(|n| u16::try_from(n).ok())
}

#[cfg(test)]
mod tests {
    use menagerie_model::ensemble::{
        activity::Signals,
        member::{Load, Timing},
    };

    use super::*;

    fn parse_metrics(text: &str) -> Mntr {
        match parse(text).unwrap() {
            Reply::Mntr(mntr) => *mntr,
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn default_provider_output_parses() {
        let mntr = parse_metrics(include_str!("fixtures/3.8.0-leader.mntr.txt"));
        let expected = Mntr {
            peer_state: Some("leading - broadcast".into()),
            quorum_size: Some(3),
            synced_voters: Some(2),
            synced_non_voting: Some(0),
            digest_mismatches: Some(0),
            data_size: Some(224_633_983),
            znodes: Some(200_021),
            watches: Some(2),
            ephemerals: Some(6),
            open_fds: Some(50),
            load: Load {
                requests: Some(Timing { count: 329, ms: 2_116 }),
                fsyncs: Some(Timing { count: 492, ms: 825 }),
                max_fds: Some(20_000),
                pending_syncs: Some(0),
                signals: Signals { quota_edits: 5, ..Signals::default() },
                activity: Some(Activity {
                    reads: 6,
                    writes: 1_725,
                    written_bytes: 24_716,
                    connects: 3,
                    expiries: 3,
                }),
                ..Load::default()
            },
            paths: mntr.paths.clone(),
        };
        assert_eq!(mntr, expected);
    }

    #[test]
    fn both_providers_count_by_top_level_znode() {
        for text in [
            include_str!("fixtures/3.9.4-quota.mntr.txt"),
            include_str!("fixtures/3.9.4-quota-prometheus.mntr.txt"),
        ] {
            let mntr = parse_metrics(text);
            let paths: Vec<_> = mntr
                .paths
                .iter()
                .map(|path| {
                    (
                        path.name.as_str(),
                        path.activity.reads,
                        path.activity.writes,
                        path.activity.written_bytes,
                    )
                })
                .collect();
            assert_eq!(
                paths,
                [("team-a", 2, 3, 25), ("zookeeper", 2, 3, 169), (r#"我 "a_b"\"#, 0, 1, 9)]
            );
            assert_eq!(
                mntr.load.activity,
                Some(Activity {
                    reads: 8,
                    writes: 7,
                    written_bytes: 203,
                    connects: 10,
                    expiries: 0
                })
            );
            assert_eq!(
                mntr.load.signals,
                Signals { rejected_connections: 0, quota_edits: 3, quota_rejections: 2 }
            );
        }
    }

    #[test]
    fn prometheus_floats_labels_and_nans_parse() {
        let mntr = parse_metrics(include_str!("fixtures/3.9.4-leader.mntr.txt"));
        assert_eq!(
            (mntr.quorum_size, mntr.synced_voters, mntr.data_size),
            (Some(3), Some(2), Some(224_634_122))
        );
        assert_eq!((mntr.watches, mntr.open_fds), (Some(1), Some(72)));
        assert_eq!(
            (mntr.load.requests, mntr.load.heap),
            (Some(Timing { count: 200_017, ms: 14_771_504 }), Some(513_724_416))
        );
        assert_eq!(mntr.digest_mismatches, Some(0));
        assert_eq!(parse_metrics("zk_watch_count\tNaN\nzk_quorum_size\t-1\n").watches, None);
    }

    #[test]
    fn follower_reports_no_synced_voters() {
        let mntr = parse_metrics(include_str!("fixtures/3.8.0-follower.mntr.txt"));
        assert_eq!(
            (mntr.peer_state.as_deref(), mntr.synced_voters),
            (Some("following - broadcast"), None)
        );
    }

    #[test]
    fn joiner_counts_as_synced_non_voter() {
        let mntr = parse_metrics(include_str!("fixtures/joiner-before-reconfig.mntr.txt"));
        assert_eq!(
            (mntr.quorum_size, mntr.synced_voters, mntr.synced_non_voting),
            (Some(1), Some(0), Some(1))
        );
    }

    #[test]
    fn observer_is_not_a_synced_follower() {
        let mntr = parse_metrics(include_str!("fixtures/leader-with-observer.mntr.txt"));
        assert_eq!(
            (mntr.quorum_size, mntr.synced_voters, mntr.synced_non_voting),
            (Some(3), Some(2), Some(0))
        );
    }

    #[test]
    fn zookeeper_3_4_output_parses() {
        let mntr = parse_metrics(
            "zk_version\t3.4.14-x, built on y\nzk_server_state\tleader\nzk_followers\t2\n\
             zk_synced_followers\t2\nzk_watch_count\t7\n",
        );
        assert_eq!((mntr.quorum_size, mntr.synced_voters, mntr.watches), (None, Some(2), Some(7)));
    }

    #[test]
    fn refusals_differ_from_invalid_responses() {
        assert_eq!(
            parse("mntr is not executed because it is not in the whitelist.\n"),
            Ok(Reply::NotWhitelisted)
        );
        assert_eq!(
            parse("This ZooKeeper instance is not currently serving requests\n"),
            Ok(Reply::NotServing)
        );
        assert!(parse("<html>").is_err());
    }
}
