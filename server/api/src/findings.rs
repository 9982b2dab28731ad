//! What is wrong over the fleet, and accepting what has to stay so.

use std::sync::Arc;

use axum::{Extension, Json, extract::State, http::StatusCode};
use menagerie_core::context::OpContext;
use menagerie_model::{EnsembleName, fleet::findings::AcceptForm};
use menagerie_service::Services;
use serde::Deserialize;
use utoipa::{IntoParams, ToSchema};

use super::{
    ensembles::whole,
    extract::{Body, Named},
    wire::{FindingKind, Page},
};
use crate::problem::Refusal;

/// An ensemble, and a kind of finding.
#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Path)]
pub struct Address {
    /// The cluster's name in the panel's configuration.
    #[param(example = "alpha")]
    cluster: String,
    /// Its namespace.
    #[param(example = "orders")]
    namespace: String,
    /// Its name.
    #[param(example = "zk-orders")]
    name: String,
    /// `kind`, as `listFindings` tells it.
    #[param(example = "single_member")]
    kind: String,
}

impl Address {
    fn parts(self) -> (EnsembleName, String) {
        (EnsembleName::new(self.cluster, self.namespace, self.name), self.kind)
    }
}

/// Why, and for how long.
#[derive(Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"reason": "CHG-1071: a test system", "days": 90}))]
pub struct Accept {
    /// Kept beside the finding and in the audit; at most 500 characters.
    #[serde(default)]
    #[schema(example = "CHG-1071: a test system", nullable = false)]
    reason: String,
    /// 1 to 365; then it counts again.
    #[serde(default)]
    #[schema(example = 90, nullable = false)]
    days: u16,
}

/// Nothing.
#[derive(Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({}))]
pub struct Reopen {}

/// Findings of all ensembles by their kind, the worst first, without those that were accepted.
#[utoipa::path(get, path = "/findings", tag = "ensembles", operation_id = "listFindings", responses((status = 200, body = Page<FindingKind>)))]
pub(super) async fn list(State(services): State<Arc<Services>>, Extension(cx): Extension<OpContext>) -> Json<Page<FindingKind>> {
    let page = services.list_findings(&cx);
    whole(page.groups.into_iter().filter_map(|group| FindingKind::of(group, page.now)).collect())
}

/// Accepts a finding of an ensemble: it is not listed until its end. Health and metrics stay as they are.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/findings/{kind}/accept", tag = "ensembles", operation_id = "acceptFinding",
    params(Address), request_body = Accept, responses((status = 204, description = "It is accepted.")))]
pub(super) async fn accept(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Body(body): Body<Accept>,
) -> Result<StatusCode, Refusal> {
    let (name, kind) = address.parts();
    services.accept_finding(&cx, &name, &AcceptForm { kind, reason: body.reason, days: body.days.to_string() }).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Lets an accepted finding count again.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/findings/{kind}/reopen", tag = "ensembles", operation_id = "reopenFinding",
    params(Address), request_body = Reopen, responses((status = 204, description = "It counts again.")))]
pub(super) async fn reopen(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Body(Reopen {}): Body<Reopen>,
) -> Result<StatusCode, Refusal> {
    let (name, kind) = address.parts();
    services.reopen_finding(&cx, &name, &kind).await?;
    Ok(StatusCode::NO_CONTENT)
}
