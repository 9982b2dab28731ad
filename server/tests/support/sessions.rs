//! Opens Menagerie's ZooKeeper sessions without starting a server.

use std::{net::SocketAddr, time::Duration};

use menagerie_model::EnsembleName;
use menagerie_zookeeper::{
    Browsing,
    session::{Host, Hosts, KnownAs, Opening, Session},
};
use tokio::time::{Instant, sleep};

/// Returns the options to connect to these members, in this order.
pub fn hosts(addresses: &[SocketAddr]) -> Opening {
    let host = |address: &SocketAddr| Host { pod: address.to_string(), address: *address, by_tls: false, reads_many: true };
    Opening { hosts: Hosts { hosts: addresses.iter().map(host).collect(), keep: Box::new(()) }, logins: Vec::new() }
}

/// Retries until the ensemble accepts a session. Creating one is a write, which other tests' writes can delay beyond Menagerie's timeout.
pub async fn opened(browsing: &Browsing, name: &EnsembleName, opening: impl Fn() -> Opening) -> Session {
    let end = Instant::now() + Duration::from_secs(60);
    loop {
        match browsing.sessions.get(name, KnownAs::default(), async || opening()).await {
            Ok(session) => return session,
            Err(error) => assert!(Instant::now() < end, "{error:?}"),
        }
        sleep(Duration::from_millis(500)).await;
    }
}
