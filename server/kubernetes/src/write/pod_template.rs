//! Reads and patches an ensemble's pod template.
//!
//! The template is fetched on demand from the object that declares it. A patch holds only the
//! changed fields, with the resource version as a precondition. A running pod's values are read
//! from the pod.

use k8s_openapi::api::{
    apps::v1::StatefulSet,
    core::v1::{ConfigMap, Pod},
};
use kube::{Api, api::Patch};
use menagerie_model::{
    Uid,
    actions::{
        pod_template::{
            AntiAffinity, PodChange, PodKey, PodObject, PodTemplateSource, PodValues,
            ReadOnlyReason,
        },
        settings::start_config_map,
    },
    ensemble::{driver::DriverKind, release},
    kubernetes::image::tag,
};
use serde_json::Value;

use super::{WriteError, patch_params, with_timeout};
use crate::{
    Cluster,
    bundle::config_map::{JSON_LOG, JSON_LOG_KEY, add_probes},
    driver::{
        pod_template::{
            declared_values, pod_format, pod_template_patch,
            read::{self, is_effective},
        },
        server_container,
    },
};

/// The variable that a start script reads if it supports setting the log level.
const LOG_LEVEL: &str = "LOG_LEVEL";

/// A pod template just fetched from the API server.
pub struct LivePodTemplate {
    pub uid: Uid,
    pub resource_version: String,
    pub values: PodValues,
    /// Fields that can't be changed for this ensemble.
    pub unsupported: Vec<(PodKey, ReadOnlyReason)>,
    /// Whether new pods get this template: the controller has observed it, and Kubernetes won't
    /// replace pods that Menagerie should replace.
    pub is_effective: bool,
    /// The full object, needed for lists that a patch replaces entirely. It may contain secrets, so
    /// it stays private.
    body: Value,
}

impl Cluster {
    /// Fetches the pod template. Returns `None` if the object doesn't exist.
    pub async fn pod_template(
        &self,
        namespace: &str,
        object: &PodObject,
    ) -> Result<Option<LivePodTemplate>, WriteError> {
        if object.source == PodTemplateSource::StatefulSet {
            let Some(set) = self.fetch_set(namespace, &object.name).await? else { return Ok(None) };
            let unsupported = self.unsupported_pod_fields(namespace, &set).await?;
            let metadata = set.metadata.clone();
            let is_effective = is_effective(&set);
            let body = serde_json::to_value(&set).unwrap_or_default();
            let live = live_template(object, metadata, body, is_effective, unsupported);
            return Ok(Some(LivePodTemplate { uid: self.ensemble_uid(&live.uid), ..live }));
        }
        let owner = with_timeout(
            object.title(),
            self.pod_template_api(namespace, object.source).get_opt(&object.name),
        )
        .await?;
        Ok(owner.map(|owner| {
            let read_only = pod_format(object.source).read_only(&owner.data["spec"]);
            live_template(object, owner.metadata, owner.data, true, read_only)
        }))
    }

    /// Applies the changes if the resource version still matches.
    pub async fn write_pod_template(
        &self,
        namespace: &str,
        object: &PodObject,
        live: &LivePodTemplate,
        changes: &[PodChange],
        dry_run: bool,
    ) -> Result<(), WriteError> {
        let mut patch = pod_template_patch(object, &live.body, changes);
        patch["metadata"] = serde_json::json!({"resourceVersion": live.resource_version});
        let params = patch_params(dry_run);
        if object.source == PodTemplateSource::StatefulSet {
            if changes.iter().any(|change| change.key == PodKey::LogFormat) {
                self.ensure_json_log(namespace, &object.name, dry_run).await?;
            }
            if changes.iter().any(|change| change.key == PodKey::ProbeType) {
                self.update_probes_class(namespace, &object.name, dry_run).await?;
            }
            let sets: Api<StatefulSet> = Api::namespaced(self.client.clone(), namespace);
            // A strategic merge patch matches containers and variables by name.
            return with_timeout(
                object.title(),
                sets.patch_metadata(&object.name, &params, &Patch::Strategic(&patch)),
            )
            .await
            .map(|_| ());
        }
        let api = self.pod_template_api(namespace, object.source);
        with_timeout(
            object.title(),
            api.patch_metadata(&object.name, &params, &Patch::Merge(&patch)),
        )
        .await
        .map(|_| ())
    }

    /// Fetches the actual values of the pod with this UID. Returns `None` if it doesn't exist.
    pub async fn pod_values(
        &self,
        namespace: &str,
        object: &PodObject,
        pod: &str,
        uid: &Uid,
    ) -> Result<Option<PodValues>, WriteError> {
        let pods: Api<Pod> = Api::namespaced(self.client.clone(), namespace);
        let live = with_timeout(format!("Pod {pod}"), pods.get_opt(pod)).await?;
        let live = live.filter(|live| live.metadata.uid.as_deref() == Some(uid));
        Ok(live.map(|live| {
            let pod = serde_json::to_value(live).unwrap_or_default();
            let mut values = read::values(object, &pod);
            values.extend(pod_format(object.source).running(&pod["spec"]));
            // In a template, no anti-affinity means the operator's default. In a pod, it means
            // none.
            values
                .entry(PodKey::AntiAffinity)
                .or_insert_with(|| AntiAffinity::Off.into_str().to_owned());
            values
        }))
    }

    /// Returns the fields that can't be changed. The log level can be set only if the start script
    /// reads it.
    async fn unsupported_pod_fields(
        &self,
        namespace: &str,
        set: &StatefulSet,
    ) -> Result<Vec<(PodKey, ReadOnlyReason)>, WriteError> {
        let name = start_config_map(set.metadata.name.as_deref().unwrap_or_default());
        let maps: Api<ConfigMap> = Api::namespaced(self.client.clone(), namespace);
        let map = with_timeout(format!("ConfigMap {name}"), maps.get_opt(&name)).await?;
        let supports_log_level = map
            .and_then(|map| map.data?.remove("start.sh"))
            .is_some_and(|script| script.contains(LOG_LEVEL));
        let pod = serde_json::json!(set.spec.as_ref().and_then(|spec| spec.template.spec.as_ref()));
        let image = server_container(set).and_then(|server| server.image.as_deref());
        let unsupported = [
            (!supports_log_level, PodKey::LogLevel, ReadOnlyReason::LogByOldConfigMap),
            (
                image.is_some_and(|image| !release::has_logback(tag(image))),
                PodKey::LogFormat,
                ReadOnlyReason::LogByImage,
            ),
            (
                read::probe_type(&pod).is_none(),
                PodKey::ProbeType,
                ReadOnlyReason::LogByOldConfigMap,
            ),
            (
                read::node_affinity(&pod).is_none(),
                PodKey::NodeAffinity,
                ReadOnlyReason::CustomAffinity,
            ),
            (read::has_custom_options(&pod), PodKey::JvmOptions, ReadOnlyReason::CustomJvmOptions),
        ];
        Ok(unsupported
            .into_iter()
            .filter(|(applies, ..)| *applies)
            .map(|(_, key, reason)| (key, reason))
            .collect())
    }

    /// Adds the JSON log's configuration to the ConfigMap of an older ensemble. Without it, Logback
    /// would log at DEBUG.
    async fn ensure_json_log(
        &self,
        namespace: &str,
        stateful_set: &str,
        dry_run: bool,
    ) -> Result<(), WriteError> {
        let name = start_config_map(stateful_set);
        let maps: Api<ConfigMap> = Api::namespaced(self.client.clone(), namespace);
        let map = with_timeout(format!("ConfigMap {name}"), maps.get(&name)).await?;
        if map.data.is_some_and(|data| data.contains_key(JSON_LOG_KEY)) {
            return Ok(());
        }
        let patch = Patch::Merge(serde_json::json!({"data": {JSON_LOG_KEY: JSON_LOG}}));
        with_timeout(
            format!("ConfigMap {name}"),
            maps.patch_metadata(&name, &patch_params(dry_run), &patch),
        )
        .await
        .map(drop)
    }

    /// Gives an older ensemble the class that answers HTTP probes. It answers TCP probes too, and
    /// running members have loaded theirs.
    async fn update_probes_class(
        &self,
        namespace: &str,
        stateful_set: &str,
        dry_run: bool,
    ) -> Result<(), WriteError> {
        let name = start_config_map(stateful_set);
        let maps: Api<ConfigMap> = Api::namespaced(self.client.clone(), namespace);
        let mut patch = Value::Null;
        add_probes(&mut patch);
        with_timeout(
            format!("ConfigMap {name}"),
            maps.patch_metadata(&name, &patch_params(dry_run), &Patch::Merge(patch)),
        )
        .await
        .map(drop)
    }

    fn pod_template_api(
        &self,
        namespace: &str,
        source: PodTemplateSource,
    ) -> Api<kube::api::DynamicObject> {
        self.owners_api(
            namespace,
            match source {
                PodTemplateSource::OpenSaola => DriverKind::OpenSaola,
                PodTemplateSource::Stackable => DriverKind::Stackable,
                PodTemplateSource::Pravega | PodTemplateSource::StatefulSet => DriverKind::Pravega,
            },
        )
    }
}

fn live_template(
    object: &PodObject,
    metadata: kube::core::ObjectMeta,
    body: Value,
    is_effective: bool,
    unsupported: Vec<(PodKey, ReadOnlyReason)>,
) -> LivePodTemplate {
    LivePodTemplate {
        uid: metadata.uid.unwrap_or_default().into(),
        resource_version: metadata.resource_version.unwrap_or_default(),
        values: declared_values(object, &body["spec"]),
        unsupported,
        is_effective,
        body,
    }
}
