//! Writes a bundle idempotently, using server-side apply. Never takes over an existing object that
//! Menagerie didn't create.

use k8s_openapi::{
    api::{apps::v1::StatefulSet, core::v1::Secret},
    apimachinery::pkg::apis::meta::v1::ObjectMeta,
};
use kube::{
    Api,
    api::{DynamicObject, Patch, PatchParams, ValidationDirective},
};
use menagerie_core::{config::Route, error::LogError};
use menagerie_model::{EnsembleName, Timestamp, Uid, actions::create::CreateSpec, plan::Write};
use secrecy::SecretString;

use super::{
    Bundle, BundleObject, PollSource, Target, build_objects, needs_secret, opensaola, secret,
    writes,
};
use crate::{
    Cluster, MANAGE_NETWORK_POLICY, WriteError, mark,
    metrics::{self, METRICS_PORT, metrics_switch},
    owned::Parent,
    security::dependency::Dependency,
    write::{post_params, with_timeout},
};

impl Cluster {
    /// Returns the kind and name of a cached object that conflicts with the new ensemble: one that
    /// would be taken over, or a volume whose old data would reappear.
    pub fn name_conflict(&self, name: &EnsembleName) -> Option<String> {
        let claims = (0..u16::from(u8::MAX)).map(|ordinal| format!("data-{}-{ordinal}", name.name));
        let mut existing =
            claims.filter(|claim| self.objects.claims.find(&name.namespace, claim).is_some());
        self.name_conflict_ignoring_volumes(name)
            .or_else(|| existing.next().map(|claim| format!("PersistentVolumeClaim {claim}")))
    }

    /// Like [`Cluster::name_conflict`], for an ensemble that adopts existing volumes.
    pub fn name_conflict_ignoring_volumes(&self, name: &EnsembleName) -> Option<String> {
        let namespace = &name.namespace;
        let base = &name.name;
        let services = [format!("{base}-headless"), format!("{base}-client")];
        let set = self.stateful_set(namespace, base).map(|_| format!("StatefulSet {base}"));
        let owner = self
            .objects
            .owners
            .find_by_name(namespace, base)
            .first()
            .map(|owner| format!("{} {base}", owner.kind));
        set.or(owner)
            .or_else(|| {
                services
                    .into_iter()
                    .find(|s| self.objects.services.find(namespace, s).is_some())
                    .map(|s| format!("Service {s}"))
            })
            .or_else(|| {
                self.objects
                    .budgets
                    .find(namespace, base)
                    .map(|_| format!("PodDisruptionBudget {base}"))
            })
    }

    /// Renders the objects that [`Cluster::apply_bundle`] would write, for review. Contains no
    /// secrets.
    pub async fn render_bundle(
        &self,
        name: &EnsembleName,
        spec: &CreateSpec,
        now: Timestamp,
    ) -> Vec<Write> {
        let parent = Bundle { ensemble: name, spec }.as_parent(self, String::new(), now);
        let mut optional: Vec<_> = Dependency::added_by(&spec.security)
            .iter()
            .flat_map(|dependency| dependency.describe(&parent))
            .collect();
        if metrics_switch(&spec.settings) == Some(true) {
            // The dry run reports an error.
            optional.extend(metrics::describe(
                name,
                &self
                    .metrics_objects(&parent, METRICS_PORT)
                    .await
                    .ok_or_debug("could not build the objects for metrics")
                    .unwrap_or_default(),
            ));
        }
        let mut writes = writes(name, spec, &self.bundle_target(name).await);
        let before_last = writes.len().saturating_sub(1);
        writes.splice(
            before_last..before_last,
            optional.into_iter().map(|(object, lines)| Write { object, step: 0, lines }),
        );
        writes
    }

    /// Writes the bundle and returns the UID of the object that identifies the ensemble. With
    /// `dry_run`, the API server only validates it.
    pub async fn apply_bundle(
        &self,
        name: &EnsembleName,
        spec: &CreateSpec,
        now: Timestamp,
        dry_run: bool,
    ) -> Result<Uid, WriteError> {
        let mut objects = build_objects(name, spec, &self.bundle_target(name).await);
        objects.iter_mut().for_each(opensaola::set_random_password);
        let (namespaces, rest) = objects
            .split_at(objects.iter().take_while(|object| object.namespace.is_empty()).count());
        for object in namespaces {
            self.ensure_namespace(object, dry_run).await?;
        }
        if needs_secret(spec) {
            let body = secret::body(&secret::generate_password());
            self.ensure_secret(
                &Bundle { ensemble: name, spec }
                    .namespaced::<Secret>(&mark::super_secret(&name.name), body),
                dry_run,
            )
            .await?;
        }
        let mut uid = String::new();
        for object in rest {
            uid = self.apply(object, dry_run).await?;
            if object.resource.kind == "ConfigMap" {
                self.create_optional_objects(
                    &Bundle { ensemble: name, spec }.as_parent(self, uid.clone(), now),
                    spec,
                    dry_run,
                )
                .await?;
            }
        }
        Ok(uid.into())
    }

    /// Builds the StatefulSet of a new ensemble. Returns `None` if an operator would.
    pub(crate) async fn new_stateful_set(
        &self,
        name: &EnsembleName,
        spec: &CreateSpec,
    ) -> Option<StatefulSet> {
        let object = build_objects(name, spec, &self.bundle_target(name).await)
            .pop()
            .filter(|object| object.resource.kind == "StatefulSet")?;
        serde_json::from_value(object.value).ok()
    }

    async fn create_optional_objects(
        &self,
        parent: &Parent,
        spec: &CreateSpec,
        dry_run: bool,
    ) -> Result<(), WriteError> {
        for dependency in Dependency::added_by(&spec.security) {
            self.create_dependency(parent, &dependency, dry_run).await?;
        }
        if metrics_switch(&spec.settings) == Some(true) {
            self.create_metrics_objects(
                parent,
                self.metrics_objects(parent, METRICS_PORT).await?,
                dry_run,
            )
            .await?;
        }
        Ok(())
    }

    /// Returns whether Menagerie's Secret for an ensemble of this name exists, which shows that the
    /// volumes belong to that ensemble.
    ///
    /// Those of an adopted ensemble don't count: a new one would look in other directories, and
    /// could miss the transaction logs.
    pub async fn owns_volumes(&self, name: &EnsembleName) -> Result<bool, WriteError> {
        let secrets: Api<Secret> = Api::namespaced(self.client.clone(), &name.namespace);
        let secret = mark::super_secret(&name.name);
        let existing =
            with_timeout(format!("Secret {secret}"), secrets.get_metadata_opt(&secret)).await?;
        Ok(existing.is_some_and(|secret| {
            mark::is_managed(&secret.metadata) && !mark::is_adopted(&secret.metadata)
        }))
    }

    /// Reads the super-user's password of an ensemble created by Menagerie.
    pub async fn read_super_secret(
        &self,
        namespace: &str,
        secret: &str,
    ) -> Result<SecretString, WriteError> {
        self.read_secret_key(namespace, secret, secret::PASSWORD_KEY).await
    }

    async fn bundle_target(&self, name: &EnsembleName) -> Target {
        let poller = match (self.is_in_cluster, self.route) {
            (true, _) => PollSource::Namespace(self.access.namespace().unwrap_or_default()),
            (false, Route::Direct) => PollSource::Anywhere,
            (false, Route::Auto | Route::PortForward) => PollSource::PortForward,
        };
        let is_policy_forbidden =
            !self.missing_permissions(MANAGE_NETWORK_POLICY, &name.namespace).is_empty();
        let creates_namespace = !self.offer().namespaces.contains(&name.namespace);
        Target {
            creates_namespace,
            poller,
            is_policy_forbidden,
            assigns_uids: self.assigns_uids(&name.namespace).await,
        }
    }

    /// Applies an object and returns its UID.
    pub(super) async fn apply(
        &self,
        object: &BundleObject,
        dry_run: bool,
    ) -> Result<String, WriteError> {
        let api = self.api(object);
        if let Some(existing) =
            with_timeout(object.display_name(), api.get_metadata_opt(&object.name)).await?
        {
            check_ownership(object, &existing.metadata)?;
            if object.create_only {
                return Ok(existing.metadata.uid.unwrap_or_default());
            }
        }
        let applied = with_timeout(
            object.display_name(),
            api.patch(&object.name, &params(dry_run), &Patch::Apply(&object.value)),
        )
        .await?;
        Ok(applied.metadata.uid.unwrap_or_default())
    }

    /// Creates the namespace if it is missing. Namespaces are shared, so an existing one is left
    /// unchanged and needs no patch permission.
    async fn ensure_namespace(
        &self,
        object: &BundleObject,
        dry_run: bool,
    ) -> Result<(), WriteError> {
        match self.create(object, dry_run).await {
            Err(WriteError::Conflict { .. }) => Ok(()),
            result => result,
        }
    }

    /// Creates the Secret if it is missing. It is never replaced, because running members have the
    /// digest of the first password.
    pub(super) async fn ensure_secret(
        &self,
        object: &BundleObject,
        dry_run: bool,
    ) -> Result<(), WriteError> {
        let api = self.api(object);
        if let Some(existing) =
            with_timeout(object.display_name(), api.get_metadata_opt(&object.name)).await?
        {
            return check_ownership(object, &existing.metadata);
        }
        self.create(object, dry_run).await
    }

    async fn create(&self, object: &BundleObject, dry_run: bool) -> Result<(), WriteError> {
        let invalid = |error: serde_json::Error| WriteError::Refused {
            object: object.display_name(),
            message: error.to_string(),
        };
        let body: DynamicObject = serde_json::from_value(object.value.clone()).map_err(invalid)?;
        let params = post_params(dry_run);
        with_timeout(object.display_name(), self.api(object).create(&params, &body)).await.map(drop)
    }

    pub(super) fn api(&self, object: &BundleObject) -> Api<DynamicObject> {
        match object.namespace.as_str() {
            "" => Api::all_with(self.client.clone(), &object.resource),
            namespace => Api::namespaced_with(self.client.clone(), namespace, &object.resource),
        }
    }
}

/// Returns apply parameters with strict validation. Otherwise the API server silently drops unknown
/// fields.
pub(super) fn params(dry_run: bool) -> PatchParams {
    PatchParams {
        dry_run,
        field_validation: Some(ValidationDirective::Strict),
        ..PatchParams::apply(mark::MANAGER)
    }
}

fn check_ownership(object: &BundleObject, existing: &ObjectMeta) -> Result<(), WriteError> {
    let instance = |meta: &ObjectMeta| {
        meta.labels.as_ref().and_then(|labels| labels.get("app.kubernetes.io/instance").cloned())
    };
    let expected = object
        .value
        .pointer("/metadata/labels/app.kubernetes.io~1instance")
        .and_then(|v| v.as_str())
        .map(str::to_owned);
    if mark::is_managed(existing)
        && instance(existing) == expected
        && existing.deletion_timestamp.is_none()
    {
        return Ok(());
    }
    Err(WriteError::Conflict {
        object: object.display_name(),
        message: "it was not created by Menagerie for this ensemble, or is being deleted".into(),
    })
}
