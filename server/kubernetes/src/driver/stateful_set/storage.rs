//! A member's mounts, and which of them outlive the pod. The current pod's come from its spec, and
//! the next pod's from the template.

use std::sync::Arc;

use k8s_openapi::api::{apps::v1::StatefulSetSpec, core::v1::PersistentVolumeClaim};
use menagerie_core::observed::{Mount, Mounts};
use menagerie_model::ensemble::{driver::DriverKind, storage::StorageLocation};

use super::{Container, StatefulSetObjects, directories};
use crate::pod::{Pod, VolumeKind};

/// The node label used to pin a pod to one node.
const HOSTNAME: &str = "kubernetes.io/hostname";

/// The StatefulSet's driver, and whether Menagerie created it.
#[derive(Clone, Copy)]
pub(super) struct Origin {
    pub driver: DriverKind,
    pub is_managed: bool,
}

/// Returns one member's mounts. `claims` pairs each claim template's name with the member's claim.
pub(super) fn mounts(
    objects: &StatefulSetObjects,
    spec: &StatefulSetSpec,
    container: Option<&Container>,
    pod: Option<&Pod>,
    claims: &[(&str, String)],
    origin: Origin,
) -> Mounts {
    let Some(container) = container else { return Mounts::default() };
    let resolver = MountResolver {
        claims: &objects.claims,
        is_pinned: is_pinned(spec),
        image_volumes: directories::image_volumes(container),
    };
    let next = container.volume_mounts.iter().flatten().filter_map(|mount| {
        Some((mount.mount_path.as_str(), template_volume(spec, claims, &mount.name)?))
    });
    Mounts {
        current: pod.and_then(|pod| resolver.resolve_pod(pod, &container.name)),
        next: Some(resolver.resolve(next)),
        default_dirs: directories::infer(container, origin.driver, origin.is_managed),
        likely_dirs: directories::guess(container),
        other_claims: Vec::new(),
    }
}

/// Returns the volume that the next pod has under this name. A claim template comes first.
fn template_volume(
    spec: &StatefulSetSpec,
    claims: &[(&str, String)],
    name: &str,
) -> Option<VolumeKind> {
    if let Some((_, claim)) = claims.iter().find(|(template, _)| *template == name) {
        return Some(VolumeKind::Claim(claim.clone()));
    }
    let volumes = spec.template.spec.as_ref()?.volumes.as_ref()?;
    volumes.iter().find(|volume| volume.name == name).map(VolumeKind::from_volume)
}

/// Returns the mounts of a pod whose template isn't visible.
pub fn pod_mounts(
    pod: &Pod,
    container: &Container,
    claims: &[Arc<PersistentVolumeClaim>],
) -> Mounts {
    let resolver = MountResolver {
        claims,
        is_pinned: false,
        image_volumes: directories::image_volumes(container),
    };
    let current = resolver
        .resolve_pod(pod, &container.name)
        .unwrap_or_else(|| resolver.resolve(std::iter::empty()));
    Mounts { current: Some(current), ..Mounts::default() }
}

fn is_pinned(spec: &StatefulSetSpec) -> bool {
    let selector = spec.template.spec.as_ref().and_then(|pod| pod.node_selector.as_ref());
    selector.is_some_and(|selector| selector.contains_key(HOSTNAME))
}

/// Resolves mounts to the storage behind them.
struct MountResolver<'a> {
    claims: &'a [Arc<PersistentVolumeClaim>],
    /// Whether every pod starts on the same node.
    is_pinned: bool,
    /// Volumes that the image declares.
    image_volumes: &'static [&'static str],
}

impl MountResolver<'_> {
    fn resolve<'a>(&self, mounts: impl Iterator<Item = (&'a str, VolumeKind)>) -> Vec<Mount> {
        let mut resolved = Vec::new();
        for (path, kind) in mounts {
            if kind != VolumeKind::ReadOnly {
                resolved.push(Mount { path: path.to_owned(), location: self.locate(kind) });
            }
        }
        for &path in self.image_volumes {
            let is_covered = resolved.iter().any(|mount| mount.path.trim_end_matches('/') == path);
            if !is_covered {
                resolved.push(Mount { path: path.to_owned(), location: StorageLocation::Pod });
            }
        }
        resolved.shrink_to_fit();
        resolved
    }

    /// Returns `None` if the pod has no container of this name.
    fn resolve_pod(&self, pod: &Pod, container: &str) -> Option<Vec<Mount>> {
        let container = pod.spec.containers.iter().find(|other| other.name == container)?;
        let mounts = container.volume_mounts.iter().filter_map(|mount| {
            let volume = pod.spec.volumes.iter().find(|volume| volume.name == mount.name)?;
            Some((mount.mount_path.as_str(), volume.kind.clone()))
        });
        Some(self.resolve(mounts))
    }

    fn locate(&self, kind: VolumeKind) -> StorageLocation {
        match kind {
            VolumeKind::Claim(claim) => {
                StorageLocation::Claim { deleting: self.is_being_deleted(&claim), claim }
            }
            VolumeKind::HostPath if !self.is_pinned => StorageLocation::Node,
            VolumeKind::HostPath | VolumeKind::Network => StorageLocation::External,
            VolumeKind::Ephemeral => StorageLocation::Pod,
            VolumeKind::ReadOnly | VolumeKind::Unknown => StorageLocation::Unknown,
        }
    }

    fn is_being_deleted(&self, name: &str) -> bool {
        let claim = self.claims.iter().find(|claim| claim.metadata.name.as_deref() == Some(name));
        claim.is_some_and(|claim| claim.metadata.deletion_timestamp.is_some())
    }
}
