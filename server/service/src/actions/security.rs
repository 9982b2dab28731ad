//! Shows and changes an ensemble's TLS and SASL, and renews the certificates of Menagerie's CA.

mod platform;

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    EnsembleName, Timestamp, Verb,
    actions::{ActionKind, intent::Intent, security::SecurityFact},
    audit::AuditAction,
    ensemble::{
        diagnostics::Validity,
        security::{CertificateSource, Security},
    },
    error::AppError,
    plan::GuardFact,
};
use menagerie_planner::security;
use menagerie_store::AuditOutcome;
use menagerie_view::actions::security::{SecurityOverview, SecurityPage, form::SecurityForm};
use serde_json::json;

use super::ActionService;
use crate::boxed;

const ACTION: ActionKind = ActionKind::Security;

impl ActionService {
    /// Loads the form. For a review, adds its errors or its plan.
    #[boxed]
    pub async fn get_security(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        form: SecurityForm,
    ) -> Result<SecurityPage> {
        cx.authorize(ACTION.descriptor().verb, name)?;
        let (errors, plan) = match form.to_change() {
            _ if !form.review => (Vec::new(), None),
            Ok(change) => {
                (Vec::new(), Some(self.plan(cx, name, &Intent::Security(Box::new(change))).await?))
            }
            Err(errors) => (errors, None),
        };
        let overview = if plan.is_some() {
            SecurityOverview::default()
        } else {
            self.security_overview(cx, name).await?
        };
        let blocked_by = self.security_blocker(name)?;
        Ok(SecurityPage {
            name: name.clone(),
            overview,
            form,
            errors,
            blocked_by,
            plan,
            now: self.clock.now(),
        })
    }

    /// Like [`Self::read_security`], and lists who still connects in plaintext.
    #[boxed]
    pub async fn security_overview(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
    ) -> Result<SecurityOverview> {
        let mut overview = self.read_security(cx, name).await?;
        let (_, observed) = self.lookup.ensemble_state(name)?;
        let state = observed.startup.security.as_ref();
        let has_both_ports = state.is_some_and(|state| {
            state.template.certificate_source().is_some()
                && state.all().any(Security::allows_plaintext)
        });
        if has_both_ports && overview.platform.is_none() && cx.rights().may(Verb::ZnodeRead, name) {
            overview.plaintext_clients = Some(self.clients.plaintext_clients(cx, name).await?);
        }
        Ok(overview)
    }

    /// Returns the configuration without any secret.
    pub(crate) async fn read_security(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
    ) -> Result<SecurityOverview> {
        cx.authorize(Verb::View, name)?;
        let (status, observed) = self.lookup.ensemble_state(name)?;
        if security::platform::applies(&status) {
            return Box::pin(self.platform_overview(name)).await;
        }
        let Some(state) = &observed.startup.security else {
            return Ok(SecurityOverview::default());
        };
        let mut overview = SecurityOverview {
            security: state.template.completed(),
            is_unfinished: state.is_unfinished(),
            ..SecurityOverview::default()
        };
        if let Some(source) = state.template.certificate_source() {
            let validity =
                self.lookup.cluster(&name.cluster)?.certificate_validity(name, source).await;
            overview.certificate_expires_at =
                validity.ok().flatten().map(|validity| validity.until);
        }
        Ok(overview)
    }

    fn security_blocker(&self, name: &EnsembleName) -> Result<Option<GuardFact>> {
        let status = self.lookup.status_of(name)?;
        if !security::is_offered(&status) {
            return Ok(Some(GuardFact::Security(SecurityFact::Unsupported)));
        }
        Ok(self.form_blocker(name, ACTION))
    }

    /// Renews the certificate that Menagerie's CA has issued to the members, if it is due at `at`.
    /// Returns whether it did.
    ///
    /// It restarts nothing and needs no quorum, so it is no operation, and no policy delays it.
    #[boxed]
    pub async fn renew_certificate_if_due(
        &self,
        name: &EnsembleName,
        at: Timestamp,
    ) -> Result<bool> {
        let cluster = self.lookup.cluster(&name.cluster)?;
        let failed = |error| {
            let kind = AppError::ClusterUnreachable { cluster: name.cluster.clone() };
            Error::new(kind, format!("could not renew the certificate of `{name}`"))
                .with_source(error)
        };
        let validity = cluster
            .certificate_validity(name, &CertificateSource::Menagerie)
            .await
            .map_err(failed)?;
        if validity.is_some_and(|validity| at < renewal_time(validity)) {
            return Ok(false);
        }
        let live = cluster.fetch_security(name, self.clock.now()).await.map_err(failed)?;
        let Some(live) = live else { return Ok(false) };
        if !live.security.as_ref().is_some_and(trusts_own_ca) {
            return Ok(false);
        }
        let before = validity.map(|validity| json!({"expiresAt": validity.until.rfc3339()}));
        let intent = self
            .audit
            .internal_intent(AuditAction::RenewCertificate)
            .with_ensemble(name)
            .with_change(before, None);
        let number = self.store.begin_audit(&intent).await?;
        let result = cluster.renew_certificate(&live).await.map_err(failed);
        let outcome = match &result {
            Ok(()) => AuditOutcome::done(self.clock.now()),
            Err(error) => AuditOutcome::failed(self.clock.now(), error.kind.into_str()),
        };
        self.store.complete_audit(number, &outcome).await?;
        result.map(|()| true)
    }
}

/// Leaves a third of the lifetime, in case Menagerie is down or lacks access.
const fn renewal_time(validity: Validity) -> Timestamp {
    validity.from.plus_ms((validity.until.ms() - validity.from.ms()) / 3 * 2)
}

fn trusts_own_ca(security: &Security) -> bool {
    security.trusted_sources().any(|ca| *ca == CertificateSource::Menagerie)
}
