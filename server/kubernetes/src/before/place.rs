//! Determines where a recreated pod can be scheduled, given its template, its volumes and the other members, and which pods must be Ready
//! first.

use std::collections::BTreeSet;

use k8s_openapi::api::core::v1::{NodeSelectorRequirement, NodeSelectorTerm, PersistentVolume};
use kube::Api;
use menagerie_core::observed::ObservedMember;
use menagerie_model::{
    action::pod_template::AntiAffinity,
    kubernetes::node::{Node, NodeTerms, PodAsks, Requirement},
};

use super::{GET_VOLUMES, Set, answer};
use crate::{Cluster, write::within};

impl Cluster {
    /// Returns the node affinity of each of the pod's volumes.
    pub(super) async fn volumes_of(&self, set: &Set<'_>, pod: &str) -> Vec<NodeTerms> {
        let namespace = &set.leaving.observed.name.namespace;
        if !self.lacks(&[GET_VOLUMES], namespace).is_empty() {
            return Vec::new();
        }
        let volumes: Api<PersistentVolume> = Api::all(self.client.clone());
        let mut found = Vec::new();
        for claim in set.claims(pod) {
            let bound = self.objects.claims.find(namespace, &claim).and_then(|claim| claim.spec.as_ref()?.volume_name.clone());
            let Some(volume) = bound else { continue };
            let read = answer(within(format!("PersistentVolume {volume}"), volumes.get_opt(&volume)).await).flatten();
            let required = read.and_then(|volume| volume.spec?.node_affinity?.required);
            found.extend(required.map(|required| terms(&required.node_selector_terms)));
        }
        found
    }
}

impl Set<'_> {
    /// Returns the scheduling requirements of the recreated pod.
    pub(super) fn asks(&self, pod: &str, volumes: Vec<NodeTerms>) -> PodAsks {
        let affinity = self.pod.affinity.as_ref().and_then(|affinity| affinity.node_affinity.as_ref());
        let required = affinity.and_then(|affinity| affinity.required_during_scheduling_ignored_during_execution.as_ref());
        let within = required.map(|required| terms(&required.node_selector_terms)).into_iter().collect();
        let apart = self.leaving.asks.anti_affinity.and_then(AntiAffinity::must_by_zones);
        let taken = apart.zip(self.nodes.as_ref()).map(|(zones, nodes)| taken(nodes, &self.leaving.observed.members, pod, zones));
        PodAsks { within, volumes, taken: taken.unwrap_or_default(), ..self.leaving.asks.clone() }
    }

    /// Returns the pod that would block this one's creation. Unless the policy is `Parallel`, the controller waits for all lower ordinals
    /// to be Ready.
    pub(super) fn behind(&self, pod: &str) -> Option<String> {
        let in_parallel = self.whole.spec.as_ref()?.pod_management_policy.as_deref() == Some("Parallel");
        if in_parallel { None } else { unready_below(&self.leaving.observed.members, pod, self.leaving.pods) }
    }

    /// Returns the pod's claims, from both the claim templates and the pod template.
    fn claims(&self, pod: &str) -> Vec<String> {
        let templates = self.whole.spec.iter().flat_map(|spec| spec.volume_claim_templates.iter().flatten());
        let own = templates.filter_map(|claim| Some(format!("{}-{pod}", claim.metadata.name.as_deref()?)));
        let named =
            self.pod.volumes.iter().flatten().filter_map(|volume| Some(volume.persistent_volume_claim.as_ref()?.claim_name.clone()));
        own.chain(named).collect()
    }
}

/// Returns a desired pod with a lower ordinal that isn't Ready. Ignores pods that are replaced earlier, because the operation waits for
/// those first.
fn unready_below(members: &[ObservedMember], pod: &str, leaving: &[String]) -> Option<String> {
    let ordinal = members.iter().find(|member| member.pod == pod)?.ordinal;
    let is_ready = |member: &ObservedMember| member.facts.as_ref().is_some_and(|facts| facts.ready && !facts.terminating);
    let goes_before = |member: &ObservedMember| leaving.iter().take_while(|leaving| *leaving != pod).any(|leaving| *leaving == member.pod);
    let mut below = members.iter().filter(|member| member.wanted && member.ordinal < ordinal);
    below.find(|member| !is_ready(member) && !goes_before(member)).map(|member| member.pod.clone())
}

/// Returns the nodes that run another member or, with `by_zone`, share a zone with one.
fn taken(nodes: &[Node], members: &[ObservedMember], pod: &str, zones: bool) -> BTreeSet<String> {
    let others = members.iter().filter(|member| member.pod != pod);
    let homes: BTreeSet<&str> = others.filter_map(|member| member.facts.as_ref()?.node.as_deref()).collect();
    let is_home = |node: &&Node| homes.contains(node.name.as_str());
    let their_zones: BTreeSet<&String> = nodes.iter().filter(is_home).filter_map(Node::zone).collect();
    let is_taken = |node: &&Node| if zones { node.zone().is_some_and(|zone| their_zones.contains(zone)) } else { is_home(node) };
    nodes.iter().filter(is_taken).map(|node| node.name.clone()).collect()
}

fn terms(all: &[NodeSelectorTerm]) -> NodeTerms {
    let requirement = |asked: &NodeSelectorRequirement, is_label: bool| Requirement {
        label: is_label.then(|| asked.key.clone()),
        operator: asked.operator.clone(),
        values: asked.values.clone().unwrap_or_default(),
    };
    let term = |term: &NodeSelectorTerm| {
        let labels = term.match_expressions.iter().flatten().map(|asked| requirement(asked, true));
        labels.chain(term.match_fields.iter().flatten().map(|asked| requirement(asked, false))).collect()
    };
    NodeTerms(all.iter().map(term).collect())
}

#[cfg(test)]
mod tests {
    use menagerie_model::ensemble::member::{PeerType, PodFacts};
    use serde_json::json;

    use super::*;

    fn member(ordinal: u16, node: &str, ready: bool) -> ObservedMember {
        ObservedMember {
            myid: ordinal as u8 + 1,
            ordinal,
            pod: format!("zk-{ordinal}"),
            wanted: true,
            peer_type: PeerType::Participant,
            facts: Some(PodFacts { ready, node: Some(node.into()), ..PodFacts::default() }),
            volume: None,
            mounts: Default::default(),
            names: Default::default(),
        }
    }

    #[test]
    fn unready_lower_pod_blocks_unless_replaced_first() {
        let members = [member(0, "a", true), member(1, "b", false), member(2, "c", true)];
        let waits =
            |pod: &str, leaving: &[&str]| unready_below(&members, pod, &leaving.iter().map(|pod| (*pod).to_owned()).collect::<Vec<_>>());
        assert_eq!(waits("zk-2", &["zk-2"]), Some("zk-1".into()));
        assert_eq!(waits("zk-2", &["zk-1", "zk-2"]), None);
        assert_eq!(waits("zk-2", &["zk-2", "zk-1"]), Some("zk-1".into()));
        assert_eq!((waits("zk-1", &["zk-1"]), waits("zk-0", &["zk-0"])), (None, None));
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
        let taken = |pod, zones| taken(&nodes, &members, pod, zones).into_iter().collect::<Vec<_>>();
        assert_eq!((taken("zk-1", false), taken("zk-1", true)), (vec!["a".into()], vec!["a".into(), "b".into()]));
        assert_eq!(taken("zk-0", true), ["c"]);
    }

    #[test]
    fn local_volume_node_terms_are_parsed() {
        let host = json!({"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "In", "values": ["a"]}]});
        let field = json!({"matchFields": [{"key": "metadata.name", "operator": "In", "values": ["b"]}]});
        let terms = terms(&[serde_json::from_value(host).unwrap(), serde_json::from_value(field).unwrap()]);
        assert_eq!(terms.0.iter().map(|term| term[0].label.as_deref()).collect::<Vec<_>>(), [Some("kubernetes.io/hostname"), None]);
    }
}
