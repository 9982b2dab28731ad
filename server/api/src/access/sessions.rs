//! Endpoints to list and end users' web sessions.

use axum::{Json, http::StatusCode};
use menagerie_model::access::AccountId;
use menagerie_wire::{Page, Session};
use serde::Deserialize;
use utoipa::IntoParams;

use super::IdPath;
use crate::{caller::Caller, ensemble::single_page, extract::ApiPath, problem::ApiError};

/// Lists a user's web sessions, newest first. Only administrators of the whole fleet can list
/// another user's.
#[utoipa::path(
    get,
    path = "/people/{id}/sessions",
    tag = "access",
    operation_id = "listSessions",
    params(IdPath),
    responses((status = 200, body = Page<Session>))
)]
pub(crate) async fn list(
    Caller(services, cx): Caller,
    ApiPath(path): ApiPath<IdPath>,
) -> Result<Json<Page<Session>>, ApiError> {
    Ok(single_page(services.access().list_account_sessions(&cx, &AccountId(path.id)).await?))
}

/// The path parameters that identify a web session.
#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Path)]
pub struct SessionPath {
    /// The account's ID.
    #[param(example = "0199c0de-0000-7000-8000-000000000003")]
    id: String,
    /// The session's `key`.
    #[param(example = "5f1c7a0e")]
    key: String,
}

/// Ends a web session. Only administrators of the whole fleet can end another user's.
#[utoipa::path(
    delete,
    path = "/people/{id}/sessions/{key}",
    tag = "access",
    operation_id = "endSession",
    params(SessionPath),
    responses((status = 204, description = "The session has ended."))
)]
pub(crate) async fn end(
    Caller(services, cx): Caller,
    ApiPath(path): ApiPath<SessionPath>,
) -> Result<StatusCode, ApiError> {
    services.access().end_session(&cx, &AccountId(path.id), &path.key).await?;
    Ok(StatusCode::NO_CONTENT)
}
