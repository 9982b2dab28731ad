//! The data for the frame of every page: the signed-in user, their permissions and their counts.

use std::{collections::HashMap, sync::Arc};

use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::{EnsembleName, Verb, access::Scope, clusters::ClusterState, operations::OperationRow};
use menagerie_view::access::viewer::{CordonedNodes, Viewer};

use super::{CacheKey, FleetService, Inputs, ResponseCache, covers};

/// Recently computed [`Counts`].
pub type CountCache = ResponseCache<(), Arc<Counts>>;

/// Totals over everything visible to a user.
pub struct Counts {
    ensembles: u32,
    open_operations: Option<u32>,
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
        let counts = self
            .fleet
            .count_cache
            .get(CacheKey { scopes, request: () }, inputs, |key, inputs| Arc::new(self.compute_counts(&key.scopes, inputs)));
        Ok(Viewer {
            name: cx.actor.clone(),
            bindings: rights.bindings().to_vec(),
            verbs: Verb::ALL.into_iter().filter(|verb| rights.may_somewhere(*verb)).collect(),
            ensembles: counts.ensembles,
            open_operations: counts.open_operations,
            alerts: counts.alerts,
            cordoned: counts.cordoned.clone(),
            clusters: counts.clusters.clone(),
            views: self.saved_views(cx),
            can_record,
            database_fault: if is_admin { self.database_error.borrow().clone() } else { None },
            unreadable_rows: if is_admin { self.unreadable_rows() } else { Vec::new() },
        })
    }

    fn unreadable_rows(&self) -> Vec<(String, u32)> {
        self.store.unreadable.counts().into_iter().map(|(table, rows)| (table.to_owned(), rows as u32)).collect()
    }

    fn compute_counts(&self, scopes: &[Scope], inputs: &Inputs) -> Counts {
        let statuses = self.visible_statuses(scopes);
        let count_visible = |open: &HashMap<EnsembleName, OperationRow>| open.keys().filter(|name| covers(scopes, name)).count() as u32;
        Counts {
            ensembles: statuses.len() as u32,
            open_operations: inputs.open.as_deref().map(count_visible),
            alerts: self.alerts().count_alerts(scopes),
            cordoned: self.cordoned_nodes(&statuses),
            clusters: crate::fleet::list::with_ensemble_counts(inputs.clusters.clone(), &statuses),
        }
    }
}
