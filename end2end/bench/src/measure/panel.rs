//! The server under test, and a client for it.

use std::{
    fs::OpenOptions,
    process::{Child, Command, Stdio},
    time::{Duration, Instant},
};

use reqwest::{Client, Response, header, redirect::Policy};
use serde_json::{Value, json};

use super::Arguments;
use crate::{Failure, Outcome};

/// Polls every member every 10 seconds.
pub const UNHURRIED: &[(&str, &str)] = &[("MENAGERIE_PROBE__SRVR_INTERVAL_MS", "10000")];
/// Polls calm ensembles as often as all others.
pub const ALL_ALIKE: &[(&str, &str)] = &[("MENAGERIE_PROBE__CALM_INTERVAL_MS", "0")];
pub const USUAL: &[(&str, &str)] = &[];

/// A running server, killed on drop.
pub struct Panel {
    process: Child,
    pub url: String,
    pub started: Instant,
}

impl Panel {
    /// Starts the server. Its log is written next to its configuration file.
    pub fn start(arguments: &Arguments, environment: &[(&str, &str)]) -> Outcome<Self> {
        let log = OpenOptions::new().create(true).append(true).open(arguments.config.with_file_name("panel.log"))?;
        let started = Instant::now();
        let process = Command::new(&arguments.panel)
            .args(["serve", "--config"])
            .arg(&arguments.config)
            .envs(environment.iter().copied())
            .stdin(Stdio::null())
            .stdout(Stdio::null())
            .stderr(log)
            .spawn()?;
        Ok(Self { process, url: arguments.url.clone(), started })
    }

    pub fn pid(&self) -> u32 {
        self.process.id()
    }
}

impl Drop for Panel {
    fn drop(&mut self) {
        // All durable state is in Postgres, so the server can be killed at any time.
        drop(self.process.kill());
        drop(self.process.wait());
    }
}

/// An HTTP client with both a web session and an API token.
pub struct Visitor {
    pub url: String,
    pub client: Client,
    pub cookie: String,
    pub token: String,
}

impl Visitor {
    /// Signs in as the first administrator and creates a token.
    pub async fn sign_in(panel: &Panel, arguments: &Arguments) -> Outcome<Self> {
        let client = Client::builder().redirect(Policy::none()).build()?;
        let password = std::fs::read_to_string(&arguments.password_file)?;
        let form = [("name", "admin"), ("password", password.trim()), ("next", "/")];
        let cookie = loop {
            let send = client.post(format!("{}/login", panel.url)).header("sec-fetch-site", "same-origin").form(&form).send();
            if let Some(cookie) = send.await.ok().as_ref().and_then(session) {
                break cookie;
            }
            if panel.started.elapsed() > Duration::from_secs(30) {
                return Err(Failure::from("could not sign in within half a minute: see panel.log"));
            }
            tokio::time::sleep(Duration::from_millis(300)).await;
        };
        // Token names are unique per account, and the database outlives a run.
        let name = format!("bench-{}", std::process::id());
        let wish = json!({ "name": name, "role": "editor", "scope": "*", "days": 1 });
        let asked =
            client.post(format!("{}/api/v1/tokens", panel.url)).header(header::COOKIE, &cookie).header("sec-fetch-site", "same-origin");
        let answer: Value = asked.json(&wish).send().await?.error_for_status()?.json().await?;
        let token = answer["secret"].as_str().ok_or("no secret in the response")?.to_owned();
        Ok(Self { url: panel.url.clone(), client, cookie, token })
    }

    /// Sends a GET as an API client.
    pub async fn ask(&self, path: &str) -> Outcome<Response> {
        self.get(path, header::AUTHORIZATION, &format!("Bearer {}", self.token)).await
    }

    /// Sends a GET as a browser.
    pub async fn visit(&self, path: &str) -> Outcome<Response> {
        self.get(path, header::COOKIE, &self.cookie).await
    }

    async fn get(&self, path: &str, header: header::HeaderName, value: &str) -> Outcome<Response> {
        Ok(self.client.get(format!("{}{path}", self.url)).header(header, value).send().await?.error_for_status()?)
    }
}

/// Returns the session cookie of a sign-in response, or `None` if the sign-in was rejected.
fn session(answer: &Response) -> Option<String> {
    let leads_home = answer.headers().get(header::LOCATION).is_some_and(|to| to == "/");
    let cookie = answer.headers().get(header::SET_COOKIE)?.to_str().ok()?.split(';').next()?.to_owned();
    leads_home.then_some(cookie)
}
