//! The services that steps need.
//!
//! The services also build the pages. Behind this trait, a change to a page doesn't rebuild the
//! engine.

use async_trait::async_trait;
use menagerie_core::{error::Result, observed::ObservedEnsemble};
use menagerie_kubernetes::{
    Cluster, LiveLogin, StagedFiles, WriteError,
    adoption::{Conversion, LiveSet},
};
use menagerie_model::{
    EnsembleName, EnsembleStatus, Member, MyId, OperationId, Zxid,
    actions::data::DataStep,
    actions::{
        adoption::AdoptionFact,
        intent::Intent,
        restore::{LastWrite, RestoreFact},
        settings::SettingValues,
    },
    backups::{Backup, exact::Contents},
    ensemble::security::Security,
    plan::{GuardFact, Step, preflight::Preflight},
};
use menagerie_planner::replace::MemberResources;
use menagerie_zookeeper::session::Hosts;
use secrecy::SecretString;

use crate::work::{StepResult, Work};

/// The work of steps that plans, pages or backups need too. Only the steps of data operations
/// authorize: the others were authorized when they were recorded.
#[async_trait]
pub trait Services: Send + Sync {
    /// Runs a step of a data operation, with the present permissions of its requester.
    async fn run_data_step(&self, work: &Work, step: &DataStep) -> StepResult;

    /// Takes back what an aborted data operation must not leave behind.
    async fn clean_up_data_operation(&self, work: &Work) -> StepResult;

    /// Returns the members to try, in order, with the handles that keep them reachable.
    async fn hosts_of(&self, name: &EnsembleName) -> Hosts;

    /// Like [`Self::hosts_of`], but never with the plaintext port of a member that has TLS.
    async fn hosts_for_passwords(&self, name: &EnsembleName) -> Hosts;

    /// Reads and saves the committed configuration. If no member responds, the last known one
    /// stays.
    async fn refresh_committed_config(&self, name: &EnsembleName);

    /// Returns what blocks a running operation, ignoring its own lock on the ensemble.
    fn blocker(
        &self,
        status: &EnsembleStatus,
        observed: &ObservedEnsemble,
        intent: &Intent,
    ) -> Option<GuardFact>;

    /// Like [`Self::blocker`], for a step of a change while no member serves.
    fn outage_blocker(
        &self,
        status: &EnsembleStatus,
        observed: &ObservedEnsemble,
        intent: &Intent,
        step: &Step,
    ) -> Option<GuardFact>;

    /// Returns whether a crashing member's pod may be deleted, so that it starts at once.
    fn can_skip_back_off(
        &self,
        status: &EnsembleStatus,
        observed: &ObservedEnsemble,
        member: &Member,
    ) -> bool;

    /// Returns what would stop one pod from being recreated.
    async fn preflight_blocker(
        &self,
        observed: &ObservedEnsemble,
        intent: &Intent,
        pod: &str,
    ) -> Option<GuardFact>;

    /// Reads what the pods would be recreated from, and what could prevent it.
    async fn run_preflight(
        &self,
        observed: &ObservedEnsemble,
        intent: &Intent,
        pods: &[String],
    ) -> Option<Preflight>;

    /// Converts a StatefulSet to Menagerie's layout, with what its members report now.
    async fn convert(
        &self,
        cluster: &Cluster,
        status: &EnsembleStatus,
        live: &LiveSet,
        image: &str,
    ) -> Result<Result<Conversion, AdoptionFact>, WriteError>;

    /// Returns the current UIDs of a member's claims, whether its node is lost, and how its data
    /// could be kept.
    async fn member_resources(&self, name: &EnsembleName, myid: MyId) -> Result<MemberResources>;

    /// Reads the settings that the members of one of Menagerie's own ensembles start with.
    async fn own_settings(&self, name: &EnsembleName) -> Result<SettingValues>;

    /// Fetches the user from the ensemble's `Middleware`.
    async fn platform_login(
        &self,
        cluster: &Cluster,
        name: &EnsembleName,
    ) -> Result<LiveLogin, WriteError>;

    /// Tries the login on every serving member, and returns the pods that accept it.
    async fn pods_accepting(
        &self,
        name: &EnsembleName,
        user: &str,
        password: &SecretString,
    ) -> Vec<String>;

    /// Connects to a member as clients would. Returns each expectation, and whether the member
    /// meets it.
    async fn verify_access(
        &self,
        name: &EnsembleName,
        member: &Member,
        before: &Security,
        security: &Security,
    ) -> Vec<(String, bool)>;

    /// Compares the data of the serving members.
    async fn compare_members(&self, name: &EnsembleName) -> Result<()>;

    /// Like [`Self::compare_members`], but gives up soon.
    async fn compare_members_briefly(&self, name: &EnsembleName);

    /// Takes a portable backup, and waits for it.
    async fn back_up_for_operation(&self, name: &EnsembleName) -> Result<Backup>;

    /// Saves each tenant of a shared ensemble, and returns those of `excused` for which that has
    /// failed.
    async fn save_tenants(
        &self,
        name: &EnsembleName,
        excused: &[EnsembleName],
        locks_out: bool,
    ) -> Result<Vec<EnsembleName>>;

    /// Closes the root and the quotas of a shared ensemble to new children.
    async fn close_root(&self, name: &EnsembleName) -> Result<()>;

    /// Exports the member in `pod`, and returns the file's key.
    async fn export_member(
        &self,
        name: &EnsembleName,
        pod: &str,
        operation: &OperationId,
    ) -> Result<String>;

    /// Returns the members that have a pod, in the order of their ordinals.
    fn restore_members(&self, name: &EnsembleName, id: i64) -> Vec<RestoreMember>;

    /// Replays the backup that a restore will need. Returns evidence, and what its tree needs.
    async fn verify_restore(
        &self,
        name: &EnsembleName,
        intent: &Intent,
    ) -> Result<(String, Contents)>;

    /// Backs up the held member with the newest write.
    async fn save_before_restore(
        &self,
        name: &EnsembleName,
        members: &[RestoreMember],
    ) -> Result<Saved>;

    /// Fails unless a recovery has data to rebuild from, with the last write that its plan has
    /// promised.
    async fn check_recovery_source(
        &self,
        name: &EnsembleName,
        promised: Option<LastWrite>,
    ) -> Result<()>;

    /// Puts the files on every held member's volume, and has the first member load them.
    async fn stage_restore(
        &self,
        name: &EnsembleName,
        intent: &Intent,
        members: &[RestoreMember],
        voters: &[MyId],
    ) -> Result<Staged>;

    /// Compares the backup with the snapshot that the first leader wrote. Returns evidence.
    async fn compare_restore(
        &self,
        name: &EnsembleName,
        intent: &Intent,
        members: &[RestoreMember],
        staged: Zxid,
    ) -> Result<String>;

    /// Backs up an ensemble whose data was just replaced.
    async fn back_up_after_restore(&self, name: &EnsembleName) -> Result<()>;
}

/// A member whose files are replaced.
#[derive(Clone)]
pub struct RestoreMember {
    pub myid: MyId,
    pub files: StagedFiles,
}

/// The result of saving the data on the volumes.
pub struct Saved {
    /// Whether a backup has the newest write, or there was none, and no member had other data.
    /// Otherwise the files must stay on the volumes.
    pub is_complete: bool,
    pub evidence: String,
}

/// The result of putting a backup's files on the volumes.
pub enum Staged {
    /// ZooKeeper in this pod has loaded them. Their last zxid is in an epoch of its own.
    Loaded { pod: String, zxid: Zxid, znodes: u64 },
    /// Another attempt would end the same way.
    Refused(RestoreFact),
}
