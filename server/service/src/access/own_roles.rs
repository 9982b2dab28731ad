//! A user's own roles, and requests for more. Neither needs a permission, because a new user has
//! none.

use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::{
    access::{RoleRequest, Verb},
    form_field::{Field, FieldError},
    requests::RequestId,
};
use menagerie_view::{
    access::temporary::{RoleForm, RolesPage},
    requests::permissions::may_request_role,
};

use super::{AccessService, validate};
use crate::operations::invalid;

impl AccessService {
    /// Lists the caller's bindings, and who else can act as the caller.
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

    /// Requests a temporary role for the caller. A role that is about to expire can be requested
    /// again.
    ///
    /// The scope need not exist, so that the response reveals nothing about ensembles that the
    /// caller can't see.
    pub async fn request_role(
        &self,
        cx: &RequestContext,
        form: &RoleForm,
        reason: &str,
    ) -> Result<RequestId> {
        let binding = validate::binding(&form.role, &form.scope)?;
        let duration = validate::duration(&form.duration)?;
        if cx.access.permanent_rights().with_limit(None).includes(&binding) {
            return Err(invalid(Field::Role, FieldError::AlreadyGranted));
        }
        if reason.trim().is_empty() {
            return Err(invalid(Field::Reason, FieldError::Missing));
        }
        if !may_request_role(&cx.rights(), &binding.scope) {
            return Err(invalid(Field::Scope, FieldError::NotGranted));
        }
        self.requests()
            .file_role_request(
                cx,
                RoleRequest { role: binding.role, scope: binding.scope, duration },
                reason,
            )
            .await
    }
}
