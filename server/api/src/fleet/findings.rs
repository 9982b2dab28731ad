//! Endpoints to list, accept and reopen the fleet's findings.

use axum::{Json, http::StatusCode};
use menagerie_model::EnsembleName;
use menagerie_view::fleet::findings::AcceptForm;
use menagerie_wire::{FindingKind, Page};
use serde::Deserialize;
use utoipa::{IntoParams, ToSchema};

use crate::{
    caller::Caller,
    ensemble::single_page,
    extract::{ApiJson, ApiPath},
    problem::ApiError,
};

/// The path parameters that identify an ensemble's finding.
#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Path)]
pub struct FindingPath {
    /// The cluster's name in Menagerie's configuration.
    #[param(example = "alpha")]
    cluster: String,
    /// The ensemble's namespace.
    #[param(example = "orders")]
    namespace: String,
    /// The ensemble's name.
    #[param(example = "zk-orders")]
    name: String,
    /// The finding's `kind` from `listFindings`.
    #[param(example = "single_member")]
    kind: String,
}

impl FindingPath {
    fn into_parts(self) -> (EnsembleName, String) {
        (EnsembleName::new(self.cluster, self.namespace, self.name), self.kind)
    }
}

/// A request to accept a finding.
#[derive(Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"reason": "CHG-1071: a test system", "days": 90}))]
pub struct Accept {
    /// The reason, stored with the finding and in the audit log; at most 500 characters.
    #[serde(default)]
    #[schema(example = "CHG-1071: a test system", nullable = false)]
    reason: String,
    /// The number of days until the finding is reported again, 1 to 365.
    #[serde(default)]
    #[schema(example = 90, nullable = false)]
    days: u16,
}

/// A request to reopen a finding. It has no fields.
#[derive(Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({}))]
pub struct Reopen {}

/// Lists the findings of all ensembles by kind, most severe first. Accepted findings are omitted.
#[utoipa::path(
    get,
    path = "/findings",
    tag = "ensembles",
    operation_id = "listFindings",
    responses((status = 200, body = Page<FindingKind>))
)]
pub(crate) async fn list(Caller(services, cx): Caller) -> Json<Page<FindingKind>> {
    let page = services.fleet().list_findings(&cx);
    single_page(
        page.groups
            .into_iter()
            .filter_map(|group| FindingKind::from_group(group, services.clock.now()))
            .collect(),
    )
}

/// Accepts an ensemble's finding, which hides it for the given time. Health and metrics are
/// unaffected. Accepting `data_vanished` ends that finding and its alert, and takes no `days`.
#[utoipa::path(
    post,
    path = "/ensembles/{cluster}/{namespace}/{name}/findings/{kind}/accept",
    tag = "ensembles",
    operation_id = "acceptFinding",
    params(FindingPath),
    request_body = Accept,
    responses((status = 204, description = "The finding was accepted."))
)]
pub(crate) async fn accept(
    Caller(services, cx): Caller,
    ApiPath(path): ApiPath<FindingPath>,
    ApiJson(body): ApiJson<Accept>,
) -> Result<StatusCode, ApiError> {
    let (name, kind) = path.into_parts();
    services
        .fleet()
        .accept_finding(
            &cx,
            &name,
            &AcceptForm { kind, reason: body.reason, days: body.days.to_string() },
        )
        .await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Reopens an accepted finding.
#[utoipa::path(
    post,
    path = "/ensembles/{cluster}/{namespace}/{name}/findings/{kind}/reopen",
    tag = "ensembles",
    operation_id = "reopenFinding",
    params(FindingPath),
    request_body = Reopen,
    responses((status = 204, description = "The finding was reopened."))
)]
pub(crate) async fn reopen(
    Caller(services, cx): Caller,
    ApiPath(path): ApiPath<FindingPath>,
    ApiJson(Reopen {}): ApiJson<Reopen>,
) -> Result<StatusCode, ApiError> {
    let (name, kind) = path.into_parts();
    services.fleet().reopen_finding(&cx, &name, &kind).await?;
    Ok(StatusCode::NO_CONTENT)
}
