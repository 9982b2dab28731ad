//! OpenSaola packages. They are listed from memory and changed one at a time, with an audit record before and after each change.
//!
//! Packages are cluster-wide, so changing them takes a cluster-wide permission.

mod archive;
mod check;
mod deed;
mod history;
mod operator;
mod publish;
mod settle;
mod template;
mod update;

use std::sync::Arc;

pub use archive::UPLOAD;
pub use deed::{Asked, Confirmed};
pub use history::KeptActions;
use menagerie_core::{
    context::OpContext,
    error::{Error, Result},
};
use menagerie_kubernetes::{Cluster, WriteError};
use menagerie_model::{
    EnsembleName, Verb,
    access::Scope,
    action::create::{Field, FieldFault, platform::PlatformLack},
    error::AppError,
    package::{ClusterPackages, PackageDeed, PackageState, PackagesPage, operator::OperatorDeed},
};
pub use operator::AskedOperator;
pub use settle::Settled;
pub use update::ConfirmedUpdate;

use super::{Services, operation::invalid};

impl Services {
    /// Lists the packages of the clusters that overlap the caller's scopes, with the visible ensembles that use them.
    pub fn list_packages(&self, cx: &OpContext) -> PackagesPage {
        let rights = cx.rights();
        let scopes = rights.scopes(Verb::View);
        let is_seen = |cluster: &str| scopes.iter().any(|scope| scope.meet(&Scope::Cluster(cluster.to_owned())).is_some());
        let mut clusters: Vec<_> =
            self.clusters.iter().filter(|cluster| is_seen(cluster.name())).map(|cluster| self.with_actions(cluster, &scopes)).collect();
        for cluster in &mut clusters {
            let whole = Scope::Cluster(cluster.cluster.clone());
            cluster.can_manage = rights.may_within(Verb::Package, &whole);
            let is_near = |namespace: &str| {
                let namespace = Scope::Namespace(cluster.cluster.clone(), namespace.to_owned());
                scopes.iter().any(|scope| scope.meet(&namespace).is_some())
            };
            cluster.operators.retain(|operator| is_near(&operator.namespace));
            let enabled = cluster.packages.iter().find(|row| row.state == PackageState::Enabled).map(|row| row.name.clone());
            for row in cluster.operators.iter_mut().filter(|_| cluster.can_manage) {
                row.deeds = OperatorDeed::OF_ONE.into_iter().filter(|deed| deed.suits(row, enabled.as_deref())).collect();
            }
            for row in &mut cluster.packages {
                row.operators.retain(|operator| operator.split_once('/').is_some_and(|(namespace, _)| is_near(namespace)));
                row.users.retain(|user| scopes.iter().any(|scope| scope.covers(user)));
                let may_move = |user: &&EnsembleName| row.state != PackageState::Enabled && rights.may(Verb::Upgrade, user);
                row.movable = row.users.iter().filter(may_move).cloned().collect();
                row.deeds.extend(PackageDeed::ALL.into_iter().filter(|deed| cluster.can_manage && deed.suits(row.state)));
            }
        }
        PackagesPage { clusters }
    }

    /// Like [`Self::list_packages`], but also reads from Kubernetes which operators are only waiting for a lock.
    pub async fn list_packages_with_locks(&self, cx: &OpContext) -> PackagesPage {
        let mut page = self.list_packages(cx);
        for listed in &mut page.clusters {
            if let Some(cluster) = self.clusters.find(&listed.cluster) {
                cluster.read_locks(&mut listed.operators).await;
            }
        }
        page
    }

    /// Returns a cluster's packages, with the OpenSaola actions on ensembles within `scopes`.
    fn with_actions(&self, cluster: &Cluster, scopes: &[Scope]) -> ClusterPackages {
        let actions = self.actions(cluster, |action| scopes.iter().any(|scope| scope.covers(&action.ensemble)));
        ClusterPackages { actions, ..cluster.packages() }
    }

    /// Returns the cluster if the caller may change its packages.
    fn packages_of(&self, cx: &OpContext, cluster: &str) -> Result<&Arc<Cluster>> {
        cx.authorize_within(Verb::Package, &Scope::Cluster(cluster.to_owned()))?;
        let none = || Error::new(AppError::NoCluster { cluster: cluster.to_owned() }, format!("could not find cluster `{cluster}`"));
        self.clusters.find(cluster).ok_or_else(none)
    }

    /// Like [`Self::package_cluster`], but also requires OpenSaola to be installed.
    fn with_platform(&self, cx: &OpContext, cluster: &str) -> Result<&Arc<Cluster>> {
        let cluster = self.packages_of(cx, cluster)?;
        match cluster.packages().lacks {
            Some(lacks @ PlatformLack::Platform) => Err(invalid(Field::Cluster, FieldFault::Platform { lacks })),
            _ => Ok(cluster),
        }
    }
}

fn refused(cluster: &Cluster, package: &str, error: WriteError) -> Error {
    let kind = match &error {
        WriteError::Silent { .. } => AppError::ClusterSilent { cluster: cluster.name().to_owned() },
        WriteError::Gone { .. } => AppError::NoPackage { package: package.to_owned() },
        WriteError::Conflict { .. } => AppError::PlanOutdated,
        WriteError::Owned { .. } | WriteError::Refused { .. } => AppError::KubernetesRefused { said: error.to_string() },
    };
    Error::new(kind, format!("could not change package `{package}` on `{}`", cluster.name())).because(error)
}
