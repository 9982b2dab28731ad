//! Reads the settings of an ensemble that stays with Helm or GitOps.

use menagerie_core::error::Result;
use menagerie_kubernetes::WriteError;
use menagerie_model::{
    EnsembleName,
    actions::{deployment::DeploymentFact, settings::SettingChange},
};
use menagerie_planner::configure::deployed::{self, DeployedInputs};

use super::inputs::ignore_refusal;
use crate::actions::ActionService;

impl ActionService {
    /// Returns `None` for any other ensemble. The inner error says why the settings can't be read.
    pub(crate) async fn deployed_inputs(
        &self,
        name: &EnsembleName,
        changes: &[SettingChange],
    ) -> Result<Option<Result<DeployedInputs, DeploymentFact>>> {
        let (status, observed) = self.lookup.ensemble_state(name)?;
        if !deployed::applies(&self.plan_context(&status, &observed, None, &[])) {
            return Ok(None);
        }
        let cluster = self.lookup.cluster(&name.cluster)?;
        let read = async {
            let live = match cluster
                .fetch_deployment(&name.namespace, &self.state.stateful_set(name))
                .await?
            {
                Ok(live) => live,
                Err(fact) => return Ok(Err(fact)),
            };
            let settings = live.unsupported(changes);
            if !settings.is_empty() {
                return Ok(Err(DeploymentFact::NotInChart { settings }));
            }
            let running = cluster.running_settings(&status, &live).await?;
            let changed_config_map = cluster.changed_config_map(&status, &live).await?;
            Ok(Ok(DeployedInputs {
                running,
                changed_config_map,
                template: live.settings(),
                fragment: live.fragment(changes),
            }))
        };
        match Box::pin(read).await {
            Err(WriteError::NotFound { object }) => {
                Ok(Some(Err(DeploymentFact::SettingsUnreadable { subject: object })))
            }
            Err(error) if !error.is_unreachable() => {
                Ok(Some(Err(DeploymentFact::SettingsUnreadable { subject: error.to_string() })))
            }
            result => ignore_refusal(name, result),
        }
    }
}
