//! Lists and ends web sessions. Users manage their own, and global administrators manage everyone's.

use menagerie_core::{
    context::{OpContext, Via},
    error::{Error, Result},
};
use menagerie_model::{
    access::{AccountId, SessionRow, SessionsPage, Verb},
    audit::AuditAction,
    error::AppError,
};
use menagerie_store::AccessChange;
use serde_json::json;
use uuid::Uuid;

use super::{Services, check};

impl Services {
    /// Lists the caller's web sessions.
    pub async fn list_sessions(&self, cx: &OpContext) -> Result<SessionsPage> {
        Ok(SessionsPage {
            rows: self.sessions_of(cx, cx.account()).await?,
            account: AccountId(cx.account().to_string()),
            can_admin: cx.rights().may_somewhere(Verb::Admin),
            now: self.clock.now(),
        })
    }

    /// Lists an account's web sessions, for its owner or a global administrator.
    pub async fn list_sessions_of(&self, cx: &OpContext, account: &AccountId) -> Result<Vec<SessionRow>> {
        let id = check::id(&account.0, AppError::NoAccount)?;
        self.authorize_sessions_of(cx, id)?;
        let (id, _) = self.account_named(account).await?;
        self.sessions_of(cx, id).await
    }

    /// Ends a web session, for its owner or a global administrator.
    pub async fn end_session(&self, cx: &OpContext, account: &AccountId, key: &str) -> Result<()> {
        let id = check::id(&account.0, AppError::NoAccount)?;
        self.authorize_sessions_of(cx, id)?;
        let (_, name) = self.account_named(account).await?;
        let none = || Error::new(AppError::NoSuchGrant, "could not read the key of a web session");
        let key = hex::decode(key).ok().and_then(|bytes| bytes.try_into().ok()).ok_or_else(none)?;
        let change = AccessChange::EndSession { account: id, key };
        self.change_access(cx, AuditAction::EndSession, &change, (Some(json!({ "account": name })), None)).await
    }

    /// Allows the account's owner and global administrators.
    ///
    /// A token doesn't count as its owner: a leaked narrow token must neither reveal where the owner works nor end their sessions.
    fn authorize_sessions_of(&self, cx: &OpContext, account: Uuid) -> Result<()> {
        let is_own = account == cx.account() && cx.access.token().is_none();
        if is_own { Ok(()) } else { self.authorize_everything(cx) }
    }

    pub(super) async fn sessions_of(&self, cx: &OpContext, account: Uuid) -> Result<Vec<SessionRow>> {
        let own = match cx.access.via() {
            Via::Session(key) => Some(*key),
            Via::Token(..) => None,
        };
        let rows = self.store.sessions_of(account, self.clock.now()).await?;
        let shown = rows.into_iter().map(|row| SessionRow {
            is_own: own == Some(row.key),
            key: hex::encode(row.key),
            started_at: row.started_at,
            expires_at: row.expires_at,
            origin: row.origin,
        });
        Ok(shown.collect())
    }
}
