//! The forms and the planning inputs of a restore and of a recovery.

use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::{
    EnsembleName, Timestamp, Zxid,
    access::Scope,
    actions::{
        ActionKind,
        intent::Intent,
        settings::{SettingValues, SettingsObject},
    },
    error::AppError,
};
use menagerie_planner::restore::{self, RestoreInputs};
use menagerie_view::{
    actions::restore::{RestorePage, RestorePointForm},
    backups::page::ExactBackups,
};

use super::inputs::ignore_refusal;
use crate::{
    actions::ActionService,
    boxed,
    input::time::{bad_parameter, parse_time},
};

const ACTION: ActionKind = ActionKind::Restore;

impl ActionService {
    /// Loads the form with the times that can be restored. For a review, adds its error or its
    /// plan.
    #[boxed]
    pub async fn get_restore(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        form: RestorePointForm,
    ) -> Result<RestorePage> {
        cx.authorize(ACTION.descriptor().verb, name)?;
        let (status, observed) = self.lookup.ensemble_state(name)?;
        let missing = self.missing_permissions(name, ACTION, status.driver);
        let running = self.lookup.running_operation(name);
        let blocker = restore::blocker(
            &self.plan_context(&status, &observed, running.as_ref(), &missing),
            self.backups.is_enabled(),
        );
        let mut error = None;
        let mut plan = None;
        if form.review {
            match self.plan_input(cx, name, form.clone()).await {
                Ok(planned) => plan = Some(planned),
                Err(failure)
                    if matches!(
                        failure.kind,
                        AppError::BadParameter { .. } | AppError::BackupBlocked { .. }
                    ) =>
                {
                    error = Some(failure.kind)
                }
                Err(failure) => return Err(failure),
            }
        }
        let ExactBackups { backups, ranges, .. } = match parse_source(name, &form.source) {
            Ok(source) if plan.is_none() => self.backups.get_exact_backups(cx, &source).await?,
            _ => ExactBackups::default(),
        };
        let backups =
            backups.iter().filter(|backup| backup.is_done()).map(|backup| backup.at).collect();
        let blocked_by = if plan.is_none() { blocker } else { None };
        Ok(RestorePage {
            name: name.clone(),
            form,
            backups,
            ranges,
            error,
            blocked_by,
            plan,
            now: self.clock.now(),
        })
    }

    pub(super) async fn restore_inputs(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        intent: &Intent,
    ) -> Result<RestoreInputs> {
        let (status, observed) = self.lookup.ensemble_state(name)?;
        let mut inputs = RestoreInputs::default();
        if !status.is_native() || !self.backups.is_enabled() {
            return Ok(inputs);
        }
        if let Intent::Restore { source, at, zxid } = intent {
            inputs.settings = self.own_settings(name).await?;
            let (backup, log_warnings) =
                self.backups.restore_source(cx, name, source, *at, *zxid, &inputs.settings).await?;
            inputs.backup = Some(backup);
            inputs.log_warnings = log_warnings;
        } else if restore::has_lost_quorum(&self.plan_context(&status, &observed, None, &[])) {
            (inputs.backup, inputs.volumes) = self.backups.recovery_sources(name).await?;
        }
        for member in &status.members {
            inputs.resources.push((member.myid, self.member_resources(name, member.myid).await?));
        }
        Ok(inputs)
    }

    /// Reads the settings that the members of one of Menagerie's own ensembles start with.
    #[boxed]
    pub async fn own_settings(&self, name: &EnsembleName) -> Result<SettingValues> {
        let Some(object) = SettingsObject::for_ensemble(
            &*self.lookup.status_of(name)?,
            &self.state.stateful_set(name),
        ) else {
            return Ok(SettingValues::new());
        };
        let settings =
            self.lookup.cluster(&name.cluster)?.rendered_settings(&name.namespace, &object).await;
        Ok(ignore_refusal(name, settings)?.flatten().unwrap_or_default())
    }

    pub(crate) async fn restore_intent(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        form: &RestorePointForm,
    ) -> Result<Intent> {
        let source = parse_source(name, &form.source)?;
        if let Some(zxid) = Zxid::parse_hex(&form.time.to_ascii_lowercase()) {
            let backup = parse_time("backup", &form.backup)?.map(Timestamp::from);
            let at = self.backups.find_backup_before(cx, &source, zxid, backup).await?;
            return Ok(Intent::Restore { source, at, zxid: Some(zxid) });
        }
        let missing =
            || bad_parameter("time", "Give a backup's time, one that the logs cover, or a zxid.");
        Ok(Intent::Restore {
            source,
            at: parse_time("time", &form.time)?.ok_or_else(missing)?.into(),
            zxid: None,
        })
    }
}

fn parse_source(name: &EnsembleName, source: &str) -> Result<EnsembleName> {
    match source.trim() {
        "" => Ok(name.clone()),
        source => match source.parse() {
            Ok(Scope::Ensemble(source)) => Ok(source),
            _ => Err(bad_parameter("source", "Expected cluster/namespace/name.")),
        },
    }
}
