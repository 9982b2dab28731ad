//! Renders the objects of a `Middleware` from its baseline, and formats OpenSaola's error messages.

use kube::{
    ResourceExt,
    core::{ApiResource, DynamicObject, GroupVersionKind},
};
use serde_json::{Value, json};

use crate::{
    api::{self, PACKAGE_NAME, text},
    merge::deep_merge,
    package::Package,
    platform::{OperatorError, Platform},
    template,
};

pub fn secrets() -> ApiResource {
    ApiResource::from_gvk(&GroupVersionKind::gvk("", "v1", "Secret"))
}

pub async fn cluster(
    platform: &Platform,
    middleware: &DynamicObject,
) -> Result<Value, OperatorError> {
    let package = platform
        .package(api::label(middleware, PACKAGE_NAME))
        .await
        .map_err(|error| OperatorError::Message(format!("get baseline error: {error}")))?;
    let baseline = package.find("MiddlewareBaseline", text(middleware, "/spec/baseline"))?;
    let operator = text(middleware, "/spec/operatorBaseline/name");
    if !operator.is_empty() {
        let gvk_name = text(middleware, "/spec/operatorBaseline/gvkName");
        let operator = package.find("MiddlewareOperatorBaseline", operator)?;
        let is_served = operator["spec"]["gvks"]
            .as_array()
            .into_iter()
            .flatten()
            .any(|gvk| gvk["name"] == gvk_name);
        is_served.then_some(()).ok_or_else(|| {
            OperatorError::Message(format!(
                "gvkName \"{gvk_name}\" not found in MiddlewareOperatorBaseline {}",
                operator["metadata"]["name"]
            ))
        })?;
    }
    let necessary = middleware.data.pointer("/spec/necessary").cloned().unwrap_or_default();
    check_required(&baseline["spec"]["necessary"], &necessary, "spec.necessary")?;

    let mut parameters = baseline["spec"]["parameters"].clone();
    if let Some(overrides) = middleware.data.pointer("/spec/parameters") {
        deep_merge(&mut parameters, overrides);
    }
    let data = json!({
        "Globe": {"Name": middleware.name_any(), "Namespace": middleware.namespace()},
        "Necessary": necessary,
    });
    let declared = template::render(&parameters, &data).map_err(OperatorError::Message)?;
    let spec = apply_pre_actions(&package, &baseline, middleware, &data, declared)?;

    let kind = api::clusters();
    let mut annotations = baseline["metadata"]["annotations"].clone();
    deep_merge(&mut annotations, &json!(middleware.annotations()));
    let mut labels = json!(middleware.labels());
    deep_merge(&mut labels, &Value::Object(api::inherited_labels(middleware)));
    Ok(json!({
        "apiVersion": kind.api_version,
        "kind": kind.kind,
        "metadata": {
            "name": middleware.name_any(),
            "namespace": middleware.namespace(),
            "labels": labels,
            "annotations": annotations,
            "ownerReferences": [api::owner_reference(middleware, &api::kind("Middleware"))],
        },
        "spec": spec,
    }))
}

/// Merges the output of the baseline's pre-actions over the declared spec. The `Middleware` can
/// override their parameters.
fn apply_pre_actions(
    package: &Package,
    baseline: &Value,
    middleware: &DynamicObject,
    data: &Value,
    mut spec: Value,
) -> Result<Value, OperatorError> {
    let list = |value: &Value| value.as_array().cloned().unwrap_or_default();
    for mut call in list(&baseline["spec"]["preActions"]) {
        if let Some(declared) = list(&middleware.data["spec"]["preActions"])
            .iter()
            .find(|declared| declared["name"] == call["name"])
        {
            deep_merge(&mut call, declared);
        }
        let action =
            package.find("MiddlewareActionBaseline", call["name"].as_str().unwrap_or_default())?;
        for step in list(&action["spec"]["steps"]) {
            let parameter =
                step["when"].as_str().map_or(json!(true), |name| call["parameters"][name].clone());
            let output = match step["copiesTo"].as_array() {
                _ if [Value::Null, json!(false), json!({})].contains(&parameter) => continue,
                Some(path) => path
                    .iter()
                    .filter_map(Value::as_str)
                    .rev()
                    .fold(parameter, |value, key| json!({key: value})),
                None => template::render(&step["adds"], data).map_err(OperatorError::Message)?,
            };
            deep_merge(&mut spec, &output);
        }
    }
    Ok(spec)
}

/// Checks that every key of the baseline is present, except `repository`. Values are never
/// validated.
fn check_required(required: &Value, given: &Value, path: &str) -> Result<(), OperatorError> {
    for (name, nested) in required.as_object().into_iter().flatten() {
        let path = format!("{path}.{name}");
        match given.get(name) {
            None if name == "repository" => {}
            None => {
                return Err(OperatorError::Message(format!("required parameter missing: {path}")));
            }
            Some(given) => check_required(nested, given, &path)?,
        }
    }
    Ok(())
}

/// Renders the credential Secret. As in the real OpenSaola, its endpoint names a Service that the
/// operator doesn't create.
pub fn credential(middleware: &DynamicObject) -> Value {
    let name = middleware.name_any();
    let namespace = middleware.namespace().unwrap_or_default();
    let mut labels = api::inherited_labels(middleware);
    labels.insert("middleware.cn/app".into(), json!(name));
    json!({
        "apiVersion": "v1",
        "kind": "Secret",
        "type": "Opaque",
        "metadata": {
            "name": format!("{name}-credential"),
            "namespace": namespace,
            "labels": labels,
            "annotations": {"middleware.cn/configurations": "zookeeper-connection-credential"},
            "ownerReferences": [api::owner_reference(middleware, &api::kind("Middleware"))],
        },
        "stringData": {
            "endpoint": format!("{name}-zookeeper-client.{namespace}.svc"),
            "port": "2181",
        },
    })
}

/// Renders the ServiceMonitor and the PrometheusRule, which exist only in clusters that serve their
/// kinds.
pub fn monitoring(middleware: &DynamicObject) -> [Value; 2] {
    let name = middleware.name_any();
    let mut labels = api::inherited_labels(middleware);
    labels.insert("middleware.cn/app".into(), json!(name));
    let object = |kind: &str, template: &str, spec: Value| {
        json!({"apiVersion": "monitoring.coreos.com/v1", "kind": kind, "spec": spec,
            "metadata": {"name": name, "namespace": middleware.namespace(), "labels": labels,
                "annotations": {"middleware.cn/configurations": template},
                "ownerReferences": [api::owner_reference(middleware, &api::kind("Middleware"))]}})
    };
    let monitor =
        json!({"selector": {"matchLabels": {"app": name}}, "endpoints": [{"port": "tcp-metrics"}]});
    let rule = json!({
        "alert": "ZookeeperDown",
        "expr": format!("up{{service=\"{name}-headless\"}} == 0"),
    });
    let rules = json!({"groups": [{"name": name, "rules": [rule]}]});
    [
        object("ServiceMonitor", "zookeeper-servicemonitor", monitor),
        object("PrometheusRule", "zookeeper-alertrule", rules),
    ]
}

fn resource_name(middleware: &DynamicObject) -> String {
    format!(
        "middleware.cn/v1/Middleware {}/{}",
        middleware.namespace().unwrap_or_default(),
        middleware.name_any()
    )
}

/// Formats an error that occurred before anything was sent to the API server.
pub fn template_error(middleware: &DynamicObject, error: &OperatorError) -> String {
    let resource = resource_name(middleware);
    let generation = api::generation(middleware);
    let package = api::label(middleware, PACKAGE_NAME);
    let baseline = format!("MiddlewareBaseline {package}/{}", text(middleware, "/spec/baseline"));
    let cause = error.to_string();
    if let Some(path) = cause.strip_prefix("required parameter missing: ") {
        return format!(
            "phase=config-validation; controller=middleware; resource={resource}; \
             fieldPath={path}; expected=present; actual=missing; generation={generation}; \
             causeCategory=Validation; cause={cause}; next=set {path} on {} or provide a default \
             in {baseline} spec.necessary",
            resource.replace("middleware.cn/v1/", "")
        );
    }
    let category = if cause.contains("not found") { "ResourceNotFound" } else { "Template" };
    format!(
        "phase=template-render; controller=middleware; resource={resource}; \
         generation={generation}; causeCategory={category}; cause={cause}; next=check {}, \
         {baseline}, and rendered template inputs under spec.parameters/spec.configurations",
        resource.replace("middleware.cn/v1/", "")
    )
}

/// Formats a rejection by the API server, quoting its message.
pub fn apply_error(middleware: &DynamicObject, error: &kube::Error) -> String {
    let resource = resource_name(middleware);
    let name = middleware.name_any();
    let namespace = middleware.namespace().unwrap_or_default();
    let (reason, code, causes, cause) = match error {
        kube::Error::Api(status) => {
            let causes = status.details.iter().flat_map(|details| &details.causes);
            let causes: Vec<_> = causes
                .map(|cause| {
                    format!("type={},field={},message={}", cause.reason, cause.field, cause.message)
                })
                .collect();
            (status.reason.clone(), status.code, causes.join("|"), status.message.clone())
        }
        other => (String::new(), 0, String::new(), other.to_string()),
    };
    let category = if code == 422 { "Validation" } else { "API" };
    format!(
        "phase=runtime-reconcile; controller=middleware; resource={resource}; \
         failedObject=zookeeper.pravega.io/v1beta1/ZookeeperCluster {namespace}/{name}; \
         ownerRef={resource}; generation={}; causeCategory={category}; apiStatusReason={reason}; \
         apiStatusCode={code}; apiStatusKind=ZookeeperCluster; apiStatusName={name}; \
         apiStatusCauses={causes}; cause={cause}; next=run kubectl describe zookeepercluster \
         {name} -n {namespace} and kubectl get events -n {namespace} --field-selector \
         involvedObject.name={name}",
        api::generation(middleware)
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn monitoring_objects_belong_to_their_middleware() {
        let objects =
            monitoring(&DynamicObject::new("orders", &api::kind("Middleware")).within("shop"));
        for (object, kind) in objects.iter().zip(["ServiceMonitor", "PrometheusRule"]) {
            assert_eq!(object["kind"], kind);
            assert_eq!(object["metadata"]["namespace"], "shop");
            assert_eq!(object["metadata"]["ownerReferences"][0]["name"], "orders");
        }
    }
}
