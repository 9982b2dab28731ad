//! Policies and requests for changes that aren't operations, and the backup schedules of teams.

mod interrupted;

use std::fs;

use kube::api::{DeleteParams, Patch, PatchParams, PostParams};
use menagerie_core::config::{BackupConfig, Config};
use menagerie_model::{
    access::Scope,
    self_service::{
        capacity::Ceilings,
        policy::{Policy, PolicyAction, Rule},
    },
};
use serde_json::{Value, from_value, json};
use zookeeper_client::{Acls, Client, CreateMode};

use crate::support::{
    actor,
    ensemble::TestEnsemble,
    members::{Members, connector},
    operations::{wait_until, wait_until_healthy},
    postgres::TestDatabase,
    shell::Shell,
    test_server::{TestServer, config, shared_ensemble_path, test_cluster},
    users::{ApiClient, TestUser, api_client, signed_in_user},
};

struct Team {
    server: TestServer,
    database: TestDatabase,
    requester: ApiClient,
    approver: TestUser,
}

impl Team {
    async fn start(role: &str, configure: impl FnOnce(&str) -> Config) -> Self {
        let database = TestDatabase::new().await;
        let server = TestServer::start(configure(&database.url())).await;
        server.sign_in().await;
        let requester = api_client(&server, role, "*").await;
        let approver = signed_in_user(&server, "mei", "approver", "*").await;
        Self { server, database, requester, approver }
    }

    async fn set_rules(&self, rules: &[(PolicyAction, Rule)]) {
        self.set_policy(Policy {
            contact: "#platform".into(),
            rules: rules.iter().copied().collect(),
            ..Policy::new(Scope::Everything)
        })
        .await;
    }

    async fn set_policy(&self, policy: Policy) {
        self.server
            .app
            .services
            .self_service()
            .save_policy(&actor::admin("admin"), policy, None, "onboarding")
            .await
            .unwrap();
    }

    /// Files a request, and returns its URL.
    async fn file(&self, url: &str, body: &Value) -> String {
        let (status, request) = self.requester.post(&format!("{url}?request=true"), body).await;
        assert_eq!(status, 202, "{url}: {request}");
        format!("/requests/{}", request["id"].as_str().unwrap())
    }

    async fn approve(&self, request: &str) {
        let location =
            TestServer::location(&self.approver.post(&format!("{request}/approve"), &[]).await);
        assert_eq!(location, request);
    }

    /// Starts a request that waits for the end of a freeze.
    async fn override_freeze(&self, request: &str) {
        let (status, response) =
            self.requester.post(&format!("{request}/override"), &json!({"reason": "INC-1"})).await;
        assert_eq!(status, 200, "{response}");
    }

    async fn expect_end(&self, request: &str, state: &str) {
        let read = async || self.requester.get(request).await.1;
        self.server
            .wait_until("the request has ended", async || {
                !read().await["endedAt"].is_null() && read().await["state"] != "started"
            })
            .await;
        let ended = read().await;
        assert_eq!(ended["state"], state, "{ended}");
    }

    /// Waits until the operation that a request starts has succeeded.
    async fn expect_operation(&self, request: &str) {
        let read = async || match self.requester.get(request).await.1["operation"].as_str() {
            Some(id) => self.requester.get(&format!("/operations/{id}")).await.1,
            None => Value::Null,
        };
        self.server
            .wait_until("the operation has ended", async || !read().await["endedAt"].is_null())
            .await;
        let ended = read().await;
        assert_eq!(ended["state"], "succeeded", "{ended}");
    }

    async fn count(&self, query: &'static str) -> i64 {
        sqlx::query_scalar(query).fetch_one(&self.database.pool).await.unwrap()
    }

    async fn freeze(&self) {
        let now = self.server.app.services.clock.now();
        let [first, last] =
            [-1, 2].map(|days| now.plus_ms(days * 86_400_000).rfc3339()[..10].to_owned());
        self.set_policy(Policy {
            freezes: vec![format!("{first}..{last} sale").parse().unwrap()],
            ..Policy::new(Scope::Everything)
        })
        .await;
    }
}

/// A tree in the shared ensemble, with one child `a`.
struct Tree {
    team: Team,
    url: String,
    root: String,
    client: Client,
}

impl Tree {
    async fn new() -> Self {
        let members = Members::shared().await;
        let team = Team::start("editor", |url| config(url, vec![members.cluster()])).await;
        let url = shared_ensemble_path(&team.server).await;
        team.server
            .wait_until("the ensemble is serving", async || {
                team.requester.get(&url).await.1["health"] == "serves"
            })
            .await;
        let client = connector().connect(&members.addresses[0].to_string()).await.unwrap();
        let root = format!("/policy-{:08x}", rand::random::<u32>());
        create(&client, &root).await;
        create(&client, &format!("{root}/a")).await;
        Self { team, url, root, client }
    }

    fn path(&self, name: &str) -> String {
        format!("{}/{name}", self.root)
    }

    fn endpoint(&self, action: &str) -> String {
        format!("{}/znode/{action}", self.url)
    }

    async fn text(&self, name: &str) -> Option<String> {
        self.client.sync("/").await.unwrap();
        self.client
            .get_data(&self.path(name))
            .await
            .ok()
            .map(|(data, _)| String::from_utf8(data).unwrap())
    }
}

async fn create(client: &Client, path: &str) {
    client
        .create(path, b"old", &CreateMode::Persistent.with_acls(Acls::anyone_all()))
        .await
        .unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn every_znode_change_meets_the_rule_of_its_writes() {
    use PolicyAction::{ZnodeDelete, ZnodeWrite};
    let tree = Tree::new().await;
    let team = &tree.team;
    let [a, b] = ["a", "b"].map(|name| tree.path(name));
    let created = team
        .requester
        .post(&tree.endpoint("create"), &json!({"path": tree.path("c"), "reason": "x"}))
        .await
        .1;
    let changes = [
        (ZnodeWrite, "create", json!({"path": b, "reason": "x"})),
        (ZnodeWrite, "write", json!({"path": a, "text": "new", "version": 0, "reason": "x"})),
        (
            ZnodeWrite,
            "acl",
            json!({"path": a, "acl": ["world:anyone:ra"], "version": 0, "reason": "x"}),
        ),
        (ZnodeWrite, "quota", json!({"path": a, "znodes": 5, "reason": "x"})),
        (ZnodeWrite, "copy", json!({"path": a, "to": b, "reason": "x"})),
        (ZnodeWrite, "move", json!({"path": a, "to": b, "reason": "x"})),
        (
            ZnodeWrite,
            "import",
            json!({
                "znodes": [{"path": b, "text": "", "acl": ["world:anyone:cdrwa"]}],
                "reason": "x",
            }),
        ),
        (
            ZnodeWrite,
            "import",
            json!({"znodes": [], "counters": [{"path": a, "sequence": 9}], "reason": "x"}),
        ),
        (ZnodeDelete, "move", json!({"path": a, "to": b, "reason": "x"})),
        (ZnodeDelete, "delete", json!({"path": a, "reason": "x"})),
        (
            ZnodeDelete,
            "clear",
            json!({"path": tree.root, "confirm": tree.root[1..], "reason": "x"}),
        ),
        (ZnodeDelete, "undo", json!({"number": created["number"]})),
    ];
    let stats = async || {
        tree.client.sync("/").await.unwrap();
        [
            tree.client.check_stat(&tree.root).await.unwrap(),
            tree.client.check_stat(&a).await.unwrap(),
        ]
    };
    let before = stats().await;
    for (rule, query, kind) in [
        (Rule::NeedsApproval, "", "approval_required"),
        (Rule::Forbidden, "?request=true&emergency=x", "blocked"),
    ] {
        for (action, endpoint, body) in &changes {
            team.set_rules(&[(*action, rule)]).await;
            let (status, problem) =
                team.requester.post(&(tree.endpoint(endpoint) + query), body).await;
            assert_eq!(
                (status, problem["kind"].as_str()),
                (409, Some(kind)),
                "{endpoint}: {problem}"
            );
            if rule == Rule::NeedsApproval {
                let page =
                    team.approver.get_text(&team.file(&tree.endpoint(endpoint), body).await).await;
                assert!(page.contains("Only these writes are applied"), "{endpoint}: {page}");
            }
        }
    }
    let refused = team
        .server
        .post(
            &format!("{}/znodes/delete", tree.url),
            &[("path", &a), ("version", "0"), ("reason", "x")],
        )
        .await;
    assert_eq!(refused.status(), 409);
    assert!(refused.text().await.unwrap().contains("#platform"));
    assert_eq!(stats().await, before);
}

#[tokio::test(flavor = "multi_thread")]
async fn approved_znode_change_is_applied_and_its_data_erased() {
    let tree = Tree::new().await;
    let team = &tree.team;
    team.set_rules(&[(PolicyAction::ZnodeWrite, Rule::NeedsApproval)]).await;
    let path = tree.path("a");
    let form =
        [("path", path.as_str()), ("data", "open-sesame"), ("version", "0"), ("reason", "CHG-7")];
    let request =
        TestServer::location(&team.server.post(&format!("{}/znodes/write", tree.url), &form).await);
    assert!(team.approver.get_text(&request).await.contains("open-sesame"));
    let page = signed_in_user(&team.server, "ana", "viewer", "*").await.get_text(&request).await;
    assert!(
        page.contains("Only the requester and approvers") && !page.contains("open-sesame"),
        "{page}"
    );
    let neighbour =
        signed_in_user(&team.server, "li", "editor", &format!("*:{}", tree.path("other"))).await;
    assert_eq!(neighbour.get(&request).await.status(), 404);
    assert_eq!(tree.text("a").await.unwrap(), "old");
    team.approve(&request).await;
    team.expect_end(&request, "done").await;
    assert_eq!(tree.text("a").await.unwrap(), "open-sesame");
    assert_eq!(team.count("select count(*) from request_payload").await, 0);
    assert_eq!(
        team.count(
            "select count(*) from audit_event a, change_request r where a::text || \
             r::text like '%sesame%'"
        )
        .await,
        0
    );

    let file = tempfile::NamedTempFile::new().unwrap();
    let import = async |znodes: usize| {
        let line = |n: usize| {
            json!({
                "path": tree.path(&n.to_string()),
                "text": "",
                "sequence": 7,
                "acl": ["world:anyone:cdrwa"],
            })
            .to_string()
                + "\n"
        };
        fs::write(&file, (0..znodes).map(line).collect::<String>()).unwrap();
        let arguments = [
            "znodes",
            "import",
            tree.url.trim_start_matches("/ensembles/"),
            file.path().to_str().unwrap(),
            "--reason",
            "x",
        ];
        Shell::new(&team.server.url, &team.requester.secret).run(&arguments).await
    };
    let sequential = CreateMode::PersistentSequential.with_acls(Acls::anyone_all());
    for (znodes, is_operation) in [(2, false), (1_003, true)] {
        let (code, output) = import(znodes).await;
        assert_eq!(code, 8, "{output}");
        let open = team.requester.get("/requests?view=open").await.1;
        let request = format!("/requests/{}", open["items"][0]["id"].as_str().unwrap());
        let last = (znodes - 1).to_string();
        assert_eq!(tree.text(&last).await, None);
        if is_operation {
            let page = team.approver.get_text(&request).await;
            assert!(page.contains(&tree.path("10")), "the plan lists the first znodes: {page}");
        }
        team.approve(&request).await;
        if is_operation {
            team.expect_operation(&request).await;
        } else {
            team.expect_end(&request, "done").await;
        }
        let child = tree.client.create(&tree.path(&format!("{last}/n")), b"", &sequential).await;
        assert_eq!(child.unwrap().1.into_i64(), 7, "the counter was requested too");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn approved_clean_up_keeps_the_children_that_are_newest_by_then() {
    let tree = Tree::new().await;
    for name in ["b", "c"] {
        create(&tree.client, &tree.path(name)).await;
    }
    tree.team.set_rules(&[(PolicyAction::ZnodeDelete, Rule::NeedsApproval)]).await;
    let body =
        json!({"path": tree.root, "confirm": tree.root[1..], "keepNewest": 1, "reason": "x"});
    let request = tree.team.file(&tree.endpoint("clear"), &body).await;
    tree.client.delete(&tree.path("c"), None).await.unwrap();
    tree.team.approve(&request).await;
    tree.team.expect_end(&request, "done").await;
    assert_eq!((tree.text("a").await, tree.text("b").await), (None, Some("old".into())));
}

#[tokio::test(flavor = "multi_thread")]
async fn waiting_request_leaves_changed_znodes_alone() {
    let tree = Tree::new().await;
    let team = &tree.team;
    team.freeze().await;
    let mut requests = Vec::new();
    for name in ["edited", "recreated", "grown", "same"] {
        create(&tree.client, &tree.path(name)).await;
        let body =
            json!({"path": tree.path(name), "to": tree.path(&format!("a/{name}")), "reason": "x"});
        requests.push((name, team.file(&tree.endpoint("move"), &body).await));
    }
    tree.client.set_data(&tree.path("edited"), b"theirs", None).await.unwrap();
    tree.client.delete(&tree.path("recreated"), None).await.unwrap();
    create(&tree.client, &tree.path("recreated")).await;
    create(&tree.client, &tree.path("grown/child")).await;
    for (name, request) in requests {
        let is_moved = name == "same";
        team.override_freeze(&request).await;
        team.expect_end(&request, if is_moved { "done" } else { "outdated" }).await;
        assert_eq!(
            [tree.text(name).await.is_none(), tree.text(&format!("a/{name}")).await.is_some()],
            [is_moved; 2],
            "{name}"
        );
    }
    assert_eq!(team.count("select count(*) from request_payload").await, 0);

    let write = json!({"path": tree.path("a"), "text": "new", "version": 0, "reason": "x"});
    assert_eq!(
        team.requester.post(&tree.endpoint("write"), &write).await.1["kind"],
        "outside_window"
    );
    assert_eq!(team.requester.post(&tree.endpoint("write?emergency=INC-2"), &write).await.0, 200);
    assert!(
        team.count("select count(*) from audit_event a where a::text like '%INC-2%'").await > 0
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn request_removes_only_the_volumes_that_it_was_filed_for() {
    let namespace = TestEnsemble::empty_namespace(&test_cluster()).await;
    let team = Team::start("operator", |url| config(url, vec![namespace.cluster()])).await;
    let claims = namespace.claims();
    let create_claim = async || {
        let labels =
            json!({"app.kubernetes.io/name": "zookeeper", "app.kubernetes.io/instance": "zk"});
        let spec = json!({
            "accessModes": ["ReadWriteOnce"],
            "storageClassName": "none",
            "resources": {"requests": {"storage": "1Mi"}},
        });
        let claim =
            from_value(json!({"metadata": {"name": "data-zk-0", "labels": labels}, "spec": spec}))
                .unwrap();
        claims.create(&PostParams::default(), &claim).await.unwrap();
        team.server
            .wait_until("the volume is listed", async || {
                team.requester.get("/objects").await.1["items"] != json!([])
            })
            .await;
    };
    let is_kept = async || {
        claims
            .get_opt("data-zk-0")
            .await
            .unwrap()
            .is_some_and(|claim| claim.metadata.deletion_timestamp.is_none())
    };
    let url = format!("/objects/{}/remove", namespace.name());
    let body = json!({"reason": "the shop has moved"});
    create_claim().await;
    team.freeze().await;
    let stale = team.file(&url, &body).await;
    claims
        .patch(
            "data-zk-0",
            &PatchParams::default(),
            &Patch::Merge(json!({"metadata": {"finalizers": null}})),
        )
        .await
        .unwrap();
    claims.delete("data-zk-0", &DeleteParams::default()).await.unwrap();
    team.server
        .wait_until("the claim is gone", async || {
            claims.get_opt("data-zk-0").await.unwrap().is_none()
        })
        .await;
    create_claim().await;
    team.override_freeze(&stale).await;
    team.expect_end(&stale, "outdated").await;

    team.set_rules(&[(PolicyAction::Delete, Rule::NeedsApproval)]).await;
    assert_eq!(team.requester.post(&url, &body).await.1["kind"], "approval_required");
    let shell = Shell::new(&team.server.url, &team.requester.secret);
    let name = namespace.name().to_string();
    assert!(shell.run(&["objects", "list"]).await.1.contains("data-zk-0"));
    let (code, plan) = shell.run(&["objects", "remove", &name, "--dry-run"]).await;
    assert!(
        code == 0 && plan.starts_with("remove data-zk-0: planned\nneeds_approval"),
        "{code} {plan}"
    );
    let (code, hint) =
        shell.run(&["objects", "remove", &name, "--reason", "the shop has moved"]).await;
    assert_eq!(code, 8, "{hint}");
    let request = format!("/requests/{}", hint.split_whitespace().last().unwrap());
    assert!(is_kept().await);
    team.approve(&request).await;
    team.expect_end(&request, "done").await;
    assert!(!is_kept().await);
}

#[tokio::test(flavor = "multi_thread")]
async fn hiding_from_ceilings_takes_the_right_to_raise_them() {
    let ensemble = TestEnsemble::plain(&test_cluster(), 1).await;
    let team = Team::start("operator", |url| config(url, vec![ensemble.cluster()])).await;
    wait_until_healthy(&team.server.app.services, &ensemble.name()).await;
    let url = format!("/objects/{}/hide", ensemble.name());
    let body = json!({"reason": "x"});
    team.freeze().await;
    let earlier = team.file(&url, &body).await;
    let scope = Scope::Namespace("test".into(), ensemble.namespace.clone());
    let team_admin = api_client(&team.server, "admin", &scope.to_string()).await;
    team.set_policy(Policy {
        ceilings: Ceilings { ensembles: Some(1), ..Ceilings::default() },
        ..Policy::new(scope)
    })
    .await;
    for client in [&team.requester, &team_admin] {
        let (status, problem) = client.post(&format!("{url}?emergency=x"), &body).await;
        assert!(
            status == 409 && problem.to_string().contains("hidden ensemble"),
            "{status} {problem}"
        );
    }
    let name = ensemble.name().to_string();
    let shell = Shell::new(&team.server.url, &team.requester.secret);
    let (code, refusal) = shell.run(&["objects", "hide", &name, "--dry-run"]).await;
    assert!(code == 3 && refusal.contains("hidden ensemble"), "{code} {refusal}");
    team.override_freeze(&earlier).await;
    team.expect_end(&earlier, "outdated").await;

    let team = Team { requester: api_client(&team.server, "admin", "*").await, ..team };
    let request = team.file(&url, &body).await;
    team.override_freeze(&request).await;
    team.expect_end(&request, "done").await;
    let labels = ensemble.stateful_sets().get("zk").await.unwrap().metadata.labels.unwrap();
    assert_eq!(labels["menagerie.dev/zookeeper"], "false");

    team.server
        .wait_until("it is listed as hidden", async || {
            team.requester.get("/objects").await.1.to_string().contains("hidden")
        })
        .await;
    assert_eq!(
        shell.run(&["objects", "unhide", &name, "--reason", "x"]).await,
        (0, "show zk: done\n".to_owned())
    );
}

/// Covers two subjects, because both need an ensemble of their own.
#[tokio::test(flavor = "multi_thread")]
async fn backups_follow_their_schedule_and_restore_after_approval() {
    let ensemble = TestEnsemble::plain(&test_cluster(), 1).await;
    let folder = tempfile::tempdir().unwrap();
    let backup = BackupConfig {
        folder: Some(folder.path().into()),
        keep: 1,
        every_hours: u16::MAX,
        ..BackupConfig::default()
    };
    let team =
        Team::start("admin", |url| Config { backup, ..config(url, vec![ensemble.cluster()]) })
            .await;
    let services = &team.server.app.services;
    wait_until_healthy(services, &ensemble.name()).await;
    let client = connector().connect(&ensemble.client_address().await).await.unwrap();
    create(&client, "/app").await;
    let name = ensemble.name().to_string();
    let url = format!("/ensembles/{name}");
    let shell = Shell::new(&team.server.url, &team.requester.secret);
    let schedule = async |arguments: &[&str]| {
        shell.run(&[&["znodes", "schedule", &name], arguments].concat()).await
    };
    let back_up = async |kept: usize| {
        wait_until("a backup begins", 60, async || {
            team.requester.post(&format!("{url}/backups"), &json!({})).await.0 == 201
        })
        .await;
        let has_settled = async || {
            let backups = team.database.store.backups(&ensemble.name()).await.unwrap();
            backups.len() == kept && backups[0].is_complete()
        };
        wait_until("retention has run", 60, has_settled).await;
    };

    for kept in 1..=2 {
        assert_eq!(schedule(&["--keep", "3"]).await.0, 0);
        back_up(kept).await;
    }
    assert_eq!(
        team.count("select count(*) from audit_event where before_state like '%every_hours%'")
            .await,
        1,
        "a repeat changes nothing"
    );
    let (code, output) = schedule(&["--reset", "--delete-backups", "1"]).await;
    assert!(code == 5 && output.contains("removes 2 stored backups"), "{code} {output}");
    let form = [("every_hours", "720"), ("keep", "2"), ("delete_backups", "1")];
    let refused = TestServer::location(
        &team.server.post(&format!("{url}/backups/schedule"), &form[..2]).await,
    );
    let page = team.server.get(&refused).await.text().await.unwrap();
    assert!(page.contains("Remove 1 stored backup") && page.contains("value=\"720\""), "{page}");
    team.server.post(&format!("{url}/backups/schedule"), &form).await;
    back_up(2).await;
    sqlx::query("update backup set began_at = began_at - interval '2 days'")
        .execute(&team.database.pool)
        .await
        .unwrap();
    let (code, output) = schedule(&["--every-hours", "1"]).await;
    assert!(
        code == 5 && output.contains("removes 1 stored backup"),
        "a shorter interval: {code} {output}"
    );

    let file = tempfile::NamedTempFile::new().unwrap();
    fs::write(&file, format!("schedules: [{{ensemble: {name}, everyHours: 720, keep: 1}}]"))
        .unwrap();
    for (arguments, expected_code, text, keep) in [
        (&["diff"][..], 9, "1 entry differs", 2),
        (&["apply"], 3, "schedules[0].keep: this deletes 1 of the stored backups", 2),
        (&["apply", "--delete-backups"], 0, "This deletes 1 of the stored backups", 1),
        (&["apply"], 0, ": unchanged", 1),
    ] {
        let (code, output) =
            shell.run(&[arguments, &["-f", file.path().to_str().unwrap()]].concat()).await;
        assert!(code == expected_code && output.contains(text), "{arguments:?}: {code} {output}");
        assert_eq!(
            team.requester.get(&format!("{url}/backup-schedule")).await.1["keep"],
            keep,
            "{arguments:?}"
        );
    }

    // A recreated StatefulSet that has made two backups keeps both, although the default keeps one.
    sqlx::query("update backup_schedule set ensemble_uid = 'an earlier ensemble', keep = 2")
        .execute(&team.database.pool)
        .await
        .unwrap();
    let (_, interim) = team.requester.get(&format!("{url}/backup-schedule")).await;
    assert_eq!(
        [&interim["everyHours"], &interim["keep"], &interim["status"]["earlierKeep"]],
        [720, 92, 2]
    );
    assert!(schedule(&[]).await.1.contains("--use-earlier"));
    services.backups().refresh_backups().await.unwrap();
    for (page, text) in [("", "Choose a backup schedule"), ("/backups", "Use the earlier schedule")]
    {
        assert!(
            team.server.get(&format!("{url}{page}")).await.text().await.unwrap().contains(text),
            "{text}"
        );
    }
    assert!(schedule(&["--reset"]).await.1.contains("removes 2 stored backups"));
    let (_, output) = schedule(&["--use-earlier", "--delete-backups", "1"]).await;
    assert!(output.contains("every 720 h, keeping 2\nset for this ensemble"), "{output}");

    // Once the team chooses the default, its retention of one applies, but not to the two backups
    // of the earlier ensemble.
    sqlx::query("update backup set ensemble_uid = 'an earlier ensemble'")
        .execute(&team.database.pool)
        .await
        .unwrap();
    sqlx::query("update backup_schedule set ensemble_uid = 'an earlier ensemble'")
        .execute(&team.database.pool)
        .await
        .unwrap();
    assert!(schedule(&["--reset"]).await.1.contains("from the configuration file"));
    back_up(3).await;

    client.delete("/app", None).await.unwrap();
    team.set_rules(&[(PolicyAction::Restore, Rule::Forbidden)]).await;
    let refused = team
        .server
        .post(&format!("{url}/backups/restore"), &[("into", &name), ("reason", "x")])
        .await;
    assert!(
        team.server
            .get(&TestServer::location(&refused))
            .await
            .text()
            .await
            .unwrap()
            .contains("#platform")
    );
    team.set_rules(&[(PolicyAction::ZnodeWrite, Rule::Forbidden)]).await;
    let body = json!({"into": name, "substituteAcl": ["sasl:kafka:cdrwa"], "reason": "x"});
    let request = team.file(&format!("{url}/restores"), &body).await;
    let preview = team.requester.get(&format!("{request}/preview")).await.1;
    let change = &preview["change"];
    assert!(preview["plan"].is_object() && change["backupZnodes"].is_u64(), "{preview}");
    assert_eq!(change["backupOf"], json!(name));
    assert_eq!(change["substituteAcl"], body["substituteAcl"]);
    // Retention keeps one backup by now, besides the one that the request needs.
    create(&client, "/later").await;
    back_up(4).await;
    client.delete("/later", None).await.unwrap();
    assert_eq!(client.check_stat("/app").await.unwrap(), None);
    team.approve(&request).await;
    team.expect_end(&request, "done").await;
    assert_eq!(team.count("select count(*) from request_payload").await, 0);
    team.server
        .wait_until("the znode is back", async || client.get_data("/app").await.is_ok())
        .await;
}
