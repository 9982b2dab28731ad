//! Has an ensemble's owner restart its members.
//!
//! The trigger is written once, even if another engine resumes the operation. If the owner doesn't begin within a minute, the trigger is
//! removed and the step fails. Progress is judged by the pods and members, because an operator's status doesn't report restarts.

use menagerie_kubernetes::{RestartOrder, SeenTrigger, WriteError};
use menagerie_model::{
    Member, Timestamp,
    ensemble::owner_trouble::OwnerTrouble,
    operation::{Check, Condition, Trouble},
    plan::{PlannedPod, RestartTrigger},
};

use super::{
    conditions::{self, Wanted, check},
    guard::{self, Target},
    halt::Halt,
    look::{Look, serving},
    run::Run,
};

/// The limit on write attempts. Operators update their status constantly, which causes conflicts that are unrelated to the trigger.
const TRIES: usize = 8;
/// How long the owner has to begin. A working operator begins within a second, and the pravega operator reconciles everything every 30 s.
const PATIENCE_S: i64 = 60;

/// Writes the trigger, unless this operation already has, and waits until a pod or a revision has changed.
pub(super) async fn trigger(run: &mut Run<'_>, trigger: &RestartTrigger, pods: &[PlannedPod]) -> Result<(), Halt> {
    let order = RestartOrder { id: run.id.0.clone(), at: run.asked_at };
    write(run, trigger, &order).await?;
    let told = check(Condition::TriggerWritten, true, trigger.object(), run.services.clock.now());
    // If a previous engine wrote the trigger, its saved check has the time.
    let kept = &run.progress.steps[run.at].checks;
    let told = kept.iter().find(|kept| kept.condition == told.condition && kept.met).cloned().unwrap_or(told);
    loop {
        let look = run.look().await?;
        let begun = look.as_ref().and_then(|look| sign(look, trigger, pods));
        let seen = check(Condition::RestartBegun, begun.is_some(), begun.clone().unwrap_or_default(), run.services.clock.now());
        run.keep(vec![told.clone(), seen]).await?;
        if begun.is_some() {
            return Ok(());
        }
        if let Some(reason) = refused(run, trigger, &order).await? {
            return Err(Halt::Failed(Trouble::OwnerIdle { trouble: OwnerTrouble::Refused { object: trigger.object(), reason } }));
        }
        if told.at.seconds_until(run.services.clock.now()) >= PATIENCE_S {
            return Err(take_back(run, trigger, &order, &told).await?);
        }
        run.pause().await?;
    }
}

/// Waits until each pod has a serving replacement, and then until all are steady under one leader. Each pod gets a full step timeout.
pub(super) async fn await_restart(run: &mut Run<'_>, pods: &[PlannedPod]) -> Result<(), Halt> {
    for wanted in 1..=pods.len() {
        run.renew_deadline();
        run.until(0, |look| vec![replaced(look, pods, wanted)]).await?;
    }
    run.renew_deadline();
    let (voters, steady_s) = (run.plan.now.voters.len() as u16, run.services.config.operation.steady_s);
    run.until(steady_s, |look| {
        let all = replaced(look, pods, pods.len());
        let ended = Check { met: all.met && !look.observed.rolling_out, ..all };
        [ended].into_iter().chain(conditions::whole(look, Wanted { voters, out: 0 })).collect()
    })
    .await
}

/// Returns evidence that the restart has begun: a planned pod that is terminating or replaced, or a template that an operator changed.
/// Menagerie's own template change doesn't count.
fn sign(look: &Look, trigger: &RestartTrigger, pods: &[PlannedPod]) -> Option<String> {
    let gone = |planned: &&PlannedPod| look.pod(&planned.pod).is_none_or(|facts| facts.terminating || facts.uid != planned.uid);
    let by_owner = !matches!(trigger, RestartTrigger::Template { .. });
    let revision = || (by_owner && look.observed.rolling_out).then(|| "revision".to_owned());
    pods.iter().find(gone).map(|planned| planned.pod.clone()).or_else(revision)
}

fn replaced(look: &Look, pods: &[PlannedPod], wanted: usize) -> Check {
    let is_new = |planned: &&PlannedPod| {
        let member = look.status.members.iter().find(|member| member.pod == planned.pod);
        let another =
            |member: &&Member| member.facts.as_ref().is_some_and(|facts| facts.uid != planned.uid && facts.ready && !facts.terminating);
        member.filter(another).is_some_and(|member| serving(member).is_some())
    };
    let new = pods.iter().filter(is_new).count();
    check(Condition::PodsReplaced, new >= wanted, format!("{new} of {}", pods.len()), look.at)
}

/// Rechecks the guards and writes the trigger, unless it is already set.
async fn write(run: &mut Run<'_>, trigger: &RestartTrigger, order: &RestartOrder) -> Result<(), Halt> {
    let (cluster, namespace) = (run.cluster()?, run.name.namespace.clone());
    let mut guarded = false;
    for _ in 0..TRIES {
        let seen = read(run, trigger, order).await?;
        if seen.is_written {
            return Ok(());
        }
        if !guarded {
            guard::pass(run, Target::Nobody).await?;
            guarded = true;
            continue;
        }
        match cluster.set_trigger(&namespace, trigger, order, &seen, false).await {
            Ok(()) => return Ok(()),
            // Read the object again: the conflict matters only if a restart was requested, and the read shows that.
            Err(WriteError::Conflict { .. }) => run.pause().await?,
            Err(error) => run.later(error).await?,
        }
    }
    Err(Halt::Failed(Trouble::Conflict { object: trigger.object() }))
}

async fn read(run: &mut Run<'_>, trigger: &RestartTrigger, order: &RestartOrder) -> Result<SeenTrigger, Halt> {
    let (cluster, namespace) = (run.cluster()?, run.name.namespace.clone());
    run.answered(|| cluster.trigger_at(&namespace, trigger, order)).await?.ok_or(Halt::Failed(Trouble::EnsembleGone))
}

async fn refused(run: &mut Run<'_>, trigger: &RestartTrigger, order: &RestartOrder) -> Result<Option<String>, Halt> {
    let (cluster, namespace) = (run.cluster()?, run.name.namespace.clone());
    run.answered(|| cluster.action_refused(&namespace, trigger, order)).await
}

/// Removes the trigger, records that as evidence, and returns the step's failure.
async fn take_back(run: &mut Run<'_>, trigger: &RestartTrigger, order: &RestartOrder, told: &Check) -> Result<Halt, Halt> {
    let (cluster, namespace) = (run.cluster()?, run.name.namespace.clone());
    let removed = loop {
        match cluster.take_trigger_back(&namespace, trigger, order).await {
            Ok(removed) => break removed,
            Err(WriteError::Conflict { .. }) => run.pause().await?,
            Err(error) => run.later(error).await?,
        }
    };
    let now: Timestamp = run.services.clock.now();
    let unheard = check(Condition::RestartBegun, false, format!("nothing in {PATIENCE_S} s"), now);
    let back = (!removed.is_empty()).then(|| check(Condition::TriggerTakenBack, true, removed.join(", "), now));
    run.keep([told.clone(), unheard].into_iter().chain(back).collect()).await?;
    Ok(Halt::Failed(Trouble::TriggerUnheard { object: trigger.object(), after_s: PATIENCE_S as u32, removed }))
}
