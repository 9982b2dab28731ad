//! An in-memory cache of all accounts, bindings and tokens.
//!
//! It follows Postgres within a second, and keeps its contents while Postgres is unavailable. An
//! account that isn't in it has no permissions. Temporary bindings are compared with the clock at
//! every check, so they expire without Postgres too.

use std::{collections::HashMap, sync::Arc};

use menagerie_model::{
    Timestamp,
    access::{AccountKind, Binding, Rights, TemporaryBinding},
};
use tokio::sync::watch;
use uuid::Uuid;

use crate::clock::Clock;

/// The authorisation data of all users and service accounts at one revision.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct AccessCache {
    /// The revision in Postgres.
    pub revision: i64,
    /// Accounts that are not disabled.
    pub accounts: HashMap<Uuid, AccountEntry>,
    /// Tokens that are not revoked, by the SHA-256 of their secret.
    pub tokens: HashMap<[u8; 32], TokenEntry>,
}

impl AccessCache {
    pub fn has_expired_bindings(&self, now: Timestamp) -> bool {
        self.accounts
            .values()
            .flat_map(|account| &account.temporary)
            .any(|temporary| !temporary.is_active(now))
    }

    pub fn remove_expired_bindings(&mut self, now: Timestamp) {
        for account in self.accounts.values_mut() {
            account.temporary.retain(|temporary| temporary.is_active(now));
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct AccountEntry {
    pub name: String,
    pub kind: AccountKind,
    /// The bindings that don't expire.
    pub bindings: Vec<Binding>,
    pub temporary: Vec<TemporaryBinding>,
}

impl AccountEntry {
    pub fn rights(&self, now: Timestamp) -> Rights {
        let active = self
            .temporary
            .iter()
            .filter(|temporary| temporary.is_active(now))
            .map(|temporary| &temporary.binding);
        Rights::new(self.bindings.iter().chain(active).cloned().collect())
    }

    pub fn permanent_rights(&self) -> Rights {
        Rights::new(self.bindings.clone())
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct TokenEntry {
    pub id: Uuid,
    /// The name and hint, as recorded in the audit log.
    pub label: String,
    pub account: Uuid,
    /// The upper bound on the token's permissions.
    pub limit: Binding,
    pub expires_at: Timestamp,
}

/// How an actor authenticated.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AuthMethod {
    /// A web session: the SHA-256 of its ID.
    Session([u8; 32]),
    /// A token: the SHA-256 of its secret, and its label.
    Token([u8; 32], String),
    /// An earlier web session, on whose behalf Menagerie now acts. That session may have ended.
    Deferred,
}

/// A live view of one actor's entry in the [`AccessCache`].
#[derive(Clone, Debug)]
pub struct Access {
    cache: watch::Receiver<Arc<AccessCache>>,
    account: Uuid,
    auth_method: AuthMethod,
}

impl Access {
    pub const fn new(
        cache: watch::Receiver<Arc<AccessCache>>,
        account: Uuid,
        auth_method: AuthMethod,
    ) -> Self {
        Self { cache, account, auth_method }
    }

    pub const fn account(&self) -> Uuid {
        self.account
    }

    pub const fn auth_method(&self) -> &AuthMethod {
        &self.auth_method
    }

    /// Returns the token's label for the audit log.
    pub fn token(&self) -> Option<&str> {
        match &self.auth_method {
            AuthMethod::Session(_) | AuthMethod::Deferred => None,
            AuthMethod::Token(_, label) => Some(label),
        }
    }

    /// Returns the current permissions, which are empty once the account is disabled or the token
    /// is revoked.
    pub fn rights(&self) -> Rights {
        self.limited(|account| account.rights(Clock.now()))
    }

    /// Returns the current permissions without those of temporary bindings.
    pub fn permanent_rights(&self) -> Rights {
        self.limited(AccountEntry::permanent_rights)
    }

    /// Returns the temporary bindings that haven't expired.
    pub fn temporary_bindings(&self) -> Vec<TemporaryBinding> {
        let now = Clock.now();
        let cache = self.cache.borrow();
        let all =
            cache.accounts.get(&self.account).into_iter().flat_map(|account| &account.temporary);
        all.filter(|temporary| temporary.is_active(now)).cloned().collect()
    }

    /// Returns whether the actor is a user, with a session or a personal token, rather than a
    /// service account.
    pub fn is_person(&self) -> bool {
        self.cache
            .borrow()
            .accounts
            .get(&self.account)
            .is_some_and(|account| account.kind == AccountKind::User)
    }

    /// Applies the token's limit, if any, to the account's permissions.
    fn limited(&self, rights_of: impl FnOnce(&AccountEntry) -> Rights) -> Rights {
        let cache = self.cache.borrow();
        let Some(account) = cache.accounts.get(&self.account) else { return Rights::default() };
        let rights = rights_of(account);
        match &self.auth_method {
            AuthMethod::Session(_) | AuthMethod::Deferred => rights,
            AuthMethod::Token(key, _) => match cache.tokens.get(key) {
                Some(token) if token.account == self.account => {
                    rights.with_limit(Some(token.limit.clone()))
                }
                _ => Rights::default(),
            },
        }
    }

    /// Returns the permissions of another account.
    pub fn rights_of(&self, account: Uuid) -> Rights {
        self.cache
            .borrow()
            .accounts
            .get(&account)
            .map(|account| account.rights(Clock.now()))
            .unwrap_or_default()
    }

    pub fn token_id(&self) -> Option<Uuid> {
        match &self.auth_method {
            AuthMethod::Session(_) | AuthMethod::Deferred => None,
            AuthMethod::Token(key, _) => self.cache.borrow().tokens.get(key).map(|token| token.id),
        }
    }

    /// Returns the token's expiry. The expiry of web sessions is handled elsewhere.
    pub fn expires_at(&self) -> Option<Timestamp> {
        match &self.auth_method {
            AuthMethod::Session(_) | AuthMethod::Deferred => None,
            AuthMethod::Token(key, _) => {
                self.cache.borrow().tokens.get(key).map(|token| token.expires_at)
            }
        }
    }

    /// Returns a receiver that is notified when any account's access changes.
    pub fn subscribe(&self) -> watch::Receiver<Arc<AccessCache>> {
        self.cache.clone()
    }
}

#[cfg(test)]
mod tests {
    use menagerie_model::access::{Role, Scope, Verb};

    use super::*;

    fn binding(role: Role) -> Binding {
        Binding { role, scope: Scope::Everything }
    }

    fn cache(role: Role) -> Arc<AccessCache> {
        let account = AccountEntry {
            name: "mei".into(),
            kind: AccountKind::User,
            bindings: vec![binding(role)],
            temporary: Vec::new(),
        };
        let token = TokenEntry {
            id: Uuid::nil(),
            label: "ci".into(),
            account: Uuid::nil(),
            limit: binding(Role::Viewer),
            expires_at: Timestamp::from_ms(9),
        };
        Arc::new(AccessCache {
            revision: 1,
            accounts: HashMap::from([(Uuid::nil(), account)]),
            tokens: HashMap::from([([7; 32], token)]),
        })
    }

    #[test]
    fn access_follows_cache_updates() {
        let (sender, receiver) = watch::channel(cache(Role::Admin));
        let access = Access::new(receiver, Uuid::nil(), AuthMethod::Session([0; 32]));
        assert!(access.rights().may_somewhere(Verb::Restart));
        sender.send_replace(cache(Role::Viewer));
        assert!(
            !access.rights().may_somewhere(Verb::Restart)
                && access.rights().may_somewhere(Verb::View)
        );
        sender.send_replace(Arc::default());
        assert!(!access.rights().may_somewhere(Verb::View), "a disabled account can do nothing");
    }

    #[test]
    fn temporary_binding_expires_without_cache_update() {
        let mut cache = Arc::unwrap_or_clone(cache(Role::Viewer));
        let lasting = |role, ms| TemporaryBinding {
            binding: binding(role),
            expires_at: Clock.now().plus_ms(ms),
        };
        cache.accounts.get_mut(&Uuid::nil()).unwrap().temporary =
            vec![lasting(Role::Admin, 3_600_000), lasting(Role::Editor, -1)];
        let (_sender, receiver) = watch::channel(Arc::new(cache));
        let access = Access::new(receiver, Uuid::nil(), AuthMethod::Deferred);
        assert!(access.rights().may_somewhere(Verb::Admin));
        assert!(!access.permanent_rights().may_somewhere(Verb::Admin));
        assert!(!access.rights().may_somewhere(Verb::ZnodeWrite));
        assert!(!access.rights_of(Uuid::nil()).may_somewhere(Verb::ZnodeWrite));
    }

    #[test]
    fn revoked_or_foreign_token_grants_nothing() {
        let (_sender, receiver) = watch::channel(cache(Role::Admin));
        let token_rights = |key: [u8; 32], account| {
            Access::new(receiver.clone(), account, AuthMethod::Token(key, String::new())).rights()
        };
        assert!(token_rights([7; 32], Uuid::nil()).may_somewhere(Verb::View));
        assert!(
            !token_rights([7; 32], Uuid::nil()).may_somewhere(Verb::Admin),
            "a token never exceeds its limit"
        );
        assert!(!token_rights([8; 32], Uuid::nil()).may_somewhere(Verb::View));
        assert!(!token_rights([7; 32], Uuid::max()).may_somewhere(Verb::View));
    }
}
