//! Sizes that belong together, as the platform's package recommends them. They fill the form; everything can be changed afterwards.

use super::{ClusterOffer, CreateForm, CreateOffer, VersionOffer};
use crate::ensemble::driver::DriverKind;

/// A recommendation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Preset {
    /// One member: what is lost with it can be made again.
    Development,
    /// Three members, which survive the loss of one.
    Production,
}

impl Preset {
    /// All of them.
    pub const ALL: [Preset; 2] = [Preset::Development, Preset::Production];

    /// The word in URLs.
    pub const fn key(self) -> &'static str {
        match self {
            Preset::Development => "development",
            Preset::Production => "production",
        }
    }

    /// Members, CPU, memory, heap in MiB and volume. The heap is half of the memory: the rest is for buffers and for the file system's cache.
    const fn sizes(self) -> [&'static str; 5] {
        match self {
            Preset::Development => ["1", "1", "2Gi", "1024", "20Gi"],
            Preset::Production => ["3", "2", "4Gi", "2048", "50Gi"],
        }
    }
}

impl CreateForm {
    /// The first ensemble of a cluster that has none: small, with what the cluster offers. What it does not offer is left for a person to fill.
    #[must_use]
    pub fn first(offer: &CreateOffer) -> Self {
        let has_volumes = |cluster: &&ClusterOffer| cluster.storage_classes.iter().any(|class| class.default);
        let cluster = offer.clusters.iter().find(has_volumes).or_else(|| offer.clusters.first());
        let plain = |version: &&VersionOffer| version.driver == DriverKind::StatefulSet;
        Self {
            cluster: cluster.map(|cluster| cluster.name.clone()).unwrap_or_default(),
            namespace: cluster.and_then(|cluster| cluster.only_namespace.clone()).unwrap_or_else(|| "zookeeper".into()),
            name: "zookeeper".into(),
            version: offer.versions.iter().find(plain).map(|version| version.version.clone()).unwrap_or_default(),
            review: "yes".into(),
            ..Self::default()
        }
    }

    /// The form with the sizes of the preset that was asked for, to be looked at before anything is reviewed; unchanged where none was.
    #[must_use]
    pub fn preset(self) -> Self {
        let Some(preset) = Preset::ALL.into_iter().find(|preset| preset.key() == self.preset) else { return self };
        let [members, cpu, memory, heap_mb, storage] = preset.sizes().map(str::to_owned);
        Self { members, cpu, memory, heap_mb, storage, preset: String::new(), review: String::new(), ..self }
    }

    /// Whether the sizes are those of a preset.
    pub fn is(&self, preset: Preset) -> bool {
        [&self.members, &self.cpu, &self.memory, &self.heap_mb, &self.storage].map(|value| value.trim()) == preset.sizes()
    }
}

#[cfg(test)]
mod tests {
    use super::{
        super::{StorageClass, platform::PlatformLack},
        *,
    };

    #[test]
    fn a_preset_fills_the_sizes_keeps_what_was_typed_beside_and_asks_for_no_review_yet() {
        let typed = CreateForm { name: "zk-shop".into(), preset: "production".into(), review: "yes".into(), ..CreateForm::default() };
        let form = typed.preset();
        assert!(form.is(Preset::Production) && !form.is(Preset::Development));
        assert_eq!((form.name.as_str(), form.review.as_str(), form.preset.as_str()), ("zk-shop", "", ""));
    }

    #[test]
    fn a_first_ensemble_takes_what_the_clusters_offer() {
        let cluster = |name: &str, default| ClusterOffer {
            name: name.into(),
            namespaces: vec![],
            only_namespace: None,
            drivers: vec![DriverKind::StatefulSet],
            operators: vec![],
            package: Err(PlatformLack::Platform),
            storage_classes: vec![StorageClass { name: "standard".into(), default }],
            sees_classes: true,
        };
        let version = |version: &str, driver| VersionOffer { version: version.into(), image: String::new(), driver };
        let offer = CreateOffer {
            clusters: vec![cluster("old", false), cluster("kind", true)],
            versions: vec![version("3.9.5", DriverKind::Pravega), version("3.9.4", DriverKind::StatefulSet)],
        };
        let first = CreateForm::first(&offer);
        assert_eq!([&*first.cluster, &*first.namespace, &*first.name, &*first.version], ["kind", "zookeeper", "zookeeper", "3.9.4"]);
        let nothing = CreateForm::first(&CreateOffer { clusters: vec![], versions: vec![] });
        assert_eq!((nothing.cluster.as_str(), nothing.version.as_str()), ("", ""));
    }

    #[test]
    fn a_word_that_is_no_preset_changes_nothing() {
        let typed = CreateForm { preset: "huge".into(), ..CreateForm::default() };
        assert_eq!(typed.clone().preset(), typed);
    }
}
