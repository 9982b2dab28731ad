//! Keeps the access cache in sync with Postgres, ends expired roles, and records last-seen times
//! and denied requests.
//!
//! # Invariants
//!
//! - Database triggers increase `access_revision` with every change. It is checked twice a second,
//!   and the cache is reloaded when it differs.

use std::time::Duration;

use menagerie_core::context::Denial;
use menagerie_model::{access::Verb, actions::ActionKind, audit::AuditAction};
use menagerie_service::Services;
use menagerie_store::AuditIntent;
use serde_json::json;
use tokio::{
    sync::mpsc,
    time::{Instant, sleep},
};
use tokio_util::sync::CancellationToken;
use tracing::{debug, error};

/// A change on another replica takes effect here within this interval, plus the time to reload the
/// cache.
const REFRESH_INTERVAL: Duration = Duration::from_millis(500);
/// How often last-seen times are written and expired bindings are audited.
const WRITE_INTERVAL: Duration = Duration::from_secs(10);

/// Keeps the access cache current until cancelled.
pub(crate) async fn run(services: Services, stop: CancellationToken) {
    tokio::join!(follow_postgres(&services, &stop), evict_expired_bindings(&services, &stop));
}

/// Runs apart from [`follow_postgres`], so that a hanging query doesn't keep an expired role's
/// streams open.
async fn evict_expired_bindings(services: &Services, stop: &CancellationToken) {
    while stop.run_until_cancelled(sleep(REFRESH_INTERVAL)).await.is_some() {
        services.accounts.evict_expired_bindings();
    }
}

/// Refreshes the access cache. While Postgres is unavailable, the cache keeps its contents.
async fn follow_postgres(services: &Services, stop: &CancellationToken) {
    let mut written_at = Instant::now();
    loop {
        tokio::select! {
            () = stop.cancelled() => return,
            () = sleep(REFRESH_INTERVAL) => {}
        }
        if let Err(error) = services.accounts.refresh().await {
            debug!("{}", error.chain());
        }
        if written_at.elapsed() >= WRITE_INTERVAL {
            written_at = Instant::now();
            if let Err(error) = services.access().sweep_expired_bindings().await {
                debug!("{}", error.chain());
            }
            if let Err(error) = services.accounts.flush_activity().await {
                debug!("{}", error.chain());
            }
        }
    }
}

/// Writes denied requests to the audit log until cancelled.
pub(crate) async fn audit_denials(
    services: Services,
    mut denials: mpsc::Receiver<Denial>,
    stop: CancellationToken,
) {
    loop {
        let denial = tokio::select! {
            () = stop.cancelled() => return,
            denial = denials.recv() => denial,
        };
        let Some(denial) = denial else { return };
        let request_id = denial.request_id.clone();
        if let Err(error) = services
            .store
            .record_refused(&audit_intent(denial, services.clock.now()), "forbidden")
            .await
        {
            error!(request.id = request_id, error = %error, "could not record a denied request");
        }
    }
}

fn audit_intent(denial: Denial, at: menagerie_model::Timestamp) -> AuditIntent {
    AuditIntent {
        at,
        actor: denial.actor,
        action: match denial.verb {
            Verb::ZnodeWrite => AuditAction::WriteZnode,
            Verb::ZnodeDelete => AuditAction::DeleteZnode,
            // Actions can share a verb. The denial is recorded under the one that the verb is named
            // after.
            verb => ActionKind::from_key(verb.into_str())
                .map_or(AuditAction::AccessDenied, |action| action.descriptor().audit_action),
        },
        ensemble: denial.ensemble,
        reason: None,
        origin: denial.origin,
        request_id: denial.request_id,
        operation: None,
        before: Some(json!({ "verb": denial.verb.into_str() }).to_string()),
        after: None,
        token: denial.token,
    }
}
