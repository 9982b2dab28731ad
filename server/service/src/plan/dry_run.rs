//! Dry-runs a plan's first write, so that permission, admission and field ownership errors appear before confirmation.

use menagerie_core::error::Result;
use menagerie_kubernetes::{ImagePlace, RestartOrder, StopOrder, StopPlace, WriteError};
use menagerie_model::{
    action::{
        pod_template::{PodChange, PodObject},
        setting::{SettingChange, SettingsObject},
    },
    kubernetes::manifest::ObjectRef,
    plan::{Guard, GuardFact, Intent, Plan, RestartTrigger, Step, configure::timing},
};

use crate::Services;

impl Services {
    /// Checks that the API server would accept the first write. Later writes are of the same kind, and differ only by a name or number.
    pub(super) async fn dry_run(&self, plan: &mut Plan) -> Result<()> {
        let cluster = self.cluster(&plan.ensemble.cluster)?;
        let name = &plan.ensemble;
        let first = plan.steps.iter().find_map(|planned| match &planned.step {
            Step::RestartMember { pod, uid, .. } => Some(First::Pod(pod.clone(), uid.clone())),
            Step::StartMember { myid, .. } => Some(First::Replicas(u16::from(*myid))),
            Step::StopMember { myid, .. } => Some(First::Replicas(u16::from(*myid).saturating_sub(1))),
            Step::GrowByOwner { members, .. } | Step::ShrinkByOwner { members, .. } => Some(First::Owner(*members)),
            Step::DeleteObject { object, .. } => Some(First::Delete(object.clone())),
            Step::WriteImage { image, .. } => Some(First::Image(image.clone())),
            Step::PutImageBack { image, .. } => Some(First::Back(image.clone())),
            Step::WriteSettings { object } => Some(First::Settings(object.clone(), changes(&plan.intent).to_vec())),
            Step::WritePodTemplate { object } => Some(First::PodTemplate(object.clone())),
            Step::StopAll { members, .. } => {
                Some(First::Stop(StopOrder::Stop { members: *members, at: plan.planned_at, by: String::new() }))
            }
            Step::PutTemplateBack { revision, .. } => Some(First::Template(revision.clone())),
            Step::PutSettingsBack { object, changes } => Some(First::Settings(object.clone(), changes.clone())),
            Step::ReplacePods { pods } => pods.first().map(|planned| First::Pod(planned.pod.clone(), planned.uid.clone())),
            Step::ReplaceMember { lost } => lost.uid.clone().map(|uid| First::Pod(lost.pod.clone(), uid)),
            Step::TriggerRestart { trigger, .. } => Some(First::Trigger(trigger.clone())),
            Step::StartAll { members, .. } => Some(First::Stop(StopOrder::Start { members: *members })),
            _ => None,
        });
        let mut times = Vec::new();
        let answer = match first {
            Some(First::Pod(pod, uid)) => cluster.delete_pod(&name.namespace, &pod, &uid, true).await.map(|_| ()),
            Some(First::Replicas(replicas)) => cluster.set_replicas(&name.namespace, &name.name, replicas, &plan.seen, true).await,
            Some(First::Owner(members)) => match self.present.observed(name).and_then(|observed| observed.size.clone()) {
                Some(size) => cluster.set_owner_size(&name.namespace, &size, members, &plan.seen, true).await,
                None => return Ok(()),
            },
            Some(First::Delete(object)) => cluster.delete_object(&name.namespace, &object, &plan.uid, true).await.map(|_| ()),
            Some(First::Image(image)) => match (self.present.observed(name).and_then(|seen| ImagePlace::of(&seen)), &plan.intent) {
                (Some(place), Intent::Upgrade { version, .. }) => {
                    cluster.set_image(&name.namespace, &place, (&image, version), &plan.seen, true).await
                }
                _ => return Ok(()),
            },
            Some(First::Back(image)) => match self.present.observed(name).and_then(|seen| ImagePlace::of(&seen)) {
                Some(place) => cluster.set_image(&name.namespace, &place, (&image, ""), &plan.seen, true).await,
                None => return Ok(()),
            },
            Some(First::Template(revision)) => {
                cluster.put_template_back(&name.namespace, &self.stateful_set(name), &revision, &plan.seen, true).await
            }
            Some(First::Settings(object, changes)) => match cluster.settings(&name.namespace, &object).await {
                Ok(Some(seen)) => {
                    let data = self.present.board.find(name).and_then(|row| row.status.data_size);
                    times = timing(object.home, &seen.values, &changes, data);
                    cluster.write_settings(&name.namespace, &object, &seen, &changes, true).await
                }
                Ok(None) => Err(WriteError::Gone { object: object.title() }),
                Err(error) => Err(error),
            },
            Some(First::PodTemplate(object)) => match cluster.pod_template(&name.namespace, &object).await {
                Ok(Some(seen)) => cluster.write_pod_template(&name.namespace, &object, &seen, fields(&plan.intent), true).await,
                Ok(None) => Err(WriteError::Gone { object: object.title() }),
                Err(error) => Err(error),
            },
            Some(First::Stop(order)) => match self.present.observed(name).and_then(|seen| StopPlace::of(&seen)) {
                Some(place) => cluster.set_stop(&name.namespace, &place, &order, &plan.seen, true).await,
                None => return Ok(()),
            },
            Some(First::Trigger(trigger)) => {
                // No operation has this ID, so no object is named after it.
                let order = RestartOrder { id: "plan".into(), at: plan.planned_at };
                match cluster.trigger_at(&name.namespace, &trigger, &order).await {
                    Ok(Some(seen)) => cluster.set_trigger(&name.namespace, &trigger, &order, &seen, true).await,
                    Ok(None) => Err(WriteError::Gone { object: trigger.object() }),
                    Err(error) => Err(error),
                }
            }
            None => return Ok(()),
        };
        times.into_iter().chain([judged(answer)]).for_each(|guard| plan.guard(guard));
        Ok(())
    }
}

enum First {
    Pod(String, String),
    Replicas(u16),
    Owner(u16),
    Delete(ObjectRef),
    Image(String),
    Back(String),
    Settings(SettingsObject, Vec<SettingChange>),
    Template(String),
    PodTemplate(PodObject),
    Stop(StopOrder),
    Trigger(RestartTrigger),
}

fn changes(intent: &Intent) -> &[SettingChange] {
    match intent {
        Intent::Configure { changes, .. } => changes,
        _ => &[],
    }
}

fn fields(intent: &Intent) -> &[PodChange] {
    match intent {
        Intent::PodTemplate { changes } => changes,
        _ => &[],
    }
}

/// Turns the result of a dry run into a guard. A conflict passes: the object has changed since it was read, and confirming plans again on
/// the newer version.
pub(crate) fn judged(answer: Result<(), WriteError>) -> Guard {
    match answer {
        Ok(()) | Err(WriteError::Conflict { .. }) => Guard::passes(GuardFact::DryRun { refused: None }),
        Err(WriteError::Owned { field, manager, .. }) => Guard::blocks(GuardFact::FieldOwned { field, manager }),
        Err(WriteError::Refused { message, .. }) => Guard::blocks(GuardFact::DryRun { refused: Some(message) }),
        Err(error @ (WriteError::Silent { .. } | WriteError::Gone { .. })) => {
            Guard::blocks(GuardFact::DryRun { refused: Some(error.to_string()) })
        }
    }
}
