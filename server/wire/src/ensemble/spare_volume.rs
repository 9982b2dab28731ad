//! Volumes that no member uses.

use menagerie_i18n::ENGLISH;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// A volume that no desired member uses.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(example = json!({"claim": "data-zk-orders-3", "phase": "Bound", "size": "10Gi", "storageClass": "standard", "pod": "zk-orders-3", "members": 4,
    "made": "2026-11-25T14:02:17Z", "ofEarlier": false, "usedAgain": "by zk-orders-3, once the StatefulSet has 4 replicas"}))]
pub struct SpareVolume {
    /// The PersistentVolumeClaim.
    #[schema(example = "data-zk-orders-3")]
    pub claim: String,
    /// `Bound`, `Pending` or `Lost`.
    #[schema(example = "Bound")]
    pub phase: String,
    pub size: Option<String>,
    pub storage_class: Option<String>,
    /// The pod that would mount the volume if it were recreated.
    #[schema(example = "zk-orders-3")]
    pub pod: String,
    /// The smallest ensemble size that includes that pod; null if no size does.
    pub members: Option<u16>,
    /// When the claim was created.
    #[schema(format = DateTime)]
    pub made: Option<String>,
    /// Whether the volume predates the StatefulSet, and so was left by an earlier one of the same name.
    pub of_earlier: bool,
    /// A description of how the volume would be reused.
    pub used_again: String,
}

impl SpareVolume {
    pub(super) fn new(
        spare: &menagerie_model::ensemble::member::SpareVolume,
        scaling_method: menagerie_model::ensemble::driver::ScalingMethod,
    ) -> Self {
        let volume = spare.volume.clone();
        Self {
            claim: volume.claim,
            phase: volume.phase,
            size: volume.size,
            storage_class: volume.storage_class,
            pod: spare.pod.clone(),
            members: spare.members,
            made: spare.created_at.map(menagerie_model::Timestamp::rfc3339),
            of_earlier: spare.is_inherited,
            used_again: (ENGLISH.ensemble.spare_volumes.reuse_text)(spare, scaling_method),
        }
    }
}
