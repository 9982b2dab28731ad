//! Change requests from filing to their end, through REST. They ask for new ensembles, so most
//! tests run no ZooKeeper.

mod bulk;
mod notices;
mod second_person;
mod waiting;

use futures::future::join_all;
use menagerie_core::context::RequestContext;
use menagerie_model::{
    EnsembleName, Role,
    access::{AccountId, Binding},
    actions::ActionKind,
    plan::GuardFact,
    requests::{Cause, RequestId},
    self_service::{
        policy::{Policy, Rule},
        request_state::RequestState,
    },
    timestamp::DAY,
};
use menagerie_store::{AuditIntent, BeginError, BeginOptions, NewOperation};
use menagerie_view::{
    access::{account::AccountForm, token::TokenForm},
    requests::page::RequestQuery,
};
use serde_json::{Value, json};
use sqlx::Executor;

use crate::support::{
    actor,
    ensemble::TestEnsemble,
    operations::{admin, get_operation},
    postgres::TestDatabase,
    shell::Shell,
    test_server::{TestServer, config, signed_in_to, test_cluster},
    users::{ApiClient, status_and_json},
};

/// A namespace in which a new ensemble needs an approval.
struct Team {
    server: TestServer,
    database: TestDatabase,
    home: TestEnsemble,
    scope: String,
}

struct Member {
    id: AccountId,
    cx: RequestContext,
    api: ApiClient,
}

impl Team {
    async fn new() -> Self {
        let home = TestEnsemble::empty_namespace(&test_cluster()).await;
        let (server, database) = signed_in_to(home.cluster()).await;
        server
            .wait_until("the cluster is listed", async || {
                server.app.services.state.is_listed("test")
            })
            .await;
        let team = Self { server, database, scope: format!("test/{}", home.namespace), home };
        team.set_policy(Rule::NeedsApproval, &[]).await;
        team
    }

    async fn set_policy(&self, create: Rule, freezes: &[&str]) {
        let policy = Policy {
            rules: [(ActionKind::Create.into(), create)].into(),
            freezes: freezes.iter().map(|freeze| freeze.parse().unwrap()).collect(),
            ..Policy::new(self.scope.parse().unwrap())
        };
        self.server
            .app
            .services
            .self_service()
            .save_policy(&admin(), policy, None, "a test wants it")
            .await
            .unwrap();
    }

    async fn person(&self, name: &str, role: &str) -> Member {
        self.member(&admin(), name, "person", role).await
    }

    async fn member(&self, creator: &RequestContext, name: &str, kind: &str, role: &str) -> Member {
        let services = &self.server.app.services;
        let account = AccountForm {
            name: name.into(),
            kind: kind.into(),
            role: role.into(),
            scope: "*".into(),
        };
        let (id, _) = services.access().add_account(creator, &account).await.unwrap();
        let cx = services.access().context_for(id.0.parse().unwrap(), None).await.unwrap().unwrap();
        let token = TokenForm {
            name: "t".into(),
            role: role.into(),
            scope: self.scope.clone(),
            days: "9".into(),
            account: id.0.clone(),
        };
        let (_, token) = services
            .access()
            .create_token(if kind == "person" { &cx } else { creator }, &token)
            .await
            .unwrap();
        Member { id, cx, api: ApiClient::new(&self.server.url, &token.secret) }
    }

    async fn narrowed_token(&self, owner: &Member, role: Role, scope: &str) -> ApiClient {
        let name = format!("t{:08x}", rand::random::<u32>());
        let form = TokenForm {
            name,
            role: role.into_str().into(),
            scope: scope.into(),
            days: "1".into(),
            account: String::new(),
        };
        let (_, token) =
            self.server.app.services.access().create_token(&owner.cx, &form).await.unwrap();
        ApiClient::new(&self.server.url, &token.secret)
    }

    fn creation(&self, name: &str) -> Value {
        json!({
            "cluster": "test",
            "namespace": self.home.namespace,
            "name": name,
            "members": 1,
            "version": "3.9.7",
            "cpu": "20m",
            "memory": "256Mi",
            "heapMb": 96,
            "storage": "100Mi",
            "reason": "a new service",
        })
    }

    /// Adds an ensemble whose pod no node takes, so no member ever reports its clients.
    async fn unschedulable_ensemble(&self) -> EnsembleName {
        let labels =
            json!({"app.kubernetes.io/name": "zookeeper", "app.kubernetes.io/instance": "zk"});
        let container = json!({"name": "zookeeper", "image": "zookeeper:3.9.7",
            "ports": [{"containerPort": 2181}, {"containerPort": 2888}, {"containerPort": 3888}]});
        let set = json!({
            "metadata": {"name": "zk", "labels": labels},
            "spec": {
                "replicas": 1,
                "serviceName": "zk",
                "selector": {"matchLabels": labels},
                "template": {
                    "metadata": {"labels": labels},
                    "spec": {"nodeSelector": {"pool": "none"}, "containers": [container]},
                },
            },
        });
        self.home
            .stateful_sets()
            .create(&Default::default(), &serde_json::from_value(set).unwrap())
            .await
            .unwrap();
        let name = self.home.name();
        let has_pod = async || {
            !self.home.pod_uids().await.is_empty()
                && self.server.app.services.state.statuses.find(&name).is_some()
        };
        self.server.wait_until("the ensemble is discovered", has_pod).await;
        name
    }

    fn in_days(&self, days: i64) -> String {
        self.server.app.services.clock.now().plus_ms(days * DAY).rfc3339()
    }

    async fn file(&self, by: &Member, name: &str, query: &str) -> String {
        let (status, request) =
            by.api.post(&format!("/ensembles?{query}"), &self.creation(name)).await;
        assert_eq!((status, request["kind"].as_str()), (202, Some("request")), "{request}");
        request["id"].as_str().unwrap().to_owned()
    }

    async fn file_for_tomorrow(&self, by: &Member, name: &str) -> String {
        self.file(by, name, &format!("startAt={}", self.in_days(1))).await
    }

    /// Waits for a request's end, and returns its state and the kind of its cause.
    async fn outcome(&self, id: &str) -> (RequestState, &'static str) {
        let find = async || {
            self.server
                .app
                .services
                .requests()
                .find_request(&admin(), &RequestId(id.into()))
                .await
                .unwrap()
        };
        self.server.wait_until("the request is final", async || find().await.is_final()).await;
        let request = find().await;
        (request.state, request.cause.map_or("", |cause| cause.key()))
    }

    async fn count(&self, query: &'static str) -> i64 {
        sqlx::query_scalar(query).fetch_one(&self.database.pool).await.unwrap()
    }

    /// Makes the warnings of all open requests new, as if the plans had had none so far.
    async fn forget_warnings(&self) {
        let query = "update change_request set subject = jsonb_set(subject, \
            '{operation,warnings}', '[]') where ended_at is null";
        self.database.pool.execute(query).await.unwrap();
    }
}

impl Member {
    async fn decide(&self, action: &str, id: &str) -> String {
        kind_of(
            self.api.post(&format!("/requests/{id}/{action}"), &json!({"reason": "CHG-1"})).await,
        )
    }
}

/// Returns `ok`, or the kind of the problem.
fn kind_of((status, body): (u16, Value)) -> String {
    if status < 300 { "ok".into() } else { body["kind"].as_str().unwrap().into() }
}

#[tokio::test(flavor = "multi_thread")]
async fn request_is_filed_on_opt_in_and_started_once_by_two_replicas() {
    let team = Team::new().await;
    let mut config = config(&team.database.url(), vec![team.home.cluster()]);
    config.database_connections = menagerie_core::config::DEFAULT_DATABASE_CONNECTIONS;
    let replica = TestServer::start(config).await;
    let (mei, lin) = tokio::join!(team.person("mei", "operator"), team.person("lin", "approver"));
    let (status, problem) = mei.api.post("/ensembles", &team.creation("zk")).await;
    assert_eq!((status, problem["kind"].as_str()), (409, Some("approval_required")));
    assert!(problem["detail"].as_str().unwrap().contains("?request=true"));

    let id = team.file(&mei, "zk", "request=true").await;
    assert_eq!(team.file(&mei, "zk", "request=true").await, id, "a double click files one request");
    let stale = team.database.store.find_request(id.parse().unwrap()).await.unwrap().unwrap();
    let approvals = join_all((0..4).map(|_| lin.decide("approve", &id))).await;
    assert_eq!(approvals.iter().filter(|outcome| *outcome == "ok").count(), 1, "{approvals:?}");
    let replicas = [&team.server.app.services, &replica.app.services];
    for attempt in join_all(
        replicas
            .iter()
            .cycle()
            .take(12)
            .map(|services| services.requests().advance_request(stale.id)),
    )
    .await
    {
        attempt.unwrap();
    }
    assert_eq!(team.outcome(&id).await, (RequestState::Started, ""));
    assert_eq!(mei.decide("withdraw", &id).await, "wrong_request_state");

    // Under another name the ensemble isn't busy, as after the operation's end. Only the revision
    // refuses this start.
    let request = replicas[0].requests().find_request(&mei.cx, &stale.request.id).await.unwrap();
    let operation = get_operation(replicas[0], request.operation.as_ref().unwrap()).await;
    assert_eq!(operation.row.requested_by, "mei");
    let audit = AuditIntent::new(&mei.cx, request.subject.audit_action(), request.requested_at);
    let mut again = NewOperation {
        ensemble: operation.row.ensemble,
        plan: operation.plan,
        reason: request.reason,
        request_id: "again".into(),
        requested_by: request.requested_by,
        requested_at: request.requested_at,
    };
    again.ensemble.name = "other".into();
    let options = BeginOptions { request: Some(stale), ..BeginOptions::default() };
    assert!(matches!(
        team.database.store.begin_operation_with(&again, &audit, &options).await,
        Err(BeginError::RequestChanged)
    ));
    assert_eq!(team.count("select count(*) from operation").await, 1);
    assert_eq!(
        team.count("select count(*) from notice").await,
        3,
        "requested, approved and started"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn nobody_approves_through_an_account_that_they_control() {
    let team = Team::new().await;
    let (mei, lin) = tokio::join!(team.person("mei", "admin"), team.person("lin", "admin"));
    let puppet = team.member(&mei.cx, "puppet", "person", "approver").await;
    let robot = team.member(&lin.cx, "robot", "service", "admin").await;
    let id = team.file_for_tomorrow(&mei, "a").await;
    for member in [&mei, &puppet, &robot] {
        assert_eq!(member.decide("approve", &id).await, "approval_refused", "{}", member.cx.actor);
    }
    assert_ne!(lin.decide("approve?dryRun=true", &id).await, "ok", "a decision has no dry run");
    assert_eq!(mei.decide("override", &id).await, "wrong_request_state");
    assert_eq!(lin.decide("approve", &id).await, "ok");
    assert_eq!(
        lin.decide("approve", &team.file_for_tomorrow(&robot, "b").await).await,
        "approval_refused"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn start_checks_warnings_policy_and_rights_again() {
    let team = Team::new().await;
    let (mei, lin) = tokio::join!(team.person("mei", "operator"), team.person("lin", "approver"));
    let outdated_by = async |member: &Member, id: &str| {
        assert_eq!(member.decide("override", id).await, "ok");
        let (state, cause) = team.outcome(id).await;
        assert_eq!(state, RequestState::Outdated);
        cause
    };
    let approved = async |name| {
        let id = team.file_for_tomorrow(&mei, name).await;
        assert_eq!(lin.decide("approve", &id).await, "ok");
        id
    };

    let id = team.file_for_tomorrow(&mei, "warned").await;
    team.forget_warnings().await;
    assert_eq!(lin.decide("approve", &id).await, "plan_outdated");
    let preview = async || lin.api.get(&format!("/requests/{id}/preview")).await.1;
    let body = json!({"fingerprint": preview().await["fingerprint"]});
    assert_eq!(lin.api.post(&format!("/requests/{id}/approve"), &body).await.0, 200);
    assert_eq!(preview().await["newWarnings"], json!([]));
    team.forget_warnings().await;
    assert_eq!(outdated_by(&mei, &id).await, "new_warning");

    let id = approved("adopting").await;
    let adopt = r#"update change_request set subject = jsonb_insert(subject, '{operation,warnings,0}',
        '{"VolumesTakenOver": {"claims": ["data-adopting-0"], "known": true}}') where ended_at is null"#;
    team.database.pool.execute(adopt).await.unwrap();
    assert_eq!(outdated_by(&mei, &id).await, "change_differs", "the volumes are gone");

    let id = approved("banned").await;
    team.set_policy(Rule::Forbidden, &[]).await;
    assert_eq!(outdated_by(&mei, &id).await, "blocked");

    team.set_policy(Rule::Free, &[]).await;
    let id = team.file_for_tomorrow(&mei, "unapproved").await;
    team.set_policy(Rule::NeedsApproval, &[]).await;
    assert_eq!(outdated_by(&mei, &id).await, "approval_required");

    let services = &team.server.app.services;
    let ana = team.person("ana", "approver").await;
    let ids = [approved("requester").await, approved("approver").await];
    services.access().set_disabled(&admin(), &mei.id, true).await.unwrap();
    assert_eq!(outdated_by(&ana, &ids[0]).await, "requester_lost_rights");
    services.access().set_disabled(&admin(), &lin.id, true).await.unwrap();
    assert_eq!(outdated_by(&ana, &ids[1]).await, "approver_lost_rights");
    assert_eq!(team.count("select count(*) from operation").await, 0);
}

#[tokio::test(flavor = "multi_thread")]
async fn freeze_holds_requests_but_not_an_emergency() {
    let team = Team::new().await;
    let mei = team.person("mei", "operator").await;
    let lin = team.person("lin", "approver").await;
    let before_freeze = team.file_for_tomorrow(&mei, "early").await;
    team.set_policy(
        Rule::Free,
        &[&format!("{}..{}", &team.in_days(-1)[..10], &team.in_days(20)[..10])],
    )
    .await;
    assert_eq!(lin.decide("approve", &before_freeze).await, "outside_window");
    for path in ["/ensembles".to_owned(), format!("/ensembles?startAt={}", team.in_days(1))] {
        assert_eq!(
            mei.api.post(&path, &team.creation("zk")).await.1["kind"],
            "outside_window",
            "{path}"
        );
    }

    let id = team.file(&mei, "waiting", "startAt=window").await;
    team.server.app.services.requests().advance_request(id.parse().unwrap()).await.unwrap();
    let (_, request) = mei.api.get(&format!("/requests/{id}")).await;
    assert_eq!(
        (&request["state"], &request["cause"]["kind"]),
        (&json!("approved"), &json!("outside_window"))
    );
    assert!(
        request["expiresAt"].as_str().unwrap() > team.in_days(21).as_str(),
        "it outlasts the freeze"
    );
    team.database
        .pool
        .execute(
            "update change_request set expires_at = now(), due_at = now(), revision = revision + 1",
        )
        .await
        .unwrap();
    assert_eq!(team.outcome(&id).await, (RequestState::Expired, "outside_window"));

    let (status, operation) =
        mei.api.post("/ensembles?emergency=INC-7", &team.creation("zk")).await;
    assert!(status == 202 && operation["steps"].is_number(), "{operation}");
    assert_eq!(
        team.count(
            "select count(*) from audit_event where action = 'emergency_override' \
             and reason = 'INC-7'"
        )
        .await,
        1
    );
    assert_eq!(team.count("select count(*) from notice where body like '%INC-7%'").await, 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn lists_show_exactly_the_requests_that_can_be_opened() {
    let team = Team::new().await;
    let services = &team.server.app.services;
    let mei = team.person("mei", "operator").await;
    let role = json!({
        "role": "editor",
        "scope": format!("{}:/config", team.scope),
        "duration": "2h",
        "reason": "CHG-1",
    });
    let (status, role) = mei.api.post("/role-requests", &role).await;
    assert_eq!(status, 202, "{role}");
    let withdrawn = team.file_for_tomorrow(&mei, "a").await;
    assert_eq!(mei.decide("withdraw", &withdrawn).await, "ok");
    let ids =
        [team.file_for_tomorrow(&mei, "b").await, withdrawn, role["id"].as_str().unwrap().into()]
            .map(RequestId);

    let scope = &team.scope;
    for role in Role::ALL {
        for scope in [
            "*".into(),
            scope.clone(),
            format!("{scope}/a"),
            format!("{scope}:/config"),
            format!("{scope}x"),
        ] {
            let cx =
                actor::with_roles("lin", vec![Binding { role, scope: scope.parse().unwrap() }]);
            let pages: Vec<_> =
                join_all(ids.iter().map(|id| services.requests().get_request(&cx, id)))
                    .await
                    .into_iter()
                    .flatten()
                    .collect();
            let list = services
                .requests()
                .list_requests(&cx, &RequestQuery { view: "all".into(), ..RequestQuery::default() })
                .await
                .unwrap();
            assert!(
                list.rows.iter().eq(pages.iter().map(|page| &page.request)),
                "{role:?} of {scope}: {:?}",
                list.rows
            );
            assert_eq!(
                list.inbox as usize,
                pages.iter().filter(|page| !page.abilities.actions.is_empty()).count(),
                "{role:?} of {scope}"
            );
        }
    }

    let (_, first) = mei.api.get("/requests?view=mine&limit=2").await;
    let (_, rest) = mei
        .api
        .get(&format!("/requests?view=mine&limit=2&cursor={}", first["next"].as_str().unwrap()))
        .await;
    assert_eq!((&rest["items"][0]["id"], &rest["next"]), (&json!(ids[2]), &Value::Null));
    assert_eq!(mei.api.get("/requests?state=open").await.1["field"], "state");
}

#[tokio::test(flavor = "multi_thread")]
async fn retry_finds_request_whose_response_was_lost() {
    let team = Team::new().await;
    let mei = team.person("mei", "operator").await;
    let send = async || {
        let request = mei
            .api
            .request("POST", "/ensembles?request=true")
            .header("idempotency-key", "k")
            .json(&team.creation("zk"));
        status_and_json(request.send().await.unwrap()).await.1
    };
    let first = send().await;
    assert_eq!(mei.decide("withdraw", first["id"].as_str().unwrap()).await, "ok");
    let lose_response = "update idempotency_key
        set status = null, content_type = null, location = null, body = null, taken_at = taken_at - interval '5 minutes'";
    team.database.pool.execute(lose_response).await.unwrap();
    assert_eq!(send().await["id"], first["id"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn scheduled_deletion_waits_while_clients_are_uncounted() {
    let team = Team::new().await;
    let services = &team.server.app.services;
    let mei = team.person("mei", "operator").await;
    let name = team.unschedulable_ensemble().await;

    let path = format!("/ensembles/{name}/delete?startAt={}", team.in_days(1));
    let (status, request) =
        mei.api.post(&path, &json!({"volumes": true, "reason": "unused"})).await;
    assert_eq!(status, 202, "{request}");
    let id = request["id"].as_str().unwrap();
    team.database.pool.execute(r#"update change_request set start = '{"at": 0}'"#).await.unwrap();
    services.requests().advance_request(id.parse().unwrap()).await.unwrap();
    let waiting = services.requests().find_request(&mei.cx, &RequestId(id.into())).await.unwrap();
    assert_eq!(
        (waiting.state, waiting.cause),
        (RequestState::Approved, Some(Cause::Blocked { fact: Box::new(GuardFact::StateUnknown) }))
    );

    assert_eq!(mei.decide("override", id).await, "ok");
    assert_eq!(team.outcome(id).await, (RequestState::Started, ""));
}

#[tokio::test(flavor = "multi_thread")]
async fn request_approved_by_command_starts_once_its_window_is_open() {
    let team = Team::new().await;
    let services = &team.server.app.services;
    let (mei, lin) = tokio::join!(team.person("mei", "operator"), team.person("lin", "approver"));
    let name = team.unschedulable_ensemble().await;
    let set_window = async |days: &str| {
        let policy = Policy {
            rules: [(ActionKind::Delete.into(), Rule::NeedsApproval)].into(),
            windows: vec![format!("{days} 00:00-24:00").parse().unwrap()],
            ..Policy::new(team.scope.parse().unwrap())
        };
        services
            .self_service()
            .save_policy(&admin(), policy, None, "a test wants it")
            .await
            .unwrap();
    };
    let shell = Shell::new(&team.server.url, &lin.api.secret);
    let file_and_decide = async |decision: &str| {
        let path = format!("/ensembles/{name}/delete?startAt=window");
        let (status, request) =
            mei.api.post(&path, &json!({"volumes": true, "reason": "unused"})).await;
        assert_eq!(status, 202, "{request}");
        let id = request["id"].as_str().unwrap();
        let (code, output) = shell.run(&["requests", decision, id, "--reason", "CHG-1"]).await;
        assert_eq!(code, 0, "{output}");
        RequestId(id.into())
    };
    let opening =
        services.clock.now().plus_ms(2 * DAY).to_datetime().date().midnight().assume_utc();
    set_window(&opening.weekday().to_string()).await;
    let declined = file_and_decide("decline").await;
    assert_eq!(team.outcome(&declined.0).await.0, RequestState::Declined);

    let id = file_and_decide("approve").await;
    services.requests().advance_request(id.0.parse().unwrap()).await.unwrap();
    let waiting = services.requests().find_request(&mei.cx, &id).await.unwrap();
    assert_eq!(
        (waiting.state, waiting.cause),
        (RequestState::Approved, Some(Cause::OutsideWindow { until: Some(opening.into()) }))
    );

    set_window("Mon-Sun").await;
    // The next attempt would be in a minute.
    services.requests().advance_request(id.0.parse().unwrap()).await.unwrap();
    assert_eq!(team.outcome(&id.0).await, (RequestState::Started, ""));
    assert_eq!(team.count("select count(*) from operation").await, 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn narrowed_token_neither_files_nor_withdraws_role_requests() {
    let team = Team::new().await;
    let mei = team.person("mei", "operator").await;
    let body = json!({"role": "admin", "scope": team.scope, "duration": "2h", "reason": "INC-7"});
    let (_, request) = mei.api.post("/role-requests", &body).await;
    let id = request["id"].as_str().unwrap();
    for (role, scope, withdrawal, listed) in
        [(Role::Viewer, "*", "forbidden", 1), (Role::Operator, "test/elsewhere", "no_request", 0)]
    {
        let token = team.narrowed_token(&mei, role, scope).await;
        assert_eq!(token.post("/role-requests", &body).await.1["field"], "scope");
        assert_eq!(
            kind_of(token.post(&format!("/requests/{id}/withdraw"), &json!({})).await),
            withdrawal
        );
        assert_eq!(token.get("/requests").await.1["items"].as_array().unwrap().len(), listed);
    }
    assert_eq!(mei.decide("withdraw", id).await, "ok");
}
