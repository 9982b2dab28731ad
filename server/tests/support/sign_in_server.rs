//! A server with only the sign-in endpoints, on its own port, plus one page that returns the
//! current user's name.

use std::{sync::Arc, time::Duration};

use axum::{
    Extension, Router,
    extract::{Request, State},
    middleware::map_request_with_state,
    routing::{get, post},
};
use menagerie_core::{
    clock::Clock,
    config::{FirstAdminConfig, SessionConfig},
    context::{Denials, RequestContext},
    tls::http_client,
};
use menagerie_middleware::{authenticate, serve, session_layer};
use menagerie_service::access::account::Accounts;
use menagerie_store::Store;
use reqwest::{Client, Response, header, redirect::Policy};
use server::http::access::sign_in;
use tokio_util::sync::CancellationToken;

pub const PASSWORD: &str = "correct horse battery staple";

async fn authenticated(State(accounts): State<Arc<Accounts>>, mut request: Request) -> Request {
    authenticate(&accounts, &mut request).await;
    request
}

/// A running sign-in server and its accounts.
pub struct SignInServer {
    pub accounts: Arc<Accounts>,
    pub url: String,
    client: Client,
}

impl SignInServer {
    /// Starts a replica on this database, and ensures that the administrator exists.
    pub async fn start(database_url: &str) -> Self {
        let store = Store::connect_lazy(&database_url.into()).unwrap();
        let config = SessionConfig {
            secure_cookie: false,
            trust_forwarded_for: true,
            ..SessionConfig::default()
        };
        let accounts = Arc::new(Accounts::new(store, Clock, config, None, Denials::channel().0));
        accounts.ensure_first_admin(&admin()).await.unwrap();
        let router = Router::new()
            .route("/login", post(sign_in::sign_in))
            .route("/logout", post(sign_in::sign_out))
            .route("/me", get(me))
            .layer(map_request_with_state(accounts.clone(), authenticated))
            .layer(session_layer(&accounts))
            .with_state(accounts.clone());
        let listener = tokio::net::TcpListener::bind(("127.0.0.1", 0)).await.unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        tokio::spawn(serve(listener, router, Duration::from_secs(30), CancellationToken::new()));
        Self { accounts, url, client: http_client().redirect(Policy::none()).build().unwrap() }
    }

    /// Sends the sign-in form.
    pub async fn sign_in(
        &self,
        name: &str,
        password: &str,
        origin: &str,
        cookie: &str,
    ) -> Response {
        let form = [("name", name), ("password", password), ("next", "/audit?open=3")];
        let request = self.client.post(format!("{}/login", self.url)).form(&form);
        request
            .header("x-forwarded-for", origin)
            .header(header::COOKIE, cookie)
            .send()
            .await
            .unwrap()
    }

    /// Signs in as the administrator and returns the cookie as `name=value`.
    pub async fn cookie(&self) -> String {
        let response = self.sign_in("admin", PASSWORD, "10.0.0.1", "").await;
        set_cookie(&response).split(';').next().unwrap().to_owned()
    }

    /// Returns the name of the user that this cookie belongs to.
    pub async fn current_user(&self, cookie: &str) -> String {
        let response = self
            .client
            .get(format!("{}/me", self.url))
            .header(header::COOKIE, cookie)
            .send()
            .await
            .unwrap();
        response.text().await.unwrap()
    }

    /// Sends the sign-out form.
    pub async fn sign_out(&self, cookie: &str) -> Response {
        self.client
            .post(format!("{}/logout", self.url))
            .header(header::COOKIE, cookie)
            .send()
            .await
            .unwrap()
    }
}

/// Returns the configuration of the tests' first administrator.
pub fn admin() -> FirstAdminConfig {
    FirstAdminConfig { name: "admin".into(), password_file: None, password: Some(PASSWORD.into()) }
}

pub fn set_cookie(response: &Response) -> String {
    response
        .headers()
        .get(header::SET_COOKIE)
        .map_or_else(String::new, |value| value.to_str().unwrap().to_owned())
}

/// Returns the `Location` header, or an empty string.
pub fn redirect_target(response: &Response) -> String {
    response
        .headers()
        .get(header::LOCATION)
        .map_or_else(String::new, |value| value.to_str().unwrap().to_owned())
}

async fn me(cx: Option<Extension<RequestContext>>) -> String {
    cx.map_or_else(|| "nobody".to_owned(), |Extension(cx)| cx.actor)
}
