//! Limits how many reads of exact backups run at a time, in all and for each account.

use std::{collections::HashMap, sync::Arc, time::Duration};

use menagerie_core::error::{Error, Result};
use menagerie_model::error::AppError;
use parking_lot::Mutex;
use tokio::{
    sync::{OwnedSemaphorePermit, Semaphore},
    time::timeout,
};
use uuid::Uuid;

const WAIT_S: u32 = 20;
const PARALLEL_EXPORTS: usize = 2;

type ByAccount = Mutex<HashMap<Uuid, Arc<Semaphore>>>;

/// An export lasts as long as its client takes, so it must not hold the slot of a history or a
/// comparison.
pub struct ExportSlots {
    all: Arc<Semaphore>,
    by_account: ByAccount,
}

impl Default for ExportSlots {
    fn default() -> Self {
        Self { all: Arc::new(Semaphore::new(PARALLEL_EXPORTS)), by_account: Mutex::default() }
    }
}

impl ExportSlots {
    pub async fn acquire(&self, account: Uuid) -> Result<[OwnedSemaphorePermit; 2]> {
        acquire(&self.all, &self.by_account, account).await
    }
}

/// Waits for the account's only slot, and then for one of `all`.
pub(super) async fn acquire(
    all: &Arc<Semaphore>,
    by_account: &ByAccount,
    account: Uuid,
) -> Result<[OwnedSemaphorePermit; 2]> {
    let own = {
        let mut by_account = by_account.lock();
        by_account.retain(|_, semaphore| Arc::strong_count(semaphore) > 1);
        by_account.entry(account).or_insert_with(|| Arc::new(Semaphore::new(1))).clone()
    };
    let acquire =
        async { Some([own.acquire_owned().await.ok()?, all.clone().acquire_owned().await.ok()?]) };
    let permits = timeout(Duration::from_secs(WAIT_S.into()), acquire).await;
    let Ok(Some(permits)) = permits else {
        return Err(Error::new(
            AppError::RateLimited { wait_s: WAIT_S },
            "could not read a backup while others are being read",
        ));
    };
    Ok(permits)
}
