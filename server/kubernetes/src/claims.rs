//! The sizes of PersistentVolumeClaims, from the watch cache.

use menagerie_model::ensemble::member::Volume;

use super::{Cluster, driver};

impl Cluster {
    /// Returns the volume of a claim, which may be any of a member's claims.
    pub fn cached_volume(&self, namespace: &str, claim: &str) -> Option<Volume> {
        self.objects.claims.find(namespace, claim).and_then(|claim| driver::volume_from_claim(&claim))
    }
}
