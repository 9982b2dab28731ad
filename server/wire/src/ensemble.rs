//! Ensembles, with their findings and actions.

pub(crate) mod client;
pub(crate) mod client_load;
pub(crate) mod diagnosis;
pub(crate) mod log;
pub(crate) mod manifest;
pub(crate) mod member;
pub(crate) mod objects;
pub(crate) mod writes;

use menagerie_model::{
    EnsembleName, Timestamp,
    actions::{ActionKind, remedy},
    ensemble::{driver::DriverKind, health::Health, maintenance::Maintenance},
};
use menagerie_routes::Runbook;
use menagerie_view::{
    ensemble::page::{self, EnsembleSummary},
    fleet::FleetRow,
};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{Deployer, Diagnosis, Layer, SpareVolume, Time, language::messages};

/// A summary of an ensemble.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "cluster": "alpha",
        "namespace": "orders",
        "name": "zk-orders",
        "health": "serves",
        "since": "2026-11-25T14:02:17Z",
        "underway": null,
        "voters": 3,
        "needed": 2,
        "survives": 1,
        "driver": "stateful_set",
        "version": "3.9.4",
        "znodes": 1842,
        "clients": 12,
        "operation": null
    })
)]
pub struct EnsembleRow {
    #[schema(example = "alpha")]
    pub cluster: String,
    #[schema(example = "orders")]
    pub namespace: String,
    #[schema(example = "zk-orders")]
    pub name: String,
    /// `no_quorum`, `at_risk`, `degraded`, `unknown`, `serves` or `stopped`.
    #[schema(value_type = String, example = "serves")]
    pub health: Health,
    /// When the health last changed, as observed by this replica.
    #[schema(value_type = String, format = DateTime)]
    pub since: Time,
    /// The maintenance that explains the current health: `creating`, `starting`, `stopping`,
    /// `deleting`, `restarting`, `upgrading`, `scaling`, `repairing` or `changing`. Null if none
    /// explains it, or if the maintenance has failed.
    #[schema(value_type = Option<String>)]
    pub underway: Option<Maintenance>,
    /// The number of voting members.
    #[schema(example = 3)]
    pub voters: u16,
    /// The number of voters needed for a quorum.
    #[schema(example = 2)]
    pub needed: u16,
    /// How many more voters can fail; null if unknown or without a quorum.
    pub survives: Option<u16>,
    /// How the ensemble is managed: `open_saola`, `pravega`, `stackable`, `stateful_set`, or
    /// `foreign` for an owner that Menagerie does not control.
    #[schema(value_type = String, example = "stateful_set")]
    pub driver: DriverKind,
    /// The ZooKeeper version.
    #[schema(example = "3.9.4")]
    pub version: Option<String>,
    pub znodes: Option<u64>,
    pub clients: Option<u32>,
    /// The ID of the operation in progress.
    pub operation: Option<String>,
}

impl From<FleetRow> for EnsembleRow {
    fn from(row: FleetRow) -> Self {
        let EnsembleName { cluster, namespace, name } = row.name;
        Self {
            cluster,
            namespace,
            name,
            health: row.health,
            since: row.since.into(),
            underway: row.maintenance,
            voters: row.quorum_bar.voters.len() as u16,
            needed: row.quorum_bar.needed,
            survives: row.survives,
            driver: row.driver,
            version: row.version,
            znodes: row.znodes,
            clients: row.clients,
            operation: row.operation.map(|operation| operation.id.0),
        }
    }
}

/// The details of an ensemble.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "cluster": "alpha",
        "namespace": "orders",
        "name": "zk-orders",
        "health": "degraded",
        "since": "2026-11-25T14:02:17Z",
        "underway": null,
        "voters": 3,
        "serving": 3,
        "needed": 2,
        "survives": 1,
        "leader": "zk-orders-1",
        "driver": "stateful_set",
        "version": "3.9.4",
        "image": "docker.io/library/zookeeper:3.9.4",
        "clientEndpoint": "zk-orders-client.orders:2181",
        "znodes": 1842,
        "dataSize": 190421,
        "clients": 12,
        "chain": [{
            "kind": "StatefulSet",
            "apiVersion": "apps/v1",
            "name": "zk-orders",
            "says": "3 of 3 ready",
            "replicas": 3,
            "behind": false
        }],
        "deployedBy": null,
        "spareVolumes": [],
        "findings": [{
            "fact": "Member 3 is 1,204 transactions behind the leader.",
            "advice": "Look at its disk and network.",
            "severity": "degraded",
            "kind": "member_lags",
            "runbook": "/help/runbooks/slow-ensemble",
            "diagnosis": {
                "cause": null,
                "evidence": [],
                "consequences": [],
                "causeUnknown": null,
                "remedies": []
            }
        }],
        "actions": [{"action": "scale", "blockedBy": null}],
        "operations": []
    })
)]
pub struct Ensemble {
    pub cluster: String,
    pub namespace: String,
    pub name: String,
    #[schema(value_type = String)]
    pub health: Health,
    #[schema(value_type = String, format = DateTime)]
    pub since: Time,
    /// The maintenance that explains the current health, as in `listEnsembles`.
    #[schema(value_type = Option<String>)]
    pub underway: Option<Maintenance>,
    /// The number of voting members.
    pub voters: u16,
    /// The number of serving voters.
    pub serving: u16,
    /// The number of voters needed for a quorum.
    pub needed: u16,
    pub survives: Option<u16>,
    /// The leader's pod.
    pub leader: Option<String>,
    #[schema(value_type = String)]
    pub driver: DriverKind,
    pub version: Option<String>,
    pub image: Option<String>,
    /// `host:port` for clients inside the cluster.
    pub client_endpoint: Option<String>,
    pub znodes: Option<u64>,
    /// The data size in bytes.
    pub data_size: Option<u64>,
    pub clients: Option<u32>,
    /// The pods' ownership chain, from the object that the user declares down to the StatefulSets.
    pub chain: Vec<Layer>,
    /// What the first object of `chain` is deployed from; `null` unless its labels and annotations
    /// name Helm, Argo CD or Flux.
    pub deployed_by: Option<Deployer>,
    /// Volumes that no desired member uses, left by a scale-down or by an earlier ensemble of the
    /// same name.
    pub spare_volumes: Vec<SpareVolume>,
    /// The detected problems, most severe first.
    pub findings: Vec<Finding>,
    /// The actions on the ensemble, with the reason for each blocked one.
    pub actions: Vec<Ability>,
    /// The most recent operations.
    pub operations: Vec<super::OperationRow>,
}

impl From<EnsembleSummary> for Ensemble {
    fn from(page: EnsembleSummary) -> Self {
        let status = page.status;
        let now = page.now;
        let survives = status.fault_tolerance();
        let leader = status
            .leader
            .and_then(|i| status.members.get(usize::from(i)))
            .map(|member| member.pod.clone());
        Self {
            cluster: status.name.cluster,
            namespace: status.name.namespace,
            name: status.name.name,
            health: status.health,
            since: status.since.into(),
            underway: status.maintenance,
            voters: status.quorum.voters,
            serving: status.quorum.serving,
            needed: status.quorum.needed(),
            survives,
            leader,
            driver: status.driver,
            version: status.version,
            image: status.image,
            client_endpoint: status.client_endpoint,
            znodes: status.znodes,
            data_size: status.data_size,
            clients: status.clients,
            chain: status.chain.into_iter().map(Layer::from).collect(),
            deployed_by: status.deployer.as_deref().map(Deployer::from),
            spare_volumes: status
                .spare_volumes
                .iter()
                .map(|spare| SpareVolume::new(spare, status.scaling))
                .collect(),
            findings: status
                .findings
                .iter()
                .zip(&page.diagnoses)
                .map(|(finding, diagnosis)| Finding::new(finding, diagnosis, now))
                .collect(),
            actions: page.abilities.into_iter().map(Ability::from).collect(),
            operations: page.operations.into_iter().map(Into::into).collect(),
        }
    }
}

/// A problem detected in an ensemble.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(
    example = json!({
        "fact": "Member 3 is 1,204 transactions behind the leader.",
        "advice": "Look at its disk and network.",
        "severity": "degraded",
        "kind": "member_lags",
        "runbook": "/help/runbooks/slow-ensemble",
        "diagnosis": {
            "cause": null,
            "evidence": [],
            "consequences": [],
            "causeUnknown": null,
            "remedies": []
        }
    })
)]
pub struct Finding {
    /// As in `listFindings`, such as `mixed_versions`.
    pub kind: String,
    /// The problem and its evidence.
    pub fact: String,
    /// The recommended action; empty if none is needed.
    pub advice: String,
    /// The path of its runbook in the console, relative to the server's origin.
    pub runbook: String,
    /// The severity, as a `health` value.
    #[schema(value_type = String)]
    pub severity: Health,
    pub diagnosis: Diagnosis,
}

impl Finding {
    fn new(
        finding: &menagerie_model::ensemble::finding::Finding,
        diagnosis: &remedy::Diagnosis,
        now: Timestamp,
    ) -> Self {
        let text = &messages().finding;
        Self {
            kind: finding.kind().into(),
            fact: (text.fact)(finding, now),
            advice: text.advice_text(finding, &diagnosis.remedies),
            runbook: Runbook::for_finding(finding).href().to_string(),
            diagnosis: Diagnosis::new(finding, diagnosis, now),
            severity: finding.severity(),
        }
    }
}

/// An action and whether it is blocked.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(example = json!({"action": "scale", "blockedBy": null}))]
pub struct Ability {
    /// The action, such as `scale` or `restart`.
    #[schema(value_type = String)]
    pub action: ActionKind,
    /// The first reason why the action is blocked; null if it can be planned.
    pub blocked_by: Option<String>,
}

impl From<page::ActionAvailability> for Ability {
    fn from(availability: page::ActionAvailability) -> Self {
        Self {
            action: availability.action,
            blocked_by: availability.blocked_by.map(|fact| (messages().plan.guard)(&fact)),
        }
    }
}
