//! Decides which stored rows belong to the current ensemble of a name. An earlier one with that
//! name may have been another team's.

use menagerie_model::{
    EnsembleName, Timestamp, Uid, Verb,
    access::{Rights, Scope},
};
use menagerie_store::Incarnation;

use super::Lookup;

/// How far the API server's clock may be ahead. The operation that creates an ensemble also begins
/// just before its object.
const CLOCK_SKEW_MS: i64 = 5_000;

impl Lookup {
    /// Returns the time before which rows belong to an earlier ensemble, or 0 if there is no
    /// ensemble now.
    pub(crate) fn lifetime_start(&self, name: &EnsembleName) -> Timestamp {
        let created_at = self.state.observed(name).and_then(|observed| observed.started_at());
        created_at.map_or(Timestamp::from_ms(0), |at| at.plus_ms(-CLOCK_SKEW_MS))
    }

    /// Returns the time from which rows without a UID are visible to the caller.
    pub(crate) fn visible_since(&self, rights: &Rights, name: &EnsembleName) -> Timestamp {
        if may_see_deleted(rights, name) {
            Timestamp::from_ms(0)
        } else {
            self.lifetime_start(name)
        }
    }

    /// Like [`Self::visible_since`], but for the timeline. That holds no znode data, so any
    /// cluster-wide role also covers earlier ensembles.
    pub(crate) fn timeline_start(&self, rights: &Rights, name: &EnsembleName) -> Timestamp {
        if rights.may_within(Verb::View, &Scope::Cluster(name.cluster.clone())) {
            Timestamp::from_ms(0)
        } else {
            self.lifetime_start(name)
        }
    }

    /// Identifies the current ensemble of a name. Without one, the UID is empty and matches no row.
    pub(crate) fn incarnation(&self, rights: &Rights, name: &EnsembleName) -> Incarnation {
        let uid =
            self.state.observed(name).map(|observed| observed.uid.clone()).unwrap_or_default();
        Incarnation { uid, since: self.visible_since(rights, name) }
    }

    /// Returns whether a row belongs to the current ensemble, judging by its UID or, without one,
    /// by its time.
    pub(crate) fn belongs_to_current(
        &self,
        name: &EnsembleName,
        uid: Option<&Uid>,
        at: Timestamp,
    ) -> bool {
        let Some(observed) = self.state.observed(name) else { return false };
        match uid {
            Some(uid) => *uid == observed.uid,
            None => at >= self.lifetime_start(name),
        }
    }

    /// Returns whether a row scoped to one ensemble was written before the current ensemble of that
    /// name began.
    pub(crate) fn predates_ensemble(&self, scope: &Scope, written_at: Timestamp) -> bool {
        matches!(scope, Scope::Ensemble(name) if written_at < self.lifetime_start(name))
    }
}

/// Returns whether the caller may access the data of deleted ensembles with this name.
pub(crate) fn may_see_deleted(rights: &Rights, name: &EnsembleName) -> bool {
    rights.may_within(Verb::Admin, &Scope::Cluster(name.cluster.clone()))
}
