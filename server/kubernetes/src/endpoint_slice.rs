//! A minimal EndpointSlice type for the cache. Only the pods behind a Service matter, and a full
//! endpoint takes half a kilobyte.

use std::borrow::Cow;

use k8s_openapi::{
    api::discovery::v1::EndpointSlice as KubeEndpointSlice,
    apimachinery::pkg::apis::meta::v1::ObjectMeta,
};
use kube::{Resource, core::NamespaceResourceScope};
use serde::Deserialize;

use crate::prune::Watched;

const SERVICE_LABEL: &str = "kubernetes.io/service-name";

/// The objects that a Service routes to.
#[derive(Clone, Debug, Deserialize)]
pub struct EndpointSlice {
    pub metadata: ObjectMeta,
    /// `null` in a slice without endpoints.
    endpoints: Option<Vec<Endpoint>>,
    /// The Service's name, taken from its label.
    #[serde(skip)]
    pub service: Option<String>,
}

#[derive(Clone, Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
struct Endpoint {
    target_ref: Option<Target>,
}

#[derive(Clone, Debug, Deserialize)]
pub struct Target {
    pub name: Option<String>,
    pub uid: Option<String>,
}

impl EndpointSlice {
    pub fn targets(&self) -> impl Iterator<Item = &Target> {
        self.endpoints.iter().flatten().filter_map(|endpoint| endpoint.target_ref.as_ref())
    }
}

impl Watched for EndpointSlice {
    /// Accepts only slices of pods, whose `targetRef` names the pod.
    fn is_relevant(&self) -> bool {
        self.targets().next().is_some()
    }

    fn pruned(self) -> Self {
        let ObjectMeta { name, namespace, labels, .. } = self.metadata;
        let service = labels.and_then(|mut labels| labels.remove(SERVICE_LABEL));
        Self {
            metadata: ObjectMeta { name, namespace, ..ObjectMeta::default() },
            endpoints: self.endpoints,
            service,
        }
    }
}

impl Resource for EndpointSlice {
    type DynamicType = ();
    type Scope = NamespaceResourceScope;

    fn kind((): &()) -> Cow<'_, str> {
        KubeEndpointSlice::kind(&())
    }

    fn group((): &()) -> Cow<'_, str> {
        KubeEndpointSlice::group(&())
    }

    fn version((): &()) -> Cow<'_, str> {
        KubeEndpointSlice::version(&())
    }

    fn plural((): &()) -> Cow<'_, str> {
        KubeEndpointSlice::plural(&())
    }

    fn meta(&self) -> &ObjectMeta {
        &self.metadata
    }

    fn meta_mut(&mut self) -> &mut ObjectMeta {
        &mut self.metadata
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{from_value, json};

    use super::*;

    #[test]
    fn cached_slice_keeps_its_service_and_pods() {
        let metadata =
            json!({"name": "zk-x7k2p", "namespace": "prod", "labels": {SERVICE_LABEL: "zk"}});
        let pod = json!({
            "addresses": ["10.0.0.7"],
            "targetRef": {"kind": "Pod", "name": "zk-0", "uid": "u0"},
        });
        let slice = |endpoints| {
            from_value::<EndpointSlice>(json!({"metadata": metadata, "endpoints": endpoints}))
                .unwrap()
        };

        let cached = slice(json!([{"addresses": ["10.0.0.8"]}, pod])).into_cached();
        assert_eq!(cached.service.as_deref(), Some("zk"));
        assert_eq!(
            cached
                .targets()
                .map(|pod| (pod.name.as_deref(), pod.uid.as_deref()))
                .collect::<Vec<_>>(),
            [(Some("zk-0"), Some("u0"))]
        );
        assert!(cached.is_relevant() && !slice(json!(null)).is_relevant());
    }
}
