//! Endpoints for the rules that map OIDC groups to roles.

use axum::{Json, http::StatusCode};
use menagerie_model::access::GroupRuleId;
use menagerie_view::access::oidc::GroupRuleForm;
use menagerie_wire::{Created, GroupRule, NewGroupRule, Page};

use super::IdPath;
use crate::{
    caller::Caller,
    ensemble::single_page,
    extract::{ApiJson, ApiPath},
    problem::ApiError,
};

/// Lists the OIDC group rules in the scopes that the caller administers, sorted by group.
#[utoipa::path(
    get,
    path = "/group-rules",
    tag = "access",
    operation_id = "listGroupRules",
    responses((status = 200, body = Page<GroupRule>))
)]
pub(crate) async fn list(Caller(services, cx): Caller) -> Result<Json<Page<GroupRule>>, ApiError> {
    Ok(single_page(services.access().list_group_rules(&cx).await?))
}

/// Adds a rule that grants a role to a group's members. It has no effect until it is enforced.
#[utoipa::path(
    post,
    path = "/group-rules",
    tag = "access",
    operation_id = "addGroupRule",
    request_body = NewGroupRule,
    responses((status = 201, body = Created))
)]
pub(crate) async fn add(
    Caller(services, cx): Caller,
    ApiJson(body): ApiJson<NewGroupRule>,
) -> Result<(StatusCode, Json<Created>), ApiError> {
    let form = GroupRuleForm { group: body.group, role: body.role, scope: body.scope };
    Ok((
        StatusCode::CREATED,
        Json(Created { id: services.access().add_group_rule(&cx, &form).await?.0 }),
    ))
}

/// Enforces a rule. It applies immediately to all members of the group.
#[utoipa::path(
    post,
    path = "/group-rules/{id}/enforce",
    tag = "access",
    operation_id = "enforceGroupRule",
    params(IdPath),
    responses((status = 204, description = "The rule is enforced."))
)]
pub(crate) async fn enforce(caller: Caller, path: ApiPath<IdPath>) -> Result<StatusCode, ApiError> {
    set_enforced(caller, path, true).await
}

/// Suspends a rule. It grants nothing, but the web UI previews what it would grant.
#[utoipa::path(
    post,
    path = "/group-rules/{id}/suspend",
    tag = "access",
    operation_id = "suspendGroupRule",
    params(IdPath),
    responses((status = 204, description = "The rule is suspended."))
)]
pub(crate) async fn suspend(caller: Caller, path: ApiPath<IdPath>) -> Result<StatusCode, ApiError> {
    set_enforced(caller, path, false).await
}

async fn set_enforced(
    Caller(services, cx): Caller,
    ApiPath(path): ApiPath<IdPath>,
    is_enforced: bool,
) -> Result<StatusCode, ApiError> {
    services.access().set_group_rule_enabled(&cx, &GroupRuleId(path.id), is_enforced).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Removes a rule.
#[utoipa::path(
    delete,
    path = "/group-rules/{id}",
    tag = "access",
    operation_id = "removeGroupRule",
    params(IdPath),
    responses((status = 204, description = "The rule was removed."))
)]
pub(crate) async fn remove(
    Caller(services, cx): Caller,
    ApiPath(path): ApiPath<IdPath>,
) -> Result<StatusCode, ApiError> {
    services.access().remove_group_rule(&cx, &GroupRuleId(path.id)).await?;
    Ok(StatusCode::NO_CONTENT)
}
