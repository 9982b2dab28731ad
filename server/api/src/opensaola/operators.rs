//! Endpoints to create and change OpenSaola's MiddlewareOperators.

use axum::{
    Json,
    http::StatusCode,
    response::{IntoResponse, Response},
};
use menagerie_core::error::Error;
use menagerie_model::{error::AppError, opensaola::operator::OperatorAction};
use menagerie_service::opensaola::{ChangeOutcome, Confirmation, OperatorRequest};
use menagerie_wire::{ConfirmPackage, NewOperator, OperatorChange};
use serde::Deserialize;
use utoipa::IntoParams;

use super::packages::{ClusterPath, status_code};
use crate::{
    actions::change_options::DryRunParams,
    caller::Caller,
    extract::{ApiJson, ApiPath, ApiQuery},
    problem::ApiError,
};

/// The path parameters that identify an operator and an action on it.
#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Path)]
pub struct OperatorActionPath {
    /// The cluster's name in Menagerie's configuration.
    #[param(example = "alpha")]
    cluster: String,
    /// The operator's namespace.
    #[param(example = "middleware-operator")]
    namespace: String,
    /// The operator's name.
    #[param(example = "zk-operator")]
    name: String,
    /// `upgrade`, `restore` or `remove`.
    #[param(example = "upgrade")]
    deed: String,
}

/// Creates a MiddlewareOperator from the enabled package.
///
/// OpenSaola overwrites the cluster's `ZookeeperCluster` CRD with the package's, and binds
/// cluster-wide permissions under the operator's name. The request is therefore rejected if other
/// resources depend on the CRD, or if another operator has the same name.
#[utoipa::path(
    post,
    path = "/clusters/{cluster}/operators",
    tag = "clusters",
    operation_id = "createOperator",
    params(ClusterPath, DryRunParams),
    request_body = NewOperator,
    responses(
        (status = 200, body = OperatorChange, description = "The plan, with `dryRun=true`."),
        (status = 201, body = OperatorChange, description = "The operator's pods are ready."),
        (
            status = 202,
            body = OperatorChange,
            description = "The operator was created, but its pods were not ready within 30 s."
        )
    )
)]
pub(crate) async fn create(
    Caller(services, cx): Caller,
    ApiPath(path): ApiPath<ClusterPath>,
    ApiQuery(params): ApiQuery<DryRunParams>,
    ApiJson(body): ApiJson<NewOperator>,
) -> Result<Response, ApiError> {
    let (form, reason, plan) = body.into_parts(&path.cluster);
    if params.dry_run {
        return Ok(Json(OperatorChange::from(
            services.opensaola().plan_new_operator(&cx, &form).await?,
        ))
        .into_response());
    }
    let confirmation =
        Confirmation { reason: &reason, reviewed_version: plan.as_deref(), typed_name: None };
    let outcome = services.opensaola().create_operator(&cx, &form, confirmation).await?;
    let response = OperatorChange::new(
        &path.cluster,
        &form.namespace,
        &form.name,
        OperatorAction::Create,
        outcome == ChangeOutcome::Done,
    );
    Ok((status_code(outcome, StatusCode::CREATED), Json(response)).into_response())
}

/// Upgrades, restores or removes a MiddlewareOperator.
///
/// - `upgrade` moves it to the enabled package and reapplies its overrides, which OpenSaola drops
///   during an upgrade.
/// - `restore` finishes an interrupted upgrade.
/// - `remove` deletes it, unless it manages ensembles that no other operator covers.
#[utoipa::path(
    post,
    path = "/clusters/{cluster}/operators/{namespace}/{name}/{deed}",
    tag = "clusters",
    operation_id = "changeOperator",
    params(OperatorActionPath, DryRunParams),
    request_body = ConfirmPackage,
    responses(
        (
            status = 200,
            body = OperatorChange,
            description = "The result, or the plan with `dryRun=true`."
        ),
        (
            status = 202,
            body = OperatorChange,
            description = "The change was written, but OpenSaola has not responded yet."
        )
    )
)]
pub(crate) async fn change(
    Caller(services, cx): Caller,
    ApiPath(path): ApiPath<OperatorActionPath>,
    ApiQuery(params): ApiQuery<DryRunParams>,
    ApiJson(body): ApiJson<ConfirmPackage>,
) -> Result<Response, ApiError> {
    let OperatorActionPath { cluster, namespace, name, deed: action } = &path;
    let unknown_action =
        || Error::new(AppError::NoPage, format!("unknown operator action `{action}`"));
    let action = OperatorAction::from_key(action).ok_or_else(unknown_action)?;
    let request = OperatorRequest { cluster, namespace, name, action };
    if params.dry_run {
        return Ok(Json(OperatorChange::from(
            services.opensaola().plan_operator(&cx, request).await?,
        ))
        .into_response());
    }
    let confirmation = Confirmation {
        reason: &body.reason,
        reviewed_version: body.plan.as_deref(),
        typed_name: None,
    };
    let outcome = services.opensaola().change_operator(&cx, request, confirmation).await?;
    let response =
        OperatorChange::new(cluster, namespace, name, action, outcome == ChangeOutcome::Done);
    Ok((status_code(outcome, StatusCode::OK), Json(response)).into_response())
}
