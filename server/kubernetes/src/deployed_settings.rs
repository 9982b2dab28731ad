//! Reads the settings of a StatefulSet that Helm or GitOps deploys, and says where to change them.
//! Writes nothing.

mod fragment;
mod read;
#[cfg(test)]
mod tests;

use std::collections::BTreeSet;

use k8s_openapi::api::{
    apps::v1::{ControllerRevision, StatefulSet},
    core::v1::ConfigMap,
};
use kube::Api;
use menagerie_model::{
    EnsembleStatus,
    actions::{adoption::AdoptionFact, deployment::DeploymentFact, settings::SettingChange},
    ensemble::member::PodFacts,
    plan::deployed_settings::DeployedSettings,
};
use serde::Deserialize;
use serde_json::json;
use sha2::{Digest, Sha256};

use self::read::{Place, TemplateSettings};
use crate::{Cluster, WriteError, preflight::references::required_references, write::with_timeout};

/// A deployed StatefulSet with its settings, just fetched from the API server.
pub struct LiveDeployment {
    set: Box<StatefulSet>,
    template: TemplateSettings,
}

impl LiveDeployment {
    /// Returns what new pods start with.
    pub fn settings(&self) -> DeployedSettings {
        self.template.summary()
    }

    /// Returns a short hash of those settings.
    pub fn digest(&self) -> String {
        hex::encode(&Sha256::digest(json!(self.settings()).to_string())[..6])
    }

    /// Returns the revision that new pods get, once the controller has seen the latest spec.
    pub fn revision(&self) -> Option<&str> {
        let status = self.set.status.as_ref()?;
        if status.observed_generation < self.set.metadata.generation {
            return None;
        }
        status.update_revision.as_deref()
    }

    /// Returns the lines to commit, for the changes that aren't deployed yet.
    pub fn fragment(&self, changes: &[SettingChange]) -> Vec<String> {
        fragment::render(&self.set.metadata, &self.template, changes)
    }

    /// Returns the keys of the changes that no value of the chart can deploy.
    pub fn unsupported(&self, changes: &[SettingChange]) -> Vec<String> {
        fragment::find_unsupported(&self.set.metadata, &self.template, changes)
    }

    /// Returns whether the changes explain a difference in this field of the pod template.
    pub fn explains(&self, changes: &[SettingChange], field: &str) -> bool {
        changes.iter().any(|change| match self.template.place(change.key) {
            Place::Variable(name) | Place::Word(name) => {
                field.contains(&format!("[{}].env[{name}].", self.template.container))
            }
            Place::File => field.starts_with("metadata.annotations.checksum/config"),
        })
    }
}

impl Cluster {
    /// Fetches the StatefulSet and its ConfigMaps. The inner error says why they don't tell the
    /// settings.
    pub async fn fetch_deployment(
        &self,
        namespace: &str,
        name: &str,
    ) -> Result<Result<LiveDeployment, DeploymentFact>, WriteError> {
        let sets: Api<StatefulSet> = Api::namespaced(self.client.clone(), namespace);
        let set = Box::new(with_timeout(format!("StatefulSet {name}"), sets.get(name)).await?);
        Ok(self
            .read_template(namespace, &set)
            .await?
            .map(|template| LiveDeployment { set, template }))
    }

    /// Returns the settings that the serving members have, as far as their templates tell.
    pub async fn running_settings(
        &self,
        status: &EnsembleStatus,
        live: &LiveDeployment,
    ) -> Result<DeployedSettings, WriteError> {
        let mut revisions: BTreeSet<&str> =
            serving_pods(status).filter_map(|pod| pod.revision.as_deref()).collect();
        let has_newest = live.revision().is_some_and(|newest| revisions.remove(newest));
        let mut all = Vec::new();
        for name in revisions {
            all.push(self.settings_of_revision(&status.name.namespace, live, name).await?);
        }
        if has_newest {
            all.push(live.settings());
        }
        Ok(all
            .into_iter()
            .reduce(DeployedSettings::allowing_data_of)
            .unwrap_or_else(|| live.settings()))
    }

    /// Returns a ConfigMap with settings that was written after a serving member started.
    /// Kubernetes keeps no earlier version of it.
    pub async fn changed_config_map(
        &self,
        status: &EnsembleStatus,
        live: &LiveDeployment,
    ) -> Result<Option<String>, WriteError> {
        let Some(started) = serving_pods(status).filter_map(|pod| pod.started_at).min() else {
            return Ok(None);
        };
        let api: Api<ConfigMap> = Api::namespaced(self.client.clone(), &status.name.namespace);
        for name in &live.template.config_maps {
            let writers = with_timeout(format!("ConfigMap {name}"), api.get_metadata(name))
                .await?
                .metadata
                .managed_fields;
            let of_data = writers.iter().flatten().filter(|writer| {
                writer.fields_v1.as_ref().is_some_and(|fields| fields.0.get("f:data").is_some())
            });
            if of_data
                .filter_map(|writer| writer.time.as_ref())
                .any(|time| time.0.as_millisecond() > started.ms())
            {
                return Ok(Some(name.clone()));
            }
        }
        Ok(None)
    }

    /// Falls back to the template's settings if the revision's can't be read any more.
    async fn settings_of_revision(
        &self,
        namespace: &str,
        live: &LiveDeployment,
        name: &str,
    ) -> Result<DeployedSettings, WriteError> {
        let api: Api<ControllerRevision> = Api::namespaced(self.client.clone(), namespace);
        let revision = with_timeout(format!("ControllerRevision {name}"), api.get(name)).await?;
        let template = revision
            .data
            .and_then(|data| Deserialize::deserialize(&data.0["spec"]["template"]).ok());
        let mut earlier = live.set.clone();
        if let Some((spec, template)) = earlier.spec.as_mut().zip(template) {
            spec.template = template;
        }
        match self.read_template(namespace, &earlier).await? {
            Ok(template) => Ok(template.summary()),
            Err(_) => Ok(live.settings()),
        }
    }

    async fn read_template(
        &self,
        namespace: &str,
        set: &StatefulSet,
    ) -> Result<Result<TemplateSettings, DeploymentFact>, WriteError> {
        let (_, names) = set
            .spec
            .as_ref()
            .and_then(|spec| spec.template.spec.as_ref())
            .map(required_references)
            .unwrap_or_default();
        let maps = self.fetch_config_maps(namespace, names).await?;
        Ok(TemplateSettings::read(set, &maps).map_err(|fact| {
            let subject = if let AdoptionFact::Refused { subject, .. } = fact {
                subject
            } else {
                "spec.template".into()
            };
            DeploymentFact::SettingsUnreadable { subject }
        }))
    }
}

fn serving_pods(status: &EnsembleStatus) -> impl Iterator<Item = &PodFacts> {
    status
        .members
        .iter()
        .filter(|member| member.state.is_serving())
        .filter_map(|member| member.facts.as_deref())
}
