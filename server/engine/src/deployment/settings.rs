//! Waits for deployed settings. A ConfigMap can change them without a new revision, so the step
//! also records a hash of them.

use std::time::Duration;

use menagerie_kubernetes::LiveDeployment;
use menagerie_model::{
    actions::{deployment::DeploymentFact, intent::Intent, settings::SettingChange},
    operations::Condition,
    plan::{GuardFact, deployed_settings::DeployedSettings},
};
use tokio::time::Instant;

use super::{blocked, check_template, recorded};
use crate::{
    conditions::check, halt::Halt, restart, run::Run, scale::stateful_set, snapshot::Snapshot,
};

/// Each poll fetches the StatefulSet and its ConfigMaps.
const POLL_INTERVAL: Duration = Duration::from_secs(2);

/// Pauses if the settings don't arrive in time, and once for each deployment with other changes;
/// continuing accepts those.
pub(crate) async fn await_settings(
    run: &mut Run<'_>,
    before: &DeployedSettings,
    replicas: u16,
) -> Result<(), Halt> {
    let Intent::Configure { changes, .. } = run.plan.intent.clone() else {
        return Err(run.conflict());
    };
    let shown = [Condition::TemplateWritten, Condition::SettingsWritten]
        .map(|condition| recorded(run, condition));
    let (snapshot, live) = await_values(run, &changes).await?;
    if snapshot.status.replicas != replicas {
        return Err(run.conflict());
    }
    let deployed = live.settings();
    if let Some(fact) = before.blockers(&deployed).into_iter().next() {
        return Err(blocked(fact));
    }
    let mut fields = before.unplanned(&deployed, &changes);
    fields.extend(
        check_template(run, &snapshot)
            .await?
            .into_iter()
            .filter(|field| !live.explains(&changes, field)),
    );
    let revision = live.revision().unwrap_or_default();
    let is_accepted =
        fields.is_empty() || shown == [Some(revision.to_owned()), Some(live.digest())];
    // Saved with the step's outcome, so that a deployment doesn't count as shown long before the
    // pause.
    run.progress.steps[run.step_index].checks = vec![
        check(Condition::TemplateWritten, is_accepted, revision, snapshot.at),
        check(Condition::SettingsWritten, true, live.digest(), snapshot.at),
    ];
    if !is_accepted {
        return Err(blocked(GuardFact::Deployment(DeploymentFact::UnplannedChanges { fields })));
    }
    if snapshot.observed.outdated == 0 {
        record_time(run).await?;
    }
    // A pod that was replaced during the wait has a new UID, but the old settings.
    let snapshot = run.await_snapshot().await?;
    restart::target_current_pods(run, &snapshot, |_| true);
    Ok(())
}

/// Fails if other settings have been deployed since some were accepted.
pub(super) async fn ensure_unchanged(run: &mut Run<'_>) -> Result<(), Halt> {
    let Some(accepted) = recorded(run, Condition::SettingsWritten) else { return Ok(()) };
    if fetch(run).await?.is_ok_and(|live| live.digest() == accepted) {
        Ok(())
    } else {
        Err(run.conflict())
    }
}

async fn await_values(
    run: &mut Run<'_>,
    changes: &[SettingChange],
) -> Result<(Snapshot, LiveDeployment), Halt> {
    loop {
        let snapshot = run.await_snapshot().await?;
        let (fact, evidence) = match fetch(run).await? {
            Ok(live) => {
                let settings = live.settings().pending(changes);
                let is_cached = live.revision().is_some()
                    && live.revision() == snapshot.observed.last_known_good.newest.as_deref();
                if settings.is_empty()
                    && is_cached
                    && !snapshot.observed.rolling_out
                    && run.state.is_listed(&run.name.cluster)
                {
                    return Ok((snapshot, live));
                }
                let evidence = settings.join(", ");
                (DeploymentFact::AwaitsSettings { settings }, evidence)
            }
            // The deployer may not have created a new ConfigMap yet.
            Err(fact) => (fact, String::new()),
        };
        run.save_checks(vec![check(Condition::SettingsWritten, false, evidence, snapshot.at)])
            .await?;
        if Instant::now() >= run.deadline {
            return Err(blocked(GuardFact::Deployment(fact)));
        }
        run.sleep(POLL_INTERVAL).await?;
    }
}

/// Lets a finding report the members that wait for a restart. Without a new revision, nothing else
/// would show them.
async fn record_time(run: &mut Run<'_>) -> Result<(), Halt> {
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    let set = stateful_set(run);
    let now = run.clock.now();
    run.with_retry(|| cluster.record_settings_deployed(&namespace, &set, now)).await
}

async fn fetch(run: &mut Run<'_>) -> Result<Result<LiveDeployment, DeploymentFact>, Halt> {
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    let set = stateful_set(run);
    run.with_retry(|| Box::pin(cluster.fetch_deployment(&namespace, &set))).await
}
