//! Endpoints for receivers, their allowed hosts and deliveries.

use axum::{Json, http::StatusCode};
use menagerie_service::alerts::receiver::ReceiverSecrets;
use menagerie_view::alerts::receiver::{HostForm, ReceiverForm};
use menagerie_wire::{AllowedHost, Delivery, Page, Receiver, ReceiverPreview, ReceiverSettings};

use crate::{
    access::IdPath,
    caller::Caller,
    ensemble::single_page,
    extract::{ApiJson, ApiPath, ApiQuery, NoParams},
    problem::ApiError,
};

/// Lists the receivers whose scopes the caller may configure.
#[utoipa::path(get, path = "/alert-receivers", tag = "alerts", operation_id = "listReceivers",
    responses((status = 200, body = Page<Receiver>)))]
pub(crate) async fn list(Caller(services, cx): Caller) -> Result<Json<Page<Receiver>>, ApiError> {
    Ok(single_page(services.alerts().list_receivers(&cx).await?))
}

/// Returns the named receiver.
#[utoipa::path(
    get,
    path = "/alert-receivers/{id}",
    tag = "alerts",
    operation_id = "getReceiver",
    params(IdPath),
    responses((status = 200, body = Receiver))
)]
pub(crate) async fn get(
    Caller(services, cx): Caller,
    ApiPath(path): ApiPath<IdPath>,
) -> Result<Json<Receiver>, ApiError> {
    Ok(Json(services.alerts().get_receiver(&cx, &path.id).await?.into()))
}

/// Adds or replaces the named receiver. Names are unique across all scopes.
#[utoipa::path(
    put,
    path = "/alert-receivers/{id}",
    tag = "alerts",
    operation_id = "saveReceiver",
    params(IdPath),
    request_body = ReceiverSettings,
    responses((status = 200, body = Receiver))
)]
pub(crate) async fn save(
    Caller(services, cx): Caller,
    _: ApiQuery<NoParams>,
    ApiPath(path): ApiPath<IdPath>,
    ApiJson(body): ApiJson<ReceiverSettings>,
) -> Result<Json<Receiver>, ApiError> {
    let (form, secrets) = to_form(path.id, body);
    Ok(Json(services.alerts().save_receiver(&cx, &form, &secrets).await?.into()))
}

/// Checks the settings as saving would, and returns what would change. Nothing is written or sent.
#[utoipa::path(
    post,
    path = "/alert-receivers/{id}/preview",
    tag = "alerts",
    operation_id = "previewReceiver",
    params(IdPath),
    request_body = ReceiverSettings,
    responses((status = 200, body = ReceiverPreview))
)]
pub(crate) async fn preview(
    Caller(services, cx): Caller,
    ApiPath(path): ApiPath<IdPath>,
    ApiJson(body): ApiJson<ReceiverSettings>,
) -> Result<Json<ReceiverPreview>, ApiError> {
    let (form, secrets) = to_form(path.id, body);
    Ok(Json(services.alerts().preview_receiver(&cx, &form, &secrets).await?.into()))
}

fn to_form(name: String, body: ReceiverSettings) -> (ReceiverForm, ReceiverSecrets) {
    let ReceiverSettings { scope, kind, topics, severity, labels, language, to, url, secret } =
        body;
    let form = ReceiverForm {
        name,
        scope,
        kind,
        topics: topics.join(","),
        severity,
        labels,
        language,
        to: to.join("\n"),
        replace: true,
    };
    let secrets = ReceiverSecrets {
        url: url.unwrap_or_default().into(),
        secret: secret.unwrap_or_default().into(),
    };
    (form, secrets)
}

/// Removes the named receiver, and drops its undelivered events.
#[utoipa::path(
    delete,
    path = "/alert-receivers/{id}",
    tag = "alerts",
    operation_id = "removeReceiver",
    params(IdPath),
    responses((status = 204, description = "The receiver was removed."))
)]
pub(crate) async fn remove(
    Caller(services, cx): Caller,
    _: ApiQuery<NoParams>,
    ApiPath(path): ApiPath<IdPath>,
) -> Result<StatusCode, ApiError> {
    services.alerts().remove_receiver(&cx, &path.id).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Sends a test notification to the named receiver, without retries. If it is not delivered,
/// `failure` gives the reason.
#[utoipa::path(
    post,
    path = "/alert-receivers/{id}/test",
    tag = "alerts",
    operation_id = "testReceiver",
    params(IdPath),
    responses((status = 200, body = Delivery))
)]
pub(crate) async fn test(
    Caller(services, cx): Caller,
    ApiPath(path): ApiPath<IdPath>,
) -> Result<Json<Delivery>, ApiError> {
    Ok(Json(services.alerts().test_receiver(&cx, &path.id).await?.into()))
}

/// Lists the last 50 deliveries, newest first.
#[utoipa::path(get, path = "/alert-deliveries", tag = "alerts", operation_id = "listDeliveries",
    responses((status = 200, body = Page<Delivery>)))]
pub(crate) async fn list_deliveries(
    Caller(services, cx): Caller,
) -> Result<Json<Page<Delivery>>, ApiError> {
    Ok(single_page(services.alerts().list_deliveries(&cx).await?))
}

/// Lists the hosts that receivers may use.
#[utoipa::path(get, path = "/alert-hosts", tag = "alerts", operation_id = "listAllowedHosts",
    responses((status = 200, body = Page<AllowedHost>)))]
pub(crate) async fn list_hosts(
    Caller(services, cx): Caller,
) -> Result<Json<Page<AllowedHost>>, ApiError> {
    Ok(single_page(services.alerts().list_allowed_hosts(&cx).await?))
}

/// Allows a host, or changes whether it is internal. Repeating the request changes nothing.
#[utoipa::path(
    post,
    path = "/alert-hosts",
    tag = "alerts",
    operation_id = "allowHost",
    request_body = AllowedHost,
    responses((status = 200, body = AllowedHost))
)]
pub(crate) async fn allow_host(
    Caller(services, cx): Caller,
    _: ApiQuery<NoParams>,
    ApiJson(body): ApiJson<AllowedHost>,
) -> Result<Json<AllowedHost>, ApiError> {
    Ok(Json(
        services
            .alerts()
            .allow_host(&cx, &HostForm { host: body.host, internal: body.internal })
            .await?
            .into(),
    ))
}

/// Removes an allowed host, whose ID is its `host`. Deliveries to it fail until it is allowed
/// again.
#[utoipa::path(
    delete,
    path = "/alert-hosts/{id}",
    tag = "alerts",
    operation_id = "removeAllowedHost",
    params(IdPath),
    responses((status = 204, description = "The host is no longer allowed."))
)]
pub(crate) async fn remove_host(
    Caller(services, cx): Caller,
    _: ApiQuery<NoParams>,
    ApiPath(path): ApiPath<IdPath>,
) -> Result<StatusCode, ApiError> {
    services.alerts().remove_host(&cx, &path.id).await?;
    Ok(StatusCode::NO_CONTENT)
}
