//! Finds, compares and restores earlier templates of a StatefulSet from its ControllerRevisions, as
//! `kubectl rollout undo` does. Also writes the annotations that record the last known good
//! template and settings.

use k8s_openapi::api::apps::v1::{ControllerRevision, StatefulSet};
use kube::{
    Api,
    api::{DynamicObject, ListParams, Patch},
};
use menagerie_model::{
    actions::{last_good::LastGoodUpdate, settings::SettingChange},
    kubernetes::{image::split, object::ObjectRef},
    plan::DiffLine,
};
use serde_json::{Value, json};

use super::{WriteError, patch_params, with_timeout};
use crate::{Cluster, manifest::resource, mark, template_diff::diff_lines};

/// The pod template of an earlier revision.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EarlierTemplate {
    /// The name of the ControllerRevision.
    pub revision: String,
    /// The differences from the newest template.
    pub lines: Vec<DiffLine>,
}

impl Cluster {
    /// Fetches the template of the `target` revision, by default the one before the newest. Returns
    /// `None` if the revision no longer exists.
    pub async fn earlier_template(
        &self,
        namespace: &str,
        set: &str,
        target: Option<&str>,
    ) -> Result<Option<EarlierTemplate>, WriteError> {
        let Some(revisions) = self.revisions(namespace, set).await? else { return Ok(None) };
        let newest =
            revisions.all.iter().find(|revision| name(revision) == revisions.newest.as_deref());
        let earlier = match target {
            Some(target) => revisions.named(target),
            None => newest.and_then(|newest| revisions.before(newest)),
        };
        Ok(earlier.and_then(|earlier| {
            let lines = diff_templates(newest.and_then(template), template(earlier)?);
            Some(EarlierTemplate { revision: name(earlier)?.to_owned(), lines })
        }))
    }

    /// Restores a revision's template if the resource version still matches.
    pub async fn restore_template(
        &self,
        namespace: &str,
        set: &str,
        revision: &str,
        resource_version: &str,
        dry_run: bool,
    ) -> Result<(), WriteError> {
        let title = format!("StatefulSet {set}");
        let revisions = self
            .revisions(namespace, set)
            .await?
            .ok_or_else(|| WriteError::NotFound { object: title.clone() })?;
        let earlier = revisions.named(revision);
        let data = earlier.and_then(|earlier| earlier.data.as_ref()).map(|data| data.0.clone());
        let Some(data) = data else {
            let message = format!("its ControllerRevision {revision} no longer exists");
            return Err(WriteError::Refused { object: title, message });
        };
        let patch = restore_patch(data, resource_version);
        let sets: Api<StatefulSet> = Api::namespaced(self.client.clone(), namespace);
        let params = patch_params(dry_run);
        with_timeout(title, sets.patch_metadata(set, &params, &Patch::Strategic(&patch)))
            .await
            .map(|_| ())
    }

    /// Records on the topmost resource the configuration with which the members are serving.
    pub async fn record_last_known_good(
        &self,
        namespace: &str,
        object: &ObjectRef,
        update: &LastGoodUpdate,
    ) -> Result<(), WriteError> {
        let mut annotations = json!({});
        if let Some(revision) = &update.revision {
            annotations[mark::LAST_GOOD_REVISION] = json!(revision);
        }
        if update.settings {
            annotations[mark::SETTINGS_BEFORE] = Value::Null;
        }
        self.annotate(namespace, object, annotations).await
    }

    /// Records unverified setting changes, with their previous values, on the topmost resource.
    pub async fn record_settings_before(
        &self,
        namespace: &str,
        object: &ObjectRef,
        changes: &[SettingChange],
    ) -> Result<(), WriteError> {
        let annotation = serde_json::to_string(changes).unwrap_or_default();
        self.annotate(namespace, object, json!({mark::SETTINGS_BEFORE: annotation})).await
    }

    /// Removes the annotations that record a settings change from a StatefulSet.
    pub async fn clear_settings_annotations(
        &self,
        namespace: &str,
        set: &str,
    ) -> Result<(), WriteError> {
        let object = ObjectRef {
            api_version: "apps/v1".into(),
            kind: "StatefulSet".into(),
            name: set.to_owned(),
        };
        self.annotate(
            namespace,
            &object,
            json!({mark::SETTINGS_WRITTEN: null, mark::SETTINGS_BEFORE: null}),
        )
        .await
    }

    async fn annotate(
        &self,
        namespace: &str,
        object: &ObjectRef,
        annotations: Value,
    ) -> Result<(), WriteError> {
        let title = format!("{} {}", object.kind, object.name);
        let resource =
            resource(object).ok_or_else(|| WriteError::NotFound { object: title.clone() })?;
        let api: Api<DynamicObject> =
            Api::namespaced_with(self.client.clone(), namespace, &resource);
        let params = patch_params(false);
        let patch = Patch::Merge(json!({"metadata": {"annotations": annotations}}));
        with_timeout(title, api.patch_metadata(&object.name, &params, &patch)).await.map(|_| ())
    }

    async fn revisions(&self, namespace: &str, set: &str) -> Result<Option<Revisions>, WriteError> {
        let Some(stateful_set) = self.fetch_set(namespace, set).await? else { return Ok(None) };
        let api: Api<ControllerRevision> = Api::namespaced(self.client.clone(), namespace);
        let all = with_timeout(
            format!("ControllerRevisions of StatefulSet {set}"),
            api.list(&ListParams::default()),
        )
        .await?;
        let is_owned = |revision: &ControllerRevision| {
            let mut owners = revision.metadata.owner_references.iter().flatten();
            owners.any(|owner| Some(&owner.uid) == stateful_set.metadata.uid.as_ref())
        };
        let newest = stateful_set.status.as_ref().and_then(|status| status.update_revision.clone());
        Ok(Some(Revisions { newest, all: all.items.into_iter().filter(is_owned).collect() }))
    }
}

struct Revisions {
    newest: Option<String>,
    all: Vec<ControllerRevision>,
}

impl Revisions {
    fn named(&self, wanted: &str) -> Option<&ControllerRevision> {
        self.all.iter().find(|revision| name(revision) == Some(wanted))
    }

    fn before(&self, later: &ControllerRevision) -> Option<&ControllerRevision> {
        let older = self.all.iter().filter(|revision| revision.revision < later.revision);
        older.max_by_key(|revision| revision.revision)
    }
}

fn name(revision: &ControllerRevision) -> Option<&str> {
    revision.metadata.name.as_deref()
}

fn template(revision: &ControllerRevision) -> Option<&Value> {
    revision.data.as_ref()?.0.pointer("/spec/template")
}

/// Completes a ControllerRevision's data, which is already the patch that restores its template,
/// with the precondition and the image's version label.
fn restore_patch(mut patch: Value, resource_version: &str) -> Value {
    let containers = patch.pointer("/spec/template/spec/containers").and_then(Value::as_array);
    let server =
        containers.and_then(|all| all.iter().find(|container| container["name"] == "zookeeper"));
    let image = server.and_then(|server| server["image"].as_str());
    let version = image.filter(|image| !image.contains('@')).map(|image| split(image).1.to_owned());
    patch["metadata"] = json!({"resourceVersion": resource_version});
    if let Some(version) = version.filter(|version| is_valid_label_value(version)) {
        patch["metadata"]["labels"] = json!({"app.kubernetes.io/version": version});
    }
    patch
}

fn is_valid_label_value(text: &str) -> bool {
    text.len() < 64
        && text.starts_with(|c: char| c.is_ascii_alphanumeric())
        && text.ends_with(|c: char| c.is_ascii_alphanumeric())
        && text.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c))
}

/// Compares two templates field by field.
fn diff_templates(newest: Option<&Value>, earlier: &Value) -> Vec<DiffLine> {
    diff_lines(newest.unwrap_or(&Value::Null), earlier, |name| format!(".{name}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn revision_data(image: &str, heap: &str) -> Value {
        let env = json!([{"name": "HEAP_MB", "value": heap}]);
        json!({
            "spec": {
                "template": {
                    "$patch": "replace",
                    "spec": {"containers": [{"name": "zookeeper", "image": image, "env": env}]},
                },
            },
        })
    }

    #[test]
    fn restore_patch_has_template_and_precondition() {
        let patch = restore_patch(revision_data("registry:5000/zookeeper:3.8.4", "256"), "7");
        assert_eq!(patch["spec"], revision_data("registry:5000/zookeeper:3.8.4", "256")["spec"]);
        assert_eq!(
            patch["metadata"],
            json!({"resourceVersion": "7", "labels": {"app.kubernetes.io/version": "3.8.4"}})
        );
        let by_digest = restore_patch(revision_data("zookeeper@sha256:00", "256"), "7");
        assert_eq!(
            by_digest["metadata"],
            json!({"resourceVersion": "7"}),
            "a digest gives no version label"
        );
    }

    #[test]
    fn diff_names_changed_field() {
        let current = revision_data("zookeeper:9.9.9", "300");
        let previous = revision_data("zookeeper:3.8.4", "300");
        let template_in = |data: &Value| data.pointer("/spec/template").unwrap().clone();
        let lines = [
            DiffLine::Removed("spec.containers.zookeeper.image: zookeeper:9.9.9".into()),
            DiffLine::Added("spec.containers.zookeeper.image: zookeeper:3.8.4".into()),
        ];
        assert_eq!(diff_templates(Some(&template_in(&current)), &template_in(&previous)), lines);
    }
    #[test]
    fn diff_hides_changed_secret_values() {
        let template = |password: &str| {
            let env = json!([{"name": "PASSWORD", "value": password}]);
            json!({"spec": {"containers": [{"name": "zookeeper", "env": env}]}})
        };
        let lines = diff_templates(Some(&template("alpha")), &template("beta"));
        let output = format!("{lines:?}");
        assert!(
            lines.len() == 2 && !output.contains("alpha") && !output.contains("beta"),
            "{output}"
        );
    }
}
