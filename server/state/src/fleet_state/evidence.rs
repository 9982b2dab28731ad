//! Keeps the results of each ensemble's comparisons and the data that it has lost, and tracks which
//! differences Postgres has.

use std::collections::HashMap;

use menagerie_core::observed::{Split, StoredDifference};
use menagerie_model::{
    EnsembleName, EnsembleStatus, Timestamp, Uid,
    ensemble::{agreement::Difference, data_loss::DataLoss},
};

use super::FleetState;
use crate::agreement::{DataEvidence, FinishedComparison, is_steady};

#[derive(Debug, Default)]
pub struct EvidenceEntry {
    /// A later ensemble of the same name inherits nothing.
    uid: Uid,
    evidence: DataEvidence,
    saved: Difference,
}

impl EvidenceEntry {
    fn follow(&mut self, stored: Difference, split: Option<Split>) {
        let has_unsaved_change = self.evidence.difference != self.saved;
        // A hint, or its withdrawal, must not replace what another replica has confirmed meanwhile.
        let is_overruled = stored.is_confirmed
            && !self.saved.is_confirmed
            && !self.evidence.difference.is_confirmed;
        if has_unsaved_change && !is_overruled || stored == self.saved {
            return;
        }
        let is_adopted = self.evidence.adopt(&stored);
        if is_adopted {
            self.evidence.split = split;
        }
        // A confirmed difference that another replica's hint has overwritten is saved again.
        if is_adopted || self.evidence.difference.is_confirmed {
            self.saved = stored;
        }
    }
}

impl FleetState {
    /// Returns what comparisons have shown about the ensemble with this UID.
    pub fn evidence_of(&self, name: &EnsembleName, uid: &Uid) -> DataEvidence {
        self.evidence
            .read()
            .get(name)
            .filter(|entry| entry.uid == *uid)
            .map(|entry| entry.evidence.clone())
            .unwrap_or_default()
    }

    /// Records a comparison of the members in `status`, and refreshes that.
    pub fn record_comparison(
        &self,
        status: &EnsembleStatus,
        finished: &FinishedComparison,
        now: Timestamp,
    ) {
        let are_counters_steady = self.read(|ensembles| {
            ensembles
                .get(&status.name)
                .is_some_and(|entry| entry.probes.values().all(|probe| is_steady(probe)))
        });
        let guard = self.refresh_lock.lock();
        self.update_evidence(&status.name, &status.uid, |entry| {
            entry.evidence.record(finished, &status.voter_ids(), are_counters_steady)
        });
        self.refresh_locked(&guard, &status.name, now);
    }

    pub fn record_abandoned_comparison(&self, status: &EnsembleStatus, now: Timestamp) {
        self.update_evidence(&status.name, &status.uid, |entry| {
            entry.evidence.abandoned_at = Some(now)
        });
    }

    /// Records the difference that the counters hint at, so that it outlives them: they start anew
    /// with each server.
    pub fn keep_hinted_difference(&self, name: &EnsembleName) {
        // Without the lock, a status from before a comparison could bring back what that has
        // cleared.
        let _guard = self.refresh_lock.lock();
        let Some(status) = self.statuses.find(name).map(|row| row.status) else { return };
        self.update_evidence(name, &status.uid, |entry| {
            let difference = &mut entry.evidence.difference;
            let reported = status.findings.iter().flat_map(|finding| finding.differing_members());
            difference.disputed.extend(reported.filter(|myid| !difference.diverged.contains(myid)));
        });
    }

    /// Follows the differences that other replicas and earlier processes have stored or ended.
    /// `stored` must be all of them.
    pub fn follow_stored_differences(&self, mut stored: Vec<StoredDifference>, now: Timestamp) {
        let ended: Vec<StoredDifference> = (self.evidence.read().iter())
            .filter(|(name, entry)| {
                !entry.saved.is_empty() && stored.iter().all(|row| row.name != **name)
            })
            .map(|(name, entry)| StoredDifference {
                name: name.clone(),
                uid: entry.uid.clone(),
                difference: Difference::default(),
                split: None,
            })
            .collect();
        stored.extend(ended);
        for StoredDifference { name, uid, difference, split } in stored {
            let guard = self.refresh_lock.lock();
            let is_of_earlier_ensemble =
                self.statuses.find(&name).is_some_and(|row| row.status.uid != uid);
            if !is_of_earlier_ensemble {
                self.update_evidence(&name, &uid, |entry| entry.follow(difference, split));
                self.refresh_locked(&guard, &name, now);
            }
        }
    }

    /// Returns the differences that have changed since they were saved. An empty one has ended.
    pub fn unsaved_differences(&self) -> Vec<StoredDifference> {
        let entries = self.evidence.read();
        let unsaved = entries.iter().filter(|(_, entry)| entry.saved != entry.evidence.difference);
        unsaved
            .map(|(name, entry)| StoredDifference {
                name: name.clone(),
                uid: entry.uid.clone(),
                difference: entry.evidence.difference.clone(),
                split: entry.evidence.split.clone(),
            })
            .collect()
    }

    pub fn on_difference_saved(&self, saved: StoredDifference) {
        if let Some(entry) =
            self.evidence.write().get_mut(&saved.name).filter(|entry| entry.uid == saved.uid)
        {
            entry.saved = saved.difference;
        }
    }

    /// Replaces the losses of all ensembles.
    pub fn set_losses(&self, losses: HashMap<Uid, DataLoss>, now: Timestamp) {
        let before = self.losses.write().replace(losses.clone()).unwrap_or_default();
        if before == losses {
            return;
        }
        for observed in self.all_observed() {
            if before.get(&observed.uid) != losses.get(&observed.uid) {
                self.refresh(&observed.name, now);
            }
        }
    }

    /// Drops a loss that has just ended in Postgres.
    pub fn end_loss(&self, status: &EnsembleStatus, now: Timestamp) {
        if let Some(losses) = self.losses.write().as_mut() {
            losses.remove(&status.uid);
        }
        self.refresh(&status.name, now);
    }

    /// Returns whether a loss is recorded for the ensemble, or the records haven't been read yet.
    pub fn may_have_loss(&self, uid: &Uid) -> bool {
        self.losses.read().as_ref().is_none_or(|losses| losses.contains_key(uid))
    }

    pub(super) fn loss_of(&self, uid: &Uid) -> Option<DataLoss> {
        self.losses.read().as_ref()?.get(uid).copied()
    }

    /// Drops the entry of an ensemble that is no longer listed, unless it has a difference: its
    /// cluster may be added again.
    pub(super) fn forget_proof(&self, name: &EnsembleName) {
        let mut entries = self.evidence.write();
        if entries
            .get(name)
            .is_some_and(|entry| entry.evidence.difference.is_empty() && entry.saved.is_empty())
        {
            entries.remove(name);
        }
    }

    fn update_evidence(
        &self,
        name: &EnsembleName,
        uid: &Uid,
        update: impl FnOnce(&mut EvidenceEntry),
    ) {
        let mut entries = self.evidence.write();
        let entry = entries.entry(name.clone()).or_default();
        if entry.uid != *uid {
            *entry = EvidenceEntry { uid: uid.to_owned(), ..EvidenceEntry::default() };
        }
        update(entry);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stored_difference_is_followed_unless_this_replica_knows_better() {
        let none = Difference::default();
        let hint = Difference { disputed: [1, 2].into(), ..Difference::default() };
        let named =
            Difference { diverged: [2].into(), is_confirmed: true, ..Difference::default() };
        // The replica's own difference and the one that it has saved, before and after it reads the
        // stored one.
        let cases = [
            ("another replica names a member", [&none, &none], &named, [&named, &named]),
            ("another replica proves agreement", [&named, &named], &none, [&none, &none]),
            ("a hint follows this replica's comparison", [&none, &none], &hint, [&none, &none]),
            ("a hint has overwritten a named member", [&named, &named], &hint, [&named, &hint]),
            ("a withdrawn hint meets a named member", [&none, &hint], &named, [&named, &named]),
            ("this replica's result isn't saved yet", [&named, &hint], &none, [&named, &hint]),
        ];
        for (label, [own, saved], stored, expected) in cases {
            let mut entry = EvidenceEntry { saved: saved.clone(), ..EvidenceEntry::default() };
            entry.evidence.difference = own.clone();
            entry.evidence.compared_at = Some(Timestamp::from_ms(0));
            entry.follow(stored.clone(), None);
            assert_eq!([&entry.evidence.difference, &entry.saved], expected, "{label}");
        }
    }
}
