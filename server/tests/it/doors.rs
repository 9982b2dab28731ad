//! Requests every endpoint anonymously and as the administrator. Anonymous users get only the sign-in page or a 401, and no request causes
//! a server error.

use leptos::server_fn::axum::server_fn_paths;
use reqwest::Method;
use server::http::ui::addresses;

use crate::support::{
    panel::{TestPanel, config, test_cluster},
    postgres::TestDatabase,
};

/// Endpoints other than pages that require sign-in, with a placeholder for each parameter.
const PROGRAMS: [(&str, &str); 58] = [
    ("GET", "/events/panel"),
    ("GET", "/events/fleet"),
    ("GET", "/events/operations"),
    ("GET", "/events/ensembles/nothing/nothing/nothing"),
    ("GET", "/events/operations/nothing"),
    ("GET", "/events/znodes/nothing/nothing/nothing"),
    ("POST", "/ensembles/nothing/nothing/nothing/restart"),
    ("POST", "/ensembles/nothing/nothing/nothing/scale"),
    ("POST", "/ensembles/nothing/nothing/nothing/configure"),
    ("POST", "/ensembles/nothing/nothing/nothing/pod-template"),
    ("POST", "/ensembles/nothing/nothing/nothing/upgrade"),
    ("POST", "/ensembles/nothing/nothing/nothing/delete"),
    ("POST", "/ensembles/nothing/nothing/nothing/repair"),
    ("POST", "/ensembles/nothing/nothing/nothing/replace"),
    ("POST", "/ensembles/nothing/nothing/nothing/stop"),
    ("POST", "/ensembles/nothing/nothing/nothing/start"),
    ("POST", "/ensembles/nothing/nothing/nothing/package"),
    ("POST", "/ensembles/nothing/nothing/nothing/znodes/nothing"),
    ("POST", "/ensembles/nothing/nothing/nothing/znodes/import"),
    ("POST", "/ensembles/nothing/nothing/nothing/znodes/carry"),
    ("POST", "/ensembles/nothing/nothing/nothing/znodes/undo/nothing"),
    ("POST", "/ensembles/nothing/nothing/nothing/znodes/bookmark"),
    ("POST", "/ensembles/nothing/nothing/nothing/backups"),
    ("POST", "/ensembles/nothing/nothing/nothing/backups/restore"),
    ("POST", "/ensembles/nothing/nothing/nothing/backups/snapshot"),
    ("POST", "/ensembles/nothing/nothing/nothing/status-links"),
    ("POST", "/ensembles/nothing/nothing/nothing/status-links/nothing/revoke"),
    ("POST", "/alerts/nothing/acknowledge"),
    ("POST", "/alerts/mutes"),
    ("POST", "/alerts/mutes/nothing/remove"),
    ("POST", "/alerts/rules"),
    ("POST", "/alerts/rules/nothing/remove"),
    ("POST", "/alerts/receivers/nothing/test"),
    ("POST", "/create"),
    ("POST", "/packages/nothing/publish"),
    ("POST", "/packages/nothing/operator"),
    ("POST", "/packages/nothing/operators/nothing/nothing/nothing"),
    ("POST", "/packages/nothing/nothing/nothing"),
    ("POST", "/objects/nothing/nothing/nothing/nothing"),
    ("POST", "/findings/accept"),
    ("POST", "/findings/reopen"),
    ("POST", "/views"),
    ("POST", "/views/nothing/remove"),
    ("POST", "/operations/nothing/nothing"),
    ("POST", "/access"),
    ("POST", "/access/accounts/nothing/bind"),
    ("POST", "/access/accounts/nothing/disable"),
    ("POST", "/access/accounts/nothing/enable"),
    ("POST", "/access/accounts/nothing/sessions/nothing/end"),
    ("POST", "/access/bindings/nothing/remove"),
    ("POST", "/access/company"),
    ("POST", "/access/company/nothing/nothing"),
    ("POST", "/access/credentials"),
    ("POST", "/access/credentials/nothing/confirm"),
    ("POST", "/access/credentials/nothing/remove"),
    ("POST", "/access/password"),
    ("POST", "/access/tokens"),
    ("POST", "/access/tokens/nothing/revoke"),
];

/// Paths that don't require sign-in.
const OPEN: [&str; 10] = [
    "/login",
    "/login/company",
    "/login/company/back",
    "/login/company/leave",
    "/logout",
    "/language",
    "/healthz",
    "/readyz",
    "/enter/nothing",
    "/status",
];

/// Returns the method and path of each server function registered with Leptos.
fn calls() -> Vec<(String, String)> {
    server_fn_paths().map(|(path, method)| (method.to_string(), path.to_owned())).collect()
}

fn programs() -> Vec<(String, String)> {
    PROGRAMS.iter().map(|(method, path)| (method.to_string(), path.to_string())).chain(calls()).collect()
}

fn filled(path: &str) -> String {
    let parts = path.split('/').map(|part| if part.starts_with(['{', ':']) { "nothing" } else { part });
    parts.collect::<Vec<_>>().join("/")
}

/// Returns the router's page paths, with a placeholder for each parameter.
fn pages() -> Vec<String> {
    addresses().iter().map(|route| filled(route.path())).collect()
}

async fn panel() -> (TestPanel, TestDatabase) {
    let database = TestDatabase::without_schema().await;
    (TestPanel::start(config(&database.url(), vec![test_cluster()])).await, database)
}

async fn ask(panel: &TestPanel, method: &str, path: &str) -> reqwest::Response {
    let method = Method::from_bytes(method.as_bytes()).unwrap();
    let request = panel.client.request(method, format!("{}{path}", panel.url)).header("sec-fetch-site", "same-origin");
    request.timeout(std::time::Duration::from_secs(10)).send().await.unwrap()
}

#[test]
fn endpoint_lists_cover_every_route() {
    let table = include_str!("../../src/http.rs");
    let mut named: Vec<String> =
        table.split(".route(").skip(1).filter_map(|rest| rest.trim_start().strip_prefix('"')?.split('"').next()).map(filled).collect();
    let mut walked: Vec<String> = PROGRAMS.iter().map(|(_, path)| *path).chain(OPEN).map(str::to_owned).collect();
    named.sort();
    walked.sort();
    assert_eq!(walked, named, "decide who may use the new route, and add it to a list above");
    assert!(calls().len() > 5, "server functions are registered: {:?}", calls());
}

#[tokio::test(flavor = "multi_thread")]
async fn anonymous_requests_require_sign_in() {
    let (panel, _database) = panel().await;
    for path in pages().iter().filter(|path| !OPEN.contains(&path.as_str())) {
        let answer = ask(&panel, "GET", path).await;
        assert_eq!(answer.status(), 303, "{path}");
        assert!(TestPanel::leads_to(&answer).starts_with("/login"), "{path}");
    }
    for (method, path) in programs() {
        assert_eq!(ask(&panel, &method, &path).await.status(), 401, "{method} {path}");
    }
    assert_eq!(ask(&panel, "GET", "/status").await.status(), 404, "the status page needs a key");
    for path in ["/login", "/healthz", "/readyz"] {
        assert_eq!(ask(&panel, "GET", path).await.status(), 200, "{path}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn unknown_names_cause_no_server_error() {
    let (panel, _database) = panel().await;
    panel.sign_in().await;
    for path in pages() {
        let answer = ask(&panel, "GET", &path).await;
        assert!(answer.status().as_u16() < 500, "{path} returned {}", answer.status());
    }
    for (method, path) in programs() {
        let answer = ask(&panel, &method, &path).await;
        assert!(answer.status().as_u16() < 500 && answer.status() != 401, "{method} {path} returned {}", answer.status());
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn cross_site_form_is_rejected() {
    let (panel, _database) = panel().await;
    panel.sign_in().await;
    let foreign = panel.client.post(format!("{}/logout", panel.url)).header("sec-fetch-site", "cross-site").send().await.unwrap();
    assert_eq!(foreign.status(), 400);
    assert_eq!(panel.get("/").await.status(), 200, "the session is still valid");
}

#[tokio::test(flavor = "multi_thread")]
async fn forged_cookie_is_anonymous() {
    let (panel, _database) = panel().await;
    let forged = panel.client.get(&panel.url).header("cookie", "menagerie_session=AAAAAAAAAAAAAAAAAAAAAA").send().await.unwrap();
    assert_eq!(forged.status(), 303);
}
