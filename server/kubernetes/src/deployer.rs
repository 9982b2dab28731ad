//! Recognizes Helm, Argo CD and Flux by the labels and annotations that they put on their objects.

use std::collections::BTreeMap;

use k8s_openapi::apimachinery::pkg::apis::meta::v1::ObjectMeta;
use menagerie_model::ensemble::deployer::{Deployer, DeployerKind};

const HELM_RELEASE_NAME: &str = "meta.helm.sh/release-name";
const HELM_RELEASE_NAMESPACE: &str = "meta.helm.sh/release-namespace";
/// `APPLICATION:GROUP/KIND:NAMESPACE/NAME`, the default since Argo CD 3.0.
const ARGO_TRACKING_ID: &str = "argocd.argoproj.io/tracking-id";
/// The label that Argo CD's own chart configures. Its old default, `app.kubernetes.io/instance`, is
/// set by nearly every chart.
const ARGO_INSTANCE: &str = "argocd.argoproj.io/instance";

/// The annotations that [`recognize`] reads, and that the cache must therefore keep.
pub(crate) const ANNOTATIONS: [&str; 3] =
    [HELM_RELEASE_NAME, HELM_RELEASE_NAMESPACE, ARGO_TRACKING_ID];
/// With those and `app.kubernetes.io/managed-by`, the labels to remove from an object that has left
/// its deployer.
pub(crate) const LABELS: [&str; 8] = [
    ARGO_INSTANCE,
    "helm.toolkit.fluxcd.io/name",
    "helm.toolkit.fluxcd.io/namespace",
    "kustomize.toolkit.fluxcd.io/name",
    "kustomize.toolkit.fluxcd.io/namespace",
    "helm.sh/chart",
    "heritage",
    "chart",
];

/// Returns what the object is deployed from. Argo CD and Flux come before Helm, which they run
/// themselves.
///
/// Returns `None` for an object that has an owner, because operators copy their resource's labels
/// to the objects that they create.
pub(crate) fn recognize(kind: &str, meta: &ObjectMeta) -> Option<Deployer> {
    if meta.owner_references.as_ref().is_some_and(|owners| !owners.is_empty()) {
        return None;
    }
    argo_application(kind, meta)
        .or_else(|| flux_object(meta, DeployerKind::FluxHelmRelease, "helm.toolkit.fluxcd.io"))
        .or_else(|| {
            flux_object(meta, DeployerKind::FluxKustomization, "kustomize.toolkit.fluxcd.io")
        })
        .or_else(|| helm_release(meta))
        .or_else(|| helm_chart(meta))
}

fn argo_application(kind: &str, meta: &ObjectMeta) -> Option<Deployer> {
    let application = match value(&meta.annotations, ARGO_TRACKING_ID) {
        Some(id) => tracking_application(id, kind, meta)?,
        None => value(&meta.labels, ARGO_INSTANCE)?,
    };
    // An Application outside Argo CD's namespace is `NAMESPACE_NAME`. Kubernetes allows no
    // underscore in either.
    Some(match application.split_once('_') {
        Some((namespace, name)) => deployer(DeployerKind::ArgoApplication, Some(namespace), name),
        None => deployer(DeployerKind::ArgoApplication, None, application),
    })
}

/// Returns the Application of a tracking ID. Like Argo CD, ignores an ID that was copied from
/// another object.
fn tracking_application<'a>(id: &'a str, kind: &str, meta: &ObjectMeta) -> Option<&'a str> {
    let (application, object) = id.split_once(':')?;
    let this_object = format!("/{kind}:{}/{}", meta.namespace.as_deref()?, meta.name.as_deref()?);
    if application.is_empty() || !object.ends_with(&this_object) {
        return None;
    }
    Some(application)
}

fn flux_object(meta: &ObjectMeta, kind: DeployerKind, group: &str) -> Option<Deployer> {
    let name = value(&meta.labels, &format!("{group}/name"))?;
    Some(deployer(kind, value(&meta.labels, &format!("{group}/namespace")), name))
}

fn helm_release(meta: &ObjectMeta) -> Option<Deployer> {
    let name = value(&meta.annotations, HELM_RELEASE_NAME)?;
    Some(deployer(
        DeployerKind::HelmRelease,
        value(&meta.annotations, HELM_RELEASE_NAMESPACE),
        name,
    ))
}

/// Reads the labels that charts set by convention, today's or those from the time of Helm 2.
fn helm_chart(meta: &ObjectMeta) -> Option<Deployer> {
    let conventions = [("app.kubernetes.io/managed-by", "helm.sh/chart"), ("heritage", "chart")];
    conventions.into_iter().find_map(|(manager, chart)| {
        if !matches!(value(&meta.labels, manager), Some("Helm" | "Tiller")) {
            return None;
        }
        Some(deployer(DeployerKind::HelmChart, None, value(&meta.labels, chart)?))
    })
}

fn deployer(kind: DeployerKind, namespace: Option<&str>, name: &str) -> Deployer {
    Deployer { kind, namespace: namespace.map(str::to_owned), name: name.to_owned() }
}

fn value<'a>(map: &'a Option<BTreeMap<String, String>>, key: &str) -> Option<&'a str> {
    map.as_ref()?.get(key).map(String::as_str).filter(|value| !value.is_empty())
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::prune::prune_metadata;

    /// Recognizes StatefulSet `shop/zk` as the cache holds it.
    fn recognized(mut meta: Value) -> Option<String> {
        meta["namespace"] = json!("shop");
        meta["name"] = json!("zk");
        recognize("StatefulSet", &prune_metadata(serde_json::from_value(meta).unwrap()))
            .map(|deployer| deployer.to_string())
    }

    #[test]
    fn outermost_tool_is_recognized() {
        let chart =
            json!({"app.kubernetes.io/managed-by": "Helm", "helm.sh/chart": "zookeeper-13.8.8"});
        let release = json!({HELM_RELEASE_NAME: "orders", HELM_RELEASE_NAMESPACE: "shop"});
        let flux = |group: &str| {
            json!({
                format!("{group}/name"): "orders",
                format!("{group}/namespace"): "flux-system",
            })
        };
        let tracked = |id: &str| json!({"labels": chart, "annotations": {ARGO_TRACKING_ID: id}});
        for (meta, expected) in [
            (json!({"labels": chart, "annotations": release}), "Helm release shop/orders"),
            (json!({"labels": chart}), "Helm chart zookeeper-13.8.8"),
            (
                json!({"labels": {"heritage": "Tiller", "chart": "cp-zookeeper-0.1.0"}}),
                "Helm chart cp-zookeeper-0.1.0",
            ),
            (tracked("orders:apps/StatefulSet:shop/zk"), "Argo CD Application orders"),
            (
                tracked("team-a_orders:apps/StatefulSet:shop/zk"),
                "Argo CD Application team-a/orders",
            ),
            (
                json!({"labels": {ARGO_INSTANCE: "orders"}, "annotations": release}),
                "Argo CD Application orders",
            ),
            (
                json!({"labels": flux("helm.toolkit.fluxcd.io"), "annotations": release}),
                "Flux HelmRelease flux-system/orders",
            ),
            (
                json!({"labels": flux("kustomize.toolkit.fluxcd.io")}),
                "Flux Kustomization flux-system/orders",
            ),
        ] {
            assert_eq!(recognized(meta.clone()).as_deref(), Some(expected), "{meta}");
        }
    }

    #[test]
    fn copied_or_ambiguous_marks_are_ignored() {
        let owner = json!({
            "apiVersion": "solr.apache.org/v1beta1",
            "kind": "SolrCloud",
            "name": "search",
            "uid": "1",
        });
        let tracked = |id: &str| {
            json!({
                "labels": {ARGO_INSTANCE: "orders"},
                "annotations": {ARGO_TRACKING_ID: id},
            })
        };
        for meta in [
            json!({}),
            json!({"labels": {"app.kubernetes.io/instance": "orders"}}),
            json!({
                "labels": {
                    "app.kubernetes.io/managed-by": "menagerie",
                    "helm.sh/chart": "zookeeper-13.8.8",
                },
            }),
            json!({"annotations": {HELM_RELEASE_NAME: ""}}),
            json!({"annotations": {HELM_RELEASE_NAME: "orders"}, "ownerReferences": [owner]}),
            tracked("orders:apps/StatefulSet:staging/zk"),
            tracked("orders:apps/StatefulSet:shop/zk-old"),
            tracked("orders:zookeeper.pravega.io/ZookeeperCluster:shop/zk"),
            tracked("orders"),
        ] {
            assert_eq!(recognized(meta.clone()), None, "{meta}");
        }
    }
}
