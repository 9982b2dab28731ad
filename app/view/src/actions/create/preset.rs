//! Fills the form for a new ensemble from a preset.

use menagerie_model::{
    IntoEnumIterator,
    access::Scope,
    actions::create::{ClusterOffer, Preset, VersionOffer},
    ensemble::driver::DriverKind,
};

use super::{CreateForm, CreateOffer};

/// The value of [`CreateForm::preset`] that keeps the sizes as they were entered.
pub const CUSTOM_SIZE: &str = "custom";

impl CreateForm {
    /// Returns a form for a small first ensemble, filled in from `offer`. Fields without an option
    /// are left for the user.
    #[must_use]
    pub fn first_ensemble(offer: &CreateOffer) -> Self {
        let has_default_class =
            |cluster: &&ClusterOffer| cluster.storage_classes.iter().any(|class| class.default);
        let cluster =
            offer.clusters.iter().find(has_default_class).or_else(|| offer.clusters.first());
        let is_stateful_set = |version: &&VersionOffer| version.driver == DriverKind::StatefulSet;
        Self {
            cluster: cluster.map(|cluster| cluster.name.clone()).unwrap_or_default(),
            namespace: cluster
                .and_then(|cluster| cluster.only_namespace.clone())
                .unwrap_or_else(|| "zookeeper".into()),
            name: "zookeeper".into(),
            version: offer
                .versions
                .iter()
                .find(is_stateful_set)
                .map(|version| version.version.clone())
                .unwrap_or_default(),
            review: true,
            ..Self::default()
        }
    }

    /// Fills in as much of cluster, namespace and name as the scope determines.
    #[must_use]
    pub fn located_in(self, scope: &Scope) -> Self {
        let [cluster, namespace, name] =
            scope.parts().map(|part| part.unwrap_or_default().to_owned());
        Self { cluster, namespace, name, ..self }
    }

    /// Fills in the sizes and features of the requested preset, if any.
    #[must_use]
    pub fn apply_preset(self) -> Self {
        match self.preset.parse::<Preset>().ok() {
            Some(preset) => self.with_preset(preset).with_features_of(preset),
            None => self,
        }
    }

    /// Fills in the features that were left empty. None of them asks anything of clients.
    #[must_use]
    pub fn with_features_of(mut self, preset: Preset) -> Self {
        if preset == Preset::Production && self.driver.trim() == DriverKind::StatefulSet.into_str()
        {
            let features = [
                (&mut self.tls, "menagerie"),
                (&mut self.member_sasl, "yes"),
                (&mut self.metrics, "yes"),
                (&mut self.zone_spread, "preferred"),
            ];
            features
                .into_iter()
                .filter(|(input, _)| input.is_empty())
                .for_each(|(input, value)| *input = value.into());
        }
        self
    }

    #[must_use]
    pub fn with_preset(self, preset: Preset) -> Self {
        let [members, cpu, memory, heap_mb, storage] = preset.sizes().map(str::to_owned);
        Self { members, cpu, memory, heap_mb, storage, preset: String::new(), ..self }
    }

    /// Returns the preset to show as selected, or `None` for a custom size.
    pub fn selected_preset(&self) -> Option<Preset> {
        Preset::iter().find(|preset| self.preset != CUSTOM_SIZE && self.matches_preset(*preset))
    }

    /// Returns whether nothing was entered except, perhaps, cluster, namespace and name.
    pub fn is_untouched(&self) -> bool {
        self.clone().located_in(&Scope::Everything) == Self::default()
    }

    /// Returns whether a field differs from its default, other than those that a preset sets, the
    /// location and the version.
    pub fn has_advanced_input(&self) -> bool {
        let defaults = self
            .selected_preset()
            .map_or_else(Self::default, |preset| Self::default().with_preset(preset));
        let rest =
            Self { version: String::new(), preset: String::new(), review: false, ..self.clone() };
        rest.located_in(&Scope::Everything) != defaults
    }

    /// Returns whether the form's sizes equal the preset's.
    pub fn matches_preset(&self, preset: Preset) -> bool {
        [&self.members, &self.cpu, &self.memory, &self.heap_mb, &self.storage]
            .map(|value| value.trim())
            == preset.sizes()
    }
}

#[cfg(test)]
mod tests {
    use menagerie_model::actions::create::{StorageClass, platform::MissingPrerequisite};

    use super::*;

    #[test]
    fn preset_fills_only_sizes() {
        let input = CreateForm {
            name: "zk-shop".into(),
            preset: "production".into(),
            review: true,
            ..CreateForm::default()
        };
        let form = input.apply_preset();
        assert!(
            form.matches_preset(Preset::Production) && !form.matches_preset(Preset::Development)
        );
        assert_eq!((form.name.as_str(), form.review, form.preset.as_str()), ("zk-shop", true, ""));
    }

    #[test]
    fn only_input_beyond_preset_and_location_is_advanced() {
        let simple = CreateForm { name: "zk-shop".into(), ..CreateForm::default() };
        let production = simple.clone().with_preset(Preset::Production);
        assert!(!simple.has_advanced_input() && !production.has_advanced_input());
        assert!(CreateForm { memory: "8Gi".into(), ..production }.has_advanced_input());
        assert!(CreateForm { volumes: "delete".into(), ..simple }.has_advanced_input());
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
        let version = |version: &str, driver| VersionOffer {
            version: version.into(),
            image: String::new(),
            driver,
        };
        let offer = CreateOffer {
            clusters: vec![cluster("old", false), cluster("kind", true)],
            versions: vec![
                version("3.9.5", DriverKind::Pravega),
                version("3.9.4", DriverKind::StatefulSet),
            ],
        };
        let first = CreateForm::first_ensemble(&offer);
        assert_eq!(
            [&*first.cluster, &*first.namespace, &*first.name, &*first.version],
            ["kind", "zookeeper", "zookeeper", "3.9.4"]
        );
        let empty = CreateForm::first_ensemble(&CreateOffer { clusters: vec![], versions: vec![] });
        assert_eq!((empty.cluster.as_str(), empty.version.as_str()), ("", ""));
    }

    #[test]
    fn unknown_preset_changes_nothing() {
        let input = CreateForm { preset: "huge".into(), ..CreateForm::default() };
        assert_eq!(input.clone().apply_preset(), input);
    }
}
