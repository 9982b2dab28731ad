//! Users, service accounts and their permissions.
//!
//! An administrator of a scope binds roles within it. Managing accounts, sessions and other users'
//! tokens takes a global administrator. An administrator whose role expires can take access away,
//! but grants none. Every change is audited in the transaction that makes it.

pub mod account;
mod binding;
mod credential;
mod email;
mod explain;
mod group;
mod own_roles;
mod scopes;
pub mod secret;
mod session;
mod token;
mod users;
pub mod validate;

pub use credential::{Credentials, Secrets};
use std::sync::Arc;

use menagerie_core::{
    clock::Clock,
    config::Config,
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_kubernetes::Clusters;
use menagerie_model::{
    access::{Scope, Verb},
    audit::AuditAction,
    error::AppError,
    form_field::{Field, FieldError},
};
use menagerie_state::FleetState;
use menagerie_store::{AccessChange, AuditIntent, ChangeOutcome, Store};
use serde_json::Value;
use typed_builder::TypedBuilder;
use uuid::Uuid;

use self::account::Accounts;
use crate::{audit::AuditService, boxed, lookup::Lookup};

/// Manages accounts, roles, tokens and credentials.
#[derive(TypedBuilder)]
pub struct AccessService {
    config: Arc<Config>,
    clock: Clock,
    store: Store,
    accounts: Arc<Accounts>,
    clusters: Clusters,
    state: Arc<FleetState>,
    lookup: Arc<Lookup>,
    audit: Arc<AuditService>,
    credentials: Credentials,
}

impl AccessService {
    /// Returns the ensembles' credentials, which a task refreshes.
    pub fn credentials(&self) -> &Credentials {
        &self.credentials
    }
}

impl AccessService {
    /// Returns the account and all that can act as it, because they set its password or may hold
    /// one of its active tokens.
    ///
    /// Two accounts count as two people only if these sets are disjoint.
    #[boxed]
    pub async fn controllers(&self, account: Uuid) -> Result<Vec<Uuid>> {
        let others = self.store.controllers(account, self.clock.now()).await?;
        Ok(std::iter::once(account).chain(others.into_iter().map(|(id, _)| id)).collect())
    }

    /// Returns a context with the current permissions of an account that acted earlier, limited by
    /// the token that it used.
    ///
    /// Returns `None` if the account is disabled, or the token is revoked or has expired.
    #[boxed]
    pub async fn context_for(
        &self,
        account: Uuid,
        token: Option<Uuid>,
    ) -> Result<Option<RequestContext>> {
        self.accounts.refresh().await?;
        Ok(self.accounts.deferred_context(account, token))
    }

    /// Stores a change with its audit record, and applies it on this replica immediately.
    async fn change_access(
        &self,
        cx: &RequestContext,
        action: AuditAction,
        change: &AccessChange,
        before: Option<Value>,
        after: Option<Value>,
    ) -> Result<()> {
        let now = self.clock.now();
        let intent = AuditIntent::new(cx, action, now).with_change(before, after);
        let error = match self.store.change_access(change, &intent, now).await? {
            ChangeOutcome::Done => {
                self.accounts.refresh_after_commit().await;
                return Ok(());
            }
            ChangeOutcome::NotFound => not_found_error(change),
            ChangeOutcome::AlreadyExists => duplicate_error(change),
            ChangeOutcome::LastAdmin => AppError::LastAdmin,
        };
        self.store.record_refused(&intent, error.into_str()).await?;
        Err(Error::new(error, format!("could not {}", action.into_str().replace('_', " "))))
    }

    fn authorize_global_admin(&self, cx: &RequestContext) -> Result<()> {
        cx.authorize_within(Verb::Admin, &Scope::Everything)
    }
}

const fn not_found_error(change: &AccessChange) -> AppError {
    match change {
        AccessChange::Unbind { .. }
        | AccessChange::SetRuleEnabled { .. }
        | AccessChange::RemoveRule { .. }
        | AccessChange::EndSession { .. }
        | AccessChange::RevokeToken { .. } => AppError::NoSuchGrant,
        _ => AppError::NoAccount,
    }
}

fn duplicate_error(change: &AccessChange) -> AppError {
    let (field, by) = match change {
        AccessChange::AddAccount { name, .. } => (Field::Name, name.clone()),
        AccessChange::CreateToken(new) => (Field::Name, new.name.clone()),
        AccessChange::Bind { binding, .. } | AccessChange::AddRule { binding, .. } => {
            (Field::Role, format!("{} {}", binding.role.into_str(), binding.scope))
        }
        _ => (Field::Account, String::new()),
    };
    AppError::Invalid { field, error: FieldError::Taken { by } }
}
