//! Template changes for which Menagerie restarts the members itself. Skips pods that already have
//! the new values, and verifies each new pod.

use menagerie_model::{
    MyId, Timestamp, Uid,
    actions::intent::Intent,
    ensemble::member::{PodFacts, UNSCHEDULABLE},
    kubernetes::node::{NodeFit, PodRequirements},
    operations::{Condition, FailureReason},
    plan::Step,
};
use tokio::time::Instant;

use super::{
    super::{
        conditions::{self, check},
        halt::Halt,
        run::Run,
        snapshot::Snapshot,
    },
    all_applied, changes, direct_template, format_evidence, pod_values,
};

/// How long a new pod may be unschedulable. The old pod's resources are released in this time.
const SCHEDULING_TIMEOUT_S: i64 = 20;

/// Returns whether the planned pod already has all the new values, as it does after a rollback to
/// the template it was created from.
pub(crate) async fn is_up_to_date(run: &mut Run<'_>, pod: &str, uid: &Uid) -> Result<bool, Halt> {
    let Some(object) = direct_template(run) else { return Ok(false) };
    let changes = changes(run);
    let values = pod_values(run, &object, pod, uid).await?;
    Ok(values.is_some_and(|values| all_applied(&changes, &values)))
}

/// Leaves the pod in place, and only waits until the member is serving under one leader.
pub(crate) async fn skip_restart(run: &mut Run<'_>, myid: MyId) -> Result<(), Halt> {
    let voters = run.plan.now.voters.len() as u16;
    run.wait_until(0, |snapshot| {
        let serving =
            snapshot.member(myid).map(|member| conditions::member_serving(snapshot, member));
        let written = check(Condition::PodAsWritten, true, "already", snapshot.at);
        [Some(written), serving, Some(conditions::one_leader(snapshot, voters))]
            .into_iter()
            .flatten()
            .collect()
    })
    .await
}

/// Fails the step unless the new pod has the values that were written.
pub(crate) async fn verify_new_pod(run: &mut Run<'_>, pod: &str) -> Result<(), Halt> {
    let Some(object) = direct_template(run) else { return Ok(()) };
    let changes = changes(run);
    loop {
        let uid = run
            .snapshot()
            .await?
            .and_then(|snapshot| snapshot.pod(pod).map(|facts| facts.uid.clone()));
        let values = match uid {
            Some(uid) => pod_values(run, &object, pod, &uid).await?,
            None => None,
        };
        if let Some(values) = values {
            let met = changes.iter().all(|change| change.is_met_by_new_pod(&values));
            let actual = format_evidence(&changes, &values);
            let mut checks = run.progress.steps[run.step_index].checks.clone();
            checks.push(check(Condition::PodAsWritten, met, actual.clone(), run.clock.now()));
            run.save_checks(checks).await?;
            return if met {
                Ok(())
            } else {
                Err(Halt::Failed(FailureReason::PodNotAsWritten { pod: pod.to_owned(), actual }))
            };
        }
        run.check_deadline(Condition::PodAsWritten)?;
        run.tick().await?;
    }
}

impl Run<'_> {
    /// Fails the operation if the new pod can't be scheduled. The failure names the pod and the
    /// reason, and the other members stay untouched.
    pub fn check_scheduling(&mut self, snapshot: &Snapshot) -> Result<(), Halt> {
        let Intent::PodTemplate { .. } = &self.plan.intent else { return Ok(()) };
        let (pod, replaced) = match &self.progress.steps[self.step_index].step {
            Step::RestartMember { pod, uid, .. } | Step::TryChange { pod, uid, .. } => {
                (pod, Some(uid))
            }
            Step::TryWhileStopped { pod, .. } => (pod, None),
            _ => return Ok(()),
        };
        let unschedulable = snapshot
            .pod(pod)
            .filter(|facts| Some(&facts.uid) != replaced)
            .and_then(unschedulable_message);
        let pod = pod.clone();
        self.check_scheduling_timeout(snapshot.at, unschedulable.map(|message| (pod, message)))
    }

    /// Fails the operation once a pod has been unschedulable for too long. If a node may still be
    /// added, it has the whole step.
    pub(super) fn check_scheduling_timeout(
        &mut self,
        at: Timestamp,
        unschedulable: Option<(String, String)>,
    ) -> Result<(), Halt> {
        let Some((pod, message)) = unschedulable else {
            self.unschedulable_since = None;
            return Ok(());
        };
        let since = *self.unschedulable_since.get_or_insert(at);
        if since.seconds_until(at) < SCHEDULING_TIMEOUT_S
            || Instant::now() < self.deadline && self.may_get_node()
        {
            Ok(())
        } else {
            Err(Halt::Failed(FailureReason::PodUnschedulable { pod, message }))
        }
    }

    /// Returns whether the cluster has node pools, or may have some because its nodes can't be
    /// read.
    fn may_get_node(&self) -> bool {
        let nodes = self.clusters.find(&self.name.cluster).and_then(|cluster| cluster.nodes());
        nodes.is_none_or(|nodes| NodeFit::evaluate(&nodes, &PodRequirements::default()).may_grow)
    }
}

/// Returns the scheduler's message if the pod is unschedulable.
pub(super) fn unschedulable_message(facts: &PodFacts) -> Option<String> {
    let is_unschedulable = facts.reason.as_deref() == Some(UNSCHEDULABLE) && !facts.terminating;
    is_unschedulable.then(|| facts.message.clone().unwrap_or_default())
}
