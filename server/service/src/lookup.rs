//! Looks up ensembles, clusters and running operations in memory. Nothing here authorizes.

pub(crate) mod ownership;

use std::{collections::HashSet, sync::Arc};

use menagerie_core::{
    error::{Error, Result},
    observed::ObservedEnsemble,
};
use menagerie_kubernetes::{Cluster, Clusters, PodPort};
use menagerie_model::{
    EnsembleKind, EnsembleName, EnsembleStatus, Member, OperationId, Uid,
    addresses::BY_ADDRESS,
    error::AppError,
    kubernetes::node::Node,
    tenants::{Tenant, TenantBlocker},
};
use menagerie_state::{FleetState, OpenOperations};
use parking_lot::RwLock;
use tokio::sync::watch;
use typed_builder::TypedBuilder;

/// Finds ensembles, clusters and open operations in memory.
#[derive(TypedBuilder)]
pub struct Lookup {
    clusters: Clusters,
    state: Arc<FleetState>,
    open_operations: watch::Sender<OpenOperations>,
    /// The clusters whose tenants are in the fleet.
    #[builder(default, setter(skip))]
    tenant_clusters: RwLock<HashSet<String>>,
}

impl Lookup {
    /// Returns the latest status, or an error if the ensemble is unknown.
    pub fn status_of(&self, name: &EnsembleName) -> Result<Arc<EnsembleStatus>> {
        if let Some(row) = self.state.statuses.find(name) {
            return Ok(row.status);
        }
        let is_starting = match name.kind() {
            EnsembleKind::ByAddress => !self.state.is_listed(BY_ADDRESS),
            EnsembleKind::Kubernetes | EnsembleKind::Tenant => false,
        };
        let problem = if is_starting {
            AppError::Starting
        } else {
            AppError::NoEnsemble { name: name.clone() }
        };
        Err(Error::new(problem, format!("could not find ensemble `{name}`")))
    }

    /// Returns an ensemble's latest status and objects, or an error if it is unknown.
    pub(crate) fn ensemble_state(
        &self,
        name: &EnsembleName,
    ) -> Result<(Arc<EnsembleStatus>, Arc<ObservedEnsemble>)> {
        let status = self.status_of(name)?;
        let Some(observed) = self.state.observed(name) else {
            return Err(Error::new(
                AppError::NoEnsemble { name: name.clone() },
                format!("could not find the objects of ensemble `{name}`"),
            ));
        };
        Ok((status, observed))
    }

    /// Returns whether this replica follows the ensembles that have this cluster in their name.
    pub fn watches(&self, cluster: &str) -> bool {
        self.clusters.route(cluster).is_some()
    }

    /// Returns whether an ensemble of this cluster that isn't in the fleet is known to be gone.
    pub(crate) fn is_listing_current(&self, cluster: &str) -> bool {
        self.state.is_listed(cluster)
            && self
                .clusters
                .find(cluster)
                .is_none_or(|cluster| cluster.unreachable_since().is_none())
    }

    /// Returns whether this replica would have the ensemble or tenant if it existed.
    pub fn would_list(&self, name: &EnsembleName) -> bool {
        if !self.is_listing_current(&name.cluster) {
            return false;
        }
        match name.kind() {
            EnsembleKind::Tenant => self.are_tenants_listed(&name.cluster),
            EnsembleKind::Kubernetes | EnsembleKind::ByAddress => true,
        }
    }

    pub(crate) fn tenant_of(&self, name: &EnsembleName) -> Option<Arc<Tenant>> {
        self.state.observed(name)?.tenant.clone()
    }

    /// Returns the ensemble whose members serve this one: itself, or a tenant's shared ensemble.
    /// `None` if that is gone.
    pub(crate) fn host_of(&self, name: &EnsembleName) -> Option<EnsembleName> {
        let Some(tenant) = self.tenant_of(name) else { return Some(name.clone()) };
        (self.state.observed(&tenant.host)?.uid == tenant.host_uid).then(|| tenant.host.clone())
    }

    /// Returns a cluster, or an error if it is no longer configured or only stands in for one.
    pub(crate) fn cluster(&self, name: &str) -> Result<Arc<Cluster>> {
        require_kubernetes(name)?;
        self.clusters.find(name).ok_or_else(|| {
            let kind = AppError::ClusterUnreachable { cluster: name.to_owned() };
            Error::new(kind, format!("could not find cluster `{name}`"))
        })
    }

    /// Returns the ensemble's open operation, from the cache.
    pub(crate) fn running_operation(&self, name: &EnsembleName) -> Option<OperationId> {
        self.open_operations
            .borrow()
            .as_ref()
            .and_then(|open| open.get(name).map(|row| row.id.clone()))
    }

    /// Returns a cluster's nodes, if Menagerie can read them.
    pub(crate) fn nodes(&self, cluster: &str) -> Option<Vec<Node>> {
        self.clusters.find(cluster)?.nodes()
    }

    pub(crate) fn member_ports(
        &self,
        name: &EnsembleName,
        members: &[Member],
    ) -> Vec<(PodPort, Option<u16>)> {
        let Some(observed) = self.state.observed(name) else { return Vec::new() };
        let mut ports = Vec::new();
        for member in members.iter().filter(|member| member.state.is_serving()) {
            let client_port = PodPort {
                namespace: name.namespace.clone(),
                pod: member.pod.clone(),
                ip: member.facts.as_ref().and_then(|facts| facts.ip.clone()),
                port: observed.client_port_of(&member.pod),
            };
            ports.push((client_port, observed.admin_port));
        }
        ports
    }

    /// Returns whether the fleet has this cluster's tenants yet.
    pub(crate) fn are_tenants_listed(&self, cluster: &str) -> bool {
        self.tenant_clusters.read().contains(cluster)
    }

    pub(crate) fn set_tenants_listed(&self, clusters: HashSet<String>) {
        *self.tenant_clusters.write() = clusters;
    }

    /// Returns the statuses of the tenants on the ensemble with this UID.
    pub(crate) fn tenants_on(&self, host_uid: &Uid) -> Vec<Arc<EnsembleStatus>> {
        let mut statuses = self.state.statuses.statuses();
        statuses.retain(|status| {
            status.tenant.as_ref().is_some_and(|tenant| tenant.host_uid == *host_uid)
        });
        statuses
    }
}

/// Returns the tenant that this status belongs to. Fails for an ensemble.
pub(crate) fn require_tenant(status: &EnsembleStatus) -> Result<&Tenant> {
    status.tenant.as_deref().ok_or_else(|| {
        let kind = AppError::TenantBlocked { blocker: TenantBlocker::NotATenant };
        Error::new(kind, format!("`{}` is not a tenant", status.name))
    })
}

/// Fails for the cluster of the ensembles that are known only by their address.
pub(crate) fn require_kubernetes(cluster: &str) -> Result<()> {
    if cluster == BY_ADDRESS {
        Err(Error::new(
            AppError::NotInKubernetes,
            "could not use Kubernetes for an ensemble outside it",
        ))
    } else {
        Ok(())
    }
}

/// Fails for an ensemble that has no objects in Kubernetes to act on.
pub(crate) fn require_pods(name: &EnsembleName) -> Result<()> {
    match name.kind() {
        EnsembleKind::Tenant => Err(Error::new(
            AppError::TenantBlocked { blocker: TenantBlocker::NoMembers },
            "could not act on the members of a tenant",
        )),
        EnsembleKind::Kubernetes | EnsembleKind::ByAddress => require_kubernetes(&name.cluster),
    }
}
