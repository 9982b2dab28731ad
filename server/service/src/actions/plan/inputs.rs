//! Fetches the planning inputs that are not in memory: the previous template and settings for a
//! repair, a member's resources for a replacement, quotas and the claim template for an expansion,
//! the whole layout for an adoption, the certificate for TLS, the backup for a restore, and FIPS
//! mode for an upgrade.

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_kubernetes::WriteError;
use menagerie_model::{
    EnsembleName, EnsembleStatus, MyId,
    actions::{
        ActionKind,
        deployment::DeploymentFact,
        intent::Intent,
        replace::PlannedClaim,
        settings::{SettingChange, SettingsObject, SettingsSource},
    },
    error::AppError,
    operations::OperationState,
};
use menagerie_planner::{
    adopt::AdoptionInputs,
    configure::deployed::DeployedInputs,
    expand_volumes::ExpansionInputs,
    repair::{self, RollbackTarget},
    replace::{self, MemberResources, VolumeFate},
    restore::RestoreInputs,
    security::SecurityInputs,
};

use crate::{actions::ActionService, boxed};

/// The number of operations searched for the latest settings change.
const MAX_SEARCHED_OPERATIONS: u32 = 20;

#[derive(Default)]
pub(super) struct PlanInputs {
    pub rollback: RollbackTarget,
    pub resources: MemberResources,
    pub expansion: ExpansionInputs,
    pub adoption: AdoptionInputs,
    pub security: SecurityInputs,
    pub restore: RestoreInputs,
    pub deployed: Option<Result<DeployedInputs, DeploymentFact>>,
    pub has_sasl_in_fips_mode: bool,
}

impl ActionService {
    /// Fetches the inputs that an intent needs. Most need none.
    pub(super) async fn fetch_plan_inputs(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        intent: &Intent,
    ) -> Result<PlanInputs> {
        match intent {
            Intent::Repair => Ok(PlanInputs {
                rollback: self.rollback_target(name).await?,
                ..PlanInputs::default()
            }),
            Intent::Start => {
                let rollback = RollbackTarget {
                    settings: self.untried_settings(name).await?,
                    ..RollbackTarget::default()
                };
                Ok(PlanInputs { rollback, ..PlanInputs::default() })
            }
            Intent::Replace { myid } => {
                let status = self.lookup.status_of(name)?;
                if status.has_data_difference()
                    || status
                        .members
                        .iter()
                        .any(|member| member.myid == *myid && !member.state.is_serving())
                {
                    self.member_checks.compare_members_for_plan(name).await;
                }
                Ok(PlanInputs {
                    resources: self.member_resources(name, *myid).await?,
                    ..PlanInputs::default()
                })
            }
            Intent::ExpandVolumes { volume, storage } => Ok(PlanInputs {
                expansion: self.expansion_inputs(name, *volume, storage).await?,
                ..PlanInputs::default()
            }),
            Intent::Adopt | Intent::UndoAdoption => Ok(PlanInputs {
                adoption: self.adoption_inputs(name, intent).await?,
                ..PlanInputs::default()
            }),
            Intent::Security(change) => Ok(PlanInputs {
                security: self.security_inputs(name, change).await?,
                ..PlanInputs::default()
            }),
            Intent::Configure { changes, .. } => Ok(PlanInputs {
                deployed: self.deployed_inputs(name, changes).await?,
                ..PlanInputs::default()
            }),
            Intent::Restore { .. } | Intent::Recover { .. } => Ok(PlanInputs {
                restore: Box::pin(self.restore_inputs(cx, name, intent)).await?,
                ..PlanInputs::default()
            }),
            Intent::Upgrade { .. } => Ok(PlanInputs {
                has_sasl_in_fips_mode: self.has_sasl_in_fips_mode(name).await?,
                ..PlanInputs::default()
            }),
            _ => Ok(PlanInputs::default()),
        }
    }

    /// Returns the template and settings with which the members served before a failed change.
    /// Applies only to Menagerie's own layout.
    async fn rollback_target(&self, name: &EnsembleName) -> Result<RollbackTarget> {
        let (status, observed) = self.lookup.ensemble_state(name)?;
        let context = self.plan_context(&status, &observed, None, &[]);
        let source = SettingsObject::for_ensemble(&status, context.stateful_set)
            .filter(|object| object.source == SettingsSource::ConfigMap);
        let (Some(object), true) = (source, repair::is_needed(&context)) else {
            return Ok(RollbackTarget::default());
        };
        let mut rollback = RollbackTarget::default();
        if repair::needs_template_rollback(&context) {
            let revision = observed.last_known_good.last_revision(&status.members);
            let found = self
                .lookup
                .cluster(&name.cluster)?
                .earlier_template(&name.namespace, context.stateful_set, revision)
                .await;
            if let Some(earlier) = ignore_refusal(name, found)?.flatten() {
                rollback.revision = Some(earlier.revision);
                rollback.lines = earlier.lines;
            }
        }
        if repair::needs_settings_rollback(&context) {
            rollback.settings = self
                .settings_rollback(&status, &object, &observed.last_known_good.settings)
                .await?;
        }
        Ok(rollback)
    }

    /// Returns the changes that revert the settings with which no member of a stopped ensemble has
    /// loaded its data.
    async fn untried_settings(&self, name: &EnsembleName) -> Result<Vec<SettingChange>> {
        let (status, observed) = self.lookup.ensemble_state(name)?;
        let recorded = &observed.last_known_good.settings;
        match SettingsObject::for_ensemble(&status, &self.state.stateful_set(name)) {
            Some(object) if object.source == SettingsSource::ConfigMap && !recorded.is_empty() => {
                self.settings_rollback(&status, &object, recorded).await
            }
            _ => Ok(Vec::new()),
        }
    }

    /// Returns the changes that revert each changed setting from its current value. Changes made by
    /// an earlier release are read from the stored plan.
    async fn settings_rollback(
        &self,
        status: &EnsembleStatus,
        object: &SettingsObject,
        recorded: &[SettingChange],
    ) -> Result<Vec<SettingChange>> {
        let name = &status.name;
        let stored =
            if recorded.is_empty() { self.stored_changes(name).await? } else { recorded.to_vec() };
        let live = ignore_refusal(
            name,
            self.lookup.cluster(&name.cluster)?.settings(&name.namespace, object).await,
        )?
        .flatten();
        let Some(live) = live else { return Ok(Vec::new()) };
        let revert = |change: SettingChange| SettingChange {
            key: change.key,
            before: live.values.get(&change.key).cloned(),
            after: change.before,
        };
        Ok(stored.into_iter().map(revert).filter(|change| change.before != change.after).collect())
    }

    async fn stored_changes(&self, name: &EnsembleName) -> Result<Vec<SettingChange>> {
        let recent = self.store.recent_operations(name, MAX_SEARCHED_OPERATIONS).await?;
        let newest = recent.into_iter().find(|row| {
            row.action == ActionKind::Configure && row.state != OperationState::Succeeded
        });
        let Some(row) = newest else { return Ok(Vec::new()) };
        Ok(match self.store.find_operation(&row.id).await?.map(|operation| operation.plan.intent) {
            Some(Intent::Configure { changes, .. }) => changes,
            _ => Vec::new(),
        })
    }

    /// Returns the current UIDs of a member's claims, whether its node is lost, and how its data
    /// could be kept.
    #[boxed]
    pub async fn member_resources(
        &self,
        name: &EnsembleName,
        myid: MyId,
    ) -> Result<MemberResources> {
        let status = self.lookup.status_of(name)?;
        let Some(member) = status.members.iter().find(|member| member.myid == myid) else {
            return Ok(MemberResources::default());
        };
        let cluster = self.lookup.cluster(&name.cluster)?;
        let claim_uid = match &member.volume {
            Some(volume) => {
                ignore_refusal(name, cluster.claim_uid(&name.namespace, &volume.claim).await)?
                    .flatten()
            }
            None => None,
        };
        let log_claim = match replace::log_claim(member) {
            Some(claim) => ignore_refusal(name, cluster.claim_uid(&name.namespace, claim).await)?
                .flatten()
                .map(|uid| PlannedClaim { name: claim.clone(), uid }),
            None => None,
        };
        let node = member.facts.as_ref().and_then(|facts| facts.node.as_deref());
        let node_is_lost = node.is_some_and(|node| cluster.is_node_lost(node) == Some(true));
        let mut resources =
            MemberResources { claim_uid, log_claim, node_is_lost, ..MemberResources::default() };
        if status.differs(myid) {
            resources.can_export = self.backups.is_enabled();
            resources.volume_fate = VolumeFate::Retained;
            let data_claim = member.volume.as_ref().map(|volume| &volume.claim);
            for claim in data_claim.into_iter().chain(replace::log_claim(member)) {
                let volume = cluster.volume_name(&name.namespace, claim);
                let is_retained = match &volume {
                    Some(volume) => ignore_refusal(name, cluster.is_volume_retained(volume).await)?,
                    None => Some(false),
                };
                resources.volume_fate = resources.volume_fate.min(match is_retained {
                    Some(true) => VolumeFate::Retained,
                    Some(false) => VolumeFate::Deleted,
                    None => VolumeFate::Unknown,
                });
                resources.volumes.extend(volume);
            }
        }
        Ok(resources)
    }
}

/// Turns a refusal into `None`, because a guard reports missing permissions. Fails only if the
/// cluster is unreachable.
pub(super) fn ignore_refusal<T>(
    name: &EnsembleName,
    result: Result<T, WriteError>,
) -> Result<Option<T>> {
    match result {
        Ok(value) => Ok(Some(value)),
        Err(error) if error.is_unreachable() => {
            let message = format!("could not read the previous state of ensemble `{name}`");
            Err(Error::new(AppError::ClusterUnreachable { cluster: name.cluster.clone() }, message)
                .with_source(error))
        }
        Err(_) => Ok(None),
    }
}
