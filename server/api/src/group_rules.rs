//! Rules by which groups of the company's sign-in become roles here.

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

/// Rules for groups of the company's sign-in, by group, within the parts that one is an administrator of.
#[utoipa::path(get, path = "/group-rules", tag = "access", operation_id = "listGroupRules", responses((status = 200, body = Page<GroupRule>)))]
pub(super) async fn list(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
) -> Result<Json<Page<GroupRule>>, Refusal> {
    Ok(whole(services.list_group_rules(&cx).await?))
}

/// Adds a rule: members of a group get a role. It gives nothing before it is put into force.
#[utoipa::path(post, path = "/group-rules", tag = "access", operation_id = "addGroupRule", request_body = NewGroupRule, responses((status = 201, body = Created)))]
pub(super) async fn add(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Body(new): Body<NewGroupRule>,
) -> Result<(StatusCode, Json<Created>), Refusal> {
    let form = GroupRuleForm { group: new.group, role: new.role, scope: new.scope };
    Ok((StatusCode::CREATED, Json(Created { id: services.add_group_rule(&cx, &form).await?.0 })))
}

/// Puts a rule into force: it counts at once, for everybody in that group.
#[utoipa::path(post, path = "/group-rules/{id}/enforce", tag = "access", operation_id = "enforceGroupRule", params(Address),
    responses((status = 204, description = "It is in force.")))]
pub(super) async fn enforce(services: State<Arc<Services>>, cx: Extension<OpContext>, id: Named<Address>) -> Result<StatusCode, Refusal> {
    set_in_force(services, cx, id, true).await
}

/// Puts a rule back on trial: it gives nothing, and the page shows what it would give.
#[utoipa::path(post, path = "/group-rules/{id}/suspend", tag = "access", operation_id = "suspendGroupRule", params(Address),
    responses((status = 204, description = "It is on trial.")))]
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

/// Takes a rule away.
#[utoipa::path(delete, path = "/group-rules/{id}", tag = "access", operation_id = "removeGroupRule", params(Address),
    responses((status = 204, description = "It is taken away.")))]
pub(super) async fn remove(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
) -> Result<StatusCode, Refusal> {
    services.remove_group_rule(&cx, &GroupRuleId(address.id)).await?;
    Ok(StatusCode::NO_CONTENT)
}
