//! Checks that a member serves a client: opens a session, syncs and reads.
//!
//! Opening and closing the session are transactions that need the quorum, but no znode is written.

use std::time::Duration;

use menagerie_core::{
    error::LogError,
    observed::{
        Mode, ProbeOutcome,
        canary::{CanaryFault, CanaryOutcome},
    },
};
use tokio::{
    net::TcpStream,
    time::{Instant, timeout},
};
use zookeeper_client::{Client, Error};

use super::{four_letter, session::Host};

const REQUEST_TIMEOUT: Duration = Duration::from_secs(5);
/// The client gives up on a silent connection after 40% of this, which must be later than
/// [`REQUEST_TIMEOUT`].
const SESSION_TIMEOUT: Duration = Duration::from_secs(15);
const CLOSE_TIMEOUT: Duration = Duration::from_secs(2);

/// Runs one session. `is_open` says that the server is known to serve clients without a login.
/// `on_open` gets the session's ID.
pub async fn check<F: Future<Output = ()>>(
    host: &Host,
    is_open: bool,
    on_open: impl FnOnce(i64) -> F,
) -> CanaryOutcome {
    let began_at = Instant::now();
    let client = match connect(host).await {
        Ok(client) => client,
        Err(error) if is_login_refused(host, &error).await => return CanaryOutcome::Denied,
        Err(error) => return confirm(host, "createSession", &error).await,
    };
    on_open(client.session_id().0).await;
    let outcome = match sync_and_read(&client).await {
        Ok(()) => CanaryOutcome::Served(began_at.elapsed()),
        Err((_, Error::AuthFailed)) => CanaryOutcome::Denied,
        Err((request, error))
            if is_open
                || host.sasl.is_some()
                || matches!(error, Error::Timeout | Error::Throttled) =>
        {
            confirm(host, request, &error).await
        }
        // A server that requires a login grants the session, and may end it at the first request
        // without an answer.
        Err(_) => CanaryOutcome::Denied,
    };
    close(client).await;
    outcome
}

async fn connect(host: &Host) -> Result<Client, Error> {
    within_time(
        host.connector()
            .with_session_timeout(SESSION_TIMEOUT)
            .with_fail_eagerly()
            .connect(&host.address.to_string()),
    )
    .await
}

/// A refused login can look like a lost connection, but then the server grants a session without
/// one.
async fn is_login_refused(host: &Host, error: &Error) -> bool {
    if host.sasl.is_none() || matches!(error, Error::AuthFailed | Error::Timeout) {
        return *error == Error::AuthFailed;
    }
    let Some(client) = connect(&Host { sasl: None, ..host.clone() })
        .await
        .ok_or_debug("could not connect without a login")
    else {
        return false;
    };
    close(client).await;
    true
}

async fn within_time<T>(request: impl Future<Output = Result<T, Error>>) -> Result<T, Error> {
    timeout(REQUEST_TIMEOUT, request).await.unwrap_or(Err(Error::Timeout))
}

/// Returns the request that failed.
async fn sync_and_read(client: &Client) -> Result<(), (&'static str, Error)> {
    within_time(client.sync("/")).await.map_err(|error| ("sync", error))?;
    match within_time(client.check_stat("/")).await {
        // An ACL's refusal is an answer too.
        Ok(_) | Err(Error::NoAuth) => Ok(()),
        Err(error) => Err(("exists", error)),
    }
}

/// Blames the member only if it says, on the same route, that it serves.
async fn confirm(host: &Host, request: &'static str, error: &Error) -> CanaryOutcome {
    let ask = async {
        let stream = TcpStream::connect(host.address)
            .await
            .ok_or_debug("could not connect after a failed session")?;
        four_letter::srvr(stream, REQUEST_TIMEOUT)
            .await
            .ok_or_debug("could not run `srvr` after a failed session")
    };
    match timeout(REQUEST_TIMEOUT, ask).await {
        Ok(Some(ProbeOutcome::Serving { mode, .. })) if mode != Mode::ReadOnly => {
            CanaryOutcome::Failed(CanaryFault { request, is_timeout: *error == Error::Timeout })
        }
        _ => CanaryOutcome::Unreachable,
    }
}

/// Waits for the session's end, because the caller may then close the route to the member.
pub(crate) async fn close(client: Client) {
    let mut states = client.state_watcher();
    let mut state = client.state();
    drop(client);
    let closed = async {
        while !state.is_terminated() {
            state = states.changed().await;
        }
    };
    timeout(CLOSE_TIMEOUT, closed).await.ok_or_debug("could not close a session");
}
