//! Reads the audit log and verifies its hash chain.

pub(crate) mod audited;

use std::time::Duration;

use menagerie_core::{clock::Clock, context::RequestContext, error::Result};
use menagerie_model::{
    Verb,
    access::Scope,
    audit::{AuditEvent, AuditQuery, ChainStatus},
};
use menagerie_store::{AuditList, ChainState, Store};
use menagerie_view::audit::{AuditPage, VERIFY_CHAIN};
use tokio::{sync::Semaphore, time::timeout};
use typed_builder::TypedBuilder;
use uuid::Uuid;

use crate::boxed;

pub use menagerie_store::invalid_audit_field;

/// The number of events that an export reads per query.
const EXPORT_BATCH_SIZE: usize = 500;
/// Stays below the one minute that a page has to respond.
const VERIFY_TIMEOUT: Duration = Duration::from_secs(50);

/// The sender of a request, before authentication.
#[derive(Clone, Debug)]
pub struct Visitor {
    /// The client's address.
    pub origin: String,
    pub request_id: String,
}

impl Visitor {
    /// Stands for Menagerie itself, in work that no client is waiting for.
    pub(crate) fn internal() -> Self {
        Self { origin: "menagerie".into(), request_id: Uuid::now_v7().to_string() }
    }
}

/// Writes and reads the audit log.
#[derive(Clone, TypedBuilder)]
pub struct AuditService {
    clock: Clock,
    store: Store,
}

impl AuditService {
    /// Lists one page of the events that the caller may read. Events without an ensemble need
    /// permission on the whole fleet.
    #[boxed]
    pub async fn list_audit(&self, cx: &RequestContext, query: &AuditQuery) -> Result<AuditPage> {
        let scopes = cx.authorize_somewhere(Verb::AuditRead)?;
        let chain =
            if query.check == VERIFY_CHAIN { Some(self.verify_audit(cx).await?) } else { None };
        let can_check = cx.rights().may_within(Verb::AuditRead, &Scope::Everything);
        let now = self.clock.now();
        let AuditList { events, next_before, matched, invalid_field } =
            self.store.list_audit(query, &scopes).await?;
        Ok(AuditPage { events, next_before, matched, invalid_field, chain, can_check, now })
    }

    /// Returns the next batch of an export, and the event number below which to continue. Each
    /// batch is authorised again.
    #[boxed]
    pub async fn export_audit(
        &self,
        cx: &RequestContext,
        query: &AuditQuery,
    ) -> Result<(Vec<AuditEvent>, Option<i64>)> {
        let scopes = cx.authorize_somewhere(Verb::AuditRead)?;
        Ok(self.store.audit_batch(query, &scopes, EXPORT_BATCH_SIZE).await?)
    }

    /// Verifies the whole chain. Only one verification runs at a time, because it reads every
    /// record.
    #[boxed]
    pub async fn verify_audit(&self, cx: &RequestContext) -> Result<ChainStatus> {
        static VERIFY_LOCK: Semaphore = Semaphore::const_new(1);
        cx.authorize_within(Verb::AuditRead, &Scope::Everything)?;
        let verification = timeout(VERIFY_TIMEOUT, async {
            let _permit = VERIFY_LOCK.acquire().await;
            self.store.verify_chain().await
        });
        Ok(match verification.await {
            Ok(Ok(ChainState::Verified { rows, last_hash })) => {
                ChainStatus::Intact { records: rows, last_hash }
            }
            Ok(Ok(ChainState::Broken { number })) => ChainStatus::Broken { number },
            Ok(Err(error)) => return Err(error.into()),
            Err(_) => ChainStatus::TooLong,
        })
    }
}
