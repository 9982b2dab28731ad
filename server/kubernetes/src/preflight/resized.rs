//! Sizes that were changed on a claim or a pod but not in the StatefulSet's templates, so that new
//! members lose them.

use k8s_openapi::api::core::v1::{Container, PersistentVolumeClaim, Pod, PodSpec};
use kube::Api;
use menagerie_core::observed::ObservedEnsemble;
use menagerie_model::{
    kubernetes::quantity::Quantity,
    plan::{GuardFact, preflight::PreflightFact},
};

use super::{stateful_set_name, try_request};
use crate::{Cluster, claims::requested};

impl Cluster {
    /// Returns, for each claim template, the largest of the members' claims if that was expanded.
    pub async fn expanded_volumes(
        &self,
        observed: &ObservedEnsemble,
        stateful_set: &str,
    ) -> Vec<GuardFact> {
        let namespace = &observed.name.namespace;
        let set = self.read_set(namespace, stateful_set).await;
        let templates = set.and_then(|set| set.spec?.volume_claim_templates).unwrap_or_default();
        let mut facts = Vec::new();
        for template in &templates {
            let Some(prefix) = &template.metadata.name else { continue };
            let claims: Vec<_> = observed
                .members
                .iter()
                .filter_map(|member| {
                    self.objects.claims.find(namespace, &format!("{prefix}-{}", member.pod))
                })
                .collect();
            facts.extend(largest_expansion(template, claims.iter().map(AsRef::as_ref)));
        }
        facts
    }

    /// Returns the pods that were resized in place and now differ from their template.
    pub async fn resized_pods(&self, namespace: &str, pods: &[String]) -> Vec<String> {
        let api: Api<Pod> = Api::namespaced(self.client.clone(), namespace);
        let mut resized = Vec::new();
        for name in pods {
            let pod = try_request(format!("Pod {name}"), api.get_opt(name)).await.flatten();
            let Some(pod) = pod.filter(was_resized) else { continue };
            let template = self
                .read_set(namespace, stateful_set_name(name))
                .await
                .and_then(|set| set.spec?.template.spec);
            if let (Some(template), Some(pod)) = (template, pod.spec)
                && resources_differ(&template, &pod)
            {
                resized.push(name.clone());
            }
        }
        resized
    }
}

/// Compares requests, not capacities, because provisioners round up.
fn largest_expansion<'a>(
    template: &PersistentVolumeClaim,
    claims: impl Iterator<Item = &'a PersistentVolumeClaim>,
) -> Option<GuardFact> {
    let (template_bytes, template) = request(template)?;
    let ((bytes, size), claim) =
        claims.filter_map(|claim| request(claim).zip(claim.metadata.name.clone())).max()?;
    if bytes <= template_bytes {
        return None;
    }
    Some(GuardFact::Preflight(PreflightFact::VolumeExpanded { claim, size, template }))
}

/// Returns the requested size, parsed and as written.
fn request(claim: &PersistentVolumeClaim) -> Option<(Quantity, String)> {
    let size = requested(claim)?;
    Some((Quantity::parse(size)?, size.to_owned()))
}

/// Distinguishes a resize from values set by a LimitRange or a webhook, which the next pod also
/// gets.
fn was_resized(pod: &Pod) -> bool {
    pod.metadata
        .managed_fields
        .iter()
        .flatten()
        .any(|entry| entry.subresource.as_deref() == Some("resize"))
}

fn resources_differ(template: &PodSpec, pod: &PodSpec) -> bool {
    template.containers.iter().any(|desired| {
        pod.containers
            .iter()
            .any(|running| running.name == desired.name && !has_same_amounts(running, desired))
    })
}

fn has_same_amounts(a: &Container, b: &Container) -> bool {
    ["cpu", "memory"].iter().all(|resource| Amounts::of(a, resource) == Amounts::of(b, resource))
}

/// What a container asks for of one resource.
#[derive(PartialEq)]
struct Amounts {
    request: Option<Quantity>,
    limit: Option<Quantity>,
}

impl Amounts {
    fn of(container: &Container, resource: &str) -> Self {
        let resources = container.resources.as_ref();
        let limit = resources.and_then(|resources| resources.limits.as_ref()?.get(resource));
        let request = resources.and_then(|resources| resources.requests.as_ref()?.get(resource));
        Self {
            // A missing request defaults to the limit.
            request: request.or(limit).and_then(|amount| Quantity::parse(&amount.0)),
            limit: limit.and_then(|amount| Quantity::parse(&amount.0)),
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn claim_above_its_template_is_reported() {
        let claim = |size: &str| -> PersistentVolumeClaim {
            serde_json::from_value(json!({
                "metadata": {"name": "data-zk-0"},
                "spec": {"resources": {"requests": {"storage": size}}},
            }))
            .unwrap()
        };
        let expansion =
            |sizes: [&str; 2]| largest_expansion(&claim("2Gi"), sizes.map(claim).iter());
        assert_eq!(expansion(["2048Mi", "1Gi"]), None);
        let expected = GuardFact::Preflight(PreflightFact::VolumeExpanded {
            claim: "data-zk-0".into(),
            size: "10Gi".into(),
            template: "2Gi".into(),
        });
        assert_eq!(expansion(["10Gi", "3Gi"]), Some(expected));
    }

    #[test]
    fn resources_are_compared_by_amount() {
        let spec = |resources| -> PodSpec {
            serde_json::from_value(json!({"containers": [{"name": "zk", "resources": resources}]}))
                .unwrap()
        };
        let template = spec(json!({"limits": {"memory": "1Gi"}}));
        assert!(!resources_differ(
            &template,
            &spec(json!({"requests": {"memory": "1Gi"}, "limits": {"memory": "1024Mi"}}))
        ));
        assert!(resources_differ(
            &template,
            &spec(json!({"requests": {"memory": "1Gi"}, "limits": {"memory": "2Gi"}}))
        ));
    }
}
