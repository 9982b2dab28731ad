//! Operators' custom resources, with one Rust type per kind so that each has its own watch.
//!
//! `spec` and `status` stay untyped, because one object with an unexpected shape must not break the
//! watch for all others.
//!
//! # Invariants
//!
//! - Passwords are redacted before an object is cached.

mod kinds;

use std::{borrow::Cow, fmt, marker::PhantomData, sync::Arc};

use k8s_openapi::apimachinery::pkg::apis::meta::v1::ObjectMeta;
use kube::{Resource, core::NamespaceResourceScope};
use menagerie_model::actions::create::platform::BASELINE;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::{
    mark::SAVED_DEPLOYMENT,
    prune::{Watched, prune_metadata},
};

pub use kinds::{
    CustomKind, Middleware, MiddlewareAction, MiddlewareBaseline, MiddlewareOperator,
    MiddlewareOperatorBaseline, MiddlewarePackage, Pravega, Stackable,
};

/// An object of the kind `K`.
#[derive(Serialize, Deserialize)]
#[serde(bound = "")]
pub struct Custom<K> {
    #[serde(default)]
    pub metadata: ObjectMeta,
    #[serde(flatten)]
    pub body: Arc<Body>,
    #[serde(skip)]
    kind: PhantomData<fn() -> K>,
}

/// The untyped content of a custom resource.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Body {
    #[serde(default)]
    pub spec: Value,
    #[serde(default)]
    pub status: Value,
}

impl<K> Clone for Custom<K> {
    fn clone(&self) -> Self {
        Self { metadata: self.metadata.clone(), body: self.body.clone(), kind: PhantomData }
    }
}

impl<K> fmt::Debug for Custom<K> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Custom").field("metadata", &self.metadata).finish_non_exhaustive()
    }
}

impl<K: CustomKind> Resource for Custom<K> {
    type DynamicType = ();
    type Scope = NamespaceResourceScope;

    fn kind((): &()) -> Cow<'_, str> {
        K::KIND.into()
    }

    fn group((): &()) -> Cow<'_, str> {
        K::GROUP.into()
    }

    fn version((): &()) -> Cow<'_, str> {
        K::VERSION.into()
    }

    fn plural((): &()) -> Cow<'_, str> {
        K::PLURAL.into()
    }

    fn meta(&self) -> &ObjectMeta {
        &self.metadata
    }

    fn meta_mut(&mut self) -> &mut ObjectMeta {
        &mut self.metadata
    }
}

impl<K: CustomKind> Watched for Custom<K> {
    /// Ignores OpenSaola's other middleware. An object without the component label is recognised by
    /// its baseline.
    fn is_relevant(&self) -> bool {
        let component =
            self.metadata.labels.as_ref().and_then(|labels| labels.get("middleware.cn/component"));
        let is_labelled =
            component.is_some_and(|component| component.eq_ignore_ascii_case("zookeeper"));
        K::GROUP != Middleware::GROUP
            || is_labelled
            || component.is_none() && self.body.spec["baseline"] == BASELINE
    }

    fn pruned(self) -> Self {
        let mut body = Arc::unwrap_or_clone(self.body);
        redact_secrets(&mut body.spec);
        let finalizers = self.metadata.finalizers.clone();
        let mut metadata = ObjectMeta { finalizers, ..prune_metadata(self.metadata) };
        // Keep the annotation but redact its value, which may contain secrets.
        if let Some(saved_fields) = metadata
            .annotations
            .as_mut()
            .and_then(|annotations| annotations.get_mut(SAVED_DEPLOYMENT))
        {
            REDACTED.clone_into(saved_fields);
        }
        Self { metadata, body: Arc::new(body), kind: PhantomData }
    }
}

/// The publicly known default password of OpenSaola's package.
pub const DEFAULT_PASSWORD: &str = "Hc@Cloud01";
/// The placeholder for the default password. The cache only records whether a password is the
/// default, never its value.
pub const REDACTED_DEFAULT: &str = "(the package's public default)";
const REDACTED: &str = "(set)";

/// Redacts passwords and environment variable values at any depth, because cached objects end up on
/// pages and in dumps.
pub fn redact_secrets(value: &mut Value) {
    match value {
        Value::Object(map) => {
            for (key, value) in map {
                match (key.to_ascii_lowercase(), &mut *value) {
                    (key, Value::String(secret)) if key.contains("password") => {
                        *secret =
                            if secret == DEFAULT_PASSWORD { REDACTED_DEFAULT } else { REDACTED }
                                .to_owned();
                    }
                    (key, Value::Array(variables)) if key == "env" => {
                        variables.iter_mut().for_each(redact_variable)
                    }
                    _ => redact_secrets(value),
                }
            }
        }
        Value::Array(values) => values.iter_mut().for_each(redact_secrets),
        _ => {}
    }
}

/// The namespaces that an operator manages. Not secret.
pub(super) const WATCH_NAMESPACE_VAR: &str = "WATCH_NAMESPACE";
/// A server's heap in MiB, read by ZooKeeper's start script (zkEnv.sh). Not secret.
pub(super) const HEAP_VAR: &str = "ZK_SERVER_HEAP";

fn redact_variable(variable: &mut Value) {
    if variable["name"] == WATCH_NAMESPACE_VAR || variable["name"] == HEAP_VAR {
        return;
    }
    if let Some(Value::String(value)) = variable.get_mut("value") {
        *value = REDACTED.to_owned();
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn passwords_and_variables_are_redacted() {
        let mut spec = json!({
            "sasl": {"user": "super", "password": DEFAULT_PASSWORD},
            "acl": {"superPassword": "mine"},
            "pod": {
                "env": [
                    {"name": "TOKEN", "value": "secret"},
                    {"name": "WATCH_NAMESPACE", "value": "orders"},
                    {"name": "TZ", "valueFrom": {"fieldRef": {"fieldPath": "x"}}},
                ],
            },
        });
        redact_secrets(&mut spec);
        assert_eq!(
            spec,
            json!({
                "sasl": {"user": "super", "password": REDACTED_DEFAULT},
                "acl": {"superPassword": REDACTED},
                "pod": {
                    "env": [
                        {"name": "TOKEN", "value": REDACTED},
                        {"name": "WATCH_NAMESPACE", "value": "orders"},
                        {"name": "TZ", "valueFrom": {"fieldRef": {"fieldPath": "x"}}},
                    ],
                },
            })
        );
    }

    #[test]
    fn unlabelled_middleware_is_recognised_by_baseline() {
        let middleware = |labels: Value, baseline: &str| -> Custom<Middleware> {
            serde_json::from_value(json!({
                "metadata": {"name": "zk", "labels": labels},
                "spec": {"baseline": baseline},
            }))
            .unwrap()
        };
        assert!(
            middleware(json!({}), BASELINE).is_relevant()
                && middleware(json!({"middleware.cn/component": "ZooKeeper"}), "other")
                    .is_relevant()
        );
        assert!(
            !middleware(json!({}), "redis-cluster").is_relevant()
                && !middleware(json!({"middleware.cn/component": "Redis"}), BASELINE).is_relevant()
        );
    }

    #[test]
    fn object_of_any_shape_deserialises() {
        let malformed: Custom<Pravega> =
            serde_json::from_value(json!({"metadata": {"name": "zk"}, "spec": "text", "extra": 1}))
                .unwrap();
        assert_eq!(malformed.body.spec, json!("text"));
        assert_eq!(malformed.body.status, Value::Null);
    }
}
