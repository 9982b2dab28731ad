//! OpenSaola packages. They are listed from memory and changed one at a time, with an audit record
//! before and after each change.
//!
//! Packages are cluster-wide, so changing them takes a cluster-wide permission.
//!
//! # Invariants
//!
//! - The user confirms the version of the object that was shown.
//! - The write and the wait for OpenSaola's response are one task, which survives a lost
//!   connection.

mod action;
mod archive;
mod check;
mod history;
mod operator;
mod publish;
mod template;
mod update;
mod wait;

use std::sync::Arc;

use menagerie_core::{
    config::Config,
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_kubernetes::{Cluster, Clusters, WriteError};
use menagerie_model::{
    IntoEnumIterator, Verb,
    access::Scope,
    actions::create::platform::MissingPrerequisite,
    error::AppError,
    form_field::{Field, FieldError},
    opensaola::{ClusterPackages, PackageAction, PackageState, operator::OperatorAction},
};
use menagerie_view::opensaola::PackagesPage;
use typed_builder::TypedBuilder;

use crate::{
    admission::AdmissionService, audit::AuditService, boxed, input::invalid, lookup::Lookup,
};

pub use action::{Confirmation, PackageRequest};
pub use archive::MAX_UPLOAD_BYTES;
pub use history::StoredActions;
pub use operator::OperatorRequest;
pub use update::UpdateConfirmation;

pub use crate::audit::audited::ChangeOutcome;

/// Manages OpenSaola's packages and operators.
#[derive(TypedBuilder)]
pub struct OpenSaolaService {
    config: Arc<Config>,
    clusters: Clusters,
    lookup: Arc<Lookup>,
    audit: Arc<AuditService>,
    admission: Arc<AdmissionService>,
    #[builder(default, setter(skip))]
    stored_actions: StoredActions,
}

impl OpenSaolaService {
    /// Returns the stored copies of actions, which OpenSaola may have garbage-collected since. A
    /// task refreshes them.
    pub fn stored_actions(&self) -> &StoredActions {
        &self.stored_actions
    }
    /// Lists the packages of the clusters that overlap the caller's scopes, with the visible
    /// ensembles that use them.
    pub fn list_packages(&self, cx: &RequestContext) -> PackagesPage {
        let rights = cx.rights();
        let scopes = rights.scopes(Verb::View);
        let mut clusters: Vec<_> = self
            .clusters
            .iter()
            .filter(|cluster| overlaps(&scopes, &Scope::Cluster(cluster.name().to_owned())))
            .map(|cluster| self.packages_with_actions(&cluster, &scopes))
            .collect();
        for cluster in &mut clusters {
            let cluster_scope = Scope::Cluster(cluster.cluster.clone());
            cluster.can_manage = rights.may_within(Verb::Package, &cluster_scope);
            let sees_namespace = |namespace: &str| {
                overlaps(&scopes, &Scope::Namespace(cluster.cluster.clone(), namespace.to_owned()))
            };
            cluster.operators.retain(|operator| sees_namespace(&operator.namespace));
            let enabled = cluster
                .packages
                .iter()
                .find(|row| row.state == PackageState::Enabled)
                .map(|row| row.name.clone());
            if cluster.can_manage {
                for row in cluster.operators.iter_mut() {
                    row.actions = OperatorAction::FOR_EXISTING
                        .into_iter()
                        .filter(|action| action.applies_to(row, enabled.as_deref()))
                        .collect();
                }
            }
            for row in &mut cluster.packages {
                row.operators.retain(|operator| {
                    operator.split_once('/').is_some_and(|(namespace, _)| sees_namespace(namespace))
                });
                row.users.retain(|ensemble| scopes.iter().any(|scope| scope.covers(ensemble)));
                row.movable = row.users.clone();
                row.movable.retain(|ensemble| {
                    row.state != PackageState::Enabled && rights.may(Verb::Upgrade, ensemble)
                });
                if cluster.can_manage {
                    row.actions.extend(
                        PackageAction::iter().filter(|action| action.applies_to(row.state)),
                    );
                }
            }
        }
        PackagesPage { clusters }
    }

    /// Like [`Self::list_packages`], but also reads from Kubernetes which operators are only
    /// waiting for a lock.
    #[boxed]
    pub async fn list_packages_with_locks(&self, cx: &RequestContext) -> PackagesPage {
        let mut page = self.list_packages(cx);
        for listed in &mut page.clusters {
            if let Some(cluster) = self.clusters.find(&listed.cluster) {
                cluster.read_locks(&mut listed.operators).await;
            }
        }
        page
    }

    /// Returns a cluster's packages, with the OpenSaola actions on ensembles within `scopes`.
    fn packages_with_actions(&self, cluster: &Cluster, scopes: &[Scope]) -> ClusterPackages {
        let actions = self.opensaola_actions(cluster, |action| {
            scopes.iter().any(|scope| scope.covers(&action.ensemble))
        });
        ClusterPackages { actions, ..cluster.packages() }
    }

    /// Returns the cluster if the caller may change its packages.
    fn package_cluster(&self, cx: &RequestContext, cluster: &str) -> Result<Arc<Cluster>> {
        cx.authorize_within(Verb::Package, &Scope::Cluster(cluster.to_owned()))?;
        self.clusters.find(cluster).ok_or_else(|| {
            let kind = AppError::NoCluster { cluster: cluster.to_owned() };
            Error::new(kind, format!("could not find cluster `{cluster}`"))
        })
    }

    /// Like [`Self::package_cluster`], but also requires OpenSaola to be installed.
    fn opensaola_cluster(&self, cx: &RequestContext, cluster: &str) -> Result<Arc<Cluster>> {
        let cluster = self.package_cluster(cx, cluster)?;
        match cluster.packages().missing {
            Some(missing @ MissingPrerequisite::Platform) => {
                Err(invalid(Field::Cluster, FieldError::Platform { missing }))
            }
            _ => Ok(cluster),
        }
    }
}

fn map_write_error(cluster: &Cluster, package: &str, error: WriteError) -> Error {
    let kind = match &error {
        WriteError::Unreachable { .. } => {
            AppError::ClusterUnreachable { cluster: cluster.name().to_owned() }
        }
        WriteError::NotFound { .. } => AppError::NoPackage { package: package.to_owned() },
        WriteError::Conflict { .. } => AppError::PlanOutdated,
        WriteError::FieldConflict { .. } | WriteError::Refused { .. } => {
            AppError::KubernetesRefused { message: error.to_string() }
        }
    };
    Error::new(kind, format!("could not change package `{package}` on `{}`", cluster.name()))
        .with_source(error)
}

fn overlaps(scopes: &[Scope], other: &Scope) -> bool {
    scopes.iter().any(|scope| scope.intersect(other).is_some())
}
