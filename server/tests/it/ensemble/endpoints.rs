//! Requests every endpoint anonymously and as the administrator. Anonymous users get only the
//! sign-in page or a 401, and no request causes a server error.

use leptos::server_fn::axum::server_fn_paths;
use reqwest::Method;
use server::http::{action_routes, ui::page_routes};

use crate::support::{
    postgres::TestDatabase,
    test_server::{TestServer, config, empty_namespace},
};

/// Endpoints other than pages that require sign-in, with a placeholder for each parameter.
/// [`protected_endpoints`] adds the generated ones.
const PROTECTED_ENDPOINTS: [(&str, &str); 80] = [
    ("GET", "/events/panel"),
    ("GET", "/events/fleet"),
    ("GET", "/events/operations"),
    ("GET", "/events/ensembles/nothing/nothing/nothing"),
    ("GET", "/events/operations/nothing"),
    ("GET", "/events/znodes/nothing/nothing/nothing"),
    ("POST", "/ensembles/nothing/nothing/nothing/backups/mode"),
    ("POST", "/ensembles/nothing/nothing/nothing/backups/preview"),
    ("POST", "/ensembles/nothing/nothing/nothing/backups/rehearse"),
    ("POST", "/ensembles/nothing/nothing/nothing/move"),
    ("POST", "/ensembles/nothing/nothing/nothing/move/nothing"),
    ("POST", "/ensembles/nothing/nothing/nothing/backups/rehearsal-schedule"),
    ("POST", "/ensembles/nothing/nothing/nothing/package"),
    ("POST", "/ensembles/nothing/nothing/nothing/znodes/nothing"),
    ("POST", "/ensembles/nothing/nothing/nothing/znodes/import"),
    ("POST", "/ensembles/nothing/nothing/nothing/znodes/carry"),
    ("POST", "/ensembles/nothing/nothing/nothing/znodes/undo/nothing"),
    ("POST", "/ensembles/nothing/nothing/nothing/znodes/bookmark"),
    ("POST", "/ensembles/nothing/nothing/nothing/backups"),
    ("POST", "/ensembles/nothing/nothing/nothing/backups/restore"),
    ("POST", "/ensembles/nothing/nothing/nothing/backups/schedule"),
    ("POST", "/ensembles/nothing/nothing/nothing/backups/snapshot"),
    ("POST", "/ensembles/nothing/nothing/nothing/backups/upload"),
    ("POST", "/ensembles/nothing/nothing/nothing/backups/delete-upload"),
    ("POST", "/ensembles/nothing/nothing/nothing/backups/assign"),
    ("POST", "/ensembles/nothing/nothing/nothing/backups/delete-earlier"),
    ("POST", "/ensembles/nothing/nothing/nothing/status-links"),
    ("POST", "/ensembles/nothing/nothing/nothing/status-links/nothing/revoke"),
    ("POST", "/alerts/nothing/acknowledge"),
    ("POST", "/alerts/mutes"),
    ("POST", "/alerts/mutes/nothing/remove"),
    ("POST", "/alerts/rules"),
    ("POST", "/alerts/rules/nothing/remove"),
    ("POST", "/alerts/receivers"),
    ("POST", "/alerts/receivers/nothing/remove"),
    ("POST", "/alerts/hosts"),
    ("POST", "/alerts/hosts/nothing/remove"),
    ("POST", "/alerts/receivers/nothing/test"),
    ("POST", "/policies/edit"),
    ("POST", "/policies/delete"),
    ("POST", "/teams/new"),
    ("POST", "/create"),
    ("POST", "/create/tenant"),
    ("POST", "/ensembles/nothing/nothing/nothing/tenant"),
    ("POST", "/ensembles/nothing/nothing/nothing/sharing"),
    ("POST", "/packages/nothing/publish"),
    ("POST", "/packages/nothing/operator"),
    ("POST", "/packages/nothing/operators/nothing/nothing/nothing"),
    ("POST", "/packages/nothing/nothing/nothing"),
    ("POST", "/objects/nothing/nothing/nothing/nothing"),
    ("POST", "/objects/scan"),
    ("POST", "/findings/accept"),
    ("POST", "/findings/reopen"),
    ("POST", "/views"),
    ("POST", "/views/nothing/remove"),
    ("POST", "/bulk"),
    ("POST", "/operations/nothing/nothing"),
    ("POST", "/requests/nothing/nothing"),
    ("POST", "/access"),
    ("POST", "/access/accounts/nothing/bind"),
    ("POST", "/access/accounts/nothing/disable"),
    ("POST", "/access/accounts/nothing/enable"),
    ("POST", "/access/accounts/nothing/sessions/nothing/end"),
    ("POST", "/access/bindings/nothing/remove"),
    ("POST", "/access/company"),
    ("POST", "/access/company/nothing/nothing"),
    ("POST", "/clusters"),
    ("POST", "/clusters/remove"),
    ("POST", "/addresses"),
    ("POST", "/addresses/remove"),
    ("POST", "/addresses/allow"),
    ("POST", "/addresses/disallow"),
    ("POST", "/access/credentials"),
    ("POST", "/access/credentials/nothing/confirm"),
    ("POST", "/access/credentials/nothing/remove"),
    ("POST", "/access/roles"),
    ("POST", "/access/password"),
    ("POST", "/access/email"),
    ("POST", "/access/tokens"),
    ("POST", "/access/tokens/nothing/revoke"),
];

/// Links that lead on to a download. Like pages, they send anonymous users to the sign-in page.
const LINKS: [&str; 1] = ["/ensembles/nothing/nothing/nothing/znodes/export"];

/// Paths that don't require sign-in.
const PUBLIC_PATHS: [&str; 10] = [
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
fn server_functions() -> Vec<(String, String)> {
    server_fn_paths().map(|(path, method)| (method.to_string(), path.to_owned())).collect()
}

fn protected_endpoints() -> Vec<(String, String)> {
    let actions = action_routes().map(|(path, _)| ("POST".to_owned(), fill_parameters(&path)));
    PROTECTED_ENDPOINTS
        .iter()
        .map(|(method, path)| (method.to_string(), path.to_string()))
        .chain(actions)
        .chain(server_functions())
        .collect()
}

fn fill_parameters(path: &str) -> String {
    let parts =
        path.split('/').map(|part| if part.starts_with(['{', ':']) { "nothing" } else { part });
    parts.collect::<Vec<_>>().join("/")
}

/// Returns the router's page paths, with a placeholder for each parameter.
fn pages() -> Vec<String> {
    page_routes().iter().map(|route| fill_parameters(route.path())).collect()
}

async fn start_server() -> (TestServer, TestDatabase) {
    let database = TestDatabase::without_schema().await;
    (TestServer::start(config(&database.url(), vec![empty_namespace()])).await, database)
}

async fn send(server: &TestServer, method: &str, path: &str) -> reqwest::Response {
    let method = Method::from_bytes(method.as_bytes()).unwrap();
    let request = server
        .client
        .request(method, format!("{}{path}", server.url))
        .header("sec-fetch-site", "same-origin");
    request.timeout(std::time::Duration::from_secs(10)).send().await.unwrap()
}

#[test]
fn endpoint_lists_cover_every_route() {
    let router_source = include_str!("../../../src/http.rs");
    let mut routes: Vec<String> = router_source
        .split(".route(")
        .skip(1)
        .filter_map(|rest| rest.trim_start().strip_prefix('"')?.split('"').next())
        .map(fill_parameters)
        .collect();
    let mut covered: Vec<String> = PROTECTED_ENDPOINTS
        .iter()
        .map(|(_, path)| *path)
        .chain(LINKS)
        .chain(PUBLIC_PATHS)
        .map(str::to_owned)
        .collect();
    routes.sort();
    covered.sort();
    assert_eq!(covered, routes, "decide who may use the new route, and add it to a list above");
    assert_eq!(
        router_source.matches(".route(").count(),
        routes.len() + 1,
        "only actions may have a computed path"
    );
    assert!(
        server_functions().len() > 5,
        "server functions are registered: {:?}",
        server_functions()
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn anonymous_requests_require_sign_in() {
    let (server, _database) = start_server().await;
    for path in
        pages().iter().map(String::as_str).filter(|path| !PUBLIC_PATHS.contains(path)).chain(LINKS)
    {
        let response = send(&server, "GET", path).await;
        assert_eq!(response.status(), 303, "{path}");
        assert!(TestServer::location(&response).starts_with("/login"), "{path}");
    }
    for (method, path) in protected_endpoints() {
        assert_eq!(send(&server, &method, &path).await.status(), 401, "{method} {path}");
    }
    assert_eq!(send(&server, "GET", "/status").await.status(), 404, "the status page needs a key");
    for path in ["/login", "/healthz", "/readyz"] {
        assert_eq!(send(&server, "GET", path).await.status(), 200, "{path}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn unknown_names_cause_no_server_error() {
    let (server, _database) = start_server().await;
    server.sign_in().await;
    for path in pages() {
        let response = send(&server, "GET", &path).await;
        assert!(response.status().as_u16() < 500, "{path} returned {}", response.status());
    }
    for (method, path) in protected_endpoints() {
        let response = send(&server, &method, &path).await;
        assert!(
            response.status().as_u16() < 500 && response.status() != 401,
            "{method} {path} returned {}",
            response.status()
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn cross_site_form_is_rejected() {
    let (server, _database) = start_server().await;
    server.sign_in().await;
    let cross_site = server
        .client
        .post(format!("{}/logout", server.url))
        .header("sec-fetch-site", "cross-site")
        .send()
        .await
        .unwrap();
    assert_eq!(cross_site.status(), 400);
    assert_eq!(server.get("/").await.status(), 200, "the session is still valid");
}

#[tokio::test(flavor = "multi_thread")]
async fn forged_cookie_is_anonymous() {
    let (server, _database) = start_server().await;
    let forged = server
        .client
        .get(&server.url)
        .header("cookie", "menagerie_session=AAAAAAAAAAAAAAAAAAAAAA")
        .send()
        .await
        .unwrap();
    assert_eq!(forged.status(), 303);
}
