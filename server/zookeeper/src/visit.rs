//! Finds out in a short session which server is behind an address, and which other servers it knows. That needs no four-letter command.

use std::time::Duration;

use menagerie_core::error::LogError;
use menagerie_model::MyId;
use tokio::time::timeout;
use zookeeper_client::Error;

use crate::{canary::close, session::Host};

const REQUEST_TIMEOUT: Duration = Duration::from_secs(4);
/// The client gives up on a silent connection after 40% of this.
const SESSION_TIMEOUT: Duration = Duration::from_secs(12);
/// Enough for a hundred servers.
const MAX_CONFIG_BYTES: usize = 16 * 1024;

pub struct Visit {
    pub session: i64,
    /// The text of `/zookeeper/config`, which is empty if there is none to read. `None` if the server didn't answer.
    pub config: Option<String>,
}

impl Visit {
    /// Returns the ID of the server that opened the session, which is the first byte of the session's. A standalone server has 0 or 1.
    pub const fn myid(&self) -> MyId {
        self.session.to_be_bytes()[0]
    }
}

/// Returns `None` if the server grants no session. One that does has a quorum.
pub async fn visit(host: &Host) -> Option<Visit> {
    let connector = host.connector().with_session_timeout(SESSION_TIMEOUT).with_fail_eagerly();
    let connected = timeout(REQUEST_TIMEOUT, connector.connect(&host.address.to_string())).await.unwrap_or(Err(Error::Timeout));
    let client = connected.ok_or_debug("could not open a session at an address")?;
    let config = match timeout(REQUEST_TIMEOUT, client.get_config()).await {
        Ok(Ok((text, _))) if text.len() <= MAX_CONFIG_BYTES => Some(String::from_utf8_lossy(&text).replace('\0', "")),
        // Servers before 3.5 have no such znode. Before 3.5.3 only the super-user may read it.
        Ok(Ok(_) | Err(Error::NoNode | Error::NoAuth)) => Some(String::new()),
        Ok(Err(_)) | Err(_) => None,
    };
    let session = client.session_id().0;
    close(client).await;
    Some(Visit { session, config })
}
