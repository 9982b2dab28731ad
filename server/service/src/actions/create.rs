//! The create form: its options and its validation. This module writes nothing.

mod plan;

use menagerie_core::{
    context::RequestContext,
    error::{Error, LogError, Result},
};
use menagerie_model::{
    EnsembleName, IntoEnumIterator, Verb,
    access::Scope,
    actions::create::{CreateSpec, Preset},
    ensemble::member::Volume,
    error::AppError,
    form_field::{Field, FieldError, InvalidField},
    name,
    plan::Plan,
    self_service::policy::{Policy, PolicyAction, Rule},
};
use menagerie_view::actions::{
    create::{CreateForm, CreateOffer, check::check as check_form},
    pages::CreatePage,
};

use super::ActionService;
use crate::{boxed, objects::LastRoles};

impl ActionService {
    /// Loads the form. With `review=yes`, adds its errors or, if it is valid, the plan. The first
    /// visit shows no errors.
    #[boxed]
    pub async fn get_create(&self, cx: &RequestContext, form: CreateForm) -> Result<CreatePage> {
        let scopes = cx.authorize_somewhere(Verb::Create)?;
        let options = self.create_options_within(&scopes);
        let form = match scopes.as_slice() {
            [first, others @ ..]
                if form == CreateForm::default() && others.iter().all(|other| other == first) =>
            {
                form.located_in(first)
            }
            _ => form.apply_preset(),
        };
        let (errors, plan) = if form.review {
            match self.validate_create_within(&form, &options, &scopes).await {
                Ok((name, spec)) => (Vec::new(), Some(self.plan_create(cx, name, spec).await?)),
                Err(errors) => (errors, None),
            }
        } else {
            (Vec::new(), None)
        };
        // These only narrow the form's choices. The plan enforces them, and reports if they can't
        // be read.
        let policies = match plan {
            Some(_) => Vec::new(),
            None => self
                .policies
                .enclosing_policies(&known_location(&form, &scopes))
                .await
                .ok_or_warn("could not read the policies for the create form")
                .unwrap_or_default(),
        };
        Ok(CreatePage {
            errors,
            plan,
            permitted_namespaces: permitted_namespaces(&scopes),
            ..form_page(form, options, &policies)
        })
    }

    /// Returns the form's options within the scopes where the caller may create ensembles.
    pub fn get_create_options(&self, cx: &RequestContext) -> Result<CreateOffer> {
        Ok(self.create_options_within(&cx.authorize_somewhere(Verb::Create)?))
    }

    /// Returns a prefilled form for a first ensemble, in a scope where the caller may create it.
    pub fn first_ensemble_form(&self, cx: &RequestContext) -> Result<CreateForm> {
        Ok(CreateForm::first_ensemble(&self.get_create_options(cx)?))
    }

    /// Returns whether the caller should get the form instead of the one-click ensemble, whose
    /// namespace and size ignore roles and policies.
    #[boxed]
    pub async fn needs_create_form(&self, cx: &RequestContext) -> bool {
        let Ok(form) = self.first_ensemble_form(cx) else { return false };
        let name = requested_name(&form);
        !cx.rights().may(Verb::Create, &name) || !self.policies_for_form(&name).await.is_empty()
    }

    /// Returns none if they can't be read. The plan then says so, and can't start.
    async fn policies_for_form(&self, name: &EnsembleName) -> Vec<Policy> {
        self.policies
            .covering_policies(name)
            .await
            .ok_or_warn("could not read the policies of a new ensemble")
            .unwrap_or_default()
    }

    /// Plans the creation from a complete form. Fails with the first validation error.
    #[boxed]
    pub async fn plan_creation(&self, cx: &RequestContext, form: &CreateForm) -> Result<Plan> {
        cx.authorize(Verb::Create, &requested_name(form))?;
        check_not_reserved(&requested_name(form))?;
        self.plan_creation_with_any_name(cx, form).await
    }

    /// Like [`Self::plan_creation`], but accepts the names that are reserved for rehearsals.
    pub(crate) async fn plan_creation_with_any_name(
        &self,
        cx: &RequestContext,
        form: &CreateForm,
    ) -> Result<Plan> {
        match self.validate_create(form, &self.create_options()).await {
            Ok((name, spec)) => self.plan_create(cx, name, spec).await,
            Err(errors) => {
                let first = errors
                    .into_iter()
                    .next()
                    .map(|InvalidField { field, error }| AppError::Invalid { field, error });
                Err(Error::new(
                    first.unwrap_or(AppError::BadRequest),
                    "could not accept the create form",
                ))
            }
        }
    }

    /// Returns the reachable clusters with their namespaces and storage classes, and the configured
    /// versions.
    fn create_options(&self) -> CreateOffer {
        let clusters = self
            .clusters
            .iter()
            .filter(|cluster| cluster.state().ready && cluster.unreachable_since().is_none())
            .map(|cluster| cluster.offer())
            .collect();
        CreateOffer { clusters, versions: self.config.versions.clone() }
    }

    /// Returns the options that overlap `scopes`.
    fn create_options_within(&self, scopes: &[Scope]) -> CreateOffer {
        let mut options = self.create_options();
        let overlaps = |part: Scope| scopes.iter().any(|scope| scope.intersect(&part).is_some());
        options.clusters.retain(|cluster| overlaps(Scope::Cluster(cluster.name.clone())));
        for cluster in &mut options.clusters {
            let cluster_name = cluster.name.clone();
            cluster.namespaces.retain(|namespace| {
                overlaps(Scope::Namespace(cluster_name.clone(), namespace.clone()))
            });
        }
        options
    }

    /// Validates a form without revealing what exists outside `scopes`.
    async fn validate_create_within(
        &self,
        form: &CreateForm,
        options: &CreateOffer,
        scopes: &[Scope],
    ) -> Result<(EnsembleName, CreateSpec), Vec<InvalidField>> {
        let name = requested_name(form);
        let is_complete =
            ![&name.cluster, &name.namespace, &name.name].iter().any(|part| part.is_empty());
        if is_complete && !scopes.iter().any(|scope| scope.covers(&name)) {
            return Err(vec![InvalidField {
                field: Field::Namespace,
                error: FieldError::NotGranted,
            }]);
        }
        check_not_reserved(&name).map_err(|error| vec![error])?;
        self.validate_create(form, options).await
    }

    async fn validate_create(
        &self,
        form: &CreateForm,
        options: &CreateOffer,
    ) -> Result<(EnsembleName, CreateSpec), Vec<InvalidField>> {
        let taken_by = |name: &EnsembleName| {
            let cluster = self.clusters.find(&name.cluster)?;
            if form.reuse_volumes {
                cluster.name_conflict_ignoring_volumes(name)
            } else {
                cluster.name_conflict(name)
            }
        };
        let policies = self.policies_for_form(&requested_name(form)).await;
        let result =
            check_form(&form.clone().with_defaults_of(&policies), options, taken_by, |cluster| {
                self.lookup.nodes(cluster)
            });
        let (name, mut spec) =
            result.map_err(|errors| self.explain_leftovers(&requested_name(form), errors))?;
        match self.check_retained_volumes(&name, &mut spec).await {
            Some(error) => Err(vec![error]),
            None => Ok((name, spec)),
        }
    }

    /// Returns the reason, if any, why the retained volumes cannot be adopted. Gives `spec` the
    /// observers that their server lists have.
    pub(crate) async fn check_retained_volumes(
        &self,
        name: &EnsembleName,
        spec: &mut CreateSpec,
    ) -> Option<InvalidField> {
        if !spec.reuses_volumes {
            return None;
        }
        let mut retained = self.clusters.find(&name.cluster)?.retained_volumes_for(name)?;
        let roles = self.objects.last_roles(&retained).await;
        retained.last_size = roles.map(|roles| roles.voters);
        let members = retained.members();
        if !retained.is_usable_by(spec.driver) {
            return Some(InvalidField {
                field: Field::Driver,
                error: FieldError::RetainedDriverMismatch,
            });
        }
        let roles = if retained.by_operator { None } else { roles };
        let fits = match roles {
            Some(LastRoles { observers, .. }) if ![0, observers].contains(&spec.observers) => {
                let error = FieldError::NotOffered { value: spec.observers.to_string() };
                return Some(InvalidField { field: Field::Observers, error });
            }
            Some(LastRoles { voters, observers: observers @ 1.. }) => {
                spec.observers = observers;
                spec.members == voters && retained.fits(voters)
            }
            // Nothing records the roles, so only the number of volumes can be checked.
            _ if spec.observers > 0 => {
                let is_at = |(ordinal, volume): (usize, &Volume)| {
                    volume.claim.ends_with(&format!("-{ordinal}"))
                };
                retained.volumes.len() == usize::from(spec.replicas())
                    && retained.volumes.iter().enumerate().all(is_at)
            }
            _ => retained.fits(spec.members),
        };
        if fits {
            return None;
        }
        Some(InvalidField {
            field: Field::Members,
            error: FieldError::RetainedSizeMismatch { members },
        })
    }

    /// Refines a "name taken" error if only the leftovers of an earlier ensemble hold the name, so
    /// that it lists them and says how to remove them.
    fn explain_leftovers(
        &self,
        name: &EnsembleName,
        mut errors: Vec<InvalidField>,
    ) -> Vec<InvalidField> {
        let cluster = self.clusters.find(&name.cluster);
        let retained = cluster
            .as_ref()
            .filter(|cluster| cluster.name_conflict_ignoring_volumes(name).is_none())
            .and_then(|cluster| cluster.retained_volumes_for(name));
        if let Some(retained) = retained {
            let volumes = retained.volumes.len() as u16;
            let conflicts =
                errors.iter_mut().filter(|entry| matches!(entry.error, FieldError::Taken { .. }));
            for entry in conflicts {
                entry.error = FieldError::VolumesRetained { volumes };
            }
            return errors;
        }
        let objects = cluster.map(|cluster| cluster.leftovers(name)).unwrap_or_default();
        if !objects.is_empty() {
            for InvalidField { error, .. } in errors.iter_mut() {
                if matches!(error, FieldError::Taken { .. }) {
                    *error = FieldError::LeftBehind {
                        namespace: name.namespace.clone(),
                        objects: objects.clone(),
                    };
                }
            }
        }
        errors
    }
}

/// Refuses the name of a rehearsal's ensemble, which is neither backed up nor open to any role.
pub(crate) fn check_not_reserved(name: &EnsembleName) -> Result<(), InvalidField> {
    if name::is_temporary(name) {
        return Err(InvalidField {
            field: Field::Name,
            error: FieldError::Reserved { value: name.name.clone() },
        });
    }
    Ok(())
}

/// Returns the namespaces of the scopes, or `None` if one of them covers a whole cluster.
fn permitted_namespaces(scopes: &[Scope]) -> Option<Vec<String>> {
    let mut namespaces = Vec::new();
    for scope in scopes {
        let [_, namespace, _] = scope.parts();
        namespaces.push(namespace?.to_owned());
    }
    namespaces.sort();
    namespaces.dedup();
    Some(namespaces)
}

/// Returns the narrowest scope that the form names, as far as it overlaps `permitted`.
fn known_location(form: &CreateForm, permitted: &[Scope]) -> Scope {
    let parts = [form.cluster.trim(), form.namespace.trim(), form.name.trim()];
    let mut scopes =
        (1..=parts.len()).rev().filter_map(|depth| parts[..depth].join("/").parse::<Scope>().ok());
    scopes
        .find(|scope| permitted.iter().any(|permitted| permitted.intersect(scope).is_some()))
        .unwrap_or(Scope::Everything)
}

/// Limits the form's choices to what the policies allow, and preselects among them.
fn form_page(mut form: CreateForm, mut offer: CreateOffer, policies: &[Policy]) -> CreatePage {
    let presets: Vec<_> = Preset::iter()
        .filter(|preset| policies.iter().all(|policy| policy.allowed_presets().contains(preset)))
        .collect();
    let custom_size = policies
        .iter()
        .map(|policy| policy.rule(PolicyAction::CustomSize))
        .max()
        .unwrap_or_default();
    if custom_size != Rule::Free
        && form.is_untouched()
        && let Some(preset) = presets.first()
    {
        form = form.with_preset(*preset);
    }
    // If no version is allowed, all stay, so that the review can name the rule.
    let is_allowed = |version: &str| policies.iter().all(|policy| policy.allows_version(version));
    if offer.versions.iter().any(|offered| is_allowed(&offered.version)) {
        offer
            .versions
            .retain(|offered| is_allowed(&offered.version) || offered.version == form.version);
    }
    if form.version.is_empty() {
        let newest = offer.versions.iter().find(|offered| offered.driver.into_str() == form.driver);
        form.version = newest.map(|offered| offered.version.clone()).unwrap_or_default();
    }
    CreatePage {
        offer,
        permitted_namespaces: None,
        presets,
        custom_size,
        form,
        errors: Vec::new(),
        plan: None,
    }
}

pub(crate) fn requested_name(form: &CreateForm) -> EnsembleName {
    EnsembleName::new(form.cluster.trim(), form.namespace.trim(), form.name.trim())
}
