//! The history of OpenSaola actions, including those that it has garbage-collected.

use std::{
    collections::{HashMap, HashSet},
    sync::Arc,
};

use menagerie_kubernetes::Cluster;
use menagerie_model::{EnsembleName, opensaola::ActionRow};
use parking_lot::RwLock;

use super::OpenSaolaService;

/// The number of actions on an ensemble's page.
const MAX_RECENT_ACTIONS: usize = 5;

/// A cache of each cluster's newest actions in Postgres.
#[derive(Default)]
pub struct StoredActions(RwLock<HashMap<String, Arc<[ActionRow]>>>);

impl StoredActions {
    /// Replaces a cluster's cached actions.
    pub fn set(&self, cluster: &str, rows: Vec<ActionRow>) {
        self.0.write().insert(cluster.to_owned(), rows.into());
    }

    /// Merges the live and stored actions that pass `filter`, newest first.
    ///
    /// `is_complete` says that `live` has every existing action, so the others have been
    /// garbage-collected.
    fn merge(
        &self,
        cluster: &str,
        mut live: Vec<ActionRow>,
        is_complete: bool,
        filter: impl Fn(&ActionRow) -> bool,
    ) -> Vec<ActionRow> {
        live.retain(&filter);
        let stored = self.0.read().get(cluster).cloned().unwrap_or_default();
        let live_uids: HashSet<_> = live.iter().map(|row| row.uid.clone()).collect();
        let gone = stored.iter().filter(|row| !live_uids.contains(&row.uid) && filter(row));
        live.extend(gone.map(|row| ActionRow { is_collected: is_complete, ..row.clone() }));
        live.sort_by(|a, b| (b.at, &b.name).cmp(&(a.at, &a.name)));
        live
    }
}

impl OpenSaolaService {
    /// Returns a cluster's actions that pass `filter`, newest first.
    pub(super) fn opensaola_actions(
        &self,
        cluster: &Cluster,
        filter: impl Fn(&ActionRow) -> bool,
    ) -> Vec<ActionRow> {
        self.stored_actions.merge(
            cluster.name(),
            cluster.actions(),
            cluster.are_actions_synced(),
            filter,
        )
    }

    /// Returns the latest OpenSaola actions on an ensemble, newest first.
    pub(crate) fn recent_actions(&self, name: &EnsembleName) -> Vec<ActionRow> {
        let Some(cluster) = self.clusters.find(&name.cluster) else { return Vec::new() };
        let mut actions = self.opensaola_actions(&cluster, |action| action.ensemble == *name);
        actions.truncate(MAX_RECENT_ACTIONS);
        actions
    }
}

#[cfg(test)]
mod tests {
    use menagerie_model::Timestamp;

    use super::*;

    fn action(uid: &str, at: i64) -> ActionRow {
        ActionRow {
            uid: uid.into(),
            ensemble: EnsembleName::new("alpha", "orders", "zk"),
            name: "restart".into(),
            baseline: "zookeeper-restart".into(),
            at: Some(Timestamp::from_ms(at)),
            state: "Available".into(),
            messages: Vec::new(),
            is_collected: false,
        }
    }

    #[test]
    fn merge_marks_collected_only_if_list_is_complete() {
        let stored = StoredActions::default();
        stored.set("alpha", vec![action("b", 2), action("a", 1)]);
        let merged = |is_complete| {
            let live = vec![action("a", 1), action("c", 3)];
            stored
                .merge("alpha", live, is_complete, |_| true)
                .into_iter()
                .map(|row| (row.uid, row.is_collected))
                .collect::<Vec<_>>()
        };
        assert_eq!(merged(true), [("c".into(), false), ("b".into(), true), ("a".into(), false)]);
        assert_eq!(merged(false)[1], ("b".into(), false));
        let elsewhere = stored.merge("beta", vec![action("z", 1)], true, |_| true);
        assert_eq!(elsewhere.len(), 1);
        let filtered =
            stored.merge("alpha", vec![action("c", 3), action("a", 1)], true, |action| {
                action.uid == "b"
            });
        assert_eq!(filtered.iter().map(|row| row.uid.as_str()).collect::<Vec<_>>(), ["b"]);
    }
}
