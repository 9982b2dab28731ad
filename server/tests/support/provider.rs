//! A real OpenID Connect provider with one user, and a browser that signs in to it.

use std::{
    net::SocketAddr,
    process::{Child, Stdio},
    time::Duration,
};

use menagerie_core::tls::http_client;
use reqwest::{Client, Response, redirect::Policy};
use serde_json::json;

use super::{environment::program, process::free_address, test_server::client_builder};

/// The OIDC client secret.
pub const SECRET: &str = "what only the panel and the provider know";
pub const MEI: &str = "mei@acme.example";
pub const PASSWORD: &str = "password";
const PASSWORD_HASH: &str = "$2a$10$2b2cU8CPhOTaGrs1HRQuAueS7JTT5ZHsHSzYiFPm1leZck7Mc8T4W";

/// A dex process. A restart discards all its sessions and generates new keys.
pub struct Provider {
    address: SocketAddr,
    menagerie_url: String,
    child: Option<Child>,
}

impl Provider {
    /// Starts dex with a client for the Menagerie at this URL.
    pub async fn start(menagerie_url: &str) -> Self {
        let mut this =
            Self { address: free_address(), menagerie_url: menagerie_url.into(), child: None };
        this.restart().await;
        this
    }

    pub fn issuer(&self) -> String {
        format!("http://{}", self.address)
    }

    pub fn stop(&mut self) {
        if let Some(mut child) = self.child.take() {
            drop(child.kill());
            drop(child.wait());
        }
    }

    /// Restarts dex at the same address.
    pub async fn restart(&mut self) {
        self.stop();
        let config = json!({
            "issuer": self.issuer(),
            "storage": {"type": "memory"},
            "web": {"http": self.address.to_string()},
            "oauth2": {"skipApprovalScreen": true},
            "sessions": {"absoluteLifetime": "24h", "validIfNotUsedFor": "1h"},
            "enablePasswordDB": true,
            "staticClients": [{
                "id": "menagerie",
                "name": "Menagerie",
                "secret": SECRET,
                "redirectURIs": [format!("{}/login/company/back", self.menagerie_url)],
                "postLogoutRedirectURIs": [format!("{}/login", self.menagerie_url)],
            }],
            "staticPasswords": [{
                "email": MEI,
                "hash": PASSWORD_HASH,
                "username": "mei",
                "preferredUsername": "mei",
                "userID": "08a8684b",
                "groups": ["zk-operators", "staff"],
            }],
        });
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(file.path(), config.to_string()).unwrap();
        let mut command = program("dex");
        command
            .arg("serve")
            .arg(file.path())
            .env("DEX_SESSIONS_ENABLED", "true")
            .stdout(Stdio::null())
            .stderr(Stdio::null());
        self.child = Some(command.spawn().unwrap());
        let discovery_url = format!("{}/.well-known/openid-configuration", self.issuer());
        for _ in 0..300 {
            if http_client()
                .build()
                .unwrap()
                .get(&discovery_url)
                .send()
                .await
                .is_ok_and(|response| response.status() == 200)
            {
                return;
            }
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
        panic!("the provider is not responding");
    }
}

impl Drop for Provider {
    fn drop(&mut self) {
        self.stop();
    }
}

/// An HTTP client that keeps cookies like a user's browser.
pub struct Browser {
    client: Client,
    menagerie_url: String,
}

impl Browser {
    pub fn new(menagerie_url: &str) -> Self {
        Self {
            client: client_builder().cookie_store(true).redirect(Policy::none()).build().unwrap(),
            menagerie_url: menagerie_url.into(),
        }
    }

    pub async fn get(&self, path: &str) -> Response {
        self.client.get(format!("{}{path}", self.menagerie_url)).send().await.unwrap()
    }

    pub async fn post(&self, path: &str) -> Response {
        self.post_form(path, &[]).await
    }

    pub async fn post_form(&self, path: &str, form: &[(&str, &str)]) -> Response {
        self.client
            .post(format!("{}{path}", self.menagerie_url))
            .header("sec-fetch-site", "same-origin")
            .form(form)
            .send()
            .await
            .unwrap()
    }

    /// Follows redirects within the provider. Returns the Menagerie path that they lead back to, or
    /// else the URL and body of the last page.
    async fn follow(&self, mut response: Response) -> Result<String, (String, String)> {
        loop {
            let url = response.url().clone();
            let Some(next) = response
                .headers()
                .get("location")
                .and_then(|to| to.to_str().ok())
                .map(|to| url.join(to).unwrap().to_string())
            else {
                return Err((url.to_string(), response.text().await.unwrap()));
            };
            if let Some(path) = next.strip_prefix(&self.menagerie_url) {
                return Ok(path.to_owned());
            }
            response = self.client.get(next).send().await.unwrap();
        }
    }

    /// Starts a sign-in, and enters the password if the provider asks for it. Returns the callback
    /// path without visiting it.
    pub async fn authorize(&self, next: &str) -> String {
        let (url, page) =
            match self.follow(self.get(&format!("/login/company?next={next}")).await).await {
                Ok(callback) => return callback,
                Err(form) => form,
            };
        assert!(page.contains("name=\"password\""), "{url}: {page}");
        // dex calls the field `login`, and Keycloak `username`.
        self.submit(&url, &page, &[("login", MEI), ("username", MEI), ("password", PASSWORD)]).await
    }

    /// Submits the form on a provider's page, and returns the Menagerie path that it redirects to.
    async fn submit(&self, url: &str, page: &str, fields: &[(&str, &str)]) -> String {
        let action = attribute_after(page, "action=\"")
            .unwrap_or_else(|| panic!("{url} has no form: {page}"));
        let target = reqwest::Url::parse(url).unwrap().join(&action).unwrap();
        let response = self.client.post(target).form(fields).send().await.unwrap();
        self.follow(response).await.unwrap_or_else(|(url, page)| panic!("{url}: {page}"))
    }

    /// Returns whether the provider has no session for this browser.
    pub async fn needs_password(&self) -> bool {
        self.follow(self.get("/login/company").await)
            .await
            .is_err_and(|(_, page)| page.contains("name=\"password\""))
    }

    /// Follows the redirect to the provider's sign-out, and returns the Menagerie path that it ends
    /// at.
    pub async fn finish_sign_out(&self, redirect: Response) -> String {
        self.follow(redirect).await.unwrap_or_else(|(url, page)| panic!("{url}: {page}"))
    }

    /// Completes a sign-in and returns the target of the final redirect.
    pub async fn sign_in(&self, next: &str) -> String {
        let callback = self.authorize(next).await;
        super::test_server::TestServer::location(&self.get(&callback).await)
    }
}

fn attribute_after(page: &str, start: &str) -> Option<String> {
    let (value, _) = page.split_once(start)?.1.split_once('"')?;
    Some(value.replace("&amp;", "&"))
}
