//! Stops and starts an ensemble, with the resource version as a precondition. A Menagerie-managed
//! StatefulSet is scaled to zero and annotated with its previous size. A custom resource may have a
//! flag.

use menagerie_model::Uid;
use serde_json::json;

use super::{PatchTarget, WriteError, target::contains, with_timeout};
use crate::{
    Cluster,
    driver::{
        driver,
        stateful_set::patch::{StopCommand, stop_patch},
    },
};

/// An object's stopped state, just fetched from the API server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LiveStopState {
    pub uid: Uid,
    pub resource_version: String,
    /// The StatefulSet's replicas, or `None` for a custom resource, which has a flag instead.
    pub replicas: Option<u16>,
    pub is_stopped: bool,
}

impl Cluster {
    /// Fetches the stopped state. Returns `None` if the object doesn't exist.
    pub async fn fetch_stop_state(
        &self,
        namespace: &str,
        target: &PatchTarget,
    ) -> Result<Option<LiveStopState>, WriteError> {
        match target {
            PatchTarget::StatefulSet(name) => {
                Ok(self.fetch_replicas(namespace, name).await?.map(|live| LiveStopState {
                    is_stopped: live.replicas == 0,
                    replicas: Some(live.replicas),
                    uid: live.uid,
                    resource_version: live.resource_version,
                }))
            }
            PatchTarget::Owner(owner) => {
                let stopped =
                    driver(owner.driver).stop_patch(true).ok_or_else(|| target.unsupported())?;
                let live = with_timeout(
                    target.title(),
                    self.owners_api(namespace, owner.driver).get_opt(&owner.name),
                )
                .await?;
                Ok(live.map(|object| LiveStopState {
                    is_stopped: contains(&object.data["spec"], &stopped),
                    replicas: None,
                    uid: object.metadata.uid.unwrap_or_default().into(),
                    resource_version: object.metadata.resource_version.unwrap_or_default(),
                }))
            }
        }
    }

    /// Applies the command if the resource version still matches.
    pub async fn set_stop_state(
        &self,
        namespace: &str,
        target: &PatchTarget,
        command: &StopCommand,
        resource_version: &str,
        dry_run: bool,
    ) -> Result<(), WriteError> {
        let patch = match target {
            PatchTarget::StatefulSet(_) => stop_patch(command),
            PatchTarget::Owner(owner) => {
                let is_stopped = matches!(command, StopCommand::Stop { .. });
                json!({
                    "spec": driver(owner.driver).stop_patch(is_stopped).ok_or_else(|| target.unsupported())?,
                })
            }
        };
        self.patch_target(namespace, target, patch, resource_version, dry_run).await
    }
}
