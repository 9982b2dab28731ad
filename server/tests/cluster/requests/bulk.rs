//! Bulk changes on ensembles of one member.

use futures::future::join_all;
use menagerie_model::{
    EnsembleName, Operation,
    access::Scope,
    actions::{create::VersionOffer, intent::Intent},
    operations::ControlRequest,
    requests::{
        Cause, ChangeRequest,
        bulk::{
            BulkChange,
            ItemState::{self, Cancelled, Failed, Outdated, Running, Succeeded, Waiting},
        },
    },
    self_service::{
        policy::{Policy, PolicyAction, Rule},
        request_state::RequestState,
    },
};
use menagerie_store::Store;
use menagerie_view::{actions::create::CreateForm, requests::permissions::RequestAction};
use serde_json::json;
use uuid::Uuid;

use crate::{
    actions::{
        configure::reported_values,
        repair::freeze,
        upgrade::{server_config, versions},
    },
    support::{
        creation::{create_from_form, form},
        ensemble::TestEnsemble,
        operations::{admin, assert_succeeded, wait_for_plan, wait_until, wait_until_healthy},
        postgres::TestDatabase,
        process::ServerProcess,
        shell::Shell,
        test_server::{TestServer, signed_in, test_cluster},
        users::{ApiClient, api_client, signed_in_user},
    },
};

async fn three_ensembles(server: &TestServer) -> Vec<TestEnsemble> {
    let cluster = test_cluster();
    let ensembles = join_all((0..3).map(|_| TestEnsemble::plain(&cluster, 1))).await;
    for ensemble in &ensembles {
        wait_until_healthy(&server.app.services, &ensemble.name()).await;
    }
    ensembles
}

struct Bulk {
    id: Uuid,
    store: Store,
}

impl Bulk {
    async fn restart(
        server: &TestServer,
        client: &ApiClient,
        store: &Store,
        ensembles: &[TestEnsemble],
    ) -> Self {
        for ensemble in ensembles {
            wait_for_plan(&server.app.services, &ensemble.name(), &Intent::RESTART).await;
        }
        let names: Vec<String> =
            ensembles.iter().map(|ensemble| ensemble.name().to_string()).collect();
        let body = json!({
            "ensembles": names,
            "action": "restart",
            "concurrency": 2,
            "reason": "new certificates",
        });
        let (status, request) = client.post("/bulk-changes", &body).await;
        assert_eq!(status, 202, "{request}");
        Self { id: request["id"].as_str().unwrap().parse().unwrap(), store: store.clone() }
    }

    async fn request(&self) -> ChangeRequest {
        self.store.find_request(self.id).await.unwrap().unwrap().request
    }

    async fn change(&self) -> BulkChange {
        self.request().await.subject.bulk().unwrap().clone()
    }

    async fn operation(&self, index: usize) -> Operation {
        self.store
            .find_operation(self.change().await.items[index].operation.as_ref().unwrap())
            .await
            .unwrap()
            .unwrap()
    }

    async fn control(&self, shell: &Shell, control: &str) {
        let (code, output) = shell.run(&["bulk", control, &self.id.to_string()]).await;
        assert_eq!(code, 0, "{control}: {output}");
    }

    /// Asserts that the progress page has this text, and exactly these buttons.
    async fn assert_page(&self, server: &TestServer, text: &str, buttons: [&str; 2]) {
        let path = format!("/requests/{}", self.id);
        let page = server.get(&path).await.text().await.unwrap();
        assert!(page.contains(text), "{text}: {page}");
        for control in ["pause", "continue", "abort"] {
            assert_eq!(
                page.contains(&format!("action=\"{path}/{control}\"")),
                buttons.contains(&control),
                "{control}: {page}"
            );
        }
    }

    async fn wait_for(&self, states: [ItemState; 3]) -> RequestState {
        let has_states = async || {
            let request = self.request().await;
            let is_reached =
                request.subject.bulk().unwrap().items.iter().map(|item| item.state).eq(states);
            assert!(is_reached || !request.is_final(), "expected {states:?}: {request:#?}");
            is_reached
        };
        wait_until(&format!("the items are {states:?}"), 120, has_states).await;
        self.request().await.state
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn approved_bulk_restart_survives_killed_replica() {
    let (server, database) = signed_in().await;
    let services = &server.app.services;
    let ensembles = three_ensembles(&server).await;
    let before = join_all(ensembles.iter().map(TestEnsemble::pod_uids)).await;
    let rules = [(PolicyAction::Restart, Rule::NeedsApproval)].into();
    services
        .self_service()
        .save_policy(
            &admin(),
            Policy { rules, ..Policy::new(Scope::Ensemble(ensembles[2].name())) },
            None,
            "",
        )
        .await
        .unwrap();
    let client = api_client(&server, "operator", "*").await;
    let bulk = Bulk::restart(&server, &client, &database.store, &ensembles).await;
    assert_eq!(bulk.wait_for([Waiting; 3]).await, RequestState::Pending);

    // The approver sees the request only with the role on every ensemble.
    let lin = signed_in_user(&server, "lin", "", "").await;
    let approver =
        services.access().context_for(lin.id.0.parse().unwrap(), None).await.unwrap().unwrap();
    let id = bulk.request().await.id;
    for ensemble in &ensembles {
        assert_eq!(services.requests().inbox_count(&approver).await.unwrap(), 0);
        assert!(services.requests().bulk_progress(&approver, &id).await.is_err());
        services
            .access()
            .bind_role(&admin(), &lin.id, "approver", &ensemble.name().to_string())
            .await
            .unwrap();
    }
    assert_eq!(services.requests().inbox_count(&approver).await.unwrap(), 1);
    services
        .requests()
        .decide_request(&approver, &id, RequestAction::Approve, "", None)
        .await
        .unwrap();
    drop(server);

    let first = ServerProcess::start(&database.url(), &test_cluster());
    wait_until("the second ensemble starts", 120, async || {
        bulk.change().await.items[1].operation.is_some()
    })
    .await;
    first.kill();
    assert_eq!(bulk.request().await.state, RequestState::Started);
    let _replicas = [(); 2].map(|()| ServerProcess::start(&database.url(), &test_cluster()));
    assert_eq!(bulk.wait_for([Succeeded; 3]).await, RequestState::Done);

    let operations: i64 = sqlx::query_scalar("select count(*) from operation")
        .fetch_one(&database.pool)
        .await
        .unwrap();
    assert_eq!(operations, 3);
    let audited = "select count(distinct namespace) from audit_event where after_state::jsonb ->> \
        'approved_by' = 'lin'";
    assert_eq!(sqlx::query_scalar::<_, i64>(audited).fetch_one(&database.pool).await.unwrap(), 3);
    let canary_end = bulk.operation(0).await.row.ended_at.unwrap();
    for (index, ensemble) in ensembles.iter().enumerate() {
        assert!(index == 0 || bulk.operation(index).await.row.requested_at >= canary_end);
        assert_ne!(ensemble.pod_uids().await, before[index]);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn command_upgrades_and_configures_ensembles_together() {
    let database = TestDatabase::new().await;
    let home = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(server_config(&database.url(), &home)).await;
    server.sign_in().await;
    let services = &server.app.services;
    let names =
        ["current", "old"].map(|name| EnsembleName::new("test", home.namespace.clone(), name));
    let forms = [form(&names[0], 1), CreateForm { version: "3.8.6".into(), ..form(&names[1], 1) }];
    for operation in
        join_all(forms.iter().map(|form| create_from_form(services, form, "StatefulSet"))).await
    {
        assert_succeeded(&operation);
    }
    let shell = Shell::new(&server.url, &api_client(&server, "admin", "*").await.secret);
    let change_both = async |change: &str| {
        for name in &names {
            wait_until_healthy(services, name).await;
            wait_for_plan(services, name, &Intent::RESTART).await;
        }
        let line =
            format!("bulk {change} {} {} --reason CHG-1 --wait --timeout 360", names[0], names[1]);
        let (code, output) = shell.run(&line.split(' ').collect::<Vec<_>>()).await;
        assert_eq!(code, 0, "{change}: {output}");
    };

    let before = home.pod_uids().await;
    change_both("upgrade --to 3.9.7").await;
    assert_eq!(versions(services, &names[1]), ["3.9.7"]);
    assert_eq!(home.pod_uids().await[0], before[0], "an ensemble that has the version is left out");

    change_both("configure --set maxClientCnxns=77").await;
    assert_eq!(reported_values(&home, "max_client_cnxns").await, [json!(77), json!(77)]);
}

#[tokio::test(flavor = "multi_thread")]
async fn pause_freeze_failure_and_new_rule_hold_ensembles_back() {
    let (server, database) = signed_in().await;
    let services = &server.app.services;
    let ensembles = three_ensembles(&server).await;
    let untouched = ensembles[1].pod_uids().await;
    let client = api_client(&server, "operator", "*").await;
    let shell = Shell::new(&server.url, &client.secret);
    let start = async || {
        let bulk = Bulk::restart(&server, &client, &database.store, &ensembles).await;
        bulk.wait_for([Running, Waiting, Waiting]).await;
        bulk
    };
    let second = Policy::new(Scope::Ensemble(ensembles[1].name()));

    // A pause holds back both, and a freeze only its own ensemble.
    let bulk = start().await;
    bulk.control(&shell, "pause").await;
    assert_eq!(client.post(&format!("/requests/{}/pause", bulk.id), &json!({})).await.0, 409);
    bulk.wait_for([Succeeded, Waiting, Waiting]).await;
    services.requests().advance_request(bulk.id).await.unwrap();
    assert_eq!(bulk.change().await.count(Waiting), 2);
    bulk.assert_page(&server, "1 of 3 done", ["continue", "abort"]).await;
    freeze(services, &ensembles[1].name()).await;
    bulk.control(&shell, "continue").await;
    bulk.wait_for([Succeeded, Waiting, Running]).await;
    assert!(matches!(
        bulk.change().await.items[1].cause,
        Some(Cause::OutsideWindow { until: Some(_) })
    ));
    let running = format!("/operations/{}", bulk.operation(2).await.row.id.0);
    bulk.assert_page(&server, &running, ["pause", "abort"]).await;
    bulk.control(&shell, "abort").await;
    assert_eq!(bulk.wait_for([Succeeded, Cancelled, Succeeded]).await, RequestState::Withdrawn);

    // A canary that doesn't succeed ends the change.
    let bulk = start().await;
    services
        .operations()
        .control_operation(&admin(), &bulk.operation(0).await.row.id, ControlRequest::Abort)
        .await
        .unwrap();
    assert_eq!(bulk.wait_for([Failed, Cancelled, Cancelled]).await, RequestState::Failed);
    assert!(bulk.change().await.is_aborted());

    // So does a rule that is saved while it runs.
    let bulk = start().await;
    let rules = [(PolicyAction::Restart, Rule::NeedsApproval)].into();
    services
        .self_service()
        .save_policy(&admin(), Policy { rules, ..second }, None, "")
        .await
        .unwrap();
    assert_eq!(bulk.wait_for([Succeeded, Outdated, Cancelled]).await, RequestState::Failed);
    assert_eq!(bulk.request().await.cause, Some(Cause::ApprovalRequired));
    assert_eq!(ensembles[1].pod_uids().await, untouched);
}

#[tokio::test(flavor = "multi_thread")]
async fn downgrade_is_refused_in_bulk_and_by_apply_without_a_confirmation() {
    let database = TestDatabase::new().await;
    let home = TestEnsemble::empty_namespace(&test_cluster()).await;
    let mut config = server_config(&database.url(), &home);
    let older = VersionOffer {
        version: "3.9.4".into(),
        image: "docker.io/local/zookeeper:3.9.4".into(),
        driver: Default::default(),
    };
    config.versions.push(older);
    let server = TestServer::start(config).await;
    server.sign_in().await;
    let (services, name) = (&server.app.services, home.name());
    assert_succeeded(&create_from_form(services, &form(&name, 1), "StatefulSet").await);
    wait_for_plan(services, &name, &Intent::RESTART).await;
    let shell = Shell::new(&server.url, &api_client(&server, "admin", "*").await.secret);
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(file.path(), format!("ensembles: [{{name: {name}, version: 3.9.4}}]")).unwrap();
    let apply = ["apply", "-f", file.path().to_str().unwrap()];

    for arguments in
        [&["bulk", "upgrade", "--to", "3.9.4", &name.to_string(), "--reason", "CHG-1"][..], &apply]
    {
        let (code, output) = shell.run(arguments).await;
        assert!(
            code != 0 && output.contains("can read newer data"),
            "{arguments:?}: {code} {output}"
        );
    }
    let (code, output) = shell.run(&[&apply[..], &["--accept-losses", "--wait"]].concat()).await;
    assert_eq!(code, 0, "{output}");
    assert_eq!(versions(services, &name), ["3.9.4"]);
}
