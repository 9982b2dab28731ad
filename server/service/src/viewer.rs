//! The data for the frame of every page: the signed-in user, their permissions and their counts.

use std::{collections::HashMap, sync::Arc};

use menagerie_core::{context::OpContext, error::Result};
use menagerie_model::{EnsembleName, Verb, Viewer, access::Scope, fleet::ClusterState, operation::OperationRow};

use super::{
    Services,
    fleet::{Asked, Ground, Recent, covers},
};

/// Recently computed [`Counts`].
pub type RecentCounts = Recent<(), Arc<Counts>>;

/// Totals over everything visible to a user.
pub struct Counts {
    ensembles: u32,
    open_operations: Option<u32>,
    alerts: u32,
    cordoned: Vec<(String, Vec<String>)>,
    clusters: Vec<ClusterState>,
}

impl Services {
    /// Loads the data for the page frame.
    pub fn get_viewer(&self, cx: &OpContext) -> Result<Viewer> {
        let rights = cx.rights();
        let scopes = rights.scopes(Verb::View);
        let ground = self.ground(&scopes);
        let can_record = ground.open.is_some();
        let administers = rights.may_everywhere(Verb::Admin);
        let counts =
            self.recent_counts.get(Asked { scopes, what: () }, ground, |asked, ground| Arc::new(self.count(&asked.scopes, ground)));
        Ok(Viewer {
            name: cx.actor.clone(),
            bindings: rights.bindings().to_vec(),
            verbs: Verb::ALL.into_iter().filter(|verb| rights.may_somewhere(*verb)).collect(),
            ensembles: counts.ensembles,
            open_operations: counts.open_operations,
            alerts: counts.alerts,
            cordoned: counts.cordoned.clone(),
            clusters: counts.clusters.clone(),
            views: self.views(cx),
            can_record,
            database_fault: if administers { self.database_fault.borrow().clone() } else { None },
            unreadable_rows: if administers { self.unreadable_rows() } else { Vec::new() },
        })
    }

    fn unreadable_rows(&self) -> Vec<(String, u32)> {
        self.store.unreadable.counts().into_iter().map(|(table, rows)| (table.to_owned(), rows as u32)).collect()
    }

    fn count(&self, scopes: &[Scope], ground: &Ground) -> Counts {
        let statuses = self.visible(scopes);
        let seen = |open: &HashMap<EnsembleName, OperationRow>| open.keys().filter(|name| covers(scopes, name)).count() as u32;
        Counts {
            ensembles: statuses.len() as u32,
            open_operations: ground.open.as_deref().map(seen),
            alerts: self.count_alerts(scopes),
            cordoned: self.cordoned(&statuses),
            clusters: menagerie_state::fleet::counted(ground.clusters.clone(), &statuses),
        }
    }
}
