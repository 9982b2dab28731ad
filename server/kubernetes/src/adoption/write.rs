//! Moves a StatefulSet through the stages of its adoption.
//!
//! The stage, the template and the way back are written together, conditional on the resource
//! version. Every transition can be repeated.

use std::collections::BTreeSet;

use k8s_openapi::api::{
    apps::v1::StatefulSet,
    core::v1::{ConfigMap, Container, PodSpec, Service},
};
use kube::{Api, Resource, ResourceExt, api::Patch};
use menagerie_model::{
    EnsembleName, Uid, Zxid,
    actions::{
        adoption::{AdoptionFact, AdoptionStage, PodManagement, RELEASED_ANNOTATION},
        settings::start_config_map,
    },
};
use serde::Deserialize;
use serde_json::{Map, Value, json};

use super::{Conversion, SERVICE_VAR, STATIC_LIST_VAR, is_converted};
use crate::{
    Cluster, WriteError,
    bundle::adopted::{MIN_ZXID_KEY, ROUND_KEY},
    deployer, mark,
    preflight::references::required_references,
    selectors::service_selects,
    write::{patch_params, with_timeout},
};

/// The server's variables in a converted template.
const SERVER_ENV: &str = "/spec/containers/0/env";

/// A StatefulSet just fetched from the API server.
pub struct LiveSet {
    pub(super) name: EnsembleName,
    pub(super) set: Box<StatefulSet>,
    /// The spec with all its fields, also those that are newer than the types.
    pub(super) spec: Value,
}

/// A change of stage after the first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Transition {
    Reapply,
    Commit,
    Finish,
    RestoreTemplate,
    CleanUp,
}

impl LiveSet {
    pub(super) fn new(name: EnsembleName, mut object: Value) -> Option<Self> {
        Some(Self { name, set: Box::deserialize(&object).ok()?, spec: object["spec"].take() })
    }

    pub fn title(&self) -> String {
        format!("StatefulSet {}", self.name.name)
    }

    pub fn stage(&self) -> Option<AdoptionStage> {
        mark::adoption(&self.set.metadata).map(|adoption| adoption.stage)
    }

    pub fn is_adopted(&self) -> bool {
        mark::is_managed(&self.set.metadata)
    }

    /// Returns the revision that new pods get, once the controller has seen the latest spec.
    pub fn revision(&self) -> Option<&str> {
        self.set
            .status
            .as_ref()
            .filter(|status| status.observed_generation >= self.set.metadata.generation)?
            .update_revision
            .as_deref()
    }

    /// Returns whether the template and the update strategy are those of the stage. A deployer that
    /// hasn't let go reverts them.
    pub fn matches_stage(&self) -> bool {
        let expects_converted = self.stage() != Some(AdoptionStage::Undoing);
        self.stage().is_some()
            && self.converted_server().is_some() == expects_converted
            && self.spec["updateStrategy"]["type"] == "OnDelete"
    }

    pub fn has_second_round(&self) -> bool {
        let template = self.converted_template().unwrap_or_default();
        template
            .pointer(SERVER_ENV)
            .and_then(Value::as_array)
            .is_some_and(|env| env.iter().any(|variable| variable["name"] == STATIC_LIST_VAR))
    }

    /// Returns the fields from before the adoption, if they have changed since.
    pub fn original_pod_management(&self) -> Option<PodManagement> {
        Some(pod_management(&self.original_spec().ok()?))
            .filter(|original| *original != self.pod_management())
    }

    pub(super) fn pod_management(&self) -> PodManagement {
        pod_management(&self.spec)
    }

    pub(super) fn replicas(&self) -> u16 {
        self.spec["replicas"]
            .as_u64()
            .map_or(1, |replicas| u16::try_from(replicas).unwrap_or(u16::MAX))
    }

    /// Returns the names of the Secrets and ConfigMaps that the pods require.
    pub(super) fn references(&self) -> (BTreeSet<String>, BTreeSet<String>) {
        self.pod().map(required_references).unwrap_or_default()
    }

    fn pod(&self) -> Option<&PodSpec> {
        self.set.spec.as_ref()?.template.spec.as_ref()
    }

    fn converted_server(&self) -> Option<&Container> {
        self.pod()?.containers.iter().find(|container| is_converted(container))
    }

    fn original_spec(&self) -> Result<Value, WriteError> {
        self.stored(mark::ORIGINAL_SPEC, |spec| {
            spec["template"].is_object() && spec["updateStrategy"].is_object()
        })
    }

    /// Returns Menagerie's template, as the current stage and Service require it.
    fn converted_template(&self) -> Result<Value, WriteError> {
        let mut template = self.stored(mark::CONVERTED_TEMPLATE, Value::is_object)?;
        if let Some(Value::Array(env)) = template.pointer_mut(SERVER_ENV) {
            env.retain(|variable| {
                variable["name"] != STATIC_LIST_VAR
                    || self.stage() != Some(AdoptionStage::Committed)
            });
            for variable in env.iter_mut().filter(|variable| variable["name"] == SERVICE_VAR) {
                variable["value"] = json!(self.pod_management().service);
            }
        }
        Ok(template)
    }

    fn stored(&self, annotation: &str, is_valid: fn(&Value) -> bool) -> Result<Value, WriteError> {
        let value = self
            .set
            .annotations()
            .get(annotation)
            .and_then(|text| serde_json::from_str(text).ok())
            .filter(is_valid);
        value.ok_or_else(|| WriteError::Refused {
            object: self.title(),
            message: format!("the annotation {annotation} is missing or damaged"),
        })
    }
}

impl Cluster {
    /// Fetches the StatefulSet of the ensemble with this UID.
    pub async fn fetch_for_adoption(
        &self,
        name: &EnsembleName,
        uid: &Uid,
    ) -> Result<LiveSet, WriteError> {
        let object = format!("StatefulSet {}", name.name);
        let live =
            with_timeout(object.clone(), self.namespaced_api::<StatefulSet>(name).get(&name.name))
                .await?;
        let is_current =
            self.is_ensemble(&live.metadata, uid) && live.metadata.deletion_timestamp.is_none();
        match LiveSet::new(name.clone(), json!(live)) {
            Some(set) if is_current => Ok(set),
            _ => Err(WriteError::NotFound { object }),
        }
    }

    /// Writes Menagerie's objects and then the template. Members will refuse to start on a volume
    /// that hasn't reached `zxid`.
    pub async fn begin_adoption(
        &self,
        live: &LiveSet,
        conversion: &Conversion,
        zxid: Zxid,
        dry_run: bool,
    ) -> Result<(), WriteError> {
        let conflict = || WriteError::Conflict {
            object: live.title(),
            message: "its controller hasn't seen the latest change".into(),
        };
        let revision = live.revision().ok_or_else(conflict)?;
        let moves_log = conversion.facts.contains(&AdoptionFact::LogMoves);
        // A zxid with counter 0 marks an election, and is in no log.
        let is_on_volumes = zxid.counter() > 0 && !moves_log;
        self.apply_adopted_bundle(
            &conversion.bundle,
            if is_on_volumes { zxid } else { Zxid(0) },
            dry_run,
        )
        .await?;
        if let Some(service) = &conversion.service_to_patch {
            self.patch_object::<Service>(
                &live.name,
                service,
                &json!({"spec": {"publishNotReadyAddresses": true}}),
                dry_run,
            )
            .await?;
        }
        let mut patch = template_patch(AdoptionStage::Begun, conversion.template.clone());
        patch["metadata"]["annotations"][mark::ORIGINAL_REVISION] = json!(revision);
        patch["metadata"]["annotations"][mark::ORIGINAL_SPEC] = json!(live.spec.to_string());
        patch["metadata"]["annotations"][mark::CONVERTED_TEMPLATE] =
            json!(conversion.template.to_string());
        patch["metadata"]["annotations"][mark::MOVES_LOG] = json!(moves_log.then_some("true"));
        self.patch_set(live, patch, dry_run).await
    }

    pub async fn advance_adoption(
        &self,
        live: &LiveSet,
        transition: Transition,
    ) -> Result<(), WriteError> {
        let map = start_config_map(&live.name.name);
        let set_round = async |round: Option<&str>| {
            self.patch_object::<ConfigMap>(
                &live.name,
                &map,
                &json!({"data": {ROUND_KEY: round, MIN_ZXID_KEY: null}}),
                false,
            )
            .await
        };
        let mut annotations = removals([
            mark::ADOPTION,
            mark::ORIGINAL_REVISION,
            mark::ORIGINAL_SPEC,
            mark::CONVERTED_TEMPLATE,
            mark::MOVES_LOG,
            RELEASED_ANNOTATION,
        ]);
        match transition {
            Transition::Reapply => {
                let stage = live
                    .stage()
                    .filter(|stage| *stage == AdoptionStage::Committed)
                    .unwrap_or(AdoptionStage::Begun);
                self.patch_set(live, template_patch(stage, live.converted_template()?), false).await
            }
            Transition::Commit => {
                let server = json!({
                    "name": "zookeeper",
                    "env": [{"name": STATIC_LIST_VAR, "$patch": "delete"}],
                });
                let patch = json!({
                    "metadata": {
                        "annotations": {mark::ADOPTION: AdoptionStage::Committed.into_str()},
                    },
                    "spec": {"template": {"spec": {"containers": [server]}}},
                });
                // First, so that no member gets the setting while the way back still seems open.
                self.patch_set(live, patch, false).await?;
                set_round(Some("second-round")).await
            }
            Transition::Finish => {
                set_round(None).await?;
                annotations.extend(removals(deployer::ANNOTATIONS));
                annotations.extend(
                    mark::annotations(mark::ADOPTED_BUNDLE)
                        .into_iter()
                        .map(|(key, value)| (key.into(), value.into())),
                );
                annotations.insert(mark::FORMED.into(), "yes".into());
                annotations.insert(mark::LAST_GOOD_REVISION.into(), live.revision().into());
                let mut labels = removals(deployer::LABELS);
                labels.insert(mark::MANAGED_BY.into(), mark::MANAGER.into());
                self.patch_set(
                    live,
                    json!({"metadata": {"annotations": annotations, "labels": labels}}),
                    false,
                )
                .await
            }
            Transition::RestoreTemplate => {
                self.patch_set(
                    live,
                    template_patch(
                        AdoptionStage::Undoing,
                        live.original_spec()?["template"].take(),
                    ),
                    false,
                )
                .await
            }
            Transition::CleanUp => {
                let strategy = replacing(live.original_spec()?["updateStrategy"].take());
                self.delete_auxiliary(&live.name, true).await?;
                self.patch_set(
                    live,
                    json!({
                        "metadata": {"annotations": annotations},
                        "spec": {"updateStrategy": strategy},
                    }),
                    false,
                )
                .await
            }
        }
    }

    /// Returns `publishNotReadyAddresses` of the StatefulSet's Service, or `None` unless that is
    /// headless and selects the pods.
    pub(super) async fn publishes_unready_pods(
        &self,
        live: &LiveSet,
    ) -> Result<Option<bool>, WriteError> {
        let name = live.pod_management().service;
        if name.is_empty() {
            return Ok(None);
        }
        let services: Api<Service> = Api::namespaced(self.client.clone(), &live.name.namespace);
        let service = with_timeout(format!("Service {name}"), services.get_opt(&name)).await?;
        let spec = service
            .filter(|service| service_selects(service, &live.set))
            .and_then(|service| service.spec);
        Ok(spec
            .filter(|spec| spec.cluster_ip.as_deref() == Some("None"))
            .map(|spec| spec.publish_not_ready_addresses == Some(true)))
    }

    async fn patch_set(
        &self,
        live: &LiveSet,
        mut patch: Value,
        dry_run: bool,
    ) -> Result<(), WriteError> {
        patch["metadata"]["resourceVersion"] = json!(live.set.resource_version());
        self.patch_object::<StatefulSet>(&live.name, &live.name.name, &patch, dry_run).await
    }

    async fn patch_object<K: Resource<DynamicType = ()>>(
        &self,
        ensemble: &EnsembleName,
        name: &str,
        patch: &Value,
        dry_run: bool,
    ) -> Result<(), WriteError> {
        let params = patch_params(dry_run);
        let api = self.namespaced_api::<K>(ensemble);
        with_timeout(
            format!("{} {name}", K::kind(&())),
            api.patch_metadata(name, &params, &Patch::Strategic(patch)),
        )
        .await
        .map(drop)
    }
}

fn pod_management(spec: &Value) -> PodManagement {
    let text = |key: &str| spec[key].as_str().unwrap_or_default().to_owned();
    PodManagement { policy: text("podManagementPolicy"), service: text("serviceName") }
}

/// Builds a patch that replaces the template, and keeps Kubernetes from rolling it out.
fn template_patch(stage: AdoptionStage, template: Value) -> Value {
    json!({
        "metadata": {"annotations": {mark::ADOPTION: stage.into_str()}},
        "spec": {
            "updateStrategy": replacing(json!({"type": "OnDelete"})),
            "template": replacing(template),
        },
    })
}

fn replacing(mut object: Value) -> Value {
    object["$patch"] = json!("replace");
    object
}

fn removals<const N: usize>(keys: [&str; N]) -> Map<String, Value> {
    keys.into_iter().map(|key| (key.to_owned(), Value::Null)).collect()
}
