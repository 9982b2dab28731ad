//! Buffers the last use of accounts and tokens in memory. It is written periodically, so that no request waits for the write.

use std::{
    collections::HashMap,
    sync::{Arc, Mutex, PoisonError},
};

use menagerie_model::Timestamp;
use uuid::Uuid;

/// The limit on accounts, and on tokens, between two flushes. The rest are recorded at a later use.
const REMEMBERED: usize = 10_000;

/// The activity since the last flush.
#[derive(Clone, Debug, Default)]
pub(super) struct Seen {
    noted: Arc<Mutex<Noted>>,
}

/// Last-use times of accounts and tokens, with the client address for tokens.
#[derive(Debug, Default)]
pub(super) struct Noted {
    pub accounts: HashMap<Uuid, Timestamp>,
    pub tokens: HashMap<Uuid, (String, Timestamp)>,
}

impl Seen {
    pub(super) fn note(&self, account: Uuid, token: Option<(Uuid, &str)>, now: Timestamp) {
        let mut noted = self.noted.lock().unwrap_or_else(PoisonError::into_inner);
        if noted.accounts.len() < REMEMBERED {
            noted.accounts.insert(account, now);
        }
        if let Some((token, origin)) = token
            && noted.tokens.len() < REMEMBERED
        {
            noted.tokens.insert(token, (origin.to_owned(), now));
        }
    }

    pub(super) fn take(&self) -> Noted {
        std::mem::take(&mut *self.noted.lock().unwrap_or_else(PoisonError::into_inner))
    }
}
