//! A user's own roles. Listing them needs no permission, because a new user has none.

use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::access::Verb;
use menagerie_view::access::temporary::RolesPage;

use super::AccessService;
use crate::boxed;

impl AccessService {
    /// Lists the caller's bindings, and who else can act as the caller.
    #[boxed]
    pub async fn list_own_roles(&self, cx: &RequestContext) -> Result<RolesPage> {
        let now = self.clock.now();
        let rows = self
            .store
            .account_row(cx.account(), now)
            .await?
            .map(|account| account.bindings)
            .unwrap_or_default();
        let controllers = self.store.controllers(cx.account(), now).await?;
        Ok(RolesPage {
            rows,
            controllers: controllers.into_iter().map(|(_, name)| name).collect(),
            scopes: self.scopes_for(cx, Verb::View),
            can_admin: cx.rights().may_somewhere(Verb::Admin),
            now,
        })
    }
}
