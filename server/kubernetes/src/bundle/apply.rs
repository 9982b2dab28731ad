//! Writes a bundle idempotently, using server-side apply. Never takes over an existing object that Menagerie didn't create.

use k8s_openapi::{api::core::v1::Secret, apimachinery::pkg::apis::meta::v1::ObjectMeta};
use kube::{
    Api,
    api::{DynamicObject, Patch, PatchParams, PostParams, ValidationDirective},
};
use menagerie_core::config::Route;
use menagerie_model::{EnsembleName, action::create::CreateSpec, plan::Write};
use secrecy::SecretString;

use super::{Asker, Names, Part, Site, makes_secret, opensaola, parts, secret, writes};
use crate::{Cluster, POLICY, WriteError, mark, prune::USERS, write::within};

impl Cluster {
    /// Returns the kind and name of a cached object that conflicts with the new ensemble: one that would be taken over, or a volume whose
    /// old data would reappear.
    pub fn taken(&self, name: &EnsembleName) -> Option<String> {
        let claims = (0..u16::from(u8::MAX)).map(|ordinal| format!("data-{}-{ordinal}", name.name));
        let mut there = claims.filter(|claim| self.objects.claims.find(&name.namespace, claim).is_some());
        self.taken_but_for_volumes(name).or_else(|| there.next().map(|claim| format!("PersistentVolumeClaim {claim}")))
    }

    /// Like [`Cluster::name_conflict`], for an ensemble that adopts existing volumes.
    pub fn taken_but_for_volumes(&self, name: &EnsembleName) -> Option<String> {
        let (space, base) = (&name.namespace, &name.name);
        let services = [format!("{base}-headless"), format!("{base}-client")];
        let set = self.objects.stateful_sets.find(space, base).map(|_| format!("StatefulSet {base}"));
        let owner = self.objects.owners.named(space, base).first().map(|owner| format!("{} {base}", owner.kind));
        set.or(owner)
            .or_else(|| services.into_iter().find(|s| self.objects.services.find(space, s).is_some()).map(|s| format!("Service {s}")))
            .or_else(|| self.objects.budgets.find(space, base).map(|_| format!("PodDisruptionBudget {base}")))
    }

    /// Renders the objects that [`Cluster::apply_bundle`] would write, for review. Contains no secrets.
    pub fn render_bundle(&self, name: &EnsembleName, spec: &CreateSpec) -> Vec<Write> {
        writes(name, spec, &self.site(name))
    }

    /// Writes the bundle and returns the UID of the object that identifies the ensemble. With `dry_run`, the API server only validates it.
    pub async fn apply_bundle(&self, name: &EnsembleName, spec: &CreateSpec, dry_run: bool) -> Result<String, WriteError> {
        let mut parts = parts(name, spec, &self.site(name));
        parts.iter_mut().for_each(opensaola::seal);
        let (namespaces, rest) = parts.split_at(parts.iter().take_while(|part| part.namespace.is_empty()).count());
        for part in namespaces {
            self.make(part, dry_run).await?;
        }
        if makes_secret(spec) {
            self.make_secret(&Names { ensemble: name, spec }, dry_run).await?;
        }
        let mut uid = String::new();
        for part in rest {
            uid = self.apply(part, dry_run).await?;
        }
        Ok(uid)
    }

    /// Returns whether Menagerie's Secret for an ensemble of this name exists, which shows that the volumes belong to that ensemble.
    pub async fn knows_volumes(&self, name: &EnsembleName) -> Result<bool, WriteError> {
        let secrets: Api<Secret> = Api::namespaced(self.client.clone(), &name.namespace);
        let secret = mark::super_secret(&name.name);
        let found = within(format!("Secret {secret}"), secrets.get_metadata_opt(&secret)).await?;
        Ok(found.is_some_and(|secret| mark::is_ours(&secret.metadata)))
    }

    /// Reads the super-user's password of an ensemble created by Menagerie.
    pub async fn read_super_secret(&self, namespace: &str, secret: &str) -> Result<SecretString, WriteError> {
        let secrets: Api<Secret> = Api::namespaced(self.client.clone(), namespace);
        let object = format!("Secret {secret}");
        let found = within(object.clone(), secrets.get(secret)).await?;
        let password = found.data.and_then(|mut data| data.remove(secret::PASSWORD)).and_then(|bytes| String::from_utf8(bytes.0).ok());
        password.map(SecretString::from).ok_or_else(|| {
            let message = format!("it has no key `{}` with text", secret::PASSWORD);
            WriteError::Refused { object, message }
        })
    }

    fn site(&self, name: &EnsembleName) -> Site {
        let asker = match (self.is_inside, self.route) {
            (true, _) => Asker::Namespace(self.access.namespace().unwrap_or_default()),
            (false, Route::Direct) => Asker::Anywhere,
            (false, Route::Auto | Route::PortForward) => Asker::Forward,
        };
        let is_policy_refused = !self.lacks(POLICY, &name.namespace).is_empty();
        let makes_namespace = !self.offer().namespaces.contains(&name.namespace);
        Site { makes_namespace, asker, is_policy_refused, assigns_users: self.assigns_users(&name.namespace) }
    }

    /// Returns whether the namespace assigns user IDs to pods. One that doesn't exist yet is assumed to be like `default`.
    fn assigns_users(&self, namespace: &str) -> bool {
        let all = self.objects.namespaces.all();
        let find = |name: &str| all.iter().find(|one| one.metadata.name.as_deref() == Some(name));
        let annotations = find(namespace).or_else(|| find("default")).and_then(|one| one.metadata.annotations.as_ref());
        annotations.is_some_and(|annotations| annotations.contains_key(USERS))
    }

    /// Applies an object and returns its UID.
    async fn apply(&self, part: &Part, dry_run: bool) -> Result<String, WriteError> {
        let api = self.api(part);
        if let Some(there) = within(part.object(), api.get_metadata_opt(&part.name)).await? {
            refuse_others(part, &there.metadata)?;
            if part.once {
                return Ok(there.metadata.uid.unwrap_or_default());
            }
        }
        let written = within(part.object(), api.patch(&part.name, &params(dry_run), &Patch::Apply(&part.value))).await?;
        Ok(written.metadata.uid.unwrap_or_default())
    }

    /// Creates the namespace if it is missing. Namespaces are shared, so an existing one is left unchanged and needs no patch permission.
    async fn make(&self, part: &Part, dry_run: bool) -> Result<(), WriteError> {
        match self.create(part, dry_run).await {
            Err(WriteError::Conflict { .. }) => Ok(()),
            made => made,
        }
    }

    /// Creates the Secret if it is missing. It is never replaced, because running members have the digest of the first password.
    async fn make_secret(&self, names: &Names<'_>, dry_run: bool) -> Result<(), WriteError> {
        let part = names.part::<Secret>(&mark::super_secret(&names.ensemble.name), secret::body(&secret::draw()));
        let api = self.api(&part);
        if let Some(there) = within(part.object(), api.get_metadata_opt(&part.name)).await? {
            return refuse_others(&part, &there.metadata);
        }
        self.create(&part, dry_run).await
    }

    async fn create(&self, part: &Part, dry_run: bool) -> Result<(), WriteError> {
        let unreadable = |error: serde_json::Error| WriteError::Refused { object: part.object(), message: error.to_string() };
        let object: DynamicObject = serde_json::from_value(part.value.clone()).map_err(unreadable)?;
        let params = PostParams { dry_run, field_manager: Some(mark::MANAGER.into()) };
        within(part.object(), self.api(part).create(&params, &object)).await.map(drop)
    }

    fn api(&self, part: &Part) -> Api<DynamicObject> {
        match part.namespace.as_str() {
            "" => Api::all_with(self.client.clone(), &part.resource),
            namespace => Api::namespaced_with(self.client.clone(), namespace, &part.resource),
        }
    }
}

/// Returns apply parameters with strict validation. Otherwise the API server silently drops unknown fields.
pub(super) fn params(dry_run: bool) -> PatchParams {
    PatchParams { dry_run, field_validation: Some(ValidationDirective::Strict), ..PatchParams::apply(mark::MANAGER) }
}

fn refuse_others(part: &Part, there: &ObjectMeta) -> Result<(), WriteError> {
    let instance = |meta: &ObjectMeta| meta.labels.as_ref().and_then(|labels| labels.get("app.kubernetes.io/instance").cloned());
    let wanted = part.value.pointer("/metadata/labels/app.kubernetes.io~1instance").and_then(|v| v.as_str()).map(str::to_owned);
    if mark::is_ours(there) && instance(there) == wanted && there.deletion_timestamp.is_none() {
        return Ok(());
    }
    Err(WriteError::Conflict {
        object: part.object(),
        message: "it was not created by Menagerie for this ensemble, or is being deleted".into(),
    })
}
