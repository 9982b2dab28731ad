//! Lists the fleet from memory. `menagerie_tasks::operations` caches the open operations, so a page
//! costs no query.

mod cache;
mod installation;
pub mod list;
pub mod metrics;
pub mod note;
mod problems;
mod search;
pub mod viewer;
mod what_if;

use std::{
    collections::{BTreeMap, HashMap},
    sync::Arc,
};

use bytes::Bytes;
use menagerie_core::{clock::Clock, config::Config, context::RequestContext, error::Result};
use menagerie_kubernetes::Clusters;
use menagerie_model::{
    EnsembleName, EnsembleStatus, IntoEnumIterator, Language, OperationId, Verb, access::Scope,
    addresses::BY_ADDRESS, clusters::ClusterState, operations::OperationRow,
};
use menagerie_state::{FleetState, OpenOperations, metrics::Metrics};
use menagerie_store::Store;
use menagerie_view::{
    fleet::{FleetPage, FleetQuery, FleetRow},
    requests::bulk::form::BulkAction,
    shared::Shared,
};
use tokio::sync::watch;
use typed_builder::TypedBuilder;

use crate::{
    access::AccessService, actions::ActionService, alerts::AlertService, backups::BackupService,
    lookup::Lookup, requests::RequestService,
};

pub use self::cache::ResponseCache;
pub(super) use self::cache::{CacheKey, Inputs};

/// Assembles the pages about the whole fleet.
#[derive(TypedBuilder)]
pub struct FleetService {
    config: Arc<Config>,
    clock: Clock,
    store: Store,
    clusters: Clusters,
    state: Arc<FleetState>,
    metrics: Arc<Metrics>,
    open_operations: watch::Sender<OpenOperations>,
    database_error: watch::Sender<Option<String>>,
    lookup: Arc<Lookup>,
    access: Arc<AccessService>,
    alerts: Arc<AlertService>,
    backups: Arc<BackupService>,
    actions: Arc<ActionService>,
    requests: Arc<RequestService>,
    #[builder(default, setter(skip))]
    page_cache: PageCache,
    #[builder(default, setter(skip))]
    list_cache: ListCache,
    /// Recently computed counts for the frame of every page.
    #[builder(default, setter(skip))]
    count_cache: viewer::CountCache,
    /// Users' notes, which a task refreshes.
    #[builder(default, setter(skip))]
    notes: note::Notes,
}

/// Recently built fleet pages.
pub type PageCache = ResponseCache<PageKey, Shared<FleetPage>>;

/// Recently serialised pages of the REST list, by query string.
pub type ListCache = ResponseCache<String, Bytes>;

/// The inputs of a fleet page, apart from the caller's scopes.
#[derive(PartialEq, Eq, Hash)]
pub struct PageKey {
    query: FleetQuery,
    language: Option<Language>,
    can_create: bool,
    can_change: bool,
}

/// A request for one page of the list: the ensembles after a name, ordered by name.
pub struct PageRequest<'a> {
    pub query: &'a FleetQuery,
    pub after: Option<&'a EnsembleName>,
    pub limit: usize,
}

/// Changes to the status table since a revision.
pub struct FleetChanges {
    /// The status table's revision at the time of reading.
    pub revision: u64,
    /// Rows that changed.
    pub rows: Vec<FleetRow>,
    pub visible: VisibleEnsembles,
}

/// The ensembles visible to a caller, each with its open operation.
pub type VisibleEnsembles = BTreeMap<EnsembleName, Option<OperationId>>;

impl FleetService {
    /// Returns one page of the fleet. With a `language`, the rows have no text in the others.
    pub fn list_fleet(
        &self,
        cx: &RequestContext,
        query: &FleetQuery,
        language: Option<Language>,
    ) -> Result<Shared<FleetPage>> {
        let rights = cx.rights();
        let scopes = rights.scopes(Verb::View);
        let inputs = self.fleet_inputs(&scopes);
        let can_change =
            BulkAction::KINDS.iter().any(|action| rights.may_somewhere(action.descriptor().verb));
        let request = PageKey {
            query: query.clone(),
            language,
            can_create: rights.may_somewhere(Verb::Create),
            can_change,
        };
        Ok(self.page_cache.get(
            CacheKey { scopes, request },
            inputs,
            |CacheKey { scopes, request }, inputs| {
                let statuses = self.visible_statuses(scopes);
                let mut page = list::page(
                    &statuses,
                    query,
                    inputs.open.as_deref(),
                    inputs.clusters.clone(),
                    inputs.now,
                );
                for (other, summary) in
                    page.rows.iter_mut().flat_map(|row| Language::iter().zip(&mut row.summary))
                {
                    if language.is_some_and(|language| language != other) {
                        summary.clear();
                    }
                }
                Shared::new(FleetPage {
                    has_role: !scopes.is_empty(),
                    can_create: request.can_create,
                    can_change,
                    ..page
                })
            },
        ))
    }

    /// Returns what [`Self::list_ensembles`] recently returned for `key` and the caller's scopes,
    /// if it is still valid.
    pub fn cached_list(&self, cx: &RequestContext, key: &str) -> Option<Bytes> {
        self.list_cache.find(
            &CacheKey { scopes: cx.rights().scopes(Verb::View), request: key.to_owned() },
            &self.row_inputs(),
        )
    }

    /// Passes one page of the list and the total number of matches to `respond`, and caches the
    /// result. `key` must identify the page.
    pub fn list_ensembles(
        &self,
        cx: &RequestContext,
        key: String,
        page: PageRequest<'_>,
        respond: impl FnOnce(Vec<FleetRow>, usize) -> Bytes,
    ) -> Bytes {
        let scopes = cx.rights().scopes(Verb::View);
        self.list_cache.get(
            CacheKey { scopes, request: key },
            self.row_inputs(),
            |cache_key, inputs| {
                let sees_all = cache_key.scopes.contains(&Scope::Everything);
                let (rows, matched) = self.state.statuses.with_rows(|rows| {
                    let statuses = rows
                        .map(|row| &row.status)
                        .filter(|status| sees_all || covers(&cache_key.scopes, &status.name));
                    list::rows_after(
                        statuses,
                        page.query,
                        inputs.open.as_deref(),
                        page.after,
                        page.limit,
                    )
                });
                respond(rows, matched)
            },
        )
    }

    /// Returns the current inputs of a response about these scopes.
    pub(super) fn fleet_inputs(&self, scopes: &[Scope]) -> Inputs {
        Inputs { clusters: self.cluster_states(scopes), ..self.row_inputs() }
    }

    /// Returns the current inputs of a response that says nothing about clusters.
    fn row_inputs(&self) -> Inputs {
        Inputs {
            changed: self.state.statuses.changed(),
            open: self.open_operations.borrow().clone(),
            clusters: Vec::new(),
            now: self.clock.now(),
        }
    }

    /// Returns the changes since a revision that are visible to the caller.
    pub fn fleet_changes(
        &self,
        cx: &RequestContext,
        since: u64,
        previous: &VisibleEnsembles,
    ) -> FleetChanges {
        let scopes = cx.rights().scopes(Verb::View);
        let open = self.open_operations.borrow().clone();
        let revision = self.state.statuses.revision();
        let mut rows = Vec::new();
        let mut visible = VisibleEnsembles::new();
        for row in
            self.state.statuses.rows().into_iter().filter(|row| covers(&scopes, &row.status.name))
        {
            let name = row.status.name.clone();
            let operation = open_operation_id(open.as_deref(), &row.status.name);
            if row.listed > since || previous.get(&name) != Some(&operation) {
                rows.push(list::row(&row.status, open.as_deref()));
            }
            visible.insert(name, operation);
        }
        FleetChanges { revision, rows, visible }
    }

    /// Returns the ensembles currently visible to the caller.
    pub fn visible_ensembles(&self, cx: &RequestContext) -> VisibleEnsembles {
        let open = self.open_operations.borrow().clone();
        let statuses = self.visible_statuses(&cx.rights().scopes(Verb::View));
        statuses
            .iter()
            .map(|status| (status.name.clone(), open_operation_id(open.as_deref(), &status.name)))
            .collect()
    }

    /// Returns whether every configured cluster has either been read once or is known to be
    /// unreachable, and the addresses are listed.
    ///
    /// Added clusters are left out, because adding one would make all replicas unready at once.
    pub fn knows_every_cluster(&self) -> bool {
        let mut states = self.clusters.configured().iter().map(|cluster| cluster.state());
        self.state.is_listed(BY_ADDRESS)
            && states.all(|state| state.ready || state.unreachable_since.is_some())
    }

    /// Returns the ensembles within `scopes`. Others must be neither listed nor counted.
    pub(super) fn visible_statuses(&self, scopes: &[Scope]) -> Vec<Arc<EnsembleStatus>> {
        let mut statuses = self.state.statuses.statuses();
        if !scopes.contains(&Scope::Everything) {
            statuses.retain(|status| covers(scopes, &status.name));
        }
        statuses
    }

    /// Returns the clusters that overlap `scopes`.
    pub(super) fn cluster_states(&self, scopes: &[Scope]) -> Vec<ClusterState> {
        let states = self.clusters.iter().map(|cluster| cluster.state());
        states
            .filter(|state| {
                scopes
                    .iter()
                    .any(|scope| scope.intersect(&Scope::Cluster(state.name.clone())).is_some())
            })
            .collect()
    }
}

fn open_operation_id(
    open: Option<&HashMap<EnsembleName, OperationRow>>,
    name: &EnsembleName,
) -> Option<OperationId> {
    open?.get(name).map(|operation| operation.id.clone())
}

pub(super) fn covers(scopes: &[Scope], name: &EnsembleName) -> bool {
    scopes.iter().any(|scope| scope.covers(name))
}
