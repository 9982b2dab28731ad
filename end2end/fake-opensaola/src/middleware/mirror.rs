//! Fills `status.customResources` with the dependent objects, found by label, and a phase that the
//! public pravega operator never updates.

use std::time::Duration;

use k8s_openapi::api::{
    apps::v1::StatefulSet,
    core::v1::{PersistentVolumeClaim, Pod, Service},
};
use kube::{Api, ResourceExt, api::ListParams, core::DynamicObject};
use serde_json::{Map, Value, json};

use crate::{
    api::{self, PACKAGE_NAME},
    platform::{OperatorError, Platform},
    status::Status,
};

/// The age at which OpenSaola marks a `Middleware` with unready pods and no operator baseline as
/// Failed. It never reverts that.
const FAIL_AFTER_S: i64 = 2;

/// Writes the existing objects into `status`. Returns the requeue delay, if any.
pub async fn update_status(
    platform: &Platform,
    middleware: &DynamicObject,
    status: &mut Status,
) -> Result<Option<Duration>, OperatorError> {
    if !platform.is_tracked(api::label(middleware, PACKAGE_NAME)) {
        return Ok(None);
    }
    let namespace = middleware.namespace().unwrap_or_default();
    let name = middleware.name_any();
    let Some(cluster) = api::objects(&platform.client, &namespace, &api::clusters())
        .get_opt(&name)
        .await
        .unwrap_or_default()
    else {
        status
            .fields
            .entry("customResources")
            .or_insert_with(|| json!({"include": {}, "resources": {}}));
        return Ok(None);
    };
    platform.cluster_cache.insert(&api::key(Some(&namespace), &name), &cluster);

    // Objects are selected by label alone, so unrelated ones with the same label are listed too.
    let selector = ListParams::default().labels(&format!("app={name}"));
    let client = || platform.client.clone();
    let pods = Api::<Pod>::namespaced(client(), &namespace).list(&selector).await?.items;
    let claims = names(
        &Api::<PersistentVolumeClaim>::namespaced(client(), &namespace)
            .list(&selector)
            .await?
            .items,
    );
    let services =
        names(&Api::<Service>::namespaced(client(), &namespace).list(&selector).await?.items);
    let sets =
        names(&Api::<StatefulSet>::namespaced(client(), &namespace).list(&selector).await?.items);

    let mut include = Map::new();
    for (kind, objects) in
        [("pods", names(&pods)), ("pvcs", claims), ("services", services), ("statefulsets", sets)]
    {
        if !objects.is_empty() {
            include.insert(kind.into(), Value::Array(objects));
        }
    }
    let (phase, recheck_after) = phase(middleware, &cluster, &pods, status);
    let mut resources = json!({
        "creationTimestamp": cluster.creation_timestamp(),
        "disaster": {},
        "include": include,
        "phase": phase,
        "resources": {},
    });
    if !pods.is_empty() {
        resources["replicas"] = json!(pods.len());
    }
    status.fields.insert("customResources".into(), resources);
    Ok(recheck_after)
}

fn names<K: kube::Resource>(objects: &[K]) -> Vec<Value> {
    let mut names: Vec<String> = objects.iter().map(ResourceExt::name_any).collect();
    names.sort();
    names.iter().map(|name| json!({"name": name})).collect()
}

/// Returns the phase and a requeue delay. The phase is `Creating` until the cluster reports one,
/// and the last value is retained.
fn phase(
    middleware: &DynamicObject,
    cluster: &DynamicObject,
    pods: &[Pod],
    status: &Status,
) -> (String, Option<Duration>) {
    let reported = api::text(cluster, "/status/phase");
    if !reported.is_empty() {
        return (reported.to_owned(), None);
    }
    let previous = status
        .fields
        .get("customResources")
        .and_then(|resources| resources["phase"].as_str())
        .filter(|phase| !phase.is_empty());
    let previous = previous.unwrap_or("Creating").to_owned();
    if !api::text(middleware, "/spec/operatorBaseline/name").is_empty()
        || previous == "Failed"
        || pods.iter().all(is_ready)
    {
        return (previous, None);
    }
    let age = middleware.creation_timestamp().map_or(0, |created| {
        k8s_openapi::jiff::Timestamp::now().as_second() - created.0.as_second()
    });
    if age >= FAIL_AFTER_S {
        ("Failed".into(), None)
    } else {
        (previous, Some(Duration::from_secs(1)))
    }
}

fn is_ready(pod: &Pod) -> bool {
    let conditions = pod.status.iter().flat_map(|status| status.conditions.iter().flatten());
    conditions.into_iter().any(|condition| condition.type_ == "Ready" && condition.status == "True")
}
