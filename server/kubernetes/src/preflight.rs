//! Checks, just before a pod is deleted, whether it can be recreated.
//!
//! The new pod needs a node that can reach its volumes, its images, the objects that its template
//! references, and free quota. All checks are read-only, and are skipped if the read is forbidden
//! or fails.

mod admission;
mod image;
mod quota;
pub(crate) mod references;
mod resized;
mod revision;
mod scheduling;
mod security;

use std::collections::BTreeSet;

use k8s_openapi::api::{apps::v1::StatefulSet, core::v1::PodSpec};
use menagerie_core::{error::LogError, observed::ObservedEnsemble};
use menagerie_model::{
    Permission,
    ensemble::driver::ScalingMethod,
    kubernetes::node::{Node, NodeFit, PodRequirements},
    plan::preflight::{PodPreflight, Preflight},
};

pub use self::admission::PodsChange;
use super::{Cluster, write::with_timeout};

const GET_VOLUMES: Permission = Permission::new("get", "", "persistentvolumes");
const LIST_QUOTAS: Permission = Permission::new("list", "", "resourcequotas");
const LIST_LIMIT_RANGES: Permission = Permission::new("list", "", "limitranges");
const GET_REVISIONS: Permission = Permission::new("get", "apps", "controllerrevisions");

/// Permissions for the objects that are read here and aren't watched.
pub(super) const PERMISSIONS: [Permission; 4] =
    [GET_VOLUMES, LIST_QUOTAS, LIST_LIMIT_RANGES, GET_REVISIONS];

/// The pods to be replaced, in order.
pub struct PreflightRequest<'a> {
    pub observed: &'a ObservedEnsemble,
    pub pods: &'a [String],
    /// The scheduling requirements of the new pods.
    pub requirements: &'a PodRequirements,
    /// False if the new pods will use a template that is yet to be written.
    pub uses_current_template: bool,
}

/// One StatefulSet of the requested pods, with the inputs of its checks.
struct SetContext<'a> {
    stateful_set: StatefulSet,
    pod_spec: PodSpec,
    request: &'a PreflightRequest<'a>,
    nodes: Option<Vec<Node>>,
}

impl Cluster {
    /// Checks whether the pods can be recreated.
    pub async fn preflight(&self, request: &PreflightRequest<'_>) -> Preflight {
        let namespace = &request.observed.name.namespace;
        let is_menagerie_bundle = request.observed.scaling == ScalingMethod::Menagerie;
        let mut preflight = Preflight {
            owns_template: is_menagerie_bundle,
            quotas: self.quotas(namespace).await,
            ..Preflight::default()
        };
        // Stackable has one StatefulSet per role group.
        let sets: BTreeSet<&str> = request.pods.iter().map(|pod| stateful_set_name(pod)).collect();
        for name in sets {
            let Some(set) = self.load_set_context(request, name).await else { continue };
            if request.uses_current_template {
                preflight.missing.extend(self.missing_references(namespace, &set.pod_spec).await);
                let labels =
                    self.namespace_metadata(namespace).await.and_then(|metadata| metadata.labels);
                preflight.security = preflight
                    .security
                    .or(labels.and_then(|labels| security::violations(&labels, &set.pod_spec)));
            }
            for pod in request.pods.iter().filter(|pod| stateful_set_name(pod) == name) {
                preflight.pods.push(self.pod_preflight(&set, pod).await);
            }
        }
        preflight
    }

    /// Returns whether the namespace enforces Pod Security `restricted`, in any version.
    pub async fn is_restricted(&self, namespace: &str) -> bool {
        self.namespace_metadata(namespace)
            .await
            .and_then(|metadata| metadata.labels)
            .is_some_and(|labels| security::is_restricted(&labels))
    }

    async fn read_set(&self, namespace: &str, name: &str) -> Option<StatefulSet> {
        self.fetch_set(namespace, name)
            .await
            .ok_or_debug("could not read the template of a new pod")
            .flatten()
    }

    async fn load_set_context<'a>(
        &self,
        request: &'a PreflightRequest<'a>,
        name: &str,
    ) -> Option<SetContext<'a>> {
        let stateful_set = self.read_set(&request.observed.name.namespace, name).await?;
        let pod_spec = stateful_set.spec.as_ref()?.template.spec.clone()?;
        Some(SetContext { stateful_set, pod_spec, request, nodes: self.nodes() })
    }

    async fn pod_preflight(&self, set: &SetContext<'_>, pod: &str) -> PodPreflight {
        let request = set.request;
        let mut preflight = PodPreflight {
            pod: pod.to_owned(),
            waits_for: set.blocked_by(pod),
            ..PodPreflight::default()
        };
        if let Some(nodes) = &set.nodes {
            let requirements = set.requirements(pod, self.volume_affinities(set, pod).await);
            preflight.fit = Some(NodeFit::evaluate(nodes, &requirements));
            if request.uses_current_template {
                let candidates: Vec<&Node> =
                    nodes.iter().filter(|node| NodeFit::accepts(node, &requirements)).collect();
                preflight.pull = self.image_to_pull(&set.pod_spec, &candidates).await;
            }
        }
        let member = request.observed.members.iter().find(|member| member.pod == pod);
        if request.uses_current_template
            && let Some(facts) = member.and_then(|member| member.facts.as_deref())
        {
            preflight.change =
                self.template_change(request.observed, &set.stateful_set, pod, facts).await;
        }
        preflight
    }
}

/// Strips the ordinal from a pod name.
fn stateful_set_name(pod: &str) -> &str {
    pod.rsplit_once('-').map_or(pod, |(set, _)| set)
}

/// Awaits a request whose failure only leaves a check undecided.
async fn try_request<T>(
    object: String,
    request: impl Future<Output = kube::Result<T>>,
) -> Option<T> {
    with_timeout(object, request).await.ok_or_debug("could not read what a new pod needs")
}
