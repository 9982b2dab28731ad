//! API tokens. Users manage their own. Global administrators also manage those of service accounts,
//! and can list everyone's.

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    access::{Scope, TokenId, Verb},
    audit::AuditAction,
    error::AppError,
    form_field::{Field, FieldError},
};
use menagerie_store::{AccessChange, NewToken};
use menagerie_view::access::{
    one_time_secret::OneTimeSecret,
    token::{TokenForm, TokensPage},
};
use serde_json::json;
use uuid::Uuid;

use super::{AccessService, secret, validate};
use crate::{boxed, input::invalid};

const DAY_MS: i64 = 86_400_000;

impl AccessService {
    /// Lists the caller's tokens, or all tokens for a global administrator.
    ///
    /// A token with narrower permissions sees only itself, so that a leaked one doesn't reveal its
    /// owner's other tokens.
    #[boxed]
    pub async fn list_tokens(&self, cx: &RequestContext) -> Result<TokensPage> {
        let rights = cx.rights();
        let now = self.clock.now();
        let is_admin = rights.may_everywhere(Verb::Admin);
        let mut rows = self.accounts.list_tokens((!is_admin).then(|| cx.account())).await?;
        rows.retain(|row| is_admin || may_access_token(cx, &row.id.0));
        let services = if is_admin { self.store.service_accounts().await? } else { Vec::new() };
        let can_admin = rights.may_somewhere(Verb::Admin);
        Ok(TokensPage {
            rows,
            services,
            can_admin,
            bindings: rights.bindings().to_vec(),
            scopes: self.scopes_for(cx, Verb::View),
            new_secret: None,
            now,
        })
    }

    /// Creates a token and returns its secret, which cannot be retrieved again.
    ///
    /// A token cannot create tokens, because a leaked one could then outlive its expiry.
    #[boxed]
    pub async fn create_token(
        &self,
        cx: &RequestContext,
        form: &TokenForm,
    ) -> Result<(TokenId, OneTimeSecret)> {
        if cx.access.token().is_some() {
            return Err(Error::forbidden(Verb::Admin));
        }
        let name = validate::name(&form.name)?;
        let limit = validate::binding(&form.role, &form.scope)?;
        let days = validate::days(&form.days)?;
        let account = match form.account.trim() {
            "" => cx.account(),
            other => validate::id(other, AppError::NoAccount)?,
        };
        if account != cx.account() {
            cx.authorize_grant(&Scope::Everything)?;
        } else if !cx.rights().includes(&limit) {
            // A token never grants more than its owner has, so this one would only mislead.
            return Err(invalid(Field::Scope, FieldError::NotGranted));
        }
        let (_, owner) =
            self.resolve_account(&menagerie_model::access::AccountId(account.to_string())).await?;
        let token = secret::generate_token();
        let expires_at = self.clock.now().plus_ms(i64::from(days) * DAY_MS);
        let after = json!({
            "account": owner,
            "token": name,
            "hint": token.hint,
            "role": limit.role,
            "scope": limit.scope,
            "expires_at": expires_at.rfc3339(),
        });
        let id = Uuid::now_v7();
        let new = NewToken {
            id,
            account,
            name: name.clone(),
            secret_hash: token.hash,
            hint: token.hint,
            limit,
            expires_at,
            issued_by: Some(cx.account()),
        };
        self.change_access(
            cx,
            AuditAction::CreateToken,
            &AccessChange::CreateToken(new),
            None,
            Some(after),
        )
        .await?;
        Ok((TokenId(id.to_string()), OneTimeSecret { name, secret: token.secret }))
    }

    /// Revokes a token, for its owner or a global administrator. A token with narrower permissions
    /// can revoke only itself.
    #[boxed]
    pub async fn revoke_token(&self, cx: &RequestContext, id: &TokenId) -> Result<()> {
        let id = validate::id(&id.0, AppError::NoSuchGrant)?;
        let not_found = || Error::new(AppError::NoSuchGrant, "could not find a token");
        let (account, name) = self.store.find_token(id).await?.ok_or_else(not_found)?;
        let is_own = account == cx.account() && may_access_token(cx, &id.to_string());
        if !is_own && !cx.rights().may_everywhere(Verb::Admin) {
            return Err(not_found());
        }
        let before = json!({ "token": name });
        self.change_access(
            cx,
            AuditAction::RevokeToken,
            &AccessChange::RevokeToken { id },
            Some(before),
            None,
        )
        .await
    }
}

/// Returns whether the caller may access one of their own tokens. A web session may access all of
/// them, a token only itself.
fn may_access_token(cx: &RequestContext, id: &str) -> bool {
    cx.access.token().is_none()
        || cx.access.token_id().is_some_and(|current| current.to_string() == id)
}
