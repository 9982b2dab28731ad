//! Signed-in users and API clients of a test server, each with its own HTTP client.

use menagerie_model::access::{AccountForm, AccountId, PeopleQuery, Role};
use reqwest::{Client, Method, RequestBuilder, Response, redirect::Policy};
use serde_json::Value;

use super::{
    actor,
    panel::{TestPanel, patient},
};

/// A signed-in user.
pub struct Somebody {
    pub id: AccountId,
    url: String,
    client: Client,
}

/// Adds a user with one binding, or none if `role` is empty, and signs them in.
pub async fn somebody(panel: &TestPanel, name: &str, role: &str, scope: &str) -> Somebody {
    let form = AccountForm { name: name.into(), kind: "person".into(), role: role.into(), scope: scope.into() };
    let (id, fresh) = panel.panel.services.add_account(&actor::admin("admin"), &form).await.unwrap();
    let client = patient().cookie_store(true).redirect(Policy::none()).build().unwrap();
    let somebody = Somebody { id, url: panel.url.clone(), client };
    let answer = somebody.post("/login", &[("name", name), ("password", &fresh.unwrap().secret), ("next", "/")]).await;
    assert_eq!(TestPanel::leads_to(&answer), "/", "{name} signs in");
    somebody
}

/// A REST client with a token.
pub struct Program {
    url: String,
    pub secret: String,
    client: Client,
}

/// Creates a token for the administrator, limited to a role and a scope, and returns a client for it.
pub async fn program(panel: &TestPanel, role: &str, scope: &str) -> Program {
    if role == "editor" {
        edits(panel).await;
    }
    let name = format!("{role} {:08x}", rand::random::<u32>());
    let answer = panel.post("/access/tokens", &[("name", &name), ("role", role), ("scope", scope), ("days", "1")]).await;
    let (status, back) = (answer.status(), TestPanel::leads_to(&answer));
    let page = answer.text().await.unwrap();
    let secret = page.split("class=\"secret\"").nth(1).and_then(|rest| rest.split_once('>')).map(|(_, rest)| rest[..47].to_owned());
    Program::with(&panel.url, &secret.unwrap_or_else(|| panic!("no secret is shown: {status} {back} {page}")))
}

/// Lets the administrator change znodes, which no role but `editor` allows.
pub async fn edits(panel: &TestPanel) {
    let (services, admin) = (&panel.panel.services, actor::admin("admin"));
    let people = services.list_people(&admin, &PeopleQuery { q: "admin".into(), ..PeopleQuery::default() }).await.unwrap();
    let own = people.rows.iter().find(|row| row.name == "admin").unwrap();
    if !own.bindings.iter().any(|bound| bound.binding.role == Role::Editor) {
        services.bind_role(&admin, &own.id, "editor", "*").await.unwrap();
    }
}

impl Program {
    pub fn with(url: &str, secret: &str) -> Self {
        Self { url: url.into(), secret: secret.into(), client: patient().build().expect("a client") }
    }

    /// Returns a client with the same token for another server.
    pub fn at(&self, url: &str) -> Self {
        Self::with(url, &self.secret)
    }

    /// Builds an authenticated request for a path below `/api/v1`.
    pub fn ask(&self, method: &str, path: &str) -> RequestBuilder {
        let method = Method::from_bytes(method.as_bytes()).unwrap();
        self.client.request(method, format!("{}/api/v1{path}", self.url)).bearer_auth(&self.secret)
    }

    /// Sends a GET request, and returns the status and the JSON body.
    pub async fn get(&self, path: &str) -> (u16, Value) {
        told(self.ask("GET", path).send().await.unwrap()).await
    }

    /// Returns whether the token may view anything. Panics if the token itself is rejected.
    pub async fn can_view(&self) -> bool {
        let (status, me) = self.get("/me").await;
        assert_eq!(status, 200, "{me}");
        me["verbs"].as_array().unwrap().contains(&"view".into())
    }

    /// Sends a POST request, and returns the status and the JSON body.
    pub async fn post(&self, path: &str, body: &Value) -> (u16, Value) {
        told(self.ask("POST", path).json(body).send().await.unwrap()).await
    }
}

/// Returns the status and the JSON body. Asserts that an error response is `application/problem+json`.
pub async fn told(answer: Response) -> (u16, Value) {
    let status = answer.status().as_u16();
    let kind = answer.headers().get("content-type").map_or("", |kind| kind.to_str().unwrap()).to_owned();
    let text = answer.text().await.unwrap();
    assert!(status < 400 || kind == "application/problem+json", "{status} {kind} {text}");
    (status, serde_json::from_str(&text).unwrap_or(Value::Null))
}

impl Somebody {
    /// Sends a GET request with the user's cookie.
    pub async fn get(&self, path: &str) -> Response {
        self.client.get(format!("{}{path}", self.url)).send().await.unwrap()
    }

    pub async fn read(&self, path: &str) -> String {
        self.get(path).await.text().await.unwrap()
    }

    /// Posts a form as a same-origin page would.
    pub async fn post(&self, path: &str, form: &[(&str, &str)]) -> Response {
        let request = self.client.post(format!("{}{path}", self.url)).header("sec-fetch-site", "same-origin");
        request.form(form).send().await.unwrap()
    }
}
