//! Stackable's `ZookeeperZnode` objects, each of which gives an application such as Kafka a
//! subtree. They are only read to plan a deletion.

use kube::{
    Api,
    api::{ApiResource, DynamicObject, GroupVersionKind, ListParams},
};
use menagerie_model::Permission;
use tracing::debug;

use super::{Cluster, write::with_timeout};

/// Lets a deletion plan list the applications that lose their data.
pub const LIST_CHROOTS: Permission =
    Permission::new("list", "zookeeper.stackable.tech", "zookeeperznodes");

impl Cluster {
    /// Returns the `ZookeeperZnode`s of a `ZookeeperCluster` as `namespace/name`. Empty if the read
    /// is forbidden or fails.
    pub async fn chroots(&self, namespace: &str, cluster: &str) -> Vec<String> {
        let resource = ApiResource::from_gvk(&GroupVersionKind::gvk(
            "zookeeper.stackable.tech",
            "v1alpha1",
            "ZookeeperZnode",
        ));
        if !self.missing_permissions(&[LIST_CHROOTS], namespace).is_empty() {
            return Vec::new();
        }
        let api: Api<DynamicObject> = match &self.namespace {
            None => Api::all_with(self.client.clone(), &resource),
            Some(only) => Api::namespaced_with(self.client.clone(), only, &resource),
        };
        let result = with_timeout("ZookeeperZnodes".into(), api.list(&ListParams::default())).await;
        let znodes = result
            .inspect_err(|error| debug!(%error, "could not list ZookeeperZnodes"))
            .map(|list| list.items);
        znodes
            .unwrap_or_default()
            .iter()
            .filter(|znode| references(znode, namespace, cluster))
            .filter_map(full_name)
            .collect()
    }
}

/// Returns whether the object refers to this cluster. The reference's namespace defaults to the
/// object's.
fn references(znode: &DynamicObject, namespace: &str, cluster: &str) -> bool {
    let reference = &znode.data["spec"]["clusterRef"];
    let target_namespace = reference["namespace"].as_str().or(znode.metadata.namespace.as_deref());
    reference["name"] == cluster && target_namespace == Some(namespace)
}

fn full_name(znode: &DynamicObject) -> Option<String> {
    Some(format!("{}/{}", znode.metadata.namespace.as_ref()?, znode.metadata.name.as_ref()?))
}
