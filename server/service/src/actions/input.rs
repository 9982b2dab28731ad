//! Turns the input of any action into its intent.

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{EnsembleName, actions::intent::Intent, error::AppError, form_field::InvalidField, plan::Plan};
use menagerie_view::actions::input::{ActionInput, parse_member};

use super::ActionService;

impl ActionService {
    /// Plans the action, or fails with the first error in its input.
    pub async fn plan_input(&self, cx: &RequestContext, name: &EnsembleName, input: impl Into<ActionInput>) -> Result<Plan> {
        let intent = self.to_intent(cx, name, input.into()).await?;
        self.plan(cx, name, &intent).await
    }

    /// Authorizes first, because an error in the input can tell about the ensemble. Planning checks what the intent takes besides.
    pub(crate) async fn to_intent(&self, cx: &RequestContext, name: &EnsembleName, input: ActionInput) -> Result<Intent> {
        let action = input.action();
        if !matches!(input, ActionInput::Intent(_)) {
            cx.authorize(action.descriptor().verb, name)?;
        }
        let parsed = match input {
            ActionInput::Intent(intent) => Ok(intent),
            ActionInput::Configure(form) => Ok(self.configure_intent(name, &form).await?),
            ActionInput::ExpandVolumes(form) => form.to_intent().map_err(Some),
            ActionInput::PodTemplate(form) => Ok(Intent::PodTemplate { changes: self.pod_template_changes(name, &form).await? }),
            ActionInput::Recover(form) => form.members().map(|lost| Intent::Recover { lost }).map_err(Some),
            ActionInput::Replace(form) => parse_member(&form.member).map(|myid| Intent::Replace { myid }).map_err(Some),
            ActionInput::Restart(form) => form.member().map(|member| Intent::restart(form.method(), member)).map_err(Some),
            ActionInput::Restore(form) => Ok(self.restore_intent(cx, name, &form).await?),
            ActionInput::Scale(form) => form.to_intent().map_err(Some),
            ActionInput::Security(form) => {
                form.to_change().map(|change| Intent::Security(Box::new(change))).map_err(|errors| errors.into_iter().next())
            }
        };
        parsed.map_err(|invalid| {
            let kind = invalid.map_or(AppError::BadRequest, |InvalidField { field, error }| AppError::Invalid { field, error });
            Error::new(kind, format!("could not accept the input of `{}` for ensemble `{name}`", action.key()))
        })
    }
}
