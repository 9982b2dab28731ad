//! Requests every route with every role, and compares the responses with the access matrix.

use std::collections::BTreeSet;

use leptos::server_fn::axum::server_fn_paths;
use menagerie_model::{
    EnsembleName, OperationId,
    access::{Role, Verb},
    plan::Intent,
    timestamp::DAY,
};
use reqwest::Response;
use server::http::{simple_action_routes, ui::page_routes};

use super::{
    REST_OPERATIONS, ROUTES,
    Requirement::{self, Anywhere, Global, OnCluster, OnEnsemble, SignedIn},
};
use crate::{
    rest_document::{Operation, operations as documented_operations},
    support::{
        members::Members,
        operations::{self, wait_until_healthy},
        postgres::TestDatabase,
        test_server::{TestServer, config, test_cluster},
        users::{ApiClient, TestUser, api_client, signed_in_user},
    },
};

/// The operations that also authorize a scope in the request body.
const SCOPE_IN_BODY: &[&str] =
    &["bindRole", "addGroupRule", "addCredential", "muteAlerts", "setThreshold", "saveReceiver", "previewReceiver"];

/// An access decision as the client sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Outcome {
    Allowed,
    Forbidden,
    Hidden,
}

impl Requirement {
    /// Returns the expected outcome for a role bound to one namespace. `role` is `None` for a user without any role.
    fn expected(self, role: Option<Role>, is_inside: bool) -> Outcome {
        let grants = |verb| role.is_some_and(|role| role.may(verb));
        let allowed_if = |allowed| if allowed { Outcome::Allowed } else { Outcome::Forbidden };
        match self {
            SignedIn => Outcome::Allowed,
            Anywhere(verb) => allowed_if(grants(verb)),
            Global | OnCluster(_) => Outcome::Forbidden,
            OnEnsemble(Verb::Create) => allowed_if(is_inside && grants(Verb::Create)),
            OnEnsemble(_) if !is_inside || role.is_none() => Outcome::Hidden,
            OnEnsemble(verb) => allowed_if(grants(verb)),
        }
    }
}

/// Classifies a response by its status or, for a form, by the problem in its redirect URL.
fn classify(response: &Response) -> Outcome {
    let redirect = TestServer::location(response);
    match response.status().as_u16() {
        403 => Outcome::Forbidden,
        404 => Outcome::Hidden,
        303 if redirect.contains("problem=forbidden") => Outcome::Forbidden,
        303 if redirect.contains("problem=no_ensemble") || redirect.contains("problem=no_operation") => Outcome::Hidden,
        303 if redirect.contains("problem=no_request") => Outcome::Hidden,
        _ => Outcome::Allowed,
    }
}

/// Values for the placeholders in a URL.
struct Placeholders<'a> {
    namespace: &'a str,
    operation: &'a OperationId,
    request: &'a str,
    admin: &'a str,
}

impl Placeholders<'_> {
    fn fill(&self, path: &str) -> String {
        let namespace = self.namespace;
        let name = format!("name%5Bcluster%5D=test&name%5Bnamespace%5D={namespace}&name%5Bname%5D=zk");
        let path = path
            .replace("{ns}", namespace)
            .replace("{e}", &format!("test/{namespace}/zk"))
            .replace("{n}", &name)
            .replace("{r}", self.request)
            .replace("{o}", &self.operation.0);
        path.replace("{admin}", self.admin)
    }
}

async fn request_route(user: &TestUser, method: &str, path: &str, target: &Placeholders<'_>) -> Response {
    match method {
        "GET" => user.get(&target.fill(path)).await,
        _ if path == "/policies/delete" => user.post(path, &[("scope", &target.fill("test/{ns}"))]).await,
        _ => user.post(&target.fill(path), &[("cluster", "test"), ("namespace", target.namespace), ("name", "zk-new"), ("to", "3")]).await,
    }
}

async fn request_rest(client: &ApiClient, operation: &Operation, body: &str, target: &Placeholders<'_>) -> Response {
    let replacements = [
        ("/ensembles/nothing/nothing/nothing", "/ensembles/{e}"),
        ("/clusters/nothing/packages/nothing/nothing", "/clusters/test/packages/nothing/remove"),
        ("/clusters/nothing/packages", "/clusters/test/packages"),
        ("/clusters/nothing/operators/nothing/nothing/nothing", "/clusters/test/operators/nothing/nothing/remove"),
        ("/clusters/nothing/operators", "/clusters/test/operators"),
        ("/objects/nothing/nothing/nothing/nothing", "/objects/{e}/hide"),
        ("/operations/nothing", "/operations/{o}"),
        ("/requests/nothing", "/requests/{r}"),
        ("/policy", "/policy?scope=test/{ns}"),
        ("/people/nothing", "/people/{admin}"),
    ];
    let path = replacements.iter().fold(operation.path.clone(), |path, (pattern, replacement)| path.replacen(pattern, replacement, 1));
    let dry_run = if ["createEnsemble", "scaleEnsemble", "restartEnsemble", "upgradeEnsemble"].contains(&operation.id.as_str()) {
        "?dryRun=true"
    } else {
        ""
    };
    let request = client.request(&operation.method, &format!("{}{dry_run}", target.fill(&path)));
    match body {
        "" => request.send().await.unwrap(),
        body => request.header("content-type", "application/json").body(body.replace("{ns}", target.namespace)).send().await.unwrap(),
    }
}

/// Returns the method and path with every parameter replaced by `x`, so that routes can be compared.
fn normalize_route(method: &str, path: &str) -> String {
    let path = path.split('?').next().unwrap_or_default().replace("{e}", "x/x/x");
    let parts = path.split('/').map(|part| {
        if part.starts_with(['{', ':']) || ["nothing", "pause", "decline", "test", "remove", "hide", "write", "1"].contains(&part) {
            "x"
        } else {
            part
        }
    });
    format!("{method} {}", parts.collect::<Vec<_>>().join("/"))
}

/// Extracts the method and path of every `.route("path", method(…` call in the router's source.
fn routes() -> impl Iterator<Item = (String, String)> {
    include_str!("../../../src/http.rs").split(".route(").skip(1).filter_map(|rest| rest.trim_start().strip_prefix('"')).map(|rest| {
        let (path, rest) = rest.split_once("\",").expect("a path and a handler");
        let method = rest.trim_start().split('(').next().unwrap_or_default();
        assert!(["get", "post"].contains(&method), "{path} is routed with `{method}`: add support for it to this test");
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
        .chain(simple_action_routes().map(|(path, _)| ("POST".to_owned(), path)))
        .chain(pages)
        .chain(server_fns)
        .filter(|(_, path)| !public.contains(&path.as_str()))
        .map(|(method, path)| normalize_route(&method, &path))
        .collect();
    let listed: BTreeSet<String> = ROUTES.iter().map(|(method, path, _)| normalize_route(method, path)).collect();
    assert_eq!(listed, actual, "add the new route and its requirement to access_matrix.rs");
    let actual: BTreeSet<String> = documented_operations().into_iter().map(|operation| operation.id).collect();
    let listed: BTreeSet<String> = REST_OPERATIONS.iter().map(|(id, ..)| id.to_string()).collect();
    assert_eq!(listed, actual, "add the new operation and its requirement to access_matrix.rs");
}

/// These actions share a server function, but each has its own requirement.
#[test]
fn matrix_plans_every_simple_action() {
    for (_, action) in simple_action_routes() {
        let url = format!("/ui/plan_simple_action?{{n}}&action={}", action.kind().key());
        assert!(ROUTES.iter().any(|(_, path, _)| *path == url), "add {url} and its requirement to access_matrix.rs");
    }
}

/// Runs a restart of the single-member ensemble to its end, and returns the operation's ID.
async fn run_restart(server: &TestServer, namespace: &str) -> OperationId {
    let services = &server.app.services;
    let name = EnsembleName::new("test", namespace, "zk");
    wait_until_healthy(services, &name).await;
    let id = operations::start_operation(services, &name, Intent::RESTART).await.unwrap();
    operations::wait_for_end(services, &id, 120).await;
    wait_until_healthy(services, &name).await;
    id
}

/// Schedules a restart for tomorrow, and returns the request's ID.
async fn schedule_restart(server: &TestServer, namespace: &str) -> String {
    let services = &server.app.services;
    let name = EnsembleName::new("test", namespace, "zk");
    operations::wait_for_plan(services, &name, &Intent::RESTART).await;
    let path = format!("/ensembles/{name}/restart?startAt={}", services.clock.now().plus_ms(DAY).rfc3339());
    let (status, request) = api_client(server, "operator", "*").await.post(&path, &serde_json::json!({"reason": "x"})).await;
    assert_eq!(status, 202, "{request}");
    request["id"].as_str().unwrap().to_owned()
}

#[tokio::test(flavor = "multi_thread")]
async fn every_role_gets_expected_outcome_on_every_route() {
    let (inside, outside) = tokio::join!(Members::start("inside", 1, "3.9.4"), Members::start("outside", 1, "3.9.4"));
    let database = TestDatabase::new().await;
    let server = TestServer::start(config(&database.url(), vec![test_cluster()])).await;
    server.sign_in().await;
    server
        .wait_until("both ensembles are known", async || {
            server
                .app
                .services
                .state
                .names()
                .iter()
                .filter(|name| [&inside.namespace, &outside.namespace].contains(&&name.namespace))
                .count()
                == 2
        })
        .await;
    let scope = format!("test/{}", inside.namespace);
    let (inside_operation, outside_operation) =
        tokio::join!(run_restart(&server, &inside.namespace), run_restart(&server, &outside.namespace));
    let users = server.app.services.list_users(&operations::admin(), &Default::default()).await.unwrap();
    let admin = users.rows[0].id.0.as_str();
    let inside_request = schedule_restart(&server, &inside.namespace).await;
    let outside_request = schedule_restart(&server, &outside.namespace).await;
    let targets = [
        (Placeholders { namespace: &inside.namespace, operation: &inside_operation, request: &inside_request, admin }, true),
        (Placeholders { namespace: &outside.namespace, operation: &outside_operation, request: &outside_request, admin }, false),
    ];
    let rest_operations = documented_operations();
    let mut cells = 0;
    let mut mismatches = Vec::new();
    for role in [None].into_iter().chain(Role::ALL.map(Some)) {
        let role_key = role.map_or("", Role::key);
        let mut check = |label: String, response: &Response, requirement: Requirement, expected: Outcome| {
            cells += 1;
            // The ID `nothing` doesn't exist, so even an authorized caller gets a 404.
            let is_missing = label.contains("revokeStatusLink") && expected == Outcome::Allowed;
            let actual = if (matches!(requirement, OnEnsemble(_)) && !is_missing) || classify(response) == Outcome::Forbidden {
                classify(response)
            } else {
                Outcome::Allowed
            };
            if actual != expected || response.status().is_server_error() {
                mismatches.push(format!("{role_key:?} {label}: {}, {actual:?} instead of {expected:?}", response.status()));
            }
        };
        let user = signed_in_user(&server, &format!("some {role_key}"), role_key, &scope).await;
        for (method, path, requirement) in ROUTES {
            for (target, is_inside) in &targets {
                let response = request_route(&user, method, path, target).await;
                check(format!("{method} {path} inside={is_inside}"), &response, *requirement, requirement.expected(role, *is_inside));
            }
        }
        let cluster_user = signed_in_user(&server, &format!("{role_key} of the cluster"), role_key, "test").await;
        for (method, path, requirement) in ROUTES {
            let OnCluster(verb) = requirement else { continue };
            let grants = role.is_some_and(|role| role.may(*verb));
            let response = request_route(&cluster_user, method, path, &targets[0].0).await;
            check(
                format!("{method} {path} on the cluster"),
                &response,
                *requirement,
                if grants { Outcome::Allowed } else { Outcome::Forbidden },
            );
        }
        if role.is_none() {
            continue; // A token always has a role, so a user without one has no use for it.
        }
        let client = api_client(&server, role_key, &scope).await;
        for (id, requirement, body) in REST_OPERATIONS {
            let operation = rest_operations.iter().find(|operation| operation.id == *id).unwrap();
            for (target, is_inside) in &targets {
                let response = request_rest(&client, operation, body, target).await;
                let expected = match requirement.expected(role, *is_inside) {
                    Outcome::Allowed if SCOPE_IN_BODY.contains(id) && !is_inside => Outcome::Forbidden,
                    expected => expected,
                };
                check(format!("REST {id} inside={is_inside}"), &response, *requirement, expected);
            }
        }
    }
    assert!(mismatches.is_empty(), "{} of {cells} cells:\n{}", mismatches.len(), mismatches.join("\n"));
    let cluster_routes = ROUTES.iter().filter(|(.., requirement)| matches!(requirement, OnCluster(_))).count();
    let roles = Role::ALL.len();
    assert_eq!(cells, (roles + 1) * (2 * ROUTES.len() + cluster_routes) + roles * 2 * REST_OPERATIONS.len());
    println!("{cells} cells");
    inside.remove().await;
    outside.remove().await;
}
