//! Runs the engine on the services.

use async_trait::async_trait;
use menagerie_core::{error::Result, observed::ObservedEnsemble};
use menagerie_engine::{
    Engine,
    services::{RestoreMember, Saved, Staged},
    work::{StepResult, Work},
};
use menagerie_kubernetes::{
    Cluster, LiveLogin, WriteError,
    adoption::{Conversion, LiveSet},
};
use menagerie_model::{
    EnsembleName, EnsembleStatus, Member, MyId, OperationId, Zxid,
    actions::data::{DataChange, DataStep},
    actions::{
        adoption::AdoptionFact, intent::Intent, restore::LastWrite, settings::SettingValues,
    },
    backups::{Backup, exact::Contents},
    ensemble::security::Security,
    plan::{GuardFact, Step, preflight::Preflight},
};
use menagerie_planner::replace::MemberResources;
use menagerie_service::Services;
use menagerie_zookeeper::session::Hosts;
use secrecy::SecretString;
use tokio_util::sync::CancellationToken;

use crate::ensemble::committed_config;

pub(crate) async fn run(services: Services, stop: CancellationToken) {
    let engine = Engine {
        config: services.config.as_ref().clone(),
        clock: services.clock,
        store: services.store.clone(),
        clusters: services.clusters.clone(),
        state: services.state.clone(),
        metrics: services.metrics.clone(),
        wake: services.operations_wake.clone(),
        services: Box::new(EngineServices(services)),
    };
    engine.run(stop).await;
}

struct EngineServices(Services);

#[async_trait]
impl menagerie_engine::services::Services for EngineServices {
    async fn run_data_step(&self, work: &Work, step: &DataStep) -> StepResult {
        match step {
            DataStep::Znodes(step) => self.0.znodes().run_step(work, *step).await,
            DataStep::Tenant(step) => self.0.tenants().run_step(work, *step).await,
            DataStep::Rehearsal(step) => self.0.rehearsals().run_step(work, *step).await,
            DataStep::Move(_) => self.0.moves().run_step(work).await,
            DataStep::Restore(step) => self.0.backups().run_restore_step(work, *step).await,
        }
    }

    async fn clean_up_data_operation(&self, work: &Work) -> StepResult {
        match work.plan.intent.data().map(|data| &data.change) {
            // What was written stays, and can be undone or continued.
            Some(DataChange::Znodes(_) | DataChange::Restore(_)) | None => Ok(()),
            Some(DataChange::Tenant(intent)) => self.0.tenants().clean_up(work, intent).await,
            Some(DataChange::Rehearsal(_)) => self.0.rehearsals().clean_up(work).await,
            Some(DataChange::Move(_)) => self.0.moves().clean_up(work).await,
        }
    }

    async fn hosts_of(&self, name: &EnsembleName) -> Hosts {
        self.0.sessions().hosts_of(name).await
    }

    async fn hosts_for_passwords(&self, name: &EnsembleName) -> Hosts {
        self.0.sessions().hosts_for_passwords(name).await
    }

    async fn refresh_committed_config(&self, name: &EnsembleName) {
        committed_config::refresh(&self.0, name).await;
    }

    fn blocker(
        &self,
        status: &EnsembleStatus,
        observed: &ObservedEnsemble,
        intent: &Intent,
    ) -> Option<GuardFact> {
        self.0.actions().blocker(status, observed, intent)
    }

    fn outage_blocker(
        &self,
        status: &EnsembleStatus,
        observed: &ObservedEnsemble,
        intent: &Intent,
        step: &Step,
    ) -> Option<GuardFact> {
        self.0.actions().outage_blocker(status, observed, intent, step)
    }

    fn can_skip_back_off(
        &self,
        status: &EnsembleStatus,
        observed: &ObservedEnsemble,
        member: &Member,
    ) -> bool {
        self.0.actions().can_skip_back_off(status, observed, member)
    }

    async fn preflight_blocker(
        &self,
        observed: &ObservedEnsemble,
        intent: &Intent,
        pod: &str,
    ) -> Option<GuardFact> {
        self.0.actions().preflight_blocker(observed, intent, pod).await
    }

    async fn run_preflight(
        &self,
        observed: &ObservedEnsemble,
        intent: &Intent,
        pods: &[String],
    ) -> Option<Preflight> {
        self.0.actions().run_preflight(observed, intent, pods).await
    }

    async fn convert(
        &self,
        cluster: &Cluster,
        status: &EnsembleStatus,
        live: &LiveSet,
        image: &str,
    ) -> Result<Result<Conversion, AdoptionFact>, WriteError> {
        self.0.actions().convert(cluster, status, live, image).await
    }

    async fn member_resources(&self, name: &EnsembleName, myid: MyId) -> Result<MemberResources> {
        self.0.actions().member_resources(name, myid).await
    }

    async fn own_settings(&self, name: &EnsembleName) -> Result<SettingValues> {
        self.0.actions().own_settings(name).await
    }

    async fn platform_login(
        &self,
        cluster: &Cluster,
        name: &EnsembleName,
    ) -> Result<LiveLogin, WriteError> {
        self.0.sessions().platform_login(cluster, name).await
    }

    async fn pods_accepting(
        &self,
        name: &EnsembleName,
        user: &str,
        password: &SecretString,
    ) -> Vec<String> {
        self.0.actions().pods_accepting(name, user, password).await
    }

    async fn verify_access(
        &self,
        name: &EnsembleName,
        member: &Member,
        before: &Security,
        security: &Security,
    ) -> Vec<(String, bool)> {
        self.0.sessions().verify_access(name, member, before, security).await
    }

    async fn compare_members(&self, name: &EnsembleName) -> Result<()> {
        self.0.member_checks().compare_members(name).await
    }

    async fn compare_members_briefly(&self, name: &EnsembleName) {
        self.0.member_checks().compare_members_briefly(name).await;
    }

    async fn back_up_for_operation(&self, name: &EnsembleName) -> Result<Backup> {
        self.0.backups().back_up_for_operation(name).await
    }

    async fn save_tenants(
        &self,
        name: &EnsembleName,
        excused: &[EnsembleName],
        locks_out: bool,
    ) -> Result<Vec<EnsembleName>> {
        self.0.tenants().save_tenants(name, excused, locks_out).await
    }

    async fn close_root(&self, name: &EnsembleName) -> Result<()> {
        self.0.tenants().close_root(name).await
    }

    async fn export_member(
        &self,
        name: &EnsembleName,
        pod: &str,
        operation: &OperationId,
    ) -> Result<String> {
        self.0.backups().export_member(name, pod, operation).await
    }

    fn restore_members(&self, name: &EnsembleName, id: i64) -> Vec<RestoreMember> {
        self.0.backups().restore_members(name, id)
    }

    async fn verify_restore(
        &self,
        name: &EnsembleName,
        intent: &Intent,
    ) -> Result<(String, Contents)> {
        self.0.backups().verify_restore(name, intent).await
    }

    async fn save_before_restore(
        &self,
        name: &EnsembleName,
        members: &[RestoreMember],
    ) -> Result<Saved> {
        self.0.backups().save_before_restore(name, members).await
    }

    async fn check_recovery_source(
        &self,
        name: &EnsembleName,
        promised: Option<LastWrite>,
    ) -> Result<()> {
        self.0.backups().check_recovery_source(name, promised).await
    }

    async fn stage_restore(
        &self,
        name: &EnsembleName,
        intent: &Intent,
        members: &[RestoreMember],
        voters: &[MyId],
    ) -> Result<Staged> {
        self.0.backups().stage_restore(name, intent, members, voters).await
    }

    async fn compare_restore(
        &self,
        name: &EnsembleName,
        intent: &Intent,
        members: &[RestoreMember],
        staged: Zxid,
    ) -> Result<String> {
        self.0.backups().compare_restore(name, intent, members, staged).await
    }

    async fn back_up_after_restore(&self, name: &EnsembleName) -> Result<()> {
        self.0.backups().back_up_after_restore(name).await
    }
}
