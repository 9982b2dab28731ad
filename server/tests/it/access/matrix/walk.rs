//! Requests every route with every role, and compares the responses with the access matrix.

use std::collections::BTreeSet;

use leptos::server_fn::axum::server_fn_paths;
use menagerie_model::{
    OperationId, VariantArray,
    access::{Role, Scope, Verb},
    actions::{ActionKind, intent::Intent},
    self_service::policy::{PolicyAction, Rule},
};
use server::http::{action_routes, ui::page_routes};

use super::{
    Dependency, REST_OPERATIONS, ROUTES,
    Requirement::{self, Anywhere, Global, OnCluster, OnEnsemble, SignedIn},
    fixture::{Answer, Caller, Fixture},
};
use crate::{
    rest::document::{Operation, operations as documented_operations},
    support::{members::Members, operations},
};

/// The operations that also authorize a scope in the request body.
const SCOPE_IN_BODY: &[&str] = &[
    "bindRole",
    "addGroupRule",
    "addCredential",
    "muteAlerts",
    "setThreshold",
    "saveReceiver",
    "previewReceiver",
];

/// The placeholders that refer to the ensemble or its namespace. A call without one is the same
/// inside and outside the scope.
const TARGETS: [&str; 5] = ["{e}", "{n}", "{ns}", "{o}", "{r}"];

impl Requirement {
    /// Returns `allowed`, `forbidden` or `hidden` for a role bound to one namespace. `role` is
    /// `None` for a user without any role.
    pub(super) fn expected(self, role: Option<Role>, is_inside: bool) -> &'static str {
        let grants = |verb| role.is_some_and(|role| role.may(verb));
        let allowed_if = |allowed| if allowed { "allowed" } else { "forbidden" };
        match self {
            SignedIn => "allowed",
            Anywhere(verb) => allowed_if(grants(verb)),
            Global | OnCluster(_) => "forbidden",
            OnEnsemble(Verb::Create) => allowed_if(is_inside && grants(Verb::Create)),
            OnEnsemble(_) if !is_inside || role.is_none() => "hidden",
            OnEnsemble(verb) => allowed_if(grants(verb)),
        }
    }
}

/// A row of the matrix, ready to be sent.
struct Route {
    /// The ID of a REST operation. Empty for other routes.
    id: &'static str,
    method: String,
    url: String,
    body: &'static str,
    requirement: Requirement,
    dependency: Dependency,
}

fn all_routes() -> Vec<Route> {
    let pages = ROUTES.iter().map(|&(method, url, requirement, dependency)| {
        let body = match (method, url) {
            ("GET", _) => "",
            (_, "/policies/delete") => "scope=test/{ns}",
            _ => "cluster=test&namespace={ns}&name=zk-new&to=3",
        };
        Route { id: "", method: method.into(), url: url.into(), body, requirement, dependency }
    });
    let documented = documented_operations();
    let rest = REST_OPERATIONS.iter().map(|&(id, requirement, dependency, body)| {
        let operation = documented.iter().find(|operation| operation.id == id).unwrap();
        Route {
            id,
            method: operation.method.clone(),
            url: rest_url(operation),
            body,
            requirement,
            dependency,
        }
    });
    pages.chain(rest).collect()
}

fn rest_url(operation: &Operation) -> String {
    let replacements = [
        ("/ensembles/nothing/nothing/nothing", "/ensembles/{e}"),
        ("/clusters/nothing/packages/nothing/nothing", "/clusters/test/packages/nothing/remove"),
        ("/clusters/nothing/packages", "/clusters/test/packages"),
        (
            "/clusters/nothing/operators/nothing/nothing/nothing",
            "/clusters/test/operators/nothing/nothing/remove",
        ),
        ("/clusters/nothing/operators", "/clusters/test/operators"),
        ("/objects/nothing/nothing/nothing/nothing", "/objects/{e}/hide"),
        ("/operations/nothing", "/operations/{o}"),
        ("/requests/nothing", "/requests/{r}"),
        ("/policy", "/policy?scope=test/{ns}"),
        ("/people/nothing", "/people/{admin}"),
    ];
    let path = replacements.iter().fold(operation.path.clone(), |path, (pattern, replacement)| {
        path.replacen(pattern, replacement, 1)
    });
    let dry_run = if ["createEnsemble", "scaleEnsemble", "restartEnsemble", "upgradeEnsemble"]
        .contains(&operation.id.as_str())
    {
        "?dryRun=true"
    } else {
        ""
    };
    format!("/api/v1{path}{dry_run}")
}

/// Returns the method and path with every parameter replaced by `x`, so that routes can be
/// compared.
pub(super) fn normalize_route(method: &str, path: &str) -> String {
    let path = path.split('?').next().unwrap_or_default().replace("{e}", "x/x/x");
    let parts = path.split('/').map(|part| {
        if part.starts_with(['{', ':'])
            || ["nothing", "pause", "decline", "finish", "test", "remove", "hide", "write", "1"]
                .contains(&part)
        {
            "x"
        } else {
            part
        }
    });
    format!("{method} {}", parts.collect::<Vec<_>>().join("/"))
}

/// Extracts the method and path of every `.route("path", method(…` call in the router's source.
fn routes() -> impl Iterator<Item = (String, String)> {
    include_str!("../../../../src/http.rs")
        .split(".route(")
        .skip(1)
        .filter_map(|rest| rest.trim_start().strip_prefix('"'))
        .map(|rest| {
            let (path, rest) = rest.split_once("\",").expect("a path and a handler");
            let method = rest.trim_start().split('(').next().unwrap_or_default();
            assert!(
                ["get", "post"].contains(&method),
                "{path} is routed with `{method}`: add support for it to this test"
            );
            (method.to_uppercase(), path.to_owned())
        })
}

#[test]
fn matrix_lists_every_route() {
    let pages = page_routes().iter().map(|route| ("GET".to_owned(), route.path().to_owned()));
    let server_fns = server_fn_paths().map(|(path, method)| (method.to_string(), path.to_owned()));
    let public = [
        "/login",
        "/logout",
        "/language",
        "/status",
        "/healthz",
        "/readyz",
        "/enter/{secret}",
        "/login/company",
        "/login/company/back",
        "/login/company/leave",
    ];
    let actual: BTreeSet<String> = routes()
        .chain(action_routes().map(|(path, _)| ("POST".to_owned(), path)))
        .chain(pages)
        .chain(server_fns)
        .filter(|(_, path)| !public.contains(&path.as_str()))
        .map(|(method, path)| normalize_route(&method, &path))
        .collect();
    let listed: BTreeSet<String> =
        ROUTES.iter().map(|(method, path, ..)| normalize_route(method, path)).collect();
    assert_eq!(listed, actual, "add the new route and its requirement to access/matrix.rs");
    let actual: BTreeSet<String> =
        documented_operations().into_iter().map(|operation| operation.id).collect();
    let listed: BTreeSet<String> = REST_OPERATIONS.iter().map(|(id, ..)| id.to_string()).collect();
    assert_eq!(listed, actual, "add the new operation and its requirement to access/matrix.rs");
}

/// These actions share a server function, but each has its own requirement.
#[test]
fn matrix_plans_every_simple_action() {
    for action in ActionKind::without_parameters() {
        let url = format!("/ui/plan_simple_action?{{n}}&action={}", action.into_str());
        assert!(
            ROUTES.iter().any(|(_, path, ..)| *path == url),
            "add {url} and its requirement to access/matrix.rs"
        );
    }
}

#[test]
fn dependent_routes_are_those_called_under_policies_and_states() {
    let called = [super::policies::called_routes(), super::requests::called_routes()].concat();
    for Route { method, url, dependency, .. } in all_routes() {
        let route = normalize_route(&method, &url);
        if matches!(dependency, Dependency::Independent | Dependency::PolicyOnPods) {
            assert!(
                called.iter().all(|(called, _)| *called != route),
                "{method} {url} isn't independent"
            );
        } else {
            assert!(
                called.contains(&(route, dependency)),
                "add {method} {url} to policies.rs or requests.rs"
            );
        }
    }
}

#[test]
fn dependencies_match_rest_document() {
    let document = serde_json::to_value(menagerie_api::document()).unwrap();
    for (path, item) in document["paths"].as_object().unwrap() {
        for operation in item.as_object().unwrap().values() {
            let Some((id, _, dependency, _)) =
                REST_OPERATIONS.iter().find(|row| operation["operationId"] == row.0)
            else {
                continue;
            };
            let can_wait = operation["parameters"]
                .as_array()
                .into_iter()
                .flatten()
                .any(|parameter| parameter["name"] == "emergency");
            assert_eq!(
                matches!(dependency, Dependency::Policy(_) | Dependency::PolicyOnPods),
                can_wait,
                "{id}"
            );
            assert_eq!(
                *dependency == Dependency::RequestState,
                path.starts_with("/api/v1/requests"),
                "{id}"
            );
        }
    }
}

/// Runs a restart of the single-member ensemble to its end, and returns the operation's ID.
async fn run_restart(fixture: &Fixture) -> OperationId {
    let services = &fixture.server.app.services;
    let id = operations::start_operation(services, &fixture.name, Intent::RESTART).await.unwrap();
    operations::wait_for_end(services, &id, 120).await;
    operations::wait_until_healthy(services, &fixture.name).await;
    id
}

/// Reduces a response to its access decision. Most calls then fail for their input, which counts as
/// allowed.
fn classify(route: &Route, answer: &Answer, expected: &str) -> &'static str {
    // Their IDs don't exist, so even an authorized caller gets a 404.
    let is_missing = ["revokeStatusLink", "getZnodeChangeResult", "getZnodeImportResult"]
        .contains(&route.id)
        && expected == "allowed";
    match (answer.status, answer.outcome.as_str()) {
        (500.., _) => "a server error",
        (403, _) | (_, "forbidden") => "forbidden",
        (404, _) | (_, "hidden") if matches!(route.requirement, OnEnsemble(_)) && !is_missing => {
            "hidden"
        }
        (_, "banned" | "approval_required" | "outside_window") => "refused by a policy",
        _ => "allowed",
    }
}

async fn check_route(fixture: &Fixture, caller: &Caller, route: &Route, expected: &str) {
    let answer = fixture.send(caller, &route.method, &route.url, route.body).await;
    fixture.check(route.id, &answer, classify(route, &answer, expected), expected);
}

async fn check_every_caller(fixture: &Fixture, without_role: &Caller, route: &Route) {
    let has_target =
        TARGETS.iter().any(|target| route.url.contains(target) || route.body.contains(target));
    for caller in fixture.callers.iter().filter(|caller| caller.is_inside || has_target) {
        let expected = match route.requirement.expected(caller.role, caller.is_inside) {
            "allowed" if SCOPE_IN_BODY.contains(&route.id) && !caller.is_inside => "forbidden",
            expected => expected,
        };
        check_route(fixture, caller, route, expected).await;
    }
    // A token always has a role, so a user without one has no use for it.
    if route.id.is_empty() {
        check_route(fixture, without_role, route, route.requirement.expected(None, false)).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn every_role_gets_expected_outcome_on_every_route() {
    let members = Members::start("walk", 1, "3.9.7").await;
    let mut fixture = Fixture::start(members.cluster(), |config| config).await;
    let operation = run_restart(&fixture).await;
    let request = fixture
        .schedule(fixture.inside(Role::Operator), "/ensembles/{e}/restart", r#"{"reason":"x"}"#)
        .await;
    fixture.placeholders.extend([("{o}", operation.0), ("{r}", request)]);
    let without_role = fixture.add_caller("no role", None, false).await;
    let routes = all_routes();

    for route in routes.iter().filter(|route| route.dependency != Dependency::Independent) {
        check_every_caller(&fixture, &without_role, route).await;
    }
    // The strictest policy must not affect the other routes.
    fixture.set_policy(Scope::Everything, PolicyAction::VARIANTS, Rule::Forbidden, true).await;
    for route in routes.iter().filter(|route| route.dependency == Dependency::Independent) {
        check_every_caller(&fixture, &without_role, route).await;
    }
    for role in Role::ALL {
        let caller = fixture.inside(role);
        fixture
            .server
            .app
            .services
            .access()
            .bind_role(&operations::admin(), &caller.account, role.into_str(), "test")
            .await
            .unwrap();
        for route in routes.iter().filter(|route| route.id.is_empty()) {
            if let OnCluster(verb) = route.requirement {
                check_route(
                    &fixture,
                    caller,
                    route,
                    if role.may(verb) { "allowed" } else { "forbidden" },
                )
                .await;
            }
        }
    }
    fixture.finish();
    members.remove().await;
}
