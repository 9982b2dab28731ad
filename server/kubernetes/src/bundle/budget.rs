//! The PodDisruptionBudget, which lets node drains evict one member at a time.

use serde_json::{Value, json};

use super::Bundle;

pub(super) fn body(bundle: &Bundle) -> Value {
    json!({"spec": {"maxUnavailable": 1, "selector": {"matchLabels": bundle.selector()}}})
}
