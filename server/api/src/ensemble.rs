//! Endpoints for ensembles, their members and their events. Everything but an ensemble's operations
//! is served from memory.

pub(crate) mod clients;
pub(crate) mod diagnosis;
pub(crate) mod logs;
pub(crate) mod manifest;
pub(crate) mod status_links;

use axum::{
    Json,
    body::Bytes,
    http::{HeaderValue, Uri, header},
    response::{IntoResponse, Response},
};
use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{EnsembleName, Health, ensemble::driver::DriverKind, error::AppError};
use menagerie_service::{Services, fleet::PageRequest};
use menagerie_view::fleet::FleetQuery;
use menagerie_wire::{Ensemble, EnsembleRow, KubeEvent, Member, Page};
use serde::{Deserialize, Serialize};
use utoipa::IntoParams;

use super::{cursor, extract::ApiQuery};
use crate::{
    caller::{Caller, EnsemblePath},
    problem::ApiError,
};

const CURSOR_KIND: &str = "ensembles";

/// Filters for the ensemble list.
#[derive(Default, Deserialize, Serialize, IntoParams)]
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
    fn to_query(&self) -> Result<FleetQuery> {
        let text = |value: &Option<String>| value.clone().unwrap_or_default();
        check_allowed("health", &self.health, |key| key.parse::<Health>().is_ok())?;
        check_allowed("driver", &self.driver, |key| key.parse::<DriverKind>().is_ok())?;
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
pub(super) fn check_allowed(
    name: &str,
    value: &Option<String>,
    is_allowed: impl Fn(&str) -> bool,
) -> Result<()> {
    match value {
        Some(input) if !is_allowed(input) => {
            let detail = format!(
                "`{}` is not an allowed value.",
                input.chars().take(100).collect::<String>()
            );
            Err(Error::new(
                AppError::BadParameter { name: name.into(), reason: detail },
                format!("could not read parameter `{name}`"),
            ))
        }
        _ => Ok(()),
    }
}

/// Returns the page size. Fails unless it is between 1 and `max`.
pub(super) fn page_size(requested: Option<u16>, default: u16, max: u16) -> Result<usize> {
    let limit = requested.unwrap_or(default);
    if (1..=max).contains(&limit) {
        return Ok(usize::from(limit));
    }
    let detail = format!("It must be between 1 and {max}.");
    Err(Error::new(
        AppError::BadParameter { name: "limit".into(), reason: detail },
        "could not read parameter `limit`",
    ))
}

/// Lists the ensembles visible to the caller, sorted by cluster, namespace and name.
#[utoipa::path(
    get,
    path = "/ensembles",
    tag = "ensembles",
    operation_id = "listEnsembles",
    params(Filters),
    responses((status = 200, body = Page<EnsembleRow>))
)]
pub(super) async fn list(Caller(services, cx): Caller, uri: Uri) -> Result<Response, ApiError> {
    let key = uri.query().unwrap_or_default();
    // Only a valid query is cached, so a repeated one needn't be parsed.
    let body = services
        .fleet()
        .cached_list(&cx, key)
        .map_or_else(|| build_list(&services, &cx, key, &uri), Ok)?;
    Ok(([(header::CONTENT_TYPE, HeaderValue::from_static("application/json"))], body)
        .into_response())
}

fn build_list(services: &Services, cx: &RequestContext, key: &str, uri: &Uri) -> Result<Bytes> {
    let ApiQuery::<Filters>(filters) =
        ApiQuery::from_uri(uri).map_err(|error| Error::new(error, "could not read the query"))?;
    let limit = page_size(filters.limit, 100, 500)?;
    let after: Option<EnsembleName> =
        cursor::decode(CURSOR_KIND, &filters, filters.cursor.as_deref())?;
    let page_request =
        PageRequest { query: &filters.to_query()?, after: after.as_ref(), limit: limit + 1 };
    Ok(services.fleet().list_ensembles(cx, key.to_owned(), page_request, |rows, total| {
        let page: Page<EnsembleRow> =
            Page::from_rows(rows, limit, |row| cursor::encode(CURSOR_KIND, &filters, &row.name))
                .with_total(total as u64);
        Bytes::from(serde_json::to_vec(&page).unwrap_or_default())
    }))
}

/// Returns an ensemble. The `ETag` identifies the version of its Kubernetes object.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}",
    tag = "ensembles",
    operation_id = "getEnsemble",
    params(EnsemblePath),
    responses(
        (
            status = 200,
            body = Ensemble,
            headers(("ETag" = String, description = "Send it as `If-Match` with an action."))
        )
    )
)]
pub(super) async fn get(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
) -> Result<Response, ApiError> {
    let page = services.ensembles().get_ensemble_summary(&cx, &name).await?;
    let etag = HeaderValue::from_str(&etag(&page.status)).ok();
    let mut response = Json(Ensemble::from(page)).into_response();
    etag.map(|etag| response.headers_mut().insert(header::ETAG, etag));
    Ok(response)
}

/// Builds the `ETag` from the UID and resource version of the ensemble's object.
pub(super) fn etag(status: &menagerie_model::EnsembleStatus) -> String {
    format!("\"{}-{}\"", status.uid, status.resource_version)
}

/// Lists an ensemble's members, sorted by `myid`.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/members",
    tag = "ensembles",
    operation_id = "listMembers",
    params(EnsemblePath),
    responses((status = 200, body = Page<Member>))
)]
pub(super) async fn list_members(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
) -> Result<Json<Page<Member>>, ApiError> {
    Ok(single_page(services.ensembles().get_status(&cx, &name)?.members.clone()))
}

/// Lists recent Kubernetes events for an ensemble's objects, newest first.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/events",
    tag = "ensembles",
    operation_id = "listEvents",
    params(EnsemblePath),
    responses((status = 200, body = Page<KubeEvent>))
)]
pub(super) async fn list_events(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
) -> Result<Json<Page<KubeEvent>>, ApiError> {
    Ok(single_page(
        services
            .ensembles()
            .get_status(&cx, &name)?
            .events
            .iter()
            .map(|event| (**event).clone())
            .collect(),
    ))
}

/// Wraps a list that is never paginated.
pub(super) fn single_page<R, T: From<R>>(rows: Vec<R>) -> Json<Page<T>> {
    let total = rows.len();
    Json(Page::from_rows(rows, total, |_| String::new()).with_total(total as u64))
}
