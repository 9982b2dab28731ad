//! Checks whether a candidate node has a pod's images, based on its running pods and its status.
//!
//! A node reports at most 50 images, so an unlisted image is only known to be missing if the list
//! is shorter.

use std::sync::Arc;

use k8s_openapi::api::core::v1::{Node as KubeNode, PodSpec};
use kube::{Api, api::ListParams};
use menagerie_model::kubernetes::{image::canonical, node::Node};

use super::try_request;
use crate::{Cluster, pod::Pod};

/// The kubelet's limit on images in a node's status.
const MAX_REPORTED_IMAGES: usize = 50;
/// With more candidate nodes the check is skipped, since one is likely to have the image.
const MAX_QUERIED_NODES: usize = 5;

impl Cluster {
    /// Returns the first image that must be pulled, and whether the reason is
    /// `imagePullPolicy: Always`.
    ///
    /// Returns `None` if a node has all images, or if that is unknown.
    pub(super) async fn image_to_pull(
        &self,
        pod: &PodSpec,
        candidates: &[&Node],
    ) -> Option<(String, bool)> {
        let containers = || pod.containers.iter().chain(pod.init_containers.iter().flatten());
        let always =
            containers().find(|container| container.image_pull_policy.as_deref() == Some("Always"));
        if let Some(image) = always.and_then(|container| container.image.clone()) {
            return Some((image, true));
        }
        let images: Vec<&String> =
            containers().filter_map(|container| container.image.as_ref()).collect();
        let pods = self.objects.pods.all();
        if candidates.is_empty() || candidates.len() > MAX_QUERIED_NODES {
            return None;
        }
        if candidates.iter().any(|node| images.iter().all(|image| node_runs(&pods, node, image))) {
            return None;
        }
        let mut missing = None;
        for node in candidates {
            let (names, is_complete) = self.images_on(&node.name).await?;
            let absent = images
                .iter()
                .copied()
                .find(|image| !node_runs(&pods, node, image) && !names.contains(&canonical(image)));
            // One node that has them, or may have them, is enough.
            if !is_complete {
                return None;
            }
            missing = Some(absent?.clone());
        }
        missing.map(|image| (image, false))
    }

    /// Returns a node's image names, and whether the list is complete. Uses `list` because the role
    /// doesn't grant `get`.
    async fn images_on(&self, node: &str) -> Option<(Vec<String>, bool)> {
        let nodes: Api<KubeNode> = Api::all(self.client.clone());
        let params = ListParams::default().fields(&format!("metadata.name={node}"));
        let object = try_request(format!("Node {node}"), nodes.list(&params)).await?.items.pop()?;
        let images = object.status?.images?;
        let is_complete = images.len() < MAX_REPORTED_IMAGES;
        Some((
            images.into_iter().flat_map(|image| image.names.unwrap_or_default()).collect(),
            is_complete,
        ))
    }
}

fn node_runs(pods: &[Arc<Pod>], node: &Node, image: &str) -> bool {
    pods.iter().any(|pod| pod.spec.node_name.as_ref() == Some(&node.name) && runs_image(pod, image))
}

/// Returns whether a ready container uses the image, which proves that it is on the node.
fn runs_image(pod: &Pod, image: &str) -> bool {
    let is_ready = |name: &str| {
        pod.status.container_statuses.iter().any(|status| status.name == name && status.ready)
    };
    pod.spec
        .containers
        .iter()
        .any(|container| container.image.as_deref() == Some(image) && is_ready(&container.name))
}
