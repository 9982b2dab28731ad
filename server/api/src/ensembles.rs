//! Endpoints for ensembles, their members and their events. Everything but an ensemble's operations is served from memory.

use std::sync::Arc;

use axum::{
    Extension, Json,
    body::Bytes,
    extract::State,
    http::{HeaderValue, header},
    response::{IntoResponse, Response},
};
use menagerie_core::{
    context::OpContext,
    error::{Error, Result},
};
use menagerie_model::{EnsembleName, Health, ensemble::driver::DriverKind, error::AppError, fleet::FleetQuery};
use menagerie_service::{
    Services,
    fleet::{Piece, Recent},
};
use serde::{Deserialize, Serialize};
use utoipa::IntoParams;

use super::{
    cursor,
    extract::{Asked, Named},
    wire::{Ensemble, EnsembleRow, KubeEvent, Member, Page},
};
use crate::problem::Refusal;

const LIST: &str = "ensembles";

/// A cache of recently serialised pages of the ensemble list.
pub(super) type RecentPieces = Arc<Recent<Filters, Bytes>>;

/// Filters for the ensemble list.
#[derive(Clone, Default, PartialEq, Eq, Hash, Deserialize, Serialize, IntoParams)]
#[serde(deny_unknown_fields, default)]
#[into_params(parameter_in = Query)]
pub struct Filters {
    /// Search terms. Each must match part of a name, namespace, pod or node.
    #[param(nullable = false)]
    q: Option<String>,
    /// `no_quorum`, `at_risk`, `degraded`, `unknown`, `serves` or `stopped`.
    #[param(nullable = false)]
    health: Option<String>,
    #[param(nullable = false)]
    cluster: Option<String>,
    #[param(nullable = false)]
    namespace: Option<String>,
    /// `stateful_set`, `pravega`, `open_saola`, `stackable` or `foreign`.
    #[param(nullable = false)]
    driver: Option<String>,
    /// The ZooKeeper version.
    #[param(nullable = false)]
    version: Option<String>,
    /// The number of voters.
    #[param(nullable = false)]
    size: Option<u16>,
    /// The page size, 1 to 500. Defaults to 100.
    #[serde(skip_serializing_if = "cursor::no_filter")]
    #[param(nullable = false, minimum = 1, maximum = 500)]
    limit: Option<u16>,
    /// The `next` value of the previous page.
    #[serde(skip_serializing_if = "cursor::no_filter")]
    #[param(nullable = false)]
    cursor: Option<String>,
}

impl Filters {
    fn query(&self) -> Result<FleetQuery> {
        let text = |value: &Option<String>| value.clone().unwrap_or_default();
        known("health", &self.health, |key| Health::from_key(key).is_some())?;
        known("driver", &self.driver, |key| DriverKind::from_key(key).is_some())?;
        Ok(FleetQuery {
            q: text(&self.q),
            health: text(&self.health),
            cluster: text(&self.cluster),
            namespace: text(&self.namespace),
            driver: text(&self.driver),
            version: text(&self.version),
            size: self.size.map(|size| size.to_string()).unwrap_or_default(),
            ..FleetQuery::default()
        })
    }
}

/// Rejects an unknown parameter value, so that a mistyped filter doesn't match everything.
pub(super) fn known(name: &str, value: &Option<String>, is_word: impl Fn(&str) -> bool) -> Result<()> {
    match value {
        Some(word) if !is_word(word) => {
            let why = format!("`{}` is not an allowed value.", word.chars().take(100).collect::<String>());
            Err(Error::new(AppError::BadParameter { name: name.into(), why }, format!("could not read parameter `{name}`")))
        }
        _ => Ok(()),
    }
}

/// Returns the page size. Fails unless it is between 1 and `max`.
pub(super) fn limit(asked: Option<u16>, usual: u16, most: u16) -> Result<usize> {
    let limit = asked.unwrap_or(usual);
    if (1..=most).contains(&limit) {
        return Ok(usize::from(limit));
    }
    let why = format!("It must be between 1 and {most}.");
    Err(Error::new(AppError::BadParameter { name: "limit".into(), why }, "could not read parameter `limit`"))
}

/// Lists the ensembles visible to the caller, sorted by cluster, namespace and name.
#[utoipa::path(get, path = "/ensembles", tag = "ensembles", operation_id = "listEnsembles", params(Filters), responses((status = 200, body = Page<EnsembleRow>)))]
pub(super) async fn list(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Extension(recent): Extension<RecentPieces>,
    Asked(filters): Asked<Filters>,
) -> Result<Response, Refusal> {
    let limit = limit(filters.limit, 100, 500)?;
    let after: Option<EnsembleName> = cursor::read(LIST, &filters, filters.cursor.as_deref())?;
    let piece = Piece { query: &filters.query()?, after: after.as_ref(), limit: limit + 1 };
    let body = services.list_ensembles(&cx, &recent, filters.clone(), piece, |rows, total| {
        let page: Page<EnsembleRow> = Page::of(rows, limit, |row| cursor::to(LIST, &filters, &row.name)).total(total as u64);
        Bytes::from(serde_json::to_vec(&page).unwrap_or_default())
    });
    Ok(([(header::CONTENT_TYPE, "application/json")], body).into_response())
}

/// The path parameters that identify an ensemble.
#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Path)]
pub struct Address {
    /// The cluster's name in Menagerie's configuration.
    #[param(example = "alpha")]
    cluster: String,
    #[param(example = "orders")]
    namespace: String,
    /// The ensemble's name.
    #[param(example = "zk-orders")]
    name: String,
}

impl From<Address> for EnsembleName {
    fn from(address: Address) -> Self {
        EnsembleName::new(address.cluster, address.namespace, address.name)
    }
}

/// Returns an ensemble. The `ETag` identifies the version of its Kubernetes object.
#[utoipa::path(get, path = "/ensembles/{cluster}/{namespace}/{name}", tag = "ensembles", operation_id = "getEnsemble", params(Address),
    responses((status = 200, body = Ensemble, headers(("ETag" = String, description = "Send it as `If-Match` with an action.")))))]
pub(super) async fn get(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
) -> Result<Response, Refusal> {
    let page = services.get_ensemble(&cx, &address.into()).await?;
    let tag = HeaderValue::from_str(&tag(&page.status)).ok();
    let mut response = Json(Ensemble::from(page)).into_response();
    tag.map(|tag| response.headers_mut().insert(header::ETAG, tag));
    Ok(response)
}

/// Builds the `ETag` from the UID and resource version of the ensemble's object.
pub(super) fn tag(status: &menagerie_model::EnsembleStatus) -> String {
    format!("\"{}-{}\"", status.uid, status.resource_version)
}

/// Lists an ensemble's members, sorted by `myid`.
#[utoipa::path(get, path = "/ensembles/{cluster}/{namespace}/{name}/members", tag = "ensembles", operation_id = "listMembers", params(Address),
    responses((status = 200, body = Page<Member>)))]
pub(super) async fn members(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
) -> Result<Json<Page<Member>>, Refusal> {
    Ok(whole(services.get_ensemble(&cx, &address.into()).await?.status.members))
}

/// Lists recent Kubernetes events for an ensemble's objects, newest first.
#[utoipa::path(get, path = "/ensembles/{cluster}/{namespace}/{name}/events", tag = "ensembles", operation_id = "listEvents", params(Address),
    responses((status = 200, body = Page<KubeEvent>)))]
pub(super) async fn kube_events(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
) -> Result<Json<Page<KubeEvent>>, Refusal> {
    Ok(whole(services.get_ensemble(&cx, &address.into()).await?.status.events))
}

/// Wraps a list that is never paginated.
pub(super) fn whole<R, T: From<R>>(rows: Vec<R>) -> Json<Page<T>> {
    let total = rows.len();
    Json(Page::of(rows, total, |_| String::new()).total(total as u64))
}
