//! Prunes nodes for the cache.

use super::{Watched, prune_metadata};
use crate::node::Node;

impl Watched for Node {
    fn pruned(self) -> Self {
        Node { metadata: prune_metadata(self.metadata), ..self }
    }
}
