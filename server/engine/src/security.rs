//! The steps of a change to TLS or SASL, apart from the restarts, and the checks that each restart
//! adds.
//!
//! A round's template is written only while every pod can connect to members that start with it.

use menagerie_kubernetes::LiveSecurity;
use menagerie_model::{
    Uid,
    actions::security::{CertificateProblem, SecurityFact, SecurityStep},
    ensemble::security::{Security, SecurityState},
    operations::{Condition, FailureReason},
    plan::{GuardFact, Step},
};
use menagerie_planner::security::current_state;
use tokio::time::Instant;

use super::{
    conditions::check,
    guard::{self, Target},
    halt::Halt,
    last_known_good, password,
    run::Run,
    snapshot::Snapshot,
    tenants,
};

pub(super) async fn run_step(run: &mut Run<'_>, step: &SecurityStep) -> Result<(), Halt> {
    match step {
        SecurityStep::BeginRound { from, to, .. } => begin_round(run, from, to).await,
        SecurityStep::CloseRoot => tenants::close_root(run).await,
        SecurityStep::CleanUp { earlier } => clean_up(run, earlier).await,
        SecurityStep::WritePassword { restores } => password::write(run, *restores).await,
        SecurityStep::EndRotation => password::end(run).await,
    }
}

async fn begin_round(run: &mut Run<'_>, from: &Security, to: &Security) -> Result<(), Halt> {
    let cluster = run.cluster()?;
    let mut is_prepared = false;
    loop {
        let (live, state, snapshot) = read_settled(run).await?;
        if state.template == *to && live.is_effective {
            let revision = snapshot.observed.last_known_good.newest.clone().unwrap_or_default();
            return run
                .save_checks(vec![check(Condition::TemplateWritten, true, revision, snapshot.at)])
                .await;
        }
        if ![from, to].contains(&&state.template) || !state.can_restart_with(to) {
            return Err(run.conflict());
        }
        run.check_deadline(Condition::TemplateWritten)?;
        let result = if is_prepared {
            cluster.write_security(&live, to, false).await
        } else {
            cluster.prepare_security(&live, &state, to, false).await
        };
        match result {
            Ok(()) if is_prepared => run.tick().await?,
            Ok(()) => {
                await_certificates(run, to).await?;
                guard::await_pass(run, Target::NoMember).await?;
                last_known_good::record(run).await?;
                is_prepared = true;
            }
            Err(error) => run.wait_to_rewrite_template(error).await?,
        }
    }
}

/// Waits for cert-manager, or pauses. No member is restarted into a Secret that it couldn't use.
///
/// A CA that is only trusted gets the same check, because the next round will use its certificate.
async fn await_certificates(run: &mut Run<'_>, security: &Security) -> Result<(), Halt> {
    let cluster = run.cluster()?;
    let name = run.name.clone();
    let clock = run.clock;
    let Some(source) = final_configuration(run).and_then(|last| last.certificate_source().cloned())
    else {
        return Ok(());
    };
    while security.trusted_sources().any(|trusted| *trusted == source)
        && let Some(problem) =
            run.with_retry(|| cluster.certificate_problem(&name, &source, clock.now())).await?
    {
        let secret = source.object_name(&name.name);
        let evidence = if let CertificateProblem::NotIssued(message) = &problem {
            format!("{secret}: {message}")
        } else {
            secret.clone()
        };
        run.save_checks(vec![check(Condition::CertificateReady, false, evidence, clock.now())])
            .await?;
        if Instant::now() >= run.deadline {
            return Err(Halt::Blocked(FailureReason::GuardFailed {
                fact: GuardFact::Security(SecurityFact::Certificate { secret, problem }),
            }));
        }
        run.check_abort().await?;
        run.tick().await?;
    }
    Ok(())
}

async fn clean_up(run: &mut Run<'_>, earlier: &[Security]) -> Result<(), Halt> {
    let cluster = run.cluster()?;
    let (live, state, _) = read_settled(run).await?;
    if state.all().any(|security| Some(security) != final_configuration(run)) {
        return Err(run.conflict());
    }
    run.with_retry(|| cluster.delete_unused_security(&live, &state, earlier)).await
}

/// Returns the pod's UID if it lacks the current round's configuration.
pub(super) async fn uid_to_remove(run: &mut Run<'_>, pod: &str) -> Result<Option<Uid>, Halt> {
    let (live, state, snapshot) = read_settled(run).await?;
    if !live.is_effective || current_round(run).is_none_or(|(_, to)| *to != state.template) {
        return Err(run.conflict());
    }
    let is_outdated = state.pods.get(pod) != Some(&state.template);
    Ok(snapshot
        .pod(pod)
        .filter(|facts| is_outdated && !facts.terminating)
        .map(|facts| facts.uid.clone()))
}

/// Waits until the restarted member serves and refuses clients as the round says. Does nothing in
/// other operations.
pub(super) async fn verify_member(run: &mut Run<'_>, pod: &str) -> Result<(), Halt> {
    if password::is_rotation(run) {
        return password::await_logins(run, &[pod.to_owned()]).await;
    }
    let Some((from, to)) = current_round(run).map(|(from, to)| (from.clone(), to.clone())) else {
        return Ok(());
    };
    let mut earlier_checks = run.progress.steps[run.step_index].checks.clone();
    earlier_checks.retain(|check| check.condition != Condition::AccessVerified);
    loop {
        let snapshot = run.await_snapshot().await?;
        let has_round = state_of(&snapshot).pods.get(pod) == Some(&to);
        let results =
            match snapshot.status.members.iter().find(|member| member.pod == pod && has_round) {
                Some(member) => run.services.verify_access(&run.name, member, &from, &to).await,
                None => vec![(pod.to_owned(), false)],
            };
        let is_met = results.iter().all(|(_, is_met)| *is_met);
        // While some are unmet, only those are listed.
        let listed: Vec<String> = results
            .into_iter()
            .filter(|(_, holds)| *holds == is_met)
            .map(|(expectation, _)| expectation)
            .collect();
        let verified = check(Condition::AccessVerified, is_met, listed.join(", "), run.clock.now());
        run.save_checks([earlier_checks.clone(), vec![verified]].concat()).await?;
        if is_met {
            return Ok(());
        }
        run.check_deadline(Condition::AccessVerified)?;
        run.tick().await?;
    }
}

/// Returns the configurations before and after the round that the current step belongs to.
fn current_round<'a>(run: &'a Run<'_>) -> Option<(&'a Security, &'a Security)> {
    run.progress.steps[..=run.step_index].iter().rev().find_map(|record| round_of(&record.step))
}

fn final_configuration<'a>(run: &'a Run<'_>) -> Option<&'a Security> {
    run.progress.steps.iter().rev().find_map(|record| round_of(&record.step)).map(|(_, to)| to)
}

fn round_of(step: &Step) -> Option<(&Security, &Security)> {
    if let Step::Security(SecurityStep::BeginRound { from, to, .. }) = step {
        Some((from, to))
    } else {
        None
    }
}

fn state_of(snapshot: &Snapshot) -> SecurityState {
    current_state(&snapshot.status, snapshot.observed.startup.security.as_deref())
}

/// Fetches the objects, once this replica's cache has the same configuration, and the controller
/// has seen it.
async fn read_settled(run: &mut Run<'_>) -> Result<(LiveSecurity, SecurityState, Snapshot), Halt> {
    let cluster = run.cluster()?;
    let name = run.name.clone();
    let clock = run.clock;
    loop {
        let snapshot = run.await_snapshot().await?;
        let live = run.with_retry(|| cluster.fetch_security(&name, clock.now())).await?;
        let live = live.ok_or(Halt::Failed(FailureReason::EnsembleGone))?;
        run.ensure_same_ensemble(&live.uid)?;
        let state = state_of(&snapshot);
        if state.is_unreadable {
            return Err(run.conflict());
        }
        let is_observed = live.is_effective || !snapshot.observed.update_strategy.is_on_delete();
        if live.security.as_ref() == Some(&state.template)
            && is_observed
            && run.state.is_listed(&name.cluster)
        {
            return Ok((live, state, snapshot));
        }
        run.check_deadline(Condition::TemplateWritten)?;
        run.tick().await?;
    }
}
