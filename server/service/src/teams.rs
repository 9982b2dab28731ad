//! Use by team, and a team's home page. A team is the scope of a policy.
//!
//! Only a user who can view a whole scope sees its team, because the totals would reveal the other
//! ensembles.

use std::sync::Arc;

use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::{
    EnsembleName, Verb,
    access::Scope,
    alerts::receiver::Topic,
    self_service::{
        capacity::{Footprint, ScopeUsage},
        policy::Policy,
    },
};
use menagerie_state::FleetState;
use menagerie_view::{
    requests::page::{RequestQuery, RequestView},
    self_service::team::{
        EnsembleUsage, Paged, Team, TeamPage, TeamQuery, TeamsPage, TeamsQuery, UsageState,
    },
};
use typed_builder::TypedBuilder;

use crate::{alerts::AlertService, boxed, requests::RequestService, self_service::PolicyService};

/// How many policies are read at a time.
const BATCH_SIZE: u32 = 500;

/// Assembles the pages about teams.
#[derive(TypedBuilder)]
pub struct TeamService {
    state: Arc<FleetState>,
    policies: Arc<PolicyService>,
    alerts: Arc<AlertService>,
    requests: Arc<RequestService>,
}

impl TeamService {
    /// Lists the teams whose name or scope contains `search`, sorted by scope.
    #[boxed]
    pub async fn list_teams(&self, cx: &RequestContext, search: &str) -> Result<Vec<Team>> {
        let rights = cx.rights();
        let search = search.trim().to_lowercase();
        let usage_of = self.policies.usage_within(&Scope::Everything).await?;
        let mut teams = Vec::new();
        let mut after = None;
        loop {
            let batch = self.policies.list_policies(cx, after.as_ref(), BATCH_SIZE).await?;
            let policies = batch.policies.into_iter().map(|stored| stored.policy);
            let listed = policies.filter(|policy| {
                rights.may_within(Verb::View, &policy.scope) && is_match(policy, &search)
            });
            teams.extend(listed.map(|policy| to_team(usage_of(&policy.scope), policy)));
            after = batch.next;
            if after.is_none() {
                teams.sort_by_cached_key(|team| team.scope.to_string());
                return Ok(teams);
            }
        }
    }

    /// Loads one page of the use by team.
    #[boxed]
    pub async fn get_teams(&self, cx: &RequestContext, query: &TeamsQuery) -> Result<TeamsPage> {
        // A policy is set from a wider scope, and nothing lies within a single ensemble.
        let can_onboard = cx
            .rights()
            .scopes(Verb::Admin)
            .iter()
            .any(|scope| !matches!(scope, Scope::Ensemble(_)) && cx.may_grant(scope));
        Ok(TeamsPage {
            teams: Paged::new(self.list_teams(cx, &query.q).await?, &query.page),
            can_onboard,
        })
    }

    /// Loads a team's home page. Returns `None` both if there is no such team and if the caller
    /// can't see it.
    #[boxed]
    pub async fn get_team(
        &self,
        cx: &RequestContext,
        query: &TeamQuery,
    ) -> Result<Option<TeamPage>> {
        let rights = cx.rights();
        let Ok(scope) = query.scope.parse::<Scope>() else { return Ok(None) };
        if scope.path().is_some() || !rights.may_within(Verb::View, &scope) {
            return Ok(None);
        }
        let Some(stored) = self.policies.get_policy(cx, &scope).await? else { return Ok(None) };
        let open = RequestQuery {
            view: RequestView::Open.into_str().into(),
            scope: scope.to_string(),
            ..RequestQuery::default()
        };
        let receivers = self.alerts.receivers().current();
        let has_request_receiver = receivers
            .subscribed_to(Topic::Requests)
            .flat_map(|entry| entry.config.scopes())
            .any(|own| own.contains(&scope));
        Ok(Some(TeamPage {
            team: to_team(self.policies.scope_usage(&scope).await?, stored.policy),
            ensembles: Paged::new(self.list_ensemble_usage(cx, &scope).await?, &query.page),
            requests: self.requests.list_requests(cx, &open).await?,
            can_create: rights.may_within(Verb::Create, &scope),
            has_request_receiver,
            can_add_receiver: rights.may_within(Verb::Configure, &scope),
        }))
    }

    /// Lists what each visible ensemble of a scope counts against ceilings, sorted by name.
    #[boxed]
    pub async fn list_ensemble_usage(
        &self,
        cx: &RequestContext,
        scope: &Scope,
    ) -> Result<Vec<EnsembleUsage>> {
        let rights = cx.rights();
        let (_, counted) = self.policies.allocations(scope).await?;
        let visible = counted.footprints().filter(|(name, _)| rights.may(Verb::View, name));
        let mut rows: Vec<_> =
            visible.map(|(name, used)| self.ensemble_usage(name, used)).collect();
        rows.sort_by(|left, right| left.ensemble.cmp(&right.ensemble));
        Ok(rows)
    }

    fn ensemble_usage(&self, name: &EnsembleName, used: Footprint) -> EnsembleUsage {
        let state = match self.state.statuses.find(name) {
            Some(row) => UsageState::Exists(row.status.health, row.status.maintenance),
            None if used.ensembles > 0 => UsageState::Reserved,
            None => UsageState::KeptVolumes,
        };
        EnsembleUsage { ensemble: name.clone(), state, used }
    }
}

fn to_team(usage: ScopeUsage, policy: Policy) -> Team {
    Team {
        scope: policy.scope,
        name: policy.team,
        contact: policy.contact,
        ceilings: policy.ceilings,
        usage,
    }
}

/// Returns whether the team's name or scope contains a lower-case text.
fn is_match(policy: &Policy, search: &str) -> bool {
    policy.team.to_lowercase().contains(search)
        || policy.scope.to_string().to_lowercase().contains(search)
}
