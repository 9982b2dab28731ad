//! The pod template as its form shows it.

pub mod form;
pub mod value;

use menagerie_model::{
    IntoEnumIterator,
    actions::pod_template::{PodKey, PodTemplateSource, PodValues, ReadOnlyReason},
};
use serde::{Deserialize, Serialize};

/// A pod template field and its current value.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CurrentPodField {
    pub key: PodKey,
    /// `None` if unset.
    pub value: Option<String>,
    /// The reason that the field is read-only, if it is.
    pub read_only_reason: Option<ReadOnlyReason>,
}

/// The volume properties, which can't be changed once the volumes exist.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CurrentVolume {
    /// The size of each volume if all are equal, such as `10Gi`.
    pub size: Option<String>,
    pub storage_class: Option<String>,
}

impl CurrentPodField {
    /// Returns the fields of `source` in form order. `read_only` lists the fields that are
    /// read-only for this particular ensemble.
    pub fn all(
        source: PodTemplateSource,
        values: &PodValues,
        read_only: &[(PodKey, ReadOnlyReason)],
    ) -> Vec<CurrentPodField> {
        let field = |key: PodKey| CurrentPodField {
            key,
            value: values.get(&key).cloned(),
            read_only_reason: source.read_only_reason(key, read_only),
        };
        PodKey::iter()
            .filter(|key| source.path(*key) != Err(ReadOnlyReason::NotOpenSaola))
            .map(field)
            .collect()
    }
}

#[cfg(test)]
mod tests;
