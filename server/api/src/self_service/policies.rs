//! Endpoints for policies and for onboarding a team. A scope is a query parameter, because proxies
//! rewrite encoded slashes in paths.

use axum::{Json, http::StatusCode};
use menagerie_core::error::Error;
use menagerie_model::{
    access::Scope,
    error::AppError,
    self_service::policy::{PolicyCheck, PolicyFact},
};
use menagerie_view::self_service::policy_form::parse_scope;
use menagerie_wire::{
    NewTeam, OnboardedTeam, Page, Policy, PolicyPreview, SavePolicy, StoredPolicy, TeamPreview,
};
use serde::Deserialize;
use utoipa::IntoParams;

use crate::{
    caller::Caller,
    cursor,
    extract::{ApiJson, ApiQuery, NoParams},
    problem::ApiError,
};

const CURSOR_KIND: &str = "policies";
const PAGE_SIZE: u32 = 100;

#[derive(Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct ListParams {
    /// The `next` value of the previous page.
    #[param(nullable = false)]
    cursor: Option<String>,
}

#[derive(Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct ScopeParams {
    /// `*`, `cluster`, `cluster/namespace` or `cluster/namespace/ensemble`.
    #[param(example = "alpha/orders")]
    scope: String,
}

#[derive(Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct DeleteParams {
    /// The policy's scope.
    #[param(example = "alpha/orders")]
    scope: String,
    /// Delete only if this is the stored revision.
    #[param(nullable = false)]
    revision: Option<i64>,
    /// Recorded in the audit.
    #[serde(default)]
    #[param(nullable = false)]
    reason: String,
}

/// Lists the policies that apply in the scopes that the caller can view, by scope, 100 per page.
#[utoipa::path(
    get,
    path = "/policies",
    tag = "policies",
    operation_id = "listPolicies",
    params(ListParams),
    responses((status = 200, body = Page<StoredPolicy>))
)]
pub(crate) async fn list(
    Caller(services, cx): Caller,
    ApiQuery(params): ApiQuery<ListParams>,
) -> Result<Json<Page<StoredPolicy>>, ApiError> {
    let after: Option<Scope> = cursor::decode(CURSOR_KIND, &(), params.cursor.as_deref())?;
    let list = services.self_service().list_policies(&cx, after.as_ref(), PAGE_SIZE).await?;
    // A program would take a policy that is left out for one that doesn't exist.
    if let Some(scope) = list.unreadable.into_iter().next() {
        return Err(Error::new(
            PolicyCheck::refusal(scope, PolicyFact::Unreadable).into_error(),
            "could not read a listed policy",
        )
        .into());
    }
    let next = list.next.map(|scope| cursor::encode(CURSOR_KIND, &(), &scope));
    Ok(Json(Page {
        items: list.policies.into_iter().map(StoredPolicy::from).collect(),
        next,
        total: None,
    }))
}

/// Returns the policy of exactly one scope.
#[utoipa::path(
    get,
    path = "/policy",
    tag = "policies",
    operation_id = "getPolicy",
    params(ScopeParams),
    responses((status = 200, body = StoredPolicy))
)]
pub(crate) async fn get(
    Caller(services, cx): Caller,
    ApiQuery(params): ApiQuery<ScopeParams>,
) -> Result<Json<StoredPolicy>, ApiError> {
    let stored = services.self_service().get_policy(&cx, &parse_scope(&params.scope)?).await?;
    Ok(Json(
        stored.ok_or_else(|| Error::new(AppError::NoPolicy, "could not find a policy"))?.into(),
    ))
}

/// Returns what saving a policy would change, without saving it.
#[utoipa::path(
    post,
    path = "/policies/preview",
    tag = "policies",
    operation_id = "previewPolicy",
    request_body = Policy,
    responses((status = 200, body = PolicyPreview))
)]
pub(crate) async fn preview(
    Caller(services, cx): Caller,
    ApiJson(policy): ApiJson<Policy>,
) -> Result<Json<PolicyPreview>, ApiError> {
    Ok(Json(services.self_service().preview_policy(&cx, policy.parse()?).await?.into()))
}

/// Creates or replaces a policy. It takes an administrator of a wider scope. Saving the stored
/// policy again changes nothing.
#[utoipa::path(
    put,
    path = "/policy",
    tag = "policies",
    operation_id = "savePolicy",
    params(ScopeParams),
    request_body = SavePolicy,
    responses((status = 200, body = StoredPolicy))
)]
pub(crate) async fn save(
    Caller(services, cx): Caller,
    ApiQuery(params): ApiQuery<ScopeParams>,
    ApiJson(body): ApiJson<SavePolicy>,
) -> Result<Json<StoredPolicy>, ApiError> {
    let policy = body.policy.parse()?;
    if policy.scope != parse_scope(&params.scope)? {
        let mismatch = AppError::BadParameter {
            name: "scope".into(),
            reason: format!("The body has the scope `{}`.", policy.scope),
        };
        return Err(Error::new(mismatch, "could not save a policy under another scope").into());
    }
    Ok(Json(
        services.self_service().save_policy(&cx, policy, body.revision, &body.reason).await?.into(),
    ))
}

/// Deletes a policy. Ensembles, roles and wider policies stay.
#[utoipa::path(
    delete,
    path = "/policy",
    tag = "policies",
    operation_id = "deletePolicy",
    params(DeleteParams),
    responses((status = 204, description = "The policy was deleted."))
)]
pub(crate) async fn delete(
    Caller(services, cx): Caller,
    ApiQuery(params): ApiQuery<DeleteParams>,
) -> Result<StatusCode, ApiError> {
    services
        .self_service()
        .delete_policy(&cx, &parse_scope(&params.scope)?, params.revision, &params.reason)
        .await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Returns what onboarding a team would do, without doing it.
#[utoipa::path(
    post,
    path = "/teams/preview",
    tag = "policies",
    operation_id = "previewTeam",
    request_body = NewTeam,
    responses((status = 200, body = TeamPreview))
)]
pub(crate) async fn preview_team(
    Caller(services, cx): Caller,
    ApiJson(body): ApiJson<NewTeam>,
) -> Result<Json<TeamPreview>, ApiError> {
    Ok(Json(services.self_service().preview_team(&cx, &body.parse()?).await?.into()))
}

/// Grants a team's roles and saves its scope's first policy, all or nothing. Rules for groups are
/// enforced at once.
#[utoipa::path(
    post,
    path = "/teams",
    tag = "policies",
    operation_id = "onboardTeam",
    request_body = NewTeam,
    responses((status = 201, body = OnboardedTeam))
)]
pub(crate) async fn onboard_team(
    Caller(services, cx): Caller,
    _: ApiQuery<NoParams>,
    ApiJson(body): ApiJson<NewTeam>,
) -> Result<(StatusCode, Json<OnboardedTeam>), ApiError> {
    Ok((
        StatusCode::CREATED,
        Json(services.self_service().onboard_team(&cx, &body.parse()?, &body.reason).await?.into()),
    ))
}
