//! The `Middleware` controller, which renders a `ZookeeperCluster` on every spec change.
//!
//! The `Middleware` is Available as soon as the API server accepts the cluster. Dependent objects
//! are only counted, not checked for health.

mod mirror;
mod render;
mod update;

use std::time::Duration;

use k8s_openapi::api::core::v1::Pod;
use kube::{
    Api, ResourceExt,
    api::{Patch, PatchParams, PostParams},
    core::DynamicObject,
    runtime::watcher::Config,
};
use serde_json::json;
use tokio::{sync::mpsc::unbounded_channel, time::sleep};
pub use update::package as package_of_version;

use crate::{
    api,
    install::delete,
    platform::{OperatorError, Platform},
    queue,
    status::Status,
};

const FINALIZER: &str = "middleware.cn/middleware-cleanup";
/// The delay before a failed generation is retried, even though it will fail again.
const RETRY_DELAY: Duration = Duration::from_secs(5);

/// The delay before a cluster is garbage-collected once its `Middleware` is gone.
const GC_DELAY: Duration = Duration::from_millis(100);

pub async fn run(platform: &Platform) {
    let (keys, queued) = unbounded_channel();
    let all_namespaces = |kind| Api::<DynamicObject>::all_with(platform.client.clone(), &kind);
    let object_key =
        |object: &DynamicObject| Some(api::key(object.namespace().as_deref(), &object.name_any()));
    let middlewares =
        queue::watch(all_namespaces(api::kind("Middleware")), Config::default(), &keys, object_key);
    let clusters =
        queue::watch(all_namespaces(api::clusters()), Config::default(), &keys, object_key);
    let member_key =
        |pod: &Pod| pod.labels().get("app").map(|name| api::key(pod.namespace().as_deref(), name));
    let members = queue::watch(
        Api::all(platform.client.clone()),
        Config::default().labels("kind=ZookeeperMember"),
        &keys,
        member_key,
    );
    let work =
        queue::process(queued, async |namespace, name| reconcile(platform, namespace, name).await);
    tokio::join!(middlewares, clusters, members, work);
}

async fn reconcile(
    platform: &Platform,
    namespace: &str,
    name: &str,
) -> Result<Option<Duration>, OperatorError> {
    let middlewares = api::objects(&platform.client, namespace, &api::kind("Middleware"));
    let Some(middleware) = middlewares.get_opt(name).await? else {
        platform.cluster_cache.remove(&api::key(Some(namespace), name));
        return Ok(None);
    };
    if middleware.metadata.deletion_timestamp.is_some() {
        return finalize(platform, &middlewares, &middleware).await;
    }
    if !middleware.finalizers().iter().any(|finalizer| finalizer == FINALIZER) {
        let finalizers = [middleware.finalizers(), &[FINALIZER.to_owned()][..]].concat();
        let patch = json!({
            "metadata": {
                "resourceVersion": middleware.resource_version(),
                "finalizers": finalizers,
            },
        });
        middlewares.patch(name, &PatchParams::default(), &Patch::Merge(patch)).await?;
    }

    let mut status = Status::from_object(&middleware);
    let retry_after =
        match update::reconcile(platform, &middlewares, &middleware, &mut status).await? {
            // Nothing else is reconciled while a requested update is stuck.
            update::Outcome::Stuck(delay) => Some(delay),
            update::Outcome::Updated(updated) => apply(platform, &updated, &mut status).await?,
            update::Outcome::NotRequested
                if status.observed_generation() != api::generation(&middleware) =>
            {
                apply(platform, &middleware, &mut status).await?
            }
            update::Outcome::NotRequested => {
                restore(platform, &middleware).await?;
                None
            }
        };
    let recheck_after = mirror::update_status(platform, &middleware, &mut status).await?;
    status.write(&middlewares, &middleware).await?;
    Ok(retry_after.or(recheck_after))
}

/// Renders and applies one generation, with a condition for each step. Stops at the first failure.
async fn apply(
    platform: &Platform,
    middleware: &DynamicObject,
    status: &mut Status,
) -> Result<Option<Duration>, OperatorError> {
    status.mark_succeeded("Checked");
    let cluster = match render::cluster(platform, middleware).await {
        Ok(cluster) => cluster,
        Err(error) => {
            return Ok(fail_step(
                status,
                "TemplateParseWithBaseline",
                &render::template_error(middleware, &error),
            ));
        }
    };
    status.mark_succeeded("TemplateParseWithBaseline");

    let credential = render::credential(middleware);
    let secrets: Api<DynamicObject> = api::objects(
        &platform.client,
        &middleware.namespace().unwrap_or_default(),
        &render::secrets(),
    );
    secrets
        .patch(
            &format!("{}-credential", middleware.name_any()),
            &PatchParams::apply(api::APPLY_MANAGER).force(),
            &Patch::Apply(credential),
        )
        .await?;
    for object in render::monitoring(middleware) {
        match crate::objects::force_apply(platform, &object).await {
            // The cluster doesn't serve this kind.
            Err(OperatorError::Kube(error))
                if matches!(
                    &*error,
                    kube::Error::Api(status) if status.code == 404
                ) => {}
            result => result?,
        }
    }
    status.mark_succeeded("BuildExtraResource");

    let object: DynamicObject = serde_json::from_value(cluster.clone())
        .map_err(|error| OperatorError::Message(error.to_string()))?;
    let clusters = clusters(platform, middleware);
    let result = match clusters.get_opt(&middleware.name_any()).await {
        Ok(Some(_)) => {
            clusters
                .patch(
                    &middleware.name_any(),
                    &PatchParams::apply(api::APPLY_MANAGER).force(),
                    &Patch::Apply(&cluster),
                )
                .await
        }
        Ok(None) => {
            clusters
                .create(
                    &PostParams {
                        field_manager: Some(api::CREATE_MANAGER.into()),
                        ..PostParams::default()
                    },
                    &object,
                )
                .await
        }
        Err(error) => Err(error),
    };
    if let Err(error) = result {
        return Ok(fail_step(status, "ApplyCluster", &render::apply_error(middleware, &error)));
    }
    status.mark_succeeded("ApplyCluster");
    status.mark_available();
    Ok(None)
}

fn fail_step(status: &mut Status, step: &str, message: &str) -> Option<Duration> {
    status.mark_failed(step, message);
    Some(RETRY_DELAY)
}

/// Recreates a deleted cluster immediately, from its last observed state.
async fn restore(platform: &Platform, middleware: &DynamicObject) -> Result<(), OperatorError> {
    let key = api::key(middleware.namespace().as_deref(), &middleware.name_any());
    let clusters = clusters(platform, middleware);
    match (clusters.get_opt(&middleware.name_any()).await?, platform.cluster_cache.get(&key)) {
        (Some(cluster), _) => platform.cluster_cache.insert(&key, &cluster),
        (None, Some(copy)) => drop(
            clusters
                .create(
                    &PostParams {
                        field_manager: Some(api::CREATE_MANAGER.into()),
                        ..PostParams::default()
                    },
                    &copy,
                )
                .await?,
        ),
        (None, None) => {}
    }
    Ok(())
}

fn clusters(platform: &Platform, middleware: &DynamicObject) -> Api<DynamicObject> {
    api::objects(&platform.client, &middleware.namespace().unwrap_or_default(), &api::clusters())
}

/// Deletes the dependent objects and removes the finalizer.
///
/// Like every step, this needs the package. It retries forever if both the package's Secret and its
/// objects are gone.
async fn finalize(
    platform: &Platform,
    middlewares: &Api<DynamicObject>,
    middleware: &DynamicObject,
) -> Result<Option<Duration>, OperatorError> {
    if !middleware.finalizers().iter().any(|finalizer| finalizer == FINALIZER) {
        return Ok(None);
    }
    let package = api::label(middleware, api::PACKAGE_NAME);
    // As observed in the real operator: a `Middleware` that names no package is deleted, but one
    // whose package is gone is stuck.
    if !package.is_empty()
        && let Err(error) = platform.package(package).await
    {
        let mut status = Status::from_object(middleware);
        status
            .mark_failed("TemplateParseWithBaseline", &render::template_error(middleware, &error));
        status.write(middlewares, middleware).await?;
        return Ok(Some(RETRY_DELAY));
    }
    let namespace = middleware.namespace().unwrap_or_default();
    delete(
        &api::objects(&platform.client, &namespace, &render::secrets()),
        &format!("{}-credential", middleware.name_any()),
    )
    .await?;
    let clusters = clusters(platform, middleware);
    delete(&clusters, &middleware.name_any()).await?;
    let is_recreated = recreate_cluster(platform, &clusters, middleware).await;
    let remaining: Vec<_> =
        middleware.finalizers().iter().filter(|finalizer| *finalizer != FINALIZER).collect();
    let patch = json!({
        "metadata": {"resourceVersion": middleware.resource_version(), "finalizers": remaining},
    });
    middlewares
        .patch(&middleware.name_any(), &PatchParams::default(), &Patch::Merge(patch))
        .await?;
    if is_recreated {
        sleep(GC_DELAY).await;
        delete(&clusters, &middleware.name_any()).await?;
    }
    Ok(None)
}

/// Recreates the cluster, as the real operator's watcher does when a cluster is deleted while its
/// `Middleware` still exists.
///
/// Returns whether it was recreated. A cluster that is waiting for a finalizer still exists, so it
/// isn't.
async fn recreate_cluster(
    platform: &Platform,
    clusters: &Api<DynamicObject>,
    middleware: &DynamicObject,
) -> bool {
    let Some(copy) = platform
        .cluster_cache
        .get(&api::key(middleware.namespace().as_deref(), &middleware.name_any()))
    else {
        return false;
    };
    clusters
        .create(
            &PostParams {
                field_manager: Some(api::CREATE_MANAGER.into()),
                ..PostParams::default()
            },
            &copy,
        )
        .await
        .is_ok()
}
