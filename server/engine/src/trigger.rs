//! Has an ensemble's owner restart its members.
//!
//! The trigger is written once, even if another engine resumes the operation. If the owner doesn't
//! begin within a minute, the trigger is removed and the step fails. Progress is judged by the pods
//! and members, because an operator's status doesn't report restarts.

use menagerie_kubernetes::{Cluster, LiveTrigger, RestartRequest, WriteError};
use menagerie_model::{
    Timestamp,
    actions::restart::{PlannedPod, RestartTrigger},
    ensemble::operator_problem::OperatorProblem,
    operations::{Check, Condition, FailureReason},
};

use super::{
    conditions::{self, ExpectedVoters, check},
    guard::{self, Target},
    halt::Halt,
    run::Run,
    snapshot::{Snapshot, serving_srvr},
    write::{Found, Write},
};

/// How long the owner has to begin. A working operator begins within a second, and the pravega
/// operator reconciles everything every 30 s.
const START_TIMEOUT_S: i64 = 60;

/// Writes the trigger, unless this operation already has, and waits until a pod or a revision has
/// changed.
pub(super) async fn trigger(
    run: &mut Run<'_>,
    trigger: &RestartTrigger,
    pods: &[PlannedPod],
) -> Result<(), Halt> {
    let request = RestartRequest { id: run.id.0.clone(), at: run.requested_at };
    run.apply(&mut SetTrigger { trigger, request: &request }).await?;
    let written = check(Condition::TriggerWritten, true, trigger.object(), run.clock.now());
    // If a previous engine wrote the trigger, its saved check has the time.
    let saved = &run.progress.steps[run.step_index].checks;
    let written = saved
        .iter()
        .find(|saved| saved.condition == written.condition && saved.met)
        .cloned()
        .unwrap_or(written);
    loop {
        let snapshot = run.snapshot().await?;
        let evidence =
            snapshot.as_ref().and_then(|snapshot| restart_evidence(snapshot, trigger, pods));
        let started = check(
            Condition::RestartBegun,
            evidence.is_some(),
            evidence.clone().unwrap_or_default(),
            run.clock.now(),
        );
        run.save_checks(vec![written.clone(), started]).await?;
        if evidence.is_some() {
            return Ok(());
        }
        if let Some(reason) = refusal_reason(run, trigger, &request).await? {
            return Err(Halt::Failed(FailureReason::OwnerIdle {
                problem: OperatorProblem::Refused { object: trigger.object(), reason },
            }));
        }
        if written.at.seconds_until(run.clock.now()) >= START_TIMEOUT_S {
            return Err(withdraw(run, trigger, &request, &written).await?);
        }
        run.tick().await?;
    }
}

/// Waits until each pod has a serving replacement, and then until all are steady under one leader.
/// Each pod gets a full step timeout.
pub(super) async fn await_restart(run: &mut Run<'_>, pods: &[PlannedPod]) -> Result<(), Halt> {
    for required in 1..=pods.len() {
        run.renew_deadline();
        run.wait_until(0, |snapshot| vec![pods_replaced(snapshot, pods, required)]).await?;
    }
    run.renew_deadline();
    let voters = run.plan.now.voters.len() as u16;
    let steady_s = run.config.steady_s;
    run.wait_until(steady_s, |snapshot| {
        let all = pods_replaced(snapshot, pods, pods.len());
        let ended = Check { met: all.met && !snapshot.observed.rolling_out, ..all };
        [ended]
            .into_iter()
            .chain(conditions::ensemble_checks(snapshot, ExpectedVoters { voters, down: 0 }))
            .collect()
    })
    .await
}

/// Returns evidence that the restart has begun: a planned pod that is terminating or replaced, or a
/// template that an operator changed. Menagerie's own template change doesn't count.
fn restart_evidence(
    snapshot: &Snapshot,
    trigger: &RestartTrigger,
    pods: &[PlannedPod],
) -> Option<String> {
    for planned in pods {
        let is_gone = snapshot
            .pod(&planned.pod)
            .is_none_or(|facts| facts.terminating || facts.uid != planned.uid);
        if is_gone {
            return Some(planned.pod.clone());
        }
    }
    let by_owner = !matches!(trigger, RestartTrigger::Template { .. });
    (by_owner && snapshot.observed.rolling_out).then(|| "revision".to_owned())
}

fn has_serving_replacement(snapshot: &Snapshot, planned: &PlannedPod) -> bool {
    let Some(member) = snapshot.member_in(&planned.pod) else { return false };
    let Some(facts) = &member.facts else { return false };
    let is_replaced = facts.uid != planned.uid && facts.ready && !facts.terminating;
    is_replaced && serving_srvr(member).is_some()
}

fn pods_replaced(snapshot: &Snapshot, pods: &[PlannedPod], required: usize) -> Check {
    let count = pods.iter().filter(|planned| has_serving_replacement(snapshot, planned)).count();
    check(
        Condition::PodsReplaced,
        count >= required,
        format!("{count} of {}", pods.len()),
        snapshot.at,
    )
}

struct SetTrigger<'a> {
    trigger: &'a RestartTrigger,
    request: &'a RestartRequest,
}

impl Write for SetTrigger<'_> {
    type Current = LiveTrigger;

    fn object(&self) -> String {
        self.trigger.object()
    }

    async fn read(&mut self, run: &mut Run<'_>) -> Result<Found<LiveTrigger>, Halt> {
        let current = read(run, self.trigger, self.request).await?;
        Ok(Found::applied_if(current.is_written, current))
    }

    async fn guard(&self, run: &mut Run<'_>) -> Result<(), Halt> {
        guard::await_pass(run, Target::NoMember).await
    }

    async fn patch(
        &self,
        cluster: &Cluster,
        namespace: &str,
        current: LiveTrigger,
    ) -> Result<(), WriteError> {
        cluster.set_trigger(namespace, self.trigger, self.request, &current, false).await
    }
}

async fn read(
    run: &mut Run<'_>,
    trigger: &RestartTrigger,
    request: &RestartRequest,
) -> Result<LiveTrigger, Halt> {
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    run.with_retry(|| cluster.fetch_trigger(&namespace, trigger, request))
        .await?
        .ok_or(Halt::Failed(FailureReason::EnsembleGone))
}

async fn refusal_reason(
    run: &mut Run<'_>,
    trigger: &RestartTrigger,
    request: &RestartRequest,
) -> Result<Option<String>, Halt> {
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    run.with_retry(|| cluster.restart_action_error(&namespace, trigger, request)).await
}

/// Removes the trigger, records that as evidence, and returns the step's failure.
async fn withdraw(
    run: &mut Run<'_>,
    trigger: &RestartTrigger,
    request: &RestartRequest,
    written: &Check,
) -> Result<Halt, Halt> {
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    let removed = loop {
        match cluster.withdraw_trigger(&namespace, trigger, request).await {
            Ok(removed) => break removed,
            Err(WriteError::Conflict { .. }) => run.tick().await?,
            Err(error) => run.wait_to_retry(error).await?,
        }
    };
    let now: Timestamp = run.clock.now();
    let not_started =
        check(Condition::RestartBegun, false, format!("nothing in {START_TIMEOUT_S} s"), now);
    let mut checks = vec![written.clone(), not_started];
    if !removed.is_empty() {
        checks.push(check(Condition::TriggerRemoved, true, removed.join(", "), now));
    }
    run.save_checks(checks).await?;
    Ok(Halt::Failed(FailureReason::TriggerIgnored {
        object: trigger.object(),
        after_s: START_TIMEOUT_S as u32,
        removed,
    }))
}
