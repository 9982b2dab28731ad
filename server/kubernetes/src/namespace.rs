//! The rules for pods that follow from a namespace's labels and annotations.

use k8s_openapi::{api::core::v1::Namespace, apimachinery::pkg::apis::meta::v1::ObjectMeta};
use kube::Api;
use menagerie_model::Permission;
use tracing::debug;

use crate::{Cluster, prune::UID_RANGE, write::with_timeout};

/// A Role can grant this for its own namespace, but no watch.
pub(crate) const GET_NAMESPACE: Permission = Permission::new("get", "", "namespaces");

impl Cluster {
    /// Returns whether the namespace assigns user IDs to pods, as OpenShift does. One that doesn't
    /// exist yet is assumed to be like `default`.
    pub(crate) async fn assigns_uids(&self, namespace: &str) -> bool {
        match self.namespace_metadata(namespace).await.or_else(|| self.cached_namespace("default"))
        {
            Some(metadata) => {
                metadata.annotations.is_some_and(|annotations| annotations.contains_key(UID_RANGE))
            }
            None => self.objects.owners.is_openshift(),
        }
    }

    /// Fetches the one namespace to which Menagerie is restricted, and takes any other from the
    /// cache.
    pub(crate) async fn namespace_metadata(&self, namespace: &str) -> Option<ObjectMeta> {
        if self.namespace.as_deref() == Some(namespace)
            && self.missing_permissions(&[GET_NAMESPACE], namespace).is_empty()
        {
            let api: Api<Namespace> = Api::all(self.client.clone());
            match with_timeout(format!("Namespace {namespace}"), api.get_metadata(namespace)).await
            {
                Ok(object) => return Some(object.metadata),
                Err(error) => debug!(%error, "could not read the namespace"),
            }
        }
        self.cached_namespace(namespace)
    }

    fn cached_namespace(&self, namespace: &str) -> Option<ObjectMeta> {
        self.objects.namespaces.find("", namespace).map(|object| object.metadata.clone())
    }
}
