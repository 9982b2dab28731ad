//! Dry-runs a plan's first write, so that permission, admission and field ownership errors appear
//! before confirmation.

use futures::future::try_join_all;
use menagerie_core::error::Result;
use menagerie_kubernetes::{PatchTarget, RestartRequest, StopCommand, WriteError, metrics_switch};
use menagerie_model::{
    Uid,
    actions::{
        expand_volumes::GrowingClaim,
        intent::Intent,
        pod_template::{PodChange, PodObject},
        restart::RestartTrigger,
        settings::{SettingChange, SettingRisk, SettingsObject},
    },
    kubernetes::object::ObjectRef,
    plan::{Guard, GuardFact, Plan, Step, Write, setting_timing::check_timing},
};

use crate::actions::ActionService;

impl ActionService {
    /// Checks that the API server would accept the first write. Later writes are of the same kind,
    /// and differ only by a name or number.
    pub(super) async fn dry_run(&self, plan: &mut Plan) -> Result<()> {
        // The dry run of an adoption or a security change is among its inputs.
        if plan.guards.iter().any(|guard| matches!(guard.fact, GuardFact::DryRun { .. })) {
            return Ok(());
        }
        let cluster = self.lookup.cluster(&plan.ensemble.cluster)?;
        let name = &plan.ensemble;
        let status = self.lookup.status_of(name)?;
        let first = plan.steps.iter().find_map(|planned| match &planned.step {
            Step::RestartMember { pod, uid, .. } => Some(FirstWrite::Pod(pod.clone(), uid.clone())),
            Step::StartMember { myid, .. } => Some(FirstWrite::Replicas(status.position(*myid))),
            Step::StopMember { myid, .. } => {
                Some(FirstWrite::Replicas(status.position(*myid).saturating_sub(1)))
            }
            Step::GrowByOwner { members, .. } | Step::ShrinkByOwner { members, .. } => {
                Some(FirstWrite::OwnerSize(*members))
            }
            Step::DeleteObject { object, .. } => Some(FirstWrite::Delete(object.clone())),
            Step::WriteImage { image, .. } => Some(FirstWrite::Image(image.clone())),
            Step::RestoreImage { image, .. } => Some(FirstWrite::ImageRollback(image.clone())),
            Step::WriteSettings { object } | Step::TrySettings { object, .. } => {
                Some(FirstWrite::Settings(object.clone(), plan.intent.setting_changes().to_vec()))
            }
            Step::WritePodTemplate { object } => Some(FirstWrite::PodTemplate(object.clone())),
            Step::StopAll { members, .. } => Some(FirstWrite::Stop(StopCommand::Stop {
                members: *members,
                at: plan.planned_at,
                by: String::new(),
            })),
            Step::RestoreTemplate { revision, .. } => {
                Some(FirstWrite::TemplateRollback(revision.clone()))
            }
            Step::RestoreSettings { object, changes } => {
                Some(FirstWrite::Settings(object.clone(), changes.clone()))
            }
            Step::ReplacePods { pods } => pods
                .first()
                .map(|planned| FirstWrite::Pod(planned.pod.clone(), planned.uid.clone())),
            Step::ReplaceMember { lost } => {
                lost.uid.clone().map(|uid| FirstWrite::Pod(lost.pod.clone(), uid))
            }
            Step::TriggerRestart { trigger, .. } => Some(FirstWrite::Trigger(trigger.clone())),
            Step::ExpandClaims { claims, storage } => {
                Some(FirstWrite::Claims(claims.clone(), storage.clone()))
            }
            Step::StartAll { members, .. } => {
                Some(FirstWrite::Stop(StopCommand::Start { members: *members }))
            }
            Step::Restore(_) => Some(FirstWrite::Hold),
            _ => None,
        });
        let mut settings_guards = Vec::new();
        let mut metrics_writes = Vec::new();
        let result = match first {
            Some(FirstWrite::Pod(pod, uid)) => {
                cluster.delete_pod(&name.namespace, &pod, &uid, true).await.map(|_| ())
            }
            Some(FirstWrite::Replicas(replicas)) => {
                cluster
                    .set_replicas(
                        &name.namespace,
                        &name.name,
                        replicas,
                        &plan.observed_version,
                        true,
                    )
                    .await
            }
            Some(FirstWrite::OwnerSize(members)) => {
                match self.state.observed(name).and_then(|observed| observed.size.clone()) {
                    Some(size) => {
                        cluster
                            .set_owner_size(
                                &name.namespace,
                                &size,
                                members,
                                &plan.observed_version,
                                true,
                            )
                            .await
                    }
                    None => return Ok(()),
                }
            }
            Some(FirstWrite::Delete(object)) => {
                cluster.delete_object(&name.namespace, &object, &plan.uid, true).await.map(|_| ())
            }
            Some(FirstWrite::Image(image)) => {
                match (
                    self.state
                        .observed(name)
                        .and_then(|observed| PatchTarget::from_ensemble(&observed)),
                    &plan.intent,
                ) {
                    (Some(target), Intent::Upgrade { version, .. }) => {
                        cluster
                            .set_image(
                                &name.namespace,
                                &target,
                                &image,
                                version,
                                &plan.observed_version,
                                true,
                            )
                            .await
                    }
                    _ => return Ok(()),
                }
            }
            Some(FirstWrite::ImageRollback(image)) => {
                match self
                    .state
                    .observed(name)
                    .and_then(|observed| PatchTarget::from_ensemble(&observed))
                {
                    Some(target) => {
                        cluster
                            .set_image(
                                &name.namespace,
                                &target,
                                &image,
                                "",
                                &plan.observed_version,
                                true,
                            )
                            .await
                    }
                    None => return Ok(()),
                }
            }
            Some(FirstWrite::TemplateRollback(revision)) => {
                cluster
                    .restore_template(
                        &name.namespace,
                        &self.state.stateful_set(name),
                        &revision,
                        &plan.observed_version,
                        true,
                    )
                    .await
            }
            Some(FirstWrite::Settings(object, changes)) => match cluster
                .settings(&name.namespace, &object)
                .await
            {
                Ok(Some(live)) => {
                    let data = self.state.statuses.find(name).and_then(|row| row.status.data_size);
                    settings_guards = check_timing(object.source, &live.values, &changes, data);
                    if !live.can_apply(&changes) {
                        settings_guards.push(Guard::blocks(GuardFact::Setting(
                            SettingRisk::StartScriptUnknown,
                        )));
                    }
                    let dry_run = async {
                        if let Some(is_on) = metrics_switch(&changes) {
                            metrics_writes =
                                cluster.expose_metrics(name, is_on, plan.planned_at, true).await?;
                        }
                        cluster
                            .write_settings(&name.namespace, &object, &live, &changes, true)
                            .await
                    };
                    dry_run.await
                }
                Ok(None) => Err(WriteError::NotFound { object: object.title() }),
                Err(error) => Err(error),
            },
            Some(FirstWrite::PodTemplate(object)) => {
                match cluster.pod_template(&name.namespace, &object).await {
                    Ok(Some(live)) => {
                        cluster
                            .write_pod_template(
                                &name.namespace,
                                &object,
                                &live,
                                pod_changes(&plan.intent),
                                true,
                            )
                            .await
                    }
                    Ok(None) => Err(WriteError::NotFound { object: object.title() }),
                    Err(error) => Err(error),
                }
            }
            Some(FirstWrite::Stop(command)) => match self
                .state
                .observed(name)
                .and_then(|observed| PatchTarget::from_ensemble(&observed))
            {
                Some(target) => {
                    cluster
                        .set_stop_state(
                            &name.namespace,
                            &target,
                            &command,
                            &plan.observed_version,
                            true,
                        )
                        .await
                }
                None => return Ok(()),
            },
            // Claims can differ in their StorageClass, so each is tried.
            Some(FirstWrite::Claims(claims, storage)) => try_join_all(
                claims
                    .iter()
                    .map(|claim| cluster.expand_claim(&name.namespace, claim, &storage, true)),
            )
            .await
            .map(drop),
            Some(FirstWrite::Trigger(trigger)) => {
                // No operation has this ID, so no object is named after it.
                let request = RestartRequest { id: "plan".into(), at: plan.planned_at };
                match cluster.fetch_trigger(&name.namespace, &trigger, &request).await {
                    Ok(Some(live)) => {
                        cluster.set_trigger(&name.namespace, &trigger, &request, &live, true).await
                    }
                    Ok(None) => Err(WriteError::NotFound { object: trigger.object() }),
                    Err(error) => Err(error),
                }
            }
            Some(FirstWrite::Hold) => cluster.hold_members(name, plan.planned_at.ms(), true).await,
            None => return Ok(()),
        };
        // They belong to the step of the first write, the settings.
        let step = plan.writes.first().map_or(0, |write| write.step);
        plan.writes.splice(
            ..0,
            metrics_writes.into_iter().map(|(object, lines)| Write { object, step, lines }),
        );
        settings_guards
            .into_iter()
            .chain([dry_run_guard(result)])
            .for_each(|guard| plan.add_guard(guard));
        Ok(())
    }
}

enum FirstWrite {
    Hold,
    Pod(String, Uid),
    Replicas(u16),
    OwnerSize(u16),
    Delete(ObjectRef),
    Image(String),
    ImageRollback(String),
    Settings(SettingsObject, Vec<SettingChange>),
    TemplateRollback(String),
    PodTemplate(PodObject),
    Stop(StopCommand),
    Trigger(RestartTrigger),
    Claims(Vec<GrowingClaim>, String),
}

fn pod_changes(intent: &Intent) -> &[PodChange] {
    match intent {
        Intent::PodTemplate { changes } => changes,
        _ => &[],
    }
}

/// Turns the result of a dry run into a guard. A conflict passes: the object has changed since it
/// was read, and confirming plans again on the newer version.
pub(crate) fn dry_run_guard(result: Result<(), WriteError>) -> Guard {
    match result {
        Ok(()) | Err(WriteError::Conflict { .. }) => {
            Guard::passes(GuardFact::DryRun { refused: None })
        }
        Err(WriteError::FieldConflict { field, manager, .. }) => {
            Guard::blocks(GuardFact::FieldOwned { field, manager })
        }
        Err(WriteError::Refused { message, .. }) => {
            Guard::blocks(GuardFact::DryRun { refused: Some(message) })
        }
        Err(error @ (WriteError::Unreachable { .. } | WriteError::NotFound { .. })) => {
            Guard::blocks(GuardFact::DryRun { refused: Some(error.to_string()) })
        }
    }
}
