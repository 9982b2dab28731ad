//! Hands each step to the module that carries it out.

use menagerie_model::{operations::StepState, plan::Step};

use super::Run;
use crate::{
    adopt, create, data, data_loss, delete, deployment, expand_volumes,
    halt::Halt,
    observers, operator_scale, outage, pods,
    recreate::{self, Change},
    repair, replace, restart, restore, rollback, rollout, scale, security, settings, stop, tenants,
    trigger, upgrade, votes,
};

impl Run<'_> {
    pub(super) async fn run_step(&mut self) -> Result<(), Halt> {
        restart::put_leader_last(self);
        let now = self.clock.now();
        let record = &mut self.progress.steps[self.step_index];
        record.state = StepState::Running;
        record.started_at.get_or_insert(now);
        let step = record.step.clone();
        self.lost_since = None;
        self.unschedulable_since = None;
        self.rejected_since = None;
        self.renew_deadline();
        self.save().await?;
        match step {
            Step::Recheck => data_loss::recheck_and_record(self).await,
            Step::RestartMember { myid, pod, uid, .. } => {
                restart::restart_member(self, myid, &pod, &uid).await
            }
            Step::StartMember { myid, .. } => scale::start_member(self, myid).await,
            Step::GiveVote { .. } => votes::promote(self).await,
            Step::TakeVote { .. } => votes::demote(self).await,
            Step::SetObservers { myids } => observers::set(self, &myids).await,
            Step::StopMember { myid, pod } => scale::stop_member(self, myid, &pod).await,
            Step::GrowByOwner { myid, members, .. } => {
                operator_scale::grow(self, myid, members).await
            }
            Step::ShrinkByOwner { myid, pod, members, .. } => {
                operator_scale::shrink(self, myid, &pod, members).await
            }
            Step::DeleteVolume { claim } => scale::delete_volume(self, &claim).await,
            Step::DeleteObject { object, stateful_sets } => {
                delete::delete_object(self, &object, &stateful_sets).await
            }
            Step::RemoveFinalizer { object, finalizer } => {
                delete::remove_finalizer(self, &object, &finalizer).await
            }
            Step::DeleteAuxiliary { secret } => delete::delete_auxiliary(self, secret).await,
            Step::WriteObjects { count } => create::write_objects(self, count).await,
            Step::AwaitServing { voters } => create::await_serving(self, voters).await,
            Step::WriteSettings { object } => settings::write(self, &object).await,
            Step::WritePodTemplate { object } => pods::write(self, &object).await,
            Step::AwaitPods { object } => pods::await_pods(self, &object).await,
            Step::StopAll { members, .. } => stop::stop_all(self, members).await,
            Step::StartAll { members, .. } => stop::start_all(self, members).await,
            Step::Watch { seconds } => {
                create::watch(self, seconds).await?;
                deployment::ensure_complete(self).await
            }
            Step::WriteImage { image, .. } => upgrade::write_image(self, &image).await,
            Step::RestoreImage { image, .. } => repair::restore_image(self, &image).await,
            Step::ClearUpgrade { image, .. } => repair::clear_upgrade(self, &image).await,
            Step::RestoreTemplate { revision, .. } => {
                rollback::restore_template(self, &revision).await
            }
            Step::RestoreSettings { object, changes } => {
                rollback::restore_settings(self, &object, &changes).await
            }
            Step::ReplacePods { pods } if self.plan.is_for_outage() => {
                Box::pin(outage::replace_others(self, &pods)).await
            }
            Step::ReplacePods { pods } => rollback::replace_pods(self, &pods).await,
            Step::TryChange { myid, pod, uid } => {
                Box::pin(outage::try_change(self, myid, &pod, &uid)).await
            }
            Step::TrySettings { object, myid, pod, uid } => {
                Box::pin(outage::try_settings(self, &object, myid, &pod, &uid)).await
            }
            Step::TryWhileStopped { myid, members, .. } => {
                Box::pin(outage::try_while_stopped(self, myid, members)).await
            }
            Step::SaveMemberData { myid, pod } => {
                Box::pin(replace::save_member_data(self, myid, &pod)).await
            }
            Step::SaveTenants { excused, locks_out } => {
                Box::pin(tenants::save(self, &excused, locks_out)).await
            }
            Step::ReplaceMember { lost } => Box::pin(replace::replace_member(self, &lost)).await,
            Step::ExpandClaims { claims, storage } => {
                expand_volumes::expand_claims(self, &claims, &storage).await
            }
            Step::RecoverMembers { pods } => expand_volumes::recover_members(self, &pods).await,
            Step::RecreateStatefulSet { template, storage } => {
                recreate::recreate(
                    self,
                    Change::TemplateSize { template: &template, storage: &storage },
                )
                .await
            }
            Step::Data(step) => Box::pin(data::run_step(self, &step)).await,
            Step::Adoption(step) => Box::pin(adopt::run_step(self, &step)).await,
            Step::Security(step) => Box::pin(security::run_step(self, &step)).await,
            Step::Restore(step) => Box::pin(restore::run_step(self, &step)).await,
            Step::AwaitDeployment { version, replicas } => {
                deployment::await_deployment(self, &version, replicas).await
            }
            Step::AwaitSettings { before, replicas } => {
                Box::pin(deployment::await_settings(self, &before, replicas)).await
            }
            Step::TriggerRestart { trigger, pods } => trigger::trigger(self, &trigger, &pods).await,
            Step::AwaitRestart { pods, .. } => trigger::await_restart(self, &pods).await,
            Step::AwaitRollout { version, .. } => rollout::await_rollout(self, &version).await,
        }?;
        let now = self.clock.now();
        let record = &mut self.progress.steps[self.step_index];
        record.state = StepState::Done;
        record.ended_at = Some(now);
        Ok(())
    }
}
