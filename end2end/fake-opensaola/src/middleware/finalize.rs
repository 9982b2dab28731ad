//! The finalizer of a `Middleware`.

use std::time::Duration;

use kube::{
    Api, ResourceExt,
    api::{Patch, PatchParams, PostParams},
    core::DynamicObject,
};
use serde_json::json;
use tokio::time::sleep;

use super::{FINALIZER, RETRY_DELAY, clusters, render};
use crate::{
    api,
    install::delete,
    platform::{OperatorError, Platform},
    status::Status,
};

/// The delay before a cluster is garbage-collected once its `Middleware` is gone.
const GC_DELAY: Duration = Duration::from_millis(100);

/// Deletes the dependent objects and removes the finalizer.
///
/// Like every step, this needs the package. It retries forever if both the package's Secret and its objects are gone.
pub async fn finalize(
    platform: &Platform,
    middlewares: &Api<DynamicObject>,
    middleware: &DynamicObject,
) -> Result<Option<Duration>, OperatorError> {
    if !middleware.finalizers().iter().any(|finalizer| finalizer == FINALIZER) {
        return Ok(None);
    }
    let package = api::label(middleware, api::PACKAGE_NAME);
    // As observed in the real operator: a `Middleware` that names no package is deleted, but one whose package is gone is stuck.
    if !package.is_empty()
        && let Err(error) = platform.package(package).await
    {
        let mut status = Status::from_object(middleware);
        status.mark_failed("TemplateParseWithBaseline", &render::template_error(middleware, &error));
        status.write(middlewares, middleware).await?;
        return Ok(Some(RETRY_DELAY));
    }
    let namespace = middleware.namespace().unwrap_or_default();
    delete(&api::objects(&platform.client, &namespace, &render::secrets()), &format!("{}-credential", middleware.name_any())).await?;
    let clusters = clusters(platform, middleware);
    delete(&clusters, &middleware.name_any()).await?;
    let is_recreated = recreate_cluster(platform, &clusters, middleware).await;
    let remaining: Vec<_> = middleware.finalizers().iter().filter(|finalizer| *finalizer != FINALIZER).collect();
    let patch = json!({"metadata": {"resourceVersion": middleware.resource_version(), "finalizers": remaining}});
    middlewares.patch(&middleware.name_any(), &PatchParams::default(), &Patch::Merge(patch)).await?;
    if is_recreated {
        sleep(GC_DELAY).await;
        delete(&clusters, &middleware.name_any()).await?;
    }
    Ok(None)
}

/// Recreates the cluster, as the real operator's watcher does when a cluster is deleted while its `Middleware` still exists.
///
/// Returns whether it was recreated. A cluster that is waiting for a finalizer still exists, so it isn't.
async fn recreate_cluster(platform: &Platform, clusters: &Api<DynamicObject>, middleware: &DynamicObject) -> bool {
    let Some(copy) = platform.cluster_cache.get(&api::key(middleware.namespace().as_deref(), &middleware.name_any())) else { return false };
    clusters.create(&PostParams { field_manager: Some(api::CREATE_MANAGER.into()), ..PostParams::default() }, &copy).await.is_ok()
}
