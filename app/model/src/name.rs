//! Identifiers of ensembles and operations. An identifier doesn't imply that its subject exists.

pub(crate) mod kind;

use std::fmt;

use serde::{Deserialize, Serialize};

/// The name that the configuration gives to a Kubernetes cluster.
pub type ClusterName = String;

/// An operation's id: a UUID of version 7, so that ids sort by time.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct OperationId(pub String);

impl fmt::Display for OperationId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// An ensemble's full name. Sorts by namespace, name, then cluster, which is how users look for
/// one.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct EnsembleName {
    /// The Kubernetes cluster, as configured.
    pub cluster: ClusterName,
    /// The Kubernetes namespace.
    pub namespace: String,
    /// The name of the topmost object that a driver recognises, such as the StatefulSet.
    pub name: String,
}

impl EnsembleName {
    pub fn new(
        cluster: impl Into<String>,
        namespace: impl Into<String>,
        name: impl Into<String>,
    ) -> Self {
        Self { cluster: cluster.into(), namespace: namespace.into(), name: name.into() }
    }

    fn sort_key(&self) -> (&str, &str, &str) {
        (&self.namespace, &self.name, &self.cluster)
    }
}

impl Ord for EnsembleName {
    fn cmp(&self, other: &Self) -> std::cmp::Ordering {
        self.sort_key().cmp(&other.sort_key())
    }
}

impl PartialOrd for EnsembleName {
    fn partial_cmp(&self, other: &Self) -> Option<std::cmp::Ordering> {
        Some(self.cmp(other))
    }
}

/// `cluster/namespace/name`, for logs and keys.
impl fmt::Display for EnsembleName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}/{}", self.cluster, self.namespace, self.name)
    }
}

/// The reason that a name isn't a valid RFC 1123 label.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum LabelError {
    Empty,
    TooLong {
        limit: u8,
    },
    /// A character other than a–z, 0–9 and `-`.
    Character(char),
    /// Starts or ends with `-`.
    #[serde(rename = "Edge")]
    LeadingOrTrailingHyphen,
    /// Starts with a digit, but a letter is required (RFC 1035).
    LetterFirst,
}

/// The length limit of a DNS label, such as the name of a namespace.
pub const MAX_LABEL_LEN: u8 = 63;

/// Checks an RFC 1123 label of at most `limit` characters (Kubernetes: 63; a StatefulSet's name
/// must leave room for `-NN` in its pods' names).
pub fn check_label(text: &str, limit: u8) -> Result<(), LabelError> {
    if text.is_empty() {
        return Err(LabelError::Empty);
    }
    if let Some(c) = text.chars().find(|c| !matches!(c, 'a'..='z' | '0'..='9' | '-')) {
        return Err(LabelError::Character(c));
    }
    if text.len() > usize::from(limit) {
        return Err(LabelError::TooLong { limit });
    }
    if text.starts_with('-') || text.ends_with('-') {
        return Err(LabelError::LeadingOrTrailingHyphen);
    }
    Ok(())
}

const NAME_PREFIX: &str = "menagerie-rehearsal-";

/// Returns the name of a temporary ensemble.
pub fn temporary_name(random: u32) -> String {
    format!("{NAME_PREFIX}{random:08x}")
}

/// Returns whether this is a rehearsal's ensemble. It is known by its name, so that no replica can
/// mistake it for a moment.
pub fn is_temporary(ensemble: &EnsembleName) -> bool {
    ensemble
        .name
        .strip_prefix(NAME_PREFIX)
        .is_some_and(|rest| rest.len() == 8 && rest.bytes().all(|byte| byte.is_ascii_hexdigit()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn invalid_label_is_rejected_with_reason() {
        assert_eq!(check_label("", 52), Err(LabelError::Empty));
        assert_eq!(check_label("zk_orders", 52), Err(LabelError::Character('_')));
        assert_eq!(check_label("Zk", 52), Err(LabelError::Character('Z')));
        assert_eq!(check_label("-zk", 52), Err(LabelError::LeadingOrTrailingHyphen));
        assert_eq!(check_label(&"z".repeat(53), 52), Err(LabelError::TooLong { limit: 52 }));
        assert_eq!(check_label("zk-orders", 52), Ok(()));
    }
}
