//! Plans a requested change again. Its page, its approval and its start all use this, so they
//! agree.

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    EnsembleName,
    actions::{create::CreateSpec, intent::Intent, upgrade::UpgradeFact},
    error::AppError,
    form_field::InvalidField,
    plan::{GuardFact, Plan},
    requests::{Cause, Subject, warnings},
    self_service::policy::PolicyDecision,
};
use menagerie_store::StoredRequest;
use menagerie_view::{
    actions::{pod_template::form::PodForm, settings::form::ConfigureForm},
    requests::page::Preview,
};
use serde_json::json;
use sha2::{Digest, Sha256};
use uuid::Uuid;

use super::RequestService;
use crate::{actions::create::check_not_reserved, admission::to_cause};

/// A requested change as things stand now.
pub(super) struct Review {
    /// The requester, who still has permission to make the change.
    pub requester: RequestContext,
    /// The plan, if the change is an operation. It is for the requested ensemble and intent, but
    /// may be blocked.
    pub plan: Option<Plan>,
    pub decision: Option<PolicyDecision>,
}

impl RequestService {
    pub(super) async fn review_request(&self, stored: &StoredRequest) -> Result<Review, Cause> {
        let subject = &stored.request.subject;
        let requester = self
            .access
            .context_for(stored.requester.account, stored.requester.token)
            .await
            .map_err(to_cause)?;
        let requester = requester
            .filter(|cx| subject.missing_verb(&cx.rights()).is_none())
            .ok_or(Cause::RequesterLostRights)?;
        // A replica that hasn't listed the cluster yet would take the ensemble for deleted.
        if let Some(name) = subject.ensemble()
            && !self.lookup.is_listing_current(&name.cluster)
        {
            return Err(AppError::ClusterUnreachable { cluster: name.cluster.clone() }.into());
        }
        match subject {
            Subject::Operation { ensemble, intent, .. } => {
                // Whether a role must be permanent depends on the ensemble, so this waits until the
                // cluster is listed.
                if !self.actions.is_intent_permitted(&requester, ensemble, intent) {
                    return Err(Cause::RequesterLostRights);
                }
                let plan = Box::pin(self.plan_again(&requester, ensemble, intent))
                    .await
                    .map_err(to_cause)?;
                match subject.mismatch(&plan) {
                    Some(cause) => Err(cause),
                    None => {
                        Ok(Review { requester, decision: plan.policy.clone(), plan: Some(plan) })
                    }
                }
            }
            Subject::Direct(change) => Ok(Review {
                requester,
                plan: None,
                decision: self.admission.direct_decision(change).await.map_err(to_cause)?,
            }),
            Subject::Role(_) | Subject::Bulk(_) => {
                Ok(Review { requester, plan: None, decision: None })
            }
        }
    }

    /// Shows what an open request would do now. Znode data is shown as far as the caller may read
    /// it.
    pub(super) async fn preview_request(
        &self,
        cx: &RequestContext,
        stored: &StoredRequest,
    ) -> Option<Preview> {
        if !stored.request.state.is_open() {
            return None;
        }
        match (self.review_request(stored).await, &stored.request.subject) {
            (Err(cause), _) => Some(Preview::Unavailable(cause)),
            (Ok(review), Subject::Direct(change)) => {
                let preview = self.preview_direct_change(cx, &review.requester, stored.id, change);
                Some(
                    Box::pin(preview)
                        .await
                        .unwrap_or_else(|error| Preview::Unavailable(to_cause(error))),
                )
            }
            (Ok(_), Subject::Bulk(bulk)) => match self.review_bulk(stored, bulk).await {
                Ok(plan) => Some(Preview::Bulk(Box::new(plan))),
                Err(cause) => Some(Preview::Unavailable(cause)),
            },
            (Ok(review), _) => review.plan.map(|plan| Preview::Plan(Box::new(plan))),
        }
    }

    /// Checks that nothing blocks the reviewed change itself, whatever the time.
    pub(super) async fn ensure_unblocked(
        &self,
        stored: &StoredRequest,
        review: &Review,
    ) -> Result<(), Cause> {
        if let Subject::Direct(change) = &stored.request.subject {
            Box::pin(self.check_direct_change(&review.requester, stored.id, change))
                .await
                .map_err(to_cause)?;
        }
        if let Some(plan) = &review.plan
            && let Some(cause) = Cause::from_guards(&plan.guards)
        {
            return Err(cause);
        }
        Ok(())
    }

    /// Settings and pod fields go through their forms, so that they are compared with the current
    /// values and validated against them.
    pub(super) async fn plan_again(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        intent: &Intent,
    ) -> Result<Plan> {
        match intent {
            Intent::Create(spec) => self.plan_creation_again(cx, name, spec).await,
            Intent::Configure { changes, later } => {
                self.actions
                    .plan_input(cx, name, ConfigureForm::from_changes(changes, *later))
                    .await
            }
            Intent::PodTemplate { changes } => {
                self.actions.plan_input(cx, name, PodForm::from_changes(changes)).await
            }
            intent => self.actions.plan(cx, name, intent).await,
        }
    }

    async fn plan_creation_again(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        spec: &CreateSpec,
    ) -> Result<Plan> {
        check_not_reserved(name)?;
        let refused = |kind| {
            Error::new(kind, format!("could not plan the creation of ensemble `{name}` again"))
        };
        let Some(offer) = self
            .config
            .versions
            .iter()
            .find(|offer| offer.version == spec.version && offer.driver == spec.driver)
        else {
            let fact = GuardFact::Upgrade(UpgradeFact::VersionOffered {
                version: spec.version.clone(),
                offered: false,
            });
            return Err(refused(AppError::Blocked { fact: Box::new(fact) }));
        };
        if offer.image != spec.image {
            return Err(refused(AppError::PlanOutdated));
        }
        if let Some(InvalidField { field, error }) =
            self.actions.check_retained_volumes(name, &mut spec.clone()).await
        {
            return Err(refused(AppError::Invalid { field, error }));
        }
        self.actions.plan_create(cx, name.clone(), spec.clone()).await
    }
}

/// Hashes the warnings that an approval of this request would add.
pub(super) fn fingerprint(request: Uuid, new_warnings: &[GuardFact]) -> String {
    let mut lines: Vec<String> = new_warnings
        .iter()
        .map(|warning| json!(warnings::normalize(warning)).to_string())
        .collect();
    lines.sort();
    hex::encode(Sha256::digest(format!("{request}\n{}", lines.join("\n"))))
}
