//! Requests every route with every role, and compares the responses with the access matrix.

use std::collections::BTreeSet;

use leptos::server_fn::axum::server_fn_paths;
use menagerie_model::{
    EnsembleName, OperationId,
    access::{Role, Verb},
    plan::Intent,
};
use reqwest::Response;
use server::http::ui::addresses;

use super::{
    DECIDED,
    Needs::{self, Nothing, On, OnCluster, Somewhere, Whole},
    REST,
};
use crate::{
    rest_document::{Operation, operations as operations_of_the_document},
    support::{
        members::Members,
        operations::{self, serves},
        panel::{TestPanel, config, test_cluster},
        people::{Program, Somebody, program, somebody},
        postgres::TestDatabase,
    },
};

/// An access decision as the client sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Seen {
    Allowed,
    Forbidden,
    Hidden,
}

impl Needs {
    /// Returns the expected outcome for a role bound to one namespace. `role` is `None` for a user without any role.
    fn expected(self, role: Option<Role>, inside: bool) -> Seen {
        let gives = |verb| role.is_some_and(|role| role.may(verb));
        let refused = |allowed| if allowed { Seen::Allowed } else { Seen::Forbidden };
        match self {
            Nothing => Seen::Allowed,
            Somewhere(verb) => refused(gives(verb)),
            Whole | OnCluster(_) => Seen::Forbidden,
            On(Verb::Create) => refused(inside && gives(Verb::Create)),
            On(_) if !inside || role.is_none() => Seen::Hidden,
            On(verb) => refused(gives(verb)),
        }
    }
}

/// Classifies a response by its status or, for a form, by the problem in its redirect URL.
fn seen(answer: &Response) -> Seen {
    let back = TestPanel::leads_to(answer);
    match answer.status().as_u16() {
        403 => Seen::Forbidden,
        404 => Seen::Hidden,
        303 if back.contains("problem=forbidden") => Seen::Forbidden,
        303 if back.contains("problem=no_ensemble") || back.contains("problem=no_operation") => Seen::Hidden,
        _ => Seen::Allowed,
    }
}

/// Values for the placeholders in a URL.
struct Place<'a> {
    namespace: &'a str,
    operation: &'a OperationId,
    admin: &'a str,
}

impl Place<'_> {
    fn fill(&self, path: &str) -> String {
        let namespace = self.namespace;
        let name = format!("name%5Bcluster%5D=test&name%5Bnamespace%5D={namespace}&name%5Bname%5D=zk");
        let path = path
            .replace("{ns}", namespace)
            .replace("{e}", &format!("test/{namespace}/zk"))
            .replace("{n}", &name)
            .replace("{o}", &self.operation.0);
        path.replace("{admin}", self.admin)
    }
}

async fn ask(who: &Somebody, method: &str, path: &str, place: &Place<'_>) -> Response {
    match method {
        "GET" => who.get(&place.fill(path)).await,
        _ => who.post(&place.fill(path), &[("cluster", "test"), ("namespace", place.namespace), ("name", "zk-new"), ("to", "3")]).await,
    }
}

async fn ask_rest(who: &Program, operation: &Operation, body: &str, place: &Place<'_>) -> Response {
    let named = [
        ("/ensembles/nothing/nothing/nothing", "/ensembles/{e}"),
        ("/clusters/nothing/packages/nothing/nothing", "/clusters/test/packages/nothing/remove"),
        ("/clusters/nothing/packages", "/clusters/test/packages"),
        ("/clusters/nothing/operators/nothing/nothing/nothing", "/clusters/test/operators/nothing/nothing/remove"),
        ("/clusters/nothing/operators", "/clusters/test/operators"),
        ("/objects/nothing/nothing/nothing/nothing", "/objects/{e}/hide"),
        ("/operations/nothing", "/operations/{o}"),
        ("/people/nothing", "/people/{admin}"),
    ];
    let path = named.iter().fold(operation.path.clone(), |path, (nothing, named)| path.replacen(nothing, named, 1));
    let dry = if ["createEnsemble", "scaleEnsemble", "restartEnsemble", "upgradeEnsemble"].contains(&operation.id.as_str()) {
        "?dryRun=true"
    } else {
        ""
    };
    let request = who.ask(&operation.method, &format!("{}{dry}", place.fill(&path)));
    match body {
        "" => request.send().await.unwrap(),
        body => request.header("content-type", "application/json").body(body.replace("{ns}", place.namespace)).send().await.unwrap(),
    }
}

/// Returns the method and path with every parameter replaced by `x`, so that routes can be compared.
fn shape(method: &str, path: &str) -> String {
    let path = path.split('?').next().unwrap_or_default().replace("{e}", "x/x/x");
    let parts = path.split('/').map(|part| {
        if part.starts_with(['{', ':']) || ["nothing", "pause", "test", "remove", "hide", "write", "1"].contains(&part) {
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
    let pages = addresses().iter().map(|route| ("GET".to_owned(), route.path().to_owned()));
    let calls = server_fn_paths().map(|(path, method)| (method.to_string(), path.to_owned()));
    let open = [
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
    let known: BTreeSet<String> = routes()
        .chain(pages)
        .chain(calls)
        .filter(|(_, path)| !open.contains(&path.as_str()))
        .map(|(method, path)| shape(&method, &path))
        .collect();
    let decided: BTreeSet<String> = DECIDED.iter().map(|(method, path, _)| shape(method, path)).collect();
    assert_eq!(decided, known, "add the new route and its requirement to access_matrix.rs");
    let known: BTreeSet<String> = operations_of_the_document().into_iter().map(|operation| operation.id).collect();
    let decided: BTreeSet<String> = REST.iter().map(|(id, ..)| id.to_string()).collect();
    assert_eq!(decided, known, "add the new operation and its requirement to access_matrix.rs");
}

/// Runs a restart of the single-member ensemble to its end, and returns the operation's ID.
async fn restarted(panel: &TestPanel, namespace: &str) -> OperationId {
    let (services, name) = (&panel.panel.services, EnsembleName::new("test", namespace, "zk"));
    serves(services, &name).await;
    let id = operations::ask(services, &name, Intent::RESTART).await.unwrap();
    operations::ended(services, &id, 120).await;
    serves(services, &name).await;
    id
}

#[tokio::test(flavor = "multi_thread")]
async fn every_role_gets_expected_outcome_on_every_route() {
    let (inside, outside) = tokio::join!(Members::start("inside", 1, "3.9.4"), Members::start("outside", 1, "3.9.4"));
    let database = TestDatabase::new().await;
    let panel = TestPanel::start(config(&database.url(), vec![test_cluster()])).await;
    panel.sign_in().await;
    panel
        .until("both ensembles are known", async || {
            panel
                .panel
                .services
                .present
                .names()
                .iter()
                .filter(|name| [&inside.namespace, &outside.namespace].contains(&&name.namespace))
                .count()
                == 2
        })
        .await;
    let scope = format!("test/{}", inside.namespace);
    let (ours, theirs) = tokio::join!(restarted(&panel, &inside.namespace), restarted(&panel, &outside.namespace));
    let people = panel.panel.services.list_people(&operations::admin(), &Default::default()).await.unwrap();
    let admin = people.rows[0].id.0.as_str();
    let places = [
        (Place { namespace: &inside.namespace, operation: &ours, admin }, true),
        (Place { namespace: &outside.namespace, operation: &theirs, admin }, false),
    ];
    let rest = operations_of_the_document();
    let (mut cells, mut wrong) = (0, Vec::new());
    for role in [None].into_iter().chain(Role::ALL.map(Some)) {
        let word = role.map_or("", Role::key);
        let mut judge = |what: String, answer: &Response, needs: Needs, expected: Seen| {
            cells += 1;
            // The ID `nothing` doesn't exist, so even an authorized caller gets a 404.
            let is_missing = what.contains("revokeStatusLink") && expected == Seen::Allowed;
            let found =
                if (matches!(needs, On(_)) && !is_missing) || seen(answer) == Seen::Forbidden { seen(answer) } else { Seen::Allowed };
            if found != expected || answer.status().is_server_error() {
                wrong.push(format!("{word:?} {what}: {}, {found:?} instead of {expected:?}", answer.status()));
            }
        };
        let who = somebody(&panel, &format!("some {word}"), word, &scope).await;
        for (method, path, needs) in DECIDED {
            for (place, is_inside) in &places {
                let answer = ask(&who, method, path, place).await;
                judge(format!("{method} {path} inside={is_inside}"), &answer, *needs, needs.expected(role, *is_inside));
            }
        }
        let of_cluster = somebody(&panel, &format!("{word} of the cluster"), word, "test").await;
        for (method, path, needs) in DECIDED {
            let OnCluster(verb) = needs else { continue };
            let gives = role.is_some_and(|role| role.may(*verb));
            let answer = ask(&of_cluster, method, path, &places[0].0).await;
            judge(format!("{method} {path} on the cluster"), &answer, *needs, if gives { Seen::Allowed } else { Seen::Forbidden });
        }
        if role.is_none() {
            continue; // A token always has a role, so a user without one has no use for it.
        }
        let program = program(&panel, word, &scope).await;
        for (id, needs, body) in REST {
            let operation = rest.iter().find(|operation| operation.id == *id).unwrap();
            for (place, is_inside) in &places {
                let answer = ask_rest(&program, operation, body, place).await;
                // A scope in the request body is authorized separately.
                let expected = match needs.expected(role, *is_inside) {
                    Seen::Allowed
                        if ["bindRole", "addGroupRule", "addCredential", "muteAlerts", "setThreshold"].contains(id) && !is_inside =>
                    {
                        Seen::Forbidden
                    }
                    expected => expected,
                };
                judge(format!("REST {id} inside={is_inside}"), &answer, *needs, expected);
            }
        }
    }
    assert!(wrong.is_empty(), "{} of {cells} cells:\n{}", wrong.len(), wrong.join("\n"));
    let of_clusters = DECIDED.iter().filter(|(.., needs)| matches!(needs, OnCluster(_))).count();
    let roles = Role::ALL.len();
    assert_eq!(cells, (roles + 1) * (2 * DECIDED.len() + of_clusters) + roles * 2 * REST.len());
    println!("{cells} cells");
    inside.end().await;
    outside.end().await;
}
