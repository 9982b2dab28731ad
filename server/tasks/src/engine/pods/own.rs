//! Template changes for which Menagerie restarts the members itself. Skips pods that already have the new values, and verifies each new
//! pod.

use menagerie_model::{
    MyId, Timestamp,
    ensemble::member::{PodFacts, UNSCHEDULABLE},
    operation::{Condition, Trouble},
    plan::{Intent, Step},
};

use super::{
    super::{
        conditions::{self, check},
        halt::Halt,
        look::Look,
        run::Run,
    },
    all_in, changes, figures, own_object, pod_values,
};

/// How long a new pod may be unschedulable. The old pod's resources are released in this time.
const UNPLACED_S: i64 = 20;

/// Returns whether the planned pod already has all the new values, as it does after a rollback to the template it was created from.
pub(in crate::engine) async fn has_all_already(run: &mut Run<'_>, pod: &str, uid: &str) -> Result<bool, Halt> {
    let Some(object) = own_object(run) else { return Ok(false) };
    let changes = changes(run);
    let values = pod_values(run, &object, pod, uid).await?;
    Ok(values.is_some_and(|values| all_in(&changes, &values)))
}

/// Leaves the pod in place, and only waits until the member is serving under one leader.
pub(in crate::engine) async fn left_alone(run: &mut Run<'_>, myid: MyId) -> Result<(), Halt> {
    let voters = run.plan.now.voters.len() as u16;
    run.until(0, |look| {
        let answers = look.member(myid).map(|member| conditions::answers(look, member));
        let written = check(Condition::PodAsWritten, true, "already", look.at);
        [Some(written), answers, Some(conditions::one_leader(look, voters))].into_iter().flatten().collect()
    })
    .await
}

/// Fails the step unless the new pod has the values that were written.
pub(in crate::engine) async fn read_the_new_one(run: &mut Run<'_>, pod: &str) -> Result<(), Halt> {
    let Some(object) = own_object(run) else { return Ok(()) };
    let changes = changes(run);
    loop {
        let uid = run.look().await?.and_then(|look| look.pod(pod).map(|facts| facts.uid.clone()));
        let values = match uid {
            Some(uid) => pod_values(run, &object, pod, &uid).await?,
            None => None,
        };
        if let Some(values) = values {
            let (met, has) = (all_in(&changes, &values), figures(&changes, &values));
            let mut checks = run.progress.steps[run.at].checks.clone();
            checks.push(check(Condition::PodAsWritten, met, has.clone(), run.services.clock.now()));
            run.keep(checks).await?;
            return if met { Ok(()) } else { Err(Halt::Failed(Trouble::PodNotAsWritten { pod: pod.to_owned(), has })) };
        }
        run.in_time(Condition::PodAsWritten)?;
        run.pause().await?;
    }
}

impl Run<'_> {
    /// Fails the operation if the new pod can't be scheduled, since waiting won't help. The failure names the pod and the reason, and the
    /// other members stay untouched.
    pub fn notice_place(&mut self, look: &Look) -> Result<(), Halt> {
        let Intent::PodTemplate { .. } = &self.plan.intent else { return Ok(()) };
        let Step::RestartMember { pod, uid, .. } = &self.progress.steps[self.at].step else { return Ok(()) };
        let (pod, waits) = (pod.clone(), look.pod(pod).filter(|facts| facts.uid != *uid).and_then(waits_for_a_node));
        self.notice_unplaced(look.at, waits.map(|message| (pod, message)))
    }

    /// Fails the operation once a pod has been unschedulable for too long.
    pub(super) fn notice_unplaced(&mut self, at: Timestamp, waits: Option<(String, String)>) -> Result<(), Halt> {
        let Some((pod, message)) = waits else {
            self.unplaced_since = None;
            return Ok(());
        };
        let since = *self.unplaced_since.get_or_insert(at);
        if since.seconds_until(at) < UNPLACED_S { Ok(()) } else { Err(Halt::Failed(Trouble::PodNotPlaced { pod, message })) }
    }
}

/// Returns the scheduler's message if the pod is unschedulable.
pub(super) fn waits_for_a_node(facts: &PodFacts) -> Option<String> {
    let waits = facts.reason.as_deref() == Some(UNSCHEDULABLE) && !facts.terminating;
    waits.then(|| facts.message.clone().unwrap_or_default())
}
