//! The known ensembles and the parts that they consist of. Kubernetes only lists StatefulSets. Only the members' configuration shows that
//! several of them form one ensemble.

use std::{
    collections::{HashMap, HashSet},
    sync::Arc,
};

use menagerie_core::observed::{Committed, ObservedEnsemble, Probes, Remembered, Told, join};
use menagerie_model::{EnsembleName, Timestamp, ensemble::driver::Layout};

/// An ensemble's Kubernetes objects, probe results and reported configuration.
#[derive(Debug)]
pub struct Known {
    pub observed: Arc<ObservedEnsemble>,
    /// The merged parts, starting with the one that gives the ensemble its name. Empty if there is only one part.
    parts: Vec<Arc<ObservedEnsemble>>,
    pub probes: Probes,
    pub told: Told,
    pub silent_since: Option<Timestamp>,
}

/// All known ensembles.
#[derive(Debug, Default)]
pub struct Ensembles {
    by_name: HashMap<EnsembleName, Known>,
    /// The ensemble of each part whose name differs from the ensemble's.
    part_of: HashMap<EnsembleName, EnsembleName>,
    /// Configurations that were reported before this replica started.
    remembered: Vec<Remembered>,
}

impl Known {
    fn new(observed: Arc<ObservedEnsemble>, silent_since: Option<Timestamp>) -> Self {
        Self { observed, parts: Vec::new(), probes: Probes::new(), told: Told::default(), silent_since }
    }

    /// Replaces a part with its latest objects.
    fn renew(&mut self, mut part: ObservedEnsemble) {
        let before = self.parts.iter().find(|known| known.name == part.name).unwrap_or(&self.observed);
        keep_since(&mut part, before);
        if part.name == self.observed.name && part.uid != self.observed.uid {
            self.told = Told::default();
        }
        let mut part = Arc::new(part);
        if let Some(config) = &self.told.config {
            join::identify(&mut part, config);
        }
        match self.parts.iter_mut().find(|known| known.name == part.name) {
            Some(known) => *known = part,
            None => self.observed = part,
        }
        self.put_together();
    }

    fn put_together(&mut self) {
        if let Some(whole) = join::join(&self.parts) {
            self.observed = Arc::new(whole);
        }
        self.probes.retain(|pod, _| self.observed.members.iter().any(|member| member.pod == *pod));
    }

    fn name(&self) -> String {
        self.observed.name.name.clone()
    }

    fn into_parts(self) -> (Vec<Arc<ObservedEnsemble>>, Probes) {
        (if self.parts.is_empty() { vec![self.observed] } else { self.parts }, self.probes)
    }
}

impl Ensembles {
    pub fn get(&self, name: &EnsembleName) -> Option<&Known> {
        self.by_name.get(name)
    }

    pub fn get_mut(&mut self, name: &EnsembleName) -> Option<&mut Known> {
        self.by_name.get_mut(name)
    }

    pub fn names(&self) -> impl Iterator<Item = &EnsembleName> {
        self.by_name.keys()
    }

    pub fn values(&self) -> impl Iterator<Item = &Known> {
        self.by_name.values()
    }

    /// Returns the ensemble that a part belongs to, if their names differ.
    pub fn whole_of(&self, part: &EnsembleName) -> Option<&EnsembleName> {
        self.part_of.get(part)
    }

    /// Inserts or updates a part's objects. Returns the name of its ensemble.
    pub fn observe(&mut self, observed: ObservedEnsemble, silent_since: Option<Timestamp>) -> EnsembleName {
        let name = self.part_of.get(&observed.name).unwrap_or(&observed.name).clone();
        match self.by_name.get_mut(&name) {
            Some(known) => {
                known.silent_since = silent_since;
                known.renew(observed);
            }
            None => {
                self.by_name.insert(name.clone(), Known::new(Arc::new(observed), silent_since));
            }
        }
        name
    }

    /// Removes a part and returns the affected names. The remaining parts become separate ensembles until a member reports the
    /// configuration again.
    pub fn forget(&mut self, name: &EnsembleName) -> Vec<EnsembleName> {
        let whole = self.part_of.get(name).unwrap_or(name).clone();
        let Some(known) = self.by_name.remove(&whole) else { return Vec::new() };
        let silent_since = known.silent_since;
        let (parts, probes) = known.into_parts();
        self.part_of.retain(|_, of| *of != whole);
        let left: Vec<_> = parts.into_iter().filter(|part| part.name != *name).collect();
        let mut changed = self.set_apart(left, probes, silent_since);
        changed.push(whole);
        changed
    }

    /// Returns the known parts in `cluster` that aren't in `existing`.
    pub fn missing(&self, cluster: &str, there: &HashSet<EnsembleName>) -> Vec<EnsembleName> {
        let whole = self.by_name.values().flat_map(|known| known.parts.iter().chain(known.parts.is_empty().then_some(&known.observed)));
        whole.map(|part| &part.name).filter(|name| name.cluster == cluster && !there.contains(name)).cloned().collect()
    }

    /// Regroups parts so that the ensemble consists of the servers in a reported committed configuration. Returns the affected names.
    pub fn configure(&mut self, name: &EnsembleName, config: Committed) -> Vec<EnsembleName> {
        let Some(mut known) = self.by_name.remove(name) else { return Vec::new() };
        let mut changed = vec![name.clone()];
        known.told.list_of =
            self.by_name.values().find(|other| join::is_of_another(&known.observed, &config, &other.observed)).map(Known::name);
        if known.told.list_of.is_some() {
            known.told.config = None;
            self.by_name.insert(name.clone(), known);
            return changed;
        }
        let relatives = if join::names_others(&known.observed, &config) { self.kin_of(&known.observed, &config) } else { Vec::new() };
        let silent_since = known.silent_since;
        if relatives.is_empty() && known.parts.is_empty() {
            join::identify(&mut known.observed, &config);
            known.told.config = Some(config);
            self.by_name.insert(name.clone(), known);
            return changed;
        }
        let told = Told { config: Some(config.clone()), ..known.told.clone() };
        let (mut parts, mut probes) = known.into_parts();
        self.part_of.retain(|_, of| of != name);
        for other in relatives {
            let Some(other) = self.by_name.remove(&other) else { continue };
            changed.push(other.observed.name.clone());
            self.part_of.retain(|_, of| *of != other.observed.name);
            let (more, answers) = other.into_parts();
            parts.extend(more);
            probes.extend(answers);
        }
        // Parts that are no longer listed become separate ensembles.
        let (mut parts, others): (Vec<_>, Vec<_>) = parts.into_iter().partition(|part| join::is_named(part, &config));
        parts.iter_mut().for_each(|part| join::identify(part, &config));
        join::arrange(&mut parts);
        changed.extend(self.set_apart(others, probes.clone(), silent_since));
        let Some(first) = parts.first().cloned() else { return changed };
        let whole = first.name.clone();
        self.part_of.extend(parts.iter().skip(1).map(|part| (part.name.clone(), whole.clone())));
        let parts = if parts.len() > 1 { parts } else { Vec::new() };
        let mut known = Known { observed: first, parts, probes, told, silent_since };
        known.put_together();
        self.by_name.insert(whole.clone(), known);
        changed.push(whole);
        changed
    }

    pub fn remember(&mut self, remembered: Vec<Remembered>) {
        self.remembered = remembered;
    }

    /// Applies the stored configurations to the ensembles of one cluster, or of all. Skips ensembles whose members have reported a
    /// configuration since.
    pub fn remind(&mut self, cluster: Option<&str>) -> Vec<EnsembleName> {
        let is_due = |remembered: &&Remembered| {
            let known = self.by_name.get(&remembered.name).filter(|known| known.observed.uid == remembered.uid);
            let is_news = |known: &Known| known.told.config.as_ref().is_none_or(|config| config.at == remembered.config.at);
            cluster.is_none_or(|cluster| remembered.name.cluster == cluster) && known.is_some_and(is_news)
        };
        let due: Vec<_> = self.remembered.iter().filter(is_due).cloned().collect();
        due.into_iter().flat_map(|remembered| self.configure(&remembered.name, remembered.config)).collect()
    }

    fn kin_of(&self, observed: &ObservedEnsemble, config: &Committed) -> Vec<EnsembleName> {
        let is_kin = |other: &&Known| join::kin(observed, config, &other.observed, other.told.config.as_ref());
        self.by_name.values().filter(is_kin).map(|other| other.observed.name.clone()).collect()
    }

    fn set_apart(&mut self, parts: Vec<Arc<ObservedEnsemble>>, probes: Probes, silent_since: Option<Timestamp>) -> Vec<EnsembleName> {
        let names = parts.iter().map(|part| part.name.clone()).collect();
        for part in parts {
            let mut known = Known { probes: probes.clone(), ..Known::new(part.clone(), silent_since) };
            known.put_together();
            self.by_name.insert(part.name.clone(), known);
        }
        names
    }
}

/// Copies state that the objects don't contain from the previous observation, such as the start time of an ongoing operator problem.
fn keep_since(observed: &mut ObservedEnsemble, before: &ObservedEnsemble) {
    observed.default_opens = before.default_opens;
    // For ensembles created by Menagerie this comes from a ConfigMap, which is read separately.
    if observed.layout == Layout::Menagerie && observed.uid == before.uid {
        observed.startup.copies_open = before.startup.copies_open;
    }
    for (trouble, since) in &mut observed.troubles {
        if let Some((_, earlier)) = before.troubles.iter().find(|(known, _)| known == trouble) {
            *since = *earlier;
        }
    }
}

#[cfg(test)]
mod tests;
