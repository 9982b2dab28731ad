//! Tests whether a member is in contact with its leader. After a partition, `srvr` reports the old
//! role for up to `syncLimit` ticks.

use std::time::Duration;

use tokio::time::timeout;
use zookeeper_client::Error;

use crate::session::Host;

const RESPONSE_TIMEOUT: Duration = Duration::from_secs(4);
/// The client gives up after 40% of this time, which must be later than [`RESPONSE_TIMEOUT`].
const SESSION_TIMEOUT: Duration = Duration::from_secs(12);

/// How a member reacts to a new session and its `sync`, which it passes on to the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Contact {
    Responded,
    /// This says nothing about the leader. A member also refuses clients for reasons of its own,
    /// such as a missing certificate.
    Refused,
    Silent,
}

/// Opens a short session with the member.
pub async fn test(host: &Host) -> Contact {
    match timeout(RESPONSE_TIMEOUT, sync(host)).await {
        Ok(Ok(())) => Contact::Responded,
        Ok(Err(_)) => Contact::Refused,
        Err(_) => Contact::Silent,
    }
}

async fn sync(host: &Host) -> Result<(), Error> {
    let client = host
        .connector()
        .with_session_timeout(SESSION_TIMEOUT)
        .with_fail_eagerly()
        .connect(&host.address.to_string())
        .await?;
    // A local session opens without the leader.
    client.sync("/").await
}

#[cfg(test)]
mod tests {
    use tokio::net::TcpListener;

    use super::*;

    async fn listen() -> (TcpListener, Host) {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let address = listener.local_addr().unwrap();
        (
            listener,
            Host {
                pod: "zk-0".into(),
                address,
                uses_tls: false,
                supports_multi_read: true,
                lacks_create2: false,
                sasl: None,
            },
        )
    }

    #[tokio::test]
    async fn member_that_never_responds_is_silent() {
        let (_listener, host) = listen().await;
        assert_eq!(test(&host).await, Contact::Silent);
    }

    #[tokio::test]
    async fn member_that_closes_the_connection_has_refused() {
        let (listener, host) = listen().await;
        tokio::spawn(async move { while listener.accept().await.is_ok() {} });
        assert_eq!(test(&host).await, Contact::Refused);
    }
}
