//! Turns the input of any action into its intent.

use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::{EnsembleName, actions::intent::Intent, plan::Plan};
use menagerie_view::actions::input::{ActionInput, parse_member};

use super::ActionService;

impl ActionService {
    /// Plans the action, or fails with the first error in its input.
    pub async fn plan_input(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        input: impl Into<ActionInput>,
    ) -> Result<Plan> {
        let intent = self.to_intent(cx, name, input.into()).await?;
        self.plan(cx, name, &intent).await
    }

    /// Authorizes first, because an error in the input can tell about the ensemble. Planning checks
    /// what the intent takes besides.
    pub(crate) async fn to_intent(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        input: ActionInput,
    ) -> Result<Intent> {
        let action = input.action();
        if !matches!(input, ActionInput::Intent(_)) {
            cx.authorize(action.descriptor().verb, name)?;
        }
        Ok(match input {
            ActionInput::Intent(intent) => intent,
            ActionInput::Configure(form) => self.configure_intent(name, &form).await?,
            ActionInput::ExpandVolumes(form) => form.to_intent()?,
            ActionInput::PodTemplate(form) => {
                Intent::PodTemplate { changes: self.pod_template_changes(name, &form).await? }
            }
            ActionInput::Recover(form) => Intent::Recover { lost: form.members()? },
            ActionInput::Replace(form) => Intent::Replace { myid: parse_member(&form.member)? },
            ActionInput::Restart(form) => Intent::restart(form.method(), form.member()?),
            ActionInput::Restore(form) => self.restore_intent(cx, name, &form).await?,
            ActionInput::Scale(form) => form.to_intent()?,
            ActionInput::Security(form) => Intent::Security(Box::new(form.to_change()?)),
        })
    }
}
