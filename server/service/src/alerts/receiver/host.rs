//! The hosts that console receivers may use. Only an administrator of everything changes them.

use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::{
    Verb,
    access::Scope,
    alerts::receiver::{AllowedHost, HostPattern, ReceiverError},
    audit::AuditAction,
    form_field::{Field, FieldError},
};
use menagerie_store::{AuditIntent, ReceiverChange};
use menagerie_view::alerts::receiver::HostForm;
use serde_json::{Value, json};

use super::form::rejected;
use crate::{
    alerts::{AlertService, not_found},
    boxed,
    input::invalid,
};

const MAX_HOSTS: u16 = 200;

impl AlertService {
    #[boxed]
    pub async fn list_allowed_hosts(&self, cx: &RequestContext) -> Result<Vec<AllowedHost>> {
        cx.authorize_somewhere(Verb::Configure)?;
        Ok(self.store.allowed_hosts().await?)
    }

    /// Allows a host, or changes whether it is internal. Idempotent.
    #[boxed]
    pub async fn allow_host(&self, cx: &RequestContext, form: &HostForm) -> Result<AllowedHost> {
        cx.authorize_within(Verb::Admin, &Scope::Everything)?;
        let pattern =
            form.host.parse().map_err(|_| rejected(Field::Host, ReceiverError::NotAHost))?;
        let host = AllowedHost { pattern, is_internal: form.internal };
        host.network().map_err(|error| rejected(Field::Host, error))?;
        let hosts = self.store.allowed_hosts().await?;
        let old = hosts.iter().find(|old| old.pattern == host.pattern);
        if old.is_none() && hosts.len() >= usize::from(MAX_HOSTS) {
            return Err(invalid(Field::Host, FieldError::TooMany { limit: MAX_HOSTS }));
        }
        if old != Some(&host) {
            let intent = AuditIntent::new(cx, AuditAction::AllowHost, self.clock.now())
                .with_change(old.map(audit_json), Some(audit_json(&host)));
            self.change_receivers(ReceiverChange::AllowHost(&host), &intent).await?;
        }
        Ok(host)
    }

    /// Removes a host. Its receivers stay, and their deliveries fail until it is allowed again.
    #[boxed]
    pub async fn remove_host(&self, cx: &RequestContext, pattern: &str) -> Result<()> {
        cx.authorize_within(Verb::Admin, &Scope::Everything)?;
        let pattern: HostPattern = pattern.parse().map_err(|_| not_found())?;
        let host = self
            .store
            .allowed_hosts()
            .await?
            .into_iter()
            .find(|host| host.pattern == pattern)
            .ok_or_else(not_found)?;
        let intent = AuditIntent::new(cx, AuditAction::RemoveHost, self.clock.now())
            .with_change(Some(audit_json(&host)), None);
        self.change_receivers(ReceiverChange::RemoveHost(&host), &intent).await
    }
}

fn audit_json(host: &AllowedHost) -> Value {
    json!({ "host": host.pattern, "internal": host.is_internal })
}
