//! Obtains an API token as a user would: signs in through the form, then creates the token through REST.

use std::{fs, path::Path, time::Duration};

use reqwest::{Client, Response, header, redirect::Policy};
use serde_json::{Value, json};
use tokio::time::{Instant, sleep};

use crate::{BoxError, ChaosResult};

/// Long enough for a new server to create its tables.
const SIGN_IN_TIMEOUT: Duration = Duration::from_secs(90);

/// Creates a token with full permissions.
pub async fn create_token(url: &str, password: &Path) -> ChaosResult<String> {
    let client = Client::builder().redirect(Policy::none()).timeout(Duration::from_secs(20)).build()?;
    let password = fs::read_to_string(password)?;
    let form = [("name", "admin"), ("password", password.trim()), ("next", "/")];
    let deadline = Instant::now() + SIGN_IN_TIMEOUT;
    let cookie = loop {
        let result = client.post(format!("{url}/login")).header("sec-fetch-site", "same-origin").form(&form).send().await;
        if let Some(cookie) = result.ok().as_ref().and_then(session_cookie) {
            break cookie;
        }
        if Instant::now() > deadline {
            return Err(BoxError::from("could not sign in: see the replica's log"));
        }
        sleep(Duration::from_millis(300)).await;
    };
    let body = json!({ "name": format!("harm-{}", std::process::id()), "role": "admin", "scope": "*", "days": 2 });
    let request = client.post(format!("{url}/api/v1/tokens")).header(header::COOKIE, cookie).header("sec-fetch-site", "same-origin");
    let response: Value = request.json(&body).send().await?.error_for_status()?.json().await?;
    Ok(response["secret"].as_str().ok_or("no secret in the response")?.to_owned())
}

/// Returns the session cookie of a sign-in response, or `None` if the sign-in was rejected.
fn session_cookie(response: &Response) -> Option<String> {
    let redirects_home = response.headers().get(header::LOCATION).is_some_and(|to| to == "/");
    let cookie = response.headers().get(header::SET_COOKIE)?.to_str().ok()?.split(';').next()?.to_owned();
    redirects_home.then_some(cookie)
}
