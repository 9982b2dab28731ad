//! Builds the Kubernetes objects of a new ensemble, with one submodule per object.
//!
//! This is deterministic except for the super-user's password, which is generated once. A release that changes the members' layout must
//! increase `BUNDLE_VERSION` and keep supporting earlier bundles.

mod apply;
mod budget;
mod config_map;
mod formed;
mod opensaola;
mod policy;
mod pravega;
mod secret;
mod services;
mod stackable;
mod stateful_set;

use std::collections::BTreeMap;

use k8s_openapi::api::{
    apps::v1::StatefulSet,
    core::v1::{ConfigMap, Namespace, Secret, Service},
    networking::v1::NetworkPolicy,
    policy::v1::PodDisruptionBudget,
};
use kube::core::{ApiResource, Resource};
use menagerie_model::{
    EnsembleName,
    action::{
        create::{CreateSpec, stackable::ROLE_GROUP},
        pod_template::{PodHome, PodObject},
    },
    ensemble::driver::{DriverKind, Layout},
    plan::{DiffLine, Write},
};
use serde_json::{Value, json};

use self::policy::Asker;
use super::{
    custom::{Custom, Pravega, Stackable},
    mark,
    write::laid_upon,
};

/// One object to be written.
pub(super) struct Part {
    resource: ApiResource,
    name: String,
    /// Empty for cluster-scoped objects.
    namespace: String,
    value: Value,
    /// Whether an existing object is left unchanged.
    once: bool,
}

/// Derives object names, labels and metadata from an ensemble's name and spec.
struct Names<'a> {
    ensemble: &'a EnsembleName,
    spec: &'a CreateSpec,
}

/// Facts about the cluster and namespace in which the ensemble is created.
#[derive(Default)]
pub(super) struct Site {
    /// Whether the namespace doesn't exist yet.
    makes_namespace: bool,
    asker: Asker,
    /// Whether Menagerie lacks permission to write a NetworkPolicy. If so, the ensemble is created without one.
    is_policy_refused: bool,
    /// Whether the cluster assigns user IDs to pods, as OpenShift does.
    assigns_users: bool,
}

/// Returns the objects in write order, with the pods' dependencies before the StatefulSet.
///
/// Omits the Secret, which is created once and never rewritten.
pub(super) fn parts(ensemble: &EnsembleName, spec: &CreateSpec, site: &Site) -> Vec<Part> {
    let names = Names { ensemble, spec };
    let namespace = site.makes_namespace.then(|| names.whole_cluster::<Namespace>(&ensemble.namespace, &json!({})));
    let of_operator = match spec.driver {
        DriverKind::Pravega => Some(names.part::<Custom<Pravega>>(&ensemble.name, names.with_pods(pravega::body(&names)))),
        DriverKind::OpenSaola => Some(opensaola::part(&names)),
        DriverKind::Stackable => Some(names.part::<Custom<Stackable>>(&ensemble.name, names.with_pods(stackable::body(&names)))),
        DriverKind::StatefulSet | DriverKind::Foreign => None,
    };
    if of_operator.is_some() {
        return namespace.into_iter().chain(of_operator).collect();
    }
    let objects = [
        names.part::<ConfigMap>(&names.config_map(), config_map::body(spec.takes_over)),
        names.part::<Service>(&names.headless(), services::headless(&names)),
        names.part::<Service>(&names.client(), services::client(&names)),
        names.part::<PodDisruptionBudget>(&ensemble.name, budget::body(&names)),
    ];
    let policy = (spec.network_policy && !site.is_policy_refused)
        .then(|| names.part::<NetworkPolicy>(&ensemble.name, policy::body(&names, &site.asker)));
    let stateful_set = names.part::<StatefulSet>(&ensemble.name, names.with_pods(stateful_set::body(&names, site.assigns_users)));
    namespace.into_iter().chain(objects).chain(policy).chain([stateful_set]).collect()
}

/// Renders the bundle for review. The Secret is listed without its content, which doesn't exist yet.
pub(super) fn writes(ensemble: &EnsembleName, spec: &CreateSpec, site: &Site) -> Vec<Write> {
    let names = Names { ensemble, spec };
    let mut all = parts(ensemble, spec, site);
    if makes_secret(spec) {
        let secret = names.part::<Secret>(&mark::super_secret(&ensemble.name), secret::shown());
        all.insert(usize::from(site.makes_namespace), secret);
    }
    all.iter().map(|part| Write { object: part.object(), step: 0, lines: lines(&part.value) }).collect()
}

/// Returns whether Menagerie creates the super-user Secret. Operators manage the super-user themselves, or have none.
pub(super) fn makes_secret(spec: &CreateSpec) -> bool {
    spec.driver == DriverKind::StatefulSet
}

/// Renders an object as added lines of YAML.
fn lines(value: &Value) -> Vec<DiffLine> {
    let text = serde_saphyr::to_string(value).unwrap_or_else(|_| value.to_string());
    text.lines().map(|line| DiffLine::Added(line.to_owned())).collect()
}

impl Part {
    /// Returns `Kind namespace/name`.
    fn object(&self) -> String {
        match self.namespace.as_str() {
            "" => format!("{} {}", self.resource.kind, self.name),
            namespace => format!("{} {namespace}/{}", self.resource.kind, self.name),
        }
    }
}

impl Names<'_> {
    fn config_map(&self) -> String {
        format!("{}-start", self.ensemble.name)
    }

    fn headless(&self) -> String {
        format!("{}-headless", self.ensemble.name)
    }

    fn client(&self) -> String {
        format!("{}-client", self.ensemble.name)
    }

    /// Returns the labels that select the members. They must never change, because a StatefulSet's selector is immutable.
    fn selector(&self) -> BTreeMap<&'static str, String> {
        BTreeMap::from([("app.kubernetes.io/name", "zookeeper".into()), ("app.kubernetes.io/instance", self.ensemble.name.clone())])
    }

    fn labels(&self) -> BTreeMap<&'static str, String> {
        let mut labels = self.selector();
        labels.insert(mark::MANAGED_BY, mark::MANAGER.into());
        labels
    }

    /// Applies the requested pod template settings, other than resources, to `body`.
    fn with_pods(&self, body: Value) -> Value {
        let Some(home) = PodHome::of(self.spec.driver, Layout::Menagerie) else { return body };
        let group = if home == PodHome::Stackable { ROLE_GROUP.to_owned() } else { String::new() };
        laid_upon(body, &PodObject { home, name: self.ensemble.name.clone(), group }, &self.spec.pods)
    }

    fn part<K: Resource<DynamicType = ()>>(&self, name: &str, body: Value) -> Part {
        let namespace = self.ensemble.namespace.clone();
        let mut labels = self.labels();
        if K::kind(&()) == "StatefulSet" {
            labels.insert("app.kubernetes.io/version", self.spec.version.clone());
        }
        let metadata = json!({
            "name": name,
            "namespace": namespace,
            "labels": labels,
            "annotations": {mark::BUNDLE: mark::BUNDLE_VERSION},
        });
        object::<K>(name, namespace, metadata, body)
    }

    /// Builds a cluster-scoped object without Menagerie's labels, because a namespace outlives the ensemble.
    fn whole_cluster<K: Resource<DynamicType = ()>>(&self, name: &str, body: &Value) -> Part {
        object::<K>(name, String::new(), json!({"name": name}), body.clone())
    }
}

fn object<K: Resource<DynamicType = ()>>(name: &str, namespace: String, metadata: Value, body: Value) -> Part {
    let mut value = json!({"apiVersion": K::api_version(&()), "kind": K::kind(&()), "metadata": metadata});
    if let (Some(object), Value::Object(body)) = (value.as_object_mut(), body) {
        object.extend(body);
    }
    Part { resource: ApiResource::erase::<K>(&()), name: name.into(), namespace, value, once: false }
}

#[cfg(test)]
mod tests;
