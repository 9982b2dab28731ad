//! The `MiddlewareOperator` controller. It creates a Deployment with its RBAC objects, and
//! overwrites any installed CRD with the package's.
//!
//! Like a `Middleware`, the object is Available immediately. Only `ready` and `runtime` show its
//! real state.

mod render;

use std::time::Duration;

use k8s_openapi::api::core::v1::{ContainerStatus, Pod};
use kube::{
    Api, ResourceExt,
    api::{ListParams, Patch, PatchParams},
    core::DynamicObject,
    runtime::watcher::Config,
};
use serde_json::{Value, json};
use tokio::sync::mpsc::unbounded_channel;

use crate::{
    api::{self, BASELINE, COMPONENT, PACKAGE_NAME, PACKAGE_VERSION, UPDATE},
    install::delete,
    middleware::package_of_version,
    objects::{create_if_missing, create_or_apply, force_apply, locate},
    platform::{OperatorError, Platform},
    queue,
    status::Status,
};

const FINALIZER: &str = "middleware.cn/middlewareoperator-cleanup";
const RETRY_DELAY: Duration = Duration::from_secs(5);

/// How long to wait for a missing package.
const PACKAGE_TIMEOUT_S: i64 = 50;

pub async fn run(platform: &Platform) {
    let (keys, queued) = unbounded_channel();
    let all_namespaces = |kind| Api::<DynamicObject>::all_with(platform.client.clone(), &kind);
    let object_key =
        |object: &DynamicObject| Some(api::key(object.namespace().as_deref(), &object.name_any()));
    let operators = queue::watch(
        all_namespaces(api::kind("MiddlewareOperator")),
        Config::default(),
        &keys,
        object_key,
    );
    let deployments = queue::watch(
        all_namespaces(render::deployments()),
        Config::default().labels(PACKAGE_NAME),
        &keys,
        object_key,
    );
    let pod_key =
        |pod: &Pod| pod.labels().get("name").map(|name| api::key(pod.namespace().as_deref(), name));
    let pods = queue::watch(
        Api::all(platform.client.clone()),
        Config::default().labels("component=zookeeper-operator"),
        &keys,
        pod_key,
    );
    let work =
        queue::process(queued, async |namespace, name| reconcile(platform, namespace, name).await);
    tokio::join!(operators, deployments, pods, work);
}

async fn reconcile(
    platform: &Platform,
    namespace: &str,
    name: &str,
) -> Result<Option<Duration>, OperatorError> {
    let operators = api::objects(&platform.client, namespace, &api::kind("MiddlewareOperator"));
    let Some(mut operator) = operators.get_opt(name).await? else { return Ok(None) };
    if operator.metadata.deletion_timestamp.is_some() {
        return finalize(platform, &operators, &operator).await;
    }
    if !operator.finalizers().iter().any(|finalizer| finalizer == FINALIZER) {
        let finalizers = [operator.finalizers(), &[FINALIZER.to_owned()][..]].concat();
        operators
            .patch(
                name,
                &PatchParams::default(),
                &Patch::Merge(json!({"metadata": {"finalizers": finalizers}})),
            )
            .await?;
    }
    let mut status = Status::from_object(&operator);
    if let Some(version) = operator.annotations().get(UPDATE).cloned() {
        match reconcile_update(platform, &operators, &operator, &version, &mut status).await? {
            Some(changed) => operator = changed,
            None => return Ok(Some(RETRY_DELAY)),
        }
        status = Status::from_object(&operator);
        if status.observed_generation() == api::generation(&operator) {
            status.mark_available();
        }
    }
    status.remove_condition("Updating");
    let retry_after = if status.observed_generation() == api::generation(&operator) {
        None
    } else {
        apply(platform, &operator, &mut status).await?
    };
    update_runtime_status(platform, &operator, &mut status).await?;
    status.write(&operators, &operator).await?;
    Ok(retry_after)
}

async fn apply(
    platform: &Platform,
    operator: &DynamicObject,
    status: &mut Status,
) -> Result<Option<Duration>, OperatorError> {
    status.mark_succeeded("Checked");
    let package = match platform.package(api::label(operator, PACKAGE_NAME)).await {
        Ok(package) => package,
        Err(error) => {
            return Ok(fail_step(status, "Checked", &format!("get baseline error: {error}")));
        }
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
        // Operators with the same name share their cluster-scoped RBAC objects, so the second finds
        // that they already exist.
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
    for (kind, namespace) in [
        ("ClusterRoleBinding", None),
        ("ClusterRole", None),
        ("ServiceAccount", operator.namespace()),
    ] {
        let api_version = if namespace.is_some() { "v1" } else { "rbac.authorization.k8s.io/v1" };
        let (objects, name) = locate(
            platform,
            &json!({
                "apiVersion": api_version,
                "kind": kind,
                "metadata": {"name": name, "namespace": namespace},
            }),
        );
        delete(&objects, &name).await?;
    }
    let remaining: Vec<_> =
        operator.finalizers().iter().filter(|finalizer| *finalizer != FINALIZER).collect();
    operators
        .patch(
            &operator.name_any(),
            &PatchParams::default(),
            &Patch::Merge(json!({"metadata": {"finalizers": remaining}})),
        )
        .await?;
    Ok(None)
}

/// Handles the `middleware.cn/update` annotation.
///
/// If the version is missing, this waits without emitting an event, and eventually drops the
/// request.
///
/// Returns the operator with the new package, or with the old one after the timeout. Returns `None`
/// while waiting.
async fn reconcile_update(
    platform: &Platform,
    operators: &Api<DynamicObject>,
    operator: &DynamicObject,
    version: &str,
    status: &mut Status,
) -> Result<Option<DynamicObject>, OperatorError> {
    let missing =
        match package_of_version(platform, api::label(operator, COMPONENT), version).await? {
            Ok(package) => {
                return switch_package(operators, operator, &package, version).await.map(Some);
            }
            Err(missing) => missing,
        };
    let waited_s = status.mark_pending(
        "Updating",
        &format!(
            "waiting for upgrade target package to be ready: version={version}, reason={missing}"
        ),
    );
    if waited_s < PACKAGE_TIMEOUT_S {
        status.fields.insert("state".into(), json!("Updating"));
        status.write(operators, operator).await?;
        return Ok(None);
    }
    let patch = json!({"metadata": {"annotations": {UPDATE: null}}});
    Ok(Some(
        operators
            .patch(&operator.name_any(), &PatchParams::default(), &Patch::Merge(patch))
            .await?,
    ))
}

/// Moves the operator to the new package. Like the real OpenSaola, this discards any overrides in
/// `spec.deployment`.
async fn switch_package(
    operators: &Api<DynamicObject>,
    operator: &DynamicObject,
    package: &str,
    version: &str,
) -> Result<DynamicObject, OperatorError> {
    let baseline = operator
        .annotations()
        .get(BASELINE)
        .map_or(api::text(operator, "/spec/baseline"), String::as_str);
    let patch = json!({
        "metadata": {
            "labels": {PACKAGE_NAME: package, PACKAGE_VERSION: version},
            "annotations": {UPDATE: null},
        },
        "spec": {"baseline": baseline, "deployment": null},
    });
    Ok(operators.patch(&operator.name_any(), &PatchParams::default(), &Patch::Merge(patch)).await?)
}

/// Reports the Deployment's state in `ready`, `operatorAvailable` and `operators`, with a diagnosis
/// if a pod doesn't start.
async fn update_runtime_status(
    platform: &Platform,
    operator: &DynamicObject,
    status: &mut Status,
) -> Result<(), OperatorError> {
    let namespace = operator.namespace().unwrap_or_default();
    let name = operator.name_any();
    let Some(deployment) =
        api::objects(&platform.client, &namespace, &render::deployments()).get_opt(&name).await?
    else {
        return Ok(());
    };
    let deployment_status = deployment.data.get("status").cloned().unwrap_or_default();
    let desired = deployment.data.pointer("/spec/replicas").and_then(Value::as_i64).unwrap_or(1);
    let available = deployment_status["availableReplicas"].as_i64().unwrap_or_default();

    status.fields.insert("operatorAvailable".into(), json!(format!("{available}/{desired}")));
    status.fields.insert("operators".into(), json!({name.clone(): deployment_status}));
    if available >= desired {
        status.fields.insert("ready".into(), json!(true));
        status.fields.insert("runtime".into(), json!("Ready"));
        return Ok(());
    }
    status.fields.remove("ready");
    let pods = Api::<Pod>::namespaced(platform.client.clone(), &namespace)
        .list(&ListParams::default().labels(&format!("name={name}")))
        .await?;
    if let Some(diagnosis) = pods.items.iter().find_map(|pod| diagnose(operator, pod)) {
        status.fields.insert("runtime".into(), json!(diagnosis));
    }
    Ok(())
}

fn diagnose(operator: &DynamicObject, pod: &Pod) -> Option<String> {
    let containers =
        pod.status.iter().flat_map(|status| status.container_statuses.iter().flatten());
    let waiting = |container: &ContainerStatus| {
        container.state.as_ref().and_then(|state| state.waiting.clone())
    };
    let (container, state) = containers
        .into_iter()
        .find_map(|container| waiting(container).map(|state| (container, state)))?;
    let reason = state.reason.unwrap_or_default();
    let category = if reason.contains("Image") { "ImagePull" } else { "Container" };
    let namespace = operator.namespace().unwrap_or_default();
    let name = operator.name_any();
    let pod_name = pod.name_any();
    let generation = api::generation(operator);
    Some(format!(
        "phase=workload-readiness; controller=middlewareoperator-runtime; \
         resource=middleware.cn/v1/MiddlewareOperator {namespace}/{name}; failedObject=v1/Pod \
         {namespace}/{pod_name}; ownerRef=apps/v1/Deployment {namespace}/{name}; \
         fieldPath=status.containerStatuses[name={}].state.waiting; expected=container ready; \
         actual={reason}; generation={generation}; observedGeneration={generation}; \
         causeCategory={category}; cause=container={}; image={}; reason={reason}; message={}; \
         next=kubectl describe pod {pod_name} -n {namespace}",
        container.name,
        container.name,
        container.image,
        state.message.unwrap_or_default()
    ))
}
