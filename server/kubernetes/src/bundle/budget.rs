//! The PodDisruptionBudget, which lets node drains evict one member at a time.

use serde_json::{Value, json};

use super::Names;

pub(super) fn body(names: &Names) -> Value {
    json!({"spec": {"maxUnavailable": 1, "selector": {"matchLabels": names.selector()}}})
}
