//! The endpoint that updates the package of an ensemble managed by OpenSaola.

use axum::{
    Json,
    http::StatusCode,
    response::{IntoResponse, Response},
};
use menagerie_service::opensaola::{ChangeOutcome, UpdateConfirmation};
use menagerie_view::requests::page::Submitted;
use menagerie_wire::{ChangePackage, ChangeState, PackageUpdate};

use crate::{
    actions::change_options::ChangeParams,
    caller::{Caller, EnsemblePath},
    extract::{ApiJson, ApiQuery},
    problem::ApiError,
    requests::respond_requested,
};

/// Updates an OpenSaola ensemble to the enabled package, or withdraws an update that OpenSaola
/// cannot apply.
///
/// If the ensemble's objects change, the ZooKeeper operator restarts the members in its own order.
#[utoipa::path(
    post,
    path = "/ensembles/{cluster}/{namespace}/{name}/package",
    tag = "ensembles",
    operation_id = "updatePackage",
    params(EnsemblePath, ChangeParams),
    request_body = ChangePackage,
    responses(
        (
            status = 200,
            body = PackageUpdate,
            description = "The result, or the plan with `dryRun=true`."
        ),
        (
            status = 202,
            body = PackageUpdate,
            description = "The change was written, but OpenSaola has not responded yet."
        )
    )
)]
pub(crate) async fn update(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<ChangeParams>,
    ApiJson(body): ApiJson<ChangePackage>,
) -> Result<Response, ApiError> {
    let cx = params.apply(cx)?;
    let is_withdrawal = body.take_back;
    if params.dry_run {
        let plan =
            services.opensaola().review_package_update(&cx, &name, Some(is_withdrawal)).await?;
        return Ok(Json(PackageUpdate::new(plan, ChangeState::Planned)).into_response());
    }
    // Plan first, because afterwards the plan would describe the next change. Defer any error, so
    // that the update itself records it.
    let plan = services.opensaola().plan_package_update(&cx, &name, Some(is_withdrawal));
    let confirmation = UpdateConfirmation {
        cancel: is_withdrawal,
        reason: &body.reason,
        reviewed_version: body.plan.as_deref(),
    };
    let (status, state) =
        match services.opensaola().update_package(&cx, &name, confirmation).await? {
            Submitted::Started(ChangeOutcome::Done) => (StatusCode::OK, ChangeState::Done),
            Submitted::Started(ChangeOutcome::Pending) => {
                (StatusCode::ACCEPTED, ChangeState::Waiting)
            }
            Submitted::Requested(id) => return respond_requested(&services, &cx, &id).await,
        };
    let mut result = plan?;
    if is_withdrawal {
        result.to.clone_from(&result.from);
    }
    Ok((status, Json(PackageUpdate::new(result, state))).into_response())
}
