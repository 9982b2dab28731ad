//! Reads an ensemble's settings, pod template, volumes and security for one page.

use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::{
    EnsembleName, EnsembleStatus, Verb, ensemble::diagnostics::REPORTED_SETTINGS, error::AppError,
};
use menagerie_planner::security;
use menagerie_view::ensemble::settings::SettingsPage;
use tracing::debug;

use super::{EnsembleService, buttons::action_buttons};
use crate::boxed;

impl EnsembleService {
    #[boxed]
    pub async fn get_settings_page(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
    ) -> Result<SettingsPage> {
        let status = self.get_status(cx, name)?;
        let name = &status.name;
        let actions = &self.actions;
        let read_security = async {
            if security::is_offered(&status) {
                actions.read_security(cx, name).await.map(Some)
            } else {
                Ok(None)
            }
        };
        let (settings, pod_template, security) = tokio::join!(
            actions.get_settings(cx, name),
            actions.read_pod_template(cx, name),
            Box::pin(read_security)
        );
        let abilities = self.permitted_abilities(&cx.rights(), &status);
        Ok(SettingsPage {
            can_share: status.is_native() && cx.rights().may(Verb::Admin, name),
            name: name.clone(),
            settings: to_part(settings).map(|page| page.settings),
            reported: reported_settings(&status),
            pod_template: to_part(pod_template).map(|page| page.fields),
            claims: actions.member_claims(&status),
            security: to_part(security),
            buttons: action_buttons(&abilities),
            now: self.clock.now(),
        })
    }
}

fn to_part<T>(result: Result<T>) -> Result<T, AppError> {
    result.inspect_err(|error| debug!("{}", error.chain())).map_err(|error| error.kind)
}

fn reported_settings(status: &EnsembleStatus) -> Vec<(String, Vec<u32>)> {
    let mut reported = Vec::new();
    for (index, key) in REPORTED_SETTINGS.into_iter().enumerate() {
        let mut values: Vec<u32> =
            status.members.iter().filter_map(|member| member.diagnostics.settings[index]).collect();
        values.sort_unstable();
        values.dedup();
        if !values.is_empty() {
            reported.push((key.to_owned(), values));
        }
    }
    reported
}
