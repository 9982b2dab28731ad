//! Endpoints for users, service accounts and their role bindings.

use axum::{Json, http::StatusCode, response::Response};
use menagerie_model::access::{AccountId, BindingId};
use menagerie_service::access::validate;
use menagerie_view::access::{
    account::{AccountForm, UsersQuery},
    temporary::RoleForm,
};
use menagerie_wire::{
    Account, ChangeRequest, NewAccount, NewBinding, NewRoleRequest, Page, Secret,
};
use serde::{Deserialize, Serialize};
use utoipa::IntoParams;

use super::IdPath;
use crate::{
    caller::Caller,
    cursor,
    extract::{ApiJson, ApiPath, ApiQuery, NoParams},
    problem::ApiError,
    requests::respond_requested,
};

const CURSOR_KIND: &str = "people";
const PAGE_SIZE: u32 = 50;

/// Filters for the account list.
#[derive(Deserialize, Serialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct Filters {
    /// Part of the account's name.
    #[serde(default)]
    #[param(nullable = false, example = "mei")]
    q: String,
    /// The `next` value of the previous page.
    #[serde(skip_serializing_if = "cursor::no_filter")]
    #[param(nullable = false)]
    cursor: Option<String>,
}

/// Lists accounts by name, 50 per page, with their bindings in the scopes that the caller
/// administers.
#[utoipa::path(
    get,
    path = "/people",
    tag = "access",
    operation_id = "listPeople",
    params(Filters),
    responses((status = 200, body = Page<Account>))
)]
pub(crate) async fn list(
    Caller(services, cx): Caller,
    ApiQuery(filters): ApiQuery<Filters>,
) -> Result<Json<Page<Account>>, ApiError> {
    let page_number: u32 =
        cursor::decode(CURSOR_KIND, &filters, filters.cursor.as_deref())?.unwrap_or(1);
    let page = services
        .access()
        .list_users(
            &cx,
            &UsersQuery {
                q: filters.q.clone(),
                page: page_number.to_string(),
                open: String::new(),
            },
        )
        .await?;
    let next = (page.page * PAGE_SIZE < page.matched)
        .then(|| cursor::encode(CURSOR_KIND, &filters, &(page.page + 1)));
    Ok(Json(Page {
        items: page.rows.into_iter().map(Account::from).collect(),
        next,
        total: Some(page.matched.into()),
    }))
}

/// Returns an account.
#[utoipa::path(
    get,
    path = "/people/{id}",
    tag = "access",
    operation_id = "getPerson",
    params(IdPath),
    responses((status = 200, body = Account))
)]
pub(crate) async fn get(
    Caller(services, cx): Caller,
    ApiPath(path): ApiPath<IdPath>,
) -> Result<Json<Account>, ApiError> {
    Ok(Json(services.access().get_user(&cx, &AccountId(path.id)).await?.into()))
}

/// Adds an account. A user's password is returned only in this response.
#[utoipa::path(
    post,
    path = "/people",
    tag = "access",
    operation_id = "addPerson",
    request_body = NewAccount,
    responses((status = 201, body = Secret))
)]
pub(crate) async fn add(
    Caller(services, cx): Caller,
    ApiJson(body): ApiJson<NewAccount>,
) -> Result<(StatusCode, Json<Secret>), ApiError> {
    let form = AccountForm { name: body.name, kind: body.kind, role: body.role, scope: body.scope };
    let (id, password) = services.access().add_account(&cx, &form).await?;
    Ok((
        StatusCode::CREATED,
        Json(Secret { id: id.0, secret: password.map(|password| password.secret) }),
    ))
}

/// Disables an account and ends its web sessions. The account loses all access, but its name stays
/// in the audit log.
#[utoipa::path(
    post,
    path = "/people/{id}/disable",
    tag = "access",
    operation_id = "disablePerson",
    params(IdPath),
    responses((status = 204, description = "The account is disabled."))
)]
pub(crate) async fn disable(caller: Caller, path: ApiPath<IdPath>) -> Result<StatusCode, ApiError> {
    set_disabled(caller, path, true).await
}

/// Enables a disabled account.
#[utoipa::path(
    post,
    path = "/people/{id}/enable",
    tag = "access",
    operation_id = "enablePerson",
    params(IdPath),
    responses((status = 204, description = "The account is enabled."))
)]
pub(crate) async fn enable(caller: Caller, path: ApiPath<IdPath>) -> Result<StatusCode, ApiError> {
    set_disabled(caller, path, false).await
}

async fn set_disabled(
    Caller(services, cx): Caller,
    ApiPath(path): ApiPath<IdPath>,
    is_disabled: bool,
) -> Result<StatusCode, ApiError> {
    services.access().set_disabled(&cx, &AccountId(path.id), is_disabled).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Resets a user's password and ends their web sessions. The new password is returned only in this
/// response.
#[utoipa::path(
    post,
    path = "/people/{id}/password",
    tag = "access",
    operation_id = "resetPassword",
    params(IdPath),
    responses((status = 201, body = Secret))
)]
pub(crate) async fn reset_password(
    Caller(services, cx): Caller,
    ApiPath(path): ApiPath<IdPath>,
) -> Result<(StatusCode, Json<Secret>), ApiError> {
    let password = services.access().reset_password(&cx, &AccountId(path.id.clone())).await?;
    Ok((StatusCode::CREATED, Json(Secret { id: path.id, secret: Some(password.secret) })))
}

/// Binds a role to an account, permanently or for a time.
#[utoipa::path(
    post,
    path = "/people/{id}/bindings",
    tag = "access",
    operation_id = "bindRole",
    params(IdPath),
    request_body = NewBinding,
    responses((status = 201, body = menagerie_wire::Binding))
)]
pub(crate) async fn bind(
    Caller(services, cx): Caller,
    ApiPath(path): ApiPath<IdPath>,
    ApiJson(body): ApiJson<NewBinding>,
) -> Result<(StatusCode, Json<menagerie_wire::Binding>), ApiError> {
    // An empty duration is probably a script's unset variable, and must not make the role
    // permanent.
    if let Some(duration) = &body.duration {
        validate::duration(duration)?;
    }
    let form = RoleForm {
        role: body.role,
        scope: body.scope,
        duration: body.duration.unwrap_or_default(),
    };
    Ok((
        StatusCode::CREATED,
        Json(services.access().add_binding(&cx, &AccountId(path.id), &form).await?.into()),
    ))
}

/// Requests a temporary role for the caller. An administrator of the scope approves or declines it.
#[utoipa::path(
    post,
    path = "/role-requests",
    tag = "access",
    operation_id = "requestRole",
    request_body = NewRoleRequest,
    responses((status = 202, body = ChangeRequest))
)]
pub(crate) async fn request_role(
    Caller(services, cx): Caller,
    _: ApiQuery<NoParams>,
    ApiJson(body): ApiJson<NewRoleRequest>,
) -> Result<Response, ApiError> {
    let form = RoleForm { role: body.role, scope: body.scope, duration: body.duration };
    let id = services.requests().request_role(&cx, &form, &body.reason).await?;
    respond_requested(&services, &cx, &id).await
}

/// Removes a role binding.
#[utoipa::path(
    delete,
    path = "/bindings/{id}",
    tag = "access",
    operation_id = "unbindRole",
    params(IdPath),
    responses((status = 204, description = "The binding was removed."))
)]
pub(crate) async fn unbind(
    Caller(services, cx): Caller,
    ApiPath(path): ApiPath<IdPath>,
) -> Result<StatusCode, ApiError> {
    services.access().unbind_role(&cx, &BindingId(path.id)).await?;
    Ok(StatusCode::NO_CONTENT)
}
