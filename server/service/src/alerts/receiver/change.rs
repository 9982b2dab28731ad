//! Adds, replaces and removes console receivers.

use menagerie_core::{
    context::RequestContext,
    error::{Error, LogError, Result},
};
use menagerie_model::{
    Verb,
    access::Scope,
    alerts::receiver::{AllowedHost, ReceiverError, ReceiverKind, ReceiverSettings, Topic},
    audit::AuditAction,
    error::AppError,
    form_field::{Field, FieldError},
};
use menagerie_store::{AuditIntent, ReceiverChange, StoredReceiver};
use menagerie_view::alerts::{
    page::Receiver,
    receiver::{ReceiverForm, ReceiverPreview},
};
use serde_json::{Value, json};
use uuid::Uuid;

use super::{
    ReceiverEntry, ReceiverSecrets, Receivers, describe,
    form::{parse_recipients, parse_settings, rejected},
    is_visible,
};
use crate::{
    alerts::{AlertService, parse_configurable_scope},
    boxed,
    input::invalid,
};

const MAX_RECEIVERS: u16 = 1_000;
/// Includes the receivers of single ensembles, so that one team can't use up the total.
const MAX_PER_NAMESPACE: u16 = 20;
/// Takes the place of the ciphertext for e-mail, which uses the installation's server.
const NO_SECRETS: &str = "none";

/// A save that has passed every check.
struct PreparedSave {
    old: Option<StoredReceiver>,
    new: StoredReceiver,
    has_new_secrets: bool,
}

impl AlertService {
    /// Adds or replaces a receiver. Saving what is already stored writes nothing.
    #[boxed]
    pub async fn save_receiver(
        &self,
        cx: &RequestContext,
        form: &ReceiverForm,
        secrets: &ReceiverSecrets,
    ) -> Result<Receiver> {
        let PreparedSave { old, new, has_new_secrets } =
            self.prepare_receiver(cx, form, secrets).await?;
        let old = old.as_ref();
        if has_new_secrets || old.is_none_or(|old| old.settings != new.settings) {
            let mut after = audit_json(&new);
            after["new_url_or_secret"] = has_new_secrets.into();
            let intent = self
                .alert_intent(cx, AuditAction::SaveReceiver, &new.settings.scope)
                .with_change(old.map(audit_json), Some(after));
            let change = old.map_or(ReceiverChange::Add(&new), |old| ReceiverChange::Replace {
                old,
                new: &new,
            });
            self.change_receivers(change, &intent).await?;
        }
        Ok(describe(&cx.rights(), &self.receivers.decrypt(new, &self.receivers.current().hosts)))
    }

    /// Runs every check of [`Self::save_receiver`], and writes nothing.
    #[boxed]
    pub async fn preview_receiver(
        &self,
        cx: &RequestContext,
        form: &ReceiverForm,
        secrets: &ReceiverSecrets,
    ) -> Result<ReceiverPreview> {
        let PreparedSave { old, new, has_new_secrets } =
            self.prepare_receiver(cx, form, secrets).await?;
        Ok(ReceiverPreview {
            before: old.map(|old| old.settings),
            after: new.settings,
            has_new_secrets,
        })
    }

    async fn prepare_receiver(
        &self,
        cx: &RequestContext,
        form: &ReceiverForm,
        secrets: &ReceiverSecrets,
    ) -> Result<PreparedSave> {
        let mut settings = parse_settings(form, parse_configurable_scope(cx, &form.scope)?)?;
        self.access.check_form_scope(cx, &form.scope)?;
        authorize_topics(cx, &settings)?;
        let receivers = self.refresh_receivers().await?;
        let old = match receivers.get(&settings.name) {
            Some(entry) if form.replace && is_visible(&cx.rights(), entry) => {
                Some(authorize_change(cx, entry)?)
            }
            Some(_) => return Err(rejected(Field::Name, ReceiverError::NameTaken)),
            None => None,
        };
        match old {
            // Its past deliveries would become visible in the new scope.
            Some(old) if old.settings.scope != settings.scope => {
                return Err(rejected(Field::Scope, ReceiverError::ScopeChanged));
            }
            Some(_) => {}
            None => check_limits(&receivers, &settings.scope)?,
        }

        let (encrypted, has_new_secrets) = if settings.kind == ReceiverKind::Email {
            settings.to = parse_recipients(self.config.mail.as_ref(), &form.to, secrets)?;
            settings.host = settings.to.join(", ");
            (NO_SECRETS.to_owned(), false)
        } else if !form.to.trim().is_empty() {
            return Err(rejected(Field::Recipients, ReceiverError::UnusedByKind));
        } else {
            self.prepare_secrets(&mut settings, secrets, old, &receivers.hosts)?
        };
        if let Some(old) = old
            && (has_new_secrets
                || old.settings.to != settings.to
                || !settings.topics.contains(&Topic::Requests))
        {
            self.authorize_diverting_overrides(cx, &old.settings).await?;
        }
        let new = StoredReceiver { encrypted, settings, revision: Uuid::now_v7() };
        Ok(PreparedSave { old: old.cloned(), new, has_new_secrets })
    }

    /// Sets the host in `settings`. Returns the encrypted URL and secret, and whether they differ
    /// from the stored ones.
    fn prepare_secrets(
        &self,
        settings: &mut ReceiverSettings,
        secrets: &ReceiverSecrets,
        old: Option<&StoredReceiver>,
        hosts: &[AllowedHost],
    ) -> Result<(String, bool)> {
        let cipher = self
            .receivers
            .cipher
            .as_ref()
            .ok_or_else(|| invalid(Field::Url, FieldError::NoEncryptionKey))?;
        // Another protocol might send a signing key as a token.
        let old_secrets = old
            .filter(|old| old.settings.kind == settings.kind)
            .and_then(|old| ReceiverSecrets::decrypt(cipher, old));
        let secrets = secrets.or_stored(old_secrets.as_ref());
        settings.host = secrets.validate(settings.kind, hosts)?;
        Ok((
            secrets.encrypt(cipher, settings),
            old_secrets.is_none_or(|old| old.expose() != secrets.expose()),
        ))
    }

    /// Removes a receiver. Its undelivered events are dropped.
    #[boxed]
    pub async fn remove_receiver(&self, cx: &RequestContext, name: &str) -> Result<()> {
        let entry = self.find_receiver(cx, name).await?;
        let old = authorize_change(cx, &entry)?;
        self.authorize_diverting_overrides(cx, &old.settings).await?;
        let intent = self
            .alert_intent(cx, AuditAction::RemoveReceiver, &old.settings.scope)
            .with_change(Some(audit_json(old)), None);
        self.change_receivers(ReceiverChange::Remove(old), &intent).await
    }

    /// Checks that the caller may stop or redirect a receiver's reports of emergency overrides.
    ///
    /// Any policy counts, even one without windows or freezes, or the receiver could be removed
    /// just before an announced freeze.
    async fn authorize_diverting_overrides(
        &self,
        cx: &RequestContext,
        receiver: &ReceiverSettings,
    ) -> Result<()> {
        if !receiver.topics.contains(&Topic::Requests) || cx.may_grant(&receiver.scope) {
            return Ok(());
        }
        let policies =
            self.store.policies_overlapping(std::slice::from_ref(&receiver.scope), None, 1).await?;
        if policies.is_empty() {
            Ok(())
        } else {
            Err(rejected(Field::Topics, ReceiverError::ReportsOverrides))
        }
    }

    pub(super) async fn change_receivers(
        &self,
        change: ReceiverChange<'_>,
        intent: &AuditIntent,
    ) -> Result<()> {
        if !self.store.change_receivers(change, intent).await? {
            return Err(Error::new(
                AppError::Changed,
                "could not write a receiver or host that has changed since it was read",
            ));
        }
        // The change is committed. If this refresh fails, the background task catches up shortly.
        self.refresh_receivers().await.ok_or_warn("could not reload the receivers");
        Ok(())
    }
}

/// Checks that the caller may change a receiver that they can see, and returns its row.
fn authorize_change<'a>(
    cx: &RequestContext,
    entry: &'a ReceiverEntry,
) -> Result<&'a StoredReceiver> {
    let stored =
        entry.stored.as_ref().ok_or_else(|| rejected(Field::Name, ReceiverError::ReadOnly))?;
    authorize_topics(cx, &stored.settings)?;
    Ok(stored)
}

/// Only a user who may read the audit can start, redirect or stop its delivery.
fn authorize_topics(cx: &RequestContext, settings: &ReceiverSettings) -> Result<()> {
    if settings.topics.contains(&Topic::Audit) {
        cx.authorize_within(Verb::AuditRead, &settings.scope)
    } else {
        Ok(())
    }
}

fn check_limits(receivers: &Receivers, scope: &Scope) -> Result<()> {
    let in_namespace = receivers
        .stored()
        .filter(|other| other.settings.scope.parts()[..2] == scope.parts()[..2])
        .count();
    for (count, limit) in
        [(in_namespace, MAX_PER_NAMESPACE), (receivers.stored().count(), MAX_RECEIVERS)]
    {
        if count >= usize::from(limit) {
            return Err(invalid(Field::Scope, FieldError::TooMany { limit }));
        }
    }
    Ok(())
}

fn audit_json(receiver: &StoredReceiver) -> Value {
    // The host of an e-mail receiver names its recipients.
    let ReceiverSettings { name, scope, kind, host, topics, severity, labels, language, to: _ } =
        &receiver.settings;
    json!({
        "receiver": name, "scope": scope, "kind": kind, "host": host, "topics": topics,
        "severity": severity, "labels": labels, "language": language,
    })
}
