//! The `Middleware` for a new ensemble managed by OpenSaola.
//!
//! The package's templates paste values under `necessary` into YAML unescaped, so only validated
//! values go there. Values under `parameters` are plain data. Defaults that are known to be bad are
//! always overridden.

use menagerie_model::actions::create::platform::{
    BASELINE, cpu_limit, normalize_quantity, repository,
};
use secrecy::ExposeSecret;
use serde_json::{Value, json};

use super::{Bundle, BundleObject, pravega::GRACE_S, secret};
use crate::custom::{Custom, Middleware};

/// The location of the super-user's password. It is plain text, because OpenSaola supports nothing
/// else.
const PASSWORD_POINTER: &str = "/spec/parameters/sasl/password";
/// The name of pravega's `ZookeeperCluster` in operator baselines.
///
/// Without an operator baseline, OpenSaola records its own diagnosis while pods start, and never
/// clears it.
const GVK: &str = "v1beta1";

pub(super) fn build(bundle: &Bundle<'_>) -> BundleObject {
    let mut object = bundle.namespaced::<Custom<Middleware>>(
        &bundle.ensemble.name,
        bundle.with_pod_overrides(body(bundle)),
    );
    if let (Some(package), Some(labels)) =
        (&bundle.spec.package, object.value.pointer_mut("/metadata/labels"))
    {
        // OpenSaola's later steps find the package through these labels.
        labels["middleware.cn/component"] = json!("ZooKeeper");
        labels["middleware.cn/packagename"] = json!(package.name);
        labels["middleware.cn/packageversion"] = json!(package.version);
        labels["middleware.cn/definition"] = json!(BASELINE);
    }
    BundleObject { create_only: true, ..object }
}

/// Replaces the placeholder with a generated password.
pub(super) fn set_random_password(object: &mut BundleObject) {
    if let Some(password) = object.value.pointer_mut(PASSWORD_POINTER) {
        *password = json!(secret::generate_password().expose_secret());
    }
}

fn body(bundle: &Bundle<'_>) -> Value {
    let spec = bundle.spec;
    let memory = normalize_quantity(&spec.memory);
    json!({"spec": {
        "baseline": BASELINE,
        "operatorBaseline": {"name": spec.package.as_ref().map(|package| &package.operator), "gvkName": GVK},
        "necessary": {
            "repository": repository(&spec.version, &spec.image),
            "version": spec.version,
            "resource": {"zookeeper": {
                "replicas": spec.members,
                "requests": {"cpu": normalize_quantity(&spec.cpu), "memory": memory},
                "limits": {"cpu": cpu_limit(&spec.cpu), "memory": memory},
                "volume": {"size": normalize_quantity(&spec.storage), "storageClass": spec.storage_class},
            }},
        },
        "parameters": {
            // The package's default password is public.
            "sasl": {"user": "super", "password": secret::PLACEHOLDER},
            "persistence": {"reclaimPolicy": spec.volumes.reclaim_policy()},
            // Read by ZooKeeper's own start script (zkEnv.sh), in MiB.
            "pod": {
                "env": [{"name": "ZK_SERVER_HEAP", "value": spec.heap_mb.to_string()}],
                "terminationGracePeriodSeconds": GRACE_S,
            },
        },
    }})
}
