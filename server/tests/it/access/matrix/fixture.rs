//! A server with one ensemble, and a caller of each role inside and outside the ensemble's
//! namespace.

use std::cell::Cell;

use menagerie_core::config::{ClusterConfig, Config};
use menagerie_model::{
    EnsembleName,
    access::{AccountId, Role, Scope},
    actions::intent::Intent,
    self_service::policy::{Policy, PolicyAction, Rule},
    timestamp::DAY,
};
use menagerie_view::access::{
    account::{AccountForm, UsersQuery},
    token::TokenForm,
};
use reqwest::{Client, Method, Response, redirect};
use serde_json::Value;
use sqlx::Executor;

use crate::support::{
    operations::{admin, wait_for_plan, wait_until_healthy},
    packages::multipart,
    postgres::TestDatabase,
    test_server::{TestServer, client_builder, config},
    users::grant_editor_role,
};

/// The contact of every policy. It tells a ban from other failed checks.
const CONTACT: &str = "platformdesk";
const MAX_PRINTED_CHARS: usize = 1_500;

/// Keeps requests from becoming due, so that only the routes change them.
const POSTPONE_REQUESTS: &str = "
    create function postpone() returns trigger language plpgsql as $$ begin new.due_at := new.due_at + interval '1 day'; return new; end $$;
    create trigger postpone before insert or update on change_request for each row execute function postpone()";

pub struct Fixture {
    pub server: TestServer,
    pub database: TestDatabase,
    pub name: EnsembleName,
    /// Their tokens are the administrator's, narrowed to their role and scope.
    pub callers: Vec<Caller>,
    pub placeholders: Vec<(&'static str, String)>,
    client: Client,
    mismatches: Cell<usize>,
}

/// A session for pages, and a token for REST.
pub struct Caller {
    pub account: AccountId,
    pub role: Option<Role>,
    pub is_inside: bool,
    name: String,
    cookie: String,
    token: String,
}

pub struct Answer {
    pub status: u16,
    /// `ok`, `hidden`, `banned`, the kind of another problem, or the status if the response names
    /// none.
    pub outcome: String,
    /// The target of a redirect, or else the body. Empty for streams and downloads.
    pub text: String,
    call: String,
}

impl Fixture {
    /// Starts a server for a cluster that is limited to the ensemble's namespace.
    pub async fn start(cluster: ClusterConfig, configure: impl FnOnce(Config) -> Config) -> Self {
        let namespace = cluster.namespace.clone().unwrap();
        let name = EnsembleName::new("test", namespace.clone(), "zk");
        let database = TestDatabase::new().await;
        let server = TestServer::start(configure(config(&database.url(), vec![cluster]))).await;
        let services = &server.app.services;
        server
            .wait_until("there is an account", async || {
                services.store.has_accounts().await.unwrap_or(false)
            })
            .await;
        database.pool.execute(POSTPONE_REQUESTS).await.unwrap();
        grant_editor_role(&server).await;
        let owner =
            services.access().list_users(&admin(), &UsersQuery::default()).await.unwrap().rows[0]
                .id
                .clone();
        let placeholders = vec![
            ("{e}", name.to_string()),
            ("{n}", format!("name[cluster]=test&name[namespace]={namespace}&name[name]=zk")),
            ("{ns}", namespace),
            ("{admin}", owner.0.clone()),
            ("{tomorrow}", services.clock.now().plus_ms(DAY).rfc3339()[..16].to_owned()),
        ];
        let client = client_builder().redirect(redirect::Policy::none()).build().unwrap();
        let mut fixture = Self {
            server,
            database,
            name,
            callers: Vec::new(),
            placeholders,
            client,
            mismatches: Cell::new(0),
        };
        for role in Role::ALL {
            for (side, is_inside) in [("inside", true), ("outside", false)] {
                let caller = fixture
                    .add_caller(&format!("{} {side}", role.into_str()), Some(role), is_inside)
                    .await;
                let caller = fixture.with_token(caller, &owner).await;
                fixture.callers.push(caller);
            }
        }
        wait_until_healthy(&fixture.server.app.services, &fixture.name).await;
        fixture
    }

    /// Adds a user without a token, and signs them in.
    pub async fn add_caller(&self, name: &str, role: Option<Role>, is_inside: bool) -> Caller {
        let scope = self.scope(is_inside).to_string();
        let form = AccountForm {
            name: name.into(),
            kind: "person".into(),
            role: role.map_or("", <&str>::from).into(),
            scope,
        };
        let (account, password) =
            self.server.app.services.access().add_account(&admin(), &form).await.unwrap();
        let password = password.unwrap().secret;
        let login = self
            .client
            .post(format!("{}/login", self.server.url))
            .header("sec-fetch-site", "same-origin");
        let response = login
            .form(&[("name", name), ("password", password.as_str()), ("next", "/")])
            .send()
            .await
            .unwrap();
        assert_eq!(TestServer::location(&response), "/", "{name} signs in");
        let cookies: Vec<String> = response
            .cookies()
            .map(|cookie| format!("{}={}", cookie.name(), cookie.value()))
            .collect();
        Caller {
            account,
            role,
            is_inside,
            name: name.into(),
            cookie: cookies.join("; "),
            token: String::new(),
        }
    }

    /// Gives the caller a token of `owner`, narrowed to the caller's role and scope.
    pub async fn with_token(&self, caller: Caller, owner: &AccountId) -> Caller {
        let services = &self.server.app.services;
        let cx =
            services.access().context_for(owner.0.parse().unwrap(), None).await.unwrap().unwrap();
        let form = TokenForm {
            name: caller.name.clone(),
            role: caller.role.unwrap().into_str().into(),
            scope: self.scope(caller.is_inside).to_string(),
            days: "9".into(),
            account: String::new(),
        };
        let (_, token) = services.access().create_token(&cx, &form).await.unwrap();
        Caller { token: token.secret, ..caller }
    }

    pub fn scope(&self, is_inside: bool) -> Scope {
        Scope::Namespace(
            "test".into(),
            if is_inside { self.name.namespace.clone() } else { "elsewhere".into() },
        )
    }

    pub fn inside(&self, role: Role) -> &Caller {
        self.callers.iter().find(|caller| caller.role == Some(role) && caller.is_inside).unwrap()
    }

    pub fn outside(&self, role: Role) -> &Caller {
        self.callers.iter().find(|caller| caller.role == Some(role) && !caller.is_inside).unwrap()
    }

    /// Replaces the scope's policy. Its freeze covers today and tomorrow.
    pub async fn set_policy(
        &self,
        scope: Scope,
        actions: &[PolicyAction],
        rule: Rule,
        is_frozen: bool,
    ) {
        let services = &self.server.app.services;
        let [first, last] =
            [-1, 3].map(|days| services.clock.now().plus_ms(days * DAY).rfc3339()[..10].to_owned());
        let policy = Policy {
            contact: CONTACT.into(),
            rules: actions.iter().map(|action| (*action, rule)).collect(),
            freezes: if is_frozen {
                vec![format!("{first}..{last}").parse().unwrap()]
            } else {
                Vec::new()
            },
            ..Policy::new(scope)
        };
        services
            .self_service()
            .save_policy(&admin(), policy, None, "a test wants it")
            .await
            .unwrap();
    }

    /// Schedules a restart for tomorrow through a REST path, and returns the request's ID.
    pub async fn schedule(&self, caller: &Caller, path: &str, body: &str) -> String {
        wait_for_plan(&self.server.app.services, &self.name, &Intent::RESTART).await;
        let answer = self
            .send(caller, "POST", &format!("/api/v1{path}?startAt={{tomorrow}}:00Z"), body)
            .await;
        assert_eq!(answer.status, 202, "{}", answer.text);
        answer.json()["id"].as_str().unwrap().to_owned()
    }

    pub fn fill(&self, template: &str) -> String {
        self.placeholders.iter().fold(template.to_owned(), |text, (placeholder, value)| {
            text.replace(placeholder, value)
        })
    }

    /// Fills in the placeholders and calls a route. The body is JSON for REST, and otherwise a
    /// URL-encoded form.
    pub async fn send(&self, caller: &Caller, method: &str, url: &str, body: &str) -> Answer {
        let address = format!(
            "{}{}",
            self.server.url,
            self.fill(url).replace('[', "%5B").replace(']', "%5D")
        );
        let mut request =
            self.client.request(Method::from_bytes(method.as_bytes()).unwrap(), address);
        let is_rest = url.starts_with("/api/");
        request = if is_rest {
            request.bearer_auth(&caller.token)
        } else {
            request.header("cookie", &caller.cookie).header("sec-fetch-site", "same-origin")
        };
        if method == "POST" && url.ends_with("/znodes/import") {
            let fields: Vec<_> = body
                .split('&')
                .filter_map(|pair| pair.split_once('='))
                .map(|(name, value)| (name, value.as_bytes()))
                .collect();
            let (content_type, parts) = multipart(&fields);
            request = request.header("content-type", content_type).body(parts);
        } else if !body.is_empty() {
            let content_type =
                if is_rest { "application/json" } else { "application/x-www-form-urlencoded" };
            request = request.header("content-type", content_type).body(self.fill(body));
        }
        let response = request.send().await.unwrap();
        let status = response.status().as_u16();
        let text = read_text(response).await;
        let call = format!("{}: {method} {url}", caller.name);
        if status == 401 || text.starts_with("/login") {
            self.report(&format!("{call}: the caller is signed out"));
        }
        Answer { status, outcome: outcome(status, &text), text, call }
    }

    /// Prints a mismatch with its response. The test goes on, and fails in [`Self::finish`].
    pub fn check(&self, case: &str, answer: &Answer, actual: &str, expected: &str) {
        if actual != expected {
            let content =
                answer.text.split_once("<main").map_or(answer.text.as_str(), |(_, main)| main);
            let excerpt: String = content.chars().take(MAX_PRINTED_CHARS).collect();
            self.report(&format!(
                "{} [{case}]: {actual} instead of {expected}\n    {} {excerpt}",
                answer.call, answer.status
            ));
        }
    }

    pub fn report(&self, mismatch: &str) {
        println!("MISMATCH {mismatch}");
        self.mismatches.set(self.mismatches.get() + 1);
    }

    pub fn finish(&self) {
        assert_eq!(self.mismatches.get(), 0, "see the lines that start with MISMATCH");
    }
}

impl Answer {
    pub fn json(&self) -> Value {
        serde_json::from_str(&self.text).unwrap()
    }

    /// Returns whether the JSON has this field at any depth. A page embeds its JSON with single
    /// quotes.
    pub fn has_field(&self, name: &str, value: &str) -> bool {
        let quote = if self.text.starts_with('<') { '\'' } else { '"' };
        self.text.contains(&format!("{quote}{name}{quote}:{quote}{value}{quote}"))
    }
}

/// Reads a body to its end, which also keeps the connection open for the next call.
async fn read_text(response: Response) -> String {
    let headers = response.headers();
    let is_stream = headers
        .get("content-type")
        .is_some_and(|kind| kind.as_bytes().starts_with(b"text/event-stream"));
    if response.status().is_redirection()
        || is_stream
        || headers.contains_key("content-disposition")
    {
        return TestServer::location(&response);
    }
    String::from_utf8_lossy(&response.bytes().await.unwrap()).into_owned()
}

fn outcome(status: u16, text: &str) -> String {
    let kind = match status {
        200..300 => "ok".to_owned(),
        303 => text
            .split(['?', '&'])
            .find_map(|pair| pair.strip_prefix("problem="))
            .unwrap_or("ok")
            .to_owned(),
        _ => serde_json::from_str::<Value>(text).unwrap_or_default()["kind"]
            .as_str()
            .map_or_else(|| status.to_string(), str::to_owned),
    };
    match kind.as_str() {
        "403" => "forbidden".into(),
        "404" | "no_ensemble" | "no_operation" | "no_request" => "hidden".into(),
        "409" | "blocked" if text.contains(CONTACT) => "banned".into(),
        _ => kind,
    }
}
