//! Which stored rows belong to the ensemble that has a name now. An earlier one of that name may have been another team's.

use menagerie_model::{
    EnsembleName, Timestamp, Verb,
    access::{Rights, Scope},
};
use menagerie_store::Incarnation;

use super::Services;

/// How far the API server's clock may be ahead. The operation that creates an ensemble also begins just before its object.
const CLOCK_SKEW_MS: i64 = 5_000;

impl Services {
    /// Returns the time before which rows are of an earlier ensemble; 0 if there is no ensemble now.
    pub(super) fn lifetime_start(&self, name: &EnsembleName) -> Timestamp {
        let created_at = self.present.observed(name).and_then(|observed| observed.began_at());
        created_at.map_or(Timestamp::from_ms(0), |at| at.plus_ms(-CLOCK_SKEW_MS))
    }

    /// Returns the time from which somebody may see rows that have no UID.
    pub(super) fn visible_since(&self, rights: &Rights, name: &EnsembleName) -> Timestamp {
        if may_see_deleted(rights, name) { Timestamp::from_ms(0) } else { self.lifetime_start(name) }
    }

    /// The same for the timeline, which holds no znode data: a role on the whole cluster also covered the earlier ensembles.
    pub(super) fn timeline_start(&self, rights: &Rights, name: &EnsembleName) -> Timestamp {
        if rights.may_within(Verb::View, &Scope::Cluster(name.cluster.clone())) { Timestamp::from_ms(0) } else { self.lifetime_start(name) }
    }

    /// Returns the present ensemble of a name. Without one, the UID is empty and matches no row.
    pub(super) fn incarnation(&self, rights: &Rights, name: &EnsembleName) -> Incarnation {
        let uid = self.present.observed(name).map(|observed| observed.uid.clone()).unwrap_or_default();
        Incarnation { uid, since: self.visible_since(rights, name) }
    }

    /// Whether a row is of the present ensemble: by its UID, or by its time if it has none.
    pub(super) fn is_of_present(&self, name: &EnsembleName, uid: Option<&str>, at: Timestamp) -> bool {
        self.present.observed(name).is_some_and(|observed| uid.map_or_else(|| at >= self.lifetime_start(name), |uid| uid == observed.uid))
    }

    /// Whether a row for one ensemble was written before the present ensemble of that name began.
    pub(super) fn is_outlived(&self, scope: &Scope, written_at: Timestamp) -> bool {
        matches!(scope, Scope::Ensemble(name) if written_at < self.lifetime_start(name))
    }
}

/// Whether somebody may have the data of deleted ensembles of this name.
pub(super) fn may_see_deleted(rights: &Rights, name: &EnsembleName) -> bool {
    rights.may_within(Verb::Admin, &Scope::Cluster(name.cluster.clone()))
}
