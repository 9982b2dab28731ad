//! The data for the frame of every page: the signed-in user, their permissions and their counts.

use std::sync::Arc;

use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::{IntoEnumIterator, Verb, access::Scope, clusters::ClusterState};
use menagerie_view::access::viewer::{CordonedNodes, Viewer};

use super::{CacheKey, FleetService, Inputs, ResponseCache};

/// Recently computed [`Counts`].
pub type CountCache = ResponseCache<(), Arc<Counts>>;

/// Totals over everything visible to a user.
pub struct Counts {
    ensembles: u32,
    alerts: u32,
    cordoned: Vec<CordonedNodes>,
    clusters: Vec<ClusterState>,
}

impl FleetService {
    /// Loads the data for the page frame.
    pub fn get_viewer(&self, cx: &RequestContext) -> Result<Viewer> {
        let rights = cx.rights();
        let scopes = rights.scopes(Verb::View);
        let inputs = self.fleet_inputs(&scopes);
        let can_record = inputs.open.is_some();
        let is_admin = rights.may_everywhere(Verb::Admin);
        let counts =
            self.count_cache.get(CacheKey { scopes, request: () }, inputs, |key, inputs| {
                Arc::new(self.compute_counts(&key.scopes, inputs))
            });
        Ok(Viewer {
            name: cx.actor.clone(),
            bindings: rights.bindings().to_vec(),
            verbs: Verb::iter().filter(|verb| rights.may_somewhere(*verb)).collect(),
            ensembles: counts.ensembles,
            waiting: self.requests.count_waiting(cx, &rights),
            alerts: counts.alerts,
            cordoned: counts.cordoned.clone(),
            clusters: counts.clusters.clone(),
            views: self.saved_views(cx),
            settings: self.settings_sections(&rights),
            checklist: if is_admin && self.is_new_installation() {
                self.checklist(counts.ensembles > 0)
            } else {
                Vec::new()
            },
            can_record,
            database_fault: if is_admin { self.database_error.borrow().clone() } else { None },
            unreadable_rows: if is_admin { self.unreadable_rows() } else { Vec::new() },
        })
    }

    fn unreadable_rows(&self) -> Vec<(String, u32)> {
        self.store
            .unreadable
            .counts()
            .into_iter()
            .map(|(table, rows)| (table.to_owned(), rows as u32))
            .collect()
    }

    fn compute_counts(&self, scopes: &[Scope], inputs: &Inputs) -> Counts {
        let statuses = self.visible_statuses(scopes);
        Counts {
            ensembles: statuses.len() as u32,
            alerts: self.alerts.count_alerts(scopes),
            cordoned: self.cordoned_nodes(&statuses),
            clusters: crate::fleet::list::with_ensemble_counts(inputs.clusters.clone(), &statuses),
        }
    }
}
