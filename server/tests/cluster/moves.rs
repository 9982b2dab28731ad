//! Moves into an ensemble on real pods. Results are read with kazoo and Kafka.

use std::path::Path;

use menagerie_core::config::Config;
use menagerie_model::{
    EnsembleName,
    self_service::policy::{Policy, PolicyAction, Rule},
};
use menagerie_view::actions::create::CreateForm;
use serde_json::{Value, json};
use tempfile::TempDir;
use zookeeper_client::{Acls, CreateMode};

use crate::{
    backups::{dump, fill, with_backups},
    support::{
        creation::{create, create_from_form, form},
        ensemble::TestEnsemble,
        java::JavaProgram,
        kazoo::{Tree, kazoo, read_tree},
        loopback::ServerConfig,
        machines::{Machines, allow, save_address},
        members::connector,
        operations::{admin, assert_succeeded, wait_until, wait_until_healthy},
        postgres::TestDatabase,
        shell::Shell,
        test_server::{TestServer, config, test_cluster},
        users::{ApiClient, api_client, signed_in_user},
    },
};

const MACHINES: &str = "by_address/vm/zk";

/// A server, and an empty ensemble of its own.
struct Fixture {
    server: TestServer,
    admin: ApiClient,
    shell: Shell,
    target: TestEnsemble,
    config: Config,
    folder: TempDir,
    _database: TestDatabase,
}

impl Fixture {
    async fn new(change: impl FnOnce(&mut CreateForm)) -> Self {
        let database = TestDatabase::new().await;
        let target = TestEnsemble::empty_namespace(&test_cluster()).await;
        let folder = tempfile::tempdir().unwrap();
        let mut config =
            with_backups(config(&database.url(), vec![target.cluster()]), folder.path());
        config.backup.exact.ensembles.clear();
        config.backup.exact.ship_logs.clear();
        let server = TestServer::start(config.clone()).await;
        server.sign_in().await;
        let mut form = form(&target.name(), 1);
        change(&mut form);
        assert_succeeded(&create_from_form(&server.app.services, &form, "StatefulSet").await);
        wait_until_healthy(&server.app.services, &target.name()).await;
        let admin = api_client(&server, "admin", "*").await;
        Self {
            shell: Shell::new(&server.url, &admin.secret),
            server,
            admin,
            target,
            config,
            folder,
            _database: database,
        }
    }

    async fn with_machines(
        version: &str,
        change: impl FnOnce(&mut CreateForm),
    ) -> (Self, Machines) {
        let files = [("zoo.cfg".to_owned(), "4lw.commands.whitelist=*\n".to_owned())];
        let machines = Machines::spawn(1, |_| ServerConfig {
            version: version.into(),
            files: files.clone().into(),
            jvm_flags: vec!["-Xmx512m".into()],
        });
        let fixture = Self::new(change).await;
        allow(&fixture.admin, &machines.subnet()).await;
        assert_eq!(
            save_address(
                &fixture.admin,
                "zk",
                &json!({"connectString": machines.connect_string()})
            )
            .await
            .0,
            200
        );
        let serves = async || {
            fixture.admin.get(&format!("/ensembles/{MACHINES}")).await.1["health"] == "serves"
        };
        wait_until("the source serves", 60, serves).await;
        (fixture, machines)
    }

    async fn begin(&self, source: &str) -> String {
        let target = self.target.name().to_string();
        let mut arguments = vec!["move", "begin", source, "--into", &target, "--reason", "a test"];
        if source == MACHINES {
            arguments.push("--with-counters");
        }
        let (code, output) = self.shell.run(&arguments).await;
        assert_eq!(code, 0, "{output}");
        output
    }

    async fn succeed(&self, step: &str, source: &str) -> String {
        let (code, output) = self.shell.run(&["move", step, source]).await;
        assert_eq!(code, 0, "{step}: {output}");
        output
    }

    async fn assert_copy_fails(&self, expected: &str) {
        let (code, output) = self.shell.run(&["move", "copy", MACHINES]).await;
        assert!(code != 0 && output.contains(expected), "expected `{expected}`: {output}");
    }
}

async fn wait_for_stage(admin: &ApiClient, source: &str, stage: &str) -> Value {
    let read =
        async || admin.get(&format!("/ensembles/{source}/moves")).await.1["items"][0].clone();
    wait_until(&format!("the move is {stage}"), 300, async || read().await["stage"] == stage).await;
    read().await
}

/// Keeps what a copy with counters must keep.
fn portable(tree: &Tree) -> Tree {
    let persistent = tree.iter().filter(|(path, znode)| {
        !path.starts_with("/zookeeper") && znode["stat"]["ephemeralOwner"] == 0
    });
    let next = |stat: &Value| {
        (stat["cversion"].as_i64().unwrap() + stat["numChildren"].as_i64().unwrap()) / 2
    };
    persistent
        .map(|(path, znode)| {
            (path.clone(), json!([znode["data"], znode["acl"], next(&znode["stat"])]))
        })
        .collect()
}

async fn start_kafka(address: &str, folder: &Path, order: &str) -> JavaProgram {
    let chroot = format!("{address}/kafka");
    let arguments = [chroot.as_ref(), folder.as_ref(), order.as_ref()];
    JavaProgram::start(
        "end2end/tests/incidents/applications",
        "server/tests/cluster/moves/Broker.java",
        &arguments,
    )
    .await
}

#[tokio::test(flavor = "multi_thread")]
async fn kafka_goes_on_after_a_move_from_machines() {
    let (fixture, machines) = Fixture::with_machines("3.5.10", |_| {}).await;
    let (source, target) = (machines.connect_string(), fixture.target.client_address().await);
    let logs = tempfile::tempdir().unwrap();
    let mut kafka = start_kafka(&source, logs.path(), "first").await;
    let report = kafka.report().await;
    let cluster_id = report
        .strip_suffix(" topics=[first, orders] orders=[first]")
        .unwrap_or_else(|| panic!("{report}"));

    let rehearsed = fixture.begin(MACHINES).await;
    assert!(
        rehearsed.contains("waiting, method counters")
            && rehearsed.contains("on the source now: 127."),
        "{rehearsed}"
    );
    assert_eq!(kafka.run_next_part().await, "stopped");
    let before = read_tree(&source).await;
    let copied = fixture.succeed("copy", MACHINES).await;
    assert!(
        copied.contains("new connect string: zk") && copied.contains("restart with it: 127."),
        "{copied}"
    );
    assert_eq!(portable(&read_tree(&target).await), portable(&before));

    let mut kafka = start_kafka(&target, logs.path(), "second").await;
    assert_eq!(
        kafka.report().await,
        format!("{cluster_id} topics=[first, orders, second] orders=[first, second]")
    );
    assert!(fixture.succeed("show", MACHINES).await.contains("on the source now: nobody"));
    fixture.assert_copy_fails("Someone else has written to the target").await;
    assert_eq!(
        kazoo(&target, "/kafka/brokers/topics/second", &["result = bool(zk.exists(root))"]).await,
        true
    );
    assert!(fixture.succeed("finish", MACHINES).await.contains("done"));
    assert_eq!(read_tree(&source).await, before);
}

#[tokio::test(flavor = "multi_thread")]
async fn writer_on_the_source_fails_the_copy_and_the_next_one_catches_up() {
    let (fixture, machines) = Fixture::with_machines("3.9.7", |_| {}).await;
    let (source, target) = (machines.connect_string(), fixture.target.client_address().await);
    let lines = [
        "zk.create('/app/订单 a', b'\\x00\\xff', makepath=True); zk.create('/app/null', None); \
         zk.create('/app/large', b'x' * 1000000)",
        "zk.create('/app/old/deep', makepath=True); zk.create('/app-2'); \
         zk.create('/app/replaced')",
        "for i in range(40): zk.delete(zk.create('/app/queue/item-', sequence=True, \
         makepath=True))",
    ];
    kazoo(&source, "/", &lines).await;
    let writer = connector().connect(&source).await.unwrap();
    writer
        .create("/app/alive", b"", &CreateMode::Ephemeral.with_acls(Acls::anyone_all()))
        .await
        .unwrap();
    let writer = tokio::spawn(async move {
        while writer.set_data("/app-2", b"busy", None).await.is_ok() {
            tokio::time::sleep(std::time::Duration::from_millis(2)).await;
        }
    });
    fixture.begin(MACHINES).await;
    fixture.assert_copy_fails("/app-2 was written during the copy").await;
    writer.abort();

    let lines = [
        "zk.delete('/app/old', recursive=True); zk.set('/app/null', b''); \
         zk.create('/app/queue/item-', b'new', sequence=True)",
        "zk.delete('/app/replaced'); zk.create('/app/replaced', acl=[make_acl('world', 'anyone', \
         read=True)])",
        "zk.set_acls('/app-2', [make_acl('world', 'anyone', read=True), make_digest_acl('ann', \
         'secret', all=True)])",
    ];
    kazoo(&source, "/", &lines).await;
    // Without the right to change an ACL, its digests are hidden.
    fixture.assert_copy_fails("/app-2").await;
    let credential = json!({
        "kind": "digest",
        "name": "ann",
        "password": "secret",
        "usedFor": "admin",
        "scope": MACHINES,
    });
    let (status, body) = fixture.admin.post("/credentials", &credential).await;
    assert!(status < 300, "{body}");
    fixture.succeed("copy", MACHINES).await;
    assert_eq!(portable(&read_tree(&target).await), portable(&read_tree(&source).await));

    // Neither a client of the target nor its deletion is overwritten, and the copy stays valid.
    let client = connector().connect(&target).await.unwrap();
    fixture.assert_copy_fails("The target has clients").await;
    client.delete("/app/null", None).await.unwrap();
    drop(client);
    fixture.assert_copy_fails("Someone else has written").await;
    assert!(fixture.succeed("show", MACHINES).await.contains("switching"));
    let next = ["zk.add_auth('digest', 'ann:secret'); zk.set('/app-2', b'mine'); result = \
        zk.create('/app/queue/item-', sequence=True)"];
    assert_eq!(kazoo(&target, "/", &next).await, "/app/queue/item-0000000041");
}

#[tokio::test(flavor = "multi_thread")]
async fn own_ensemble_accepts_the_digest_of_a_password_outside_ascii() {
    let fixture = Fixture::new(|_| {}).await;
    let lines = [
        "zk.create('/closed', b'secret', acl=[make_digest_acl('ann', 'pä ss:1', all=True)])",
        "zk.add_auth('digest', 'ann:pä ss:1'); result = zk.get('/closed')[0].decode()",
    ];
    assert_eq!(kazoo(&fixture.target.client_address().await, "/", &lines).await, "secret");
}

#[tokio::test(flavor = "multi_thread")]
async fn page_moves_exactly_where_the_files_can_be_read() {
    let fixture = Fixture::new(|_| {}).await;
    let (server, services) = (&fixture.server, &fixture.server.app.services);
    // Read before the source exists, which adds a second client Service to the namespace.
    let (target, target_address) = (fixture.target.name(), fixture.target.client_address().await);
    let source = EnsembleName { name: "old".into(), ..target.clone() };
    assert_succeeded(&create(services, &source, 1).await);
    wait_until_healthy(services, &source).await;
    let address = format!(
        "{}:2181",
        services.lookup().status_of(&source).unwrap().members[0]
            .facts
            .as_ref()
            .unwrap()
            .ip
            .as_ref()
            .unwrap()
    );
    fill(&address).await;

    let page = format!("/ensembles/{source}/move");
    let plan = format!("{page}?into={target}");
    let is_exact =
        async || server.get(&plan).await.text().await.unwrap().contains("The copy is exact.");
    wait_until("the source's files are known", 60, is_exact).await;
    assert_eq!(TestServer::location(&server.post(&plan, &[("reason", "a test")]).await), page);
    let rehearsed = wait_for_stage(&fixture.admin, &source.to_string(), "waiting").await;
    assert!(
        rehearsed["failure"].is_null() && rehearsed["rehearsal"]["durationMs"].as_u64() > Some(0),
        "{rehearsed}"
    );

    kazoo(&address, "/", &["zk.set('/app', b'after the rehearsal'); zk.create('/dropped')"]).await;
    wait_until_healthy(services, &target).await;
    assert_eq!(TestServer::location(&server.post(&format!("{page}/copy"), &[]).await), page);
    let read = async || {
        fixture.admin.get(&format!("/ensembles/{source}/moves")).await.1["items"][0].clone()
    };
    wait_until("the copy ends", 300, async || read().await["stage"] != "copying").await;
    let copied = read().await;
    assert_eq!(copied["stage"], "switching", "{copied}");
    assert_eq!(dump(&target_address).await, dump(&address).await);
    assert!(
        server
            .get(&page)
            .await
            .text()
            .await
            .unwrap()
            .contains(copied["connectString"].as_str().unwrap())
    );

    kazoo(&target_address, "/", &["zk.delete('/dropped')"]).await;
    let (code, output) = fixture.shell.run(&["move", "copy", &source.to_string()]).await;
    assert!(code != 0 && output.contains("Someone else has written"), "{output}");
    assert!(fixture.succeed("finish", &source.to_string()).await.contains("done"));
}

#[tokio::test(flavor = "multi_thread")]
async fn exact_move_keeps_a_clients_write_and_aborts_its_restore_when_cancelled() {
    let fixture = Fixture::new(|_| {}).await;
    let services = &fixture.server.app.services;
    let (target, target_address) = (fixture.target.name(), fixture.target.client_address().await);
    let source = EnsembleName { name: "old".into(), ..target.clone() };
    assert_succeeded(&create(services, &source, 1).await);
    wait_until_healthy(services, &source).await;
    let status = services.lookup().status_of(&source).unwrap();
    let address =
        format!("{}:2181", status.members[0].facts.as_ref().unwrap().ip.as_ref().unwrap());
    kazoo(&address, "/", &["zk.create('/app', b'first')"]).await;
    let moves = format!("/ensembles/{source}/moves");
    let body = json!({"into": target.to_string()});
    let is_exact =
        async || fixture.admin.post(&format!("{moves}/check"), &body).await.1["method"] == "exact";
    wait_until("the source's files are known", 60, is_exact).await;
    fixture.begin(&source.to_string()).await;
    wait_until_healthy(services, &target).await;

    // A replica that dies during a copy leaves no mark of the target.
    let mut stored = services.store.find_move(&status.uid).await.unwrap().unwrap();
    stored.target_mark = None;
    assert!(services.store.save_move(&stored).await.unwrap());
    kazoo(&target_address, "/", &["zk.create('/theirs')"]).await;
    let (code, output) = fixture.shell.run(&["move", "copy", &source.to_string()]).await;
    assert!(code != 0 && output.contains("/theirs"), "{output}");
    kazoo(&target_address, "/", &["zk.delete('/theirs')"]).await;

    kazoo(&address, "/", &["zk.set('/app', b'second')"]).await;
    assert_eq!(fixture.admin.post(&format!("{moves}/copy"), &json!({})).await.0, 200);
    let read = async || fixture.admin.get(&moves).await.1["items"][0].take();
    wait_until("the restore starts", 120, async || read().await["operation"].is_string()).await;
    let (_, cancelled) = fixture.admin.post(&format!("{moves}/cancel"), &json!({})).await;
    let restore = menagerie_model::OperationId(cancelled["operation"].as_str().unwrap().into());
    let ended = crate::support::operations::wait_for_end(services, &restore, 180).await;
    assert_eq!(ended.row.state, menagerie_model::operations::OperationState::Aborted);
    wait_until_healthy(services, &target).await;
    assert_eq!(
        kazoo(&target_address, "/", &["result = zk.get('/app')[0].decode()"]).await,
        "first"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn applied_move_needs_both_roles_an_empty_target_and_its_approval() {
    let (fixture, machines) = Fixture::with_machines("3.8.6", |_| {}).await;
    let target = fixture.target.name();
    let address = fixture.target.client_address().await;
    kazoo(&machines.connect_string(), "/app", &["zk.create(root, b'precious')"]).await;
    let moves = format!("/ensembles/{MACHINES}/moves");
    let body = json!({"into": target.to_string(), "withCounters": true, "reason": "a test"});
    for scope in [MACHINES.to_owned(), target.to_string()] {
        assert_eq!(
            api_client(&fixture.server, "admin", &scope).await.post(&moves, &body).await.0,
            404,
            "{scope}"
        );
    }
    kazoo(&address, "/theirs", &["zk.create(root)"]).await;
    assert_eq!(
        fixture.admin.post(&moves, &body).await.1["title"],
        "The target already has znodes."
    );
    kazoo(&address, "/theirs", &["zk.delete(root)"]).await;

    let policies = fixture.server.app.services.self_service();
    let policy = |rule| Policy {
        rules: [(PolicyAction::Restore, rule)].into(),
        ..Policy::new(target.to_string().parse().unwrap())
    };
    policies.save_policy(&admin(), policy(Rule::NeedsApproval), None, "").await.unwrap();
    assert_eq!(fixture.admin.post(&moves, &body).await.1["kind"], "approval_required");
    let file = fixture.folder.path().join("move.yaml");
    std::fs::write(
        &file,
        format!("moves:\n  - ensemble: {MACHINES}\n    into: {target}\n    withCounters: true\n"),
    )
    .unwrap();
    let apply = ["apply", "-f", file.to_str().unwrap(), "--reason", "a test"];
    let (_, output) = fixture.shell.run(&apply).await;
    assert!(output.contains("wait as requests"), "{output}");
    let request = fixture.admin.get("/requests?view=open").await.1["items"][0]["id"].take();
    let preview = format!("/requests/{}/preview", request.as_str().unwrap());
    let plan = fixture.admin.get(&preview).await.1["plan"].to_string();
    assert!(plan.contains(MACHINES) && plan.contains("The copy keeps counters"), "{plan}");
    let approver = signed_in_user(&fixture.server, "mei", "approver", &target.to_string()).await;
    approver.post(&format!("/requests/{}/approve", request.as_str().unwrap()), &[]).await;
    wait_for_stage(&fixture.admin, MACHINES, "waiting").await;
    assert_eq!(kazoo(&address, "/app", &["result = zk.get(root)[0].decode()"]).await, "precious");
    let (code, output) = fixture.shell.run(&apply).await;
    assert!(code == 0 && output.contains("unchanged"), "{output}");

    policies.save_policy(&admin(), policy(Rule::Forbidden), None, "").await.unwrap();
    fixture.assert_copy_fails("policy").await;
    assert!(fixture.succeed("cancel", MACHINES).await.contains("cancelled"));
    let audit = fixture.admin.get("/audit").await.1.to_string();
    assert!(audit.contains("move_ensemble") && audit.contains("control_move"), "{audit}");
}

#[tokio::test(flavor = "multi_thread")]
async fn move_needs_room_passes_a_freeze_as_an_emergency_and_ends_with_its_source() {
    let (fixture, machines) = Fixture::with_machines("3.9.7", |_| {}).await;
    let (source, target) = (machines.connect_string(), fixture.target.name());
    let moves = format!("/ensembles/{MACHINES}/moves");
    let body = json!({"into": target.to_string(), "withCounters": true, "reason": "a test"});
    let has_size = async |is_large: bool| {
        let checks = fixture.admin.post(&format!("{moves}/check"), &body).await.1["checks"].take();
        checks.as_array().is_some_and(|checks| {
            checks.iter().any(|check| check["outcome"] == "blocks") == is_large
        })
    };
    kazoo(
        &source,
        "/large",
        &["for i in range(60): zk.create('%s/%d' % (root, i), b'x' * 1000000, makepath=True)"],
    )
    .await;
    wait_until("the target is too small", 90, async || has_size(true).await).await;
    assert_eq!(
        fixture.admin.post(&moves, &body).await.1["title"],
        "The target is too small for the source's tree."
    );
    kazoo(&source, "/large", &["zk.delete(root, recursive=True)"]).await;
    wait_until("the target has room", 90, async || has_size(false).await).await;

    let frozen = Policy {
        freezes: vec!["2000-01-01..2999-01-01".parse().unwrap()],
        ..Policy::new(target.to_string().parse().unwrap())
    };
    fixture
        .server
        .app
        .services
        .self_service()
        .save_policy(&admin(), frozen, None, "")
        .await
        .unwrap();
    assert_eq!(fixture.admin.post(&moves, &body).await.0, 409);
    let emergency = format!("{moves}?emergency=INC-7");
    assert_eq!(fixture.admin.post(&emergency, &body).await.0, 201);
    wait_for_stage(&fixture.admin, MACHINES, "waiting").await;
    assert!(fixture.succeed("copy", MACHINES).await.contains("switching"));

    assert_eq!(
        fixture.admin.post(&emergency, &body).await.1["title"],
        "One of these ensembles is part of another move."
    );
    assert_eq!(
        fixture.admin.request("DELETE", "/addresses/vm/zk").send().await.unwrap().status(),
        204
    );
    assert_eq!(save_address(&fixture.admin, "zk", &json!({"connectString": source})).await.0, 200);
    wait_until("the target is free again", 60, async || {
        fixture.admin.post(&emergency, &body).await.0 == 201
    })
    .await;
}

/// Prints the length of the stop.
#[tokio::test(flavor = "multi_thread")]
async fn another_replica_resumes_the_move_of_200_000_znodes() {
    let larger = |form: &mut CreateForm| {
        (form.heap_mb, form.memory, form.storage) = ("384".into(), "640Mi".into(), "1Gi".into())
    };
    let (fixture, machines) = Fixture::with_machines("3.9.7", larger).await;
    let lines = [
        "for parent in range(200):",
        "    batch = zk.transaction(); batch.create('/p%d' % parent)",
        "    for child in range(999): batch.create('/p%d/c%d' % (parent, child), b'x' * 100)",
        "    batch.commit()",
    ];
    kazoo(&machines.connect_string(), "/", &lines).await;
    let moves = format!("/ensembles/{MACHINES}/moves");
    let (status, begun) = fixture
        .admin
        .post(
            &moves,
            &json!({
                "into": fixture.target.name().to_string(),
                "withCounters": true,
                "reason": "a test",
            }),
        )
        .await;
    assert_eq!(status, 201, "{begun}");
    wait_until("the copy is under way", 120, async || {
        fixture.admin.get(&moves).await.1["items"][0]["progress"].as_u64() > Some(5_000)
    })
    .await;
    drop(fixture.server);

    let server = TestServer::start(fixture.config).await;
    let admin = fixture.admin.with_url(&server.url);
    let rehearsed = wait_for_stage(&admin, MACHINES, "waiting").await;
    assert_eq!(
        (&rehearsed["failure"], &rehearsed["rehearsal"]["znodes"]),
        (&Value::Null, &json!(200_000)),
        "{rehearsed}"
    );
    assert_eq!(admin.post(&format!("{moves}/copy"), &json!({})).await.0, 200);
    let copied = wait_for_stage(&admin, MACHINES, "switching").await;
    println!(
        "rehearsed {} ms, took {} ms",
        copied["rehearsal"]["durationMs"], copied["copy"]["durationMs"]
    );
    let count =
        ["result = sum(zk.exists('/p%d' % parent).numChildren + 1 for parent in range(200))"];
    assert_eq!(kazoo(&fixture.target.client_address().await, "/", &count).await, 200_000);
}
