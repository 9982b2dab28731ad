//! Endpoints for the rules that map OIDC groups to roles.

use std::sync::Arc;

use axum::{Extension, Json, extract::State, http::StatusCode};
use menagerie_core::context::OpContext;
use menagerie_model::access::{GroupRuleForm, GroupRuleId};
use menagerie_service::Services;

use super::{
    access::Address,
    ensembles::whole,
    extract::{Body, Named},
    wire::{Created, GroupRule, NewGroupRule, Page},
};
use crate::problem::Refusal;

/// Lists the OIDC group rules in the scopes that the caller administers, sorted by group.
#[utoipa::path(get, path = "/group-rules", tag = "access", operation_id = "listGroupRules", responses((status = 200, body = Page<GroupRule>)))]
pub(super) async fn list(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
) -> Result<Json<Page<GroupRule>>, Refusal> {
    Ok(whole(services.list_group_rules(&cx).await?))
}

/// Adds a rule that grants a role to a group's members. It has no effect until it is enforced.
#[utoipa::path(post, path = "/group-rules", tag = "access", operation_id = "addGroupRule", request_body = NewGroupRule, responses((status = 201, body = Created)))]
pub(super) async fn add(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Body(new): Body<NewGroupRule>,
) -> Result<(StatusCode, Json<Created>), Refusal> {
    let form = GroupRuleForm { group: new.group, role: new.role, scope: new.scope };
    Ok((StatusCode::CREATED, Json(Created { id: services.add_group_rule(&cx, &form).await?.0 })))
}

/// Enforces a rule. It applies immediately to all members of the group.
#[utoipa::path(post, path = "/group-rules/{id}/enforce", tag = "access", operation_id = "enforceGroupRule", params(Address),
    responses((status = 204, description = "The rule is enforced.")))]
pub(super) async fn enforce(services: State<Arc<Services>>, cx: Extension<OpContext>, id: Named<Address>) -> Result<StatusCode, Refusal> {
    set_in_force(services, cx, id, true).await
}

/// Suspends a rule. It grants nothing, but the web UI previews what it would grant.
#[utoipa::path(post, path = "/group-rules/{id}/suspend", tag = "access", operation_id = "suspendGroupRule", params(Address),
    responses((status = 204, description = "The rule is suspended.")))]
pub(super) async fn suspend(services: State<Arc<Services>>, cx: Extension<OpContext>, id: Named<Address>) -> Result<StatusCode, Refusal> {
    set_in_force(services, cx, id, false).await
}

async fn set_in_force(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    in_force: bool,
) -> Result<StatusCode, Refusal> {
    services.enforce_group_rule(&cx, &GroupRuleId(address.id), in_force).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Removes a rule.
#[utoipa::path(delete, path = "/group-rules/{id}", tag = "access", operation_id = "removeGroupRule", params(Address),
    responses((status = 204, description = "The rule was removed.")))]
pub(super) async fn remove(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
) -> Result<StatusCode, Refusal> {
    services.remove_group_rule(&cx, &GroupRuleId(address.id)).await?;
    Ok(StatusCode::NO_CONTENT)
}
