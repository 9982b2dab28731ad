//! Adds and removes role bindings within the scopes that the caller administers.

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    access::{AccountId, Binding, BindingId, BindingRow, TemporaryBinding, Verb},
    audit::AuditAction,
    error::AppError,
};
use menagerie_store::AccessChange;
use menagerie_view::access::temporary::RoleForm;
use serde_json::json;
use uuid::Uuid;

use super::{AccessService, validate};
use crate::boxed;

impl AccessService {
    /// Binds a role to an account permanently.
    #[boxed]
    pub async fn bind_role(
        &self,
        cx: &RequestContext,
        id: &AccountId,
        role: &str,
        scope: &str,
    ) -> Result<(BindingId, Binding)> {
        let form = RoleForm { role: role.into(), scope: scope.into(), duration: String::new() };
        self.add_binding(cx, id, &form).await.map(|row| (row.id, row.binding))
    }

    /// Binds a role to an account. It expires if the form has a duration.
    #[boxed]
    pub async fn add_binding(
        &self,
        cx: &RequestContext,
        id: &AccountId,
        form: &RoleForm,
    ) -> Result<BindingRow> {
        cx.authorize_somewhere(Verb::Admin)?;
        let binding = validate::binding(&form.role, &form.scope)?;
        let duration =
            if form.duration.is_empty() { None } else { Some(validate::duration(&form.duration)?) };
        cx.authorize_grant(&binding.scope)?;
        let (account, name) = self.resolve_account(id).await?;
        let expires_at = duration.map(|duration| self.clock.now().plus_ms(duration.ms()));
        let mut after = json!({ "account": name, "role": binding.role, "scope": binding.scope });
        let id = Uuid::now_v7();
        let change = match expires_at {
            None => AccessChange::Bind { id, account, binding: binding.clone() },
            Some(expires_at) => {
                after["expires_at"] = expires_at.rfc3339().into();
                AccessChange::BindTemporarily {
                    id,
                    account,
                    temporary: TemporaryBinding { binding: binding.clone(), expires_at },
                }
            }
        };
        self.change_access(cx, AuditAction::BindRole, &change, None, Some(after)).await?;
        Ok(BindingRow {
            id: BindingId(id.to_string()),
            binding,
            group: None,
            expires_at,
            removable: true,
        })
    }

    /// Deletes and audits expired bindings. They grant nothing even before this runs.
    #[boxed]
    pub async fn sweep_expired_bindings(&self) -> Result<()> {
        Ok(self
            .store
            .sweep_temporary_bindings(&self.audit.internal_intent(AuditAction::ExpireRole))
            .await?)
    }

    /// Removes a binding and returns the account that had it.
    #[boxed]
    pub async fn unbind_role(&self, cx: &RequestContext, id: &BindingId) -> Result<AccountId> {
        cx.authorize_somewhere(Verb::Admin)?;
        let id = validate::id(&id.0, AppError::NoSuchGrant)?;
        let Some((account, binding)) = self.store.find_binding(id).await? else {
            return Err(Error::new(AppError::NoSuchGrant, "could not find a role binding"));
        };
        cx.authorize_within(Verb::Admin, &binding.scope)?;
        let account = AccountId(account.to_string());
        let (_, name) = self.resolve_account(&account).await?;
        let before = json!({ "account": name, "role": binding.role, "scope": binding.scope });
        self.change_access(
            cx,
            AuditAction::UnbindRole,
            &AccessChange::Unbind { id },
            Some(before),
            None,
        )
        .await?;
        Ok(account)
    }
}
