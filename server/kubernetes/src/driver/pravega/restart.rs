//! The flag that makes the operator restart the members.

use kube::api::DynamicObject;
use serde_json::{Value, json};

use crate::{driver::Withdrawal, mark};

/// Builds the patch that sets the flag for this operation.
///
/// The flag and the annotation are written together. The operator clears the flag immediately, so
/// the annotation tells an engine not to write it again.
pub(crate) fn flag_patch(operation: &str) -> Value {
    json!({
        "metadata": {"annotations": {mark::RESTART: operation}},
        "spec": {"triggerRollingRestart": true},
    })
}

pub(crate) fn is_flagged_by(cluster: &DynamicObject, operation: &str) -> bool {
    cluster
        .metadata
        .annotations
        .as_ref()
        .and_then(|annotations| annotations.get(mark::RESTART))
        .is_some_and(|id| id == operation)
}

/// Returns `None` unless this operation's flag is still pending.
pub(crate) fn withdraw_flag(cluster: &DynamicObject, operation: &str) -> Option<Withdrawal> {
    if cluster.data["spec"]["triggerRollingRestart"] != true || !is_flagged_by(cluster, operation) {
        return None;
    }
    let patch = json!({
        "metadata": {"annotations": {mark::RESTART: null}},
        "spec": {"triggerRollingRestart": null},
    });
    Some(Withdrawal { patch, fields: vec!["spec.triggerRollingRestart"] })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn flag_and_operation_annotation_share_one_patch() {
        assert_eq!(
            flag_patch("7"),
            json!({
                "metadata": {"annotations": {"menagerie.dev/restart": "7"}},
                "spec": {"triggerRollingRestart": true},
            })
        );
    }

    #[test]
    fn only_this_operations_pending_flag_is_withdrawn() {
        let mut cluster: DynamicObject = serde_json::from_value(flag_patch("7")).unwrap();
        assert_eq!(withdraw_flag(&cluster, "7").unwrap().fields, ["spec.triggerRollingRestart"]);
        assert_eq!(withdraw_flag(&cluster, "another"), None);
        cluster.data["spec"] = json!({});
        assert_eq!(withdraw_flag(&cluster, "7"), None, "the operator has consumed the flag");
    }
}
