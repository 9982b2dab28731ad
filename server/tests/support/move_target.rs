//! An empty ensemble on loopback that a move accepts as its target.

use k8s_openapi::api::core::v1::Secret;
use kube::{
    Api,
    api::{Patch, PatchParams, PostParams},
};
use serde_json::json;

use super::{
    ensemble::{EnsembleOptions, TestEnsemble},
    test_server::test_cluster,
};

/// The super-user with the password `test`.
const SUPER_USER_FLAG: &str =
    "-Dzookeeper.DigestAuthenticationProvider.superDigest=super:D/InIHSb7yEEbrWz8b9l71RjZJU=";

/// Starts an ensemble that is marked as one of Menagerie's own. The fake kubelet can't run their
/// start script.
pub async fn start_target() -> TestEnsemble {
    let options = EnsembleOptions {
        zoo_cfg: "4lw.commands.whitelist=*\n",
        jvm_flags: SUPER_USER_FLAG,
        ..EnsembleOptions::default()
    };
    let target = TestEnsemble::with_options(&test_cluster(), 1, &options).await;
    let secret = serde_json::from_value(
        json!({"metadata": {"name": "zk-super"}, "stringData": {"password": "test"}}),
    )
    .unwrap();
    Api::<Secret>::namespaced(target.client.clone(), &target.namespace)
        .create(&PostParams::default(), &secret)
        .await
        .unwrap();
    let annotations = json!({"menagerie.dev/bundle": "2", "menagerie.dev/formed": "yes"});
    let marks = json!({
        "metadata": {
            "labels": {"app.kubernetes.io/managed-by": "menagerie"},
            "annotations": annotations,
        },
    });
    target
        .stateful_sets()
        .patch("zk", &PatchParams::default(), &Patch::Merge(marks))
        .await
        .unwrap();
    target
}
