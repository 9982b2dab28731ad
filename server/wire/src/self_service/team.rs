//! Use by team. A team is the scope of a policy.

use menagerie_model::self_service::capacity::{Footprint, Resource};
use menagerie_view::self_service::team;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// A team's use against its ceilings.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "scope": "alpha/orders",
        "team": "Orders",
        "contact": "#platform",
        "current": true,
        "ensembles": {"used": 1, "reserved": 0, "ceiling": 3},
        "members": {"used": 3, "reserved": 0, "ceiling": 9},
        "cpuMillicores": {"used": 750, "reserved": 0, "ceiling": null},
        "memoryBytes": {"used": 1_610_612_736, "reserved": 0, "ceiling": null},
        "storageBytes": {"used": 3_221_225_472_u64, "reserved": 0, "ceiling": null}
    })
)]
pub struct TeamUsage {
    pub scope: String,
    /// Empty if the policy names no team.
    pub team: String,
    /// Whom to ask about the policy.
    pub contact: String,
    /// False if a cluster of the scope is unreachable or still loading. The figures are then the
    /// last known ones.
    pub current: bool,
    pub ensembles: ResourceUsage,
    pub members: ResourceUsage,
    pub cpu_millicores: ResourceUsage,
    pub memory_bytes: ResourceUsage,
    pub storage_bytes: ResourceUsage,
}

/// The use of one resource.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(example = json!({"used": 6, "reserved": 3, "ceiling": 9}))]
pub struct ResourceUsage {
    /// Everything that counts against the ceiling.
    pub used: u64,
    /// The part of `used` that is held for approved, running and just finished changes.
    pub reserved: u64,
    /// Null if the team's policy sets none. A wider policy may still do so.
    pub ceiling: Option<u64>,
}

impl From<team::Team> for TeamUsage {
    fn from(team::Team { scope, name, contact, ceilings, usage }: team::Team) -> Self {
        let of = |resource| ResourceUsage {
            used: usage.used.get(resource),
            reserved: usage.reserved.get(resource),
            ceiling: ceilings.get(resource),
        };
        Self {
            scope: scope.to_string(),
            team: name,
            contact,
            current: usage.is_current,
            ensembles: of(Resource::Ensembles),
            members: of(Resource::Members),
            cpu_millicores: of(Resource::Cpu),
            memory_bytes: of(Resource::Memory),
            storage_bytes: of(Resource::Storage),
        }
    }
}

/// One ensemble's share of a team's use, including what is reserved for it.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "ensemble": "alpha/orders/zk-orders",
        "state": "exists",
        "members": 3,
        "cpuMillicores": 750,
        "memoryBytes": 1_610_612_736,
        "storageBytes": 3_221_225_472_u64
    })
)]
pub struct EnsembleUsage {
    /// `cluster/namespace/name`.
    pub ensemble: String,
    /// `exists`, `reserved` (not created yet) or `kept_volumes` (deleted).
    #[schema(value_type = String)]
    pub state: UsageState,
    pub members: u64,
    pub cpu_millicores: u64,
    pub memory_bytes: u64,
    pub storage_bytes: u64,
}

/// Why an ensemble counts against a team's ceilings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum UsageState {
    Exists,
    Reserved,
    KeptVolumes,
}

impl From<team::EnsembleUsage> for EnsembleUsage {
    fn from(usage: team::EnsembleUsage) -> Self {
        let state = match usage.state {
            team::UsageState::Exists(..) => UsageState::Exists,
            team::UsageState::Reserved => UsageState::Reserved,
            team::UsageState::KeptVolumes => UsageState::KeptVolumes,
        };
        let Footprint { members, cpu_milli, memory_bytes, storage_bytes, .. } = usage.used;
        Self {
            ensemble: usage.ensemble.to_string(),
            state,
            members,
            cpu_millicores: cpu_milli,
            memory_bytes,
            storage_bytes,
        }
    }
}
