//! Signed-in users and API clients of a test server, each with its own HTTP client.

use menagerie_model::access::{AccountId, Role};
use menagerie_view::access::account::{AccountForm, UsersQuery};
use reqwest::{Client, Method, RequestBuilder, Response, redirect::Policy};
use serde_json::Value;

use super::{
    actor,
    test_server::{TestServer, client_builder},
};

/// A signed-in user.
pub struct TestUser {
    pub id: AccountId,
    url: String,
    client: Client,
}

/// Adds a user with one binding, or none if `role` is empty, and signs them in.
pub async fn signed_in_user(server: &TestServer, name: &str, role: &str, scope: &str) -> TestUser {
    let form = AccountForm {
        name: name.into(),
        kind: "person".into(),
        role: role.into(),
        scope: scope.into(),
    };
    let (id, password) =
        server.app.services.access().add_account(&actor::admin("admin"), &form).await.unwrap();
    let client = client_builder().cookie_store(true).redirect(Policy::none()).build().unwrap();
    let user = TestUser { id, url: server.url.clone(), client };
    let response = user
        .post("/login", &[("name", name), ("password", &password.unwrap().secret), ("next", "/")])
        .await;
    assert_eq!(TestServer::location(&response), "/", "{name} signs in");
    user
}

/// A REST client with a token.
pub struct ApiClient {
    url: String,
    pub secret: String,
    client: Client,
}

/// Creates a token for the administrator, limited to a role and a scope, and returns a client for
/// it.
pub async fn api_client(server: &TestServer, role: &str, scope: &str) -> ApiClient {
    if role == "editor" {
        grant_editor_role(server).await;
    }
    let name = format!("{role} {:08x}", rand::random::<u32>());
    let response = server
        .post("/access/tokens", &[("name", &name), ("role", role), ("scope", scope), ("days", "1")])
        .await;
    let status = response.status();
    let location = TestServer::location(&response);
    let page = response.text().await.unwrap();
    let secret = page
        .split("class=\"secret\"")
        .nth(1)
        .and_then(|rest| rest.split_once('>'))
        .map(|(_, rest)| rest[..47].to_owned());
    ApiClient::new(
        &server.url,
        &secret.unwrap_or_else(|| panic!("no secret is shown: {status} {location} {page}")),
    )
}

/// Lets the administrator change znodes, which no role but `editor` allows.
pub async fn grant_editor_role(server: &TestServer) {
    let services = &server.app.services;
    let admin = actor::admin("admin");
    let users = services
        .access()
        .list_users(&admin, &UsersQuery { q: "admin".into(), ..UsersQuery::default() })
        .await
        .unwrap();
    let account = users.rows.iter().find(|row| row.name == "admin").unwrap();
    if !account.bindings.iter().any(|bound| bound.binding.role == Role::Editor) {
        services.access().bind_role(&admin, &account.id, "editor", "*").await.unwrap();
    }
}

impl ApiClient {
    pub fn new(url: &str, secret: &str) -> Self {
        Self {
            url: url.into(),
            secret: secret.into(),
            client: client_builder().build().expect("a client"),
        }
    }

    /// Returns a client with the same token for another server.
    pub fn with_url(&self, url: &str) -> Self {
        Self::new(url, &self.secret)
    }

    /// Builds an authenticated request for a path below `/api/v1`.
    pub fn request(&self, method: &str, path: &str) -> RequestBuilder {
        let method = Method::from_bytes(method.as_bytes()).unwrap();
        self.client.request(method, format!("{}/api/v1{path}", self.url)).bearer_auth(&self.secret)
    }

    /// Sends a GET request, and returns the status and the JSON body.
    pub async fn get(&self, path: &str) -> (u16, Value) {
        status_and_json(self.request("GET", path).send().await.unwrap()).await
    }

    /// Returns whether the token may view anything. Panics if the token itself is rejected.
    pub async fn can_view(&self) -> bool {
        let (status, me) = self.get("/me").await;
        assert_eq!(status, 200, "{me}");
        me["verbs"].as_array().unwrap().contains(&"view".into())
    }

    /// Sends a POST request, and returns the status and the JSON body.
    pub async fn post(&self, path: &str, body: &Value) -> (u16, Value) {
        status_and_json(self.request("POST", path).json(body).send().await.unwrap()).await
    }
}

/// Returns the status and the JSON body. Asserts that an error response is
/// `application/problem+json`.
pub async fn status_and_json(response: Response) -> (u16, Value) {
    let status = response.status().as_u16();
    let content_type = response
        .headers()
        .get("content-type")
        .map_or("", |content_type| content_type.to_str().unwrap())
        .to_owned();
    let text = response.text().await.unwrap();
    assert!(
        status < 400 || content_type == "application/problem+json",
        "{status} {content_type} {text}"
    );
    (status, serde_json::from_str(&text).unwrap_or(Value::Null))
}

impl TestUser {
    /// Sends a GET request with the user's cookie.
    pub async fn get(&self, path: &str) -> Response {
        self.client.get(format!("{}{path}", self.url)).send().await.unwrap()
    }

    pub async fn get_text(&self, path: &str) -> String {
        self.get(path).await.text().await.unwrap()
    }

    pub async fn bring_back(&self, preview: &str) {
        super::preview::confirm_preview(&self.client, &format!("{}{preview}", self.url)).await;
    }

    /// Posts a form as a same-origin page would.
    pub async fn post(&self, path: &str, form: &[(&str, &str)]) -> Response {
        let request =
            self.client.post(format!("{}{path}", self.url)).header("sec-fetch-site", "same-origin");
        request.form(form).send().await.unwrap()
    }
}
