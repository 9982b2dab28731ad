//! Declared backup modes.

use menagerie_model::{access::Scope, backups::mode};
use menagerie_wire::{BackupMode, declared::Backups};

use super::{
    entry::{Context, Difference, EntryError, Outcome, Result},
    none_if,
};
use crate::run::ensemble_path;

pub async fn plan(cx: &Context<'_>, backups: &Backups) -> Result<Vec<Difference>> {
    let wanted = backups.mode.as_str();
    if mode::BackupMode::parse_own(wanted).is_err() {
        return Err(EntryError::new(
            "mode",
            format!("`{wanted}` is not scheduled, continuous or inherited"),
        ));
    }
    let path = path(backups)?;
    let Some(current) = none_if("no_ensemble", cx.client.get::<BackupMode>(&path, &[]).await)?
    else {
        cx.require_declared(&backups.ensemble)?;
        return Ok(vec![Difference::field("mode", "", wanted)]);
    };
    if current.mode == wanted {
        return Ok(Vec::new());
    }
    let planned: BackupMode =
        cx.client.put(&path, &[("dryRun", "true")], &to_body(backups)).await?;
    let explanation = planned.status.map(|status| Difference::note(status.explanation));
    Ok([Difference::field("mode", current.mode, wanted)].into_iter().chain(explanation).collect())
}

/// Sets the mode, or defers it if its ensemble is yet to be created.
pub async fn apply(cx: &Context<'_>, backups: &Backups) -> Result<Outcome> {
    let saved = cx
        .client
        .put::<BackupMode>(&path(backups)?, &[("reason", cx.reason)], &to_body(backups))
        .await;
    Ok(if none_if("no_ensemble", saved)?.is_some() { Outcome::Applied } else { Outcome::Deferred })
}

/// Returns whether the files turn on this ensemble's backups, by its own entry or by a policy.
pub fn are_turned_on(cx: &Context<'_>, ensemble: &str) -> bool {
    let has_own_mode = cx
        .files
        .iter()
        .flat_map(|file| &file.content.backups)
        .any(|entry| entry.ensemble == ensemble && entry.mode != mode::BackupMode::INHERITED);
    let has_policy = cx
        .files
        .iter()
        .flat_map(|file| &file.content.policies)
        .any(|policy| !policy.backups.is_empty() && covers(&policy.scope, ensemble));
    has_own_mode || has_policy
}

fn covers(scope: &str, ensemble: &str) -> bool {
    match (scope.parse::<Scope>(), ensemble.parse()) {
        (Ok(scope), Ok(ensemble)) => scope.contains(&ensemble),
        _ => false,
    }
}

fn path(backups: &Backups) -> Result<Vec<&str>> {
    ensemble_path(&backups.ensemble, &["backup-mode"])
        .map_err(|failure| EntryError { field: "ensemble".into(), failure })
}

fn to_body(backups: &Backups) -> BackupMode {
    BackupMode { mode: backups.mode.clone(), status: None }
}
