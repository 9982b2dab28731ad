//! Determines where a recreated pod can be scheduled, given its template, its volumes and the other
//! members, and which pods must be Ready first.

use std::collections::BTreeSet;

use k8s_openapi::api::core::v1::{NodeSelectorRequirement, NodeSelectorTerm, PersistentVolume};
use kube::Api;
use menagerie_core::observed::ObservedMember;
use menagerie_model::{
    actions::pod_template::AntiAffinity,
    kubernetes::node::{Node, NodeTerms, PodRequirements, Requirement},
};

use super::{GET_VOLUMES, SetContext, try_request};
use crate::Cluster;

impl Cluster {
    /// Returns the node affinity of each of the pod's volumes.
    pub(super) async fn volume_affinities(
        &self,
        set: &SetContext<'_>,
        pod: &str,
    ) -> Vec<NodeTerms> {
        let namespace = &set.request.observed.name.namespace;
        if !self.missing_permissions(&[GET_VOLUMES], namespace).is_empty() {
            return Vec::new();
        }
        let volumes: Api<PersistentVolume> = Api::all(self.client.clone());
        let mut affinities = Vec::new();
        for claim in set.claims(pod) {
            let bound = self
                .objects
                .claims
                .find(namespace, &claim)
                .and_then(|claim| claim.spec.as_ref()?.volume_name.clone());
            let Some(volume) = bound else { continue };
            let object =
                try_request(format!("PersistentVolume {volume}"), volumes.get_opt(&volume))
                    .await
                    .flatten();
            let required = object.and_then(|volume| volume.spec?.node_affinity?.required);
            affinities
                .extend(required.map(|required| to_node_terms(&required.node_selector_terms)));
        }
        affinities
    }
}

impl SetContext<'_> {
    /// Returns the scheduling requirements of the recreated pod.
    pub(super) fn requirements(&self, pod: &str, volumes: Vec<NodeTerms>) -> PodRequirements {
        let affinity =
            self.pod_spec.affinity.as_ref().and_then(|affinity| affinity.node_affinity.as_ref());
        let required = affinity.and_then(|affinity| {
            affinity.required_during_scheduling_ignored_during_execution.as_ref()
        });
        // A plan that changes the affinity brings its own.
        let planned = &self.request.requirements.affinity;
        let current = required.map(|required| to_node_terms(&required.node_selector_terms));
        let keeps_current = planned.iter().all(|terms| *terms == NodeTerms::any_zone());
        let kept = if keeps_current { current } else { None };
        let node_affinity = planned.iter().cloned().chain(kept).collect();
        let spread_by_zone =
            self.request.requirements.anti_affinity.and_then(AntiAffinity::required_by_zone);
        let occupied = spread_by_zone.zip(self.nodes.as_ref()).map(|(by_zone, nodes)| {
            occupied_nodes(nodes, &self.request.observed.members, pod, by_zone)
        });
        PodRequirements {
            affinity: node_affinity,
            volumes,
            occupied: occupied.unwrap_or_default(),
            ..self.request.requirements.clone()
        }
    }

    /// Returns the pod that would block this one's creation. Unless the policy is `Parallel`, the
    /// controller waits for all lower ordinals to be Ready.
    pub(super) fn blocked_by(&self, pod: &str) -> Option<String> {
        let in_parallel =
            self.stateful_set.spec.as_ref()?.pod_management_policy.as_deref() == Some("Parallel");
        if in_parallel {
            None
        } else {
            unready_below(&self.request.observed.members, pod, self.request.pods)
        }
    }

    /// Returns the pod's claims, from both the claim templates and the pod template.
    fn claims(&self, pod: &str) -> Vec<String> {
        let templates = self
            .stateful_set
            .spec
            .iter()
            .flat_map(|spec| spec.volume_claim_templates.iter().flatten());
        let from_templates = templates
            .filter_map(|claim| Some(format!("{}-{pod}", claim.metadata.name.as_deref()?)));
        let referenced =
            self.pod_spec.volumes.iter().flatten().filter_map(|volume| {
                Some(volume.persistent_volume_claim.as_ref()?.claim_name.clone())
            });
        from_templates.chain(referenced).collect()
    }
}

/// Returns a desired pod with a lower ordinal that isn't Ready. Ignores pods that are replaced
/// earlier, because the operation waits for those first.
fn unready_below(members: &[ObservedMember], pod: &str, replaced: &[String]) -> Option<String> {
    let ordinal = members.iter().find(|member| member.pod == pod)?.ordinal;
    let replaced_earlier: Vec<&String> =
        replaced.iter().take_while(|replaced| *replaced != pod).collect();
    let mut below = members.iter().filter(|member| member.is_desired && member.ordinal < ordinal);
    let blocker =
        below.find(|member| !is_ready(member) && !replaced_earlier.contains(&&member.pod))?;
    Some(blocker.pod.clone())
}

fn is_ready(member: &ObservedMember) -> bool {
    member.facts.as_ref().is_some_and(|facts| facts.ready && !facts.terminating)
}

/// Returns the nodes that run another member or, with `by_zone`, share a zone with one.
fn occupied_nodes(
    nodes: &[Node],
    members: &[ObservedMember],
    pod: &str,
    by_zone: bool,
) -> BTreeSet<String> {
    let others = members.iter().filter(|member| member.pod != pod);
    let member_nodes: BTreeSet<&str> =
        others.filter_map(|member| member.facts.as_ref()?.node.as_deref()).collect();
    let hosts = nodes.iter().filter(|node| member_nodes.contains(node.name.as_str()));
    if !by_zone {
        return hosts.map(|node| node.name.clone()).collect();
    }
    let member_zones: BTreeSet<&String> = hosts.filter_map(Node::zone).collect();
    let in_zones =
        nodes.iter().filter(|node| node.zone().is_some_and(|zone| member_zones.contains(zone)));
    in_zones.map(|node| node.name.clone()).collect()
}

fn to_node_terms(selector_terms: &[NodeSelectorTerm]) -> NodeTerms {
    NodeTerms(selector_terms.iter().map(to_requirements).collect())
}

fn to_requirements(term: &NodeSelectorTerm) -> Vec<Requirement> {
    let labels = term
        .match_expressions
        .iter()
        .flatten()
        .map(|selector| to_requirement(selector, Some(selector.key.clone())));
    let fields = term.match_fields.iter().flatten().map(|selector| to_requirement(selector, None));
    labels.chain(fields).collect()
}

fn to_requirement(selector: &NodeSelectorRequirement, label: Option<String>) -> Requirement {
    Requirement {
        label,
        operator: selector.operator.clone(),
        values: selector.values.clone().unwrap_or_default(),
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use menagerie_model::ensemble::member::{PeerType, PodFacts};
    use serde_json::json;

    use super::*;

    fn member(ordinal: u16, node: &str, ready: bool) -> ObservedMember {
        ObservedMember {
            myid: ordinal + 1,
            ordinal,
            pod: format!("zk-{ordinal}"),
            is_desired: true,
            peer_type: PeerType::Participant,
            facts: Some(Arc::new(PodFacts {
                ready,
                node: Some(node.into()),
                ..PodFacts::default()
            })),
            volume: None,
            mounts: Default::default(),
            names: Default::default(),
        }
    }

    #[test]
    fn unready_lower_pod_blocks_unless_replaced_first() {
        let members = [member(0, "a", true), member(1, "b", false), member(2, "c", true)];
        let blocker = |pod: &str, replaced: &[&str]| {
            unready_below(
                &members,
                pod,
                &replaced.iter().map(|pod| (*pod).to_owned()).collect::<Vec<_>>(),
            )
        };
        assert_eq!(blocker("zk-2", &["zk-2"]), Some("zk-1".into()));
        assert_eq!(blocker("zk-2", &["zk-1", "zk-2"]), None);
        assert_eq!(blocker("zk-2", &["zk-2", "zk-1"]), Some("zk-1".into()));
        assert_eq!((blocker("zk-1", &["zk-1"]), blocker("zk-0", &["zk-0"])), (None, None));
    }

    #[test]
    fn anti_affinity_excludes_occupied_nodes_and_zones() {
        let node = |name: &str, zone: &str| Node {
            name: name.into(),
            labels: [("topology.kubernetes.io/zone".to_owned(), zone.to_owned())].into(),
            ..Node::default()
        };
        let nodes = [node("a", "1"), node("b", "1"), node("c", "2")];
        let members = [member(0, "a", true), member(1, "c", true)];
        let occupied = |pod, by_zone| {
            occupied_nodes(&nodes, &members, pod, by_zone).into_iter().collect::<Vec<_>>()
        };
        assert_eq!(
            (occupied("zk-1", false), occupied("zk-1", true)),
            (vec!["a".into()], vec!["a".into(), "b".into()])
        );
        assert_eq!(occupied("zk-0", true), ["c"]);
    }

    #[test]
    fn local_volume_node_terms_are_parsed() {
        let host = json!({
            "matchExpressions": [{
                "key": "kubernetes.io/hostname",
                "operator": "In",
                "values": ["a"],
            }],
        });
        let field =
            json!({"matchFields": [{"key": "metadata.name", "operator": "In", "values": ["b"]}]});
        let terms = to_node_terms(&[
            serde_json::from_value(host).unwrap(),
            serde_json::from_value(field).unwrap(),
        ]);
        assert_eq!(
            terms.0.iter().map(|term| term[0].label.as_deref()).collect::<Vec<_>>(),
            [Some("kubernetes.io/hostname"), None]
        );
    }
}
