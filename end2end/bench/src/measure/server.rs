//! The server under test, and a client for it.

use std::{
    fs::OpenOptions,
    path::Path,
    process::{Child, Command, Stdio},
    time::{Duration, Instant},
};

use menagerie_core::tls::http_client;
use reqwest::{Client, Method, Response, StatusCode, header, redirect::Policy};
use serde_json::{Value, json};

use super::Arguments;
use crate::{BenchResult, BoxError};

/// Polls every member every 10 seconds.
pub const SLOW_POLLING: &[(&str, &str)] = &[("MENAGERIE_PROBE__SRVR_INTERVAL_MS", "10000")];
/// Polls calm ensembles as often as all others.
pub const UNIFORM_POLLING: &[(&str, &str)] = &[("MENAGERIE_PROBE__CALM_INTERVAL_MS", "0")];
pub const NO_CLIENT_CHECKS: &[(&str, &str)] =
    &[("MENAGERIE_PROBE__CANARY_INTERVAL_S", "0"), ("MENAGERIE_PROBE__SURVEY_INTERVAL_S", "0")];
pub const DEFAULT_SETTINGS: &[(&str, &str)] = &[];

/// A running server, killed on drop.
pub struct Server {
    process: Child,
    pub url: String,
    pub started: Instant,
}

impl Server {
    /// Starts the server. Its log is written next to its configuration file.
    pub fn start(arguments: &Arguments, environment: &[(&str, &str)]) -> BenchResult<Self> {
        Self::spawn(&arguments.panel, &arguments.config, &arguments.url, environment)
    }

    /// Like [`Self::start`]. `config` must make it listen at `url`.
    pub fn spawn(
        binary: &Path,
        config: &Path,
        url: &str,
        environment: &[(&str, &str)],
    ) -> BenchResult<Self> {
        let log = OpenOptions::new()
            .create(true)
            .append(true)
            .open(config.with_file_name("panel.log"))?;
        let started = Instant::now();
        let process = Command::new(binary)
            .args(["serve", "--config"])
            .arg(config)
            .envs(environment.iter().copied())
            .stdin(Stdio::null())
            .stdout(Stdio::null())
            .stderr(log)
            .spawn()?;
        Ok(Self { process, url: url.to_owned(), started })
    }

    /// Starts a server that sees only one namespace, and waits until it answers.
    pub async fn start_within(
        arguments: &Arguments,
        namespace: &str,
        api: &ApiClient,
    ) -> BenchResult<Self> {
        let server = Self::start(arguments, &[("MENAGERIE_CLUSTERS__0__NAMESPACE", namespace)])?;
        super::startup::wait_for_total(api, "", |_| true).await?;
        Ok(server)
    }

    pub fn pid(&self) -> u32 {
        self.process.id()
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        // All durable state is in Postgres, so the server can be killed at any time.
        drop(self.process.kill());
        drop(self.process.wait());
    }
}

/// An HTTP client with both a web session and an API token.
pub struct ApiClient {
    pub url: String,
    pub client: Client,
    pub cookie: String,
    pub token: String,
}

impl ApiClient {
    /// Signs in as the first administrator and creates a token.
    pub async fn sign_in(server: &Server, password_file: &Path) -> BenchResult<Self> {
        let client = http_client().redirect(Policy::none()).build()?;
        let password = std::fs::read_to_string(password_file)?;
        let form = [("name", "admin"), ("password", password.trim()), ("next", "/")];
        let cookie = loop {
            let send = client
                .post(format!("{}/login", server.url))
                .header("sec-fetch-site", "same-origin")
                .form(&form)
                .send();
            if let Some(cookie) = send.await.ok().as_ref().and_then(session_cookie) {
                break cookie;
            }
            if server.started.elapsed() > Duration::from_secs(30) {
                return Err(BoxError::from(
                    "could not sign in within half a minute: see panel.log",
                ));
            }
            tokio::time::sleep(Duration::from_millis(300)).await;
        };
        // Token names are unique per account, and the database outlives a run.
        let name = format!("bench-{}", std::process::id());
        let body = json!({ "name": name, "role": "editor", "scope": "*", "days": 1 });
        let request = client
            .post(format!("{}/api/v1/tokens", server.url))
            .header(header::COOKIE, &cookie)
            .header("sec-fetch-site", "same-origin");
        let response: Value = request.json(&body).send().await?.error_for_status()?.json().await?;
        let token = response["secret"].as_str().ok_or("no secret in the response")?.to_owned();
        Ok(Self { url: server.url.clone(), client, cookie, token })
    }

    /// Sends a GET as an API client.
    pub async fn get_with_token(&self, path: &str) -> BenchResult<Response> {
        self.get(path, header::AUTHORIZATION, &format!("Bearer {}", self.token)).await
    }

    /// Sends a GET as a browser.
    pub async fn get_with_cookie(&self, path: &str) -> BenchResult<Response> {
        self.get(path, header::COOKIE, &self.cookie).await
    }

    /// Sends JSON to a path below `/api/v1` with the administrator's session.
    pub async fn send_json(&self, method: Method, path: &str, body: &Value) -> BenchResult<Value> {
        let request = self.client.request(method, format!("{}/api/v1{path}", self.url)).json(body);
        let response = request
            .header(header::COOKIE, &self.cookie)
            .header("sec-fetch-site", "same-origin")
            .send()
            .await?;
        if !response.status().is_success() {
            return Err(format!("{path} was refused: {}", response.text().await?).into());
        }
        Ok(if response.status() == StatusCode::NO_CONTENT {
            Value::Null
        } else {
            response.json().await?
        })
    }

    async fn get(
        &self,
        path: &str,
        header: header::HeaderName,
        value: &str,
    ) -> BenchResult<Response> {
        Ok(self
            .client
            .get(format!("{}{path}", self.url))
            .header(header, value)
            .send()
            .await?
            .error_for_status()?)
    }
}

/// Returns the session cookie of a sign-in response, or `None` if the sign-in was rejected.
fn session_cookie(response: &Response) -> Option<String> {
    let redirects_home = response.headers().get(header::LOCATION).is_some_and(|to| to == "/");
    let cookie =
        response.headers().get(header::SET_COOKIE)?.to_str().ok()?.split(';').next()?.to_owned();
    redirects_home.then_some(cookie)
}
