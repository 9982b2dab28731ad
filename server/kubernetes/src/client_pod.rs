//! Looks up pods by IP address, one request each, to name an ensemble's clients.

use std::time::Duration;

use futures::{StreamExt, stream};
use k8s_openapi::api::core::v1::Pod;
use kube::{Api, api::ListParams};
use menagerie_core::error::LogError;
use menagerie_model::ensemble::client::ClientPod;
use moka::future::Cache;

use super::{Cluster, driver::created_at, owners::controller, write::with_timeout};

const MAX_CONCURRENT_LOOKUPS: usize = 8;
/// Maximum uncached lookups per request. Later requests fill in the rest.
const MAX_LOOKUPS: usize = 200;
const MAX_CACHED: u64 = 10_000;
/// Entries expire because an address can be reassigned to another pod.
const CACHE_TTL: Duration = Duration::from_secs(60);

/// A cache of recent lookups.
pub(super) struct PodsByAddress(Cache<String, Option<ClientPod>>);

impl Default for PodsByAddress {
    fn default() -> Self {
        Self(Cache::builder().max_capacity(MAX_CACHED).time_to_live(CACHE_TTL).build())
    }
}

impl Cluster {
    /// Returns the pod for each address, in order. An address shared by several pods, as with host
    /// networking, yields `None`.
    pub async fn pods_at(&self, addresses: Vec<String>) -> Vec<Option<ClientPod>> {
        let cache = &self.pods_by_address.0;
        let mut lookups = 0;
        let find = |address: String| {
            let is_cached = cache.contains_key(&address);
            lookups += usize::from(!is_cached);
            let is_allowed = is_cached || lookups <= MAX_LOOKUPS;
            async move {
                if is_allowed {
                    cache.get_with(address.clone(), self.pod_at(address)).await
                } else {
                    None
                }
            }
        };
        let requests: Vec<_> = addresses.into_iter().map(find).collect();
        stream::iter(requests).buffered(MAX_CONCURRENT_LOOKUPS).collect().await
    }

    async fn pod_at(&self, address: String) -> Option<ClientPod> {
        let pods: Api<Pod> = match &self.namespace {
            Some(namespace) => Api::namespaced(self.client.clone(), namespace),
            None => Api::all(self.client.clone()),
        };
        // The field has no index, so the API server's cache should answer instead of etcd. It
        // ignores a limit.
        let params = ListParams::default().fields(&format!("status.podIP={address}")).match_any();
        let matching = with_timeout(format!("the pod at {address}"), pods.list(&params))
            .await
            .ok_or_debug("could not find a client's pod")?
            .items;
        let [pod] = <[Pod; 1]>::try_from(matching).ok()?;
        let workload = controller(&pod.metadata).map(|owner| match owner.kind.as_str() {
            // Show the Deployment, since the hash in a ReplicaSet's name is meaningless to users.
            "ReplicaSet" => format!(
                "Deployment {}",
                owner.name.rsplit_once('-').map_or(owner.name.as_str(), |(name, _)| name)
            ),
            kind => format!("{kind} {}", owner.name),
        });
        Some(ClientPod {
            created_at: created_at(&pod.metadata),
            namespace: pod.metadata.namespace?,
            name: pod.metadata.name?,
            node: pod.spec.and_then(|spec| spec.node_name),
            workload,
        })
    }
}
