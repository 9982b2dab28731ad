//! The product's own sessions, opened without a panel.

use std::{net::SocketAddr, time::Duration};

use menagerie_model::EnsembleName;
use menagerie_zookeeper::{
    Browsing,
    session::{Host, Hosts, KnownAs, Opening, Session},
};
use tokio::time::{Instant, sleep};

/// These members, in this order.
pub fn hosts(addresses: &[SocketAddr]) -> Opening {
    let host = |address: &SocketAddr| Host { pod: address.to_string(), address: *address, by_tls: false, reads_many: true };
    Opening { hosts: Hosts { hosts: addresses.iter().map(host).collect(), keep: Box::new(()) }, logins: Vec::new() }
}

/// Waits until the ensemble takes a session. That is a write, which the writes of other tests hold up for longer than the product waits.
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
