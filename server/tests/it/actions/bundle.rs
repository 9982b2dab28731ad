//! Checks on the Kubernetes objects of a new ensemble that don't need running pods.

use k8s_openapi::api::core::v1::Namespace;
use kube::{
    Api,
    api::{Patch, PatchParams},
};
use menagerie_core::{clock::Clock, config::Route};
use serde_json::json;

use crate::support::{
    environment::program,
    kube::{TestNamespace, spec},
};

/// The bundle contains compiled Java because members have no compiler.
#[test]
fn compiled_probes_match_source() {
    let folder = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("kubernetes/src/bundle");
    let out_dir = tempfile::tempdir().unwrap();
    let output = program("javac")
        .args(["--release", "8", "-g:none", "-Xlint:-options", "-d"])
        .args([out_dir.path(), &folder.join("Probes.java")])
        .output()
        .expect("a JDK is installed (building the images also needs one)");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let read = |path: std::path::PathBuf| std::fs::read(path).unwrap();
    assert!(
        read(out_dir.path().join("Probes.class")) == read(folder.join("Probes.class")),
        "recompile Probes.java with JDK 25"
    );
}

#[tokio::test]
async fn bundle_omits_run_as_user_on_openshift() {
    let env = TestNamespace::new(Route::Auto).await;
    let name = env.name("zk-any");
    let sets_run_as_user = async || {
        env.cluster
            .render_bundle(&name, &spec(3), Clock.now())
            .await
            .iter()
            .any(|write| format!("{:?}", write.lines).contains("runAsUser"))
    };
    env.wait_for("the namespace is known", async || sets_run_as_user().await.then_some(())).await;
    // OpenShift puts this annotation on every namespace.
    let range =
        json!({"metadata": {"annotations": {"openshift.io/sa.scc.uid-range": "1000660000/10000"}}});
    let namespaces: Api<Namespace> = Api::all(env.client.clone());
    namespaces.patch(&env.namespace, &PatchParams::default(), &Patch::Merge(range)).await.unwrap();
    env.wait_for("a bundle without runAsUser", async || (!sets_run_as_user().await).then_some(()))
        .await;
    env.remove().await;
}
