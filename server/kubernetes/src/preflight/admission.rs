//! Gathers what decides whether a namespace admits the pods of one of Menagerie's own StatefulSets,
//! and tries such a pod.

use std::collections::BTreeMap;

use k8s_openapi::{
    api::{
        apps::v1::{StatefulSet, StatefulSetSpec},
        core::v1::{Container, LimitRange, PersistentVolumeClaim, Pod, PodSpec, ServiceAccount},
    },
    apimachinery::pkg::api::resource::Quantity as KubeQuantity,
};
use kube::{
    Api,
    api::{ListParams, Patch},
    core::Selector,
};
use menagerie_core::error::LogError;
use menagerie_model::{
    EnsembleName, Permission,
    actions::{
        create::CreateSpec,
        pod_template::{PodChange, PodKey, PodObject},
    },
    kubernetes::quantity::Quantity,
    plan::{
        Guard,
        admission::{Admission, AdmissionFact, Amounts, CPU_LIMIT, ContainerLimit},
        preflight::PreflightFact,
    },
};
use serde_json::{Value, json};

use super::{LIST_LIMIT_RANGES, try_request};
use crate::{
    Cluster, WriteError,
    driver::{pod_template::pod_template_patch, stateful_set::patch::image_patch},
    write::{is_inconclusive, patch_params, post_params, with_timeout},
};

/// Optional, and not granted by default: Kubernetes can't limit it to dry runs.
const CREATE_PODS: Permission = Permission::new("create", "", "pods");
const GET_SERVICE_ACCOUNTS: Permission = Permission::new("get", "", "serviceaccounts");

/// A change that gives an existing StatefulSet new pods.
pub enum PodsChange<'a> {
    Template(&'a PodObject, &'a [PodChange]),
    Image(&'a str),
    Replicas(u16),
}

impl Cluster {
    /// Checks the pods and volumes of a new ensemble.
    pub async fn check_new_pods(
        &self,
        name: &EnsembleName,
        spec: &CreateSpec,
    ) -> Option<Vec<Guard>> {
        self.check_admission(&name.namespace, self.new_stateful_set(name, spec).await?, None).await
    }

    /// Checks the pods and volumes that a StatefulSet would have after a change. Returns `None` if
    /// that can't be told.
    pub async fn check_changed_pods(
        &self,
        namespace: &str,
        name: &str,
        change: &PodsChange<'_>,
    ) -> Option<Vec<Guard>> {
        let sets: Api<StatefulSet> = Api::namespaced(self.client.clone(), namespace);
        let title = || format!("StatefulSet {name}");
        let patch = match change {
            PodsChange::Template(object, changes) => pod_template_patch(
                object,
                &json!(try_request(title(), sets.get(name)).await?),
                changes,
            ),
            PodsChange::Image(image) => image_patch(image),
            PodsChange::Replicas(replicas) => json!({"spec": {"replicas": replicas}}),
        };
        let changed =
            try_request(title(), sets.patch(name, &patch_params(true), &Patch::Strategic(patch)))
                .await?;
        self.check_admission(namespace, changed, Some(change)).await
    }

    async fn check_admission(
        &self,
        namespace: &str,
        set: StatefulSet,
        change: Option<&PodsChange<'_>>,
    ) -> Option<Vec<Guard>> {
        let spec = set.spec.as_ref()?;
        let template = spec.template.spec.as_ref()?;
        let (tried, quotas, limits, missing_account) = tokio::join!(
            self.try_pod(namespace, &set),
            self.all_quotas(namespace),
            self.container_limits(namespace),
            self.missing_account(namespace, template)
        );
        // The admitted pod also has the sidecars that webhooks add.
        let (trial, pod) = match tried {
            Ok(admitted) => (AdmissionFact::PodAdmitted, admitted),
            Err(fact) => (fact, template.clone()),
        };
        let (mut quotas, mut has_other_quotas) = quotas;
        let existing = if quotas.is_empty() {
            Some(Vec::new())
        } else {
            self.existing_amounts(namespace, spec, &pod).await
        };
        if existing.is_none() {
            (quotas, has_other_quotas) = (Vec::new(), true);
        }
        let existing = existing.unwrap_or_default();
        let (replicas, new_claims) = if matches!(change, None | Some(PodsChange::Replicas(_))) {
            let replicas = u16::try_from(spec.replicas?).ok()?;
            (replicas, self.new_claims(namespace, &set, replicas))
        } else {
            // A pod that the quota refuses already doesn't keep the others from changing. A stopped
            // ensemble tries the change on one.
            (
                u16::try_from(
                    existing.iter().filter(|amounts| amounts.contains_key("pods")).count(),
                )
                .ok()?
                .max(1),
                Vec::new(),
            )
        };
        let changes_limit = matches!(
            change,
            Some(PodsChange::Template(_, changes)) if changes.iter().any(|change| change.key == PodKey::CpuLimit)
        );
        let admission = Admission {
            trial,
            replicas,
            containers: running_containers(&pod).map(container_amounts).collect(),
            supplied_cpu_limit: if changes_limit {
                None
            } else {
                existing.iter().find_map(|amounts| amounts.get(CPU_LIMIT).copied())
            },
            existing,
            new_claims,
            quotas,
            has_other_quotas,
            limits,
        };
        let missing = missing_account
            .map(|object| Guard::blocks(PreflightFact::ObjectsMissing { objects: vec![object] }));
        Some(missing.into_iter().chain(admission.guards()).collect())
    }

    /// Creates a member's pod as a dry run, and returns it as admitted.
    async fn try_pod(&self, namespace: &str, set: &StatefulSet) -> Result<PodSpec, AdmissionFact> {
        if !self.is_granted(&CREATE_PODS, namespace).await {
            return Err(AdmissionFact::PodUnchecked);
        }
        let pod: Pod =
            serde_json::from_value(member_pod(set)).map_err(|_| AdmissionFact::PodUnchecked)?;
        let pods: Api<Pod> = Api::namespaced(self.client.clone(), namespace);
        let params = post_params(true);
        match with_timeout("a member's pod".into(), pods.create(&params, &pod)).await {
            Err(WriteError::Refused { message, .. }) if !is_inconclusive(&message) => {
                Err(AdmissionFact::PodRefused { message })
            }
            result => result
                .ok_or_debug("could not try a new pod")
                .and_then(|admitted| admitted.spec)
                .ok_or(AdmissionFact::PodUnchecked),
        }
    }

    async fn container_limits(&self, namespace: &str) -> Option<Vec<ContainerLimit>> {
        if !self.missing_permissions(&[LIST_LIMIT_RANGES], namespace).is_empty() {
            return None;
        }
        let api: Api<LimitRange> = Api::namespaced(self.client.clone(), namespace);
        let ranges =
            try_request("the LimitRanges".into(), api.list(&ListParams::default())).await?;
        Some(ranges.iter().flat_map(limits_of).collect())
    }

    async fn missing_account(&self, namespace: &str, pod: &PodSpec) -> Option<String> {
        let name = pod.service_account_name.clone()?;
        self.find_missing::<ServiceAccount>(namespace, &GET_SERVICE_ACCOUNTS, &[name].into())
            .await
            .pop()
    }

    /// Returns what the StatefulSet's pods count against a quota. Sidecars that the new pod isn't
    /// known to get are left out.
    async fn existing_amounts(
        &self,
        namespace: &str,
        set: &StatefulSetSpec,
        new: &PodSpec,
    ) -> Option<Vec<Amounts>> {
        let pods: Api<Pod> = Api::namespaced(self.client.clone(), namespace);
        let params =
            ListParams::default().labels_from(&Selector::try_from(set.selector.clone()).ok()?);
        let mut amounts = Vec::new();
        for pod in try_request("the members' pods".into(), pods.list(&params))
            .await?
            .into_iter()
            .filter_map(|pod| pod.spec)
        {
            amounts.push(Amounts::from([("pods".to_owned(), Quantity::from_units(1))]));
            let kept = running_containers(&pod)
                .filter(|old| running_containers(new).any(|container| container.name == old.name));
            amounts.extend(kept.map(container_amounts));
        }
        Some(amounts)
    }

    fn new_claims(&self, namespace: &str, set: &StatefulSet, replicas: u16) -> Vec<Amounts> {
        let set_name = set.metadata.name.as_deref().unwrap_or_default();
        let mut claims = Vec::new();
        for template in claim_templates(set) {
            let prefix = template.metadata.name.as_deref().unwrap_or_default();
            let missing = (0..replicas).filter(|ordinal| {
                self.objects
                    .claims
                    .find(namespace, &format!("{prefix}-{set_name}-{ordinal}"))
                    .is_none()
            });
            claims.extend(missing.map(|_| claim_amounts(template)));
        }
        claims
    }
}

fn claim_templates(set: &StatefulSet) -> impl Iterator<Item = &PersistentVolumeClaim> {
    set.spec.iter().flat_map(|spec| spec.volume_claim_templates.iter().flatten())
}

/// Builds a pod as the StatefulSet's controller would, but with a name that is free.
fn member_pod(set: &StatefulSet) -> Value {
    let name = set.metadata.name.as_deref().unwrap_or_default();
    let mut pod = json!(set.spec.as_ref().map(|spec| &spec.template));
    pod["metadata"]["generateName"] = json!(format!("{name}-"));
    // Some policies refuse pods without a controller.
    let uid = set.metadata.uid.as_deref().unwrap_or("new");
    pod["metadata"]["ownerReferences"] = json!([{
        "apiVersion": "apps/v1",
        "kind": "StatefulSet",
        "name": name,
        "uid": uid,
        "controller": true,
    }]);
    let claims = claim_templates(set).filter_map(|template| template.metadata.name.as_deref());
    let claims = claims.map(|claim| {
        json!({
            "name": claim,
            "persistentVolumeClaim": {"claimName": format!("{claim}-{name}-0")},
        })
    });
    let volumes: Value =
        pod["spec"]["volumes"].as_array().into_iter().flatten().cloned().chain(claims).collect();
    pod["spec"]["volumes"] = volumes;
    pod
}

/// Returns the containers that run beside each other, which includes init containers with a restart
/// policy.
fn running_containers(pod: &PodSpec) -> impl Iterator<Item = &Container> {
    pod.containers
        .iter()
        .chain(pod.init_containers.iter().flatten().filter(|init| init.restart_policy.is_some()))
}

fn container_amounts(container: &Container) -> Amounts {
    let resources = container
        .resources
        .iter()
        .flat_map(|resources| [("requests", &resources.requests), ("limits", &resources.limits)]);
    let mut amounts = Amounts::new();
    for (kind, quantities) in resources {
        let parsed = quantities
            .iter()
            .flatten()
            .filter_map(|(name, text)| Some((format!("{kind}.{name}"), Quantity::parse(&text.0)?)));
        amounts.extend(parsed);
    }
    amounts
}

fn claim_amounts(claim: &PersistentVolumeClaim) -> Amounts {
    let spec = claim.spec.as_ref();
    let size = spec.and_then(|spec| find(spec.resources.as_ref()?.requests.as_ref(), "storage"));
    let class = spec
        .and_then(|spec| spec.storage_class_name.as_ref())
        .map(|class| format!("{class}.storageclass.storage.k8s.io/"));
    let mut amounts = Amounts::new();
    for prefix in [String::new()].into_iter().chain(class) {
        amounts.insert(format!("{prefix}persistentvolumeclaims"), Quantity::from_units(1));
        amounts.extend(size.map(|size| (format!("{prefix}requests.storage"), size)));
    }
    amounts
}

fn limits_of(range: &LimitRange) -> Vec<ContainerLimit> {
    let items =
        range.spec.iter().flat_map(|spec| &spec.limits).filter(|item| item.type_ == "Container");
    let pairs = items
        .flat_map(|item| ["cpu", "memory", "ephemeral-storage"].map(|resource| (item, resource)));
    pairs
        .map(|(item, resource)| ContainerLimit {
            range: range.metadata.name.clone().unwrap_or_default(),
            resource: resource.to_owned(),
            default_request: find(item.default_request.as_ref(), resource),
            default_limit: find(item.default.as_ref(), resource),
            min: find(item.min.as_ref(), resource),
            max: find(item.max.as_ref(), resource),
            max_ratio: find(item.max_limit_request_ratio.as_ref(), resource),
        })
        .collect()
}

fn find(quantities: Option<&BTreeMap<String, KubeQuantity>>, resource: &str) -> Option<Quantity> {
    Quantity::parse(&quantities?.get(resource)?.0)
}
