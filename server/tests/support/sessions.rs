//! Opens Menagerie's ZooKeeper sessions without starting a server.

use std::{net::SocketAddr, time::Duration};

use menagerie_model::EnsembleName;
use menagerie_zookeeper::{
    ZnodeCaches,
    session::{CredentialIds, Host, Hosts, Session, SessionParams},
};
use tokio::time::{Instant, sleep};

/// Returns the options to connect to these members, in this order.
pub fn hosts(addresses: &[SocketAddr]) -> SessionParams {
    let host = |address: &SocketAddr| Host {
        pod: address.to_string(),
        address: *address,
        uses_tls: false,
        sasl: None,
        supports_multi_read: true,
        lacks_create2: false,
    };
    SessionParams {
        hosts: Hosts { hosts: addresses.iter().map(host).collect(), resources: Box::new(()) },
        logins: Vec::new(),
        tenant: None,
    }
}

/// Retries until the ensemble accepts a session. Creating one is a write, which other tests' writes
/// can delay beyond Menagerie's timeout.
pub async fn open_session(
    znode_caches: &ZnodeCaches,
    name: &EnsembleName,
    options: impl Fn() -> SessionParams,
) -> Session {
    let deadline = Instant::now() + Duration::from_secs(60);
    loop {
        match znode_caches.sessions.get(name, CredentialIds::default(), async || options()).await {
            Ok(session) => return session,
            Err(error) => assert!(Instant::now() < deadline, "{error:?}"),
        }
        sleep(Duration::from_millis(500)).await;
    }
}
