//! Endpoints for ZooKeeper objects that belong to no listed ensemble.

use axum::{
    Json,
    response::{IntoResponse, Response},
};
use menagerie_core::error::Error;
use menagerie_model::{EnsembleName, error::AppError};
use menagerie_view::{fleet::object_action::ObjectAction, requests::page::Submitted};
use menagerie_wire::{ChangeRequest, ObjectChange, OtherObject, Page};
use serde::Deserialize;
use utoipa::{IntoParams, ToSchema};

use crate::{
    actions::change_options::ChangeParams,
    caller::Caller,
    ensemble::single_page,
    extract::{ApiJson, ApiPath, ApiQuery},
    problem::ApiError,
    requests::respond_requested,
};

/// The path parameters that identify an object and an action on it.
#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Path)]
pub struct ObjectActionPath {
    /// The cluster's name in Menagerie's configuration.
    #[param(example = "alpha")]
    cluster: String,
    /// The object's namespace.
    #[param(example = "orders")]
    namespace: String,
    /// The name of the StatefulSet, or of the deleted ensemble that left the volumes.
    #[param(example = "zk-old")]
    name: String,
    /// `remove`, `show` or `hide`.
    #[param(example = "remove")]
    deed: String,
}

/// A request to change an object.
#[derive(Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"reason": "CHG-1060: the shop has moved"}))]
#[schema(as = Because)]
pub struct ChangeObject {
    /// The reason for the audit log; at most 500 characters. Optional in a dry run.
    #[serde(default)]
    #[schema(example = "CHG-1060: the shop has moved", nullable = false)]
    reason: String,
}

/// Lists volumes left by deleted ensembles, and unlisted StatefulSets that might run ZooKeeper.
#[utoipa::path(
    get,
    path = "/objects",
    tag = "clusters",
    operation_id = "listObjects",
    responses((status = 200, body = Page<OtherObject>))
)]
pub(crate) async fn list(Caller(services, cx): Caller) -> Json<Page<OtherObject>> {
    let page = services.objects().list_objects(&cx).await;
    single_page(
        page.retained
            .into_iter()
            .map(OtherObject::from)
            .chain(page.hidden.into_iter().map(OtherObject::from))
            .collect(),
    )
}

/// Removes, shows or hides an object.
///
/// `remove` deletes the volumes left by an ensemble, including their data. `show` lists a
/// StatefulSet as an ensemble and `hide` unlists it, both through its `menagerie.dev/zookeeper`
/// label.
#[utoipa::path(
    post,
    path = "/objects/{cluster}/{namespace}/{name}/{deed}",
    tag = "clusters",
    operation_id = "changeObject",
    params(ObjectActionPath, ChangeParams),
    request_body = ChangeObject,
    responses(
        (
            status = 200,
            body = ObjectChange,
            description = "The result, or the plan with `dryRun=true`."
        ),
        (status = 202, body = ChangeRequest, description = "The change was filed as a request.")
    )
)]
pub(crate) async fn change(
    Caller(services, cx): Caller,
    ApiPath(path): ApiPath<ObjectActionPath>,
    ApiQuery(params): ApiQuery<ChangeParams>,
    ApiJson(body): ApiJson<ChangeObject>,
) -> Result<Response, ApiError> {
    let cx = params.apply(cx)?;
    let unknown_action =
        || Error::new(AppError::NoPage, format!("unknown object action `{}`", path.deed));
    let action = path.deed.parse::<ObjectAction>().map_err(|_| unknown_action())?;
    let name = EnsembleName::new(path.cluster, path.namespace, path.name);
    if params.dry_run {
        return Ok(Json(ObjectChange::from_plan(
            services.objects().review_object(&cx, &name, action).await?,
            false,
        ))
        .into_response());
    }
    let plan = services.objects().plan_object(&cx, &name, action)?;
    match services.objects().change_object(&cx, &name, action, &body.reason, None).await? {
        Submitted::Started(_) => Ok(Json(ObjectChange::from_plan(plan, true)).into_response()),
        Submitted::Requested(id) => respond_requested(&services, &cx, &id).await,
    }
}
