//! Verifies the super-user password. A Kubernetes object only claims that one is set; logging in shows whether a member accepts it.

use std::time::Duration;

use tokio::time::timeout;
use zookeeper_client::Client;

use super::session::Hosts;

/// The time allowed per member to open a session and query its identities.
const LOGIN_TIMEOUT: Duration = Duration::from_secs(3);

/// Returns whether this is the super-user's password, according to the first member that can report it (ZooKeeper 3.7 and later). Returns
/// `None` if none does.
pub async fn is_super_password(hosts: &Hosts, password: &str) -> Option<bool> {
    for host in &hosts.hosts {
        let address = host.address.to_string();
        if let Ok(Ok(is_super)) = timeout(LOGIN_TIMEOUT, try_login(&address, password)).await {
            return Some(is_super);
        }
    }
    None
}

async fn try_login(address: &str, password: &str) -> Result<bool, zookeeper_client::Error> {
    let identity = format!("super:{password}");
    let client = Client::connector().with_fail_eagerly().with_auth("digest", identity.as_bytes()).connect(address).await?;
    // A client that sends the password of `-Dzookeeper.DigestAuthenticationProvider.superDigest` gets a `super` identity in addition to its
    // `digest` one.
    Ok(client.list_auth_users().await?.iter().any(|user| user.scheme() == "super"))
}
