//! The clusters that this replica watches.

pub(crate) mod access;
pub mod added;
pub(crate) mod contexts;

use std::{collections::BTreeMap, sync::Arc};

use menagerie_core::config::ClusterConfig;
use menagerie_model::addresses::BY_ADDRESS;
use parking_lot::RwLock;

use super::{Cluster, MemberRoute};

type ByName = BTreeMap<String, Arc<Cluster>>;

/// The clusters of the configuration file, and those added in the console. Clones share them.
#[derive(Clone)]
pub struct Clusters {
    configured: Arc<[Arc<Cluster>]>,
    /// `None` until they have been read from Postgres.
    added: Arc<RwLock<Option<ByName>>>,
}

impl Clusters {
    /// Starts connecting in the background. Must be called within a Tokio runtime.
    pub fn connect(configs: &[ClusterConfig]) -> Self {
        Self {
            configured: configs.iter().map(|config| Arc::new(Cluster::connect(config))).collect(),
            added: Arc::default(),
        }
    }

    /// Returns the clusters of the configuration file, which never change.
    pub fn configured(&self) -> &[Arc<Cluster>] {
        &self.configured
    }

    /// Returns a snapshot: the configured clusters in their order, then the added ones by name.
    pub fn iter(&self) -> impl Iterator<Item = Arc<Cluster>> + use<> {
        let mut all = self.configured.to_vec();
        all.extend(self.added.read().iter().flat_map(BTreeMap::values).cloned());
        all.into_iter()
    }

    pub fn find(&self, name: &str) -> Option<Arc<Cluster>> {
        self.configured
            .iter()
            .find(|cluster| cluster.name() == name)
            .cloned()
            .or_else(|| self.added.read().as_ref()?.get(name).cloned())
    }

    /// Returns the way to the members of the ensembles that have this cluster in their name.
    pub fn route(&self, cluster: &str) -> Option<MemberRoute> {
        if cluster == BY_ADDRESS {
            Some(MemberRoute::Direct)
        } else {
            self.find(cluster).map(MemberRoute::Cluster)
        }
    }

    /// Replaces the added clusters. The caller runs their watches.
    pub fn set_added(&self, clusters: impl IntoIterator<Item = Arc<Cluster>>) {
        *self.added.write() = Some(
            clusters.into_iter().map(|cluster| (cluster.name().to_owned(), cluster)).collect(),
        );
    }

    /// Returns whether the added clusters are known yet.
    pub fn is_complete(&self) -> bool {
        self.added.read().is_some()
    }
}
