//! What a team can do with a tenant, and what it learns about its neighbours.

use menagerie_model::{
    ensemble::client::format_session_id,
    self_service::{
        capacity::Ceilings,
        policy::{Policy, PolicyAction, Rule},
    },
};
use serde_json::json;
use zookeeper_client::{Acl, Acls, AuthId, CreateMode, Error, Permission};

use super::{Fixture, chroot, put, read};
use crate::support::{
    operations::{admin, wait_until},
    shell::Shell,
    test_server::TestServer,
    users::{api_client, signed_in_user},
};

const TABS: [&str; 12] = [
    "",
    "/tenant",
    "/znodes",
    "/znodes?path=/zookeeper",
    "/znodes/usage",
    "/znodes/find?text=e",
    "/clients",
    "/clients/writes",
    "/alerts",
    "/timeline",
    "/backups",
    "/audit",
];

#[tokio::test(flavor = "multi_thread")]
async fn team_gets_its_own_path_under_its_policy_and_nothing_of_its_neighbour() {
    let fixture = Fixture::new(1).await;
    let (server, cart, kafka) = (&fixture.server, fixture.cart(), fixture.kafka());
    let scope = format!("test/{}", cart.namespace);
    let plan = fixture.create(&kafka, &[]).await;
    for fact in [
        "passes: Every member checks ACLs",
        "passes: Every member enforces quotas",
        "warns: Tenants share the heap",
    ] {
        assert!(plan.contains(fact), "{fact}: {plan}");
    }
    let neighbour = fixture.connect(&kafka).await;
    put(&neighbour, "/neighbours-secret", "theirs").await;
    let (_, _, _watch) = neighbour.get_and_watch_data("/neighbours-secret").await.unwrap();

    let policy = Policy {
        rules: [(PolicyAction::Create, Rule::NeedsApproval)].into(),
        ceilings: Ceilings { ensembles: Some(1), ..Ceilings::default() },
        ..Policy::new(scope.parse().unwrap())
    };
    server.app.services.self_service().save_policy(&admin(), policy, None, "").await.unwrap();
    let user = signed_in_user(server, "wei", "admin", &scope).await;
    let team = api_client(server, "admin", &scope).await;
    let body = |name: &str, znodes: u64| {
        json!({
            "sharedEnsemble": fixture.host(),
            "namespace": cart.namespace,
            "name": name,
            "znodes": znodes,
            "reason": "a test",
        })
    };
    assert_eq!(team.post("/tenants", &body("cart", 100_001)).await.1["kind"], "tenant_blocked");
    assert_eq!(team.post("/tenants", &body("cart", 100)).await.1["kind"], "approval_required");
    let form = format!(
        "/create/tenant?sharedEnsemble={}&namespace={}&name=cart&review=yes",
        fixture.host(),
        cart.namespace
    );
    assert!(user.get_text("/create").await.contains("/create/tenant"));
    let request = TestServer::location(&user.post(&form, &[("reason", "a test")]).await);
    assert!(request.starts_with("/requests/"), "{request}");
    assert_eq!(fixture.credentials(&cart).await, None);
    signed_in_user(server, "mei", "approver", &scope)
        .await
        .post(&format!("{request}/approve"), &[])
        .await;
    fixture.wait_for_health(&cart).await;
    let (status, refused) = team.post("/tenants", &body("second", 100)).await;
    assert!(status >= 400 && refused.to_string().contains("ceiling"), "{refused}");

    let client = fixture.connect(&cart).await;
    put(&client, "/items", "precious").await;
    let like_kafka =
        [Acl::new(Permission::ALL, AuthId::authed()), Acl::new(Permission::READ, AuthId::anyone())];
    client
        .create("/open", b"", &CreateMode::Persistent.with_acls(Acls::new(&like_kafka)))
        .await
        .unwrap();
    let overview = format!("/ensembles/{cart}");
    wait_until("the open znode is found", 90, async || {
        team.get(&overview).await.1["findings"].to_string().contains("open_znodes")
    })
    .await;
    wait_until("the use is known", 60, async || {
        fixture.get(&cart).await["used"] == json!({"znodes": 3, "bytes": 8})
    })
    .await;
    let session = format_session_id(client.session_id().0);
    let clients = async || team.get(&format!("{overview}/clients")).await.1.to_string();
    wait_until("the client is listed", 45, async || clients().await.contains(&session)).await;

    let credentials = fixture.credentials(&kafka).await.unwrap();
    let theirs = [
        &kafka.namespace,
        &kafka.name,
        &credentials["username"],
        &format_session_id(neighbour.session_id().0),
        "neighbours-secret",
    ]
    .map(str::to_owned);
    let password = fixture.credentials(&cart).await.unwrap().remove("password").unwrap();
    let assert_discreet = |url: &str, text: &str| {
        assert_eq!(
            theirs.iter().chain([&password]).find(|secret| text.contains(*secret)),
            None,
            "{url}"
        );
    };
    let others =
        ["/", "/create/tenant", "/problems", "/audit", "/requests", "/search?q=tenant", &form]
            .map(str::to_owned);
    for url in TABS.map(|tab| format!("{overview}{tab}")).into_iter().chain(others) {
        let response = user.get(&url).await;
        assert!(
            response.status() == 200 || url.ends_with("/zookeeper"),
            "{url}: {}",
            response.status()
        );
        assert_discreet(&url, &response.text().await.unwrap());
    }
    let document = serde_json::to_value(menagerie_api::document()).unwrap();
    for path in
        document["paths"].as_object().unwrap().keys().filter(|path| !path.contains("events"))
    {
        let url = path
            .trim_start_matches("/api/v1")
            .replace("{cluster}/{namespace}/{name}", &cart.to_string());
        let response = team
            .request(
                "GET",
                &format!("{url}{}", if url.contains("/znode") { "?path=/" } else { "" }),
            )
            .send()
            .await
            .unwrap();
        assert_ne!(response.status(), 500, "{url}");
        assert_discreet(&url, &response.text().await.unwrap());
    }
    for hidden in [kafka.to_string(), fixture.host()] {
        assert_eq!(team.get(&format!("/ensembles/{hidden}")).await.0, 404);
    }

    let name = cart.to_string();
    let editor = Shell::new(&server.url, &api_client(server, "editor", &scope).await.secret);
    assert_eq!(
        editor
            .run(&["znodes", "set", &name, "/items", "--text", "edited", "--reason", "a test"])
            .await
            .0,
        0
    );
    assert_eq!(read(&client, "/items").await, "edited");
    let backups = format!("{overview}/backups");
    wait_until("a backup is made", 60, async || {
        server.app.services.backups().back_up_for_operation(&cart).await.is_ok()
    })
    .await;
    client.delete("/items", None).await.unwrap();
    let editor = signed_in_user(server, "lin", "editor", &scope).await;
    editor
        .bring_back(&TestServer::location(
            &editor
                .post(&format!("{backups}/preview"), &[("one_path", "yes"), ("path", "/items")])
                .await,
        ))
        .await;
    assert_eq!(read(&client, "/items").await, "edited");
    assert_eq!(read(&neighbour, "/neighbours-secret").await, "theirs");

    client
        .create("/open/to-all", b"", &CreateMode::Persistent.with_acls(Acls::anyone_all()))
        .await
        .unwrap();
    let ephemeral = CreateMode::Ephemeral.with_acls(Acls::anyone_all());
    client.create("/open/lock", b"", &ephemeral).await.unwrap();
    let outsider = fixture.connect_outside(&kafka).await;
    let root = chroot(&fixture.credentials(&cart).await.unwrap()).to_owned();
    let paths = ["/open", "/open/to-all"].map(|path| format!("{root}{path}"));
    let (_, _, _watch) = outsider.get_and_watch_data(&paths[0]).await.unwrap();
    let close = format!("{overview}/tenant/close");
    let api = api_client(server, "editor", &scope).await;
    let shell = Shell::new(&server.url, &api.secret);
    let plan = async || api.post(&format!("{close}?dryRun=true"), &json!({})).await.1;
    wait_until("the plan names the outsider", 30, async || {
        plan().await["affected"]["names"][0].is_string()
    })
    .await;
    assert!(
        editor.get_text(&format!("{overview}/tenant?change=close")).await.contains("/open/to-all")
    );
    let (code, output) = shell.run(&["tenants", "close", &name, "--reason", "a test"]).await;
    assert_eq!(code, 0, "{output}");
    for path in &paths {
        assert_eq!(outsider.get_data(path).await, Err(Error::NoAuth), "{path}");
    }
    client.set_data("/open/to-all", b"still ours", None).await.unwrap();
    assert_eq!(plan().await["znodes"], 0);
    assert_eq!(output.matches("closed as change").count(), 1, "{output}");
    // The one undo outlasts the lock.
    client.delete("/open/lock", None).await.unwrap();
    assert_eq!(
        shell
            .run(&["znodes", "undo", &name, output.split_whitespace().next_back().unwrap()])
            .await
            .0,
        0
    );
    assert_eq!(read(&outsider, &paths[1]).await, "still ours");
}

#[tokio::test(flavor = "multi_thread")]
async fn editors_get_no_credential_that_other_teams_share() {
    let fixture = Fixture::new(1).await;
    let cart = fixture.cart();
    fixture.create(&cart, &[]).await;
    for (name, scope) in [("everywhere", "test".to_owned()), ("own", cart.to_string())] {
        let credential = json!({
            "kind": "digest",
            "name": name,
            "password": "secret",
            "usedFor": "znode_read",
            "scope": scope,
        });
        let (status, body) = fixture.admin.post("/credentials", &credential).await;
        assert!(status < 300, "{body}");
    }
    let editor = api_client(&fixture.server, "editor", &format!("test/{}", cart.namespace)).await;
    let znode = json!({"path": "/items", "acl": ["auth::cdrwa"], "reason": "a test"});
    let (status, body) = editor.post(&format!("/ensembles/{cart}/znode/create"), &znode).await;
    assert_eq!(status, 200, "{body}");

    let (acl, _) = fixture.connect(&cart).await.get_acl("/items").await.unwrap();
    let digests = acl.iter().filter(|entry| entry.scheme() == "digest");
    assert_eq!(
        digests.map(|entry| entry.id().split(':').next().unwrap()).collect::<Vec<_>>(),
        ["own"]
    );
}
