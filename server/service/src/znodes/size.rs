//! Checks writes against the ensemble's `jute.maxbuffer` before they are sent. A server rejects an
//! oversized request by closing the connection, without an error code.

use menagerie_model::EnsembleName;
use menagerie_zookeeper::{
    request_limit::DEFAULT_BYTES,
    session::{Session, Sessions},
    znodes::Write,
};

use super::{ZnodeAccessError, ZnodeService};

impl ZnodeService {
    /// Refuses a write that is too large, and learns how large the session's transactions may be.
    pub(super) async fn check_sizes(
        &self,
        name: &EnsembleName,
        session: &Session,
        writes: &[Write],
    ) -> Result<(), ZnodeAccessError> {
        if let Some(largest) = writes.iter().max_by_key(|write| write.bytes())
            && !self.accepts(name, session, largest.bytes()).await?
        {
            return Err(ZnodeAccessError::TooLarge {
                path: largest.path().clone(),
                bytes: largest.bytes() as u64,
            });
        }
        self.learn_limit(name, session, Write::transaction_bytes(writes)).await
    }

    /// Halves `bytes` until the ensemble accepts a request of that size. The result is cached in
    /// `session.request_limit`.
    pub(super) async fn learn_limit(
        &self,
        name: &EnsembleName,
        session: &Session,
        mut bytes: usize,
    ) -> Result<(), ZnodeAccessError> {
        while !self.accepts(name, session, bytes).await? {
            bytes /= 2;
        }
        Ok(())
    }

    async fn accepts(
        &self,
        name: &EnsembleName,
        session: &Session,
        bytes: usize,
    ) -> Result<bool, ZnodeAccessError> {
        let limit = &session.request_limit;
        // Most ensembles use the default limit, so one probe covers all smaller sizes.
        for probe_bytes in [bytes.max(DEFAULT_BYTES), bytes] {
            if limit.accepts(bytes).is_none() && limit.accepts(probe_bytes).is_none() {
                let sessions = Sessions::default();
                limit
                    .try_size(
                        &self.sessions.spare_session(&sessions, name, session).await?,
                        probe_bytes,
                    )
                    .await?;
            }
        }
        Ok(limit.accepts(bytes) == Some(true))
    }
}
