//! Changes settings.
//!
//! They are written once, and only over the values that the plan saw. The step then waits for the ConfigMap that members read, which an
//! operator updates itself. Restarting the members is a separate step.

use menagerie_kubernetes::{SeenSettings, WriteError};
use menagerie_model::{
    Timestamp,
    action::setting::{SettingChange, SettingsHome, SettingsObject, Values},
    ensemble::owner_trouble::{OwnerTrouble, UnheededChange},
    operation::{Check, Condition, Trouble},
    plan::Intent,
};

use super::{
    conditions::check,
    guard::{self, Target},
    halt::Halt,
    run::Run,
    scale::stateful_set,
    served,
    wait::{idle_owner, owner_acts},
};

/// The limit on write attempts. Operators write back defaults and status, which causes conflicts that are unrelated to these settings.
const TRIES: usize = 8;

/// Writes the planned settings, and waits until they are in the ConfigMap that members read.
pub(super) async fn write(run: &mut Run<'_>, object: &SettingsObject) -> Result<(), Halt> {
    let changes = match &run.plan.intent {
        Intent::Configure { changes, .. } => changes.clone(),
        _ => Vec::new(),
    };
    write_these(run, object, &changes).await?;
    note(run, object).await
}

/// Writes these changes and waits for the ConfigMap, without recording the time of the write.
pub(super) async fn write_these(run: &mut Run<'_>, object: &SettingsObject, changes: &[SettingChange]) -> Result<(), Halt> {
    tell(run, object, changes).await?;
    loop {
        let values = to_read(run, object).await?;
        let met = values.as_ref().is_some_and(|values| changes.iter().all(|change| change.is_in(values, object.home)));
        let evidence = values.map(|values| figures(changes, &values)).unwrap_or_default();
        let written = check(Condition::SettingsWritten, met, evidence, run.services.clock.now());
        let idle = if met { None } else { idle(run, object, &written).await? };
        let acts = idle.as_ref().map(|(trouble, since)| owner_acts(trouble, *since, run.services.clock.now()));
        run.keep([written].into_iter().chain(acts).collect()).await?;
        if met {
            return Ok(());
        }
        run.in_time_or_idle(Condition::SettingsWritten, idle)?;
        run.pause().await?;
    }
}

/// Returns the problem of an operator that hasn't propagated the settings for a minute. No watched object shows this, because only the
/// operator deals with the ConfigMap.
async fn idle(run: &mut Run<'_>, object: &SettingsObject, written: &Check) -> Result<Option<(OwnerTrouble, Timestamp)>, Halt> {
    let Some(look) = run.look().await?.filter(|_| object.home != SettingsHome::ConfigMap) else { return Ok(None) };
    let writer = look.status.chain.iter().rev().find(|layer| layer.kind == SettingsHome::Pravega.kind());
    let named = writer.map(|writer| {
        let change = UnheededChange::Settings { config_map: object.config_map.clone() };
        OwnerTrouble::NobodyActs { object: format!("{} {}", writer.kind, writer.name), change }
    });
    let since = run.said_since(written);
    Ok(idle_owner(&look).or(named.filter(|trouble| since.seconds_until(look.at) >= trouble.patience_s()).map(|trouble| (trouble, since))))
}

/// Rechecks the guards and writes the changes, unless they are already applied.
async fn tell(run: &mut Run<'_>, object: &SettingsObject, changes: &[SettingChange]) -> Result<(), Halt> {
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    let conflict = || Halt::Failed(Trouble::Conflict { object: object.title() });
    let mut guarded = false;
    for _ in 0..TRIES {
        let seen = read(run, object).await?;
        if changes.iter().all(|change| change.is_in(&seen.values, object.home)) {
            return Ok(());
        }
        // Don't overwrite a concurrent change: the user who confirmed the plan hasn't seen it.
        if changes.iter().any(|change| !change.is_in(&seen.values, object.home) && !change.is_untouched(&seen.values)) {
            return Err(conflict());
        }
        if !guarded {
            ready(run, changes).await?;
            guarded = true;
            continue;
        }
        match cluster.write_settings(&namespace, object, &seen, changes, false).await {
            Ok(()) => return Ok(()),
            // Read the object again: the conflict matters only if these settings changed.
            Err(WriteError::Conflict { .. }) => run.pause().await?,
            Err(error) => run.later(error).await?,
        }
    }
    Err(conflict())
}

/// Records the time of the write, so that any replica can tell, however much later, that members started before it have the old values.
async fn note(run: &mut Run<'_>, object: &SettingsObject) -> Result<(), Halt> {
    let (cluster, namespace) = (run.cluster()?, run.name.namespace.clone());
    let (set, clock) = (stateful_set(run), run.services.clock);
    run.answered(|| cluster.note_settings(&namespace, object, &set, clock.now())).await
}

/// Rechecks the guards and records the current values. A rollback touches no serving member, so it only needs the plan to still be allowed.
async fn ready(run: &mut Run<'_>, changes: &[SettingChange]) -> Result<(), Halt> {
    if matches!(run.plan.intent, Intent::Repair) {
        return guard::allows(run).await;
    }
    guard::pass(run, Target::First).await?;
    served::note_settings(run, changes).await
}

async fn read(run: &mut Run<'_>, object: &SettingsObject) -> Result<SeenSettings, Halt> {
    let (cluster, namespace) = (run.cluster()?, run.name.namespace.clone());
    let seen = run.answered(|| cluster.settings(&namespace, object)).await?;
    // An object recreated under the same name belongs to a different ensemble.
    let same = seen.filter(|seen| object.home == SettingsHome::ConfigMap || seen.uid == run.plan.uid);
    same.ok_or(Halt::Failed(Trouble::EnsembleGone))
}

async fn to_read(run: &mut Run<'_>, object: &SettingsObject) -> Result<Option<Values>, Halt> {
    let (cluster, namespace) = (run.cluster()?, run.name.namespace.clone());
    run.answered(|| cluster.settings_to_read(&namespace, object)).await
}

/// Formats the changed settings as members read them.
fn figures(changes: &[SettingChange], values: &Values) -> String {
    let line = |change: &SettingChange| {
        let value = values.get(&change.key).map_or("–", String::as_str);
        format!("{}={value}", change.key.key())
    };
    changes.iter().map(line).collect::<Vec<_>>().join(", ")
}
