//! Counts what scopes use, and checks plans against ceilings. Callers authorize.
//!
//! The check of a plan takes no lock. The one that decides runs in the transaction that approves
//! the request or records the operation.

mod measure;

use std::collections::HashMap;

use menagerie_core::error::{Error, LogError, Result};
use menagerie_model::{
    EnsembleName,
    access::Scope,
    plan::Plan,
    self_service::{
        capacity::{
            Allocation, Allocations, CapacityClaim, CeilingCheck, CeilingExceeded, Footprint,
            ScopeUsage,
        },
        policy::{CheckResult, Policy, PolicyFact, enclosing_scopes},
    },
};

use super::PolicyService;

impl PolicyService {
    /// Checks an ensemble's growth to `target` against the ceilings of the policies that cover it.
    pub(super) async fn ceiling_checks(
        &self,
        name: &EnsembleName,
        target: Allocation,
        policies: &[Policy],
    ) -> Result<Vec<CeilingCheck>> {
        let Some(claim) = self.claim_under(name, target, policies) else { return Ok(Vec::new()) };
        Ok(claim.check(self.store.reservations(claim.observed_at).await?))
    }

    /// Returns what must be reserved for a plan, or `None` if nothing grows or no ceiling applies.
    pub(crate) async fn capacity_claim(&self, plan: &Plan) -> Result<Option<CapacityClaim>> {
        let Some(target) = self.grown_allocation(plan) else { return Ok(None) };
        Ok(self.claim_under(&plan.ensemble, target, &self.covering_policies(&plan.ensemble).await?))
    }

    /// Like [`Self::capacity_claim`], for a new tenant.
    pub(crate) async fn tenant_claim(&self, name: &EnsembleName) -> Result<Option<CapacityClaim>> {
        Ok(self.claim_under(name, Allocation::TENANT, &self.covering_policies(name).await?))
    }

    fn claim_under(
        &self,
        name: &EnsembleName,
        target: Allocation,
        policies: &[Policy],
    ) -> Option<CapacityClaim> {
        let limited = policies.iter().filter(|policy| !policy.ceilings.is_empty());
        let ceilings: Vec<_> =
            limited.map(|policy| (policy.scope.clone(), policy.ceilings)).collect();
        let scopes = ceilings.iter().map(|(scope, _)| scope);
        let widest = scopes
            .clone()
            .reduce(|widest, scope| if scope.contains(widest) { scope } else { widest })?;
        // Read these two first. Afterwards they might describe a newer view than the one that was
        // measured.
        let observed_at = self.clock.now();
        let unknown = scopes.filter(|scope| !self.is_usage_current(scope)).cloned().collect();
        let observed = self.observed_allocations(widest);
        Some(CapacityClaim {
            ensemble: name.clone(),
            target,
            ceilings,
            observed,
            observed_at,
            unknown,
        })
    }

    /// Converts a refused reservation to the error that the plan would have shown.
    pub(crate) async fn ceiling_error(&self, exceeded: CeilingExceeded) -> Error {
        let message = format!("could not reserve capacity: {exceeded}");
        let check = *exceeded.0;
        // The policy only adds whom to ask, so the refusal stands without it.
        let policies = self
            .enclosing_policies(&check.scope)
            .await
            .ok_or_warn("could not read the policies of a scope")
            .unwrap_or_default();
        let policy = policies
            .into_iter()
            .find(|policy| policy.scope == check.scope)
            .unwrap_or_else(|| Policy::new(check.scope.clone()));
        Error::new(
            policy.check(CheckResult::Refuses, PolicyFact::Ceiling(check)).into_error(),
            message,
        )
    }

    /// Returns what counts against the ceilings of a scope.
    pub(crate) async fn scope_usage(&self, scope: &Scope) -> Result<ScopeUsage> {
        let usage_of = self.usage_within(scope).await?;
        Ok(usage_of(scope))
    }

    /// Measures `scope` once, and returns a lookup for the use of any scope within it.
    pub(crate) async fn usage_within(
        &self,
        scope: &Scope,
    ) -> Result<impl Fn(&Scope) -> ScopeUsage> {
        let (observed, counted) = self.allocations(scope).await?;
        let mut totals: HashMap<Scope, (Footprint, Footprint)> = HashMap::new();
        for (name, footprint) in counted.footprints() {
            let pending = footprint.saturating_sub(observed.get(name).footprint());
            for scope in enclosing_scopes(&Scope::Ensemble(name.clone())) {
                let (used, reserved) = totals.entry(scope).or_default();
                *used = *used + footprint;
                *reserved = *reserved + pending;
            }
        }
        Ok(move |scope: &Scope| {
            let (used, reserved) = totals.get(scope).copied().unwrap_or_default();
            ScopeUsage { used, reserved, is_current: self.is_usage_current(scope) }
        })
    }

    /// Returns the sizes in a scope without and with its reservations.
    pub(crate) async fn allocations(&self, scope: &Scope) -> Result<(Allocations, Allocations)> {
        let reservations = self.store.reservations(self.clock.now()).await?;
        let observed = self.observed_allocations(scope);
        let counted =
            observed.clone().with(reservations.into_iter().filter(|(name, _)| scope.covers(name)));
        Ok((observed, counted))
    }
}
