//! Checks that an intent takes the same roles when it is planned, when it is filed, and when its
//! request starts.

mod cases;

use std::collections::BTreeSet;

use menagerie_model::{
    EnsembleName,
    access::{AccountId, BindingId},
    actions::ActionKind,
    requests::{Cause, ChangeRequest, RequestId, StartTime, Subject},
    self_service::request_state::RequestState,
    timestamp::DAY,
};
use menagerie_store::{NewRequest, Principal, StoredRequest};
use menagerie_view::access::{temporary::RoleForm, token::TokenForm};
use serde_json::json;
use uuid::Uuid;

use self::cases::{Case, Level, cases, merge};
use crate::support::{
    members::Members,
    operations::{admin, wait_until_healthy},
    test_server::{TestServer, signed_in_to},
    users::{ApiClient, signed_in_user},
};

/// The fields of every action's body, which are no part of its intent.
const COMMON_FIELDS: [&str; 2] = ["plan", "reason"];

/// Returns the path below `/api/v1`.
fn endpoint(action: ActionKind, ensemble: &str) -> String {
    if action == ActionKind::Create {
        "/ensembles".into()
    } else {
        format!("/ensembles/{ensemble}/{}", action.descriptor().segment)
    }
}

#[test]
fn every_parameter_of_every_action_has_a_case() {
    let document = json!(menagerie_api::document());
    let cases = cases("orders");
    for action in ActionKind::ON_MEMBERS {
        let operation = &document["paths"]
            [format!("/api/v1{}", endpoint(action, "{cluster}/{namespace}/{name}"))]["post"];
        let reference = operation["requestBody"]["content"]["application/json"]["schema"]["$ref"]
            .as_str()
            .unwrap();
        let schema = document.pointer(reference.trim_start_matches('#')).unwrap();
        let documented: BTreeSet<&str> =
            schema["properties"].as_object().unwrap().keys().map(String::as_str).collect();
        let bodies = cases
            .iter()
            .filter(|case| case.intent.action() == action)
            .map(|case| case.body.as_object().unwrap());
        let covered: BTreeSet<&str> =
            bodies.flat_map(|body| body.keys()).map(String::as_str).chain(COMMON_FIELDS).collect();
        assert_eq!(covered, documented, "{action:?}");
    }
}

/// An account that views everything, with a token that adds no limit.
struct Requester<'a> {
    server: &'a TestServer,
    ensemble: EnsembleName,
    account: AccountId,
    api: ApiClient,
}

impl<'a> Requester<'a> {
    async fn new(server: &'a TestServer, ensemble: EnsembleName) -> Self {
        let account = signed_in_user(server, "mei", "viewer", "*").await.id;
        let form = TokenForm {
            name: "t".into(),
            role: "admin".into(),
            scope: "*".into(),
            days: "1".into(),
            account: account.0.clone(),
        };
        let (_, token) = server.app.services.access().create_token(&admin(), &form).await.unwrap();
        Self { server, ensemble, account, api: ApiClient::new(&server.url, &token.secret) }
    }

    async fn bind(&self, level: Level) -> BindingId {
        let namespace = format!("test/{}", self.ensemble.namespace);
        let (role, scope, duration) = match level {
            Level::Viewer => ("viewer", namespace, ""),
            Level::Operator => ("operator", namespace, ""),
            Level::TemporaryAdmin => ("admin", namespace, "1h"),
            Level::Admin => ("admin", namespace, ""),
            Level::AdminOfCluster => ("admin", "test".into(), ""),
        };
        let form = RoleForm { role: role.into(), scope, duration: duration.into() };
        self.server
            .app
            .services
            .access()
            .add_binding(&admin(), &self.account, &form)
            .await
            .unwrap()
            .id
    }

    async fn unbind(&self, binding: &BindingId) {
        self.server.app.services.access().unbind_role(&admin(), binding).await.unwrap();
    }

    async fn is_refused(&self, case: &Case, query: &str) -> bool {
        let url = format!("{}?{query}", endpoint(case.intent.action(), &self.ensemble.to_string()));
        let (status, response) =
            self.api.post(&url, &merge(case.body.clone(), json!({"reason": "x"}))).await;
        assert!(
            ![400, 401, 404].contains(&status) && status < 500,
            "{url} {}: {response}",
            case.body
        );
        status == 403
    }

    /// Stores an approved request, because most changes are blocked on this ensemble and can't be
    /// filed through REST.
    ///
    /// It is for another UID, so it ends instead of starting. It isn't due, so only the test
    /// advances it.
    async fn file(&self, case: &Case) -> Uuid {
        let services = &self.server.app.services;
        let name = case.body["name"].as_str().unwrap_or(&self.ensemble.name);
        let ensemble = EnsembleName { name: name.into(), ..self.ensemble.clone() };
        let subject = Subject::Operation {
            ensemble,
            uid: "other".into(),
            intent: case.intent.clone(),
            warnings: Vec::new(),
        };
        let id = Uuid::now_v7();
        let now = services.clock.now();
        let request = ChangeRequest {
            id: RequestId(id.to_string()),
            scope: subject.scope(),
            subject,
            state: RequestState::Approved,
            reason: "x".into(),
            requested_by: "mei".into(),
            requested_at: now,
            start: StartTime::Now,
            expires_at: now.plus_ms(DAY),
            approval: None,
            emergency: None,
            closure: None,
            cause: None,
            operation: None,
            ended_at: None,
        };
        let requester = Principal { account: self.account.0.parse().unwrap(), token: None };
        let due_at = Some(request.expires_at);
        let stored = StoredRequest {
            id,
            revision: 0,
            request,
            requester,
            controllers: vec![requester.account],
            approver: None,
            due_at,
        };
        services
            .store
            .file_request(
                &NewRequest { stored: &stored, request_id: "test", payload: None },
                None,
                &[],
            )
            .await
            .unwrap()
    }

    async fn ends_for_lost_rights(&self, id: Uuid) -> bool {
        let services = &self.server.app.services;
        services.requests().advance_request(id).await.unwrap();
        let request = services.store.find_request(id).await.unwrap().unwrap().request;
        assert_eq!(request.state, RequestState::Outdated, "{request:?}");
        request.cause == Some(Cause::RequesterLostRights)
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn every_intent_takes_the_same_roles_at_planning_filing_and_start() {
    let members = Members::start("intents", 1, "3.9.7").await;
    let (server, _database) = signed_in_to(members.cluster()).await;
    let requester =
        Requester::new(&server, EnsembleName::new("test", members.namespace.clone(), "zk")).await;
    wait_until_healthy(&server.app.services, &requester.ensemble).await;
    let tomorrow = format!("startAt={}", server.app.services.clock.now().plus_ms(DAY).rfc3339());
    let cases = cases(&members.namespace);

    let mut mismatches = Vec::new();
    for level in
        [Level::Viewer, Level::Operator, Level::TemporaryAdmin, Level::Admin, Level::AdminOfCluster]
    {
        let at_filing = requester.bind(Level::AdminOfCluster).await;
        let mut requests = Vec::new();
        for case in &cases {
            requests.push(requester.file(case).await);
        }
        requester.unbind(&at_filing).await;
        let binding = requester.bind(level).await;
        for (case, request) in cases.iter().zip(requests) {
            let refusals = [
                requester.is_refused(case, "dryRun=true").await,
                requester.is_refused(case, &tomorrow).await,
                requester.ends_for_lost_rights(request).await,
            ];
            if refusals != [level < case.needs; 3] {
                mismatches.push(format!(
                    "{level:?}, {:?} {}: refused at each stage: {refusals:?}",
                    case.intent.action(),
                    case.body
                ));
            }
        }
        requester.unbind(&binding).await;
    }
    assert!(mismatches.is_empty(), "{}", mismatches.join("\n"));
    members.remove().await;
}
