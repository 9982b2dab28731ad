//! Rotating a password, deleting a tenant, taking over a chroot, and declaring all that.

use k8s_openapi::api::core::v1::Secret;
use kube::{
    Api,
    api::{Patch, PatchParams},
};
use menagerie_model::{
    EnsembleName,
    self_service::policy::{Policy, PolicyAction, Rule},
};
use serde_json::json;
use zookeeper_client::{Acls, CreateMode, Error};

use super::{Fixture, assert_has_writes, chroot, put, read, write_until_refused};
use crate::support::{
    form::PageForm,
    operations::{admin, wait_until},
    users::api_client,
};

async fn close_open_znodes(fixture: &Fixture, tenant: &EnsembleName) {
    let editor = api_client(&fixture.server, "editor", &tenant.to_string()).await;
    let (status, closed) = editor
        .post(&format!("/ensembles/{tenant}/tenant/close"), &json!({"reason": "a test"}))
        .await;
    assert_eq!(status, 200, "{closed}");
}

#[tokio::test(flavor = "multi_thread")]
async fn both_passwords_work_until_the_older_one_is_retired() {
    let fixture = Fixture::new(1).await;
    let cart = fixture.cart();
    fixture.create(&cart, &[]).await;
    put(&fixture.connect(&cart).await, "/items", "precious").await;
    let old = fixture.credentials(&cart).await.unwrap();
    let secrets = Api::<Secret>::namespaced(fixture.host.client.clone(), &cart.namespace);
    let patch = async |patch| {
        secrets
            .patch("cart-zookeeper", &PatchParams::default(), &Patch::Merge(patch))
            .await
            .unwrap()
    };
    let annotations = patch(json!({"stringData": {"own": "kept"}})).await.metadata.annotations;

    fixture.restart_for(&["tenants", "rotate", &cart.to_string()]).await;
    let new = fixture.credentials(&cart).await.unwrap();
    assert_ne!(new["password"], old["password"]);
    assert_eq!(new["own"], "kept");
    for credentials in [&old, &new] {
        assert_eq!(read(&fixture.sign_in(credentials).await.unwrap(), "/items").await, "precious");
    }

    // Without its annotation, Menagerie neither trusts nor replaces the Secret.
    patch(json!({"metadata": {"annotations": null}})).await;
    let (code, output) =
        fixture.shell.run(&["tenants", "retire", &cart.to_string(), "--reason", "a test"]).await;
    assert!(code != 0 && output.contains("may still have the older password"), "{output}");
    patch(json!({"metadata": {"annotations": annotations}})).await;
    fixture.restart_for(&["tenants", "retire", &cart.to_string()]).await;
    assert!(fixture.sign_in(&old).await.is_err());
    assert_eq!(read(&fixture.connect(&cart).await, "/items").await, "precious");
    fixture.wait_for_health(&cart).await;
    let audit = fixture.admin.get("/audit").await.1.to_string();
    assert!(audit.contains("refresh_tenant") && !audit.contains(&new["password"]), "{audit}");
}

#[tokio::test(flavor = "multi_thread")]
async fn deletion_names_its_clients_and_saves_what_another_tenant_can_restore() {
    let fixture = Fixture::new(1).await;
    let (cart, kafka) = (fixture.cart(), fixture.kafka());
    fixture.create(&cart, &[]).await;
    fixture.create(&kafka, &[]).await;
    let credentials = fixture.credentials(&cart).await.unwrap();
    let client = fixture.connect(&cart).await;
    put(&client, "/订单 a", "precious").await;

    let name = cart.to_string();
    let deletion = ["tenants", "delete", &name, "--reason", "a test"];
    let dry_run = [&deletion[..], &["--dry-run"]].concat();
    wait_until("the plan names the client", 30, async || {
        fixture.succeed(&dry_run).await.contains("connected: 10.")
    })
    .await;
    assert!(fixture.succeed(&["plan", "delete", &fixture.host()]).await.contains("tenant_cart"));
    client
        .create("/open", b"", &CreateMode::Persistent.with_acls(Acls::anyone_all()))
        .await
        .unwrap();
    let (url, reason) = (format!("/ensembles/{cart}/tenant/delete"), json!({"reason": "a test"}));
    let (written, _) =
        tokio::join!(write_until_refused(&client), fixture.admin.post(&url, &reason));
    wait_until("the tenant is gone", 60, async || {
        fixture.get(&cart).await["kind"] == "no_ensemble"
    })
    .await;
    assert_eq!(fixture.credentials(&cart).await, None);
    assert_has_writes(&fixture.read_backup(&cart), written);
    let outside = fixture.connect_outside(&kafka).await;
    for parent in ["", "/zookeeper/quota"] {
        assert_eq!(
            outside.check_stat(&format!("{parent}{}", chroot(&credentials))).await,
            Ok(None)
        );
    }

    let backup =
        fixture.admin.get(&format!("/ensembles/{cart}/backups")).await.1["items"][0].take();
    let body = json!({"into": kafka.to_string(), "at": backup["at"], "reason": "a test"});
    let (status, started) = fixture.admin.post(&format!("/ensembles/{cart}/restores"), &body).await;
    assert!(status < 300, "{started}");
    let heir = fixture.connect(&kafka).await;
    wait_until("the znode is back", 60, async || {
        heir.get_data("/订单 a").await.is_ok_and(|(data, _)| data == b"precious")
    })
    .await;

    // Znodes that stay are closed to their earlier login, and nobody gets them while it can sign
    // in.
    let heirs_credentials = fixture.credentials(&kafka).await.unwrap();
    let keeping = ["tenants", "delete", &kafka.to_string(), "--keep-znodes", "--reason", "a test"];
    let (code, output) = fixture.shell.run(&keeping).await;
    assert!(code != 0 && output.contains("open to everyone"), "{output}");
    close_open_znodes(&fixture, &kafka).await;
    fixture.shell.run(&keeping).await;
    wait_until("the heir is gone", 60, async || fixture.get(&kafka).await["kind"] == "no_ensemble")
        .await;
    for path in ["/订单 a", "/open"] {
        assert_eq!(heir.get_data(path).await, Err(Error::NoAuth), "{path}");
    }
    let path = ["--path", chroot(&heirs_credentials)];
    let (code, output) = fixture
        .shell
        .run(
            &[&["tenants", "create", &name, "--on", &fixture.host(), "--dry-run"], &path[..]]
                .concat(),
        )
        .await;
    assert!(code != 0 && output.contains("can still sign in"), "{output}");
    fixture.restart_for(&["tenants", "refill", &fixture.host()]).await;
    assert!(fixture.sign_in(&credentials).await.is_err());
    assert_eq!(
        fixture.admin.get(&format!("/ensembles/{}/sharing", fixture.host())).await.1["readyLogins"],
        4
    );
    fixture.create(&cart, &path).await;
    assert_eq!(read(&fixture.connect(&cart).await, "/订单 a").await, "precious");
}

#[tokio::test(flavor = "multi_thread")]
async fn approver_of_a_deletion_sees_the_znodes_and_the_clients() {
    let fixture = Fixture::new(1).await;
    let cart = fixture.cart();
    fixture.create(&cart, &[]).await;
    let client = fixture.connect(&cart).await;
    put(&client, "/items", "precious").await;
    let policy = Policy {
        rules: [(PolicyAction::Delete, Rule::NeedsApproval)].into(),
        ..Policy::new(cart.to_string().parse().unwrap())
    };
    let policies = fixture.server.app.services.self_service();
    policies.save_policy(&admin(), policy, None, "").await.unwrap();
    let url = format!("/ensembles/{cart}/tenant/delete?request=true");
    let (status, request) = fixture.admin.post(&url, &json!({"reason": "a test"})).await;
    assert_eq!(status, 202, "{request}");

    let url = format!("/requests/{}/preview", request["id"].as_str().unwrap());
    wait_until("the plan has the znodes and the client", 60, async || {
        let plan = fixture.admin.get(&url).await.1["plan"].to_string();
        plan.contains("holds 2 znodes") && plan.contains("still connected: 1")
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn applied_tenant_takes_over_a_chroot_whose_clients_keep_their_access() {
    let fixture = Fixture::unshared(1, "ann").await;
    let cart = fixture.cart();
    let secrets = Api::<Secret>::namespaced(fixture.host.client.clone(), &fixture.host.namespace);
    let mut secret = secrets
        .get(&format!("{}-user-ann-1", fixture.host.name().name))
        .await
        .unwrap()
        .data
        .unwrap();
    let password = String::from_utf8(secret.remove("password").unwrap().0).unwrap();
    let ann = [("connectString", "/"), ("username", "ann"), ("password", &password)]
        .map(|(key, value)| (key.into(), value.into()))
        .into();
    let earlier = fixture.sign_in(&ann).await.unwrap();
    put(&earlier, "/apps", "").await;
    for path in [
        "/apps/cart",
        "/zookeeper/quota/apps",
        "/zookeeper/quota/apps/cart",
        "/zookeeper/quota/apps/cart/own",
    ] {
        earlier
            .create(path, b"", &CreateMode::Persistent.with_acls(Acls::anyone_all()))
            .await
            .unwrap();
    }
    put(&earlier, "/apps/cart/own", "precious").await;
    drop(earlier);
    let refusal = fixture.wait_for_refusal("/apps").await;
    fixture.share(&["--plan", refusal.split_whitespace().next_back().unwrap()]).await;
    let plan = fixture
        .succeed(&[
            "tenants",
            "create",
            &cart.to_string(),
            "--on",
            &fixture.host(),
            "--path",
            "/apps/cart",
            "--dry-run",
        ])
        .await;
    assert!(plan.contains("Some clients may write to /apps."), "{plan}");

    let team = api_client(&fixture.server, "admin", &format!("test/{}", cart.namespace)).await;
    let body = json!({
        "sharedEnsemble": fixture.host(),
        "namespace": cart.namespace,
        "name": "cart",
        "path": "/apps/cart",
        "reason": "a test",
    });
    assert_eq!(team.post("/tenants", &body).await.0, 403);

    let file = fixture.folder.path().join("tenants.yaml");
    let apply = async |znodes: u64| {
        let declared = format!(
            "tenants:\n  - {{name: {cart}, sharedEnsemble: {}, path: /apps/cart, znodes: \
             {znodes}}}\n",
            fixture.host()
        );
        std::fs::write(&file, declared).unwrap();
        fixture.shell.run(&["apply", "-f", file.to_str().unwrap(), "--reason", "a test"]).await
    };
    let (code, output) = apply(1).await;
    assert!(code != 0 && output.contains("2 znodes"), "{output}");
    for (znodes, outcome) in [(2, ": applied"), (2, ": unchanged"), (3, ": applied")] {
        let (code, output) = apply(znodes).await;
        assert!(code == 0 && output.contains(outcome), "{output}");
    }
    let client = fixture.connect(&cart).await;
    assert_eq!(read(&client, "/own").await, "precious");
    put(&client, "/third", "").await;
    assert_eq!(
        client.create("/fourth", b"", &CreateMode::Persistent.with_acls(Acls::creator_all())).await,
        Err(Error::QuotaExceeded)
    );
    let earlier = fixture.sign_in(&ann).await.unwrap();
    assert_eq!(earlier.check_stat("/zookeeper/quota/apps/cart/own").await, Ok(None));
    assert_eq!(read(&earlier, "/apps/cart/own").await, "precious");

    std::fs::write(&file, fixture.succeed(&["get", "tenants", "-o", "yaml"]).await).unwrap();
    assert!(!fixture.succeed(&["apply", "-f", file.to_str().unwrap()]).await.contains(": applied"));
    close_open_znodes(&fixture, &cart).await;
    fixture
        .succeed(&["tenants", "delete", &cart.to_string(), "--keep-znodes", "--reason", "a test"])
        .await;
    assert_eq!(read(&earlier, "/apps/cart/own").await, "precious");
}

#[tokio::test(flavor = "multi_thread")]
async fn quota_form_keeps_a_limit_that_was_changed_meanwhile() {
    let fixture = Fixture::new(1).await;
    let (server, cart) = (&fixture.server, fixture.cart());
    fixture.create(&cart, &[]).await;
    let form = PageForm::open(server, &format!("/ensembles/{cart}/tenant"), "znodes").await;
    fixture
        .succeed(&["tenants", "resize", &cart.to_string(), "--znodes", "60", "--reason", "a test"])
        .await;
    let review = form.submit(server, &[("bytes", "2Mi")]).await.text().await.unwrap();
    PageForm::read(&review, "reason").save(server, &[("reason", "a test")]).await;
    assert_eq!(fixture.get(&cart).await["quota"], json!({"znodes": 60, "bytes": "2Mi"}));
}
