use menagerie_i18n::ENGLISH;
use menagerie_model::{Timestamp, fleet::findings::FindingGroup};
use serde::Serialize;
use utoipa::ToSchema;

/// A kind of finding, and the ensembles that have it.
#[derive(Serialize, ToSchema)]
#[schema(example = json!({"kind": "single_member", "advice": "scale to an odd number of voters, 3 or more.", "severity": "serves", "ensembles": 1,
    "found": [{"ensemble": "alpha/legacy/zk-single", "fact": "Single member: no redundancy."}]}))]
pub struct FindingKind {
    /// A word that stays the same.
    #[schema(example = "single_member")]
    pub kind: &'static str,
    /// What to do.
    pub advice: &'static str,
    /// How bad it is, as a health.
    pub severity: &'static str,
    /// Ensembles that have it.
    pub ensembles: u32,
    /// At most 100 of them.
    pub found: Vec<FoundIn>,
}

/// An ensemble that has it.
#[derive(Serialize, ToSchema)]
#[schema(example = json!({"ensemble": "alpha/legacy/zk-single", "fact": "Single member: no redundancy."}))]
pub struct FoundIn {
    /// `cluster/namespace/name`.
    pub ensemble: String,
    /// What is so, with its evidence.
    pub fact: String,
}

impl FindingKind {
    /// A group; none where nothing was found.
    pub fn of(group: FindingGroup, now: Timestamp) -> Option<Self> {
        let w = &ENGLISH.finding;
        let first = &group.found.first()?.finding;
        let (kind, advice, severity) = (first.kind(), (w.advice)(first), first.severity().key());
        let found = group.found.iter().map(|found| FoundIn { ensemble: found.ensemble.to_string(), fact: (w.fact)(&found.finding, now) });
        Some(Self { kind, advice, severity, ensembles: group.ensembles, found: found.collect() })
    }
}
