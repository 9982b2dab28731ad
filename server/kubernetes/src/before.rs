//! Checks, just before a pod is deleted, whether it can be recreated.
//!
//! The new pod needs a node that can reach its volumes, its images, the objects that its template references, and free quota. All checks
//! are read-only, and are skipped if the read is forbidden or fails.

mod image;
mod named;
mod place;
mod quota;
mod resized;
mod revision;
mod security;

use std::collections::BTreeSet;

use k8s_openapi::api::{apps::v1::StatefulSet, core::v1::PodSpec};
use kube::Api;
use menagerie_core::observed::ObservedEnsemble;
use menagerie_model::{
    Permission,
    ensemble::driver::Layout,
    kubernetes::node::{Node, NodeFit, PodAsks},
    plan::before::{Before, Comeback},
};
use tracing::debug;

use super::{Cluster, WriteError, write::within};

const GET_VOLUMES: Permission = Permission::of("get", "", "persistentvolumes");
const LIST_QUOTAS: Permission = Permission::of("list", "", "resourcequotas");
const GET_REVISIONS: Permission = Permission::of("get", "apps", "controllerrevisions");

/// Permissions for the objects that are read here and aren't watched.
pub(super) const READ: [Permission; 3] = [GET_VOLUMES, LIST_QUOTAS, GET_REVISIONS];

/// The pods to be replaced, in order.
pub struct Leaving<'a> {
    pub observed: &'a ObservedEnsemble,
    pub pods: &'a [String],
    /// The scheduling requirements of the new pods.
    pub asks: &'a PodAsks,
    /// False if the new pods will use a template that is yet to be written.
    pub as_it_is: bool,
}

/// One StatefulSet of the requested pods, with the inputs of its checks.
struct Set<'a> {
    whole: StatefulSet,
    pod: PodSpec,
    leaving: &'a Leaving<'a>,
    nodes: Option<Vec<Node>>,
}

impl Cluster {
    /// Checks whether the pods can be recreated.
    pub async fn before(&self, leaving: &Leaving<'_>) -> Before {
        let namespace = &leaving.observed.name.namespace;
        let is_ours = leaving.observed.layout == Layout::Menagerie;
        let mut before = Before { is_ours, quotas: self.quotas(namespace).await, ..Before::default() };
        // Stackable has one StatefulSet per role group.
        let sets: BTreeSet<&str> = leaving.pods.iter().map(|pod| set_of(pod)).collect();
        for name in sets {
            let Some(set) = self.set(leaving, name).await else { continue };
            if leaving.as_it_is {
                before.missing.extend(self.missing_of(namespace, &set.pod).await);
                let labels = self.objects.namespaces.find("", namespace).and_then(|space| space.metadata.labels.clone());
                before.security = before.security.or(labels.and_then(|labels| security::against(&labels, &set.pod)));
            }
            for pod in leaving.pods.iter().filter(|pod| set_of(pod) == name) {
                before.pods.push(self.comeback(&set, pod).await);
            }
        }
        before
    }

    /// Returns whether the namespace enforces Pod Security `restricted`, in any version.
    pub fn is_restricted(&self, namespace: &str) -> bool {
        let namespace = self.objects.namespaces.find("", namespace);
        namespace.is_some_and(|namespace| namespace.metadata.labels.as_ref().is_some_and(security::is_restricted))
    }

    async fn set<'a>(&self, leaving: &'a Leaving<'a>, name: &str) -> Option<Set<'a>> {
        let sets: Api<StatefulSet> = Api::namespaced(self.client.clone(), &leaving.observed.name.namespace);
        let whole = answer(within(format!("StatefulSet {name}"), sets.get_opt(name)).await).flatten()?;
        let pod = whole.spec.as_ref()?.template.spec.clone()?;
        Some(Set { whole, pod, leaving, nodes: self.nodes() })
    }

    async fn comeback(&self, set: &Set<'_>, pod: &str) -> Comeback {
        let leaving = set.leaving;
        let mut comeback = Comeback { pod: pod.to_owned(), behind: set.behind(pod), ..Comeback::default() };
        if let Some(nodes) = &set.nodes {
            let asks = set.asks(pod, self.volumes_of(set, pod).await);
            comeback.fit = Some(NodeFit::of(nodes, &asks));
            if leaving.as_it_is {
                let takers: Vec<&Node> = nodes.iter().filter(|node| NodeFit::takes(node, &asks)).collect();
                comeback.pull = self.to_pull(&set.pod, &takers).await;
            }
        }
        let member = leaving.observed.members.iter().find(|member| member.pod == pod);
        if let Some(facts) = member.and_then(|member| member.facts.as_ref()).filter(|_| leaving.as_it_is) {
            comeback.change = self.change_of(leaving.observed, &set.whole, pod, facts).await;
        }
        comeback
    }
}

/// Strips the ordinal from a pod name.
fn set_of(pod: &str) -> &str {
    pod.rsplit_once('-').map_or(pod, |(set, _)| set)
}

/// Logs a failed read and treats the value as unknown.
fn answer<T>(read: Result<T, WriteError>) -> Option<T> {
    read.inspect_err(|error| debug!(error = %error, "could not read what a new pod needs")).ok()
}
