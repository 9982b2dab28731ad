//! Waits for a template that Helm or GitOps writes. Members restart only with the revision that
//! this step has accepted.

mod settings;

use std::collections::BTreeSet;

use menagerie_model::{
    actions::{deployment::DeploymentFact, intent::Intent},
    operations::{Condition, FailureReason},
    plan::{Guard, GuardFact},
};
use menagerie_planner::{preflight, upgrade::deployed};
use tokio::time::Instant;

use super::{conditions::check, halt::Halt, run::Run, snapshot::Snapshot};

pub(super) use settings::await_settings;

/// Pauses if the version doesn't arrive in time. Also pauses once for each revision that has other
/// changes; continuing accepts them.
pub(super) async fn await_deployment(
    run: &mut Run<'_>,
    version: &str,
    replicas: u16,
) -> Result<(), Halt> {
    let shown = recorded(run, Condition::TemplateWritten);
    let snapshot = await_version(run, version).await?;
    if snapshot.status.replicas != replicas {
        return Err(run.conflict());
    }
    let fields = check_template(run, &snapshot).await?;
    let revision = snapshot.observed.last_known_good.newest.clone().unwrap_or_default();
    let is_accepted = fields.is_empty() || shown.as_ref() == Some(&revision);
    // Saved with the step's outcome, so that a revision doesn't count as shown long before the
    // pause.
    run.progress.steps[run.step_index].checks =
        vec![check(Condition::TemplateWritten, is_accepted, revision, snapshot.at)];
    if is_accepted {
        Ok(())
    } else {
        Err(blocked(GuardFact::Deployment(DeploymentFact::UnplannedChanges { fields })))
    }
}

/// Fails if another template, another size or other settings have been deployed since the wait
/// ended.
pub(super) async fn ensure_unchanged(run: &mut Run<'_>) -> Result<(), Halt> {
    let Some(accepted) = recorded(run, Condition::TemplateWritten) else { return Ok(()) };
    settings::ensure_unchanged(run).await?;
    let observed = run.await_snapshot().await?.observed;
    let is_resized = run.plan.steps.iter().any(|planned| {
        planned.step.deployed_replicas().is_some_and(|replicas| replicas != observed.replicas)
    });
    if is_resized || observed.last_known_good.newest != Some(accepted) {
        Err(run.conflict())
    } else {
        Ok(())
    }
}

/// Pauses if an object that the accepted template needs has been pruned since.
pub(super) async fn ensure_startable(run: &mut Run<'_>) -> Result<(), Halt> {
    if run.plan.awaits_deployment() {
        let snapshot = run.await_snapshot().await?;
        check_template(run, &snapshot).await?;
    }
    Ok(())
}

/// Fails unless the template and all pods still have the change. The deployer may have rolled back
/// after the last restart.
pub(super) async fn ensure_complete(run: &mut Run<'_>) -> Result<(), Halt> {
    if !run.plan.awaits_deployment() {
        return Ok(());
    }
    settings::ensure_unchanged(run).await?;
    let snapshot = run.await_snapshot().await?;
    let is_complete = match &run.plan.intent {
        Intent::Upgrade { version, .. } => deployed::is_complete(&snapshot.status, version),
        _ => snapshot.observed.outdated == 0,
    };
    if is_complete { Ok(()) } else { Err(run.conflict()) }
}

async fn await_version(run: &mut Run<'_>, version: &str) -> Result<Snapshot, Halt> {
    loop {
        let snapshot = run.await_snapshot().await?;
        let image = snapshot.observed.image.as_deref();
        if deployed::has_version(image, version)
            && !snapshot.observed.rolling_out
            && run.state.is_listed(&run.name.cluster)
        {
            return Ok(snapshot);
        }
        run.save_checks(vec![check(
            Condition::ImageWritten,
            false,
            image.unwrap_or_default(),
            snapshot.at,
        )])
        .await?;
        if Instant::now() >= run.deadline {
            let image = deployed::image_for(&snapshot.status, version)
                .unwrap_or_else(|| version.to_owned());
            return Err(blocked(GuardFact::Deployment(DeploymentFact::AwaitsImage { image })));
        }
        run.tick().await?;
    }
}

/// Returns the unplanned fields. Pauses for what no confirmation makes safe, such as other volumes
/// or a missing Secret.
async fn check_template(run: &Run<'_>, snapshot: &Snapshot) -> Result<Vec<String>, Halt> {
    let pods: Vec<String> =
        snapshot.status.members.iter().map(|member| member.pod.clone()).collect();
    let found = run.services.run_preflight(&snapshot.observed, &Intent::RESTART, &pods).await;
    let mut found = found
        .filter(|found| found.pods.len() == pods.len())
        .ok_or(blocked(GuardFact::StateUnknown))?;
    let mut fields = BTreeSet::new();
    for pod in &mut found.pods {
        // Each restart checks these for its own pod.
        pod.waits_for = None;
        pod.fit = None;
        if let Some(change) = &mut pod.change {
            // The revisions couldn't be read, so the volumes may differ too.
            if change.lines.is_empty() {
                return Err(blocked(GuardFact::StateUnknown));
            }
            fields.extend(deployed::unplanned_fields(change));
            // Only an upgrade has checked the version, and met the policies for it.
            if matches!(run.plan.intent, Intent::Upgrade { .. }) {
                change.image = None;
            }
        }
    }
    Guard::first_blocker(preflight::guards(&found))
        .map_or_else(|| Ok(Vec::from_iter(fields)), |fact| Err(blocked(fact)))
}

/// Returns what the wait for the deployment has last accepted or shown.
fn recorded(run: &Run<'_>, condition: Condition) -> Option<String> {
    let record =
        run.progress.steps.iter().find(|record| record.step.deployed_replicas().is_some())?;
    record
        .checks
        .iter()
        .find(|check| check.condition == condition)
        .map(|check| check.evidence.clone())
}

const fn blocked(fact: GuardFact) -> Halt {
    Halt::Blocked(FailureReason::GuardFailed { fact })
}
