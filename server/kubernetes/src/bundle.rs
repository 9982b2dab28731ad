//! Builds the Kubernetes objects of a new ensemble.
//!
//! This is deterministic except for the super-user's password, which is generated once. A release
//! that changes the members' layout must increase `BUNDLE_VERSION` and keep supporting earlier
//! bundles.

pub(crate) mod adopted;
mod apply;
pub(crate) mod config_map;
mod formed;
mod opensaola;
mod policy;
mod pravega;
pub(crate) mod restore;
pub(crate) mod secret;
mod stackable;
pub(crate) mod stateful_set;

use std::collections::BTreeMap;

use k8s_openapi::api::{
    apps::v1::StatefulSet,
    core::v1::{ConfigMap, Namespace, Secret, Service},
    networking::v1::NetworkPolicy,
    policy::v1::PodDisruptionBudget,
};
use kube::core::{ApiResource, Resource};
use menagerie_model::{
    EnsembleName, Timestamp,
    actions::{
        create::{CreateSpec, stackable::ROLE_GROUP},
        pod_template::{PodObject, PodTemplateSource},
        settings::start_config_map,
    },
    ensemble::driver::{DriverKind, ScalingMethod},
    plan::{DiffLine, Write},
};
use serde::Serialize;
use serde_json::{Value, json};

use self::policy::PollSource;
use super::{
    Cluster,
    custom::{Custom, Pravega, Stackable},
    driver::pod_template::apply_pod_changes,
    mark,
    owned::Parent,
    security::template,
};

/// One object to be written.
pub(super) struct BundleObject {
    resource: ApiResource,
    name: String,
    /// Empty for cluster-scoped objects.
    namespace: String,
    value: Value,
    /// Whether an existing object is left unchanged.
    create_only: bool,
}

/// Derives object names, labels and metadata from an ensemble's name and spec.
struct Bundle<'a> {
    ensemble: &'a EnsembleName,
    spec: &'a CreateSpec,
}

/// Facts about the cluster and namespace in which the ensemble is created.
#[derive(Default)]
pub(super) struct Target {
    /// Whether the namespace doesn't exist yet.
    creates_namespace: bool,
    poller: PollSource,
    /// Whether Menagerie lacks permission to write a NetworkPolicy. If so, the ensemble is created
    /// without one.
    is_policy_forbidden: bool,
    /// Whether the cluster assigns user IDs to pods, as OpenShift does.
    assigns_uids: bool,
}

/// Returns the objects in write order, with the pods' dependencies before the StatefulSet.
///
/// Omits the Secret, which is created once and never rewritten.
pub(super) fn build_objects(
    ensemble: &EnsembleName,
    spec: &CreateSpec,
    target: &Target,
) -> Vec<BundleObject> {
    let bundle = Bundle { ensemble, spec };
    let namespace = target
        .creates_namespace
        .then(|| bundle.cluster_scoped::<Namespace>(&ensemble.namespace, &json!({})));
    let custom_resource = match spec.driver {
        DriverKind::Pravega => Some(bundle.namespaced::<Custom<Pravega>>(
            &ensemble.name,
            bundle.with_pod_overrides(pravega::body(&bundle)),
        )),
        DriverKind::OpenSaola => Some(opensaola::build(&bundle)),
        DriverKind::Stackable => Some(bundle.namespaced::<Custom<Stackable>>(
            &ensemble.name,
            bundle.with_pod_overrides(stackable::body(&bundle)),
        )),
        DriverKind::StatefulSet
        | DriverKind::Foreign
        | DriverKind::Address
        | DriverKind::Tenant => None,
    };
    if custom_resource.is_some() {
        return namespace.into_iter().chain(custom_resource).collect();
    }
    let objects = [
        bundle.namespaced::<ConfigMap>(&bundle.config_map_name(), config_map::for_spec(spec)),
        bundle.namespaced::<Service>(
            &bundle.headless_service(),
            headless_service_body(&bundle.selector()),
        ),
        bundle.namespaced::<Service>(&bundle.client_service(), client_service_body(&bundle)),
        bundle.namespaced::<PodDisruptionBudget>(&ensemble.name, budget_body(&bundle.selector())),
    ];
    let policy = (spec.network_policy && !target.is_policy_forbidden).then(|| {
        bundle.namespaced::<NetworkPolicy>(&ensemble.name, policy::body(&bundle, &target.poller))
    });
    let mut stateful_set =
        bundle.with_pod_overrides(stateful_set::body(&bundle, target.assigns_uids));
    if !spec.security.is_default() {
        template::apply(&mut stateful_set["spec"]["template"], &ensemble.name, &spec.security);
    }
    let mut stateful_set = bundle.namespaced::<StatefulSet>(&ensemble.name, stateful_set);
    if let Some(observers) = mark::format_observers(spec.members + 1..=spec.replicas()) {
        stateful_set.value["metadata"]["annotations"][mark::OBSERVERS] = observers.into();
    }
    namespace.into_iter().chain(objects).chain(policy).chain([stateful_set]).collect()
}

/// Renders the bundle for review. The Secret is listed without its content, which doesn't exist
/// yet.
pub(super) fn writes(ensemble: &EnsembleName, spec: &CreateSpec, target: &Target) -> Vec<Write> {
    let bundle = Bundle { ensemble, spec };
    let mut objects = build_objects(ensemble, spec, target);
    if needs_secret(spec) {
        let secret = bundle
            .namespaced::<Secret>(&mark::super_secret(&ensemble.name), secret::placeholder_body());
        objects.insert(usize::from(target.creates_namespace), secret);
    }
    objects
        .iter()
        .map(|object| Write {
            object: object.display_name(),
            step: 0,
            lines: yaml_lines(&object.value),
        })
        .collect()
}

/// Returns whether Menagerie creates the super-user Secret. Operators manage the super-user
/// themselves, or have none.
pub(super) fn needs_secret(spec: &CreateSpec) -> bool {
    spec.driver == DriverKind::StatefulSet
}

/// Renders an object as added lines of YAML.
pub(crate) fn yaml_lines(value: &Value) -> Vec<DiffLine> {
    let text = serde_saphyr::to_string(value).unwrap_or_else(|_| value.to_string());
    text.lines().map(|line| DiffLine::Added(line.to_owned())).collect()
}

impl BundleObject {
    /// Returns `Kind namespace/name`.
    fn display_name(&self) -> String {
        match self.namespace.as_str() {
            "" => format!("{} {}", self.resource.kind, self.name),
            namespace => format!("{} {namespace}/{}", self.resource.kind, self.name),
        }
    }
}

impl Bundle<'_> {
    fn config_map_name(&self) -> String {
        start_config_map(&self.ensemble.name)
    }

    fn headless_service(&self) -> String {
        format!("{}-headless", self.ensemble.name)
    }

    fn client_service(&self) -> String {
        format!("{}-client", self.ensemble.name)
    }

    /// Returns the labels that select the members. They must never change, because a StatefulSet's
    /// selector is immutable.
    fn selector(&self) -> BTreeMap<&'static str, String> {
        BTreeMap::from([
            ("app.kubernetes.io/name", "zookeeper".into()),
            ("app.kubernetes.io/instance", self.ensemble.name.clone()),
        ])
    }

    fn as_parent(&self, cluster: &Cluster, config_map_uid: String, now: Timestamp) -> Parent {
        let selector =
            self.selector().into_iter().map(|(key, value)| (key.to_owned(), value)).collect();
        Parent {
            ensemble: self.ensemble.clone(),
            config_map_uid,
            is_adopted: false,
            headless_service: self.headless_service(),
            selector,
            now,
            certificates: cluster.certificates.clone(),
        }
    }

    fn labels(&self) -> BTreeMap<&'static str, String> {
        let mut labels = self.selector();
        labels.insert(mark::MANAGED_BY, mark::MANAGER.into());
        labels
    }

    /// Applies the requested pod template settings, other than resources, to `body`.
    fn with_pod_overrides(&self, body: Value) -> Value {
        let Some(source) =
            PodTemplateSource::for_driver(self.spec.driver, ScalingMethod::Menagerie)
        else {
            return body;
        };
        let group = if source == PodTemplateSource::Stackable {
            ROLE_GROUP.to_owned()
        } else {
            String::new()
        };
        apply_pod_changes(
            body,
            &PodObject { source, name: self.ensemble.name.clone(), group },
            &self.spec.pods,
        )
    }

    fn namespaced<K: Resource<DynamicType = ()>>(&self, name: &str, body: Value) -> BundleObject {
        let namespace = self.ensemble.namespace.clone();
        let mut labels = self.labels();
        if K::kind(&()) == "StatefulSet" {
            labels.insert("app.kubernetes.io/version", self.spec.version.clone());
        }
        let metadata = json!({
            "name": name,
            "namespace": namespace,
            "labels": labels,
            "annotations": mark::annotations(mark::BUNDLE_VERSION),
        });
        build_object::<K>(name, namespace, metadata, body)
    }

    /// Builds a cluster-scoped object without Menagerie's labels, because a namespace outlives the
    /// ensemble.
    fn cluster_scoped<K: Resource<DynamicType = ()>>(
        &self,
        name: &str,
        body: &Value,
    ) -> BundleObject {
        build_object::<K>(name, String::new(), json!({"name": name}), body.clone())
    }
}

fn build_object<K: Resource<DynamicType = ()>>(
    name: &str,
    namespace: String,
    metadata: Value,
    body: Value,
) -> BundleObject {
    let mut value =
        json!({"apiVersion": K::api_version(&()), "kind": K::kind(&()), "metadata": metadata});
    if let (Some(object), Value::Object(body)) = (value.as_object_mut(), body) {
        object.extend(body);
    }
    BundleObject {
        resource: ApiResource::erase::<K>(&()),
        name: name.into(),
        namespace,
        value,
        create_only: false,
    }
}

/// Builds the headless Service for peer discovery.
///
/// Members must find each other before any of them serves, so addresses that are not ready are
/// published.
fn headless_service_body(selector: &impl Serialize) -> Value {
    json!({"spec": {
        "clusterIP": "None",
        "publishNotReadyAddresses": true,
        "selector": selector,
        "ports": [
            {"name": "client", "port": 2181, "targetPort": "client"},
            {"name": "follower", "port": 2888, "targetPort": "follower"},
            {"name": "election", "port": 3888, "targetPort": "election"},
        ],
    }})
}

/// Builds the client Service. It only routes to serving members, because that is what the readiness
/// probe checks.
fn client_service_body(bundle: &Bundle) -> Value {
    json!({"spec": {
        "selector": bundle.selector(),
        "ports": [{"name": "client", "port": 2181, "targetPort": "client"}],
    }})
}

/// Builds the PodDisruptionBudget, which lets node drains evict one member at a time.
fn budget_body(selector: &impl Serialize) -> Value {
    json!({"spec": {"maxUnavailable": 1, "selector": {"matchLabels": selector}}})
}

#[cfg(test)]
mod tests;
