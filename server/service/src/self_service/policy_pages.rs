//! Loads the pages for policies and onboarding, and validates their forms.

use menagerie_core::{
    context::RequestContext,
    error::{Error, LogError, Result},
};
use menagerie_model::{
    access::{Scope, Verb},
    error::AppError,
    form_field::Field,
    self_service::policy::{Policy, enclosing_scopes, governing_scope},
};
use menagerie_view::self_service::{
    onboarding::{NewTeam, OnboardingPage, OnboardingStage},
    policy_form::{FormState, PoliciesPage, PolicyEditorPage, PolicyForm, PolicyPage, parse_scope},
};

use super::{PolicyService, policy::is_visible};
use crate::boxed;

const PAGE_SIZE: u32 = 50;

impl PolicyService {
    /// Lists the policies after the scope `after`, or from the start if that is no scope.
    #[boxed]
    pub async fn policies_page(&self, cx: &RequestContext, after: &str) -> Result<PoliciesPage> {
        let list = self.list_policies(cx, parse_scope(after).ok().as_ref(), PAGE_SIZE).await?;
        let can_add = cx
            .rights()
            .scopes(Verb::Admin)
            .iter()
            .any(|scope| !matches!(scope, Scope::Ensemble(_)) && cx.may_grant(scope));
        Ok(PoliciesPage { list, can_add, now: self.clock.now() })
    }

    /// Returns the policies that apply throughout a scope, as far as the caller sees them.
    #[boxed]
    pub async fn policy_page(&self, cx: &RequestContext, scope: &str) -> Result<PolicyPage> {
        let scope = parse_scope(scope)?;
        if !is_visible(cx, &scope) {
            return Err(Error::new(
                AppError::NoPage,
                "could not show a policy: outside of their scopes",
            ));
        }
        let own = self.get_policy(cx, &scope).await?;
        let mut wider = Vec::new();
        for enclosing in enclosing_scopes(&scope).into_iter().rev().skip(1) {
            wider.extend(self.get_policy(cx, &enclosing).await?);
        }
        Ok(PolicyPage {
            can_change: self.may_change_policy(cx, &scope),
            scope,
            own,
            wider,
            now: self.clock.now(),
        })
    }

    /// Opens a scope's policy in the editor. The form is blank if the scope is empty or has no
    /// policy.
    #[boxed]
    pub async fn policy_editor(
        &self,
        cx: &RequestContext,
        scope: &str,
    ) -> Result<PolicyEditorPage> {
        let mut state = self.policy_form_state(cx, PolicyForm::open(None))?;
        if !scope.is_empty() {
            let scope = parse_scope(scope)?;
            cx.authorize_grant(&governing_scope(&scope))?;
            match self.get_policy(cx, &scope).await? {
                Some(stored) => state.form = PolicyForm::open(Some(&stored)),
                None => state.form.set(Field::Scope.key(), scope),
            }
        }
        Ok(PolicyEditorPage { state, preview: None })
    }

    /// Applies a form's edits to the policy as it is now. If that can't be read, the form's
    /// revision still keeps it from being overwritten.
    #[boxed]
    pub async fn rebase_policy_form(&self, cx: &RequestContext, form: &mut PolicyForm) {
        let Ok(scope) = parse_scope(form.scope()) else { return };
        if let Some(stored) = self
            .get_policy(cx, &scope)
            .await
            .ok_or_debug("could not read the policy of a form")
            .flatten()
        {
            form.rebase(&PolicyForm::open(Some(&stored)));
        }
    }

    pub fn onboarding_page(&self, cx: &RequestContext, form: PolicyForm) -> Result<OnboardingPage> {
        let state = self.policy_form_state(cx, form)?;
        Ok(OnboardingPage {
            state,
            can_create_accounts: cx.may_grant(&Scope::Everything),
            stage: OnboardingStage::Edit,
        })
    }

    /// Prepares a form for display. It needs no database, so input survives an outage.
    pub fn policy_form_state(&self, cx: &RequestContext, form: PolicyForm) -> Result<FormState> {
        cx.authorize_somewhere(Verb::Admin)?;
        let mut scopes = self.access.scopes_for(cx, Verb::Admin);
        scopes.retain(|scope| {
            parse_scope(scope).is_ok_and(|scope| self.may_change_policy(cx, &scope))
        });
        Ok(FormState { form, errors: Vec::new(), problem: None, scopes })
    }

    /// Returns a form's policy, or records the errors of all its fields.
    pub fn validate_policy_form(
        &self,
        cx: &RequestContext,
        state: &mut FormState,
    ) -> Option<Policy> {
        let policy = self.read_policy_form(cx, state);
        state.errors.is_empty().then_some(policy)
    }

    /// Returns a form's team, or records the errors of all its fields.
    pub fn validate_team_form(
        &self,
        cx: &RequestContext,
        state: &mut FormState,
    ) -> Option<NewTeam> {
        let policy = self.read_policy_form(cx, state);
        let team = state.form.team(policy);
        state.errors.extend(team.errors());
        state.errors.is_empty().then_some(team)
    }

    fn read_policy_form(&self, cx: &RequestContext, state: &mut FormState) -> Policy {
        let scope = parse_scope(state.form.scope());
        state.errors.extend(scope.clone().err());
        // A policy that a program saved for a future cluster stays editable.
        if state.form.is_new()
            && let Err(error) = self.access.check_form_scope(cx, state.form.scope())
        {
            state.reject(error.kind);
        }
        // The other fields are valid or not in any scope.
        let (policy, malformed) = state.form.parse(scope.unwrap_or(Scope::Everything));
        state.errors.extend(malformed);
        state.errors.extend(self.policy_errors(&policy));
        policy
    }
}
