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
    objects::{make, place, put, put_by_name},
    platform::{Platform, Trouble},
    queue,
    status::Status,
};

const FINALIZER: &str = "middleware.cn/middlewareoperator-cleanup";
const AGAIN: Duration = Duration::from_secs(5);

pub async fn run(platform: &Platform) {
    let (keys, queued) = unbounded_channel();
    let everywhere = |kind| Api::<DynamicObject>::all_with(platform.client.clone(), &kind);
    let of = |object: &DynamicObject| Some(api::key(object.namespace().as_deref(), &object.name_any()));
    let operators = queue::follow(everywhere(api::kind("MiddlewareOperator")), Config::default(), &keys, of);
    let deployments = queue::follow(everywhere(render::deployments()), Config::default().labels(PACKAGE_NAME), &keys, of);
    let of_pod = |pod: &Pod| pod.labels().get("name").map(|name| api::key(pod.namespace().as_deref(), name));
    let pods = queue::follow(Api::all(platform.client.clone()), Config::default().labels("component=zookeeper-operator"), &keys, of_pod);
    let work = queue::work(queued, async |namespace, name| reconcile(platform, namespace, name).await);
    tokio::join!(operators, deployments, pods, work);
}

async fn reconcile(platform: &Platform, namespace: &str, name: &str) -> Result<Option<Duration>, Trouble> {
    let operators = api::objects(&platform.client, namespace, &api::kind("MiddlewareOperator"));
    let Some(mut operator) = operators.get_opt(name).await? else { return Ok(None) };
    if operator.metadata.deletion_timestamp.is_some() {
        return finalize(platform, &operators, &operator).await;
    }
    if !operator.finalizers().iter().any(|finalizer| finalizer == FINALIZER) {
        let finalizers = [operator.finalizers(), &[FINALIZER.to_owned()][..]].concat();
        operators.patch(name, &PatchParams::default(), &Patch::Merge(json!({"metadata": {"finalizers": finalizers}}))).await?;
    }
    let mut status = Status::of(&operator);
    if let Some(version) = operator.annotations().get(UPDATE).cloned() {
        match update::follow(platform, &operators, &operator, &version, &mut status).await? {
            Some(changed) => operator = changed,
            None => return Ok(Some(AGAIN)),
        }
        status = Status::of(&operator);
        if status.observed() == api::generation(&operator) {
            status.available();
        }
    }
    status.without("Updating");
    let again = if status.observed() == api::generation(&operator) { None } else { apply(platform, &operator, &mut status).await? };
    runtime::mirror(platform, &operator, &mut status).await?;
    status.write(&operators, &operator).await?;
    Ok(again)
}

async fn apply(platform: &Platform, operator: &DynamicObject, status: &mut Status) -> Result<Option<Duration>, Trouble> {
    status.succeeded("Checked");
    let package = match platform.package(api::label(operator, PACKAGE_NAME)).await {
        Ok(package) => package,
        Err(trouble) => return Ok(failed(status, "Checked", &format!("get baseline error: {trouble}"))),
    };
    let rendered = package
        .find("MiddlewareOperatorBaseline", api::text(operator, "/spec/baseline"))
        .and_then(|baseline| render::operator(operator, &baseline).map_err(Trouble::Said));
    let rendered = match rendered {
        Ok(rendered) => rendered,
        Err(trouble) => return Ok(failed(status, "BuildExtraResource", &trouble.to_string())),
    };
    for mut crd in package.documents("crds/")? {
        // The CRD overrides all other field managers. It has no owner, so it outlives the operator.
        crd["metadata"]["labels"] = Value::Object(api::inherited(operator));
        put_by_name(platform, &crd).await?;
    }
    put(platform, &rendered.dashboard).await?;
    status.succeeded("BuildExtraResource");
    for object in &rendered.rights {
        // Operators with the same name share their cluster-scoped RBAC objects, so the second finds that they already exist.
        if let Err(trouble) = make(platform, object).await {
            return Ok(failed(status, "ApplyRBAC", &trouble.to_string()));
        }
    }
    status.succeeded("ApplyRBAC");
    if let Err(trouble) = put(platform, &rendered.deployment).await {
        return Ok(failed(status, "ApplyOperator", &trouble.to_string()));
    }
    status.succeeded("ApplyOperator");
    status.available();
    Ok(None)
}

fn failed(status: &mut Status, step: &str, message: &str) -> Option<Duration> {
    status.failed(step, message);
    Some(AGAIN)
}

async fn finalize(platform: &Platform, operators: &Api<DynamicObject>, operator: &DynamicObject) -> Result<Option<Duration>, Trouble> {
    let name = format!("{}-zookeeper-operator", operator.name_any());
    for (kind, namespace) in [("ClusterRoleBinding", None), ("ClusterRole", None), ("ServiceAccount", operator.namespace())] {
        let api_version = if namespace.is_some() { "v1" } else { "rbac.authorization.k8s.io/v1" };
        let (objects, name) =
            place(platform, &json!({"apiVersion": api_version, "kind": kind, "metadata": {"name": name, "namespace": namespace}}));
        delete(&objects, &name).await?;
    }
    let left: Vec<_> = operator.finalizers().iter().filter(|finalizer| *finalizer != FINALIZER).collect();
    operators.patch(&operator.name_any(), &PatchParams::default(), &Patch::Merge(json!({"metadata": {"finalizers": left}}))).await?;
    Ok(None)
}
