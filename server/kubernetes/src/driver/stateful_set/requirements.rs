//! The scheduling requirements of a StatefulSet's pod template.
//!
//! Requests cover only the ZooKeeper container. They are a lower bound for the pod, so a node that
//! can't meet them certainly doesn't fit.

use k8s_openapi::{
    api::{
        apps::v1::StatefulSet,
        core::v1::{PodSpec, Toleration as KubeToleration},
    },
    apimachinery::pkg::apis::meta::v1::LabelSelector,
};
use menagerie_model::{
    actions::pod_template::{AntiAffinity, Toleration, TolerationEffect},
    kubernetes::{node::PodRequirements, selector::Labels},
};

use super::Container;

pub(super) fn from_stateful_set(set: &StatefulSet, server: Option<&Container>) -> PodRequirements {
    let Some(template) = set.spec.as_ref().map(|spec| &spec.template) else {
        return PodRequirements::default();
    };
    let Some(pod) = &template.spec else { return PodRequirements::default() };

    let empty = Labels::new();
    let labels = template.metadata.as_ref().and_then(|meta| meta.labels.as_ref()).unwrap_or(&empty);
    PodRequirements {
        selector: pod.node_selector.clone().unwrap_or_default(),
        tolerations: pod.tolerations.iter().flatten().map(toleration).collect(),
        cpu: requested(server, "cpu"),
        memory: requested(server, "memory"),
        anti_affinity: anti_affinity(pod, labels),
        ..PodRequirements::default()
    }
}

fn requested(server: Option<&Container>, resource: &str) -> Option<String> {
    let requests = server?.resources.as_ref()?.requests.as_ref()?;
    Some(requests.get(resource)?.0.clone())
}

fn toleration(raw: &KubeToleration) -> Toleration {
    let takes_any_value = raw.operator.as_deref() == Some("Exists");
    Toleration {
        key: raw.key.clone().filter(|key| !key.is_empty()),
        value: if takes_any_value { None } else { Some(raw.value.clone().unwrap_or_default()) },
        effect: raw.effect.as_deref().and_then(|key| key.parse::<TolerationEffect>().ok()),
        seconds: raw.toleration_seconds,
    }
}

/// Returns the required anti-affinity among the pods themselves. No other term affects how many
/// nodes or zones they need.
fn anti_affinity(pod: &PodSpec, labels: &Labels) -> Option<AntiAffinity> {
    let terms = pod
        .affinity
        .as_ref()?
        .pod_anti_affinity
        .as_ref()?
        .required_during_scheduling_ignored_during_execution
        .as_ref()?;
    terms
        .iter()
        .filter(|term| {
            term.label_selector.as_ref().is_some_and(|selector| selector_matches(selector, labels))
        })
        .find_map(|term| AntiAffinity::from_topologies(&[&term.topology_key], &[]))
}

fn selector_matches(selector: &LabelSelector, labels: &Labels) -> bool {
    let labels_match =
        selector.match_labels.iter().flatten().all(|(key, value)| labels.get(key) == Some(value));
    let expressions_match = selector.match_expressions.iter().flatten().all(|expression| {
        let value = labels.get(&expression.key);
        expression.operator == "In"
            && value.is_some_and(|value| {
                expression.values.iter().flatten().any(|allowed| allowed == value)
            })
    });
    let has_terms = selector.match_labels.is_some() || selector.match_expressions.is_some();
    has_terms && labels_match && expressions_match
}
