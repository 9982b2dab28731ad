//! Replaces the SASL password of an OpenSaola ensemble. Only the members that don't accept it
//! afterwards are restarted.

use std::time::Duration;

use menagerie_kubernetes::{LiveLogin, WriteError};
use menagerie_model::{
    actions::{
        intent::Intent,
        security::{self, SecurityStep},
    },
    operations::Condition,
    plan::{GuardFact, Step},
};
use menagerie_planner::security::platform;

use super::{
    conditions::{self, check},
    guard::{self, Target},
    halt::Halt,
    restart,
    run::Run,
};

/// Members log each refused login.
const LOGIN_INTERVAL: Duration = Duration::from_secs(2);

pub(super) fn is_rotation(run: &Run<'_>) -> bool {
    run.plan.steps.iter().any(|planned| planned.step == Step::Security(SecurityStep::EndRotation))
}

pub(super) async fn write(run: &mut Run<'_>, restores: bool) -> Result<(), Halt> {
    write_password(run, restores).await?;
    await_operator(run).await?;
    let login = fetch_written_login(run).await?;
    let snapshot = run.await_snapshot().await?;
    let accepting = run.services.pods_accepting(&run.name, &login.user, &login.password).await;
    restart::target_current_pods(run, &snapshot, |pod| accepting.iter().all(|other| other != pod));
    Ok(())
}

/// Deletes the previous password, once every member accepts the declared one.
pub(super) async fn end(run: &mut Run<'_>) -> Result<(), Halt> {
    let pods: Vec<String> = run
        .await_snapshot()
        .await?
        .status
        .members
        .iter()
        .map(|member| member.pod.clone())
        .collect();
    await_logins(run, &pods).await?;
    let cluster = run.cluster()?;
    let login = fetch_written_login(run).await?;
    run.with_retry(|| cluster.end_rotation(&login)).await
}

/// Waits until these members accept the declared password.
pub(super) async fn await_logins(run: &mut Run<'_>, pods: &[String]) -> Result<(), Halt> {
    let login = fetch_written_login(run).await?;
    let mut earlier_checks = run.progress.steps[run.step_index].checks.clone();
    earlier_checks.retain(|check| check.condition != Condition::AccessVerified);
    loop {
        let at = run.await_snapshot().await?.at;
        let accepting = run.services.pods_accepting(&run.name, &login.user, &login.password).await;
        let is_met = pods.iter().all(|pod| accepting.contains(pod));
        run.save_checks(
            [
                earlier_checks.clone(),
                vec![check(Condition::AccessVerified, is_met, &login.user, at)],
            ]
            .concat(),
        )
        .await?;
        if is_met {
            return Ok(());
        }
        run.check_deadline(Condition::AccessVerified)?;
        run.sleep(LOGIN_INTERVAL).await?;
    }
}

async fn write_password(run: &mut Run<'_>, restores: bool) -> Result<(), Halt> {
    let cluster = run.cluster()?;
    let is_new = run.plan.intent == Intent::Security(security::rotation().into());
    loop {
        let login = fetch_login(run).await?;
        let rotation = run.with_retry(|| cluster.fetch_rotation(&login)).await?;
        let result = match rotation.map(|rotation| rotation.into_target(restores)) {
            Some(password) if login.has_password(&password) => return Ok(()),
            Some(password) => {
                let target = if is_new { Target::NoMember } else { Target::First };
                guard::await_pass(run, target).await?;
                // The status of the `Middleware` may have changed during that wait.
                let latest = fetch_login(run).await?;
                if !latest.has_password(&login.password) {
                    return Err(Halt::conflict(login.title()));
                }
                cluster.write_password(&latest, &password, false).await
            }
            None if is_new => cluster.begin_rotation(&login).await,
            None => return Err(Halt::conflict(login.title())),
        };
        match result {
            Ok(()) | Err(WriteError::Conflict { .. }) => run.tick().await?,
            Err(error) => run.wait_to_retry(error).await?,
        }
        run.check_deadline(Condition::SettingsWritten)?;
    }
}

/// Waits until OpenSaola has passed the password on, and no rollout has run for as long as the
/// operator may need to begin one.
async fn await_operator(run: &mut Run<'_>) -> Result<(), Halt> {
    // A rollout would wait for that voter, which only a later step replaces.
    let has_down_voter = run
        .plan
        .guards
        .iter()
        .any(|guard| matches!(guard.fact, GuardFact::VoterRestartsFirst { .. }));
    let members = run.plan.now.voters.len() as u32;
    run.renew_deadline();
    run.deadline += Duration::from_secs(run.config.step_timeout_s.into()) * members;
    run.wait_until(platform::OPERATOR_S, |snapshot| {
        let is_passed_on = snapshot.status.chain.iter().all(|layer| !layer.behind);
        let is_settled = has_down_voter || !snapshot.observed.rolling_out;
        let updated = format!("{} of {members}", snapshot.observed.updated_replicas);
        let caught_up =
            check(Condition::OwnerCaughtUp, is_passed_on && is_settled, updated, snapshot.at);
        [caught_up]
            .into_iter()
            .chain((!has_down_voter).then(|| conditions::synced(snapshot)))
            .collect()
    })
    .await
}

/// Fails unless the `Middleware` still has the password that the operation wrote. A GitOps tool may
/// have reverted it.
async fn fetch_written_login(run: &mut Run<'_>) -> Result<LiveLogin, Halt> {
    let cluster = run.cluster()?;
    let login = fetch_login(run).await?;
    let restores = run.plan.steps.iter().any(|planned| {
        planned.step == Step::Security(SecurityStep::WritePassword { restores: true })
    });
    let is_written = match run.with_retry(|| cluster.fetch_rotation(&login)).await? {
        Some(rotation) => login.has_password(&rotation.into_target(restores)),
        // An earlier engine may have deleted the Secret.
        None => {
            run.progress.steps[run.step_index].step == Step::Security(SecurityStep::EndRotation)
        }
    };
    if is_written { Ok(login) } else { Err(Halt::conflict(login.title())) }
}

async fn fetch_login(run: &mut Run<'_>) -> Result<LiveLogin, Halt> {
    run.await_snapshot().await?;
    let cluster = run.cluster()?;
    let services = run.services;
    let name = run.name.clone();
    run.with_retry(|| services.platform_login(&cluster, &name)).await
}
