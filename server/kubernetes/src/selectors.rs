//! Tells which pods the selector of a Service or a PodDisruptionBudget matches.

use k8s_openapi::api::{apps::v1::StatefulSet, core::v1::Service, policy::v1::PodDisruptionBudget};
use kube::core::{Selector, SelectorExt};
use menagerie_model::kubernetes::selector::Labels;

/// Returns whether a selector matches a StatefulSet's pods. An empty selector, which Kubernetes
/// reads as "none" or "all" depending on the kind, matches nothing.
pub(super) fn selects(selector: &Labels, set: &StatefulSet) -> bool {
    matches_labels(selector, pod_labels(set))
}

fn pod_labels(set: &StatefulSet) -> Option<&Labels> {
    set.spec.as_ref()?.template.metadata.as_ref()?.labels.as_ref()
}

/// Like `selects`, for a pod's labels.
pub(super) fn matches_labels(selector: &Labels, labels: Option<&Labels>) -> bool {
    !selector.is_empty()
        && labels.is_some_and(|labels| {
            selector.iter().all(|(key, value)| labels.get(key) == Some(value))
        })
}

pub(super) fn service_selector(service: &Service) -> Option<&Labels> {
    service.spec.as_ref()?.selector.as_ref()
}

pub(super) fn service_selects(service: &Service, set: &StatefulSet) -> bool {
    service_selector(service).is_some_and(|selector| selects(selector, set))
}

/// Returns whether a budget covers a StatefulSet's pods. In `policy/v1` an empty selector matches
/// all pods, and a missing one none.
pub(super) fn budget_covers(budget: &PodDisruptionBudget, set: &StatefulSet) -> bool {
    let Some(selector) = budget.spec.as_ref().and_then(|spec| spec.selector.clone()) else {
        return false;
    };
    Selector::try_from(selector)
        .is_ok_and(|selector| pod_labels(set).is_some_and(|labels| selector.matches(labels)))
}

#[cfg(test)]
mod tests {
    use serde_json::{from_value, json};

    use super::*;
    use crate::prune::Watched;

    #[test]
    fn cached_budget_matches_by_whole_selector() {
        let spec = json!({"selector": {}, "template": {"metadata": {"labels": {"app": "zk"}}}});
        let set: StatefulSet = from_value(json!({"metadata": {}, "spec": spec})).unwrap();
        let cases = [
            (json!({"matchLabels": {"app": "zk"}}), true),
            (
                json!({"matchExpressions": [{"key": "app", "operator": "In", "values": ["zk"]}]}),
                true,
            ),
            (
                json!({
                    "matchLabels": {"app": "zk"},
                    "matchExpressions": [{"key": "tier", "operator": "Exists"}],
                }),
                false,
            ),
            (json!({}), true),
            (json!(null), false),
        ];
        for (selector, expected) in cases {
            let budget: PodDisruptionBudget =
                from_value(json!({"metadata": {}, "spec": {"selector": selector}})).unwrap();
            assert_eq!(budget_covers(&budget.pruned(), &set), expected, "{selector}");
        }
    }
}
