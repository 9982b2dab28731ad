//! Sets the member count in an operator's custom resource, with the resource version as a
//! precondition. No other field is changed.

use kube::{Api, api::DynamicObject};
use menagerie_model::{
    Uid,
    ensemble::driver::{DriverKind, OwnerSize},
};
use serde_json::json;

use super::{PatchTarget, WriteError, with_timeout};
use crate::{Cluster, driver::driver, merge_patch::nest};

/// A custom resource's member count, just fetched from the API server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LiveSize {
    pub uid: Uid,
    pub resource_version: String,
    pub declared: Option<u16>,
}

impl Cluster {
    /// Fetches the declared member count. Returns `None` if the resource doesn't exist.
    pub async fn fetch_owner_size(
        &self,
        namespace: &str,
        size: &OwnerSize,
    ) -> Result<Option<LiveSize>, WriteError> {
        let owner = with_timeout(
            size.object.clone(),
            self.owners_api(namespace, size.driver).get_opt(&size.name),
        )
        .await?;
        Ok(owner.map(|object| LiveSize {
            declared: size
                .path
                .iter()
                .try_fold(&object.data, |value, key| value.get(key))
                .and_then(|number| number.as_u64().or_else(|| number.as_str()?.trim().parse().ok()))
                .and_then(|number| u16::try_from(number).ok()),
            uid: object.metadata.uid.unwrap_or_default().into(),
            resource_version: object.metadata.resource_version.unwrap_or_default(),
        }))
    }

    /// Sets the member count if the resource version still matches.
    pub async fn set_owner_size(
        &self,
        namespace: &str,
        size: &OwnerSize,
        members: u16,
        resource_version: &str,
        dry_run: bool,
    ) -> Result<(), WriteError> {
        let patch = nest(&size.path, json!(members));
        self.patch_target(
            namespace,
            &PatchTarget::Owner(size.clone()),
            patch,
            resource_version,
            dry_run,
        )
        .await
    }

    pub(super) fn owners_api(&self, namespace: &str, kind: DriverKind) -> Api<DynamicObject> {
        Api::namespaced_with(self.client.clone(), namespace, &driver(kind).resource())
    }
}
