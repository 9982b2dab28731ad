//! An ensemble's pod template.

use menagerie_model::actions::pod_template::{PodKey, ReadOnlyReason};
use menagerie_view::actions::{pages::PodTemplatePage, pod_template::CurrentPodField};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::Time;

/// An ensemble's current pod template.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "object": "StatefulSet zk-orders",
        "items": [{"key": "heapMb", "value": "256", "refused": null}],
        "volumeSize": "10Gi",
        "storageClass": "standard",
        "readAt": "2026-11-25T14:02:17Z"
    })
)]
pub struct PodTemplate {
    /// The object that holds the template. If Menagerie cannot change it for this kind of ensemble,
    /// this is `null` and `items` is empty.
    #[schema(example = "StatefulSet zk-orders")]
    pub object: Option<String>,
    pub items: Vec<PodField>,
    /// The size of each volume (read-only); `null` if the sizes differ.
    pub volume_size: Option<String>,
    /// The storage class of each volume (read-only).
    pub storage_class: Option<String>,
    #[schema(value_type = String, format = DateTime)]
    pub read_at: Time,
}

/// A field of the pod template.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(example = json!({"key": "heapMb", "value": "256", "refused": null}))]
pub struct PodField {
    /// `cpu`, `memory`, `heapMb`, `nodeSelector`, `tolerations`, `antiAffinity`, `labels`,
    /// `annotations`, `logLevel`, `logFormat`, `jvmOptions`, `nodeAffinity`, `zoneSpread`,
    /// `cpuLimit`, `imagePullSecrets`, `priorityClass`, `serviceAccount`, `readOnlyRoot` or
    /// `probeType`; for OpenSaola also `logCollection`, `livenessProbe` or `readinessProbe`.
    #[schema(value_type = String, example = "heapMb")]
    pub key: PodKey,
    /// The value, with one entry per line for lists; `null` if unset.
    pub value: Option<String>,
    /// Why the field cannot be changed; `null` if it can.
    #[schema(value_type = Option<String>)]
    pub refused: Option<ReadOnlyReason>,
}

impl From<PodTemplatePage> for PodTemplate {
    fn from(page: PodTemplatePage) -> Self {
        Self {
            object: page.object.map(|object| object.title()),
            items: page.fields.into_iter().map(PodField::from).collect(),
            volume_size: page.volume.size,
            storage_class: page.volume.storage_class,
            read_at: page.read_at.into(),
        }
    }
}

impl From<CurrentPodField> for PodField {
    fn from(field: CurrentPodField) -> Self {
        Self { key: field.key, value: field.value, refused: field.read_only_reason }
    }
}
