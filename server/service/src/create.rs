//! The create form: its options, its validation, and the review of every object that would be written. This module writes nothing.

use std::sync::Arc;

use menagerie_core::{
    context::OpContext,
    error::{Error, Result},
};
use menagerie_kubernetes::{Cluster, POLICY};
use menagerie_model::{
    EnsembleName, Verb,
    access::Scope,
    action::{
        ActionKind, create,
        create::{CreateFault, CreateForm, CreateOffer, CreateSpec, Field, FieldFault},
        forms::CreatePage,
    },
    ensemble::driver::DriverKind,
    error::AppError,
    plan,
    plan::{Plan, PlanVerdict, create::Site},
};

use super::{
    Services,
    plan::{judged, sealed},
};

impl Services {
    /// Loads the form. With `review=yes`, adds its errors or, if it is valid, the plan. The first visit shows no errors.
    pub async fn get_create(&self, cx: &OpContext, form: CreateForm) -> Result<CreatePage> {
        let scopes = cx.authorize_somewhere(Verb::Create)?;
        let offer = self.offer_within(&scopes);
        let form = form.preset();
        if form.review != "yes" {
            return Ok(CreatePage { offer, form, faults: Vec::new(), plan: None });
        }
        let (faults, plan) = match self.check_within(&form, &offer, &scopes).await {
            Ok((name, spec)) => (Vec::new(), Some(self.plan_create(name, spec).await?)),
            Err(faults) => (faults, None),
        };
        Ok(CreatePage { offer, form, faults, plan })
    }

    /// Returns the form's options within the scopes where the caller may create ensembles.
    pub fn get_offer(&self, cx: &OpContext) -> Result<CreateOffer> {
        Ok(self.offer_within(&cx.authorize_somewhere(Verb::Create)?))
    }

    /// Returns a prefilled form for a first ensemble, in a scope where the caller may create it.
    pub fn first_form(&self, cx: &OpContext) -> Result<CreateForm> {
        Ok(CreateForm::first(&self.get_offer(cx)?))
    }

    /// Plans the creation from a complete form. Fails with the first validation error.
    pub async fn plan_creation(&self, cx: &OpContext, form: &CreateForm) -> Result<Plan> {
        cx.authorize(Verb::Create, &named(form))?;
        self.review(form).await
    }

    async fn review(&self, form: &CreateForm) -> Result<Plan> {
        match self.check(form, &self.offer()).await {
            Ok((name, spec)) => self.plan_create(name, spec).await,
            Err(faults) => {
                let first = faults.into_iter().next().map(|CreateFault { field, fault }| AppError::Invalid { field, fault });
                Err(Error::new(first.unwrap_or(AppError::BadRequest), "could not accept the create form"))
            }
        }
    }

    /// Returns the reachable clusters with their namespaces and storage classes, and the configured versions.
    fn offer(&self) -> CreateOffer {
        let answers = |cluster: &&Arc<Cluster>| cluster.state().ready && cluster.silent_since().is_none();
        let clusters = self.clusters.iter().filter(answers).map(|cluster| cluster.offer()).collect();
        CreateOffer { clusters, versions: self.config.versions.clone() }
    }

    /// Returns the options that overlap `scopes`.
    fn offer_within(&self, scopes: &[Scope]) -> CreateOffer {
        let mut offer = self.offer();
        let meets = |part: Scope| scopes.iter().any(|scope| scope.meet(&part).is_some());
        offer.clusters.retain(|cluster| meets(Scope::Cluster(cluster.name.clone())));
        for cluster in &mut offer.clusters {
            let own = cluster.name.clone();
            cluster.namespaces.retain(|namespace| meets(Scope::Namespace(own.clone(), namespace.clone())));
        }
        offer
    }

    /// Validates a form without revealing what exists outside `scopes`.
    async fn check_within(
        &self,
        form: &CreateForm,
        offer: &CreateOffer,
        scopes: &[Scope],
    ) -> Result<(EnsembleName, CreateSpec), Vec<CreateFault>> {
        let name = named(form);
        let is_typed = ![&name.cluster, &name.namespace, &name.name].iter().any(|part| part.is_empty());
        if is_typed && !scopes.iter().any(|scope| scope.covers(&name)) {
            return Err(vec![CreateFault { field: Field::Namespace, fault: FieldFault::NotGranted }]);
        }
        self.check(form, offer).await
    }

    async fn check(&self, form: &CreateForm, offer: &CreateOffer) -> Result<(EnsembleName, CreateSpec), Vec<CreateFault>> {
        let taken = |name: &EnsembleName| {
            let cluster = self.clusters.find(&name.cluster)?;
            if form.takes_over() { cluster.taken_but_for_volumes(name) } else { cluster.taken(name) }
        };
        let checked = create::check(form, offer, taken, |cluster| self.nodes(cluster));
        let (name, spec) = checked.map_err(|faults| self.with_what_is_left(&named(form), faults))?;
        self.fits_kept(&name, &spec).await.map_or(Ok((name, spec)), |fault| Err(vec![fault]))
    }

    /// Returns the reason, if any, why the retained volumes cannot be adopted.
    async fn fits_kept(&self, name: &EnsembleName, spec: &CreateSpec) -> Option<CreateFault> {
        let mut kept = self.clusters.find(&name.cluster).filter(|_| spec.takes_over)?.kept_of(name)?;
        kept.last_size = self.last_size(&kept).await;
        let members = kept.members();
        if !kept.suits(spec.driver) {
            return Some(CreateFault { field: Field::Driver, fault: FieldFault::KeptByOthers });
        }
        (!kept.fits(spec.members)).then_some(CreateFault { field: Field::Members, fault: FieldFault::KeptMembers { members } })
    }

    /// Refines a "name taken" error if only the leftovers of an earlier ensemble hold the name, so that it lists them and says how to
    /// remove them.
    fn with_what_is_left(&self, name: &EnsembleName, mut faults: Vec<CreateFault>) -> Vec<CreateFault> {
        let cluster = self.clusters.find(&name.cluster);
        let kept = cluster.filter(|cluster| cluster.taken_but_for_volumes(name).is_none()).and_then(|cluster| cluster.kept_of(name));
        if let Some(kept) = kept {
            let volumes = kept.volumes.len() as u16;
            let taken = faults.iter_mut().filter(|found| matches!(found.fault, FieldFault::Taken { .. }));
            taken.for_each(|found| found.fault = FieldFault::VolumesKept { volumes });
            return faults;
        }
        let objects = cluster.map(|cluster| cluster.left_behind(name)).unwrap_or_default();
        for CreateFault { fault, .. } in faults.iter_mut().filter(|_| !objects.is_empty()) {
            if matches!(fault, FieldFault::Taken { .. }) {
                *fault = FieldFault::LeftBehind { namespace: name.namespace.clone(), objects: objects.clone() };
            }
        }
        faults
    }

    async fn plan_create(&self, name: EnsembleName, spec: CreateSpec) -> Result<Plan> {
        let cluster = self.cluster(&name.cluster)?;
        let mut offer = cluster.offer();
        if spec.package.is_some() {
            offer.operators = cluster.acting_operators().await;
        }
        let kept = cluster.kept_of(&name).filter(|_| spec.takes_over);
        // If the lookup fails, assume that the volumes belong to something else.
        let is_known = match spec.driver {
            DriverKind::StatefulSet if kept.is_some() => cluster.knows_volumes(&name).await.unwrap_or(false),
            _ => true,
        };
        let kept = kept.map(|kept| (kept.volumes.into_iter().take(spec.members.into()).map(|volume| volume.claim).collect(), is_known));
        let site = Site {
            taken_by: if spec.takes_over { cluster.taken_but_for_volumes(&name) } else { cluster.taken(&name) },
            kept,
            namespace_exists: offer.namespaces.contains(&name.namespace),
            watched_elsewhere: spec.package.as_ref().and_then(|_| offer.watched_elsewhere(&name.namespace)),
            is_restricted: cluster.is_restricted(&name.namespace),
            image_seen: self.image_seen(&name.cluster, &spec.image),
            nodes: self.nodes(&name.cluster),
            running: self.running_on(&name),
            missing: self.missing(&name, ActionKind::Create, spec.driver),
            policy_refused: !cluster.lacks(POLICY, &name.namespace).is_empty(),
            objects: cluster.render_bundle(&name, &spec),
            pace: self.pace(),
            now: self.clock.now(),
        };
        // The API server rejects every dry run in a namespace that doesn't exist yet.
        let can_try = site.namespace_exists;
        let mut plan = plan::create::plan(name, spec.clone(), site);
        if can_try && plan.verdict != PlanVerdict::Blocked {
            let answer = cluster.apply_bundle(&plan.ensemble, &spec, true).await;
            plan.guard(judged(answer.map(|_| ())));
        }
        Ok(sealed(plan))
    }

    /// Returns whether an ensemble in the cluster runs the image, in which case some node has it.
    pub(super) fn image_seen(&self, cluster: &str, image: &str) -> bool {
        self.present.all_observed().iter().any(|observed| observed.name.cluster == cluster && observed.image.as_deref() == Some(image))
    }
}

pub(super) fn named(form: &CreateForm) -> EnsembleName {
    EnsembleName::new(form.cluster.trim(), form.namespace.trim(), form.name.trim())
}
