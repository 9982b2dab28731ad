//! Reads a namespace's quotas on pod resources and storage.

use k8s_openapi::api::core::v1::ResourceQuota;
use kube::{Api, api::ListParams};
use menagerie_model::plan::preflight::QuotaUsage;

use super::{LIST_QUOTAS, try_request};
use crate::Cluster;

impl Cluster {
    pub(super) async fn quotas(&self, namespace: &str) -> Vec<QuotaUsage> {
        self.list_quotas(namespace).await.into_iter().flatten().flat_map(pod_usage).collect()
    }

    /// Returns the quotas on all storage, and on that of one StorageClass.
    pub async fn storage_quotas(&self, namespace: &str) -> Vec<QuotaUsage> {
        self.list_quotas(namespace)
            .await
            .into_iter()
            .flatten()
            .flat_map(|quota| usage(quota, |resource| resource.ends_with("requests.storage")))
            .collect()
    }

    /// Returns the quotas without scopes, and whether the namespace may have others.
    pub(super) async fn all_quotas(&self, namespace: &str) -> (Vec<QuotaUsage>, bool) {
        let Some(quotas) = self.list_quotas(namespace).await else { return (Vec::new(), true) };
        let has_scoped = quotas.iter().any(is_scoped);
        (quotas.into_iter().flat_map(|quota| usage(quota, |_| true)).collect(), has_scoped)
    }

    async fn list_quotas(&self, namespace: &str) -> Option<Vec<ResourceQuota>> {
        if !self.missing_permissions(&[LIST_QUOTAS], namespace).is_empty() {
            return None;
        }
        let quotas: Api<ResourceQuota> = Api::namespaced(self.client.clone(), namespace);
        try_request("the quotas".into(), quotas.list(&ListParams::default()))
            .await
            .map(|list| list.items)
    }
}

fn is_scoped(quota: &ResourceQuota) -> bool {
    quota.spec.as_ref().is_some_and(|spec| {
        spec.scope_selector.is_some()
            || spec.scopes.as_ref().is_some_and(|scopes| !scopes.is_empty())
    })
}

fn pod_usage(quota: ResourceQuota) -> Vec<QuotaUsage> {
    usage(quota, is_pod_resource)
}

/// Returns a quota's usage of the wanted resources. Skips scoped quotas, because it is unknown
/// which objects they count.
fn usage(quota: ResourceQuota, is_wanted: fn(&str) -> bool) -> Vec<QuotaUsage> {
    if is_scoped(&quota) {
        return Vec::new();
    }
    let name = quota.metadata.name.unwrap_or_default();
    let status = quota.status.unwrap_or_default();
    let used = status.used.unwrap_or_default();
    let limits =
        status.hard.unwrap_or_default().into_iter().filter(|(resource, _)| is_wanted(resource));
    limits
        .map(|(resource, hard)| {
            let used = used.get(&resource).map(|used| used.0.clone()).unwrap_or_default();
            QuotaUsage { quota: name.clone(), resource, used, hard: hard.0 }
        })
        .collect()
}

/// Returns whether a new pod consumes the resource. Its claims and other objects already exist.
fn is_pod_resource(resource: &str) -> bool {
    let resource = resource.trim_start_matches("requests.").trim_start_matches("limits.");
    ["pods", "count/pods", "cpu", "memory", "ephemeral-storage"].contains(&resource)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn only_unscoped_pod_quotas_are_read() {
        let quota = |spec: serde_json::Value| -> ResourceQuota {
            let amounts =
                json!({"requests.memory": "2Gi", "persistentvolumeclaims": "3", "pods": "3"});
            serde_json::from_value(json!({
                "metadata": {"name": "team"},
                "spec": spec,
                "status": {"hard": amounts, "used": {"pods": "4"}},
            }))
            .unwrap()
        };
        let usage = |spec| {
            pod_usage(quota(spec))
                .into_iter()
                .map(|quota| (quota.resource, quota.used, quota.hard))
                .collect::<Vec<_>>()
        };
        let text = String::from;
        assert_eq!(
            usage(json!({})),
            [
                (text("pods"), text("4"), text("3")),
                (text("requests.memory"), text(""), text("2Gi"))
            ]
        );
        assert_eq!(usage(json!({"scopes": ["BestEffort"]})), []);
    }
}
