//! Prunes pods for the cache. Pods outside a StatefulSet are cached only if they run ZooKeeper, or
//! might.

use k8s_openapi::api::core::v1::ContainerStateTerminated;

use super::{Watched, prune_metadata};
use crate::{
    driver,
    pod::{ContainerState, ContainerStatus, Pod, PodSpec, VolumeKind},
};

/// The limit on a termination message, which can hold pages of log output.
const MAX_MESSAGE_CHARS: usize = 400;
/// The label that names the revision of the template, set by the StatefulSet's controller.
const REVISION: &str = "controller-revision-hash";

impl Watched for Pod {
    fn is_relevant(&self) -> bool {
        self.is_in_stateful_set()
            || driver::is_zookeeper_pod(self)
            || driver::is_candidate_pod(self)
    }

    fn pruned(mut self) -> Self {
        let mut revision = None;
        if self.is_in_stateful_set() {
            // Only one label is needed, and even a one-entry map takes half a kilobyte.
            revision = self.metadata.labels.take().and_then(|mut labels| labels.remove(REVISION));
            for container in &mut self.spec.containers {
                container.server = None;
            }
        }
        self.status
            .conditions
            .retain(|condition| condition.type_ == "PodScheduled" && condition.status == "False");
        drop_read_only_volumes(&mut self.spec);
        self.status
            .container_statuses
            .iter_mut()
            .chain(&mut self.status.init_container_statuses)
            .for_each(prune_status);
        Pod { metadata: prune_metadata(self.metadata), revision, ..self }
    }
}

/// Drops volumes that can't hold data, such as the token and configuration that every pod mounts.
fn drop_read_only_volumes(spec: &mut PodSpec) {
    spec.volumes.retain(|volume| volume.kind != VolumeKind::ReadOnly);
    for container in &mut spec.containers {
        container
            .volume_mounts
            .retain(|mount| spec.volumes.iter().any(|volume| volume.name == mount.name));
    }
}

fn prune_status(status: &mut ContainerStatus) {
    for state in [&mut status.state, &mut status.last_state] {
        *state = state.take().filter(|state| **state != ContainerState::default());
        if let Some(terminated) = state.as_mut().and_then(|state| state.terminated.as_deref_mut()) {
            let message = terminated
                .message
                .take()
                .map(|message| message.chars().take(MAX_MESSAGE_CHARS).collect());
            *terminated = ContainerStateTerminated {
                message,
                container_id: None,
                ..std::mem::take(terminated)
            };
        }
    }
}
