//! Users, service accounts and their permissions.
//!
//! An administrator of a scope binds roles within it. Managing accounts, sessions and other users' tokens takes a global administrator.
//! Every change is audited in the transaction that makes it.

mod binding;
pub mod check;
mod credential;
mod group;
mod people;
mod scopes;
pub mod secret;
mod session;
mod token;
mod why;

pub use credential::{Credentials, Secrets};
use menagerie_core::{
    context::OpContext,
    error::{Error, Result},
};
use menagerie_model::{
    access::{Scope, Verb},
    action::create::{Field, FieldFault},
    audit::AuditAction,
    error::AppError,
};
use menagerie_store::{AccessChange, AuditIntent, Changed};
use serde_json::Value;

use super::Services;

impl Services {
    /// Stores a change with its audit record, and applies it on this replica immediately.
    async fn change_access(
        &self,
        cx: &OpContext,
        action: AuditAction,
        change: &AccessChange,
        (before, after): (Option<Value>, Option<Value>),
    ) -> Result<()> {
        let now = self.clock.now();
        let intent = AuditIntent::new(cx, action, now).changing(before, after);
        let refused = match self.store.change_access(change, &intent, now).await? {
            Changed::Done => {
                // The change is committed. If this refresh fails, the background task catches up shortly.
                let _ = self.accounts.refresh().await;
                return Ok(());
            }
            Changed::Missing => missing(change),
            Changed::Taken => taken(change),
            Changed::LastAdmin => AppError::LastAdmin,
        };
        self.store.record_refused(&intent, refused.key()).await?;
        Err(Error::new(refused, format!("could not {}", action.key().replace('_', " "))))
    }

    fn authorize_everything(&self, cx: &OpContext) -> Result<()> {
        cx.authorize_within(Verb::Admin, &Scope::Everything)
    }
}

const fn missing(change: &AccessChange) -> AppError {
    match change {
        AccessChange::Unbind { .. }
        | AccessChange::EnforceRule { .. }
        | AccessChange::RemoveRule { .. }
        | AccessChange::EndSession { .. }
        | AccessChange::RevokeToken { .. } => AppError::NoSuchGrant,
        _ => AppError::NoAccount,
    }
}

fn taken(change: &AccessChange) -> AppError {
    let (field, by) = match change {
        AccessChange::AddAccount { name, .. } => (Field::Name, name.clone()),
        AccessChange::CreateToken(new) => (Field::Name, new.name.clone()),
        AccessChange::Bind { binding, .. } | AccessChange::AddRule { binding, .. } => {
            (Field::Role, format!("{} {}", binding.role.key(), binding.scope))
        }
        _ => (Field::Account, String::new()),
    };
    AppError::Invalid { field, fault: FieldFault::Taken { by } }
}
