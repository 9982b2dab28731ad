//! The endpoint that updates the package of an ensemble managed by OpenSaola.

use std::sync::Arc;

use axum::{Extension, Json, extract::State, http::StatusCode};
use menagerie_core::context::OpContext;
use menagerie_service::{
    Services,
    package::{ConfirmedUpdate, Settled},
};
use serde::Deserialize;
use utoipa::ToSchema;

use super::{
    ensembles::Address,
    extract::{Asked, Body, Named},
    mode::Mode,
    wire::PackageUpdate,
};
use crate::problem::Refusal;

/// A request to update an ensemble's package.
#[derive(Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[schema(example = json!({"takeBack": false, "reason": "CHG-1052: the newest package", "plan": "84213"}))]
pub struct ChangePackage {
    /// Withdraw a requested version that OpenSaola has not applied.
    #[serde(default)]
    #[schema(nullable = false)]
    take_back: bool,
    /// The reason for the audit log; at most 500 characters. Optional in a dry run.
    #[serde(default)]
    #[schema(example = "CHG-1052: the newest package", nullable = false)]
    reason: String,
    /// The `plan` value from a dry run. If set, the request fails if the plan has changed.
    plan: Option<String>,
}

/// Updates an OpenSaola ensemble to the enabled package, or withdraws an update that OpenSaola cannot apply.
///
/// If the ensemble's objects change, the ZooKeeper operator restarts the members in its own order.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/package", tag = "ensembles", operation_id = "updatePackage",
    params(Address, Mode), request_body = ChangePackage,
    responses((status = 200, body = PackageUpdate, description = "The result, or the plan with `dryRun=true`."),
        (status = 202, body = PackageUpdate, description = "The change was written, but OpenSaola has not responded yet.")))]
pub(super) async fn update(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Asked(mode): Asked<Mode>,
    Body(change): Body<ChangePackage>,
) -> Result<(StatusCode, Json<PackageUpdate>), Refusal> {
    let name = address.into();
    let takes_back = change.take_back;
    if mode.dry_run {
        let planned = services.plan_package_update(&cx, &name, Some(takes_back))?;
        return Ok((StatusCode::OK, Json(PackageUpdate::of(planned, "planned"))));
    }
    // Plan first, because afterwards the plan would describe the next change. Defer any error, so that the update itself records it.
    let planned = services.plan_package_update(&cx, &name, Some(takes_back));
    let confirmed = ConfirmedUpdate { takes_back, reason: &change.reason, seen: change.plan.as_deref() };
    let (status, state) = match services.update_package(&cx, &name, confirmed).await? {
        Settled::Done => (StatusCode::OK, "done"),
        Settled::Waiting => (StatusCode::ACCEPTED, "waiting"),
    };
    let mut done = planned?;
    if takes_back {
        done.to.clone_from(&done.from);
    }
    Ok((status, Json(PackageUpdate::of(done, state))))
}
