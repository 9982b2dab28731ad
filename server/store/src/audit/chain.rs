//! The format of the hash chain. Read access to the table is enough to verify it independently.
//!
//! A row's hash is the SHA-256 of the previous row's hash (32 bytes, all zero for the first row),
//! followed by the row as one UTF-8 JSON array without spaces. Fields are ordered as in
//! `Entry::content`, and times are in milliseconds since 1970.

use serde::Serialize;
use sha2::{Digest, Sha256};

/// A SHA-256 digest.
pub(super) type Hash = [u8; 32];

/// The hash before the first row.
pub(super) const GENESIS_HASH: Hash = [0; 32];

/// A row as it is hashed and stored.
#[derive(Debug, PartialEq)]
pub(super) enum Entry {
    Intent(Box<IntentEntry>),
    Outcome(OutcomeEntry),
}

#[derive(Debug, PartialEq)]
pub(super) struct IntentEntry {
    pub at_ms: i64,
    pub actor: String,
    pub action: String,
    /// Cluster, namespace, name.
    pub ensemble: Option<(String, String, String)>,
    pub reason: Option<String>,
    pub origin: String,
    pub request_id: String,
    pub operation: Option<String>,
    pub before: Option<String>,
    pub after: Option<String>,
    /// The token that was used. If there is none, the field is omitted from the hash, which keeps
    /// older rows valid.
    pub token: Option<String>,
}

#[derive(Debug, PartialEq)]
pub(super) struct OutcomeEntry {
    pub at_ms: i64,
    pub intent: i64,
    pub result: String,
    pub refusal: Option<String>,
    pub after: Option<String>,
}

impl Entry {
    /// Computes the row's hash from its number and the previous row's hash.
    pub(super) fn hash(&self, number: i64, previous: &Hash) -> Hash {
        let mut digest = Sha256::new();
        digest.update(previous);
        digest.update(self.content(number));
        digest.finalize().into()
    }

    fn content(&self, number: i64) -> String {
        match self {
            Entry::Intent(intent) => {
                let ensemble = intent
                    .ensemble
                    .as_ref()
                    .map(|(cluster, namespace, name)| [cluster, namespace, name]);
                let row = (
                    "intent",
                    number,
                    intent.at_ms,
                    &intent.actor,
                    &intent.action,
                    ensemble,
                    &intent.reason,
                    &intent.origin,
                    &intent.request_id,
                    &intent.operation,
                    &intent.before,
                    &intent.after,
                );
                match &intent.token {
                    None => json(&row),
                    Some(token) => json(&(row, token)),
                }
            }
            Entry::Outcome(outcome) => json(&(
                "outcome",
                number,
                outcome.at_ms,
                outcome.intent,
                &outcome.result,
                &outcome.refusal,
                &outcome.after,
            )),
        }
    }
}

/// Serialises a tuple of strings and numbers, which can't fail.
fn json(value: &impl Serialize) -> String {
    serde_json::to_string(value).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn outcome() -> OutcomeEntry {
        OutcomeEntry {
            at_ms: 1_795_442_537_250,
            intent: 1,
            result: "refused".into(),
            refusal: Some("busy".into()),
            after: None,
        }
    }

    #[test]
    fn row_hash_matches_documented_format() {
        let entry = Entry::Outcome(outcome());
        assert_eq!(entry.content(2), r#"["outcome",2,1795442537250,1,"refused","busy",null]"#);
        let expected = Sha256::digest([&[7u8; 32][..], entry.content(2).as_bytes()].concat());
        assert_eq!(entry.hash(2, &[7; 32])[..], expected[..]);
    }

    #[test]
    fn hash_covers_number_content_and_previous_hash() {
        let entry = Entry::Outcome(outcome());
        let hash = entry.hash(2, &GENESIS_HASH);
        assert_ne!(hash, entry.hash(3, &GENESIS_HASH));
        assert_ne!(hash, entry.hash(2, &[1; 32]));
        assert_ne!(
            hash,
            Entry::Outcome(OutcomeEntry { result: "done".into(), ..outcome() })
                .hash(2, &GENESIS_HASH)
        );
    }
}
