//! Changes settings.
//!
//! They are written once, and only over the values that the plan saw. The step then waits for the
//! ConfigMap that members read, which an operator updates itself. Restarting the members is a
//! separate step.
//!
//! # Invariants
//!
//! - Members are never restarted for settings that they can't read yet.

pub(super) mod trial;

use menagerie_kubernetes::{Cluster, LiveSettings, WriteError, metrics_switch};
use menagerie_model::{
    Timestamp,
    actions::{
        intent::Intent,
        settings::{SettingChange, SettingValues, SettingsObject, SettingsSource},
    },
    ensemble::operator_problem::{OperatorProblem, UnappliedChange},
    operations::{Check, Condition, FailureReason},
    plan::Step,
};

use super::{
    conditions::check,
    guard,
    halt::Halt,
    last_known_good,
    run::Run,
    scale::stateful_set,
    wait::{idle_owner, idle_owner_check},
    write::{Found, Write},
};

/// Writes the planned settings, and waits until they are in the ConfigMap that members read.
pub(super) async fn write(run: &mut Run<'_>, object: &SettingsObject) -> Result<(), Halt> {
    let changes = run.plan.intent.setting_changes().to_vec();
    write_changes(run, object, &changes).await?;
    require_restart(run, object).await
}

/// Marks all running members as having other settings than the declared ones.
pub(super) async fn require_restart(
    run: &mut Run<'_>,
    object: &SettingsObject,
) -> Result<(), Halt> {
    record_write_time(run, object, run.clock.now()).await
}

/// Writes these changes and waits for the ConfigMap, without recording the time of the write.
pub(super) async fn write_changes(
    run: &mut Run<'_>,
    object: &SettingsObject,
    changes: &[SettingChange],
) -> Result<(), Halt> {
    run.apply(&mut ChangeSettings { object, changes }).await?;
    if let Some(is_on) = metrics_switch(changes) {
        let cluster = run.cluster()?;
        let name = run.name.clone();
        let now = run.clock.now();
        run.with_retry(|| cluster.expose_metrics(&name, is_on, now, false)).await?;
    }
    loop {
        let values = read_effective(run, object).await?;
        let met = values.as_ref().is_some_and(|values| {
            changes.iter().all(|change| change.is_applied(values, object.source))
        });
        let evidence = values.map(|values| format_evidence(changes, &values)).unwrap_or_default();
        let written = check(Condition::SettingsWritten, met, evidence, run.clock.now());
        let idle = if met { None } else { find_idle_owner(run, object, &written).await? };
        let owner_check = idle
            .as_ref()
            .map(|(problem, since)| idle_owner_check(problem, *since, run.clock.now()));
        run.save_checks([written].into_iter().chain(owner_check).collect()).await?;
        if met {
            return Ok(());
        }
        run.check_deadline_with_owner(Condition::SettingsWritten, idle)?;
        run.tick().await?;
    }
}

/// Returns the problem of an operator that hasn't propagated the settings for a minute. No watched
/// object shows this, because only the operator deals with the ConfigMap.
async fn find_idle_owner(
    run: &mut Run<'_>,
    object: &SettingsObject,
    written: &Check,
) -> Result<Option<(OperatorProblem, Timestamp)>, Halt> {
    let Some(snapshot) = run.snapshot().await? else { return Ok(None) };
    if object.source == SettingsSource::ConfigMap {
        return Ok(None);
    }
    let writer = snapshot
        .status
        .chain
        .iter()
        .rev()
        .find(|layer| layer.kind == SettingsSource::Pravega.kind());
    let suspected = writer.map(|writer| {
        let change = UnappliedChange::Settings { config_map: object.config_map.clone() };
        OperatorProblem::NotReconciled {
            object: format!("{} {}", writer.kind, writer.name),
            change,
        }
    });
    let since = run.unchanged_since(written);
    Ok(idle_owner(&snapshot).or(suspected
        .filter(|problem| since.seconds_until(snapshot.at) >= problem.grace_period_s())
        .map(|problem| (problem, since))))
}

struct ChangeSettings<'a> {
    object: &'a SettingsObject,
    changes: &'a [SettingChange],
}

impl Write for ChangeSettings<'_> {
    type Current = LiveSettings;

    fn object(&self) -> String {
        self.object.title()
    }

    async fn read(&mut self, run: &mut Run<'_>) -> Result<Found<LiveSettings>, Halt> {
        let current = read(run, self.object).await?;
        if current.has_applied(self.changes, self.object.source) {
            return Ok(Found::Applied);
        }
        ensure_untouched(&current, self.object, self.changes)?;
        Ok(Found::Pending(current))
    }

    async fn guard(&self, run: &mut Run<'_>) -> Result<(), Halt> {
        prepare_write(run, self.changes).await
    }

    async fn patch(
        &self,
        cluster: &Cluster,
        namespace: &str,
        current: LiveSettings,
    ) -> Result<(), WriteError> {
        cluster.write_settings(namespace, self.object, &current, self.changes, false).await
    }
}

/// Fails on a concurrent change, which must not be overwritten: the user who confirmed the plan
/// hasn't seen it.
fn ensure_untouched(
    current: &LiveSettings,
    object: &SettingsObject,
    changes: &[SettingChange],
) -> Result<(), Halt> {
    let is_as_planned = |change: &SettingChange| {
        change.is_applied(&current.values, object.source) || change.is_untouched(&current.values)
    };
    if changes.iter().all(is_as_planned) { Ok(()) } else { Err(Halt::conflict(object.title())) }
}

/// Records the time of the write, so that any replica can tell, however much later, that members
/// started before it have the old values.
async fn record_write_time(
    run: &mut Run<'_>,
    object: &SettingsObject,
    at: Timestamp,
) -> Result<(), Halt> {
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    let set = stateful_set(run);
    run.with_retry(|| cluster.record_settings_written(&namespace, object, &set, at)).await
}

/// Rechecks the guards and records the current values. A rollback touches no serving member, so it
/// only needs the plan to still be allowed.
async fn prepare_write(run: &mut Run<'_>, changes: &[SettingChange]) -> Result<(), Halt> {
    if matches!(run.plan.intent, Intent::Repair | Intent::Start) {
        return guard::ensure_allowed(run).await;
    }
    // A trial rechecks the guards before it deletes its pod, and may have brought the quorum back
    // since.
    if !matches!(run.progress.steps[run.step_index].step, Step::TrySettings { .. }) {
        guard::recheck(run).await?;
    }
    last_known_good::record_settings(run, changes).await
}

async fn read(run: &mut Run<'_>, object: &SettingsObject) -> Result<LiveSettings, Halt> {
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    let current = run.with_retry(|| cluster.settings(&namespace, object)).await?;
    // An object recreated under the same name belongs to a different ensemble.
    let matching = current.filter(|current| {
        object.source == SettingsSource::ConfigMap || current.uid == run.plan.uid
    });
    matching.ok_or(Halt::Failed(FailureReason::EnsembleGone))
}

async fn read_effective(
    run: &mut Run<'_>,
    object: &SettingsObject,
) -> Result<Option<SettingValues>, Halt> {
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    run.with_retry(|| cluster.rendered_settings(&namespace, object)).await
}

/// Formats the changed settings as members read them.
fn format_evidence(changes: &[SettingChange], values: &SettingValues) -> String {
    let line = |change: &SettingChange| {
        let value = values.get(&change.key).map_or("–", String::as_str);
        format!("{}={value}", change.key.key())
    };
    changes.iter().map(line).collect::<Vec<_>>().join(", ")
}
