//! The ensemble page: the in-memory status, the available actions and the latest operations.

mod buttons;
mod client_access;
mod logs;
pub mod manifest;
pub mod report;
mod settings;
mod status_link;
mod tabs;

use std::sync::Arc;

use menagerie_core::{
    clock::Clock,
    config::Config,
    context::RequestContext,
    error::{LogError, Result},
};
use menagerie_kubernetes::Clusters;
use menagerie_model::{
    EnsembleName, EnsembleStatus, OperationId, Verb, access::Rights, ensemble::polling::Polling,
    plan::GuardFact,
};
use menagerie_state::FleetState;
use menagerie_store::Store;
use menagerie_view::{
    ensemble::page::{ActionAvailability, EnsemblePage, EnsembleSummary},
    operations::OperationPage,
};
use typed_builder::TypedBuilder;

use crate::{
    access::AccessService, actions::ActionService, alerts::AlertService, backups::BackupService,
    boxed, clients::ClientService, fleet::FleetService, lookup::Lookup, objects::hideable_sets,
    opensaola::OpenSaolaService, operations::OperationService, rehearsals::RehearsalService,
    requests::RequestService, timeline::TimelineService,
};

/// The number of operations on an ensemble's page.
const MAX_RECENT_OPERATIONS: u32 = 5;

/// Assembles the pages about one ensemble.
#[derive(TypedBuilder)]
pub struct EnsembleService {
    config: Arc<Config>,
    clock: Clock,
    store: Store,
    clusters: Clusters,
    state: Arc<FleetState>,
    lookup: Arc<Lookup>,
    access: Arc<AccessService>,
    alerts: Arc<AlertService>,
    clients: Arc<ClientService>,
    timeline: Arc<TimelineService>,
    opensaola: Arc<OpenSaolaService>,
    backups: Arc<BackupService>,
    actions: Arc<ActionService>,
    operations: Arc<OperationService>,
    rehearsals: Arc<RehearsalService>,
    requests: Arc<RequestService>,
    fleet: Arc<FleetService>,
}

impl EnsembleService {
    /// Loads an ensemble with its actions. Omits the operations if Postgres is unavailable.
    #[boxed]
    pub async fn get_ensemble_summary(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
    ) -> Result<EnsembleSummary> {
        let status = self.get_status(cx, name)?;
        let name = &status.name;
        let operations = self
            .store
            .recent_operations(name, MAX_RECENT_OPERATIONS)
            .await
            .ok_or_debug("could not list the recent operations")
            .unwrap_or_default();
        let rights = cx.rights();
        let abilities = self.permitted_abilities(&rights, &status);
        let diagnoses = status
            .findings
            .iter()
            .map(|finding| self.actions.diagnose_finding(Some(&rights), &status, finding))
            .collect();
        Ok(EnsembleSummary {
            status: (*status).clone(),
            diagnoses,
            abilities,
            operations,
            now: self.clock.now(),
        })
    }

    /// Returns the ensemble's actions, with those blocked that the caller has no role for.
    fn permitted_abilities(
        &self,
        rights: &Rights,
        status: &EnsembleStatus,
    ) -> Vec<ActionAvailability> {
        self.actions
            .abilities(status)
            .into_iter()
            .map(|ability| apply_permissions(ability, rights, &status.name))
            .collect()
    }

    /// Loads an ensemble's page.
    #[boxed]
    pub async fn get_ensemble(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
    ) -> Result<EnsemblePage> {
        let EnsembleSummary { status, diagnoses, abilities, operations, now } =
            self.get_ensemble_summary(cx, name).await?;
        let name = &status.name;
        let rights = cx.rights();
        let can_read_znodes = rights.may(Verb::ZnodeRead, name);
        let can_read_audit = rights.may(Verb::AuditRead, name);
        let can_hide = !hideable_sets(&status).is_empty() && rights.may(Verb::Configure, name);
        let backups = self.backups.backup_summary(&rights, name);
        let forbidden = self
            .clusters
            .find(&name.cluster)
            .map(|cluster| cluster.forbidden())
            .unwrap_or_default();
        let actions = self.opensaola.recent_actions(&status.name);
        let accepted = self.fleet.accepted_findings(&status.name);
        Ok(EnsemblePage {
            client_access: self.client_access(&status, &rights),
            requests: self.requests.waiting_requests(cx, &status),
            buttons: buttons::action_buttons(&abilities),
            diagnoses,
            can_read_znodes,
            can_read_logs: rights.may(Verb::LogRead, name) && name.kind().has_pods(),
            can_read_audit,
            can_hide,
            can_share: rights.may(Verb::Configure, name),
            alerts: self.alerts.count_ensemble_alerts(name),
            polling: self.state.costs.last_minute(name, now).map(|used| Polling {
                used,
                budget: self.config.probe.budget(status.members.len()),
            }),
            status,
            accepted,
            operations,
            actions,
            backups,
            forbidden,
            now,
        })
    }

    /// Returns an ensemble's status, and has it polled at the usual interval while it is being
    /// viewed.
    pub fn get_status(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
    ) -> Result<Arc<EnsembleStatus>> {
        cx.authorize(Verb::View, name)?;
        // Objects that turned out to be part of another ensemble resolve to that ensemble.
        let name = self.state.ensemble_of(name);
        cx.authorize(Verb::View, &name)?;
        let status = self.lookup.status_of(&name)?;
        self.state.poll_requests.mark_viewed(&name);
        Ok(status)
    }

    /// Like [`Self::get_operation`], with what the ensemble's header and tabs show.
    #[boxed]
    pub async fn get_operation_in_frame(
        &self,
        cx: &RequestContext,
        id: &OperationId,
    ) -> Result<OperationPage> {
        let page = self.operations.get_operation(cx, id).await?;
        let frame = self
            .get_ensemble(cx, &page.operation.row.ensemble)
            .await
            .ok_or_debug("could not read an operation's ensemble")
            .map(Box::new);
        Ok(OperationPage { frame, ..page }.at(self.clock.now()))
    }
}

/// Blocks an action that the caller lacks permission for. This overrides every other reason, unless
/// the action is not currently offered.
fn apply_permissions(
    ability: ActionAvailability,
    rights: &Rights,
    name: &EnsembleName,
) -> ActionAvailability {
    let verb = ability.action.descriptor().verb;
    if rights.may(verb, name) || !ability.is_offered() {
        ability
    } else {
        ActionAvailability { blocked_by: Some(GuardFact::NotGranted { verb }), ..ability }
    }
}
