//! Endpoints to create and change OpenSaola's MiddlewareOperators.

use std::sync::Arc;

use axum::{
    Extension, Json,
    extract::State,
    http::StatusCode,
    response::{IntoResponse, Response},
};
use menagerie_core::{context::OpContext, error::Error};
use menagerie_model::{error::AppError, package::operator::OperatorDeed};
use menagerie_service::{
    Services,
    package::{AskedOperator, Confirmed, Settled},
};
use serde::Deserialize;
use utoipa::IntoParams;

use super::{
    extract::{Asked, Body, Named},
    mode::Mode,
    packages::{ConfirmPackage, Where, status},
    wire::{NewOperator, OperatorChange},
};
use crate::problem::Refusal;

/// The path parameters that identify an operator and an action on it.
#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Path)]
pub struct Address {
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
/// OpenSaola overwrites the cluster's `ZookeeperCluster` CRD with the package's, and binds cluster-wide permissions under the operator's
/// name. The request is therefore rejected if other resources depend on the CRD, or if another operator has the same name.
#[utoipa::path(post, path = "/clusters/{cluster}/operators", tag = "clusters", operation_id = "createOperator", params(Where, Mode),
    request_body = NewOperator,
    responses((status = 200, body = OperatorChange, description = "The plan, with `dryRun=true`."),
        (status = 201, body = OperatorChange, description = "The operator's pods are ready."),
        (status = 202, body = OperatorChange, description = "The operator was created, but its pods were not ready within 30 s.")))]
pub(super) async fn create(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(place): Named<Where>,
    Asked(mode): Asked<Mode>,
    Body(wanted): Body<NewOperator>,
) -> Result<Response, Refusal> {
    let (form, reason, plan) = wanted.form(&place.cluster);
    if mode.dry_run {
        return Ok(Json(OperatorChange::from(services.plan_new_operator(&cx, &form).await?)).into_response());
    }
    let confirmed = Confirmed { reason: &reason, seen: plan.as_deref(), typed: None };
    let settled = services.create_operator(&cx, &form, confirmed).await?;
    let answer = OperatorChange::of(&place.cluster, (&form.namespace, &form.name), OperatorDeed::Create, settled == Settled::Done);
    Ok((status(settled, StatusCode::CREATED), Json(answer)).into_response())
}

/// Upgrades, restores or removes a MiddlewareOperator.
///
/// - `upgrade` moves it to the enabled package and reapplies its overrides, which OpenSaola drops during an upgrade.
/// - `restore` finishes an interrupted upgrade.
/// - `remove` deletes it, unless it manages ensembles that no other operator covers.
#[utoipa::path(post, path = "/clusters/{cluster}/operators/{namespace}/{name}/{deed}", tag = "clusters", operation_id = "changeOperator",
    params(Address, Mode), request_body = ConfirmPackage,
    responses((status = 200, body = OperatorChange, description = "The result, or the plan with `dryRun=true`."),
        (status = 202, body = OperatorChange, description = "The change was written, but OpenSaola has not responded yet.")))]
pub(super) async fn change(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Asked(mode): Asked<Mode>,
    Body(confirm): Body<ConfirmPackage>,
) -> Result<Response, Refusal> {
    let Address { cluster, namespace, name, deed } = &address;
    let none = || Error::new(AppError::NoPage, format!("unknown operator action `{deed}`"));
    let deed = OperatorDeed::from_key(deed).ok_or_else(none)?;
    let asked = AskedOperator { cluster, namespace, name, deed };
    if mode.dry_run {
        return Ok(Json(OperatorChange::from(services.plan_operator(&cx, asked).await?)).into_response());
    }
    let confirmed = Confirmed { reason: &confirm.reason, seen: confirm.plan.as_deref(), typed: None };
    let settled = services.change_operator(&cx, asked, confirmed).await?;
    let answer = OperatorChange::of(cluster, (namespace, name), deed, settled == Settled::Done);
    Ok((status(settled, StatusCode::OK), Json(answer)).into_response())
}
