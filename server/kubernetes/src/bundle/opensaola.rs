//! The `Middleware` for a new ensemble managed by OpenSaola.
//!
//! The package's templates paste values under `necessary` into YAML unescaped, so only validated values go there. Values under `parameters`
//! are plain data. Defaults that are known to be bad are always overridden.

use menagerie_model::action::create::platform::{BASELINE, cpu_limit, plain_amount, repository};
use secrecy::ExposeSecret;
use serde_json::{Value, json};

use super::{Names, Part, pravega::GRACE_S, secret};
use crate::custom::{Custom, Middleware};

/// The location of the super-user's password. It is plain text, because OpenSaola supports nothing else.
const PASSWORD: &str = "/spec/parameters/sasl/password";
/// The name of pravega's `ZookeeperCluster` in operator baselines.
///
/// Without an operator baseline, OpenSaola records its own diagnosis while pods start, and never clears it.
const GVK: &str = "v1beta1";

pub(super) fn part(names: &Names<'_>) -> Part {
    let mut part = names.part::<Custom<Middleware>>(&names.ensemble.name, names.with_pods(body(names)));
    if let (Some(package), Some(labels)) = (&names.spec.package, part.value.pointer_mut("/metadata/labels")) {
        // OpenSaola's later steps find the package through these labels.
        labels["middleware.cn/component"] = json!("ZooKeeper");
        labels["middleware.cn/packagename"] = json!(package.name);
        labels["middleware.cn/packageversion"] = json!(package.version);
        labels["middleware.cn/definition"] = json!(BASELINE);
    }
    Part { once: true, ..part }
}

/// Replaces the placeholder with a generated password.
pub(super) fn seal(part: &mut Part) {
    if let Some(password) = part.value.pointer_mut(PASSWORD) {
        *password = json!(secret::draw().expose_secret());
    }
}

fn body(names: &Names<'_>) -> Value {
    let spec = names.spec;
    let memory = plain_amount(&spec.memory);
    json!({"spec": {
        "baseline": BASELINE,
        "operatorBaseline": {"name": spec.package.as_ref().map(|package| &package.operator), "gvkName": GVK},
        "necessary": {
            "repository": repository(&spec.version, &spec.image),
            "version": spec.version,
            "resource": {"zookeeper": {
                "replicas": spec.members,
                "requests": {"cpu": plain_amount(&spec.cpu), "memory": memory},
                "limits": {"cpu": cpu_limit(&spec.cpu), "memory": memory},
                "volume": {"size": plain_amount(&spec.storage), "storageClass": spec.storage_class},
            }},
        },
        "parameters": {
            // The package's default password is public.
            "sasl": {"user": "super", "password": secret::SHOWN},
            "persistence": {"reclaimPolicy": spec.volumes.policy()},
            // Read by ZooKeeper's own start script (zkEnv.sh), in MiB.
            "pod": {
                "env": [{"name": "ZK_SERVER_HEAP", "value": spec.heap_mb.to_string()}],
                "terminationGracePeriodSeconds": GRACE_S,
            },
        },
    }})
}
