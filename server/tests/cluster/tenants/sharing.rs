//! What sharing an ensemble enforces, and what it asks first.

use kube::api::{Patch, PatchParams};
use serde_json::{Value, json};
use zookeeper_client::{Acls, CreateMode, Error};

use super::{Fixture, chroot, put, read};
use crate::support::{members::connector, operations::wait_until};

const SECURITY: &str = "menagerie.dev/security";

#[tokio::test(flavor = "multi_thread")]
async fn sharing_asks_about_other_clients_and_then_confines_every_client() {
    let fixture = Fixture::unshared(1, "").await;
    let (cart, address) = (fixture.cart(), fixture.host.client_address().await);
    let open = CreateMode::Persistent.with_acls(Acls::anyone_all());
    let anonymous = connector().connect(&address).await.unwrap();
    anonymous.create("/orders", b"precious", &open).await.unwrap();
    fixture.wait_for_refusal("would be locked out").await;
    drop(anonymous);
    let refusal = fixture.wait_for_refusal("/orders").await;
    fixture.share(&["--plan", refusal.split_whitespace().next_back().unwrap()]).await;

    let anonymous = async {
        connector().with_fail_eagerly().connect(&address).await?.get_data("/orders").await
    };
    assert!(anonymous.await.is_err());
    fixture.create(&cart, &["--znodes", "2"]).await;
    let outside = fixture.connect_outside(&cart).await;
    for path in ["/escape", "/tenants/escape", "/zookeeper/escape", "/zookeeper/quota/orders"] {
        assert_eq!(outside.create(path, b"", &open).await, Err(Error::NoAuth), "{path}");
    }
    // Curator would replace its connect string, and so its chroot, by these addresses.
    let servers = read(&outside, "/zookeeper/config").await;
    assert!(servers.contains("server.1=") && !servers.contains(';'), "{servers}");
    let client = fixture.connect(&cart).await;
    put(&client, "/second", "").await;
    assert_eq!(client.create("/third", b"", &open).await, Err(Error::QuotaExceeded));
    let credentials = fixture.credentials(&cart).await.unwrap();
    let random = chroot(&credentials).strip_prefix(&format!("/tenants/{}.cart.", cart.namespace));
    assert!(random.is_some_and(|random| random.len() == 14), "{}", chroot(&credentials));
    assert_eq!(outside.list_children("/tenants").await, Err(Error::NoAuth));
    for undoing in [
        ["security", &fixture.host(), "--require-sasl=false"],
        ["configure", &fixture.host(), "enforceQuota=false"],
    ] {
        let (code, output) =
            fixture.shell.run(&[&undoing[..], &["--reason", "a test"]].concat()).await;
        assert!(code != 0 && output.contains("has logins for tenants"), "{output}");
    }

    // An earlier release left only the users in the template.
    let (sets, name) = (fixture.host.stateful_sets(), fixture.host.name().name);
    let annotations = sets
        .get(&name)
        .await
        .unwrap()
        .spec
        .unwrap()
        .template
        .metadata
        .unwrap()
        .annotations
        .unwrap();
    let earlier =
        json!({"users": serde_json::from_str::<Value>(&annotations[SECURITY]).unwrap()["users"]});
    let patch = json!({
        "spec": {"template": {"metadata": {"annotations": {SECURITY: earlier.to_string()}}}},
    });
    sets.patch(&name, &PatchParams::default(), &Patch::Merge(patch)).await.unwrap();
    let has_finding = async || {
        fixture.admin.get(&format!("/ensembles/{}", fixture.host())).await.1["findings"]
            .to_string()
            .contains("not_isolated")
    };
    wait_until("the ensemble has a finding", 30, &has_finding).await;
    let (_, refusal) =
        fixture.shell.run(&["tenants", "refill", &fixture.host(), "--reason", "a test"]).await;
    fixture
        .restart_for(&[
            "tenants",
            "refill",
            &fixture.host(),
            "--plan",
            refusal.split_whitespace().next_back().unwrap(),
        ])
        .await;
    assert!(!has_finding().await);
}
