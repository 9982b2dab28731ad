//! Controls bulk changes. Their progress is part of their request, so a pause and the next start
//! compete for one revision.

use crate::{
    AuditIntent, Result, Store, StoredRequest, audit::append_done, error::run_query, requests,
};

impl Store {
    /// Writes a pause, a resumption or an abort with its audit rows. Returns `false` if the request
    /// has changed since it was read.
    pub async fn control_bulk(&self, stored: &StoredRequest, intent: &AuditIntent) -> Result<bool> {
        run_query("control a bulk change", async {
            let mut tx = self.begin().await?;
            if !requests::update(&mut tx, stored).await? {
                return Ok(false);
            }
            append_done(&mut tx, intent).await?;
            tx.commit().await?;
            Ok(true)
        })
        .await
    }
}
