//! What a loss would cost.

use std::sync::Arc;

use axum::{Extension, Json, extract::State};
use menagerie_core::context::OpContext;
use menagerie_model::fleet::{what_if, what_if::WhatIfQuery};
use menagerie_service::Services;
use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};

use super::{extract::Asked, wire::word};

/// What is lost. Names are parted by commas.
#[derive(Default, Deserialize, IntoParams)]
#[serde(default, deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct Lost {
    /// Only in this cluster.
    cluster: String,
    /// Nodes.
    #[param(example = "node-1,node-2")]
    nodes: String,
    /// Zones.
    zones: String,
    /// Pods, as `namespace/name`.
    pods: String,
}

/// What it would cost.
#[derive(Serialize, ToSchema)]
#[schema(example = json!({"affected": [], "unmatched": ["node-2"]}))]
pub struct WhatIf {
    /// The worst first.
    affected: Vec<Affected>,
    /// Names that have no member which the caller may see.
    unmatched: Vec<String>,
}

/// An ensemble with members there.
#[derive(Serialize, ToSchema)]
#[schema(example = json!({"ensemble": "alpha/orders/zk-orders", "loses": "margin", "pods": ["zk-orders-0"], "survives": 0}))]
pub struct Affected {
    /// `cluster/namespace/name`.
    ensemble: String,
    /// `data`, `quorum`, `unknown`, `margin` or `nothing`.
    loses: String,
    pods: Vec<String>,
    /// How many more voters it could lose afterwards; null without a quorum.
    survives: Option<u16>,
}

/// Which ensembles would lose margin, quorum or data if nodes, zones or pods were lost at once. Changes nothing.
#[utoipa::path(get, path = "/what-if", tag = "ensembles", operation_id = "whatIf", params(Lost),
    responses((status = 200, body = WhatIf)))]
pub(super) async fn get(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Asked(Lost { cluster, nodes, zones, pods }): Asked<Lost>,
) -> Json<WhatIf> {
    let page = services.what_if(&cx, &WhatIfQuery { cluster, nodes, zones, pods });
    let told = |one: what_if::Affected| Affected {
        ensemble: one.ensemble.to_string(),
        loses: word(&one.loss),
        pods: one.pods,
        survives: one.after.survives(),
    };
    Json(WhatIf { affected: page.affected.into_iter().flatten().map(told).collect(), unmatched: page.unmatched })
}
