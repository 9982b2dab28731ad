//! How the official, Bitnami's and Confluent's images get their configuration from a pod template.

pub(crate) mod family;
pub(crate) mod pod;
pub(crate) mod script;

use std::collections::BTreeSet;

use k8s_openapi::api::core::v1::ConfigMap;
use kube::Api;
use menagerie_model::actions::adoption::{AdoptionFact, ImageFamily, Refusal};

use self::pod::{ConfigMaps, OriginalPod, is_within};
use crate::{Cluster, WriteError, write::with_timeout};

impl Cluster {
    /// Fetches those of the ConfigMaps that exist.
    pub(crate) async fn fetch_config_maps(
        &self,
        namespace: &str,
        names: BTreeSet<String>,
    ) -> Result<ConfigMaps, WriteError> {
        let api: Api<ConfigMap> = Api::namespaced(self.client.clone(), namespace);
        let mut maps = ConfigMaps::new();
        for name in names {
            if let Some(map) = with_timeout(format!("ConfigMap {name}"), api.get_opt(&name)).await?
            {
                maps.insert(name, map.data.unwrap_or_default());
            }
        }
        Ok(maps)
    }
}

/// Returns the mounted `zoo.cfg`, if there is one. Refuses mounts that change the image's behaviour
/// in other ways.
pub(crate) fn read_config_file<'a>(
    pod: &OriginalPod<'a>,
    family: ImageFamily,
) -> Result<Option<&'a str>, AdoptionFact> {
    let traits = family::traits(family);
    let changes_image = |path: &&str| {
        traits
            .home
            .iter()
            .chain(traits.entrypoints)
            .chain(traits.scripts)
            .any(|home| path.starts_with(home))
            || family == ImageFamily::Confluent
                && is_within("/etc/kafka/zookeeper.properties", path)
    };
    if let Some(path) = pod.mounts().map(|mount| mount.mount_path.as_str()).find(changes_image) {
        return Err(Refusal::Unsupported.of(path));
    }
    for name in ["java.env", "zookeeper-env.sh"] {
        if pod.file(&format!("{}/{name}", traits.config_dir))?.is_some() {
            return Err(Refusal::Script.of(name));
        }
    }
    pod.file(&format!("{}/zoo.cfg", traits.config_dir))
}
