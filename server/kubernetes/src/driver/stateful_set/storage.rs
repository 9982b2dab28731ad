//! A member's mounts, and which of them outlive the pod. The current pod's come from its spec, and the next pod's from the template.

use std::sync::Arc;

use k8s_openapi::api::{apps::v1::StatefulSetSpec, core::v1::PersistentVolumeClaim};
use menagerie_core::observed::{Mount, Mounts};
use menagerie_model::ensemble::{driver::DriverKind, storage::Place};

use super::{Container, GatheredSet, directories};
use crate::pod::{Pod, VolumeKind};

/// The node label used to pin a pod to one node.
const HOSTNAME: &str = "kubernetes.io/hostname";

/// The StatefulSet's driver, and whether Menagerie created it.
#[derive(Clone, Copy)]
pub(super) struct Maker {
    pub runs: DriverKind,
    pub is_ours: bool,
}

/// Returns one member's mounts. `claims` pairs each claim template's name with the member's claim.
pub(super) fn mounts(
    gathered: &GatheredSet,
    spec: &StatefulSetSpec,
    container: Option<&Container>,
    pod: Option<&Pod>,
    claims: &[(&str, String)],
    maker: Maker,
) -> Mounts {
    let Some(container) = container else { return Mounts::default() };
    let reading = Reading { claims: &gathered.claims, pinned: is_pinned(spec), own: directories::own_volumes(container) };
    let volumes = || spec.template.spec.iter().flat_map(|pod| pod.volumes.iter().flatten());
    let of_template = |name: &str| {
        let claim = claims.iter().find(|(template, _)| *template == name).map(|(_, claim)| VolumeKind::Claim(claim.clone()));
        claim.or_else(|| volumes().find(|volume| volume.name == name).map(VolumeKind::of))
    };
    let next = container.volume_mounts.iter().flatten().filter_map(|mount| Some((mount.mount_path.as_str(), of_template(&mount.name)?)));
    let of_pod = |pod: &Pod| {
        let container = pod.spec.containers.iter().find(|of| of.name == container.name)?;
        let kind = |name: &str| pod.spec.volumes.iter().find(|volume| volume.name == name).map(|volume| volume.kind.clone());
        Some(reading.all(container.volume_mounts.iter().filter_map(|mount| Some((mount.mount_path.as_str(), kind(&mount.name)?)))))
    };
    Mounts {
        now: pod.and_then(of_pod),
        next: Some(reading.all(next)),
        usual: directories::usual(container, maker.runs, maker.is_ours),
        beside: Vec::new(),
    }
}

/// Returns the mounts of a pod whose template isn't visible.
pub fn mounts_of_pod(pod: &Pod, container: &Container, claims: &[Arc<PersistentVolumeClaim>]) -> Mounts {
    let reading = Reading { claims, pinned: false, own: directories::own_volumes(container) };
    let kind = |name: &str| pod.spec.volumes.iter().find(|volume| volume.name == name).map(|volume| volume.kind.clone());
    let of = pod.spec.containers.iter().filter(|of| of.name == container.name).flat_map(|of| &of.volume_mounts);
    Mounts { now: Some(reading.all(of.filter_map(|mount| Some((mount.mount_path.as_str(), kind(&mount.name)?))))), ..Mounts::default() }
}

fn is_pinned(spec: &StatefulSetSpec) -> bool {
    let selector = spec.template.spec.as_ref().and_then(|pod| pod.node_selector.as_ref());
    selector.is_some_and(|selector| selector.contains_key(HOSTNAME))
}

/// Resolves mounts to the storage behind them.
struct Reading<'a> {
    claims: &'a [Arc<PersistentVolumeClaim>],
    /// Whether every pod starts on the same node.
    pinned: bool,
    /// Volumes that the image declares.
    own: &'static [&'static str],
}

impl Reading<'_> {
    fn all<'a>(&self, mounts: impl Iterator<Item = (&'a str, VolumeKind)>) -> Vec<Mount> {
        let place = |(path, kind): (&str, VolumeKind)| {
            (kind != VolumeKind::Given).then(|| Mount { path: path.to_owned(), place: self.place(kind) })
        };
        let mut all: Vec<Mount> = mounts.filter_map(place).collect();
        let covered = |path: &&&str| all.iter().any(|mount| mount.path.trim_end_matches('/') == **path);
        let own: Vec<Mount> =
            self.own.iter().filter(|path| !covered(path)).map(|path| Mount { path: (*path).to_owned(), place: Place::Pod }).collect();
        all.extend(own);
        all.shrink_to_fit();
        all
    }

    fn place(&self, kind: VolumeKind) -> Place {
        match kind {
            VolumeKind::Claim(claim) => Place::Claim { deleting: self.is_being_deleted(&claim), claim },
            VolumeKind::OfNode if !self.pinned => Place::Node,
            VolumeKind::OfNode | VolumeKind::Outside => Place::Outside,
            VolumeKind::OfPod => Place::Pod,
            VolumeKind::Given | VolumeKind::Unknown => Place::Unknown,
        }
    }

    fn is_being_deleted(&self, name: &str) -> bool {
        let named = self.claims.iter().find(|claim| claim.metadata.name.as_deref() == Some(name));
        named.is_some_and(|claim| claim.metadata.deletion_timestamp.is_some())
    }
}
