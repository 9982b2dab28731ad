//! Repairs the status of pravega's `ZookeeperCluster` after a failed upgrade, or when existing data
//! is adopted. The operator never recovers by itself: after `UpgradeFailed` it stops reconciling.

use kube::api::Patch;
use menagerie_model::{Uid, ensemble::driver::DriverKind};
use serde_json::{Value, json};

use super::{WriteError, patch_params, with_timeout};
use crate::{
    Cluster,
    driver::pravega::upgrade_status::{clear_upgrade_patch, is_blocked},
};

/// A resource's upgrade status, just fetched from the API server.
#[derive(Clone, Debug, PartialEq)]
pub struct LiveUpgrade {
    /// The UIDs of the resource and of its owners.
    pub uids: Vec<Uid>,
    pub resource_version: String,
    /// Whether an upgrade has failed or is in progress.
    pub is_blocked: bool,
    status: Value,
}

impl Cluster {
    /// Fetches the upgrade status. Returns `None` if the resource doesn't exist.
    pub async fn fetch_upgrade(
        &self,
        namespace: &str,
        cluster: &str,
    ) -> Result<Option<LiveUpgrade>, WriteError> {
        let api = self.owners_api(namespace, DriverKind::Pravega);
        let object = with_timeout(title(cluster), api.get_opt(cluster)).await?;
        Ok(object.map(|object| LiveUpgrade {
            is_blocked: is_blocked(&object.data["status"]),
            status: object.data["status"].clone(),
            uids: object
                .metadata
                .owner_references
                .into_iter()
                .flatten()
                .map(|owner| owner.uid)
                .chain(object.metadata.uid)
                .map(Uid::from)
                .collect(),
            resource_version: object.metadata.resource_version.unwrap_or_default(),
        }))
    }

    /// Sets `status.metaRootCreated`. Returns `false` if the resource doesn't exist yet.
    ///
    /// Adopted data already contains the operator's metadata znode. Without the flag, the operator
    /// would keep failing to create it and reconcile nothing.
    pub async fn mark_meta_root_created(
        &self,
        namespace: &str,
        cluster: &str,
    ) -> Result<bool, WriteError> {
        let params = patch_params(false);
        let api = self.owners_api(namespace, DriverKind::Pravega);
        let patch = Patch::Merge(json!({"status": {"metaRootCreated": true}}));
        match with_timeout(title(cluster), api.patch_status(cluster, &params, &patch)).await {
            Ok(_) => Ok(true),
            Err(WriteError::NotFound { .. }) => Ok(false),
            Err(error) => Err(error),
        }
    }

    /// Clears the failed or running upgrade from the status if the resource version still matches.
    pub async fn clear_upgrade(
        &self,
        namespace: &str,
        cluster: &str,
        live: &LiveUpgrade,
        dry_run: bool,
    ) -> Result<(), WriteError> {
        let params = patch_params(dry_run);
        let mut patch = clear_upgrade_patch(&live.status);
        patch["metadata"] = json!({"resourceVersion": live.resource_version});
        let api = self.owners_api(namespace, DriverKind::Pravega);
        with_timeout(title(cluster), api.patch_status(cluster, &params, &Patch::Merge(&patch)))
            .await
            .map(|_| ())
    }
}

fn title(cluster: &str) -> String {
    format!("ZookeeperCluster {cluster}")
}
