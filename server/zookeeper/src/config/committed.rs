//! Reading the committed configuration as any client may (3.5.3 on): one short session through the first member that takes it, which ends with the
//! answer. A session is a write of the whole ensemble, so this is asked seldom.

use std::time::Duration;

use tokio::time::timeout;
use zookeeper_client::{Client, Error};

use super::{EnsembleConfig, parse};
use crate::session::Hosts;

/// The time for one member: a session, and one read.
const LIMIT: Duration = Duration::from_secs(3);
/// How soon the ensemble forgets the session of a panel that died.
const SESSION_TIMEOUT: Duration = Duration::from_secs(6);

/// What a member told: `Some(None)` where there is no configuration that can be understood, `None` where nobody answered.
pub async fn committed(hosts: &Hosts) -> Option<Option<EnsembleConfig>> {
    for host in &hosts.hosts {
        match timeout(LIMIT, read(&host.address.to_string())).await {
            Ok(Ok(text)) => return Some(str::from_utf8(&text).ok().and_then(parse)),
            // A standalone server, or one of before 3.5, has no such znode; before 3.5.3 only the super-user may read it.
            Ok(Err(Error::NoNode | Error::NoAuth)) => return Some(None),
            Ok(Err(_)) | Err(_) => {}
        }
    }
    None
}

async fn read(address: &str) -> Result<Vec<u8>, Error> {
    let client = Client::connector().with_session_timeout(SESSION_TIMEOUT).with_fail_eagerly().connect(address).await?;
    client.get_config().await.map(|(text, _)| text)
}
