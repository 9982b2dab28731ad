//! Lists, saves and deletes policies.
//!
//! A user sees the policies that apply anywhere in the scopes that they can view. Changing one
//! takes a permanent administrator of a [wider scope](governing_scope).

mod decide;
mod preview;

use std::slice;

use menagerie_core::{
    calendar,
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    Verb,
    access::Scope,
    audit::AuditAction,
    error::AppError,
    form_field::InvalidField,
    self_service::policy::{
        Policy, PolicyCheck, PolicyError, PolicyFact, PolicyField, StoredPolicy, governing_scope,
    },
};
use menagerie_store::{AuditIntent, PolicyDeletion, PolicyEntry, UnreadablePolicy};
use menagerie_view::self_service::{policy_check::policy_errors, policy_form::page::PolicyList};

use super::PolicyService;
use crate::{boxed, input::invalid};

pub(crate) use self::decide::is_free;

const MAX_PAGE_SIZE: u32 = 500;

impl PolicyService {
    /// Lists up to 500 policies, starting after the scope `after`.
    #[boxed]
    pub async fn list_policies(
        &self,
        cx: &RequestContext,
        after: Option<&Scope>,
        limit: u32,
    ) -> Result<PolicyList> {
        let limit = limit.clamp(1, MAX_PAGE_SIZE);
        let mut entries = self
            .store
            .policies_overlapping(&cx.rights().scopes(Verb::View), after, limit + 1)
            .await?;
        let mut list = PolicyList::default();
        if entries.len() > limit as usize {
            entries.pop();
            list.next = entries.last().map(scope_of).cloned();
        }
        for entry in entries {
            match entry {
                Ok(stored) => list.policies.push(stored),
                Err(unreadable) => list.unreadable.push(unreadable.scope),
            }
        }
        Ok(list)
    }

    /// Returns the policy of exactly this scope, or `None` if the caller sees none.
    #[boxed]
    pub async fn get_policy(
        &self,
        cx: &RequestContext,
        scope: &Scope,
    ) -> Result<Option<StoredPolicy>> {
        if !is_visible(cx, scope) {
            return Ok(None);
        }
        self.store
            .policies_of(slice::from_ref(scope))
            .await?
            .pop()
            .transpose()
            .map_err(unreadable_error)
    }

    pub fn may_change_policy(&self, cx: &RequestContext, scope: &Scope) -> bool {
        cx.may_grant(&governing_scope(scope))
    }

    /// Returns the first error of each field.
    pub fn policy_errors(&self, policy: &Policy) -> Vec<InvalidField> {
        validate(policy.clone()).1
    }

    /// Creates or replaces a policy. With `expected`, fails unless that is the stored revision.
    #[boxed]
    pub async fn save_policy(
        &self,
        cx: &RequestContext,
        policy: Policy,
        expected: Option<i64>,
        reason: &str,
    ) -> Result<StoredPolicy> {
        let policy = self.prepare_policy(cx, policy)?;
        let intent =
            self.policy_intent(cx, AuditAction::SetPolicy, &policy.scope).with_reason(reason);
        self.store
            .save_policy(&policy, expected, &intent)
            .await?
            .ok_or_else(|| conflict(&policy.scope))
    }

    /// Deletes a policy. With `expected`, fails unless that is the stored revision.
    #[boxed]
    pub async fn delete_policy(
        &self,
        cx: &RequestContext,
        scope: &Scope,
        expected: Option<i64>,
        reason: &str,
    ) -> Result<()> {
        cx.authorize_grant(&governing_scope(scope))?;
        let intent = self.policy_intent(cx, AuditAction::RemovePolicy, scope).with_reason(reason);
        match self.store.delete_policy(scope, expected, &intent).await? {
            PolicyDeletion::Deleted => Ok(()),
            PolicyDeletion::NotFound => Err(Error::new(
                AppError::NoPolicy,
                format!("could not find the policy of `{scope}`"),
            )),
            PolicyDeletion::Conflict => Err(conflict(scope)),
        }
    }

    /// Authorises a save, and returns the policy as it would be stored. Fails with the first
    /// invalid field.
    pub(super) fn prepare_policy(&self, cx: &RequestContext, policy: Policy) -> Result<Policy> {
        cx.authorize_grant(&governing_scope(&policy.scope))?;
        let (policy, errors) = validate(policy);
        errors
            .into_iter()
            .next()
            .map_or(Ok(policy), |InvalidField { field, error }| Err(invalid(field, error)))
    }

    pub(super) fn policy_intent(
        &self,
        cx: &RequestContext,
        action: AuditAction,
        scope: &Scope,
    ) -> AuditIntent {
        let intent = AuditIntent::new(cx, action, self.clock.now());
        if let Scope::Ensemble(name) = scope { intent.with_ensemble(name) } else { intent }
    }
}

/// Returns the normalised policy and its errors.
fn validate(policy: Policy) -> (Policy, Vec<InvalidField>) {
    let mut policy = policy.normalized();
    let mut errors = policy_errors(&policy);
    if let Some(name) = calendar::time_zone_name(&policy.time_zone) {
        policy.time_zone = name;
    } else {
        let unknown = PolicyField::TimeZone
            .invalid(PolicyError::UnknownTimeZone { value: policy.time_zone.clone() });
        if errors.iter().all(|error| error.field != unknown.field) {
            errors.push(unknown);
        }
    }
    (policy, errors)
}

const fn scope_of(entry: &PolicyEntry) -> &Scope {
    match entry {
        Ok(stored) => &stored.policy.scope,
        Err(unreadable) => &unreadable.scope,
    }
}

fn unreadable_error(policy: UnreadablePolicy) -> Error {
    let message = format!("could not read the policy of `{}`", policy.scope);
    Error::new(PolicyCheck::refusal(policy.scope, PolicyFact::Unreadable).into_error(), message)
}

fn conflict(scope: &Scope) -> Error {
    Error::new(
        AppError::Changed,
        format!("could not change the policy of `{scope}`, which has another revision"),
    )
}

/// Returns whether the caller can view any part of the scope.
pub(super) fn is_visible(cx: &RequestContext, scope: &Scope) -> bool {
    cx.rights().scopes(Verb::View).iter().any(|visible| visible.intersect(scope).is_some())
}
