//! Checks the roles that an intent requires. Every plan passes here, also when it is confirmed and
//! when its request starts.

use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::{
    EnsembleName, access::Scope, actions::intent::Intent, self_service::requirements::Requirements,
};

use crate::actions::ActionService;

impl ActionService {
    pub(crate) fn authorize_intent(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        intent: &Intent,
    ) -> Result<()> {
        let requirements = intent.requirements();
        requirements.verbs(name).try_for_each(|(verb, ensemble)| cx.authorize(verb, ensemble))?;
        if self.grants_access(name, &requirements) {
            cx.authorize_grant(&Scope::Ensemble(name.clone()))?;
        }
        Ok(())
    }

    /// Like [`Self::authorize_intent`], but audits no denial, because the account isn't asking.
    pub(crate) fn is_intent_permitted(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        intent: &Intent,
    ) -> bool {
        let requirements = intent.requirements();
        let rights = cx.rights();
        requirements.verbs(name).all(|(verb, ensemble)| rights.may(verb, ensemble))
            && (!self.grants_access(name, &requirements)
                || cx.may_grant(&Scope::Ensemble(name.clone())))
    }

    fn grants_access(&self, name: &EnsembleName, requirements: &Requirements<'_>) -> bool {
        let current = self
            .state
            .observed(name)
            .and_then(|observed| Some(observed.startup.security.as_ref()?.template.completed()));
        requirements.grants_access(&current.unwrap_or_default())
    }
}
