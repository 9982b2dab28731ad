//! Requests more storage for a PersistentVolumeClaim, and reads how far its expansion is.

use k8s_openapi::api::core::v1::PersistentVolumeClaim;
use kube::{Api, api::Patch};
use menagerie_model::{actions::expand_volumes::GrowingClaim, kubernetes::quantity::Quantity};
use serde_json::json;

use super::{WriteError, patch_params, with_timeout};
use crate::{Cluster, claims};

/// The progress of one claim's expansion.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Expansion {
    Done,
    /// Holds the capacity so far and the claim's conditions.
    Pending(String),
    /// The volume has grown, and its file system has yet to.
    AwaitsNode(String),
    /// The storage provider has rejected the size for good. Holds the same text.
    Infeasible(String),
    /// The planned claim was deleted.
    Gone,
}

impl Cluster {
    /// Requests `storage` for a claim unless that has been done, and returns the progress before
    /// this call.
    pub async fn expand_claim(
        &self,
        namespace: &str,
        planned: &GrowingClaim,
        storage: &str,
        dry_run: bool,
    ) -> Result<Expansion, WriteError> {
        let api: Api<PersistentVolumeClaim> = Api::namespaced(self.client.clone(), namespace);
        let object = format!("PersistentVolumeClaim {}", planned.name);
        let live = with_timeout(object.clone(), api.get_opt(&planned.name)).await?;
        let Some(live) =
            live.filter(|live| live.metadata.uid.as_deref() == Some(planned.uid.as_str()))
        else {
            return Ok(Expansion::Gone);
        };
        let progress = progress(&live, storage);
        if progress == Expansion::Done
            || !planned.needs_write(claims::requested(&live).unwrap_or_default(), storage)
        {
            return Ok(progress);
        }
        let patch = json!({
            "metadata": {"resourceVersion": live.metadata.resource_version},
            "spec": {"resources": {"requests": {"storage": storage}}},
        });
        let params = patch_params(dry_run);
        match with_timeout(
            object,
            api.patch_metadata(&planned.name, &params, &Patch::Merge(&patch)),
        )
        .await
        {
            // After a conflict the claim stays pending, so the caller tries again.
            Ok(_) | Err(WriteError::Conflict { .. }) => Ok(progress),
            Err(WriteError::NotFound { .. }) => Ok(Expansion::Gone),
            Err(error) => Err(error),
        }
    }
}

/// Judges by the capacity, which Kubernetes raises only once the file system has grown too.
fn progress(claim: &PersistentVolumeClaim, storage: &str) -> Expansion {
    let wanted = Quantity::parse(storage);
    let capacity = claims::capacity(claim).unwrap_or_default();
    if Quantity::parse(capacity) >= wanted {
        return Expansion::Done;
    }
    let status = claim.status.clone().unwrap_or_default();
    let mut parts = vec![capacity.to_owned()];
    for condition in
        status.conditions.into_iter().flatten().filter(|condition| condition.status == "True")
    {
        let error = if condition.type_.ends_with("Error") { condition.message } else { None };
        parts.push(error.unwrap_or(condition.type_));
    }
    // The state may still be that of an earlier, larger request.
    let attempted =
        status.allocated_resources.and_then(|sizes| Quantity::parse(&sizes.get("storage")?.0));
    let is_infeasible = status
        .allocated_resource_statuses
        .iter()
        .flatten()
        .any(|(_, state)| state.ends_with("ResizeInfeasible"));
    let text = parts.join(", ");
    let awaits_node = parts.iter().any(|part| part == "FileSystemResizePending")
        && (attempted.is_none() || attempted == wanted);
    match (is_infeasible && attempted == wanted, awaits_node) {
        (true, _) => Expansion::Infeasible(text),
        (false, true) => Expansion::AwaitsNode(text),
        (false, false) => Expansion::Pending(text),
    }
}
