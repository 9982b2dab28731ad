//! URLs for managing Kubernetes clusters.

use menagerie_view::clusters::ConnectionsQuery;

use super::{Href, query};

/// Links to the list of clusters. The form that saves one posts here.
pub fn clusters(query: &ConnectionsQuery) -> Href {
    Href(format!("/clusters{}", query::suffix(query)))
}

/// Returns the target of the form that removes a cluster.
pub fn remove_cluster() -> Href {
    Href("/clusters/remove".into())
}

/// Links to the YAML to apply in a cluster before adding it.
pub fn cluster_manifest(is_read_only: bool) -> Href {
    Href(format!("/api/v1/cluster-access.yaml?readOnly={is_read_only}"))
}
