//! Buffers the last use of accounts and tokens in memory. It is written periodically, so that no
//! request waits for the write.

use std::{collections::HashMap, sync::Arc};

use menagerie_model::Timestamp;
use parking_lot::Mutex;
use uuid::Uuid;

/// The limit on accounts, and on tokens, between two flushes. The rest are recorded at a later use.
const MAX_ENTRIES: usize = 10_000;

/// The activity since the last flush.
#[derive(Clone, Debug, Default)]
pub(super) struct ActivityBuffer {
    pending: Arc<Mutex<Activity>>,
}

/// Last-use times of accounts and tokens, with the client address for tokens.
#[derive(Debug, Default)]
pub(super) struct Activity {
    pub accounts: HashMap<Uuid, Timestamp>,
    pub tokens: HashMap<Uuid, (String, Timestamp)>,
}

impl ActivityBuffer {
    pub(super) fn record(&self, account: Uuid, token: Option<(Uuid, &str)>, now: Timestamp) {
        let mut pending = self.pending.lock();
        if pending.accounts.len() < MAX_ENTRIES {
            pending.accounts.insert(account, now);
        }
        if let Some((token, origin)) = token
            && pending.tokens.len() < MAX_ENTRIES
        {
            pending.tokens.insert(token, (origin.to_owned(), now));
        }
    }

    pub(super) fn take(&self) -> Activity {
        std::mem::take(&mut *self.pending.lock())
    }
}
