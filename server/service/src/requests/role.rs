//! Requests for a temporary role. They need no permission, because a new user has none.

use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::{
    access::RoleRequest,
    form_field::{Field, FieldError},
    requests::RequestId,
};
use menagerie_view::{access::temporary::RoleForm, requests::permissions::may_request_role};

use super::RequestService;
use crate::{access::validate, boxed, input::invalid};

impl RequestService {
    /// Requests a temporary role for the caller. A role that is about to expire can be requested
    /// again.
    ///
    /// The scope need not exist, so that the response reveals nothing about ensembles that the
    /// caller can't see.
    #[boxed]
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
        let request = RoleRequest { role: binding.role, scope: binding.scope, duration };
        self.admission.file_role_request(cx, request, reason).await
    }
}
