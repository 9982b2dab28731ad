//! Revalidates OpenID Connect sessions with the identity provider.

use std::time::Duration;

use menagerie_core::error::Result;
use menagerie_service::Services;
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;
use tracing::{debug, warn};

/// How often to check for sessions that are due for renewal.
const POLL_INTERVAL: Duration = Duration::from_secs(5);

/// Renews sessions until cancelled. Does nothing if no provider is configured.
pub(crate) async fn run(services: Services, stop: CancellationToken) {
    let mut has_listed_tokens = false;
    while services.accounts.oidc().is_some() {
        tokio::select! {
            () = stop.cancelled() => return,
            () = sleep(POLL_INTERVAL) => {}
        }
        if let Err(error) = services.accounts.renew_oidc_sessions().await {
            debug!("{}", error.chain());
        } else if !has_listed_tokens {
            match warn_of_expiring_tokens(&services).await {
                Ok(()) => has_listed_tokens = true,
                Err(error) => debug!("{}", error.chain()),
            }
        }
    }
}

async fn warn_of_expiring_tokens(services: &Services) -> Result<()> {
    for token in services.accounts.tokens_expiring_after_upgrade().await? {
        warn!(
            account.name = token.account_name,
            token.name = token.name,
            token.hint = token.hint,
            at = token.group_roles_end_at.map(|at| at.rfc3339()),
            "a token will lose its roles from groups unless its owner signs in"
        );
    }
    Ok(())
}
