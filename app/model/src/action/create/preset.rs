//! The sizes that the OpenSaola package recommends. A preset only fills in the form, so every value can still be changed.

use serde::{Deserialize, Serialize};
use strum::{EnumString, IntoStaticStr};

use super::{ClusterOffer, CreateForm, CreateOffer, VersionOffer};
use crate::ensemble::driver::DriverKind;

/// A recommended set of sizes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, EnumString, IntoStaticStr)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum Preset {
    /// One member, for data that can be recreated.
    Development,
    /// Three members, which survive the loss of one.
    Production,
}

impl Preset {
    pub const ALL: [Preset; 2] = [Preset::Development, Preset::Production];

    /// Returns the key used in URLs.
    pub const fn key(self) -> &'static str {
        self.into_str()
    }

    pub fn from_key(key: &str) -> Option<Self> {
        key.parse().ok()
    }

    /// Returns members, CPU, memory, heap in MiB and volume size. The heap is half of the memory, which leaves the rest for buffers and the
    /// page cache.
    pub const fn sizes(self) -> [&'static str; 5] {
        match self {
            Preset::Development => ["1", "1", "2Gi", "1024", "20Gi"],
            Preset::Production => ["3", "2", "4Gi", "2048", "50Gi"],
        }
    }
}

impl CreateForm {
    /// Returns a form for a small first ensemble, filled in from `offer`. Fields without an option are left for the user.
    #[must_use]
    pub fn first_ensemble(offer: &CreateOffer) -> Self {
        let has_default_class = |cluster: &&ClusterOffer| cluster.storage_classes.iter().any(|class| class.default);
        let cluster = offer.clusters.iter().find(has_default_class).or_else(|| offer.clusters.first());
        let is_stateful_set = |version: &&VersionOffer| version.driver == DriverKind::StatefulSet;
        Self {
            cluster: cluster.map(|cluster| cluster.name.clone()).unwrap_or_default(),
            namespace: cluster.and_then(|cluster| cluster.only_namespace.clone()).unwrap_or_else(|| "zookeeper".into()),
            name: "zookeeper".into(),
            version: offer.versions.iter().find(is_stateful_set).map(|version| version.version.clone()).unwrap_or_default(),
            review: "yes".into(),
            ..Self::default()
        }
    }

    /// Fills in the sizes of the requested preset, if any. Clears `review` so that the user sees the values first.
    #[must_use]
    pub fn apply_preset(self) -> Self {
        let Some(preset) = Preset::ALL.into_iter().find(|preset| preset.key() == self.preset) else { return self };
        let [members, cpu, memory, heap_mb, storage] = preset.sizes().map(str::to_owned);
        Self { members, cpu, memory, heap_mb, storage, preset: String::new(), review: String::new(), ..self }
    }

    /// Returns whether the form's sizes equal the preset's.
    pub fn matches_preset(&self, preset: Preset) -> bool {
        [&self.members, &self.cpu, &self.memory, &self.heap_mb, &self.storage].map(|value| value.trim()) == preset.sizes()
    }
}

#[cfg(test)]
mod tests {
    use super::{
        super::{StorageClass, platform::MissingPrerequisite},
        *,
    };

    #[test]
    fn preset_fills_only_sizes_and_clears_review() {
        let input = CreateForm { name: "zk-shop".into(), preset: "production".into(), review: "yes".into(), ..CreateForm::default() };
        let form = input.apply_preset();
        assert!(form.matches_preset(Preset::Production) && !form.matches_preset(Preset::Development));
        assert_eq!((form.name.as_str(), form.review.as_str(), form.preset.as_str()), ("zk-shop", "", ""));
    }

    #[test]
    fn first_ensemble_uses_offered_defaults() {
        let cluster = |name: &str, default| ClusterOffer {
            name: name.into(),
            namespaces: vec![],
            only_namespace: None,
            drivers: vec![DriverKind::StatefulSet],
            operators: vec![],
            package: Err(MissingPrerequisite::Platform),
            storage_classes: vec![StorageClass { name: "standard".into(), default }],
            can_list_classes: true,
        };
        let version = |version: &str, driver| VersionOffer { version: version.into(), image: String::new(), driver };
        let offer = CreateOffer {
            clusters: vec![cluster("old", false), cluster("kind", true)],
            versions: vec![version("3.9.5", DriverKind::Pravega), version("3.9.4", DriverKind::StatefulSet)],
        };
        let first = CreateForm::first_ensemble(&offer);
        assert_eq!([&*first.cluster, &*first.namespace, &*first.name, &*first.version], ["kind", "zookeeper", "zookeeper", "3.9.4"]);
        let empty = CreateForm::first_ensemble(&CreateOffer { clusters: vec![], versions: vec![] });
        assert_eq!((empty.cluster.as_str(), empty.version.as_str()), ("", ""));
    }

    #[test]
    fn unknown_preset_changes_nothing() {
        let input = CreateForm { preset: "huge".into(), ..CreateForm::default() };
        assert_eq!(input.clone().apply_preset(), input);
    }
}
