//! Replacing the Secret of a tenant.

use k8s_openapi::api::core::v1::Secret;
use kube::{
    Api,
    api::{ListParams, Patch, PatchParams},
};
use menagerie_kubernetes::TenantSecret;
use menagerie_model::{
    EnsembleName, Timestamp,
    tenants::{Tenant, TenantQuota, TenantStage, tenants_root},
};
use serde_json::json;

use crate::support::{
    ensemble::TestEnsemble,
    operations::wait_until,
    test_server::{empty_namespace, signed_in_to, test_cluster},
};

#[tokio::test(flavor = "multi_thread")]
async fn interrupted_replacement_keeps_what_the_team_has_added() {
    let team = TestEnsemble::empty_namespace(&test_cluster()).await;
    let (server, _database) = signed_in_to(empty_namespace()).await;
    wait_until("the cluster is connected", 30, async || {
        server.app.services.clusters.find("test").is_some()
    })
    .await;
    let cluster = server.app.services.clusters.find("test").unwrap();
    let tenant = Tenant {
        name: EnsembleName::tenant("test", &team.namespace, "cart"),
        uid: "cart".into(),
        host: team.name(),
        host_uid: "zk".into(),
        chroot: tenants_root().child("cart"),
        user: "tenant-0123456789".into(),
        quota: TenantQuota::default(),
        stage: TenantStage::Ready,
        failure: None,
        created_at: Timestamp::from_ms(0),
    };
    let content = |password: &str| TenantSecret {
        connect_string: "zk:2181/cart".into(),
        login: "cart".into(),
        password: password.into(),
        tls: None,
    };
    let secrets = Api::<Secret>::namespaced(team.client.clone(), &team.namespace);
    let patch = async |patch| {
        secrets
            .patch("cart-zookeeper", &PatchParams::default(), &Patch::Merge(patch))
            .await
            .unwrap()
    };
    cluster.write_tenant_secret(&tenant, &content("old")).await.unwrap();

    // The finalizer ends the attempt between the deletion and the creation, as a crash would.
    patch(json!({
        "metadata": {"labels": {"team": "shop"}, "finalizers": ["example.com/hold"]},
        "stringData": {"own": "kept"},
    }))
    .await;
    assert!(cluster.write_tenant_secret(&tenant, &content("new")).await.is_err());
    patch(json!({"metadata": {"finalizers": null}})).await;
    assert_eq!(secrets.get_opt("cart-zookeeper").await.unwrap(), None);

    cluster.write_tenant_secret(&tenant, &content("new")).await.unwrap();
    let all = secrets.list(&ListParams::default()).await.unwrap().items;
    let [Secret { metadata, data: Some(data), .. }] = all.as_slice() else {
        panic!("{} Secrets are left", all.len())
    };
    assert_eq!(data["password"].0, b"new");
    assert_eq!(data.get("own").map(|value| value.0.as_slice()), Some(b"kept".as_slice()));
    assert_eq!(metadata.labels.as_ref().unwrap()["team"], "shop");
}
