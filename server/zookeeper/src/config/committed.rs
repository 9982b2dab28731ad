//! Reads the committed configuration in a short session with the first member that accepts one. Any
//! client may read it from 3.5.3 on.
//!
//! Opening a session is a write for the whole ensemble, so callers do this rarely.

use std::time::Duration;

use tokio::time::timeout;
use zookeeper_client::Error;

use super::{EnsembleConfig, parse};
use crate::session::{Host, Hosts};

/// The timeout for connecting to one member and reading.
const MEMBER_TIMEOUT: Duration = Duration::from_secs(3);
/// Short, so that the ensemble soon drops the session if this process dies.
const SESSION_TIMEOUT: Duration = Duration::from_secs(6);

/// Returns `None` if no member responded, and `Some(None)` if there is no readable configuration.
pub async fn read_committed(hosts: &Hosts) -> Option<Option<EnsembleConfig>> {
    for host in &hosts.hosts {
        match timeout(MEMBER_TIMEOUT, read(host)).await {
            Ok(Ok(text)) => return Some(str::from_utf8(&text).ok().and_then(parse)),
            // Standalone servers and those before 3.5 have no such znode. Before 3.5.3 only the
            // super-user may read it.
            Ok(Err(Error::NoNode | Error::NoAuth)) => return Some(None),
            Ok(Err(_)) | Err(_) => {}
        }
    }
    None
}

async fn read(host: &Host) -> Result<Vec<u8>, Error> {
    let client = host
        .connector()
        .with_session_timeout(SESSION_TIMEOUT)
        .with_fail_eagerly()
        .connect(&host.address.to_string())
        .await?;
    client.get_config().await.map(|(text, _)| text)
}
