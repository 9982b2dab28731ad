//! Restoring a backup: only into an empty ensemble, so that it costs nobody's data and can be rehearsed any day.

mod passes;

use std::sync::Arc;

use app::model::{
    EnsembleName, Verb,
    access::{Rights, Scope},
    audit::AuditAction,
    backup::{BackupObstacle, BackupState, Restore, RestoreForm, RestoreGaps},
};
use serde_json::json;

use super::{blocked, state_after};
use crate::{
    context::OpContext,
    error::Result,
    service::{Services, operation::checked, znode::substitute_acl},
    store::{AuditIntent, AuditOutcome},
};

/// An empty ensemble counts ZooKeeper's own znodes, and those of its operator.
const OF_AN_EMPTY_ONE: u64 = 7;

impl Services {
    /// The newest restores of an ensemble's backups, as far as their ensembles may be seen.
    pub async fn list_restores(&self, cx: &OpContext, name: &EnsembleName) -> Result<Vec<Restore>> {
        cx.authorize(Verb::View, name)?;
        let rights = cx.rights();
        let since = self.visible_since(&rights, name);
        let is_visible = |restore: &Restore| rights.may(Verb::View, &restore.into) && restore.backup_at >= since;
        Ok(self.store.restores(name).await?.into_iter().filter(is_visible).collect())
    }

    /// Begins a restore. One that failed is gone on with by asking for it again.
    pub async fn restore_backup(self: &Arc<Self>, cx: &OpContext, name: &EnsembleName, form: &RestoreForm) -> Result<Restore> {
        cx.authorize(Verb::Admin, name)?;
        let backup = self.find_backup(cx, name, &form.at).await?;
        let backup_at = backup.at;
        let Ok(Scope::Ensemble(into)) = form.into.trim().parse() else { return Err(blocked(BackupObstacle::NoTarget)) };
        cx.authorize(Verb::Admin, &into)?;
        let reason = checked(&form.reason)?;
        let substitute = substitute_acl(&form.acl)?;
        if backup.hidden_digests > 0 && substitute.is_empty() {
            return Err(blocked(BackupObstacle::NeedsAcl));
        }
        let is_empty = self.is_empty(cx, &into).await.map_err(|error| blocked(BackupObstacle::NoTarget).because(error))?;
        match self.store.restores(name).await?.into_iter().find(|earlier| earlier.into == into) {
            Some(earlier) if earlier.state == BackupState::Running => return Err(blocked(BackupObstacle::Running)),
            Some(earlier) if is_unfinished(&earlier) && earlier.backup_at == backup_at => {}
            _ if !is_empty => return Err(blocked(BackupObstacle::NotEmpty)),
            _ => {}
        }
        let (at, about) = (self.clock.now(), json!({ "of": name.to_string(), "backup": backup_at.rfc3339() }));
        let intent = AuditIntent::new(cx, AuditAction::RestoreBackup, at).on(&into).because(reason).changing(None, Some(about));
        let number = self.store.begin_audit(&intent).await?;
        let begun = Restore {
            number,
            backup_at,
            into,
            actor: cx.actor.clone(),
            at,
            state: BackupState::Running,
            written: 0,
            same: 0,
            different: 0,
            gaps: RestoreGaps { denied: backup.denied, ..RestoreGaps::default() },
            has_ledgers: false,
        };
        self.store.note_restore(name, &begun).await?;
        let (services, actor, name, reason, mut restore) = (self.clone(), cx.clone(), name.clone(), reason.to_owned(), begun.clone());
        let act = async move {
            let ended = passes::run(&services, &actor, &name, &reason, &substitute, &mut restore).await;
            services.store.note_restore(&name, &Restore { state: state_after(&ended), at: services.clock.now(), ..restore }).await?;
            ended
        };
        self.carry_out(cx, number, act, |(), now| AuditOutcome::done(now));
        Ok(begun)
    }

    /// Ensembles to offer: those that look empty, and those where a restore broke off.
    pub(super) fn restore_targets(&self, rights: &Rights, restores: &[Restore]) -> Vec<String> {
        let broke_off = |name: &EnsembleName| restores.iter().find(|restore| restore.into == *name).is_some_and(is_unfinished);
        let mut all = self.present.board.statuses();
        all.retain(|status| status.znodes.is_some_and(|znodes| znodes <= OF_AN_EMPTY_ONE) || broke_off(&status.name));
        all.retain(|status| rights.may(Verb::Admin, &status.name));
        let mut names: Vec<String> = all.iter().map(|status| status.name.to_string()).collect();
        names.sort();
        names
    }
}

fn is_unfinished(restore: &Restore) -> bool {
    restore.state.why().is_some()
}
