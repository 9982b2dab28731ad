//! The `MiddlewareOperator` controller. It creates a Deployment with its RBAC objects, and overwrites any installed CRD with the package's.
//!
//! Like a `Middleware`, the object is Available immediately. Only `ready` and `runtime` show its real state.

mod render;
mod runtime;
mod update;

use std::time::Duration;

use k8s_openapi::api::core::v1::Pod;
use kube::{
    Api, ResourceExt,
    api::{Patch, PatchParams},
    core::DynamicObject,
    runtime::watcher::Config,
};
use serde_json::{Value, json};
use tokio::sync::mpsc::unbounded_channel;

use crate::{
    api::{self, PACKAGE_NAME, UPDATE},
    install::delete,
    objects::{create_if_missing, create_or_apply, force_apply, locate},
    platform::{OperatorError, Platform},
    queue,
    status::Status,
};

const FINALIZER: &str = "middleware.cn/middlewareoperator-cleanup";
const RETRY_DELAY: Duration = Duration::from_secs(5);

pub async fn run(platform: &Platform) {
    let (keys, queued) = unbounded_channel();
    let all_namespaces = |kind| Api::<DynamicObject>::all_with(platform.client.clone(), &kind);
    let object_key = |object: &DynamicObject| Some(api::key(object.namespace().as_deref(), &object.name_any()));
    let operators = queue::watch(all_namespaces(api::kind("MiddlewareOperator")), Config::default(), &keys, object_key);
    let deployments = queue::watch(all_namespaces(render::deployments()), Config::default().labels(PACKAGE_NAME), &keys, object_key);
    let pod_key = |pod: &Pod| pod.labels().get("name").map(|name| api::key(pod.namespace().as_deref(), name));
    let pods = queue::watch(Api::all(platform.client.clone()), Config::default().labels("component=zookeeper-operator"), &keys, pod_key);
    let work = queue::process(queued, async |namespace, name| reconcile(platform, namespace, name).await);
    tokio::join!(operators, deployments, pods, work);
}

async fn reconcile(platform: &Platform, namespace: &str, name: &str) -> Result<Option<Duration>, OperatorError> {
    let operators = api::objects(&platform.client, namespace, &api::kind("MiddlewareOperator"));
    let Some(mut operator) = operators.get_opt(name).await? else { return Ok(None) };
    if operator.metadata.deletion_timestamp.is_some() {
        return finalize(platform, &operators, &operator).await;
    }
    if !operator.finalizers().iter().any(|finalizer| finalizer == FINALIZER) {
        let finalizers = [operator.finalizers(), &[FINALIZER.to_owned()][..]].concat();
        operators.patch(name, &PatchParams::default(), &Patch::Merge(json!({"metadata": {"finalizers": finalizers}}))).await?;
    }
    let mut status = Status::from_object(&operator);
    if let Some(version) = operator.annotations().get(UPDATE).cloned() {
        match update::reconcile(platform, &operators, &operator, &version, &mut status).await? {
            Some(changed) => operator = changed,
            None => return Ok(Some(RETRY_DELAY)),
        }
        status = Status::from_object(&operator);
        if status.observed_generation() == api::generation(&operator) {
            status.mark_available();
        }
    }
    status.remove_condition("Updating");
    let retry_after =
        if status.observed_generation() == api::generation(&operator) { None } else { apply(platform, &operator, &mut status).await? };
    runtime::update_status(platform, &operator, &mut status).await?;
    status.write(&operators, &operator).await?;
    Ok(retry_after)
}

async fn apply(platform: &Platform, operator: &DynamicObject, status: &mut Status) -> Result<Option<Duration>, OperatorError> {
    status.mark_succeeded("Checked");
    let package = match platform.package(api::label(operator, PACKAGE_NAME)).await {
        Ok(package) => package,
        Err(error) => return Ok(fail_step(status, "Checked", &format!("get baseline error: {error}"))),
    };
    let rendered = package
        .find("MiddlewareOperatorBaseline", api::text(operator, "/spec/baseline"))
        .and_then(|baseline| render::operator(operator, &baseline).map_err(OperatorError::Message));
    let rendered = match rendered {
        Ok(rendered) => rendered,
        Err(error) => return Ok(fail_step(status, "BuildExtraResource", &error.to_string())),
    };
    for mut crd in package.documents("crds/")? {
        // The CRD overrides all other field managers. It has no owner, so it outlives the operator.
        crd["metadata"]["labels"] = Value::Object(api::inherited_labels(operator));
        create_or_apply(platform, &crd).await?;
    }
    force_apply(platform, &rendered.dashboard).await?;
    status.mark_succeeded("BuildExtraResource");
    for object in &rendered.rbac {
        // Operators with the same name share their cluster-scoped RBAC objects, so the second finds that they already exist.
        if let Err(error) = create_if_missing(platform, object).await {
            return Ok(fail_step(status, "ApplyRBAC", &error.to_string()));
        }
    }
    status.mark_succeeded("ApplyRBAC");
    if let Err(error) = force_apply(platform, &rendered.deployment).await {
        return Ok(fail_step(status, "ApplyOperator", &error.to_string()));
    }
    status.mark_succeeded("ApplyOperator");
    status.mark_available();
    Ok(None)
}

fn fail_step(status: &mut Status, step: &str, message: &str) -> Option<Duration> {
    status.mark_failed(step, message);
    Some(RETRY_DELAY)
}

async fn finalize(
    platform: &Platform,
    operators: &Api<DynamicObject>,
    operator: &DynamicObject,
) -> Result<Option<Duration>, OperatorError> {
    let name = format!("{}-zookeeper-operator", operator.name_any());
    for (kind, namespace) in [("ClusterRoleBinding", None), ("ClusterRole", None), ("ServiceAccount", operator.namespace())] {
        let api_version = if namespace.is_some() { "v1" } else { "rbac.authorization.k8s.io/v1" };
        let (objects, name) =
            locate(platform, &json!({"apiVersion": api_version, "kind": kind, "metadata": {"name": name, "namespace": namespace}}));
        delete(&objects, &name).await?;
    }
    let remaining: Vec<_> = operator.finalizers().iter().filter(|finalizer| *finalizer != FINALIZER).collect();
    operators.patch(&operator.name_any(), &PatchParams::default(), &Patch::Merge(json!({"metadata": {"finalizers": remaining}}))).await?;
    Ok(None)
}
