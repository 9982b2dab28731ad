//! The endpoints for an ensemble's client sessions, their load and their writes.

use axum::Json;
use menagerie_view::ensemble::{client_load::LoadQuery, writes::WritesQuery};
use menagerie_wire::{Client, ClientLoad, Page, Writes};
use serde::Deserialize;
use utoipa::IntoParams;

use super::single_page;
use crate::{
    caller::{Caller, EnsemblePath},
    extract::ApiQuery,
    problem::ApiError,
};

/// Lists client sessions with their pods and ephemeral znodes, most requests first.
///
/// Members that don't report their sessions are omitted. If none does, it fails with
/// `clients_unknown`.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/clients",
    tag = "ensembles",
    operation_id = "listClients",
    params(EnsemblePath),
    responses((status = 200, body = Page<Client>))
)]
pub(crate) async fn list(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
) -> Result<Json<Page<Client>>, ApiError> {
    Ok(single_page(
        services
            .ensembles()
            .list_clients(&cx, &name)
            .await?
            .sessions
            .into_iter()
            .map(Client::from)
            .collect(),
    ))
}

#[derive(Default, Deserialize, IntoParams)]
#[serde(deny_unknown_fields, default, rename_all = "camelCase")]
#[into_params(parameter_in = Query)]
pub struct LoadParams {
    /// Words that a session's pod, workload, address, ID or ephemeral znodes must contain.
    #[param(nullable = false)]
    q: String,
    /// Also name the holders of watches on members that have more than 20,000. Such a member fires
    /// no watch while it copies its list. Needs the rights to restart a member and to read the
    /// root.
    count_watches: bool,
}

/// Returns the current load by workload, pod and session, and by top-level path.
///
/// Rates are those since the previous request, or of one second. Watches and ephemeral znodes are
/// counted every 30 seconds.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/clients/load",
    tag = "ensembles",
    operation_id = "getClientLoad",
    params(EnsemblePath, LoadParams),
    responses((status = 200, body = ClientLoad))
)]
pub(crate) async fn load(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(LoadParams { q, count_watches }): ApiQuery<LoadParams>,
) -> Result<Json<ClientLoad>, ApiError> {
    let count_watches =
        if count_watches { services.clock.now().ms().to_string() } else { String::new() };
    let query = LoadQuery { q, open: LoadQuery::ALL.into(), count_watches };
    Ok(Json(services.ensembles().get_client_load(&cx, &name, &query, true).await?.into()))
}

#[derive(Default, Deserialize, IntoParams)]
#[serde(deny_unknown_fields, default)]
#[into_params(parameter_in = Query)]
pub struct WritesParams {
    /// A path, or a pattern from an earlier response. Defaults to the root.
    #[param(nullable = false)]
    path: String,
    /// A time, or an age such as `12h`. Defaults to an hour before `to`.
    #[param(nullable = false)]
    from: String,
    /// A time or an age. Defaults to now.
    #[param(nullable = false)]
    to: String,
}

/// Returns the writes of a period by path, client and kind, from the shipped logs and those of the
/// members.
///
/// The logs are read in the background, and only the paths that the caller's roles cover are
/// counted. The result is kept for ten minutes, so other paths of the same period come at once.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/writes",
    tag = "ensembles",
    operation_id = "getWrites",
    params(EnsemblePath, WritesParams),
    responses((status = 200, body = Writes))
)]
pub(crate) async fn writes(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(WritesParams { path, from, to }): ApiQuery<WritesParams>,
) -> Result<Json<Writes>, ApiError> {
    Ok(Json(
        services.backups().get_writes(&cx, &name, &WritesQuery { path, from, to }).await?.into(),
    ))
}
