//! The original pod template as its server sees it: variables, files and volumes.

use std::{collections::BTreeMap, path::Path};

use k8s_openapi::api::{
    apps::v1::{StatefulSet, StatefulSetSpec},
    core::v1::{Container, EnvVar, PodSpec, Volume, VolumeMount},
};
use menagerie_model::actions::adoption::{AdoptionFact, Refusal};

use crate::driver;

/// The data of each ConfigMap that the template requires.
pub(crate) type ConfigMaps = BTreeMap<String, BTreeMap<String, String>>;

pub(crate) struct OriginalPod<'a> {
    pub set: &'a StatefulSetSpec,
    pub spec: &'a PodSpec,
    pub server: &'a Container,
    maps: &'a ConfigMaps,
}

impl<'a> OriginalPod<'a> {
    pub fn new(stateful_set: &'a StatefulSet, maps: &'a ConfigMaps) -> Result<Self, AdoptionFact> {
        let set = stateful_set.spec.as_ref().ok_or(AdoptionFact::NotAdoptable)?;
        let (spec, server) = set
            .template
            .spec
            .as_ref()
            .zip(driver::server_container(stateful_set))
            .ok_or(AdoptionFact::NotAdoptable)?;
        let pod = Self { set, spec, server, maps };
        let unsupported = [
            ("hostNetwork", spec.host_network == Some(true)),
            ("setHostnameAsFQDN", spec.set_hostname_as_fqdn == Some(true)),
            (
                "ordinals.start",
                set.ordinals
                    .as_ref()
                    .and_then(|ordinals| ordinals.start)
                    .is_some_and(|start| start != 0),
            ),
            (
                "selector.matchExpressions",
                set.selector.match_expressions.iter().flatten().next().is_some(),
            ),
            ("subPathExpr", pod.mounts().any(|mount| mount.sub_path_expr.is_some())),
        ];
        match unsupported.into_iter().find(|(_, is_used)| *is_used) {
            Some((field, _)) => Err(Refusal::Unsupported.of(field)),
            None => Ok(pod),
        }
    }

    /// Returns the server's variables, with the values from ConfigMaps filled in.
    pub fn variables(&self) -> Result<BTreeMap<String, EnvVar>, AdoptionFact> {
        let mut variables = Vec::new();
        for source in self.server.env_from.iter().flatten() {
            let map = source.config_map_ref.as_ref().and_then(|map| self.maps.get(&map.name));
            let prefix = source.prefix.as_deref().unwrap_or_default();
            let entries = map.ok_or_else(|| Refusal::Unreadable.of("envFrom"))?;
            variables.extend(
                entries.iter().map(|(key, value)| literal(format!("{prefix}{key}"), value)),
            );
        }
        for variable in self.server.env.iter().flatten() {
            let key =
                variable.value_from.as_ref().and_then(|source| source.config_map_key_ref.as_ref());
            let value = key.and_then(|key| self.maps.get(&key.name)?.get(&key.key));
            variables.push(match value {
                Some(value) => literal(variable.name.clone(), value),
                None => variable.clone(),
            });
        }
        Ok(variables.into_iter().map(|variable| (variable.name.clone(), variable)).collect())
    }

    pub fn mounts(&self) -> impl Iterator<Item = &'a VolumeMount> + use<'a> {
        self.server.volume_mounts.iter().flatten()
    }

    /// Returns the innermost mount that contains the path.
    pub fn mount_at(&self, path: &str) -> Option<&'a VolumeMount> {
        self.mounts()
            .filter(|mount| is_within(path, &mount.mount_path))
            .max_by_key(|mount| mount.mount_path.len())
    }

    /// Returns the volume behind a path, unless it comes from a claim template.
    pub fn volume_at(&self, path: &str) -> Option<&'a Volume> {
        let mount = self.mount_at(path).filter(|mount| !self.is_claim(mount))?;
        self.spec.volumes.iter().flatten().find(|volume| volume.name == mount.name)
    }

    /// Returns whether a directory is on a member's own claim. A volume that the image declares
    /// hides mounts further up.
    pub fn is_on_claim(&self, directory: &str, image_volumes: &[&str]) -> bool {
        let Some(mount) = self.mount_at(directory) else { return false };
        let is_hidden = image_volumes
            .iter()
            .any(|volume| is_within(directory, volume) && !is_within(&mount.mount_path, volume));
        self.is_claim(mount) && !is_hidden
    }

    pub fn is_claim(&self, mount: &VolumeMount) -> bool {
        self.set
            .volume_claim_templates
            .iter()
            .flatten()
            .any(|claim| claim.metadata.name.as_ref() == Some(&mount.name))
    }

    /// Returns a file that is mounted from a ConfigMap, or `None` if no volume provides one. Fails
    /// if that can't be known.
    pub fn file(&self, path: &str) -> Result<Option<&'a str>, AdoptionFact> {
        let Some(mount) = self.mount_at(path) else { return Ok(None) };
        let unreadable = || Refusal::Unreadable.of(path);
        let volume = self.volume_at(path).ok_or_else(unreadable)?;
        let in_volume = Path::new(sub_path(mount))
            .join(Path::new(path).strip_prefix(&mount.mount_path).map_err(|_| unreadable())?);
        if volume.empty_dir.is_some() {
            let containers =
                self.spec.init_containers.iter().flatten().chain(&self.spec.containers);
            let mut others = containers
                .filter(|other| other.name != self.server.name)
                .flat_map(|other| other.volume_mounts.iter().flatten());
            let is_shared = others
                .any(|other| other.name == mount.name && in_volume.starts_with(sub_path(other)));
            return if is_shared { Err(unreadable()) } else { Ok(None) };
        }
        let source = volume.config_map.as_ref().ok_or_else(unreadable)?;
        let data = self.maps.get(&source.name).ok_or_else(unreadable)?;
        let text = match &source.items {
            Some(items) => items
                .iter()
                .find(|item| Path::new(&item.path) == in_volume)
                .and_then(|item| data.get(&item.key)),
            None => data.iter().find(|(key, _)| Path::new(key) == in_volume).map(|(_, text)| text),
        };
        Ok(text.map(String::as_str))
    }
}

fn literal(name: String, value: &str) -> EnvVar {
    EnvVar { name, value: Some(value.to_owned()), value_from: None }
}

fn sub_path(mount: &VolumeMount) -> &str {
    mount.sub_path.as_deref().unwrap_or_default()
}

pub(crate) fn is_within(path: &str, directory: &str) -> bool {
    Path::new(path).starts_with(directory)
}
