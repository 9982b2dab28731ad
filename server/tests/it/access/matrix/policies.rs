//! Calls every route that a policy governs while its action needs approval, is forbidden, or is
//! frozen.
//!
//! The policy has a rule for that action alone, so a route that meets another action's rule fails.

mod changes;

use k8s_openapi::api::core::v1::ConfigMap;
use kube::{
    Api,
    api::{ListParams, Patch, PatchParams, PostParams},
};
use menagerie_core::config::BackupConfig;
use menagerie_model::{
    access::Role,
    actions::{create::VersionOffer, intent::Intent},
    backups::BackupState,
    plan::Step,
    self_service::policy::{PolicyAction, Rule},
};
use serde_json::{Value, json};
use zookeeper_client::{Acls, Client, CreateMode};

use self::changes::{CHANGES, Change, Stage};
use super::{
    Dependency, ROUTES,
    Requirement::OnEnsemble,
    fixture::{Answer, Caller, Fixture},
    walk::normalize_route,
};
use crate::support::{
    ensemble::TestEnsemble,
    members::connector,
    operations::{admin, wait_for_plan},
    test_server::test_cluster,
};

/// A policy, and what it means for a caller with the right role and scope.
struct Restriction {
    rule: Rule,
    is_frozen: bool,
    /// The strictest result among the checks of the plan.
    check: &'static str,
    /// The problem of a REST call that accepts no request.
    refusal: &'static str,
    /// The state of the filed request, or else the problem.
    filing: &'static str,
}

const RESTRICTIONS: [Restriction; 3] = [
    Restriction {
        rule: Rule::NeedsApproval,
        is_frozen: false,
        check: "needs_approval",
        refusal: "approval_required",
        filing: "pending",
    },
    Restriction {
        rule: Rule::Forbidden,
        is_frozen: false,
        check: "refuses",
        refusal: "banned",
        filing: "banned",
    },
    Restriction {
        rule: Rule::Free,
        is_frozen: true,
        check: "waits",
        refusal: "outside_window",
        filing: "approved",
    },
];

pub(super) fn called_routes() -> Vec<(String, Dependency)> {
    let mut routes = Vec::new();
    for change in CHANGES {
        let plans = change.plans.iter().map(|url| normalize_route("GET", url));
        let posts = change
            .rest
            .into_iter()
            .chain([change.form])
            .map(|(url, _)| normalize_route("POST", url));
        routes.extend(plans.chain(posts).map(|route| (route, Dependency::Policy(change.action))));
    }
    routes
}

/// One caller's attempt at one change under one policy.
struct Attempt<'a> {
    fixture: &'a Fixture,
    caller: &'a Caller,
    change: &'a Change,
    restriction: &'a Restriction,
}

impl Attempt<'_> {
    /// Opens the change's plans, and returns the fingerprint.
    async fn review(&self) -> String {
        let Self { fixture, caller, change, .. } = *self;
        let mut fingerprint = String::new();
        for url in change.plans {
            let answer = fixture.send(caller, "GET", url, "").await;
            self.check_plan(&answer, is_open_to(caller, url));
            if url.starts_with("/ui/")
                && let Some((_, rest)) = answer.text.rsplit_once("\"fingerprint\":\"")
            {
                fingerprint = rest.chars().take_while(char::is_ascii_hexdigit).collect();
            }
        }
        fingerprint
    }

    /// Submits the change by form and by REST.
    async fn confirm(&self, fingerprint: &str) {
        let Self { fixture, caller, change, restriction } = *self;
        let is_bulk = change.form.0 == "/bulk";
        let filing = if is_bulk && restriction.rule == Rule::Forbidden {
            "invalid"
        } else {
            restriction.filing
        };
        // A recovery would start despite the freeze. Only a recovery can be scheduled into it, so
        // that proves the same.
        let (start, query) = if self.skips_freeze() {
            ("{tomorrow}", "startAt={tomorrow}:00Z")
        } else {
            ("", "request=true")
        };
        let (url, fields) = change.form;
        self.submit(
            url,
            &format!("reason=x&fingerprint={fingerprint}&start_at={start}&{fields}"),
            filing,
        )
        .await;

        let Some((url, body)) = change.rest else { return };
        self.submit(&format!("{url}?{query}"), body, filing).await;
        if self.denial().is_some() {
            return;
        }
        // A bulk change is always a request.
        if !is_bulk && !self.skips_freeze() {
            self.submit(url, body, restriction.refusal).await;
        }
        if !matches!(change.stage, Stage::Empty | Stage::WithZnodes) {
            self.check_plan(
                &fixture.send(caller, "POST", &format!("{url}?dryRun=true"), body).await,
                false,
            );
        }
    }

    fn denial(&self) -> Option<&'static str> {
        Some(OnEnsemble(self.change.verb).expected(self.caller.role, self.caller.is_inside))
            .filter(|outcome| *outcome != "allowed")
    }

    fn skips_freeze(&self) -> bool {
        self.restriction.is_frozen
            && matches!(
                self.change.action,
                PolicyAction::Repair | PolicyAction::Replace | PolicyAction::Start
            )
    }

    /// Checks that a plan shows the policy's result. A page that `is_open` to a caller who can't
    /// make the change must show none.
    fn check_plan(&self, answer: &Answer, is_open: bool) {
        let is_shown = |result: &&str| answer.status == 200 && answer.has_field("result", result);
        let shown = ["refuses", "needs_approval", "waits", "passes"].into_iter().find(is_shown);
        let expected = match self.denial() {
            Some(_) if is_open => "ok",
            Some(denial) => denial,
            None if self.skips_freeze() => "passes",
            None => self.restriction.check,
        };
        self.fixture.check(
            self.restriction.check,
            answer,
            shown.unwrap_or(&answer.outcome),
            expected,
        );
    }

    /// Submits the change, and withdraws the request that this files, if any.
    async fn submit(&self, url: &str, body: &str, under_policy: &str) {
        let answer = self.fixture.send(self.caller, "POST", url, body).await;
        let withdraw = "update change_request r set state = 'withdrawn', ended_at = now(), due_at = null
            from change_request filed where filed.id = r.id and r.ended_at is null returning filed.id::text, filed.state";
        let filed: Vec<(String, String)> =
            sqlx::query_as(withdraw).fetch_all(&self.fixture.database.pool).await.unwrap();
        let actual = match filed.as_slice() {
            [] => answer.outcome.as_str(),
            [(id, state)] if [202, 303].contains(&answer.status) && answer.text.contains(id) => {
                state.as_str()
            }
            _ => "a request that the response doesn't name",
        };
        let expected = match (self.denial(), self.change.stage) {
            (Some(denial), _) => denial,
            // A ban comes before the other checks of a plan.
            (None, Stage::Blocked("blocked")) if under_policy == "banned" => "banned",
            (None, Stage::Blocked(problem)) => problem,
            (None, _) => under_policy,
        };
        self.fixture.check(self.restriction.check, &answer, actual, expected);
    }
}

/// Returns whether the matrix lets the caller open a page.
fn is_open_to(caller: &Caller, url: &str) -> bool {
    let path = url.split('?').next().unwrap_or_default();
    let pages = || ROUTES.iter().filter(|(method, ..)| *method == "GET");
    // One server function plans several actions, each with its own verb.
    let listed = pages()
        .find(|(_, listed, ..)| *listed == url)
        .or_else(|| pages().find(|(_, listed, ..)| listed.starts_with(path)));
    listed.is_some_and(|(_, _, requirement, _)| {
        requirement.expected(caller.role, caller.is_inside) == "allowed"
    })
}

/// Describes everything that one of the changes would alter.
async fn observe(fixture: &Fixture, ensemble: &TestEnsemble, client: Option<&Client>) -> String {
    let operations: i64 = sqlx::query_scalar("select count(*) from operation")
        .fetch_one(&fixture.database.pool)
        .await
        .unwrap();
    let restores = fixture.database.store.restores(&fixture.name).await.unwrap().len();
    let mut lines = vec![format!("{operations} operations, {restores} restores")];
    for set in ensemble.stateful_sets().list_metadata(&ListParams::default()).await.unwrap().items {
        lines.push(format!(
            "{:?}",
            (set.metadata.uid, set.metadata.generation, set.metadata.labels)
        ));
    }
    if let Some(client) = client {
        for path in ["/", "/t", "/t/a", "/t/c", "/zookeeper/quota"] {
            lines.push(format!("{path}: {:?}", client.check_stat(path).await.unwrap()));
        }
    }
    lines.join("\n")
}

/// Submits each selected change with every role inside the scope, and outside it with every role
/// that may make the change.
///
/// Denied callers take turns at opening the plans, because pages are slow and the walk already
/// opens them with every role.
async fn try_changes(
    fixture: &Fixture,
    ensemble: &TestEnsemble,
    client: Option<&Client>,
    is_selected: fn(Stage) -> bool,
) {
    let mut before = observe(fixture, ensemble, client).await;
    for (index, change) in
        CHANGES.iter().enumerate().filter(|(_, change)| is_selected(change.stage))
    {
        let (allowed, denied): (Vec<Role>, Vec<Role>) =
            Role::ALL.into_iter().partition(|role| role.may(change.verb));
        for (turn, restriction) in (index..).zip(&RESTRICTIONS) {
            fixture
                .set_policy(
                    fixture.scope(true),
                    &[change.action],
                    restriction.rule,
                    restriction.is_frozen,
                )
                .await;
            let attempt = |caller| Attempt { fixture, caller, change, restriction };
            for role in &allowed {
                let permitted = attempt(fixture.inside(*role));
                permitted.confirm(&permitted.review().await).await;
                attempt(fixture.outside(*role)).confirm("").await;
            }
            for role in &denied {
                attempt(fixture.inside(*role)).confirm("").await;
            }
            attempt(fixture.outside(allowed[turn % allowed.len()])).review().await;
            attempt(fixture.inside(denied[turn % denied.len()])).review().await;
        }
        let after = observe(fixture, ensemble, client).await;
        if after != before {
            fixture
                .report(&format!("a route of {} changed\n{before}\ninto\n{after}", change.form.0));
            before = after;
        }
    }
    fixture.set_policy(fixture.scope(true), &[], Rule::Free, false).await;
}

async fn back_up(fixture: &Fixture) {
    let server = &fixture.server;
    server
        .wait_until("a backup begins", async || {
            server.app.services.backups().back_up(&admin(), &fixture.name).await.is_ok()
        })
        .await;
    let is_done = async || {
        fixture.database.store.backups(&fixture.name).await.unwrap()[0].state == BackupState::Done
    };
    server.wait_until("the backup is done", is_done).await;
}

async fn create_znodes(fixture: &mut Fixture, client: &Client) {
    for path in ["/t", "/t/a"] {
        client
            .create(path, b"old", &CreateMode::Persistent.with_acls(Acls::anyone_all()))
            .await
            .unwrap();
    }
    let body = r#"{"path":"/t/c","reason":"x"}"#;
    let created = fixture
        .send(fixture.inside(Role::Editor), "POST", "/api/v1/ensembles/{e}/znode/create", body)
        .await;
    assert_eq!(created.status, 200, "{}", created.text);
    fixture.placeholders.push(("{created}", created.json()["number"].to_string()));
}

/// Adds what plans read of an ensemble that Menagerie created. A real one can't run without a node.
async fn mark_as_managed(ensemble: &TestEnsemble) {
    let metadata = json!({
        "labels": {"app.kubernetes.io/managed-by": "menagerie"},
        "annotations": {"menagerie.dev/bundle": "2", "menagerie.dev/formed": "true"},
    });
    let mut settings = json!({
        "metadata": metadata,
        "data": {"zoo.cfg": include_str!("../../../../kubernetes/src/bundle/zoo.cfg")},
    });
    settings["metadata"]["name"] = json!("zk-start");
    let maps: Api<ConfigMap> = Api::namespaced(ensemble.client.clone(), &ensemble.namespace);
    maps.create(&PostParams::default(), &serde_json::from_value(settings).unwrap()).await.unwrap();
    patch_stateful_set(ensemble, json!({"metadata": metadata})).await;
}

/// Starts the stopped member from a template that mounts a missing ConfigMap. Its pod stays
/// pending, so no server runs.
async fn break_template(ensemble: &TestEnsemble) {
    let set = json!(ensemble.stateful_sets().get("zk").await.unwrap());
    let mut spec = json!({"replicas": 1, "template": set["spec"]["template"]});
    spec["template"]["spec"]["volumes"]
        .as_array_mut()
        .unwrap()
        .push(json!({"name": "missing", "configMap": {"name": "missing"}}));
    let annotations = json!({"menagerie.dev/served-revision": set["status"]["updateRevision"]});
    patch_stateful_set(ensemble, json!({"metadata": {"annotations": annotations}, "spec": spec}))
        .await;
}

async fn patch_stateful_set(ensemble: &TestEnsemble, patch: Value) {
    ensemble
        .stateful_sets()
        .patch("zk", &PatchParams::default(), &Patch::Merge(patch))
        .await
        .unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn every_governed_route_meets_its_rule_and_changes_nothing() {
    let ensemble = TestEnsemble::plain(&test_cluster(), 1).await;
    let folder = tempfile::tempdir().unwrap();
    let mut fixture = Fixture::start(ensemble.cluster(), |mut config| {
        config.backup = BackupConfig {
            folder: Some(folder.path().into()),
            every_hours: u16::MAX,
            ..BackupConfig::default()
        };
        let image = "docker.io/local/zookeeper:3.9.99".into();
        config.versions.push(VersionOffer {
            version: "3.9.99".into(),
            image,
            driver: Default::default(),
        });
        config
    })
    .await;
    let services = fixture.server.app.services.clone();
    let client = connector().connect(&ensemble.client_address().await).await.unwrap();

    back_up(&fixture).await;
    try_changes(&fixture, &ensemble, Some(&client), |stage| stage == Stage::Empty).await;

    create_znodes(&mut fixture, &client).await;
    wait_for_plan(&services, &fixture.name, &Intent::RESTART).await;
    try_changes(&fixture, &ensemble, Some(&client), |stage| {
        matches!(stage, Stage::WithZnodes | Stage::Running | Stage::Blocked(_))
    })
    .await;

    mark_as_managed(&ensemble).await;
    wait_for_plan(&services, &fixture.name, &Intent::Stop).await;
    try_changes(&fixture, &ensemble, Some(&client), |stage| stage == Stage::Managed).await;

    drop(client);
    patch_stateful_set(&ensemble, json!({"spec": {"replicas": 0}})).await;
    fixture
        .server
        .wait_until("the pod is gone", async || ensemble.pod_uids().await.is_empty())
        .await;
    wait_for_plan(&services, &fixture.name, &Intent::Start).await;
    try_changes(&fixture, &ensemble, None, |stage| stage == Stage::Stopped).await;

    break_template(&ensemble).await;
    let restores_template = async || {
        let plan = wait_for_plan(&services, &fixture.name, &Intent::Repair).await;
        plan.steps.iter().any(|planned| matches!(planned.step, Step::RestoreTemplate { .. }))
    };
    fixture.server.wait_until("a repair restores the template", restores_template).await;
    try_changes(&fixture, &ensemble, None, |stage| stage == Stage::Broken).await;
    fixture.finish();
}
