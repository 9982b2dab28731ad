//! Adds and removes role bindings within the scopes that the caller administers.

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    access::{AccountId, Binding, BindingId, Verb},
    audit::AuditAction,
    error::AppError,
};
use menagerie_store::AccessChange;
use serde_json::json;
use uuid::Uuid;

use super::{Services, validate};

impl Services {
    /// Binds a role to an account, on a scope.
    pub async fn bind_role(&self, cx: &RequestContext, id: &AccountId, role: &str, scope: &str) -> Result<(BindingId, Binding)> {
        cx.authorize_somewhere(Verb::Admin)?;
        let binding = validate::binding(role, scope)?;
        cx.authorize_within(Verb::Admin, &binding.scope)?;
        let (account, name) = self.resolve_account(id).await?;
        let after = json!({ "account": name, "role": binding.role, "scope": binding.scope });
        let id = Uuid::now_v7();
        let change = AccessChange::Bind { id, account, binding: binding.clone() };
        self.change_access(cx, AuditAction::BindRole, &change, (None, Some(after))).await?;
        Ok((BindingId(id.to_string()), binding))
    }

    /// Removes a binding and returns the account that had it.
    pub async fn unbind_role(&self, cx: &RequestContext, id: &BindingId) -> Result<AccountId> {
        cx.authorize_somewhere(Verb::Admin)?;
        let not_found = || Error::new(AppError::NoSuchGrant, "could not find a role binding");
        let id = validate::id(&id.0, AppError::NoSuchGrant)?;
        let (account, binding) = self.store.find_binding(id).await?.ok_or_else(not_found)?;
        cx.authorize_within(Verb::Admin, &binding.scope)?;
        let account = AccountId(account.to_string());
        let (_, name) = self.resolve_account(&account).await?;
        let before = json!({ "account": name, "role": binding.role, "scope": binding.scope });
        self.change_access(cx, AuditAction::UnbindRole, &AccessChange::Unbind { id }, (Some(before), None)).await?;
        Ok(account)
    }
}
