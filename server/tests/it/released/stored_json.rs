//! Stored JSON keeps its names and shapes (`tests/golden/stored`).

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
};

use menagerie_core::observed::CommittedConfig;
use menagerie_model::{
    IntoEnumIterator, Role, VariantArray, Verb,
    access::{AccountKind, Scheme},
    actions::{ActionKind, data::DataAction},
    alerts::{Alert, Delivery, Mute, Threshold, notice::Notice, receiver::ReceiverSettings},
    audit::{AuditAction, AuditResult},
    backups::BackupState,
    ensemble::data_loss::DataLoss,
    moves::Move,
    operations::{ControlRequest, FailureReason, OperationState, StepRecord},
    plan::Plan,
    requests::{Cause, Decision, StartTime, Subject, bulk::BulkChange},
    self_service::{
        policy::{Policy, PolicyDecision},
        request_state::RequestState,
    },
    timeline::{
        Event,
        past::PastState,
        series::{Metric, ROLES},
    },
    znodes::usage::Usage,
};
use menagerie_zookeeper::znodes::Write;
use serde::{Serialize, de::DeserializeOwned};
use serde_json::{Value, json};

use super::differences;
use crate::support::environment::repository;

type RoundTrip = fn(&Value) -> serde_json::Result<Value>;

fn round_trip<T: Serialize + DeserializeOwned>(stored: &Value) -> serde_json::Result<Value> {
    serde_json::to_value(T::deserialize(stored)?)
}

/// Every type that is stored as JSON, with the name of its file.
const FORMATS: [(&str, RoundTrip); 23] = [
    ("alert", round_trip::<Alert>),
    ("alert-delivery", round_trip::<Delivery>),
    ("alert-mute", round_trip::<Mute>),
    ("alert-threshold", round_trip::<Threshold>),
    ("bulk-change", round_trip::<BulkChange>),
    ("data-loss", round_trip::<DataLoss>),
    ("ensemble-configuration", round_trip::<CommittedConfig>),
    ("ensemble-move", round_trip::<Move>),
    ("notice", round_trip::<Notice>),
    ("operation-failure", round_trip::<FailureReason>),
    ("operation-plan", round_trip::<Plan>),
    ("operation-step", round_trip::<StepRecord>),
    ("policy", round_trip::<Policy>),
    ("policy-decision", round_trip::<PolicyDecision>),
    ("receiver", round_trip::<ReceiverSettings>),
    ("request-cause", round_trip::<Cause>),
    ("request-decision", round_trip::<Decision>),
    ("request-start", round_trip::<StartTime>),
    ("request-subject", round_trip::<Subject>),
    ("timeline-event", round_trip::<Event>),
    ("timeline-state", round_trip::<PastState>),
    ("znode-undo", round_trip::<Write>),
    ("znode-usage", round_trip::<Usage>),
];

const BACKUP_STATES: [BackupState; 3] =
    [BackupState::Running, BackupState::Done, BackupState::Failed { reason: String::new() }];

struct Sample {
    /// The sample's file name and line number.
    origin: String,
    value: Value,
    /// JSON pointer to the part of the value that this sample covers.
    pointer: String,
    round_trip: RoundTrip,
}

fn read_golden(file: &str) -> String {
    fs::read_to_string(repository("server/tests/golden/stored").join(file)).unwrap()
}

fn samples() -> Vec<Sample> {
    let mut samples = Vec::new();
    for (name, round_trip) in FORMATS {
        let lines: Vec<(String, Value)> = read_golden(&format!("{name}.jsonl"))
            .lines()
            .map(|line| serde_json::from_str(line).unwrap())
            .collect();
        for (index, (pointer, part)) in lines.iter().enumerate() {
            let value = with_replacement(&lines[0].1, pointer, part.clone());
            samples.push(Sample {
                origin: format!("{name}.jsonl:{}", index + 1),
                value,
                pointer: pointer.clone(),
                round_trip,
            });
        }
    }
    samples.extend(audit_action_samples());
    samples
}

/// A request for a znode change stores an audit action. Its samples come from `keys.txt`, so that a
/// new action is listed only once.
fn audit_action_samples() -> Vec<Sample> {
    let (_, subject): (String, Value) =
        serde_json::from_str(read_golden("request-subject.jsonl").lines().next().unwrap()).unwrap();
    let pointer = "/direct/effect/znodes/action";
    let sample = |key: &str| Sample {
        origin: format!("keys.txt: {key}"),
        value: with_replacement(&subject, pointer, json!(key)),
        pointer: pointer.into(),
        round_trip: round_trip::<Subject>,
    };
    read_golden("keys.txt")
        .lines()
        .filter_map(|line| line.strip_prefix("audit_event.action "))
        .chain(["unreadable"])
        .map(sample)
        .collect()
}

fn with_replacement(value: &Value, pointer: &str, part: Value) -> Value {
    let mut value = value.clone();
    *value.pointer_mut(pointer).unwrap() = part;
    value
}

/// A string or an object's key, which may be the name of a variant.
struct Name {
    text: String,
    /// JSON pointer to the string or object.
    pointer: String,
    /// The root value, with this name replaced by `?`.
    masked: Value,
}

/// Lists the names at and below a pointer.
fn names(root: &Value, pointer: &str) -> Vec<Name> {
    match root.pointer(pointer).unwrap() {
        Value::String(text) => {
            vec![Name {
                text: text.clone(),
                pointer: pointer.into(),
                masked: with_replacement(root, pointer, json!("?")),
            }]
        }
        Value::Array(items) => {
            (0..items.len()).flat_map(|index| names(root, &format!("{pointer}/{index}"))).collect()
        }
        Value::Object(fields) => {
            let mut all_names = Vec::new();
            for (key, value) in fields {
                let mut renamed = fields.clone();
                renamed.remove(key);
                renamed.insert("?".into(), value.clone());
                all_names.push(Name {
                    text: key.clone(),
                    pointer: pointer.into(),
                    masked: with_replacement(root, pointer, renamed.into()),
                });
                all_names.extend(names(root, &format!("{pointer}/{key}")));
            }
            all_names
        }
        _ => Vec::new(),
    }
}

/// Parses an enum's variants from serde's error for the unknown variant `?`.
fn expected_variants(error: &str) -> Option<Vec<String>> {
    Some(
        error
            .strip_prefix("unknown variant `?`")?
            .split('`')
            .skip(1)
            .step_by(2)
            .map(str::to_owned)
            .collect(),
    )
}

/// Returns the variants of `T` that are missing from `list`.
fn missing_variants<T: Serialize + DeserializeOwned>(list: &[T]) -> Vec<String> {
    let error = T::deserialize(json!("?")).err().unwrap();
    let mut variants = expected_variants(&error.to_string()).unwrap();
    let values: Vec<_> = list.iter().map(|value| json!(value)).collect();
    variants.retain(|variant| {
        !values.iter().any(|value| value == variant || value.get(variant).is_some())
    });
    variants
}

/// Lists the variants that have no sample, for every enum that occurs in the samples.
///
/// Serde's error for an unknown variant lists the known ones, so replacing each name with `?` finds
/// the enums, however they are tagged or nested.
fn variants_without_sample(samples: &[Sample]) -> Vec<String> {
    let mut covered: BTreeMap<(Vec<String>, bool), BTreeSet<String>> = BTreeMap::new();
    for sample in samples {
        let error_of = |value: &Value| {
            (sample.round_trip)(value).err().map(|error| error.to_string()).unwrap_or_default()
        };
        for name in names(&sample.value, &sample.pointer) {
            if let Some(variants) = expected_variants(&error_of(&name.masked)) {
                // Distinguishes `Intent` from `ActionKind`, which have the same variants.
                let is_tag = error_of(&with_replacement(&sample.value, &name.pointer, json!(true)))
                    .contains("variant identifier");
                covered.entry((variants, is_tag)).or_default().insert(name.text);
            }
        }
    }
    covered
        .into_iter()
        .flat_map(|((variants, _), sampled)| {
            variants.into_iter().filter(move |variant| !sampled.contains(variant))
        })
        .collect()
}

#[test]
fn every_sample_round_trips_unchanged() {
    let mut errors = Vec::new();
    for Sample { origin, value, round_trip, .. } in samples() {
        match round_trip(&value) {
            Ok(written) => errors.extend(
                differences(&value, &written, &[])
                    .into_iter()
                    .map(|difference| format!("{origin}: {difference}")),
            ),
            Err(error) => errors.push(format!("{origin}: {error}")),
        }
    }
    assert!(errors.is_empty(), "{errors:#?}");
}

#[test]
fn every_stored_variant_has_a_sample() {
    assert_eq!(
        variants_without_sample(&samples()),
        [""; 0],
        "add a line for each to tests/golden/stored"
    );
}

#[test]
fn variant_without_sample_is_detected() {
    // One variant of an externally tagged enum, and one of an internally tagged enum.
    let is_excluded = |sample: &Sample| {
        let part = sample.value.pointer(&sample.pointer).unwrap();
        part == "SingleMember" || part["action"] == "scale"
    };
    let remaining: Vec<_> = samples().into_iter().filter(|sample| !is_excluded(sample)).collect();
    assert_eq!(
        BTreeSet::from_iter(variants_without_sample(&remaining)),
        BTreeSet::from(["SingleMember".into(), "scale".into()])
    );
}

#[test]
fn every_stored_field_has_a_sample() {
    let samples = samples();
    let names_in =
        |value: &Value, pointer: &str| names(value, pointer).into_iter().map(|name| name.text);
    let known: BTreeSet<_> =
        samples.iter().flat_map(|sample| names_in(&sample.value, &sample.pointer)).collect();
    let written: BTreeSet<_> = samples
        .iter()
        .flat_map(|sample| names_in(&(sample.round_trip)(&sample.value).unwrap(), &sample.pointer))
        .collect();
    assert_eq!(
        written.difference(&known).collect::<Vec<_>>(),
        [""; 0],
        "add a line with each to tests/golden/stored"
    );
}

/// The next test sees only the variants in these lists.
#[test]
fn stored_enum_lists_have_every_variant() {
    let missing = [
        missing_variants(AccountKind::VARIANTS),
        missing_variants(AuditResult::VARIANTS),
        missing_variants(&BACKUP_STATES),
        missing_variants(DataAction::VARIANTS),
        missing_variants(Metric::VARIANTS),
        missing_variants(OperationState::VARIANTS),
        missing_variants(ControlRequest::VARIANTS),
        missing_variants(RequestState::VARIANTS),
        missing_variants(&Role::ALL),
        missing_variants(Scheme::VARIANTS),
        missing_variants(Verb::VARIANTS),
    ];
    assert_eq!(missing.concat(), [""; 0]);
    // These two are only shown, and never stored.
    assert_eq!(missing_variants(&AuditAction::ALL), ["unreadable"]);
    assert_eq!(missing_variants(&ROLES), ["Planned"]);
}

/// Serde can't list the variants of `ActionKind`, which has an untagged one. Those of `Intent` all
/// have samples.
#[test]
fn action_of_every_stored_plan_is_listed() {
    for sample in samples().iter().filter(|sample| sample.origin.starts_with("operation-plan")) {
        let action = serde_json::from_value::<Plan>(sample.value.clone()).unwrap().intent.action();
        assert!(ActionKind::all().any(|listed| listed == action), "{}", sample.origin);
    }
}

fn keys<T: VariantArray + Copy + Into<&'static str>>() -> Vec<&'static str> {
    T::VARIANTS.iter().copied().map(Into::into).collect()
}

#[test]
fn column_keys_match_released_values() {
    let mut current = BTreeSet::new();
    let mut add = |column: &str, keys: &[&str]| {
        current.extend(keys.iter().map(|key| format!("{column} {key}")))
    };
    add("account.kind", &keys::<AccountKind>());
    add("audit_event.action", &AuditAction::ALL.map(<&str>::from));
    add("audit_event.result", &keys::<AuditResult>());
    add("backup.state", &BACKUP_STATES.map(|state| state.into_str()));
    add("change_request.state", &keys::<RequestState>());
    add("operation.action", &ActionKind::all().map(ActionKind::into_str).collect::<Vec<_>>());
    add("operation.state", &keys::<OperationState>());
    add("operation.wish", &keys::<ControlRequest>());
    add("role_binding.role", &Role::ALL.map(<&str>::from));
    add("zookeeper_credential.scheme", &keys::<Scheme>());
    add("zookeeper_credential.used_for", &keys::<Verb>());
    current.extend(
        Metric::iter().map(|metric| format!("series.metric {} {}", metric as u8, json!(metric))),
    );
    current.extend(
        ROLES
            .iter()
            .enumerate()
            .map(|(number, role)| format!("series.role {number} {}", json!(role))),
    );
    let golden: BTreeSet<_> = read_golden("keys.txt").lines().map(str::to_owned).collect();
    assert_eq!(
        golden.difference(&current).collect::<Vec<_>>(),
        [""; 0],
        "released keys were removed"
    );
    assert_eq!(
        current.difference(&golden).collect::<Vec<_>>(),
        [""; 0],
        "new: add them to tests/golden/stored/keys.txt"
    );
}
