//! Calls every route of a request in each of its states, and under each policy while it is open.
//!
//! `{r}` is a restart and `{b}` a bulk change, both scheduled for tomorrow.

use menagerie_model::{
    IntoEnumIterator, Role,
    self_service::{
        policy::{PolicyAction, Rule},
        request_state::RequestState::{self, Approved, Pending, Started},
    },
};
use sqlx::Executor;

use super::{
    Dependency,
    fixture::{Caller, Fixture},
    walk::normalize_route,
};
use crate::support::members::Members;

const REST: &str = "/api/v1";
const DETAILS: [&str; 4] = [
    "/api/v1/requests/{r}",
    "/api/v1/requests/{r}/preview",
    "/requests/{r}",
    "/ui/get_request?id={r}",
];
const REST_LIST: [&str; 1] = ["/api/v1/requests"];
const LISTS: [&str; 5] = [
    "/requests?view=all",
    "/ui/list_requests?query[view]=all",
    "/changes",
    "/ensembles/{e}/changes",
    "/ui/list_changes",
];
const OPEN_LISTS: [&str; 2] =
    ["/teams/home?scope=test/{ns}", "/ui/get_team?query[scope]=test/{ns}"];
const DECISIONS: [&str; 4] = ["approve", "decline", "withdraw", "override"];
const BULK_CONTROLS: [&str; 3] = ["pause", "continue", "abort"];

/// The rule, whether there is a freeze, and the outcome for a caller whom nothing but the policy
/// could stop.
const POLICIES: [(Rule, bool, &str); 4] = [
    (Rule::Free, false, "ok"),
    (Rule::NeedsApproval, false, "ok"),
    (Rule::NeedsApproval, true, "outside_window"),
    (Rule::Forbidden, false, "banned"),
];

pub(super) fn called_routes() -> Vec<(String, Dependency)> {
    let reads = DETAILS
        .into_iter()
        .chain(REST_LIST)
        .chain(LISTS)
        .chain(OPEN_LISTS)
        .map(|url| normalize_route("GET", url));
    let actions = DECISIONS
        .into_iter()
        .chain(BULK_CONTROLS)
        .flat_map(action_urls)
        .map(|url| normalize_route("POST", &url));
    reads.chain(actions).map(|route| (route, Dependency::RequestState)).collect()
}

/// Returns the URLs of the REST operation and of the form.
fn action_urls(action: &str) -> [String; 2] {
    let id = if BULK_CONTROLS.contains(&action) { "{b}" } else { "{r}" };
    [REST, ""].map(|prefix| format!("{prefix}/requests/{id}/{action}"))
}

/// Both requests in one state, under one policy.
struct Case<'a> {
    fixture: &'a Fixture,
    requester: &'a Caller,
    state: RequestState,
    under_policy: &'static str,
    label: String,
}

impl Case<'_> {
    /// Returns every caller for REST. Pages and bulk controls get one of each kind, and the walk
    /// calls them with the other roles.
    fn callers(&self, url: &str) -> Vec<&Caller> {
        let fixture = self.fixture;
        if url.starts_with(REST) && !url.contains("{b}") {
            return fixture.callers.iter().chain([self.requester]).collect();
        }
        vec![
            self.requester,
            fixture.inside(Role::Approver),
            fixture.inside(Role::Viewer),
            fixture.outside(Role::Admin),
        ]
    }

    fn expected(&self, action: &str, caller: &Caller) -> &'static str {
        let is_requester = caller.account == self.requester.account;
        let may_approve = matches!(caller.role, Some(Role::Admin | Role::Approver));
        let may_restart = matches!(caller.role, Some(Role::Admin | Role::Operator));
        let is_permitted = match action {
            "withdraw" => is_requester,
            "override" => is_requester || may_approve,
            "pause" | "abort" => may_restart || may_approve,
            "continue" => may_restart,
            _ => may_approve,
        };
        match (action, self.state) {
            _ if !caller.is_inside => "hidden",
            ("withdraw", _) if !is_permitted => "not_requester",
            _ if !is_permitted => "forbidden",
            ("approve", Pending) => self.under_policy,
            ("decline" | "withdraw", Pending | Approved)
            | ("override", Approved)
            | ("pause" | "abort", Started) => "ok",
            // The bulk change isn't paused.
            ("continue", Started) => "not_now",
            _ => "wrong_request_state",
        }
    }

    /// Restores both requests as they were filed, but in this case's state.
    async fn reset(&self) {
        let query = "update change_request r
            set state = $1, ended_at = case when not $2 then now() end, approver = null, approver_token = null, approval = null,
                emergency = null, closure = null, cause = null, subject = filed.subject, expires_at = filed.expires_at, due_at = filed.due_at
            from filed where filed.id = r.id";
        sqlx::query(query)
            .bind(self.state.into_str())
            .bind(self.state.is_open())
            .execute(&self.fixture.database.pool)
            .await
            .unwrap();
    }

    async fn count_changed(&self) -> i64 {
        let query = "select count(*) from change_request r join filed using (id)
            where r.state <> $1 or r.subject <> filed.subject or num_nonnulls(r.approval, r.emergency, r.closure) > 0";
        sqlx::query_scalar(query)
            .bind(self.state.into_str())
            .fetch_one(&self.fixture.database.pool)
            .await
            .unwrap()
    }

    async fn check_details(&self) {
        for url in DETAILS {
            for caller in self.callers(url) {
                let answer = self.fixture.send(caller, "GET", url, "").await;
                let lacks_state = answer.status == 200
                    && !url.ends_with("/preview")
                    && !answer.has_field("state", self.state.into_str());
                let actual = if lacks_state { "another state" } else { answer.outcome.as_str() };
                self.fixture.check(
                    &self.label,
                    &answer,
                    actual,
                    if caller.is_inside { "ok" } else { "hidden" },
                );
            }
        }
    }

    async fn check_lists(&self, urls: &[&str], is_listed: bool) {
        let id = self.fixture.fill("{r}");
        for url in urls {
            for caller in self.callers(url) {
                let answer = self.fixture.send(caller, "GET", url, "").await;
                let actual = match answer.outcome.as_str() {
                    _ if answer.text.contains(&id) => "listed",
                    "ok" => "not listed",
                    "hidden" if !caller.is_inside => "not listed",
                    problem => problem,
                };
                self.fixture.check(
                    &self.label,
                    &answer,
                    actual,
                    if is_listed && caller.is_inside { "listed" } else { "not listed" },
                );
            }
        }
    }

    async fn check_actions(&self, actions: &[&str]) {
        for action in actions {
            for (url, body) in
                action_urls(action).into_iter().zip([r#"{"reason":"x"}"#, "reason=x"])
            {
                for caller in self.callers(&url) {
                    let expected = self.expected(action, caller);
                    if expected == "ok" && ["decline", "override"].contains(action) {
                        self.check_action(caller, &url, &body.replace('x', ""), "invalid").await;
                    }
                    self.check_action(caller, &url, body, expected).await;
                }
            }
        }
    }

    async fn check_action(&self, caller: &Caller, url: &str, body: &str, expected: &str) {
        let answer = self.fixture.send(caller, "POST", url, body).await;
        let changed = self.count_changed().await;
        let actual = format!("{}, {changed} changed", answer.outcome);
        self.fixture.check(
            &self.label,
            &answer,
            &actual,
            &format!("{expected}, {} changed", u8::from(expected == "ok")),
        );
        if changed > 0 {
            self.reset().await;
        }
    }
}

async fn check_filing(fixture: &Fixture, under_policy: &str) {
    let body = r#"{"cluster":"test","namespace":"{ns}","name":"new","members":1,"version":"3.9.7","reason":"x"}"#;
    for caller in &fixture.callers {
        let may_create =
            caller.is_inside && matches!(caller.role, Some(Role::Admin | Role::Operator));
        let answer =
            fixture.send(caller, "POST", "/api/v1/ensembles?startAt={tomorrow}:00Z", body).await;
        fixture.check(
            "filing",
            &answer,
            &answer.outcome,
            if may_create { under_policy } else { "forbidden" },
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn every_role_scope_policy_and_state_gets_expected_outcome() {
    let members = Members::start("requests", 1, "3.9.7").await;
    let mut fixture = Fixture::start(members.cluster(), |config| config).await;
    let requester = fixture.add_caller("requester", Some(Role::Operator), true).await;
    let account = requester.account.clone();
    let requester = fixture.with_token(requester, &account).await;
    let restart = fixture.schedule(&requester, "/ensembles/{e}/restart", r#"{"reason":"x"}"#).await;
    let bulk = fixture
        .schedule(
            &requester,
            "/bulk-changes",
            r#"{"ensembles":["{e}"],"action":"restart","reason":"x"}"#,
        )
        .await;
    fixture.placeholders.extend([("{r}", restart), ("{b}", bulk)]);
    fixture
        .database
        .pool
        .execute("create table filed as select * from change_request")
        .await
        .unwrap();

    for (rule, is_frozen, under_policy) in POLICIES {
        fixture
            .set_policy(
                fixture.scope(true),
                &[PolicyAction::Restart, PolicyAction::Create],
                rule,
                is_frozen,
            )
            .await;
        // No policy is read for an ended request, a list page or a bulk control, so those run only
        // under the most permissive one.
        for state in RequestState::iter().filter(|state| state.is_open() || rule == Rule::Free) {
            let label = format!("{state:?}, {rule:?}, frozen: {is_frozen}");
            let case =
                Case { fixture: &fixture, requester: &requester, state, under_policy, label };
            case.reset().await;
            case.check_details().await;
            case.check_lists(&REST_LIST, true).await;
            case.check_actions(&DECISIONS).await;
            if rule == Rule::Free {
                case.check_lists(&LISTS, true).await;
                case.check_lists(&OPEN_LISTS, state.is_open()).await;
                case.check_actions(&BULK_CONTROLS).await;
            }
        }
        check_filing(&fixture, under_policy).await;
    }
    fixture.finish();
    members.remove().await;
}
