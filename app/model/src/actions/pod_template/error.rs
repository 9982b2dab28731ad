//! Validation errors of pod template fields. Their messages are in the catalogue.

use serde::{Deserialize, Serialize};

use super::ReadOnlyReason;

/// The reason that a pod template value is invalid.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PodFieldError {
    /// The field was cleared, but members need a value.
    #[serde(rename = "needed")]
    Required,
    /// The ensemble's owner would ignore the field.
    Refused {
        #[serde(rename = "why")]
        reason: ReadOnlyReason,
    },
    /// Not `key=value`.
    NotAPair {
        line: String,
    },
    /// Not a qualified name: `name` or `domain/name`.
    NotAKey {
        key: String,
    },
    /// Not the name of a Kubernetes object.
    NotAName {
        name: String,
    },
    /// Not a label value: at most 63 letters, digits, `-`, `_` and `.`.
    NotALabelValue {
        value: String,
    },
    /// The key is reserved by Kubernetes, the ensemble's owner or Menagerie.
    Reserved {
        key: String,
    },
    /// The key appears twice.
    #[serde(rename = "twice")]
    Duplicate {
        key: String,
    },
    /// Not a taint in kubectl syntax.
    NotAToleration {
        line: String,
    },
    /// Not a label selector for nodes.
    NotANodeRule {
        line: String,
    },
    /// Not one of the JVM options that may be set, or one too many.
    NotAJvmOption {
        option: String,
    },
    /// Not one of a probe's timings with a whole number.
    NotAProbeTiming {
        line: String,
    },
    TimingOutOfBounds {
        name: String,
        min: u32,
        max: u32,
    },
    /// The liveness probe would kill a member that has paused for less than this.
    LivenessTooStrict {
        min_s: u32,
    },
    /// A template would misinterpret the value.
    #[serde(rename = "not_for_templates")]
    TemplateUnsafe {
        value: String,
    },
    /// The line was removed, but the ensemble's owner never removes a key that was set.
    #[serde(rename = "stays")]
    NotRemovable {
        line: String,
    },
}
