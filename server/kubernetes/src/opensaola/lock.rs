//! The leader lock that all operators in a namespace share, whichever namespaces they watch.
//! Operators waiting for it look ready but do nothing.

use std::collections::BTreeSet;

use k8s_openapi::api::core::v1::ConfigMap;
use kube::Api;
use menagerie_core::error::LogError;
use menagerie_model::{
    Permission, actions::create::platform::ReadyOperator, opensaola::OperatorRow,
};

use crate::{Cluster, write::with_timeout};

/// The ConfigMap that pravega's operator uses as its lock. The pod that holds it is its owner.
const LOCK: &str = "zookeeper-operator-lock";
const GET_CONFIG_MAPS: Permission = Permission::new("get", "", "configmaps");

impl Cluster {
    /// Sets `waits_for` in namespaces with several operators. A lock that can't be read changes
    /// nothing.
    pub async fn read_locks(&self, operators: &mut [OperatorRow]) {
        let is_shared = |namespace: &String| {
            operators.iter().filter(|row| row.namespace == *namespace).count() > 1
        };
        let namespaces: BTreeSet<String> =
            operators.iter().map(|row| row.namespace.clone()).filter(is_shared).collect();
        for namespace in namespaces {
            if let Some(pod) = self.lock_holder(&namespace).await {
                mark_waiting(operators, &namespace, &pod);
            }
        }
    }

    /// Returns the ready operators that aren't known to wait for a lock.
    pub async fn active_operators(&self) -> Vec<ReadyOperator> {
        let mut operators = self.operators();
        self.read_locks(&mut operators).await;
        operators.retain(|row| row.is_ready && !row.baseline.is_empty() && row.waits_for.is_none());
        operators
            .into_iter()
            .map(|row| ReadyOperator { baseline: row.baseline, watches: row.watches })
            .collect()
    }

    async fn lock_holder(&self, namespace: &str) -> Option<String> {
        if self.unreachable_since().is_some()
            || !self.missing_permissions(&[GET_CONFIG_MAPS], namespace).is_empty()
        {
            return None;
        }
        let config_maps: Api<ConfigMap> = Api::namespaced(self.client.clone(), namespace);
        let lock = with_timeout(format!("ConfigMap {LOCK}"), config_maps.get_metadata_opt(LOCK))
            .await
            .ok_or_debug("could not read OpenSaola's lock")??;
        lock.metadata
            .owner_references?
            .into_iter()
            .find(|owner| owner.kind == "Pod")
            .map(|owner| owner.name)
    }
}

/// Marks the other operators of the namespace. The pod's name is its operator's, with two suffixes
/// from the Deployment.
fn mark_waiting(operators: &mut [OperatorRow], namespace: &str, holding_pod: &str) {
    let name = holding_pod.rsplitn(3, '-').nth(2);
    let holder =
        operators.iter().find(|row| row.namespace == namespace && Some(row.name.as_str()) == name);
    let Some(holder) = holder.map(OperatorRow::qualified_name) else { return };
    for row in operators
        .iter_mut()
        .filter(|row| row.namespace == namespace && row.qualified_name() != holder)
    {
        row.waits_for = Some(holder.clone());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn operators_wait_for_namespace_lock_holder() {
        let waiting = |pod: &str| {
            let mut operators =
                [("a", "zk"), ("a", "zk-ha"), ("b", "other")].map(|(namespace, name)| {
                    OperatorRow {
                        namespace: namespace.into(),
                        name: name.into(),
                        ..OperatorRow::default()
                    }
                });
            mark_waiting(&mut operators, "a", pod);
            operators.map(|row| row.waits_for)
        };
        assert_eq!(waiting("zk-5d9c7b6f4-x2k8p"), [None, Some("a/zk".to_owned()), None]);
        assert_eq!(waiting("zk-ha-5d9c7b6f4-x2k8p"), [Some("a/zk-ha".to_owned()), None, None]);
        assert_eq!(waiting("unknown-5d9c7b6f4-x2k8p"), [None, None, None]);
    }
}
