//! What happens to tenants when their shared ensemble is restored or deleted.

use menagerie_core::clock::Clock;
use menagerie_model::{
    access::Scope,
    self_service::policy::{Policy, PolicyAction, Rule},
};
use serde_json::json;

use super::{Fixture, assert_has_writes, put, read, write_until_refused};
use crate::support::{
    operations::{admin, wait_until},
    shell::Shell,
    users::{api_client, signed_in_user},
};

#[tokio::test(flavor = "multi_thread")]
async fn restore_and_deletion_meet_the_policies_of_tenants_and_save_them() {
    let fixture = Fixture::new(1).await;
    let (server, host, cart) = (&fixture.server, fixture.host(), fixture.cart());
    fixture.create(&cart, &[]).await;
    let forbid = async |scope: Scope, action| {
        let policy = Policy { rules: [(action, Rule::Forbidden)].into(), ..Policy::new(scope) };
        server.app.services.self_service().save_policy(&admin(), policy, None, "").await.unwrap();
    };
    let team_scope = Scope::Namespace("test".into(), cart.namespace.clone());
    let team = api_client(server, "admin", &team_scope.to_string()).await;
    let has_audited = async |action: &str| {
        let audit = team.get("/audit").await.1;
        audit["items"]
            .as_array()
            .unwrap()
            .iter()
            .any(|row| row["action"] == action && row.to_string().contains(&cart.name))
    };
    let platform = api_client(server, "admin", &format!("test/{}", fixture.host.namespace)).await;
    let platform_shell = Shell::new(&server.url, &platform.secret);

    forbid(team_scope.clone(), PolicyAction::Delete).await;
    let (status, plan) = platform
        .post(&format!("/ensembles/{host}/delete?dryRun=true"), &json!({"volumes": true}))
        .await;
    assert!(
        status == 200 && plan["verdict"] == "blocked" && plan.to_string().contains(&cart.namespace),
        "{plan}"
    );

    let frozen = Policy {
        freezes: vec!["2000-01-01..2999-01-01".parse().unwrap()],
        ..Policy::new(team_scope.clone())
    };
    server.app.services.self_service().save_policy(&admin(), frozen, None, "").await.unwrap();
    let deletion = json!({"volumes": true, "reason": "a test"});
    let (status, problem) =
        platform.post(&format!("/ensembles/{host}/delete?emergency=INC-1"), &deletion).await;
    assert_eq!(status, 403, "{problem}");
    forbid(team_scope.clone(), PolicyAction::Delete).await;

    let backups = format!("/ensembles/{host}/exact-backups");
    fixture.admin.post(&backups, &json!({})).await;
    wait_until("the backup is done", 120, async || {
        fixture.admin.get(&backups).await.1["items"][0]["state"] == "done"
    })
    .await;
    let backup = fixture.admin.get(&backups).await.1["items"][0].take();
    put(&fixture.connect(&cart).await, "/newer", "precious").await;
    forbid(team_scope, PolicyAction::Restore).await;
    let restore = ["restore", &host, "--to", backup["zxid"].as_str().unwrap()];
    let plan = fixture.succeed(&[&["plan"], &restore[..]].concat()).await;
    let fingerprint = ["--plan", plan.split_whitespace().next_back().unwrap()];
    let emergency = ["--emergency", "INC-1"];
    let both = [fingerprint, emergency].concat();
    for (shell, options) in
        [(&platform_shell, &both[..]), (&fixture.shell, &fingerprint), (&fixture.shell, &emergency)]
    {
        let (code, output) =
            shell.run(&[&restore[..], &["--reason", "a test"], options].concat()).await;
        assert!(code != 0 && output.contains(&cart.name), "{options:?}: {output}");
    }
    assert!(!has_audited("restore").await);
    fixture.restart_for(&[&restore[..], &both].concat()).await;
    assert!(fixture.read_backup(&cart).contains("precious"));
    assert!(has_audited("restore").await && has_audited("emergency_override").await);

    let client = fixture.connect(&cart).await;
    assert_eq!(client.check_stat("/newer").await, Ok(None));
    let (url, body) =
        (format!("/ensembles/{host}/delete"), json!({"volumes": true, "reason": "a test"}));
    let deletion = async {
        let (status, started) = platform.post(&url, &body).await;
        assert!(status < 300, "{started}");
    };
    let (written, ()) = tokio::join!(write_until_refused(&client), deletion);
    wait_until("the ensemble is gone", 120, async || {
        platform.get(&format!("/ensembles/{host}")).await.0 == 404
    })
    .await;
    let saved = fixture.read_backup(&cart);
    assert_has_writes(&saved, written);
    assert!(saved.contains("world:anyone:cdrwa") && has_audited("delete").await, "{saved}");
    let orphan = fixture.succeed(&["tenants", "delete", &cart.to_string(), "--dry-run"]).await;
    assert!(orphan.contains("nothing is left to save"), "{orphan}");
}

#[tokio::test(flavor = "multi_thread")]
async fn emergency_against_tenants_needs_an_administrator_of_the_cluster_and_is_in_their_audits() {
    let fixture = Fixture::new(1).await;
    let (server, host, cart, kafka) =
        (&fixture.server, fixture.host(), fixture.cart(), fixture.kafka());
    for tenant in [&cart, &kafka] {
        fixture.create(tenant, &[]).await;
        put(&fixture.connect(tenant).await, "/own", "precious").await;
    }
    let date = |days: i64| Clock.now().plus_ms(days * 86_400_000).rfc3339()[..10].to_owned();
    let freezes = vec![format!("{}..{}", date(-2), date(2)).parse().unwrap()];
    let frozen =
        Policy { freezes, ..Policy::new(Scope::Namespace("test".into(), kafka.namespace.clone())) };
    server.app.services.self_service().save_policy(&admin(), frozen, None, "").await.unwrap();
    let platform = api_client(server, "admin", &format!("test/{}", fixture.host.namespace)).await;
    let (url, deletion) =
        (format!("/ensembles/{host}/delete"), json!({"volumes": true, "reason": "a test"}));

    let (status, request) = platform.post(&format!("{url}?request=true"), &deletion).await;
    assert_eq!(status, 202, "{request}");
    let (status, problem) = platform
        .post(
            &format!("/requests/{}/override", request["id"].as_str().unwrap()),
            &json!({"reason": "INC-1"}),
        )
        .await;
    assert_eq!(status, 403, "{problem}");

    // No backup holds this znode.
    put(&fixture.connect(&cart).await, "/zookeeper", "").await;
    let dry_run = format!("{url}?dryRun=true");
    assert_eq!(platform.post(&dry_run, &deletion).await.1["verdict"], "blocked");
    let plan = fixture.admin.post(&dry_run, &deletion).await.1;
    let confirmed = json!({"volumes": true, "reason": "a test", "plan": plan["fingerprint"]});
    let (status, problem) = fixture.admin.post(&format!("{url}?request=true"), &confirmed).await;
    assert!(status >= 400 && problem.to_string().contains(&cart.name), "{problem}");
    let (status, started) = fixture.admin.post(&format!("{url}?emergency=INC-2"), &confirmed).await;
    assert!(status < 300, "{started}");
    wait_until("the ensemble is gone", 120, async || {
        platform.get(&format!("/ensembles/{host}")).await.0 == 404
    })
    .await;

    assert!(fixture.read_backup(&kafka).contains("precious"));
    let audit = fixture.admin.get("/audit?action=emergency_override").await.1;
    for tenant in [&cart, &kafka] {
        let is_theirs = |row: &&serde_json::Value| {
            row["reason"] == "INC-2" && row.to_string().contains(&tenant.name)
        };
        assert_eq!(
            audit["items"].as_array().unwrap().iter().filter(is_theirs).count(),
            1,
            "{tenant}: {audit}"
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn approval_needs_an_administrator_of_the_cluster_once_a_tenant_cannot_be_saved() {
    let fixture = Fixture::new(1).await;
    let (server, host, cart) = (&fixture.server, fixture.host(), fixture.cart());
    fixture.create(&cart, &[]).await;
    let scope = Scope::Namespace("test".into(), fixture.host.namespace.clone());
    let policy = Policy {
        rules: [(PolicyAction::Delete, Rule::NeedsApproval)].into(),
        ..Policy::new(scope)
    };
    server.app.services.self_service().save_policy(&admin(), policy, None, "").await.unwrap();
    let deletion = json!({"volumes": true, "reason": "a test"});
    let (status, request) = fixture
        .admin
        .post(&format!("/ensembles/{host}/delete?request=true&emergency=INC-1"), &deletion)
        .await;
    assert_eq!(status, 202, "{request}");
    let url = format!("/requests/{}", request["id"].as_str().unwrap());

    // No backup holds this znode.
    put(&fixture.connect(&cart).await, "/zookeeper", "").await;
    let preview = fixture.admin.get(&format!("{url}/preview")).await.1;
    assert!(preview["newWarnings"].to_string().contains(&cart.name), "{preview}");
    let approver = signed_in_user(server, "lin", "approver", "*").await;
    let approve = async || {
        approver
            .post(
                &format!("{url}/approve"),
                &[("fingerprint", preview["fingerprint"].as_str().unwrap())],
            )
            .await;
        fixture.admin.get(&url).await.1["state"].take()
    };
    assert_eq!(approve().await, request["state"]);
    server.app.services.access().bind_role(&admin(), &approver.id, "admin", "test").await.unwrap();
    assert_ne!(approve().await, request["state"]);
    wait_until("the ensemble is gone", 120, async || {
        fixture.admin.get(&format!("/ensembles/{host}")).await.0 == 404
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn no_tenant_holds_up_a_recovery_and_its_audit_shows_it() {
    let fixture = Fixture::new(3).await;
    let (host, cart) = (fixture.host(), fixture.cart());
    fixture.create(&cart, &[]).await;
    put(&fixture.connect(&cart).await, "/own", "precious").await;
    let scope = Scope::Namespace("test".into(), cart.namespace.clone());
    let freezes = vec!["2000-01-01..2999-01-01".parse().unwrap()];
    let policy = Policy {
        rules: [(PolicyAction::Restore, Rule::Forbidden)].into(),
        freezes,
        ..Policy::new(scope.clone())
    };
    fixture
        .server
        .app
        .services
        .self_service()
        .save_policy(&admin(), policy, None, "")
        .await
        .unwrap();
    for pod in ["zk-1", "zk-2"] {
        fixture.host.claims().delete(&format!("data-{pod}"), &Default::default()).await.unwrap();
    }
    for pod in ["zk-1", "zk-2"] {
        fixture.host.pods().delete(pod, &Default::default()).await.unwrap();
    }

    let platform =
        api_client(&fixture.server, "admin", &format!("test/{}", fixture.host.namespace)).await;
    let shell = Shell::new(&fixture.server.url, &platform.secret);
    wait_until("a recovery is possible", 180, async || {
        shell.run(&["plan", "recover", &host]).await.0 == 0
    })
    .await;
    let (code, output) = shell.run(&["recover", &host, "--reason", "a test", "--wait"]).await;
    assert_eq!(code, 0, "{output}");
    fixture.wait_for_health(&cart).await;
    assert_eq!(read(&fixture.connect(&cart).await, "/own").await, "precious");
    let audit = api_client(&fixture.server, "admin", &scope.to_string())
        .await
        .get("/audit?action=recover")
        .await
        .1;
    assert_eq!(audit["items"].as_array().unwrap().len(), 1, "{audit}");
}
