//! Replays the recordings of `make incidents` through the driver, the parsers and the rules for
//! causes.

use crate::Arc;
use std::{
    collections::BTreeMap,
    fs::{self, File},
    io::{BufRead, BufReader},
    path::Path,
};

use flate2::read::GzDecoder;
use menagerie_core::observed::ProbeOutcome;
use menagerie_kubernetes::driver::{self, EnsembleObjects};
use menagerie_model::ensemble::{
    finding::Finding,
    member::{Observation, Source},
};
use menagerie_state::FleetState;
use menagerie_zookeeper::{mntr, srvr};
use serde_json::{Value, json};

use super::*;

/// The kinds of findings that name a cause without having a fault.
const CAUSE_KINDS: [&str; 5] =
    ["image_gone", "object_missing", "server_list_too_long", "voters_scaled_away", "data_differs"];
/// Polls that time out delay the recorder's next ones.
const POLL_VALIDITY_MS: i64 = 20_000;

#[derive(Default)]
struct Replay {
    state: FleetState,
    /// By UID.
    objects: BTreeMap<String, Value>,
    /// The signs in each pod's last log, by the pod's UID.
    logs: HashMap<String, Inspection>,
}

impl Replay {
    /// A recording has only the last logs. They stand in for earlier ones, because a server repeats
    /// its errors.
    fn new(entries: &[Value]) -> Self {
        let logs = entries.iter().filter(|entry| entry["kind"] == "inspection").map(|entry| {
            let mut scanner = LogScanner::new(Inspection::default());
            entry["text"].as_str().unwrap().lines().for_each(|line| scanner.push(line));
            (entry["uid"].as_str().unwrap().to_owned(), scanner.finish())
        });
        Self { logs: logs.collect(), ..Self::default() }
    }

    fn status(&self) -> Option<Arc<EnsembleStatus>> {
        self.state.statuses.statuses().pop()
    }

    fn apply(&mut self, entry: &Value) {
        let at = Timestamp::from_ms(entry["at"].as_i64().unwrap());
        if entry["kind"] == "objects" {
            return self.apply_objects(entry, at);
        }
        let Some(status) = self.status() else { return };
        let pod = entry["pod"].as_str().unwrap();
        let uid = entry["uid"].as_str().unwrap();
        let text = entry["text"].as_str();
        let is_inspected = members_to_inspect(&status, at).any(|(member, _)| member.pod == pod);
        let log = if is_inspected { self.logs.get(uid) } else { None };
        self.state.record_probe(&status.name, pod, at, |probe| {
            if entry["kind"] == "srvr" {
                probe.record_srvr(
                    &uid.into(),
                    POLL_VALIDITY_MS,
                    at,
                    parse_outcome(text),
                    Source::Srvr,
                );
            }
            if let (Some("mntr"), Some(Ok(mntr::Reply::Mntr(mntr)))) =
                (entry["kind"].as_str(), text.map(mntr::parse))
            {
                probe.record_mntr(Observation { value: *mntr, at, from: Source::Mntr });
            }
            if let Some(log) = log {
                let mut found = Inspection { log_read_at: Some(at), ..log.clone() };
                found
                    .set_files(inspection::parse(entry["report"].as_str().unwrap_or_default(), at));
                probe.inspection = Some(Box::new(found));
            }
        });
    }

    fn apply_objects(&mut self, entry: &Value, at: Timestamp) {
        self.objects.retain(|uid, _| !entry["deleted"].as_array().unwrap().contains(&json!(uid)));
        for item in entry["changed"].as_array().unwrap() {
            self.objects.insert(item["metadata"]["uid"].as_str().unwrap().to_owned(), item.clone());
        }
        if let Some(objects) =
            EnsembleObjects::from_items(&Vec::from_iter(self.objects.values())).unwrap()
        {
            self.state.observe(driver::observe("incidents", &objects, at).unwrap(), None, at);
        }
    }
}

fn parse_outcome(response: Option<&str>) -> ProbeOutcome {
    match response.map(srvr::parse) {
        None => ProbeOutcome::Refused,
        Some(Ok(srvr::Reply::Serving(mode, srvr))) => ProbeOutcome::Serving { mode, srvr },
        Some(Ok(srvr::Reply::NotServing)) => ProbeOutcome::NotServing,
        Some(Ok(srvr::Reply::NotWhitelisted) | Err(_)) => ProbeOutcome::TimedOut,
    }
}

/// Returns the named causes, and `unknown` if a finding says that it has no cause.
fn causes(status: &EnsembleStatus) -> Vec<&'static str> {
    let mut causes = Vec::new();
    for finding in &status.findings {
        let explanation = status.explanation_of(finding);
        if let Finding::Faulty { fault, .. } = finding {
            causes.push(fault.key());
        } else if explanation.is_some_and(|explanation| explanation.unknown.is_some()) {
            causes.push("unknown");
        } else if CAUSE_KINDS.contains(&finding.kind()) {
            causes.push(finding.kind());
        }
    }
    causes
}

/// Checks that no other cause than the expected ones ever appears, and that the right one stands at
/// the end.
fn judge(recording: &Path) -> Result<(), String> {
    let lines = BufReader::new(GzDecoder::new(File::open(recording).unwrap())).lines();
    let mut entries: Vec<Value> =
        lines.map(|line| serde_json::from_str(&line.unwrap()).unwrap()).collect();
    let expected = entries.remove(0);
    let cause = expected["cause"].as_str();
    let is_listed =
        |field: &str, value: Value| expected[field].as_array().unwrap().contains(&value);
    let is_true = |found: &&str| {
        cause.is_some_and(|cause| [cause, "unknown"].contains(found))
            || is_listed("also", json!(found))
    };
    let mut replay = Replay::new(&entries);
    for entry in entries {
        replay.apply(&entry);
        if let Some(status) = replay.status().filter(|status| !causes(status).iter().all(is_true)) {
            return Err(format!("a wrong cause at {}: {:?}", entry["at"], status.findings));
        }
    }
    let status = replay.status().unwrap();
    let is_named = cause.is_none_or(|cause| {
        causes(&status).contains(&cause) && is_listed("health", json!(status.health))
    });
    if is_named { Ok(()) } else { Err(format!("{:?} with {:?}", status.health, status.findings)) }
}

#[test]
fn each_incident_gets_its_cause_and_no_other() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/incidents");
    let recordings: Vec<_> =
        fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()).collect();
    assert!(recordings.len() >= 40);
    let failures: Vec<String> = recordings
        .iter()
        .filter_map(|file| Some(format!("{}: {}", file.display(), judge(file).err()?)))
        .collect();
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}
