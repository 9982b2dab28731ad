//! Resolves cookies and tokens to callers through the access cache, and keeps that cache in sync with Postgres.

use std::{
    sync::{Arc, atomic::Ordering},
    time::Instant,
};

use menagerie_core::{
    context::{Access, OpContext, Via},
    error::{Error, Result},
};
use menagerie_model::error::AppError;
use tower_sessions::session::Id;
use uuid::Uuid;

use super::{super::access::secret, Accounts, Person, Visitor, web_session};

impl Accounts {
    /// Reloads the access cache if its revision has changed.
    pub async fn refresh(&self) -> Result<()> {
        let revision = self.store.access_revision().await?;
        if self.book.borrow().revision != revision {
            let book = self.store.read_book(self.clock.now()).await?;
            self.book.send_replace(Arc::new(book));
            self.sessions.stale();
        }
        self.known.store(true, Ordering::Relaxed);
        Ok(())
    }

    /// Refreshes the cache after a miss, because another replica may have just added the account or token.
    ///
    /// Only one refresh runs at a time, and it serves every request that arrived before it began. Without Postgres the cache stays
    /// unchanged.
    async fn look_again(&self) {
        let came = Instant::now();
        let mut asked = self.asked.lock().await;
        if asked.is_none_or(|asked| asked < came) {
            *asked = Some(Instant::now());
            let _ = self.refresh().await;
        }
    }

    /// Returns whether the cache has been loaded. Until then, valid callers cannot be distinguished from unknown ones.
    pub fn are_known(&self) -> bool {
        self.known.load(Ordering::Relaxed)
    }

    /// Authenticates a web session. An uncached account has no permissions, so a miss refreshes the cache without waiting for the
    /// background task.
    pub async fn by_session(&self, person: Person, id: &Id, visitor: &Visitor) -> Option<OpContext> {
        if !self.book.borrow().accounts.contains_key(&person.account) {
            self.look_again().await;
        }
        let name = self.book.borrow().accounts.get(&person.account)?.name.clone();
        self.seen.note(person.account, None, self.clock.now());
        Some(self.actor(name, person.account, Via::Session(web_session::key_of(id)), visitor))
    }

    /// Authenticates an API token, including one that was only just created.
    pub async fn by_token(&self, secret: &str, visitor: &Visitor) -> Result<OpContext> {
        let refused = || Error::new(AppError::TokenRefused, "could not accept a token");
        let key = secret::hash_of(secret);
        if !self.book.borrow().tokens.contains_key(&key) {
            self.look_again().await;
        }
        let now = self.clock.now();
        let (token, name) = {
            let book = self.book.borrow();
            let token = book.tokens.get(&key).filter(|token| token.expires_at > now).cloned().ok_or_else(refused)?;
            let name = book.accounts.get(&token.account).map(|account| account.name.clone()).ok_or_else(refused)?;
            (token, name)
        };
        self.seen.note(token.account, Some((token.id, &visitor.origin)), now);
        Ok(self.actor(name, token.account, Via::Token(key, token.label), visitor))
    }

    fn actor(&self, actor: String, account: Uuid, via: Via, visitor: &Visitor) -> OpContext {
        OpContext {
            actor,
            access: Access::new(self.book.subscribe(), account, via),
            request_id: visitor.request_id.clone(),
            origin: visitor.origin.clone(),
            denials: self.denials.clone(),
        }
    }

    /// Returns whether a caller's session or token is still valid. Streams check this after every access change.
    pub async fn is_in(&self, cx: &OpContext) -> bool {
        let is_known = self.book.borrow().accounts.contains_key(&cx.account());
        is_known
            && match cx.access.via() {
                Via::Session(key) => self.sessions.is_live(*key).await,
                Via::Token(..) => cx.access.ends_at().is_some_and(|end| end > self.clock.now()),
            }
    }

    /// Writes the buffered last-use times of accounts and tokens to Postgres.
    pub async fn write_seen(&self) -> Result<()> {
        let noted = self.seen.take();
        let Some(last) = noted.accounts.values().max().copied() else { return Ok(()) };
        let ids: Vec<Uuid> = noted.accounts.into_keys().collect();
        self.store.note_seen(&ids, last).await?;
        for (token, (origin, at)) in noted.tokens {
            self.store.note_token_used(token, &origin, at).await?;
        }
        Ok(())
    }
}
