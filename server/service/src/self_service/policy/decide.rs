//! Applies the covering policies to a change. Callers authorise.
//!
//! Policies are read from Postgres for each decision, so a saved one binds all replicas at once.

use menagerie_core::{calendar, context::RequestContext, error::Result};
use menagerie_model::{
    EnsembleName, Timestamp, Verb,
    access::Scope,
    actions::intent::Intent,
    error::AppError,
    plan::Plan,
    requests::direct_change::Effect,
    self_service::{
        capacity::{Allocation, CeilingCheck},
        policy::{
            CheckResult, EnsembleSize, Policy, PolicyAction, PolicyCheck, PolicyDecision,
            PolicyFact, ProposedChange, Timing, check_granted, enclosing_scopes,
        },
    },
    tenants::TenantChange,
};
use menagerie_store::{PolicyEntry, UnreadablePolicy};

use super::unreadable_error;
use crate::{boxed, self_service::PolicyService};

impl PolicyService {
    /// Returns the policies that cover an ensemble, widest first. Fails if one is unreadable.
    #[boxed]
    pub async fn covering_policies(&self, name: &EnsembleName) -> Result<Vec<Policy>> {
        self.enclosing_policies(&Scope::Ensemble(name.clone())).await
    }

    /// Returns the policies that apply throughout a scope, widest first. Fails if one is
    /// unreadable.
    #[boxed]
    pub async fn enclosing_policies(&self, scope: &Scope) -> Result<Vec<Policy>> {
        all_readable(self.store.policies_of(&enclosing_scopes(scope)).await?)
            .map_err(unreadable_error)
    }

    /// Adds the decision to a plan that has no fingerprint yet. Without a policy, the plan stays as
    /// it is.
    #[boxed]
    pub async fn apply_policies(&self, plan: &mut Plan) -> Result<()> {
        if let Some(decision) = self.decide_plan(plan).await? {
            plan.set_policy(decision);
        }
        Ok(())
    }

    /// Decides on a plan, whatever its guards say. Returns `None` if no policy covers the ensemble,
    /// and the plan needs none.
    pub(crate) async fn decide_plan(&self, plan: &Plan) -> Result<Option<PolicyDecision>> {
        let change = ProposedChange::from_plan(plan, self.ensemble_size(&plan.ensemble));
        or_unavailable(
            self.evaluate_policies(&plan.ensemble, &change, self.grown_allocation(plan)).await,
        )
    }

    /// Adds the policies of a shared ensemble's tenants to its plan, as if they were its own.
    ///
    /// Their refusals of a restore are left out, because an emergency can override those. It
    /// returns the tenants that they protect.
    pub(crate) async fn apply_tenant_policies(
        &self,
        cx: &RequestContext,
        plan: &mut Plan,
        tenants: &[EnsembleName],
    ) -> Result<Vec<EnsembleName>> {
        let scopes: Vec<Scope> = tenants
            .iter()
            .chain([&plan.ensemble])
            .flat_map(|name| enclosing_scopes(&Scope::Ensemble(name.clone())))
            .collect();
        let policies = match all_readable(self.store.policies_of(&scopes).await?) {
            Ok(policies) => policies,
            Err(UnreadablePolicy { scope, .. }) => {
                plan.set_policy(PolicyDecision::new(
                    vec![PolicyCheck::refusal(scope, PolicyFact::Unreadable)],
                    Timing::Open,
                ));
                return Ok(Vec::new());
            }
        };
        let (change, now) =
            (ProposedChange::from_plan(plan, self.ensemble_size(&plan.ensemble)), self.clock.now());
        let of_tenants: Vec<_> = policies
            .iter()
            .filter(|policy| !policy.scope.covers(&plan.ensemble))
            .cloned()
            .collect();
        // An emergency skips windows and freezes, and those of the tenants aren't the ensemble's to
        // skip.
        if cx.submit.emergency.is_some()
            && calendar::timing(&of_tenants, change.time_limits(), change.estimate_s, now)
                != Timing::Open
        {
            cx.authorize_within(Verb::Admin, &Scope::Cluster(plan.ensemble.cluster.clone()))?;
        }
        let mut checks: Vec<PolicyCheck> =
            of_tenants.iter().flat_map(|policy| checks_at(policy, &change, now)).collect();
        if checks.is_empty() {
            return Ok(Vec::new());
        }
        let is_restore = change.actions.contains(&PolicyAction::Restore);
        let refusals: Vec<PolicyCheck> = checks
            .extract_if(.., |check| is_restore && check.result == CheckResult::Refuses)
            .collect();
        let timing = calendar::timing(&policies, change.time_limits(), change.estimate_s, now);
        checks.extend(plan.policy.take().unwrap_or_default().checks);
        plan.set_policy(PolicyDecision::new(checks, timing));
        Ok(tenants
            .iter()
            .filter(|tenant| refusals.iter().any(|check| check.scope.covers(tenant)))
            .cloned()
            .collect())
    }

    /// Decides on a change that has no plan. Returns `None` if no policy covers the ensemble.
    #[boxed]
    pub async fn policy_decision(
        &self,
        name: &EnsembleName,
        actions: &[PolicyAction],
        version: Option<&str>,
    ) -> Result<Option<PolicyDecision>> {
        self.decide_change(name, &ProposedChange::new(actions, version)).await
    }

    /// Like [`Self::policy_decision`], for a change that takes time.
    pub(crate) async fn decide_change(
        &self,
        name: &EnsembleName,
        change: &ProposedChange<'_>,
    ) -> Result<Option<PolicyDecision>> {
        or_unavailable(self.evaluate_policies(name, change, None).await)
    }

    /// Decides on a change of a tenant. Taking over existing znodes changes their ACLs, so that
    /// meets the shared ensemble's rule too.
    pub(crate) async fn decide_tenant(
        &self,
        name: &EnsembleName,
        change: &TenantChange,
    ) -> Result<Option<PolicyDecision>> {
        let growth = matches!(change, TenantChange::Create { .. }).then_some(Allocation::TENANT);
        let proposed = ProposedChange::from_effect(&Effect::Tenant(change.clone()));
        let own = or_unavailable(self.evaluate_policies(name, &proposed, growth).await)?;
        let TenantChange::Create { host, path: Some(_), .. } = change else { return Ok(own) };
        Ok(match (own, self.policy_decision(host, &[PolicyAction::ZnodeWrite], None).await?) {
            (Some(own), Some(of_host)) => {
                let timing =
                    if own.timing() == Timing::Open { of_host.timing() } else { own.timing() };
                Some(PolicyDecision::new([own.checks, of_host.checks].concat(), timing))
            }
            (own, of_host) => own.or(of_host),
        })
    }

    /// Returns when a change could start, from `at` on.
    #[boxed]
    pub async fn policy_timing(
        &self,
        name: &EnsembleName,
        actions: &[PolicyAction],
        estimate_s: u32,
        at: Timestamp,
    ) -> Result<Timing> {
        let limits = ProposedChange::new(actions, None).time_limits();
        Ok(calendar::timing(&self.covering_policies(name).await?, limits, estimate_s, at))
    }

    /// Like [`Self::policy_timing`]. A plan's steps can lift the limits of its action.
    pub(crate) async fn plan_timing(&self, plan: &Plan, at: Timestamp) -> Result<Timing> {
        let limits = ProposedChange::from_plan(plan, EnsembleSize::default()).time_limits();
        Ok(calendar::timing(
            &self.covering_policies(&plan.ensemble).await?,
            limits,
            plan.estimate_s(),
            at,
        ))
    }

    async fn evaluate_policies(
        &self,
        name: &EnsembleName,
        change: &ProposedChange<'_>,
        growth: Option<Allocation>,
    ) -> Result<Option<PolicyDecision>> {
        let scopes = enclosing_scopes(&Scope::Ensemble(name.clone()));
        let policies = match all_readable(self.store.policies_of(&scopes).await?) {
            Ok(policies) if policies.is_empty() && check_granted(&[], change).is_empty() => {
                return Ok(None);
            }
            Ok(policies) => policies,
            Err(UnreadablePolicy { scope, .. }) => {
                return Ok(Some(PolicyDecision::new(
                    vec![PolicyCheck::refusal(scope, PolicyFact::Unreadable)],
                    Timing::Open,
                )));
            }
        };
        let now = self.clock.now();
        let mut checks: Vec<PolicyCheck> =
            policies.iter().flat_map(|policy| checks_at(policy, change, now)).collect();
        checks.extend(check_granted(&policies, change));
        if let Some(target) = growth {
            let ceilings = self.ceiling_checks(name, target, &policies).await?;
            checks.extend(ceilings.into_iter().map(|ceiling| ceiling_check(ceiling, &policies)));
        }
        Ok(Some(PolicyDecision::new(
            checks,
            calendar::timing(&policies, change.time_limits(), change.estimate_s, now),
        )))
    }

    /// Returns the declared size, which is zero for an ensemble that doesn't exist.
    pub(super) fn ensemble_size(&self, name: &EnsembleName) -> EnsembleSize {
        let Some(observed) = self.state.observed(name) else { return EnsembleSize::default() };
        EnsembleSize::new(
            observed.replicas,
            observed.requirements.cpu.as_deref(),
            observed.requirements.memory.as_deref(),
        )
    }
}

/// Checks a change that starts at `at` against all of a policy but its ceilings.
pub(super) fn checks_at(
    policy: &Policy,
    change: &ProposedChange<'_>,
    at: Timestamp,
) -> Vec<PolicyCheck> {
    let mut checks = policy.evaluate(change);
    checks.extend(calendar::checks(policy, change.time_limits(), change.estimate_s, at));
    checks
}

pub(super) fn all_readable(entries: Vec<PolicyEntry>) -> Result<Vec<Policy>, UnreadablePolicy> {
    entries.into_iter().map(|entry| entry.map(|stored| stored.policy)).collect()
}

fn ceiling_check(ceiling: CeilingCheck, policies: &[Policy]) -> PolicyCheck {
    let policy = policies.iter().find(|policy| policy.scope == ceiling.scope);
    PolicyCheck {
        scope: ceiling.scope.clone(),
        contact: policy.map(|policy| policy.contact.clone()).unwrap_or_default(),
        result: if ceiling.blocks() { CheckResult::Refuses } else { CheckResult::Passes },
        fact: PolicyFact::Ceiling(ceiling),
    }
}

/// Turns an outage of Postgres into a decision, so that the change can still be previewed.
fn or_unavailable(decision: Result<Option<PolicyDecision>>) -> Result<Option<PolicyDecision>> {
    match decision {
        Err(error) if error.kind == AppError::CannotRecord => {
            Ok(Some(PolicyDecision::unavailable()))
        }
        other => other,
    }
}

/// Returns whether no policy forbids the intent or asks for an approval. Work that Menagerie starts
/// by itself can't wait for one.
pub(crate) fn is_free(intent: &Intent, policies: &[Policy]) -> bool {
    let change = ProposedChange::from_intent(intent, EnsembleSize::default());
    policies
        .iter()
        .flat_map(|policy| policy.evaluate(&change))
        .all(|check| check.result == CheckResult::Passes)
}
