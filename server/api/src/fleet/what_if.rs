//! The endpoint that simulates the loss of nodes, zones or pods.

use axum::Json;
use menagerie_view::fleet::what_if::{self, WhatIfQuery};
use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};

use crate::{caller::Caller, extract::ApiQuery};

/// The outage to simulate.
#[derive(Default, Deserialize, IntoParams)]
#[serde(default, deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct WhatIfParams {
    /// Only in this cluster.
    cluster: String,
    /// Node names, separated by commas.
    #[param(example = "node-1,node-2")]
    nodes: String,
    /// Zone names, separated by commas.
    zones: String,
    /// Pods as `namespace/name`, separated by commas.
    pods: String,
}

/// The impact of a simulated outage.
#[derive(Serialize, ToSchema)]
#[schema(example = json!({"affected": [], "unmatched": ["node-2"]}))]
pub struct WhatIf {
    /// The affected ensembles, worst first.
    affected: Vec<Affected>,
    /// The requested names that match no member visible to the caller.
    unmatched: Vec<String>,
}

/// An ensemble that would lose members.
#[derive(Serialize, ToSchema)]
#[schema(
    example = json!({
        "ensemble": "alpha/orders/zk-orders",
        "loses": "margin",
        "pods": ["zk-orders-0"],
        "survives": 0
    })
)]
pub struct Affected {
    /// `cluster/namespace/name`.
    ensemble: String,
    /// `data`, `quorum`, `unknown`, `margin` or `nothing`.
    #[schema(value_type = String)]
    loses: what_if::Loss,
    pods: Vec<String>,
    /// How many more voters it could lose afterwards; null without a quorum.
    survives: Option<u16>,
}

/// Reports which ensembles would lose margin, quorum or data if the given nodes, zones or pods
/// failed together. Changes nothing.
#[utoipa::path(
    get,
    path = "/what-if",
    tag = "ensembles",
    operation_id = "whatIf",
    params(WhatIfParams),
    responses((status = 200, body = WhatIf))
)]
pub(crate) async fn get(
    Caller(services, cx): Caller,
    ApiQuery(WhatIfParams { cluster, nodes, zones, pods }): ApiQuery<WhatIfParams>,
) -> Json<WhatIf> {
    let page = services.fleet().what_if(&cx, &WhatIfQuery { cluster, nodes, zones, pods });
    let to_wire = |affected: what_if::AffectedEnsemble| Affected {
        ensemble: affected.ensemble.to_string(),
        loses: affected.loss,
        pods: affected.pods,
        survives: affected.after.fault_tolerance(),
    };
    Json(WhatIf {
        affected: page.affected.into_iter().flatten().map(to_wire).collect(),
        unmatched: page.unmatched,
    })
}
