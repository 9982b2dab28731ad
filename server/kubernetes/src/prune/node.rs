//! Prunes nodes for the cache.

use super::{Watched, identity};
use crate::node::Node;

impl Watched for Node {
    fn pruned(self) -> Self {
        Node { metadata: identity(self.metadata), ..self }
    }
}
