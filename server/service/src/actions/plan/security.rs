//! Reads what a change of TLS or SASL needs from the cluster, and tries its first writes in a dry
//! run.

use menagerie_core::error::Result;
use menagerie_kubernetes::{Cluster, MANAGE_CERTIFICATES};
use menagerie_model::{
    EnsembleName,
    actions::security::{SecurityChange, SecurityFact},
    ensemble::security::CertificateSource,
    plan::{Guard, GuardFact, GuardOutcome},
};
use menagerie_planner::security::{self, SecurityInputs};

use super::{dry_run_guard, inputs::ignore_refusal};
use crate::actions::ActionService;

impl ActionService {
    pub(super) async fn security_inputs(
        &self,
        name: &EnsembleName,
        change: &SecurityChange,
    ) -> Result<SecurityInputs> {
        let (status, observed) = self.lookup.ensemble_state(name)?;
        if security::platform::applies(&status) {
            return Box::pin(self.platform_inputs(name)).await;
        }
        if !status.is_native() {
            return Ok(SecurityInputs::default());
        }
        let state = security::current_state(&status, observed.startup.security.as_deref());
        // The planner reports why the change doesn't apply.
        let Ok(target) = change.apply_to(&state.template) else {
            return Ok(SecurityInputs::default());
        };
        let rounds = state.rounds_to(&target);
        let Some(first) = rounds.first() else { return Ok(SecurityInputs::default()) };
        let cluster = self.lookup.cluster(&name.cluster)?;
        let Some(live) =
            ignore_refusal(name, cluster.fetch_security(name, self.clock.now()).await)?.flatten()
        else {
            return Ok(SecurityInputs {
                facts: vec![SecurityFact::StartScriptUnknown],
                ..SecurityInputs::default()
            });
        };
        let mut facts = live.obstacles(&target);
        let mut dry_run = None;
        if let Some(source) = target.certificate_source() {
            match self
                .check_certificate_source(&cluster, name, live.headless_service(), source)
                .await
            {
                Some(Guard { fact: GuardFact::Security(fact), .. }) => facts.push(fact),
                refusal => dry_run = refusal,
            }
        }
        if dry_run.is_none()
            && facts
                .iter()
                .all(|fact| security::guard(fact.clone()).outcome != GuardOutcome::Blocks)
        {
            let result = async {
                cluster.prepare_security(&live, &state, &target, true).await?;
                cluster.write_security(&live, first, true).await
            };
            dry_run = Some(dry_run_guard(result.await));
        }
        Ok(SecurityInputs {
            facts,
            dry_run,
            writes: live.writes(&state, &rounds),
            ..SecurityInputs::default()
        })
    }

    /// Returns what speaks against the members' certificates coming from this source.
    pub(crate) async fn check_certificate_source(
        &self,
        cluster: &Cluster,
        name: &EnsembleName,
        headless_service: &str,
        source: &CertificateSource,
    ) -> Option<Guard> {
        let needs_cert_manager =
            matches!(source, CertificateSource::Issuer(_) | CertificateSource::ClusterIssuer(_));
        let missing = cluster.missing_permissions(
            if needs_cert_manager { MANAGE_CERTIFICATES } else { &[] },
            &name.namespace,
        );
        if !missing.is_empty() {
            return Some(Guard::blocks(GuardFact::MissingPermissions {
                cluster: name.cluster.clone(),
                namespace: name.namespace.clone(),
                missing,
            }));
        }
        match cluster.check_source(name, headless_service, source, self.clock.now()).await {
            Ok(fact) => fact.map(security::guard),
            Err(error) => Some(dry_run_guard(Err(error))),
        }
    }
}
