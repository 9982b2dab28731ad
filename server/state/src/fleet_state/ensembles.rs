//! The known ensembles and the parts that they consist of. Kubernetes only lists StatefulSets. Only
//! the members' configuration shows that several of them form one ensemble.

use std::{
    collections::{HashMap, HashSet},
    sync::Arc,
};

use menagerie_core::observed::{
    CommittedConfig, ObservedEnsemble, Probes, ReportedConfig, StoredConfig, join,
};
use menagerie_model::{EnsembleName, Timestamp, ensemble::driver::ScalingMethod};

/// An ensemble's Kubernetes objects, probe results and reported configuration.
#[derive(Debug)]
pub struct EnsembleEntry {
    pub observed: Arc<ObservedEnsemble>,
    /// The merged parts, starting with the one that gives the ensemble its name. Empty if there is
    /// only one part.
    parts: Vec<Arc<ObservedEnsemble>>,
    pub probes: Probes,
    pub reported: ReportedConfig,
    pub unreachable_since: Option<Timestamp>,
}

/// All known ensembles.
#[derive(Debug, Default)]
pub struct Ensembles {
    by_name: HashMap<EnsembleName, EnsembleEntry>,
    /// The ensemble of each part whose name differs from the ensemble's.
    part_of: HashMap<EnsembleName, EnsembleName>,
    /// Configurations that were reported before this replica started.
    stored_configs: Vec<StoredConfig>,
}

impl EnsembleEntry {
    fn new(observed: Arc<ObservedEnsemble>, unreachable_since: Option<Timestamp>) -> Self {
        Self {
            observed,
            parts: Vec::new(),
            probes: Probes::new(),
            reported: ReportedConfig::default(),
            unreachable_since,
        }
    }

    /// Replaces a part with its latest objects.
    fn update_part(&mut self, mut part: ObservedEnsemble) {
        let before =
            self.parts.iter().find(|existing| existing.name == part.name).unwrap_or(&self.observed);
        carry_over(&mut part, before);
        if part.name == self.observed.name && part.uid != self.observed.uid {
            self.reported = ReportedConfig::default();
        }
        let mut part = Arc::new(part);
        if let Some(config) = &self.reported.config {
            join::assign_ids(&mut part, config);
        }
        match self.parts.iter_mut().find(|existing| existing.name == part.name) {
            Some(existing) => *existing = part,
            None => self.observed = part,
        }
        self.merge_parts();
    }

    fn merge_parts(&mut self) {
        if let Some(merged) = join::join(&self.parts) {
            self.observed = Arc::new(merged);
        }
        self.probes.retain(|pod, _| self.observed.members.iter().any(|member| member.pod == *pod));
    }

    fn name(&self) -> String {
        self.observed.name.name.clone()
    }

    fn into_parts(self) -> (Vec<Arc<ObservedEnsemble>>, Probes) {
        let parts = if self.parts.is_empty() { vec![self.observed] } else { self.parts };
        (parts, self.probes)
    }

    /// Returns all parts, also if there is only one.
    fn all_parts(&self) -> &[Arc<ObservedEnsemble>] {
        if self.parts.is_empty() { std::slice::from_ref(&self.observed) } else { &self.parts }
    }
}

impl Ensembles {
    pub fn get(&self, name: &EnsembleName) -> Option<&EnsembleEntry> {
        self.by_name.get(name)
    }

    pub fn get_mut(&mut self, name: &EnsembleName) -> Option<&mut EnsembleEntry> {
        self.by_name.get_mut(name)
    }

    pub fn names(&self) -> impl Iterator<Item = &EnsembleName> {
        self.by_name.keys()
    }

    pub fn values(&self) -> impl Iterator<Item = &EnsembleEntry> {
        self.by_name.values()
    }

    /// Returns the ensemble that a part belongs to, if their names differ.
    pub fn ensemble_of(&self, part: &EnsembleName) -> Option<&EnsembleName> {
        self.part_of.get(part)
    }

    /// Inserts or updates a part's objects. Returns the name of its ensemble.
    pub fn observe(
        &mut self,
        observed: ObservedEnsemble,
        unreachable_since: Option<Timestamp>,
    ) -> EnsembleName {
        let name = self.part_of.get(&observed.name).unwrap_or(&observed.name).clone();
        match self.by_name.get_mut(&name) {
            Some(entry) => {
                entry.unreachable_since = unreachable_since;
                entry.update_part(observed);
            }
            None => {
                self.by_name.insert(
                    name.clone(),
                    EnsembleEntry::new(Arc::new(observed), unreachable_since),
                );
            }
        }
        name
    }

    /// Removes a part and returns the affected names. The remaining parts become separate ensembles
    /// until a member reports the configuration again.
    pub fn remove(&mut self, name: &EnsembleName) -> Vec<EnsembleName> {
        let ensemble = self.part_of.get(name).unwrap_or(name).clone();
        let Some(entry) = self.by_name.remove(&ensemble) else { return Vec::new() };
        let unreachable_since = entry.unreachable_since;
        let (parts, probes) = entry.into_parts();
        self.part_of.retain(|_, parent| *parent != ensemble);
        let remaining: Vec<_> = parts.into_iter().filter(|part| part.name != *name).collect();
        let mut changed = self.split_off(remaining, probes, unreachable_since);
        changed.push(ensemble);
        changed
    }

    /// Returns the known parts in `cluster` that aren't in `existing`.
    pub fn missing(&self, cluster: &str, existing: &HashSet<EnsembleName>) -> Vec<EnsembleName> {
        self.by_name
            .values()
            .flat_map(EnsembleEntry::all_parts)
            .map(|part| &part.name)
            .filter(|name| name.cluster == cluster && !existing.contains(name))
            .cloned()
            .collect()
    }

    /// Regroups parts so that the ensemble consists of the servers in a reported committed
    /// configuration. Returns the affected names.
    pub fn apply_config(
        &mut self,
        name: &EnsembleName,
        config: CommittedConfig,
    ) -> Vec<EnsembleName> {
        let Some(mut entry) = self.by_name.remove(name) else { return Vec::new() };
        let mut changed = vec![name.clone()];
        // The usual case needs no scan of the fleet, which would make restoring all configurations
        // quadratic.
        entry.reported.listed_ensemble = if join::is_listed(&entry.observed, &config) {
            None
        } else {
            self.by_name
                .values()
                .find(|other| join::lists_only_other(&entry.observed, &config, &other.observed))
                .map(EnsembleEntry::name)
        };
        if entry.reported.listed_ensemble.is_some() {
            entry.reported.config = None;
            self.by_name.insert(name.clone(), entry);
            return changed;
        }
        let related = if join::lists_other_servers(&entry.observed, &config) {
            self.find_related(&entry.observed, &config)
        } else {
            Vec::new()
        };
        let unreachable_since = entry.unreachable_since;
        if related.is_empty() && entry.parts.is_empty() {
            join::assign_ids(&mut entry.observed, &config);
            entry.reported.config = Some(config);
            self.by_name.insert(name.clone(), entry);
            return changed;
        }
        let reported = ReportedConfig { config: Some(config.clone()), ..entry.reported.clone() };
        let (mut parts, mut probes) = entry.into_parts();
        self.part_of.retain(|_, parent| parent != name);
        for other in related {
            let Some(other) = self.by_name.remove(&other) else { continue };
            changed.push(other.observed.name.clone());
            self.part_of.retain(|_, parent| *parent != other.observed.name);
            let (other_parts, other_probes) = other.into_parts();
            parts.extend(other_parts);
            probes.extend(other_probes);
        }
        // Parts that are no longer listed become separate ensembles.
        let (mut parts, others): (Vec<_>, Vec<_>) =
            parts.into_iter().partition(|part| join::is_listed(part, &config));
        for part in &mut parts {
            join::assign_ids(part, &config);
        }
        join::sort_parts(&mut parts);
        changed.extend(self.split_off(others, probes.clone(), unreachable_since));
        let Some(first) = parts.first().cloned() else { return changed };
        let ensemble = first.name.clone();
        self.part_of.extend(parts.iter().skip(1).map(|part| (part.name.clone(), ensemble.clone())));
        let parts = if parts.len() > 1 { parts } else { Vec::new() };
        let mut entry =
            EnsembleEntry { observed: first, parts, probes, reported, unreachable_since };
        entry.merge_parts();
        self.by_name.insert(ensemble.clone(), entry);
        changed.push(ensemble);
        changed
    }

    pub fn set_stored_configs(&mut self, stored: Vec<StoredConfig>) {
        self.stored_configs = stored;
    }

    /// Applies the stored configurations to the ensembles of one cluster, or of all. Skips
    /// ensembles whose members have reported a configuration since.
    pub fn apply_stored_configs(&mut self, cluster: Option<&str>) -> Vec<EnsembleName> {
        let applicable: Vec<_> = self
            .stored_configs
            .iter()
            .filter(|stored| cluster.is_none_or(|cluster| stored.name.cluster == cluster))
            .filter(|stored| self.is_applicable(stored))
            .cloned()
            .collect();
        applicable
            .into_iter()
            .flat_map(|stored| self.apply_config(&stored.name, stored.config))
            .collect()
    }

    fn is_applicable(&self, stored: &StoredConfig) -> bool {
        let Some(entry) = self.by_name.get(&stored.name) else { return false };
        let has_newer_config =
            entry.reported.config.as_ref().is_some_and(|config| config.at != stored.config.at);
        entry.observed.uid == stored.uid && !has_newer_config
    }

    fn find_related(
        &self,
        observed: &ObservedEnsemble,
        config: &CommittedConfig,
    ) -> Vec<EnsembleName> {
        let related = self.by_name.values().filter(|other| {
            let other_config = other.reported.config.as_ref();
            join::is_same_ensemble(observed, config, &other.observed, other_config)
        });
        related.map(|other| other.observed.name.clone()).collect()
    }

    fn split_off(
        &mut self,
        parts: Vec<Arc<ObservedEnsemble>>,
        probes: Probes,
        unreachable_since: Option<Timestamp>,
    ) -> Vec<EnsembleName> {
        let names = parts.iter().map(|part| part.name.clone()).collect();
        for part in parts {
            let mut entry = EnsembleEntry {
                probes: probes.clone(),
                ..EnsembleEntry::new(part.clone(), unreachable_since)
            };
            entry.merge_parts();
            self.by_name.insert(part.name.clone(), entry);
        }
        names
    }
}

/// Copies state that the objects don't contain from the previous observation, such as the start
/// time of an ongoing operator problem.
fn carry_over(observed: &mut ObservedEnsemble, before: &ObservedEnsemble) {
    observed.default_password_works = before.default_password_works;
    // For ensembles created by Menagerie this comes from a ConfigMap, which is read separately.
    if observed.scaling == ScalingMethod::Menagerie && observed.uid == before.uid {
        observed.startup.snapshots_open = before.startup.snapshots_open;
    }
    for (problem, since) in &mut observed.operator_problems {
        if let Some((_, earlier)) =
            before.operator_problems.iter().find(|(previous, _)| previous == problem)
        {
            *since = *earlier;
        }
    }
}

#[cfg(test)]
mod tests;
