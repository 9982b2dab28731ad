//! Reading the audit, and checking that it is whole.

use std::time::Duration;

use menagerie_core::{context::OpContext, error::Result};
use menagerie_model::{
    Verb,
    access::Scope,
    audit::{AuditEvent, AuditPage, AuditQuery, CHAIN, Chain},
};
use menagerie_store::ChainState;
pub use menagerie_store::audit_fault as unreadable;
use tokio::{sync::Semaphore, time::timeout};

use super::Services;

/// Events that an export reads at once.
const PIECE: usize = 500;
/// A page has a minute for its answer.
const CHECKED_WITHIN: Duration = Duration::from_secs(50);

impl Services {
    /// One page of the audit, as far as the roles reach. What belongs to no ensemble is for those who may read all of it.
    pub async fn list_audit(&self, cx: &OpContext, query: &AuditQuery) -> Result<AuditPage> {
        let scopes = cx.authorize_somewhere(Verb::AuditRead)?;
        let chain = if query.check == CHAIN { Some(self.check_audit(cx).await?) } else { None };
        let can_check = cx.rights().may_within(Verb::AuditRead, &Scope::Everything);
        Ok(AuditPage { chain, can_check, ..self.store.list_audit(query, &scopes, self.clock.now()).await? })
    }

    /// The next events for an export, and the number below which it goes on. Each piece is decided anew.
    pub async fn export_audit(&self, cx: &OpContext, query: &AuditQuery) -> Result<(Vec<AuditEvent>, Option<i64>)> {
        let scopes = cx.authorize_somewhere(Verb::AuditRead)?;
        Ok(self.store.audit_piece(query, &scopes, PIECE).await?)
    }

    /// Checks the whole chain, one check at a time: it reads every record.
    pub async fn check_audit(&self, cx: &OpContext) -> Result<Chain> {
        static ONE: Semaphore = Semaphore::const_new(1);
        cx.authorize_within(Verb::AuditRead, &Scope::Everything)?;
        let checked = timeout(CHECKED_WITHIN, async {
            let _one = ONE.acquire().await;
            self.store.verify_chain().await
        });
        Ok(match checked.await {
            Ok(Ok(ChainState::Verified { rows, last_hash })) => Chain::Whole { records: rows, last_hash },
            Ok(Ok(ChainState::Broken { number })) => Chain::Broken { number },
            Ok(Err(error)) => return Err(error.into()),
            Err(_) => Chain::TooLong,
        })
    }
}
