//! Parses the AdminServer's JSON responses.

use std::{borrow::Cow, collections::BTreeMap, fmt};

use menagerie_core::observed::{Directories, ProbeOutcome, RunningConfig};
use menagerie_model::{
    MyId, Zxid,
    ensemble::member::{Mntr, Srvr},
    znodes::usage::PACKET_LIMIT,
};
use serde::{
    Deserialize, Deserializer,
    de::{DeserializeOwned, MapAccess, Visitor},
};
use serde_json::value::RawValue;

use super::AdminError;
use super::EnforcedRules;
use crate::{mntr, refusal::NOT_SERVING, srvr};

#[derive(Deserialize)]
struct ErrorField {
    error: Option<String>,
}

#[derive(Deserialize)]
struct VotingView {
    current_config: BTreeMap<MyId, Server>,
}

#[derive(Deserialize)]
struct Server {
    learner_type: String,
}

#[derive(Deserialize)]
struct Stats {
    version: String,
    server_stats: Counters,
    node_count: u64,
}

#[derive(Deserialize)]
struct Counters {
    server_state: String,
    outstanding_requests: u64,
    avg_latency: f64,
    max_latency: f64,
    last_processed_zxid: u64,
    num_alive_client_connections: u32,
}

#[derive(Deserialize)]
struct Configuration {
    data_dir: String,
    data_log_dir: String,
    tick_time: Option<i64>,
    max_client_cnxns: Option<i64>,
    min_session_timeout: Option<i64>,
    max_session_timeout: Option<i64>,
}

#[derive(Deserialize)]
struct Limits {
    max_client_cnxns: i32,
}

#[derive(Deserialize)]
struct SystemProperties {
    #[serde(rename = "jute.maxbuffer")]
    max_buffer: Option<String>,
    #[serde(rename = "zookeeper.skipACL")]
    skip_acl: Option<String>,
    #[serde(rename = "zookeeper.enforceQuota")]
    enforce_quota: Option<String>,
}

impl SystemProperties {
    /// The error doesn't quote the start of the body, which may hold passwords.
    fn parse(body: &[u8]) -> Result<Self, AdminError> {
        serde_json::from_slice(body).map_err(|_| AdminError::UnexpectedResponse(String::new()))
    }
}

/// Parses `skipACL` and `enforceQuota` as the server does.
pub fn enforced_rules(body: &[u8]) -> Result<EnforcedRules, AdminError> {
    let SystemProperties { skip_acl, enforce_quota, .. } = SystemProperties::parse(body)?;
    Ok(EnforcedRules {
        acls: skip_acl.as_deref() != Some("yes"),
        quotas: enforce_quota.is_some_and(|text| text.eq_ignore_ascii_case("true")),
    })
}

/// Parses `jute.maxbuffer`. Like the server, it takes the default in place of a value that is no
/// number.
pub fn max_buffer(body: &[u8]) -> Result<u64, AdminError> {
    let properties = SystemProperties::parse(body)?;
    Ok(properties.max_buffer.as_deref().and_then(parse_number).unwrap_or(PACKET_LIMIT))
}

fn parse_number(text: &str) -> Option<u64> {
    match text.to_ascii_lowercase().strip_prefix("0x") {
        Some(hex) => u64::from_str_radix(hex, 16).ok(),
        None => text.parse().ok(),
    }
}

/// Parses `maxClientCnxns`; 0 is unlimited.
pub fn max_client_connections(body: &[u8]) -> Result<u32, AdminError> {
    let limits = parse::<Limits>(body)?;
    Ok(limits.map_or(0, |limits| limits.max_client_cnxns.max(0).unsigned_abs()))
}

/// Parses the running settings; `None` while the server does not serve.
pub fn conf(body: &[u8]) -> Result<Option<RunningConfig>, AdminError> {
    let Some(config) = parse::<Configuration>(body)? else { return Ok(None) };
    let settings = [
        config.tick_time,
        config.max_client_cnxns,
        config.min_session_timeout,
        config.max_session_timeout,
        None,
        None,
    ];
    let directories = Directories::new(&config.data_dir, &config.data_log_dir);
    Ok(Some(RunningConfig { directories, settings: settings.map(|value| value?.try_into().ok()) }))
}

/// Parses the participants, sorted by ID; `None` while the server does not serve.
pub fn voting_view(body: &[u8]) -> Result<Option<Vec<MyId>>, AdminError> {
    let Some(view) = parse::<VotingView>(body)? else { return Ok(None) };
    let servers = view.current_config.into_iter();
    let voters = servers.filter(|(_, server)| server.learner_type == "participant");
    Ok(Some(voters.map(|(id, _)| id).collect()))
}

/// Parses the same keys as `mntr` has; `None` while the server does not serve.
pub fn monitor(body: &[u8]) -> Result<Option<Mntr>, AdminError> {
    // If no server runs, `monitor` returns Jetty's NullPointerException page (seen on 3.9.4).
    if body.starts_with(b"<html>") {
        return Ok(None);
    }
    // Parsing from `str` validates UTF-8 once instead of once per string.
    match serde_json::from_str::<Pairs>(str::from_utf8(body).unwrap_or_default()) {
        Ok(pairs) if pairs.iter().rev().any(|pair| pair == ("error", "null")) => {
            Ok(Some(mntr::from_pairs(pairs.iter())))
        }
        _ => parse::<ErrorField>(body).map(|_| None),
    }
}

/// Parses the same figures as `srvr` has.
pub fn server_stats(body: &[u8]) -> Result<ProbeOutcome, AdminError> {
    // Thousands of these arrive per second. A response with figures has no error, so the common
    // case is parsed only once.
    let Some(stats) = serde_json::from_slice::<Stats>(body).map(Some).or_else(|_| parse(body))?
    else {
        return Ok(ProbeOutcome::NotServing);
    };
    let counters = stats.server_stats;
    let mode = srvr::parse_mode(&counters.server_state)
        .ok_or(AdminError::UnexpectedResponse(counters.server_state))?;
    let srvr = Srvr {
        version: srvr::parse_version(&stats.version),
        zxid: Zxid(counters.last_processed_zxid),
        latency_avg_ms: counters.avg_latency,
        latency_max_ms: counters.max_latency,
        connections: counters.num_alive_client_connections,
        outstanding: counters.outstanding_requests,
        znodes: stats.node_count,
    };
    Ok(ProbeOutcome::Serving { mode, srvr })
}

/// Parses the body as `T`. Returns `None` if the server reports that it isn't serving.
pub fn parse<T: DeserializeOwned>(body: &[u8]) -> Result<Option<T>, AdminError> {
    let unexpected = |_| {
        AdminError::UnexpectedResponse(
            String::from_utf8_lossy(&body[..body.len().min(80)]).into_owned(),
        )
    };
    match serde_json::from_slice::<ErrorField>(body).map_err(unexpected)?.error {
        Some(error) if error == NOT_SERVING => Ok(None),
        Some(error) => Err(AdminError::Reported(error)),
        None => serde_json::from_slice(body).map(Some).map_err(unexpected),
    }
}

/// The borrowed keys and values of a flat JSON object, in document order. `monitor` has about 500,
/// of which only 20 are needed.
struct Pairs<'a>(Vec<(Key<'a>, &'a RawValue)>);

/// A key, copied only if it contains an escape.
#[derive(Deserialize)]
struct Key<'a>(#[serde(borrow)] Cow<'a, str>);

impl<'a> Pairs<'a> {
    /// Enough for a usual response, so that the pairs aren't copied while they grow.
    const CAPACITY: usize = 640;

    /// Iterates over the pairs, without the quotes around string values.
    fn iter(&self) -> impl DoubleEndedIterator<Item = (&str, &str)> {
        self.0.iter().map(|(Key(key), value)| (&**key, unquote(value.get())))
    }
}

fn unquote(raw: &str) -> &str {
    raw.strip_prefix('"').and_then(|text| text.strip_suffix('"')).unwrap_or(raw)
}

impl<'a> Deserialize<'a> for Pairs<'a> {
    fn deserialize<D: Deserializer<'a>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_map(Self(Vec::with_capacity(Self::CAPACITY)))
    }
}

impl<'a> Visitor<'a> for Pairs<'a> {
    type Value = Self;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an object")
    }

    fn visit_map<M: MapAccess<'a>>(mut self, mut map: M) -> Result<Self, M::Error> {
        while let Some(pair) = map.next_entry()? {
            self.0.push(pair);
        }
        Ok(self)
    }
}

#[cfg(test)]
mod tests {
    use menagerie_core::observed::Mode;

    use super::*;

    macro_rules! fixture {
        ($name:literal) => {
            include_bytes!(concat!("../fixtures/", $name))
        };
    }

    #[test]
    fn voting_view_lists_participants() {
        assert_eq!(voting_view(fixture!("3.8.0.voting_view.json")).unwrap(), Some(vec![1, 2, 3]));
        assert_eq!(voting_view(fixture!("not-serving.voting_view.json")).unwrap(), None);
    }

    #[test]
    fn configuration_has_directories_and_settings() {
        let config = conf(fixture!("3.8.0-leader.configuration.json")).unwrap().unwrap();
        assert_eq!(
            config.directories,
            Directories::new("/var/lib/zookeeper/s2/data", "/var/lib/zookeeper/s2/datalog")
        );
        assert_eq!(config.settings, [Some(2_000), Some(0), Some(4_000), Some(40_000), None, None]);
    }

    #[test]
    fn monitor_parses_like_mntr() {
        let mntr = monitor(fixture!("3.8.0-leader.monitor.json")).unwrap().unwrap();
        assert_eq!(
            (mntr.quorum_size, mntr.synced_voters, mntr.data_size),
            (Some(3), Some(2), Some(224_633_983))
        );
        let prometheus = monitor(fixture!("3.9.4-leader.monitor.json")).unwrap().unwrap();
        assert_eq!(
            (prometheus.quorum_size, prometheus.peer_state.as_deref()),
            (Some(3), Some("leading - broadcast"))
        );
        let heap = monitor(br#"{"jvm_memory_bytes_used{area=\"heap\"}": 2.5E8, "error": null}"#)
            .unwrap()
            .unwrap()
            .load
            .heap;
        assert_eq!(heap, Some(250_000_000));
        assert!(matches!(
            monitor(br#"{"error": "Unknown command"}"#),
            Err(AdminError::Reported(_))
        ));
    }

    #[test]
    fn max_buffer_is_only_the_property_that_servers_read() {
        for (json, expected) in [
            (r#"{"jute.maxbuffer": "4194304"}"#, 4_194_304),
            (r#"{"jute.maxbuffer": "0x400000"}"#, 4_194_304),
            (r#"{"jute.maxbuffer": "4m"}"#, PACKET_LIMIT),
            (r#"{"zookeeper.jute.maxbuffer": "4194304"}"#, PACKET_LIMIT),
        ] {
            assert_eq!(max_buffer(json.as_bytes()).unwrap(), expected, "{json}");
        }
    }

    #[test]
    fn acls_and_quotas_are_enforced_as_servers_read_their_properties() {
        for (json, acls, quotas) in [
            ("{}", true, false),
            (r#"{"zookeeper.skipACL": "yes", "zookeeper.enforceQuota": "TRUE"}"#, false, true),
            (r#"{"zookeeper.skipACL": "true", "zookeeper.enforceQuota": "yes"}"#, true, false),
        ] {
            assert_eq!(
                enforced_rules(json.as_bytes()).unwrap(),
                EnforcedRules { acls, quotas },
                "{json}"
            );
        }
    }

    #[test]
    fn null_pointer_page_means_not_serving() {
        assert_eq!(monitor(fixture!("not-serving.monitor.html")).unwrap(), None);
    }

    #[test]
    fn server_stats_parses_like_srvr() {
        let ProbeOutcome::Serving { mode, srvr } =
            server_stats(fixture!("3.9.4-follower.server_stats.json")).unwrap()
        else {
            panic!()
        };
        assert_eq!(
            (mode, srvr.version.as_str(), srvr.zxid),
            (Mode::Follower, "3.9.4", Zxid(0x1_0003_0d70))
        );
        assert_eq!(
            server_stats(fixture!("not-serving.server_stats.json")).unwrap(),
            ProbeOutcome::NotServing
        );
    }

    #[test]
    fn unknown_command_and_non_json_are_errors() {
        assert!(matches!(
            voting_view(br#"{"error":"Unknown command: voting_view"}"#),
            Err(AdminError::Reported(_))
        ));
        assert!(matches!(voting_view(b"hello"), Err(AdminError::UnexpectedResponse(_))));
    }
}
