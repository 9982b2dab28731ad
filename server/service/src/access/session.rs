//! Lists and ends web sessions. Users manage their own, and global administrators manage
//! everyone's.

use menagerie_core::{
    context::{AuthMethod, RequestContext},
    error::{Error, Result},
};
use menagerie_model::{
    access::{AccountId, Verb},
    audit::AuditAction,
    error::AppError,
};
use menagerie_store::AccessChange;
use menagerie_view::access::account::{SessionRow, SessionsPage};
use serde_json::json;
use uuid::Uuid;

use super::{AccessService, validate};
use crate::boxed;

impl AccessService {
    /// Lists the caller's web sessions.
    #[boxed]
    pub async fn list_sessions(&self, cx: &RequestContext) -> Result<SessionsPage> {
        Ok(SessionsPage {
            rows: self.load_sessions(cx, cx.account()).await?,
            account: AccountId(cx.account().to_string()),
            email: if self.config.mail.is_some() {
                Some(self.get_own_email(cx).await?)
            } else {
                None
            },
            can_admin: cx.rights().may_somewhere(Verb::Admin),
            now: self.clock.now(),
        })
    }

    /// Lists an account's web sessions, for its owner or a global administrator.
    #[boxed]
    pub async fn list_account_sessions(
        &self,
        cx: &RequestContext,
        account: &AccountId,
    ) -> Result<Vec<SessionRow>> {
        let id = validate::id(&account.0, AppError::NoAccount)?;
        self.authorize_session_access(cx, id)?;
        let (id, _) = self.resolve_account(account).await?;
        self.load_sessions(cx, id).await
    }

    /// Ends a web session, for its owner or a global administrator.
    #[boxed]
    pub async fn end_session(
        &self,
        cx: &RequestContext,
        account: &AccountId,
        key: &str,
    ) -> Result<()> {
        let id = validate::id(&account.0, AppError::NoAccount)?;
        self.authorize_session_access(cx, id)?;
        let (_, name) = self.resolve_account(account).await?;
        let Some(key) = hex::decode(key).ok().and_then(|bytes| bytes.try_into().ok()) else {
            return Err(Error::new(
                AppError::NoSuchGrant,
                "could not read the key of a web session",
            ));
        };
        let change = AccessChange::EndSession { account: id, key };
        self.change_access(
            cx,
            AuditAction::EndSession,
            &change,
            Some(json!({ "account": name })),
            None,
        )
        .await
    }

    /// Allows the account's owner and global administrators.
    ///
    /// A token doesn't count as its owner: a leaked narrow token must neither reveal where the
    /// owner works nor end their sessions.
    fn authorize_session_access(&self, cx: &RequestContext, account: Uuid) -> Result<()> {
        let is_own = account == cx.account() && cx.access.token().is_none();
        if is_own { Ok(()) } else { self.authorize_global_admin(cx) }
    }

    pub(super) async fn load_sessions(
        &self,
        cx: &RequestContext,
        account: Uuid,
    ) -> Result<Vec<SessionRow>> {
        let current_key = match cx.access.auth_method() {
            AuthMethod::Session(key) => Some(*key),
            AuthMethod::Token(..) | AuthMethod::Deferred => None,
        };
        let rows = self.store.account_sessions(account, self.clock.now()).await?;
        let sessions = rows.into_iter().map(|row| SessionRow {
            is_own: current_key == Some(row.key),
            key: hex::encode(row.key),
            started_at: row.started_at,
            expires_at: row.expires_at,
            origin: row.origin,
        });
        Ok(sessions.collect())
    }
}
