//! Endpoints for links to an ensemble's status page.

use axum::{Json, http::StatusCode};
use menagerie_model::ensemble::status_link;
use menagerie_view::ensemble::status_link::StatusLinkForm;
use menagerie_wire::{Page, Time};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::single_page;
use crate::{
    access,
    caller::{Caller, EnsemblePath, EnsemblePathWith},
    extract::ApiJson,
    problem::ApiError,
};

/// A link to a status page that needs no sign-in.
#[derive(Serialize, ToSchema)]
#[schema(
    example = json!({
        "id": "0199c0de-0000-7000-8000-000000000007",
        "name": "checkout team",
        "by": "mei",
        "until": "2027-03-25T09:00:00Z",
        "secret": null
    })
)]
pub struct StatusLink {
    id: String,
    name: String,
    by: String,
    #[schema(value_type = String, format = DateTime)]
    until: Time,
    /// The full URL. Returned only when the link is created.
    secret: Option<String>,
}

impl From<status_link::StatusLink> for StatusLink {
    fn from(status_link::StatusLink { id, name, by, until }: status_link::StatusLink) -> Self {
        Self { id, name, by, until: until.into(), secret: None }
    }
}

/// A request to create a status link.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"name": "checkout team", "days": 90}))]
pub struct NewStatusLink {
    /// The link's audience; at most 100 characters.
    name: String,
    /// The lifetime in days, 1 to 365.
    days: u32,
}

/// Lists the unexpired links to an ensemble's status page.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/status-links",
    tag = "ensembles",
    operation_id = "listStatusLinks",
    params(EnsemblePath),
    responses((status = 200, body = Page<StatusLink>))
)]
pub(crate) async fn list(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
) -> Result<Json<Page<StatusLink>>, ApiError> {
    Ok(single_page(services.ensembles().list_status_links(&cx, &name).await?))
}

/// Creates a public link that shows the ensemble's availability, now and over the last 30 days.
#[utoipa::path(
    post,
    path = "/ensembles/{cluster}/{namespace}/{name}/status-links",
    tag = "ensembles",
    operation_id = "createStatusLink",
    params(EnsemblePath),
    request_body = NewStatusLink,
    responses((status = 201, body = StatusLink))
)]
pub(crate) async fn create(
    Caller(services, cx): Caller,
    EnsemblePath(ensemble): EnsemblePath,
    ApiJson(body): ApiJson<NewStatusLink>,
) -> Result<(StatusCode, Json<StatusLink>), ApiError> {
    let (link, url) = services
        .ensembles()
        .create_status_link(
            &cx,
            &ensemble,
            &StatusLinkForm { name: body.name, days: body.days.to_string() },
        )
        .await?;
    Ok((StatusCode::CREATED, Json(StatusLink { secret: Some(url.secret), ..link.into() })))
}

/// Revokes a link.
#[utoipa::path(
    delete,
    path = "/ensembles/{cluster}/{namespace}/{name}/status-links/{id}",
    tag = "ensembles",
    operation_id = "revokeStatusLink",
    params(EnsemblePath, access::IdPath),
    responses((status = 204, description = "The link was revoked."))
)]
pub(crate) async fn revoke(
    Caller(services, cx): Caller,
    EnsemblePathWith(name, id): EnsemblePathWith<String>,
) -> Result<StatusCode, ApiError> {
    services.ensembles().revoke_status_link(&cx, &name, &id).await?;
    Ok(StatusCode::NO_CONTENT)
}
