//! Plans each ensemble of a bulk change as a change to that ensemble alone would be planned. This
//! module writes nothing.

use futures::{FutureExt, StreamExt, future::BoxFuture, stream};
use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::{
    EnsembleName, Health, Verb,
    access::{Rights, Scope},
    actions::{ActionKind, deployment::DeploymentFact, intent::Intent},
    error::AppError,
    plan::{Guard, GuardFact},
    requests::{
        Cause,
        bulk::{BulkChange, BulkItem, BulkPlan, ItemPlan},
        warnings,
    },
};
use menagerie_store::StoredRequest;
use menagerie_view::requests::bulk::form::{BulkAction, BulkForm, BulkSpec};
use serde_json::json;
use sha2::{Digest, Sha256};
use uuid::Uuid;

use super::{authorize_form, refused};
use crate::{admission::to_cause, boxed, requests::RequestService};

/// The number of ensembles planned at once. Each plan takes a database connection and several
/// Kubernetes requests.
const PLAN_CONCURRENCY: usize = 6;

type PlannedItem = (EnsembleName, ItemPlan);

impl RequestService {
    /// Plans a bulk change. The caller needs the action's verb on every ensemble.
    #[boxed]
    pub async fn plan_bulk(&self, cx: &RequestContext, form: &BulkForm) -> Result<BulkPlan> {
        self.plan_spec(cx, &authorize_form(cx, form)?).await
    }

    /// Returns the versions that are offered for every selected ensemble that the caller can see.
    pub fn bulk_versions(&self, cx: &RequestContext, form: &BulkForm) -> Vec<String> {
        let rights = cx.rights();
        let visible = form
            .parse_ensembles()
            .unwrap_or_default()
            .into_iter()
            .filter(|name| rights.may(Verb::View, name));
        let drivers: Vec<_> =
            visible.filter_map(|name| Some(self.lookup.status_of(&name).ok()?.driver)).collect();
        let offers = &self.config.versions;
        let is_offered = |driver, version: &str| {
            offers.iter().any(|offer| offer.driver == driver && offer.version == version)
        };
        let versions = offers
            .iter()
            .filter(|offer| drivers.first() == Some(&offer.driver))
            .map(|offer| offer.version.clone());
        versions
            .filter(|version| drivers.iter().all(|driver| is_offered(*driver, version)))
            .collect()
    }

    /// Returns the form's ensembles. In a fresh selection, the first healthy one moves to the
    /// front, and so becomes the canary.
    ///
    /// The fleet lists the least healthy first. Once the user has seen the form, their order stays.
    pub fn bulk_order(&self, cx: &RequestContext, form: &BulkForm) -> Vec<String> {
        let rights = cx.rights();
        let mut ensembles = form.ensembles.clone();
        if form.action.is_empty()
            && let Some(canary) =
                ensembles.iter().position(|text| self.is_visibly_healthy(&rights, text))
        {
            ensembles[..=canary].rotate_right(1);
        }
        ensembles
    }

    fn is_visibly_healthy(&self, rights: &Rights, ensemble: &str) -> bool {
        let Ok(Scope::Ensemble(name)) = ensemble.parse() else { return false };
        if !rights.may(Verb::View, &name) {
            return false;
        }
        let Ok(status) = self.lookup.status_of(&name) else { return false };
        status.health == Health::Healthy && status.maintenance.is_none()
    }

    pub(super) async fn plan_spec(&self, cx: &RequestContext, spec: &BulkSpec) -> Result<BulkPlan> {
        let items = spec
            .ensembles
            .iter()
            .map(|name| {
                self.plan_item(cx, name, &spec.action).map(move |plan| (name.clone(), plan)).boxed()
            })
            .collect();
        let plan = assemble(spec.action.kind(), spec.concurrency, items).await;
        // A value that is invalid for every ensemble is an error of the form.
        if let Some((_, first @ ItemPlan::Unavailable(Cause::Refused { error }))) =
            plan.items.first()
            && matches!(**error, AppError::Invalid { .. })
            && plan.items.iter().all(|(_, item)| item == first)
        {
            return Err(refused((**error).clone()));
        }
        Ok(plan)
    }

    async fn plan_item(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        action: &BulkAction,
    ) -> ItemPlan {
        let planned = match action {
            BulkAction::Restart => self.actions.plan(cx, name, &Intent::RESTART).await,
            BulkAction::Upgrade { version } => {
                let intent = Intent::Upgrade { version: version.clone(), image: String::new() };
                self.actions.plan(cx, name, &intent).await
            }
            BulkAction::Configure(form) => self.actions.plan_input(cx, name, form.clone()).await,
        };
        let mut plan = match planned {
            Ok(plan) => plan,
            Err(error) => return ItemPlan::Unavailable(to_cause(error)),
        };
        // The whole change would wait for a person to deploy this one.
        if plan.awaits_deployment() {
            plan.add_guard(Guard::blocks(DeploymentFact::NotInBulk));
        }
        ItemPlan::from(plan)
    }

    /// Plans a requested bulk change again, with the requester's current permissions.
    pub(in crate::requests) async fn review_bulk(
        &self,
        stored: &StoredRequest,
        bulk: &BulkChange,
    ) -> Result<BulkPlan, Cause> {
        let requester = self.bulk_requester(stored).await?;
        let items = bulk
            .items
            .iter()
            .map(|item| {
                self.review_item(&requester, item)
                    .map(move |plan| (item.ensemble.clone(), plan))
                    .boxed()
            })
            .collect();
        Ok(assemble(bulk.action, bulk.concurrency, items).await)
    }

    /// Returns the requester, who must still have permission for every ensemble.
    pub(super) async fn bulk_requester(
        &self,
        stored: &StoredRequest,
    ) -> Result<RequestContext, Cause> {
        let requester = self
            .access
            .context_for(stored.requester.account, stored.requester.token)
            .await
            .map_err(to_cause)?;
        requester
            .filter(|cx| stored.request.subject.missing_verb(&cx.rights()).is_none())
            .ok_or(Cause::RequesterLostRights)
    }

    pub(super) async fn review_item(
        &self,
        requester: &RequestContext,
        item: &BulkItem,
    ) -> ItemPlan {
        let cluster = &item.ensemble.cluster;
        // A replica that hasn't listed the cluster yet would take the ensemble for deleted.
        let is_current = self.lookup.is_listing_current(cluster);
        if !is_current {
            return ItemPlan::Unavailable(
                AppError::ClusterUnreachable { cluster: cluster.clone() }.into(),
            );
        }
        match Box::pin(self.plan_again(requester, &item.ensemble, &item.intent)).await {
            Ok(plan) => item.review(plan),
            Err(error) => ItemPlan::Unavailable(to_cause(error)),
        }
    }
}

async fn assemble(
    action: ActionKind,
    concurrency: u16,
    items: Vec<BoxFuture<'_, PlannedItem>>,
) -> BulkPlan {
    let items = stream::iter(items).buffered(PLAN_CONCURRENCY).boxed().collect().await;
    let plan = BulkPlan { action, concurrency, items, fingerprint: String::new() };
    let fingerprints: Vec<&str> = plan.plans().map(|plan| plan.fingerprint.as_str()).collect();
    let fingerprint =
        hex::encode(Sha256::digest(format!("{concurrency}\n{}", fingerprints.join("\n"))));
    BulkPlan { fingerprint, ..plan }
}

/// Hashes the warnings that an approval of this bulk change would add.
pub(in crate::requests) fn warnings_fingerprint(
    request: Uuid,
    new_warnings: &[(EnsembleName, GuardFact)],
) -> String {
    let mut lines: Vec<String> = new_warnings
        .iter()
        .map(|(name, warning)| format!("{name} {}", json!(warnings::normalize(warning))))
        .collect();
    lines.sort();
    hex::encode(Sha256::digest(format!("{request}\n{}", lines.join("\n"))))
}
