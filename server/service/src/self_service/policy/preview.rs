//! Compares a policy with the stored one, and with the ensembles and open requests of its scope.
//! This module writes nothing.

use std::slice;

use menagerie_core::{calendar, context::RequestContext, error::Result};
use menagerie_model::{
    EnsembleName, Verb,
    access::Scope,
    requests::{ChangeRequest, Subject},
    self_service::{
        policy::{
            CheckResult, Policy, PolicyCheck, ProposedChange, StoredPolicy, TimeLimits, Timing,
            enclosing_scopes,
        },
        request_state::RequestState,
    },
};
use menagerie_view::self_service::policy_preview::{
    AffectedRequest, FieldChange, OverCeiling, PolicyPreview, RuleChange, Sample,
};

use super::{
    decide::{all_readable, checks_at},
    scope_of, unreadable_error,
};
use crate::{boxed, self_service::PolicyService};

const REQUESTS_PER_QUERY: i64 = 200;

impl PolicyService {
    /// Returns what [`Self::save_policy`] would change. It needs the same rights, which show
    /// everything in the scope.
    #[boxed]
    pub async fn preview_policy(
        &self,
        cx: &RequestContext,
        policy: Policy,
    ) -> Result<PolicyPreview> {
        let policy = self.prepare_policy(cx, policy)?;
        let scope = &policy.scope;
        let mut entries = self.store.policies_of(&enclosing_scopes(scope)).await?;
        let (revision, before) = match entries.pop_if(|entry| scope_of(entry) == scope) {
            Some(Ok(stored)) => (stored.revision, stored.policy),
            Some(Err(unreadable)) => (unreadable.revision, Policy::new(scope.clone())),
            None => (StoredPolicy::ABSENT, Policy::new(scope.clone())),
        };
        let wider = all_readable(entries).map_err(unreadable_error)?;
        let in_force: Vec<Policy> = wider.iter().chain([&policy]).cloned().collect();
        let requests = self.affected_requests(cx, &before, &policy).await?;
        let usage = self.scope_usage(scope).await?;

        let ceilings = policy.ceilings.limits().map(|(resource, limit)| OverCeiling {
            resource,
            used: usage.used.get(resource),
            limit,
        });
        let mut ensembles: Vec<EnsembleName> =
            self.state.names().into_iter().filter(|name| scope.covers(name)).collect();
        ensembles.sort();
        let runs_unlisted_version = |name: &&EnsembleName| {
            self.lookup.status_of(name).is_ok_and(|status| {
                status.version.as_deref().is_some_and(|version| !policy.allows_version(version))
            })
        };
        Ok(PolicyPreview {
            revision,
            fields: FieldChange::between(&before, &policy),
            rules: RuleChange::between(&before, &policy, &wider),
            wider_scopes: wider.into_iter().map(|policy| policy.scope).collect(),
            unlisted_versions: ensembles.iter().filter(runs_unlisted_version).cloned().collect(),
            ensembles: ensembles.into_iter().collect(),
            over_ceiling: ceilings.filter(|ceiling| ceiling.used > ceiling.limit).collect(),
            is_current: usage.is_current,
            requests,
            timing: calendar::timing(&in_force, TimeLimits::WindowsAndFreezes, 0, self.clock.now()),
            policy,
        })
    }

    async fn affected_requests(
        &self,
        cx: &RequestContext,
        before: &Policy,
        after: &Policy,
    ) -> Result<Sample<AffectedRequest>> {
        let mut affected = Sample::default();
        let mut cursor = None;
        loop {
            let requests = self
                .store
                .open_requests_within(&after.scope, cursor.as_ref(), REQUESTS_PER_QUERY)
                .await?;
            let Some(last) = requests.last() else { return Ok(affected) };
            cursor = Some(last.id.clone());
            for request in requests {
                let changes = self.changes_within(&after.scope, &request.subject);
                let checks = changes
                    .iter()
                    .filter_map(|change| self.strictest_new_check(&request, change, before, after));
                if let Some(check) = checks.min_by_key(|check| check.result) {
                    // A bulk change can include ensembles that the caller doesn't see.
                    if let Some(bulk) = request.subject.bulk()
                        && !bulk.is_granted(&cx.rights(), Verb::View)
                    {
                        continue;
                    }
                    affected.push(AffectedRequest {
                        id: request.id,
                        scope: request.scope,
                        requested_by: request.requested_by,
                        check,
                    });
                }
            }
        }
    }

    fn changes_within<'a>(&self, scope: &Scope, subject: &'a Subject) -> Vec<ProposedChange<'a>> {
        match subject {
            Subject::Operation { ensemble, intent, .. } => {
                vec![ProposedChange::from_intent(intent, self.ensemble_size(ensemble))]
            }
            Subject::Bulk(bulk) => {
                let items = bulk.items.iter().filter(|item| scope.covers(&item.ensemble));
                items
                    .map(|item| {
                        ProposedChange::from_intent(
                            &item.intent,
                            self.ensemble_size(&item.ensemble),
                        )
                    })
                    .collect()
            }
            Subject::Direct(change) => vec![ProposedChange::from_effect(&change.effect)],
            Subject::Role(_) => Vec::new(),
        }
    }

    /// Returns the strictest check that holds a request back under `after`, but not under `before`.
    ///
    /// The request isn't planned again, so its duration and the ceilings are left out.
    fn strictest_new_check(
        &self,
        request: &ChangeRequest,
        change: &ProposedChange<'_>,
        before: &Policy,
        after: &Policy,
    ) -> Option<PolicyCheck> {
        let now = self.clock.now();
        let earliest = request.start.time().map_or(now, |at| at.max(now));
        // A request that waits already is affected by what happens at the opening that it waits
        // for.
        let start =
            match calendar::timing(slice::from_ref(before), change.time_limits(), 0, earliest) {
                Timing::WaitsUntil(opening) => opening,
                Timing::Open | Timing::NoOpening => earliest,
            };
        let known = checks_at(before, change, start);
        let is_new = |check: &PolicyCheck| {
            !known.iter().any(|old| old.fact == check.fact && old.result == check.result)
        };
        checks_at(after, change, start)
            .into_iter()
            .filter(is_new)
            .filter(|check| holds_back(check, request))
            .min_by_key(|check| check.result)
    }
}

fn holds_back(check: &PolicyCheck, request: &ChangeRequest) -> bool {
    match check.result {
        CheckResult::Refuses => true,
        CheckResult::NeedsApproval => {
            request.state == RequestState::Approved && request.approval.is_none()
        }
        CheckResult::Waits => request.emergency.is_none(),
        CheckResult::Passes => false,
    }
}
