//! Taking away what is left of a member that is lost: its claim, and its pod, which on a node that is gone ends for nobody unless it is told not to wait.

use k8s_openapi::api::core::v1::Pod;
use kube::{
    Api,
    api::{DeleteParams, Preconditions},
};

use super::{Deleted, WriteError, within};
use crate::Cluster;

/// Kubernetes puts it on a node of which it has not heard for a while.
const UNREACHABLE: &str = "node.kubernetes.io/unreachable";

impl Cluster {
    /// Whether a node is gone or out of reach; `None` where nodes are not seen.
    pub fn node_is_lost(&self, node: &str) -> Option<bool> {
        let watched = self.objects.nodes.condition();
        let is_lost = || {
            let found = self.objects.nodes.find("", node);
            found.is_none_or(|found| found.spec.taints.iter().any(|taint| taint.key == UNREACHABLE))
        };
        (watched.ready && watched.failing_since.is_none()).then(is_lost)
    }

    /// Deletes the pod with this uid; with `now` nobody is waited for who would say that its containers have ended.
    pub async fn end_pod(&self, namespace: &str, pod: &str, uid: &str, now: bool) -> Result<Deleted, WriteError> {
        let pods: Api<Pod> = Api::namespaced(self.client.clone(), namespace);
        let preconditions = Preconditions { uid: Some(uid.into()), resource_version: None };
        let params = DeleteParams { grace_period_seconds: now.then_some(0), preconditions: Some(preconditions), ..DeleteParams::default() };
        match within(format!("Pod {pod}"), pods.delete(pod, &params)).await {
            Ok(_) => Ok(Deleted::Marked),
            Err(WriteError::Gone { .. }) => Ok(Deleted::Absent),
            // The only precondition is the uid.
            Err(WriteError::Conflict { .. }) => Ok(Deleted::Another),
            Err(error) => Err(error),
        }
    }
}
