//! What is there of ZooKeeper beside the ensembles that are listed.

use std::sync::Arc;

use axum::{Extension, Json, extract::State};
use menagerie_core::{context::OpContext, error::Error};
use menagerie_model::{EnsembleName, error::AppError, fleet::object_deed::ObjectDeed};
use menagerie_service::Services;
use serde::Deserialize;
use utoipa::{IntoParams, ToSchema};

use super::{
    ensembles::whole,
    extract::{Asked, Body, Named},
    mode::Mode,
    wire::{ObjectChange, OtherObject, Page},
};
use crate::problem::Refusal;

/// An object, and what is done about it.
#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Path)]
pub struct Address {
    /// The cluster's name in the panel's configuration.
    #[param(example = "alpha")]
    cluster: String,
    /// Its namespace.
    #[param(example = "orders")]
    namespace: String,
    /// The name of the ensemble that left volumes, or of the StatefulSet.
    #[param(example = "zk-old")]
    name: String,
    /// `remove`, `show` or `hide`.
    #[param(example = "remove")]
    deed: String,
}

/// Why.
#[derive(Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"reason": "CHG-1060: the shop has moved"}))]
pub struct Because {
    /// Kept in the audit; at most 500 characters. A plan needs none.
    #[serde(default)]
    #[schema(example = "CHG-1060: the shop has moved", nullable = false)]
    reason: String,
}

/// Volumes that deleted ensembles left, and StatefulSets that may run ZooKeeper and are not listed.
#[utoipa::path(get, path = "/objects", tag = "clusters", operation_id = "listObjects", responses((status = 200, body = Page<OtherObject>)))]
pub(super) async fn list(State(services): State<Arc<Services>>, Extension(cx): Extension<OpContext>) -> Json<Page<OtherObject>> {
    let page = services.list_objects(&cx).await;
    whole(page.kept.into_iter().map(OtherObject::from).chain(page.hidden.into_iter().map(OtherObject::from)).collect())
}

/// Changes one. `remove` deletes the volumes that an ensemble left, with their data; `show` lists a StatefulSet as an ensemble, `hide` takes one off the
/// list: both by its label `menagerie.dev/zookeeper`.
#[utoipa::path(post, path = "/objects/{cluster}/{namespace}/{name}/{deed}", tag = "clusters", operation_id = "changeObject", params(Address, Mode),
    request_body = Because, responses((status = 200, body = ObjectChange, description = "Done; with `dryRun=true`, what would be done.")))]
pub(super) async fn change(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Asked(mode): Asked<Mode>,
    Body(because): Body<Because>,
) -> Result<Json<ObjectChange>, Refusal> {
    let none = || Error::new(AppError::NoPage, format!("could not find what `{}` does to an object", address.deed));
    let deed = ObjectDeed::from_key(&address.deed).ok_or_else(none)?;
    let name = EnsembleName::new(address.cluster, address.namespace, address.name);
    let plan = services.plan_object(&cx, &name, deed)?;
    if !mode.dry_run {
        services.change_object(&cx, (&name, deed), &because.reason, None).await?;
    }
    Ok(Json(ObjectChange::of(plan, !mode.dry_run)))
}
