//! The operators and actions that OpenSaola runs.

use menagerie_model::opensaola::{self, operator::OperatorAction};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::Time;

/// A ZooKeeper operator that OpenSaola runs.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "cluster": "alpha",
        "namespace": "middleware-operator",
        "name": "zk-operator",
        "package": "zookeeper-1.3.1-1.0.0",
        "baseline": "zookeeper-operator-standard",
        "watches": ["orders"],
        "ready": true,
        "available": "1/1",
        "runtime": "Ready",
        "trouble": null,
        "waitsFor": null,
        "deeds": ["remove"]
    })
)]
pub struct PlatformOperator {
    pub cluster: String,
    pub namespace: String,
    pub name: String,
    /// The operator's package.
    pub package: String,
    pub baseline: String,
    /// The watched namespaces; empty for all namespaces.
    pub watches: Vec<String>,
    /// Whether its pods are ready.
    pub ready: bool,
    /// Another operator that holds the lock in this namespace, if any. This operator is inactive
    /// while it waits.
    pub waits_for: Option<String>,
    /// The number of available pods, out of the total.
    #[schema(example = "1/1")]
    pub available: String,
    /// The pod status reported by OpenSaola, verbatim.
    pub runtime: String,
    /// The reconcile error reported by OpenSaola, verbatim.
    pub trouble: Option<String>,
    /// The actions currently available to the caller.
    #[schema(value_type = Vec<String>)]
    pub deeds: Vec<OperatorAction>,
}

/// An action on an ensemble that was requested from OpenSaola.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "cluster": "alpha",
        "namespace": "orders",
        "ensemble": "zk-orders",
        "name": "orders-restart-1",
        "baseline": "zookeeper-restart",
        "at": "2026-11-25T14:02:17Z",
        "state": "Available",
        "said": ["STEP-restart: command completed; outputBytes=53"],
        "collected": false
    })
)]
pub struct PlatformAction {
    pub cluster: String,
    pub namespace: String,
    pub ensemble: String,
    pub name: String,
    pub baseline: String,
    #[schema(value_type = Option<String>, format = DateTime)]
    pub at: Option<Time>,
    /// The state reported by OpenSaola; empty if it has not processed the action yet. `Available`
    /// means that the commands finished, not that they succeeded.
    pub state: String,
    /// The step results reported by OpenSaola, verbatim.
    pub said: Vec<String>,
    /// Whether OpenSaola has garbage-collected the action, which it does ten minutes after the
    /// action ends. Menagerie keeps the last observed status for 90 days.
    pub collected: bool,
}

impl PlatformOperator {
    pub fn from_row(cluster: &str, row: opensaola::OperatorRow) -> Self {
        Self {
            cluster: cluster.to_owned(),
            namespace: row.namespace,
            name: row.name,
            package: row.package,
            baseline: row.baseline,
            watches: row.watches,
            ready: row.is_ready,
            waits_for: row.waits_for,
            available: row.available,
            runtime: row.runtime,
            trouble: Some(row.failure).filter(|failure| !failure.is_empty()),
            deeds: row.actions,
        }
    }
}

impl From<opensaola::ActionRow> for PlatformAction {
    fn from(row: opensaola::ActionRow) -> Self {
        let opensaola::ActionRow {
            uid: _,
            ensemble,
            name,
            baseline,
            at,
            state,
            messages,
            is_collected: collected,
        } = row;
        let at = at.map(Time::from);
        Self {
            cluster: ensemble.cluster,
            namespace: ensemble.namespace,
            ensemble: ensemble.name,
            name,
            baseline,
            at,
            state,
            said: messages,
            collected,
        }
    }
}
