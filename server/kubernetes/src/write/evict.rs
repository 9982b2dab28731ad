//! Evicts pods. An eviction counts against the PodDisruptionBudget immediately, so a concurrent
//! node drain has to wait. A plain deletion counts only once the disruption controller has observed
//! it.

use k8s_openapi::api::core::v1::Pod;
use kube::{
    Api,
    api::{DeleteParams, PostParams, Preconditions},
    core::Status,
};
use menagerie_model::Uid;
use serde_json::json;

use super::{DeleteOutcome, REQUEST_TIMEOUT, WriteError};
use crate::{Cluster, permissions::EVICT, selectors::budget_covers};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EvictOutcome {
    /// The pod is terminating or already gone.
    Removed(DeleteOutcome),
    /// The PodDisruptionBudget doesn't allow the eviction now. `message` comes from Kubernetes.
    Blocked { message: String },
}

impl Cluster {
    /// Evicts the pod if it has this UID.
    ///
    /// Deletes it instead unless Menagerie has permission to evict and exactly one
    /// PodDisruptionBudget covers the StatefulSet. Kubernetes never evicts a pod that two budgets
    /// cover.
    pub async fn evict_pod(
        &self,
        namespace: &str,
        set: &str,
        pod: &str,
        uid: &Uid,
    ) -> Result<EvictOutcome, WriteError> {
        if self.count_budgets(namespace, set) != 1
            || !self.missing_permissions(&[EVICT], namespace).is_empty()
        {
            return self.delete_pod(namespace, pod, uid, false).await.map(EvictOutcome::Removed);
        }
        let pods: Api<Pod> = Api::namespaced(self.client.clone(), namespace);
        let preconditions = Preconditions { uid: Some(uid.to_string()), resource_version: None };
        let delete = DeleteParams { preconditions: Some(preconditions), ..DeleteParams::default() };
        // `Api::evict` of kube 5.0 sends the key `delete_options`, which Kubernetes ignores.
        let eviction = json!({
            "apiVersion": "policy/v1",
            "kind": "Eviction",
            "metadata": { "name": pod },
            "deleteOptions": delete,
        });
        let params = PostParams::default();
        let object = format!("Pod {pod}");
        match tokio::time::timeout(
            REQUEST_TIMEOUT,
            pods.create_subresource::<_, Status>("eviction", pod, &params, &eviction),
        )
        .await
        {
            Ok(Ok(_)) => Ok(EvictOutcome::Removed(DeleteOutcome::Marked)),
            Ok(Err(kube::Error::Api(status))) if status.code == 429 => {
                Ok(EvictOutcome::Blocked { message: refusal_message(&status) })
            }
            // A role from an earlier release doesn't grant eviction, and the permission cache may
            // not show that yet.
            Ok(Err(kube::Error::Api(status))) if status.code == 403 => {
                self.delete_pod(namespace, pod, uid, false).await.map(EvictOutcome::Removed)
            }
            Ok(Err(error)) => match WriteError::from_kube(object, error) {
                WriteError::NotFound { .. } => Ok(EvictOutcome::Removed(DeleteOutcome::Absent)),
                WriteError::Conflict { .. } => Ok(EvictOutcome::Removed(DeleteOutcome::Replaced)),
                error => Err(error),
            },
            Err(_) => Err(WriteError::Unreachable { object, source: None }),
        }
    }

    pub(crate) fn count_budgets(&self, namespace: &str, set: &str) -> usize {
        let Some(set) = self.objects.stateful_sets.find(namespace, set) else { return 0 };
        self.objects
            .budgets
            .in_namespace(namespace)
            .iter()
            .filter(|budget| budget_covers(budget, &set))
            .count()
    }
}

/// Prefers the cause's message, which names the budget and its counts, to the generic one.
fn refusal_message(status: &Status) -> String {
    let causes = status.details.iter().flat_map(|details| &details.causes);
    causes
        .map(|cause| cause.message.clone())
        .find(|message| !message.is_empty())
        .unwrap_or_else(|| status.message.clone())
}

#[cfg(test)]
mod tests {
    use kube::core::response::StatusDetails;

    use super::*;

    #[test]
    fn refusal_message_includes_budget_counts() {
        let cause = serde_json::json!({
            "reason": "DisruptionBudget",
            "message": "The disruption budget zk needs 2 healthy pods and has 2 currently",
        });
        let details: StatusDetails =
            serde_json::from_value(serde_json::json!({"causes": [cause]})).unwrap();
        let status = Status::failure(
            "Cannot evict pod as it would violate the pod's disruption budget.",
            "TooManyRequests",
        )
        .with_code(429);
        assert_eq!(
            refusal_message(&status),
            "Cannot evict pod as it would violate the pod's disruption budget."
        );
        assert_eq!(
            refusal_message(&status.with_details(details)),
            "The disruption budget zk needs 2 healthy pods and has 2 currently"
        );
    }
}
