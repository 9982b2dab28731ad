//! Resolves cookies and tokens to callers through the access cache, and keeps that cache in sync
//! with Postgres.

use std::{
    sync::{Arc, atomic::Ordering},
    time::Instant,
};

use menagerie_core::{
    context::{Access, AuthMethod, RequestContext},
    error::{Error, LogError, Result},
};
use menagerie_model::{error::AppError, requests::SubmitOptions};
use tower_sessions::session::Id;
use uuid::Uuid;

use super::{Accounts, User, Visitor, web_session};
use crate::{access::secret, boxed};

impl Accounts {
    /// Reloads the access cache if its revision has changed.
    #[boxed]
    pub async fn refresh(&self) -> Result<()> {
        let revision = self.store.access_revision().await?;
        if self.cache.borrow().revision != revision {
            let cache = self.store.load_access_cache(self.clock.now()).await?;
            self.cache.send_replace(Arc::new(cache));
            self.sessions.mark_stale();
        }
        self.loaded.store(true, Ordering::Relaxed);
        Ok(())
    }

    /// Reloads the access cache after a change, so that it applies at once. If that fails, the
    /// background task catches up shortly.
    pub(crate) async fn refresh_after_commit(&self) {
        self.refresh().await.ok_or_warn("could not reload the access cache");
    }

    /// Drops expired bindings from the cache, which makes open streams check their permissions
    /// again.
    pub fn evict_expired_bindings(&self) {
        let now = self.clock.now();
        let has_expired = self.cache.borrow().has_expired_bindings(now);
        if has_expired {
            self.cache.send_modify(|cache| Arc::make_mut(cache).remove_expired_bindings(now));
        }
    }

    /// Refreshes the cache after a miss, because another replica may have just added the account or
    /// token.
    ///
    /// Only one refresh runs at a time, and it serves every request that arrived before it began.
    /// Without Postgres the cache stays unchanged.
    async fn refresh_after_miss(&self) {
        let arrived_at = Instant::now();
        let mut last_refresh = self.last_miss_refresh.lock().await;
        if last_refresh.is_none_or(|last_refresh| last_refresh < arrived_at) {
            *last_refresh = Some(Instant::now());
            self.refresh().await.ok_or_debug("could not reload the access cache");
        }
    }

    /// Returns whether the cache has been loaded. Until then, valid callers cannot be distinguished
    /// from unknown ones.
    pub fn is_loaded(&self) -> bool {
        self.loaded.load(Ordering::Relaxed)
    }

    /// Authenticates a web session. An uncached account has no permissions, so a miss refreshes the
    /// cache without waiting for the background task.
    #[boxed]
    pub async fn authenticate_session(
        &self,
        user: User,
        id: &Id,
        visitor: &Visitor,
    ) -> Option<RequestContext> {
        if !self.cache.borrow().accounts.contains_key(&user.account) {
            self.refresh_after_miss().await;
        }
        let name = self.cache.borrow().accounts.get(&user.account)?.name.clone();
        self.activity.record(user.account, None, self.clock.now());
        Some(self.request_context(
            name,
            user.account,
            AuthMethod::Session(web_session::storage_key(id)),
            visitor,
        ))
    }

    /// Authenticates an API token, including one that was only just created.
    #[boxed]
    pub async fn authenticate_token(
        &self,
        secret: &str,
        visitor: &Visitor,
    ) -> Result<RequestContext> {
        let refused = || Error::new(AppError::TokenRefused, "could not accept a token");
        let key = secret::sha256(secret);
        if !self.cache.borrow().tokens.contains_key(&key) {
            self.refresh_after_miss().await;
        }
        let now = self.clock.now();
        let (token, name) = {
            let cache = self.cache.borrow();
            let token = cache
                .tokens
                .get(&key)
                .filter(|token| token.expires_at > now)
                .cloned()
                .ok_or_else(refused)?;
            let name = cache
                .accounts
                .get(&token.account)
                .map(|account| account.name.clone())
                .ok_or_else(refused)?;
            (token, name)
        };
        self.activity.record(token.account, Some((token.id, &visitor.origin)), now);
        Ok(self.request_context(name, token.account, AuthMethod::Token(key, token.label), visitor))
    }

    /// Builds a context from the cache for an account that authenticated earlier, optionally with a
    /// token.
    pub(crate) fn deferred_context(
        &self,
        account: Uuid,
        token: Option<Uuid>,
    ) -> Option<RequestContext> {
        let cache = self.cache.borrow().clone();
        let name = cache.accounts.get(&account)?.name.clone();
        let now = self.clock.now();
        let method = match token {
            None => AuthMethod::Deferred,
            Some(id) => {
                let (key, token) = cache
                    .tokens
                    .iter()
                    .find(|(_, token)| token.id == id && token.expires_at > now)?;
                AuthMethod::Token(*key, token.label.clone())
            }
        };
        Some(self.request_context(name, account, method, &Visitor::internal()))
    }

    /// Builds such a context for each enabled account.
    pub(crate) fn deferred_contexts(&self) -> impl Iterator<Item = RequestContext> {
        let accounts: Vec<Uuid> = self.cache.borrow().accounts.keys().copied().collect();
        accounts.into_iter().filter_map(|account| self.deferred_context(account, None))
    }

    fn request_context(
        &self,
        actor: String,
        account: Uuid,
        method: AuthMethod,
        visitor: &Visitor,
    ) -> RequestContext {
        RequestContext {
            actor,
            access: Access::new(self.cache.subscribe(), account, method),
            request_id: visitor.request_id.clone(),
            origin: visitor.origin.clone(),
            denials: self.denials.clone(),
            submit: SubmitOptions::default(),
        }
    }

    /// Returns whether a caller's session or token is still valid. Streams check this after every
    /// access change.
    #[boxed]
    pub async fn is_still_authenticated(&self, cx: &RequestContext) -> bool {
        let is_known = self.cache.borrow().accounts.contains_key(&cx.account());
        is_known
            && match cx.access.auth_method() {
                AuthMethod::Session(key) => self.sessions.is_live(*key).await,
                AuthMethod::Deferred => true,
                AuthMethod::Token(..) => {
                    cx.access.expires_at().is_some_and(|end| end > self.clock.now())
                }
            }
    }

    /// Writes the buffered last-use times of accounts and tokens to Postgres.
    #[boxed]
    pub async fn flush_activity(&self) -> Result<()> {
        let activity = self.activity.take();
        let Some(last) = activity.accounts.values().max().copied() else { return Ok(()) };
        let ids: Vec<Uuid> = activity.accounts.into_keys().collect();
        self.store.record_accounts_seen(&ids, last).await?;
        for (token, (origin, at)) in activity.tokens {
            self.store.record_token_use(token, &origin, at).await?;
        }
        Ok(())
    }
}
