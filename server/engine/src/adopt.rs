//! The steps of an adoption and of the way back, apart from the restarts.
//!
//! A StatefulSet leaves a stage only when all its pods have that stage's template. The exception is
//! a change of direction.

use menagerie_kubernetes::adoption::{LiveSet, Transition};
use menagerie_model::{
    Uid, Zxid,
    actions::{
        adoption::{AdoptionFact, AdoptionStage, AdoptionStep},
        intent::Intent,
    },
    ensemble::{driver::ScalingMethod, member::PodFacts},
    operations::{Condition, FailureReason},
    plan::{GuardFact, Step},
};

use super::{
    conditions::check,
    guard::{self, Target},
    halt::Halt,
    recreate::{self, Change},
    run::Run,
    snapshot::Snapshot,
    upgrade::PULL_FAILURES,
};

/// The exit code with which `adopted.sh` refuses a volume.
const DATA_NOT_FOUND: i32 = 78;
/// The restarts after which a new pod counts as unable to start.
const MAX_RESTARTS: u32 = 3;

pub(super) async fn run_step(run: &mut Run<'_>, step: &AdoptionStep) -> Result<(), Halt> {
    match step {
        AdoptionStep::BackUp => return back_up(run).await,
        AdoptionStep::Recreate { to } => {
            return recreate::recreate(run, Change::PodManagement(to)).await;
        }
        AdoptionStep::Begin { image, digest } => begin(run, image, digest).await?,
        AdoptionStep::Reapply => advance(run, Transition::Reapply).await?,
        AdoptionStep::Commit => advance(run, Transition::Commit).await?,
        AdoptionStep::Finish => advance(run, Transition::Finish).await?,
        AdoptionStep::RestoreTemplate => advance(run, Transition::RestoreTemplate).await?,
        AdoptionStep::CleanUp => advance(run, Transition::CleanUp).await?,
    }
    let (live, snapshot) = read_settled(run).await?;
    run.save_checks(vec![check(
        Condition::TemplateWritten,
        true,
        live.revision().unwrap_or_default(),
        snapshot.at,
    )])
    .await
}

/// Pauses if the backup fails. An incomplete one pauses once, so that a person can add a credential
/// or continue without.
async fn back_up(run: &mut Run<'_>) -> Result<(), Halt> {
    let was_reported = run.progress.steps[run.step_index]
        .checks
        .iter()
        .any(|check| check.condition == Condition::BackedUp && !check.met);
    // A new engine first has to find the members.
    while run.await_snapshot().await?.leader().is_none() {
        run.check_deadline(Condition::OneLeader)?;
        run.tick().await?;
    }
    let result = run
        .stop
        .run_until_cancelled(run.services.back_up_for_operation(&run.name))
        .await
        .ok_or(Halt::ShuttingDown)?;
    let backup = result.map_err(|error| {
        Halt::Blocked(failure(AdoptionFact::BackupFailed { reason: error.chain() }))
    })?;
    let evidence = format!("{}, {} znodes", backup.at.rfc3339(), backup.znodes);
    run.save_checks(vec![check(
        Condition::BackedUp,
        backup.is_complete(),
        evidence,
        run.clock.now(),
    )])
    .await?;
    if backup.is_complete() || was_reported {
        Ok(())
    } else {
        Err(Halt::Blocked(failure(AdoptionFact::BackupIncomplete)))
    }
}

async fn begin(run: &mut Run<'_>, image: &str, digest: &str) -> Result<(), Halt> {
    let cluster = run.cluster()?;
    let services = run.services;
    let zxid = run
        .progress
        .steps
        .iter()
        .find_map(|record| record.watermark)
        .map_or(Zxid(0), |watermark| watermark.zxid);
    loop {
        let (live, snapshot) = read_settled(run).await?;
        if live.stage().is_some() {
            return Ok(());
        }
        guard::await_pass(run, Target::NoMember).await?;
        let conversion =
            run.with_retry(|| services.convert(&cluster, &snapshot.status, &live, image)).await?;
        let conversion = conversion.map_err(|refusal| Halt::Blocked(failure(refusal)))?;
        if let Some(fact) =
            conversion.facts.iter().find(|fact| matches!(fact, AdoptionFact::NotReleased { .. }))
        {
            return Err(Halt::Blocked(failure(fact.clone())));
        }
        if conversion.digest() != digest {
            return Err(Halt::conflict(live.title()));
        }
        match cluster.begin_adoption(&live, &conversion, zxid, false).await {
            Ok(()) => return Ok(()),
            Err(error) => run.wait_to_rewrite_template(error).await?,
        }
    }
}

async fn advance(run: &mut Run<'_>, transition: Transition) -> Result<(), Halt> {
    let cluster = run.cluster()?;
    loop {
        let (live, snapshot) = read_settled(run).await?;
        match (transition, live.stage()) {
            (Transition::Finish | Transition::CleanUp, None)
                if live.is_adopted() == (transition == Transition::Finish) =>
            {
                return Ok(());
            }
            // Keeps a correction that was made by hand, such as the image's new address.
            (Transition::RestoreTemplate, Some(AdoptionStage::Undoing)) if live.matches_stage() => {
                return Ok(());
            }
            (Transition::RestoreTemplate, Some(AdoptionStage::Begun | AdoptionStage::Undoing))
            | (Transition::Reapply, Some(_)) => {}
            _ if !live.matches_stage() => return Err(Halt::conflict(live.title())),
            (Transition::Commit, Some(AdoptionStage::Committed)) => {}
            (Transition::Commit, Some(AdoptionStage::Begun))
            | (Transition::Finish, Some(AdoptionStage::Committed))
            | (Transition::CleanUp, Some(AdoptionStage::Undoing))
                if snapshot.observed.outdated == 0 =>
            {
                guard::await_pass(run, Target::NoMember).await?
            }
            _ => return Err(Halt::conflict(live.title())),
        }
        match cluster.advance_adoption(&live, transition).await {
            Ok(()) => return Ok(()),
            Err(error) => run.wait_to_rewrite_template(error).await?,
        }
    }
}

/// Returns the pod's UID if it lacks the current stage's template. A plan can't know the UIDs of
/// the second round.
pub(super) async fn uid_to_remove(run: &mut Run<'_>, pod: &str) -> Result<Option<Uid>, Halt> {
    let (live, snapshot) = read_settled(run).await?;
    if !live.matches_stage() {
        return Err(Halt::conflict(live.title()));
    }
    Ok(snapshot
        .pod(pod)
        .filter(|facts| !facts.terminating && facts.revision.as_deref() != live.revision())
        .map(|facts| facts.uid.clone()))
}

/// Fetches the StatefulSet, once its controller and this replica's cache have both seen its latest
/// change.
async fn read_settled(run: &mut Run<'_>) -> Result<(LiveSet, Snapshot), Halt> {
    let cluster = run.cluster()?;
    let name = run.name.clone();
    let uid = run.plan.uid.clone();
    loop {
        let snapshot = run.await_snapshot().await?;
        let live = run.with_retry(|| cluster.fetch_for_adoption(&name, &uid)).await?;
        let observed = &snapshot.observed;
        let is_cached = observed.last_known_good.newest.as_deref() == live.revision()
            && observed.startup.adoption.as_ref().map(|adoption| adoption.stage) == live.stage()
            && (observed.scaling == ScalingMethod::Menagerie) == live.is_adopted();
        if live.revision().is_some() && is_cached && run.state.is_listed(&name.cluster) {
            return Ok((live, snapshot));
        }
        run.check_deadline(Condition::TemplateWritten)?;
        run.tick().await?;
    }
}

impl Run<'_> {
    /// Fails an adoption or an undo as soon as the restarted member shows that waiting won't help,
    /// so that the other can begin.
    pub fn check_adopted_pod(&self, snapshot: &Snapshot) -> Result<(), Halt> {
        let (Intent::Adopt | Intent::UndoAdoption, Step::RestartMember { pod, .. }) =
            (&self.plan.intent, &self.progress.steps[self.step_index].step)
        else {
            return Ok(());
        };
        let is_new = |facts: &&PodFacts| {
            !facts.terminating && facts.revision == snapshot.observed.last_known_good.newest
        };
        let Some(facts) = snapshot.pod(pod).filter(is_new) else { return Ok(()) };
        if facts.exit_code == Some(DATA_NOT_FOUND) {
            return Err(Halt::Failed(failure(AdoptionFact::DataNotFound { pod: pod.clone() })));
        }
        match facts.reason.clone().filter(|reason| {
            PULL_FAILURES.contains(&reason.as_str()) || facts.restarts >= MAX_RESTARTS
        }) {
            Some(reason) => {
                Err(Halt::Failed(failure(AdoptionFact::CannotStart { pod: pod.clone(), reason })))
            }
            None => Ok(()),
        }
    }
}

const fn failure(fact: AdoptionFact) -> FailureReason {
    FailureReason::GuardFailed { fact: GuardFact::Adoption(fact) }
}
