//! Verifies passwords. A Kubernetes object only claims that one is set; logging in shows whether a
//! member accepts it.

use std::time::Duration;

use menagerie_core::error::LogError;
use secrecy::SecretString;
use tokio::time::timeout;

use super::session::{Host, Hosts, SaslLogin};

/// The time allowed per member to open a session and query its identities.
const LOGIN_TIMEOUT: Duration = Duration::from_secs(3);

/// Returns whether this is the super-user's password, according to the first member that can report
/// it (ZooKeeper 3.7 and later). Returns `None` if none does.
pub async fn is_super_password(hosts: &Hosts, password: &str) -> Option<bool> {
    for host in &hosts.hosts {
        let login = timeout(LOGIN_TIMEOUT, try_login(host, password))
            .await
            .unwrap_or(Err(zookeeper_client::Error::Timeout));
        if let Some(is_super) = login.ok_or_debug("could not check the superuser's password") {
            return Some(is_super);
        }
    }
    None
}

/// Returns whether the member serves a session with the host's SASL login, or without one. `None`
/// if it doesn't respond in time.
pub async fn is_served(host: &Host) -> Option<bool> {
    let request = async {
        host.connector()
            .with_fail_eagerly()
            .connect(&host.address.to_string())
            .await?
            .get_config()
            .await
    };
    timeout(LOGIN_TIMEOUT, request)
        .await
        .ok_or_debug("could not check a login")
        .map(|response| response.is_ok())
}

/// Returns whether the member gives this login a SASL identity (ZooKeeper 3.7 and later). `None` if
/// that can't be told.
pub async fn accepts_sasl(host: &Host, user: &str, password: &SecretString) -> Option<bool> {
    let login = SaslLogin { user: user.to_owned(), password: password.clone() };
    let connector = Host { sasl: Some(login), ..host.clone() }.connector().with_fail_eagerly();
    let request =
        async { connector.connect(&host.address.to_string()).await?.list_auth_users().await };
    match timeout(LOGIN_TIMEOUT, request).await.ok_or_debug("could not check a login")? {
        Ok(users) => Some(users.iter().any(|user| user.scheme() == "sasl")),
        Err(zookeeper_client::Error::AuthFailed) => Some(false),
        // A refusal can look like a lost connection, so a session without the login must work.
        Err(_) => is_served(host).await?.then_some(false),
    }
}

/// Like [`accepts_sasl`], for the first of the members.
pub async fn first_accepts_sasl(
    hosts: &Hosts,
    user: &str,
    password: &SecretString,
) -> Option<bool> {
    accepts_sasl(hosts.hosts.first()?, user, password).await
}

async fn try_login(host: &Host, password: &str) -> Result<bool, zookeeper_client::Error> {
    let identity = format!("super:{password}");
    let client = host
        .connector()
        .with_fail_eagerly()
        .with_auth("digest", identity.as_bytes())
        .connect(&host.address.to_string())
        .await?;
    // A client that sends the password of `-Dzookeeper.DigestAuthenticationProvider.superDigest`
    // gets a `super` identity in addition to its `digest` one.
    Ok(client.list_auth_users().await?.iter().any(|user| user.scheme() == "super"))
}
