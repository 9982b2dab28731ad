//! Removes the remains of a lost member. A pod on a lost node never finishes terminating unless it
//! is force-deleted.

use k8s_openapi::api::core::v1::Pod;
use kube::{
    Api,
    api::{DeleteParams, Preconditions},
};
use menagerie_model::Uid;

use super::{DeleteOutcome, WriteError, with_timeout};
use crate::Cluster;

/// The taint that Kubernetes adds to a node that has stopped reporting.
const UNREACHABLE_TAINT: &str = "node.kubernetes.io/unreachable";

impl Cluster {
    /// Returns whether a node is deleted or unreachable, or `None` if the node watch isn't working.
    pub fn is_node_lost(&self, node: &str) -> Option<bool> {
        let status = self.objects.nodes.status();
        let is_lost = || {
            let cached = self.objects.nodes.find("", node);
            cached.is_none_or(|cached| {
                cached.spec.taints.iter().any(|taint| taint.key == UNREACHABLE_TAINT)
            })
        };
        (status.ready && status.failing_since.is_none()).then(is_lost)
    }

    /// Deletes the pod if it has this UID. With `force`, doesn't wait for the kubelet to confirm
    /// that the containers have stopped.
    pub async fn terminate_pod(
        &self,
        namespace: &str,
        pod: &str,
        uid: &Uid,
        force: bool,
    ) -> Result<DeleteOutcome, WriteError> {
        let pods: Api<Pod> = Api::namespaced(self.client.clone(), namespace);
        let preconditions = Preconditions { uid: Some(uid.to_string()), resource_version: None };
        let params = DeleteParams {
            grace_period_seconds: force.then_some(0),
            preconditions: Some(preconditions),
            ..DeleteParams::default()
        };
        match with_timeout(format!("Pod {pod}"), pods.delete(pod, &params)).await {
            Ok(_) => Ok(DeleteOutcome::Marked),
            Err(WriteError::NotFound { .. }) => Ok(DeleteOutcome::Absent),
            // The UID is the only precondition.
            Err(WriteError::Conflict { .. }) => Ok(DeleteOutcome::Replaced),
            Err(error) => Err(error),
        }
    }
}
