//! The form and the request for expanding an ensemble's volumes.

use menagerie_core::{context::RequestContext, error::Result, observed::ObservedEnsemble};
use menagerie_kubernetes::{Cluster, WriteError};
use menagerie_model::{
    EnsembleName, EnsembleStatus, Health, Member,
    actions::{
        ActionKind,
        expand_volumes::{ClaimState, DATA_TEMPLATE, VolumePurpose},
    },
    kubernetes::quantity::Quantity,
};
use menagerie_planner::expand_volumes::{self, ExpansionInputs, TemplateState};
use menagerie_view::actions::expand_volumes::{ExpandForm, ExpandPage};

use crate::{actions::ActionService, boxed};

const ACTION: ActionKind = ActionKind::ExpandVolumes;

impl ActionService {
    /// Loads the form. For a review, adds its error or its plan.
    #[boxed]
    pub async fn get_expand_volumes(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        form: ExpandForm,
    ) -> Result<ExpandPage> {
        cx.authorize(ACTION.descriptor().verb, name)?;
        let claims = self.member_claims(&*self.lookup.status_of(name)?);
        let mut page = ExpandPage {
            name: name.clone(),
            claims,
            form,
            error: None,
            blocked_by: None,
            plan: None,
            now: self.clock.now(),
        };
        match page.form.to_intent() {
            _ if !page.form.review => page.blocked_by = self.form_blocker(name, ACTION),
            Ok(intent) => page.plan = Some(self.plan(cx, name, &intent).await?),
            Err(error) => page.error = Some(error),
        }
        Ok(page)
    }

    /// Applies [`expand_volumes::can_skip_back_off`] to a running operation's view of the ensemble.
    pub fn can_skip_back_off(
        &self,
        status: &EnsembleStatus,
        observed: &ObservedEnsemble,
        member: &Member,
    ) -> bool {
        expand_volumes::can_skip_back_off(&self.plan_context(status, observed, None, &[]), member)
    }

    pub(super) async fn expansion_inputs(
        &self,
        name: &EnsembleName,
        volume: VolumePurpose,
        storage: &str,
    ) -> Result<ExpansionInputs> {
        let (status, observed) = self.lookup.ensemble_state(name)?;
        let cluster = self.lookup.cluster(&name.cluster)?;
        let template = if expand_volumes::manages_template(
            &self.plan_context(&status, &observed, None, &[]),
            volume,
        ) {
            check_template(&cluster, name, storage)
                .await
                .unwrap_or_else(|error| TemplateState::Refused(error.to_string()))
        } else {
            TemplateState::Unmanaged
        };
        Ok(ExpansionInputs { quotas: cluster.storage_quotas(&name.namespace).await, template })
    }

    pub(crate) fn member_claims(&self, status: &EnsembleStatus) -> Vec<ClaimState> {
        let Some(cluster) = self.clusters.find(&status.name.cluster) else { return Vec::new() };
        let members = status
            .members
            .iter()
            .filter(|member| status.health == Health::Stopped || !status.is_scaled_away(member));
        members
            .flat_map(expand_volumes::claims_of)
            .filter_map(|(purpose, claim)| {
                cluster.claim_state(&status.name.namespace, claim, purpose)
            })
            .collect()
    }
}

async fn check_template(
    cluster: &Cluster,
    name: &EnsembleName,
    storage: &str,
) -> Result<TemplateState, WriteError> {
    let Some(set) = cluster.fetch_stateful_set(&name.namespace, &name.name).await? else {
        return Ok(TemplateState::Unmanaged);
    };
    let Some(size) = set.template_size(DATA_TEMPLATE).map(str::to_owned) else {
        return Ok(TemplateState::Unmanaged);
    };
    if Quantity::parse(&size) >= Quantity::parse(storage) {
        return Ok(TemplateState::LargeEnough);
    }
    cluster.check_recreation(&set.with_template_size(DATA_TEMPLATE, storage)).await?;
    Ok(TemplateState::Smaller(size))
}
