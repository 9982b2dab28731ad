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
    let volumes = || spec.template.spec.iter().flat_map(|pod| pod.volumes.iter().flatten());
    let template_volume = |name: &str| {
        let claim = claims
            .iter()
            .find(|(template, _)| *template == name)
            .map(|(_, claim)| VolumeKind::Claim(claim.clone()));
        claim.or_else(|| volumes().find(|volume| volume.name == name).map(VolumeKind::from_volume))
    };
    let next = container
        .volume_mounts
        .iter()
        .flatten()
        .filter_map(|mount| Some((mount.mount_path.as_str(), template_volume(&mount.name)?)));
    let current_mounts = |pod: &Pod| {
        let container = pod.spec.containers.iter().find(|other| other.name == container.name)?;
        let kind = |name: &str| {
            pod.spec
                .volumes
                .iter()
                .find(|volume| volume.name == name)
                .map(|volume| volume.kind.clone())
        };
        Some(
            resolver.resolve(
                container
                    .volume_mounts
                    .iter()
                    .filter_map(|mount| Some((mount.mount_path.as_str(), kind(&mount.name)?))),
            ),
        )
    };
    Mounts {
        current: pod.and_then(current_mounts),
        next: Some(resolver.resolve(next)),
        default_dirs: directories::infer(container, origin.driver, origin.is_managed),
        likely_dirs: directories::guess(container),
        other_claims: Vec::new(),
    }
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
    let kind = |name: &str| {
        pod.spec.volumes.iter().find(|volume| volume.name == name).map(|volume| volume.kind.clone())
    };
    let spec = pod
        .spec
        .containers
        .iter()
        .filter(|spec| spec.name == container.name)
        .flat_map(|spec| &spec.volume_mounts);
    Mounts {
        current: Some(resolver.resolve(
            spec.filter_map(|mount| Some((mount.mount_path.as_str(), kind(&mount.name)?))),
        )),
        ..Mounts::default()
    }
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
        let to_mount = |(path, kind): (&str, VolumeKind)| {
            (kind != VolumeKind::ReadOnly)
                .then(|| Mount { path: path.to_owned(), location: self.locate(kind) })
        };
        let mut resolved: Vec<Mount> = mounts.filter_map(to_mount).collect();
        let is_covered =
            |path: &&&str| resolved.iter().any(|mount| mount.path.trim_end_matches('/') == **path);
        let image_volumes: Vec<Mount> = self
            .image_volumes
            .iter()
            .filter(|path| !is_covered(path))
            .map(|path| Mount { path: (*path).to_owned(), location: StorageLocation::Pod })
            .collect();
        resolved.extend(image_volumes);
        resolved.shrink_to_fit();
        resolved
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
