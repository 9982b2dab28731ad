//! Where TLS and SASL meet stored credentials and kept volumes.

use super::*;
use crate::support::{authority::Authority, credentials};

#[tokio::test(flavor = "multi_thread")]
async fn stored_certificate_of_another_authority_does_not_lock_menagerie_out() {
    let fixture = Fixture::new(1, json!({"tls": "menagerie"})).await;
    fixture.server.sign_in().await;
    let admin = api_client(&fixture.server, "admin", "*").await;
    let other = Authority::new();
    let certificates = other.issue("panel") + &other.certificate;
    let scope = fixture.name.to_string();
    credentials::add(
        &admin,
        json!({
            "kind": "tls",
            "name": "panel",
            "certificates": certificates,
            "scope": "*",
            "usedFor": "znode_read",
        }),
    )
    .await;
    credentials::add(&admin, json!({"kind": "super", "scope": scope, "usedFor": "znode_read"}))
        .await;
    let guarded =
        credentials::create_protected(&fixture.ensemble.client_address().await, "owner:secret")
            .await;
    let read = async || {
        credentials::read(&admin, &format!("/ensembles/{scope}"), &guarded).await
            == (200, json!("a secret plan"))
    };
    wait_until("the super-user reads the znode", 15, read).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn only_an_administrator_gives_users_to_kept_volumes() {
    let fixture =
        Fixture::new(1, json!({"tls": "menagerie", "addUsers": "app", "observers": "1"})).await;
    kazoo(&fixture.ensemble.client_address().await, "/kept", &["zk.create(root, b'paid')"]).await;
    fixture.run(Intent::Delete { volumes: false }).await;
    let is_collected =
        async || fixture.kubectl(&["get", "secrets", "-o", "name"]).trim() == "secret/zk-super";
    wait_until("the users and the CA are deleted", 30, is_collected).await;

    fixture.server.sign_in().await;
    let operator = api_client(&fixture.server, "operator", "*").await;
    let request = |users: &str| {
        json!({
            "cluster": fixture.name.cluster,
            "namespace": fixture.name.namespace,
            "name": "zk",
            "members": 1,
            "observers": 1,
            "version": "3.9.7",
            "takeOver": true,
            "addUsers": users,
        })
    };
    wait_until("the volumes are offered", 20, async || {
        operator.post("/ensembles?dryRun=true", &request("")).await.0 == 200
    })
    .await;
    assert_eq!(operator.post("/ensembles?dryRun=true", &request("app")).await.0, 403);

    let form = CreateForm {
        reuse_volumes: true,
        add_users: "app".into(),
        ..creation::form(&fixture.name, 1)
    };
    assert_succeeded(&create_from_form(fixture.services(), &form, "StatefulSet").await);
    assert_eq!(
        fixture.services().lookup().status_of(&fixture.name).unwrap().quorum_bar.observers.len(),
        1
    );
    assert_eq!(
        kazoo(
            &fixture.ensemble.client_address().await,
            "/kept",
            &["result = zk.get(root)[0].decode()"]
        )
        .await,
        "paid"
    );
}
