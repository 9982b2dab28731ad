//! Finds out in short sessions which server is behind an address, which other servers it knows, and
//! which of those share its quorum.

use std::{collections::HashMap, time::Duration};

use futures::future::join_all;
use menagerie_core::{
    error::LogError,
    observed::{Mode, ProbeOutcome},
};
use tokio::{net::TcpStream, time::timeout};
use zookeeper_client::{Client, Connector, Error, SessionInfo};

use crate::{canary::close, four_letter, session::Host};

const REQUEST_TIMEOUT: Duration = Duration::from_secs(4);
/// The client gives up on a silent connection after 40% of this.
const SESSION_TIMEOUT: Duration = Duration::from_secs(12);
/// Enough for a hundred servers.
const MAX_CONFIG_BYTES: usize = 16 * 1024;

pub struct Visit {
    pub session: i64,
    /// The text of `/zookeeper/config`, which is empty if there is none to read. `None` if the
    /// server didn't answer.
    pub config: Option<String>,
}

impl Visit {
    /// Returns the last byte of the ID of the server that opened the session. A standalone server
    /// has 0 or 1.
    pub const fn id_byte(&self) -> u8 {
        self.session.to_be_bytes()[0]
    }
}

/// Returns `None` if the server grants no session. One that does has a quorum.
pub async fn visit(host: &Host) -> Option<Visit> {
    let client = connect(host.connector(), host)
        .await
        .ok_or_debug("could not open a session at an address")?;
    let config = match timeout(REQUEST_TIMEOUT, client.get_config()).await {
        Ok(Ok((text, _))) if text.len() <= MAX_CONFIG_BYTES => {
            Some(String::from_utf8_lossy(&text).replace('\0', ""))
        }
        // Servers before 3.5 have no such znode. Before 3.5.3 only the super-user may read it.
        Ok(Ok(_) | Err(Error::NoNode | Error::NoAuth)) => Some(String::new()),
        Ok(Err(_)) | Err(_) => None,
    };
    let session = client.session_id().0;
    close(client).await;
    Some(Visit { session, config })
}

/// Returns whether the server says that it is standalone. On a copied data folder, its
/// configuration is that of the original.
pub async fn is_standalone(host: &Host) -> bool {
    let Ok(Ok(stream)) = timeout(REQUEST_TIMEOUT, TcpStream::connect(host.address)).await else {
        return false;
    };
    matches!(
        four_letter::srvr(stream, REQUEST_TIMEOUT).await,
        Ok(ProbeOutcome::Serving { mode: Mode::Standalone, .. })
    )
}

pub struct QuorumCheck {
    pub session: i64,
    /// Whether each candidate is in the same running quorum, by [`Host::pod`]. Those that didn't
    /// answer are missing.
    pub is_shared: HashMap<String, bool>,
}

/// Opens a session with one of the `known` servers, and asks each candidate to resume it. Only a
/// server with the same leader can.
///
/// No login is sent. Returns `None` if none of the known servers grants a session.
pub async fn check_quorum(known: &[Host], candidates: &[Host]) -> Option<QuorumCheck> {
    let (first, others) = known.split_first()?;
    let (origin, session) = match open_detached(first).await {
        Some(opened) => opened,
        // All at once, so that the timeouts of an outage don't add up.
        None => join_all(others.iter().map(open_detached)).await.into_iter().flatten().next()?,
    };
    let answers = join_all(
        candidates.iter().map(|host| resume(Client::connector().with_detached(), host, &session)),
    )
    .await;
    // A refusal says nothing if the session has expired meanwhile.
    let is_alive = resume(Client::connector(), origin, &session).await == Some(true);
    let mut is_shared = HashMap::new();
    for (host, answer) in candidates.iter().zip(answers) {
        if let Some(has_resumed) = answer
            && (has_resumed || is_alive)
        {
            is_shared.insert(host.pod.clone(), has_resumed);
        }
    }
    Some(QuorumCheck { session: session.id().0, is_shared })
}

/// Opens a session and leaves it without a connection.
async fn open_detached(host: &Host) -> Option<(&Host, SessionInfo)> {
    let client = connect(Client::connector().with_detached(), host)
        .await
        .ok_or_debug("could not open a session at an address")?;
    let session = client.session().clone();
    close(client).await;
    Some((host, session))
}

/// Returns whether the server knows the session, or `None` if it doesn't say. Ends the session,
/// unless the connector is detached.
async fn resume(connector: Connector, host: &Host, session: &SessionInfo) -> Option<bool> {
    match connect(connector.with_session(session.clone()), host).await {
        Err(Error::SessionExpired) => Some(false),
        result => {
            close(result.ok_or_debug("could not resume a session at an address")?).await;
            Some(true)
        }
    }
}

async fn connect(connector: Connector, host: &Host) -> Result<Client, Error> {
    let connector = connector.with_session_timeout(SESSION_TIMEOUT).with_fail_eagerly();
    timeout(REQUEST_TIMEOUT, connector.connect(&host.address.to_string()))
        .await
        .unwrap_or(Err(Error::Timeout))
}
