//! Lists, adds and disables accounts, and sets their passwords.

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    access::{AccountId, AccountKind, AccountRow, Rights, Scope, Verb},
    audit::AuditAction,
    error::AppError,
};
use menagerie_store::AccessChange;
use menagerie_view::access::{
    account::{AccountForm, UsersPage, UsersQuery},
    one_time_secret::OneTimeSecret,
};
use secrecy::{ExposeSecret, SecretString};
use serde_json::json;
use uuid::Uuid;

use super::{AccessService, secret, validate};
use crate::boxed;

impl AccessService {
    /// Lists one page of accounts. An administrator of a scope sees every name, but only the
    /// bindings within that scope.
    #[boxed]
    pub async fn list_users(&self, cx: &RequestContext, query: &UsersQuery) -> Result<UsersPage> {
        cx.authorize_somewhere(Verb::Admin)?;
        let rights = cx.rights();
        let now = self.clock.now();
        let (rows, matched, page) = self.store.list_accounts(&query.q, &query.page, now).await?;
        let can_manage = rights.may_everywhere(Verb::Admin);
        let opened = match Uuid::parse_str(&query.open) {
            Ok(id) => self.store.account_row(id, now).await?,
            Err(_) => None,
        };
        let sessions = match &opened {
            Some(row) if can_manage => {
                self.load_sessions(cx, validate::id(&row.id.0, AppError::NoAccount)?).await?
            }
            _ => Vec::new(),
        };
        Ok(UsersPage {
            rows: rows.into_iter().map(|row| with_visible_bindings(row, &rights)).collect(),
            opened: opened.map(|row| with_visible_bindings(row, &rights)),
            sessions,
            matched,
            page,
            new_secret: None,
            scopes: self.scopes_for(cx, Verb::View),
            can_manage,
            now,
        })
    }

    /// Returns an account with the bindings that are visible to the caller.
    #[boxed]
    pub async fn get_user(&self, cx: &RequestContext, id: &AccountId) -> Result<AccountRow> {
        cx.authorize_somewhere(Verb::Admin)?;
        let id = validate::id(&id.0, AppError::NoAccount)?;
        let row =
            self.store.account_row(id, self.clock.now()).await?.ok_or_else(|| no_account(id))?;
        Ok(with_visible_bindings(row, &cx.rights()))
    }

    /// Adds an account. A user account gets a generated password, which is returned only once.
    #[boxed]
    pub async fn add_account(
        &self,
        cx: &RequestContext,
        form: &AccountForm,
    ) -> Result<(AccountId, Option<OneTimeSecret>)> {
        cx.authorize_grant(&Scope::Everything)?;
        let name = validate::name(&form.name)?;
        let kind = validate::kind(&form.kind)?;
        let binding = if form.role.trim().is_empty() {
            None
        } else {
            Some(validate::binding(&form.role, &form.scope)?)
        };
        let id = Uuid::now_v7();
        let (password_hash, initial_password) = match kind {
            AccountKind::Service => (None, None),
            AccountKind::User => {
                let password = secret::generate_password();
                let hash =
                    self.accounts.hash_password(SecretString::from(password.clone())).await?;
                (Some(hash), Some(OneTimeSecret { name: name.clone(), secret: password }))
            }
        };
        let after = json!({ "account": name, "kind": kind, "binding": binding });
        let change = AccessChange::AddAccount {
            id,
            name,
            kind,
            password_hash,
            binding,
            created_by: Some(cx.account()),
        };
        self.change_access(cx, AuditAction::AddAccount, &change, None, Some(after)).await?;
        Ok((AccountId(id.to_string()), initial_password))
    }

    /// Generates a new password, which is returned only once. Ends all of the account's web
    /// sessions.
    #[boxed]
    pub async fn reset_password(
        &self,
        cx: &RequestContext,
        id: &AccountId,
    ) -> Result<OneTimeSecret> {
        cx.authorize_grant(&Scope::Everything)?;
        let (account, name) = self.resolve_account(id).await?;
        let password = secret::generate_password();
        let password_hash =
            self.accounts.hash_password(SecretString::from(password.clone())).await?;
        let change =
            AccessChange::SetPassword { account, password_hash, set_by: Some(cx.account()) };
        self.change_access(
            cx,
            AuditAction::SetPassword,
            &change,
            None,
            Some(json!({ "account": name })),
        )
        .await?;
        Ok(OneTimeSecret { name, secret: password })
    }

    /// Changes the caller's password. Ends all their web sessions, including this one, so that they
    /// try the new password straight away.
    ///
    /// Refuses API tokens, because a leaked token must not allow password guessing.
    #[boxed]
    pub async fn change_password(
        &self,
        cx: &RequestContext,
        old: SecretString,
        new: SecretString,
    ) -> Result<()> {
        if cx.access.token().is_some() {
            return Err(Error::forbidden(Verb::Admin));
        }
        validate::password(new.expose_secret())?;
        let set_by = (new.expose_secret() != old.expose_secret()).then(|| cx.account());
        if !self.accounts.verify_password(cx, old).await? {
            return Err(Error::new(
                AppError::WrongPassword,
                "could not change a password: the old one did not match",
            ));
        }
        let password_hash = self.accounts.hash_password(new).await?;
        let change = AccessChange::SetPassword { account: cx.account(), password_hash, set_by };
        self.change_access(
            cx,
            AuditAction::SetPassword,
            &change,
            None,
            Some(json!({ "account": cx.actor })),
        )
        .await
    }

    /// Disables or enables an account. Writes and audits nothing if the account is already in that
    /// state.
    #[boxed]
    pub async fn set_disabled(
        &self,
        cx: &RequestContext,
        id: &AccountId,
        disabled: bool,
    ) -> Result<()> {
        self.authorize_global_admin(cx)?;
        if !disabled {
            cx.authorize_grant(&Scope::Everything)?;
        }
        let account = validate::id(&id.0, AppError::NoAccount)?;
        let (name, is_disabled) =
            self.store.account_status(account).await?.ok_or_else(|| no_account(account))?;
        if is_disabled == disabled {
            return Ok(());
        }
        let (action, change) = if disabled {
            (AuditAction::DisableAccount, AccessChange::Disable { account })
        } else {
            (AuditAction::EnableAccount, AccessChange::Enable { account })
        };
        self.change_access(cx, action, &change, None, Some(json!({ "account": name }))).await
    }

    /// Returns an account's database ID and name.
    pub(super) async fn resolve_account(&self, id: &AccountId) -> Result<(Uuid, String)> {
        let id = validate::id(&id.0, AppError::NoAccount)?;
        let (name, _) = self.store.account_status(id).await?.ok_or_else(|| no_account(id))?;
        Ok((id, name))
    }
}

fn no_account(id: Uuid) -> Error {
    Error::new(AppError::NoAccount, format!("could not find account {id}"))
}

/// Drops the bindings outside the scopes that the caller administers.
fn with_visible_bindings(mut row: AccountRow, rights: &Rights) -> AccountRow {
    row.bindings.retain(|binding| rights.may_within(Verb::Admin, &binding.binding.scope));
    for binding in &mut row.bindings {
        binding.removable = binding.group.is_none();
    }
    row
}
