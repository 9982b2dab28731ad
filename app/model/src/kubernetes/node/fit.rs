//! Counts the nodes that can run a pod. For each other node, reports the first reason in the order
//! that a user would fix them.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use super::{CORDONED, Node, NodeTerms, PodRequirements, Taint};
use crate::kubernetes::{pod::TolerationEffect, quantity::Quantity};

/// The built-in taints of nodes that aren't ready.
const NOT_READY: [&str; 2] = ["node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"];

/// The node pool labels of Karpenter, GKE, EKS and AKS.
const NODE_POOL_LABELS: [&str; 4] = [
    "karpenter.sh/nodepool",
    "cloud.google.com/gke-nodepool",
    "eks.amazonaws.com/nodegroup",
    "kubernetes.azure.com/agentpool",
];

/// The reason that a node can't run a pod.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Unschedulable {
    /// One of the pod's volumes isn't accessible from the node.
    Volume,
    /// The template's node affinity excludes the node.
    Affinity,
    /// Anti-affinity is required, and another member runs on the node or in its zone.
    #[serde(rename = "Taken")]
    AntiAffinity,
    /// The node lacks a label, given as `key=value`.
    Label {
        pair: String,
    },
    /// The pod doesn't tolerate a taint, given in kubectl syntax.
    Taint {
        taint: String,
    },
    /// The request exceeds the allocatable CPU.
    Cpu {
        #[serde(rename = "asked")]
        requested: String,
    },
    /// The request exceeds the allocatable memory.
    Memory {
        #[serde(rename = "asked")]
        requested: String,
    },
    Cordoned,
    NotReady,
}

/// Counts of the nodes that can and can't run a pod.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct NodeFit {
    /// Total number of nodes.
    pub nodes: u16,
    /// Number of nodes that can run the pod.
    pub fit: u16,
    /// Number of zones among those nodes. `None` if any of them has no zone label.
    pub zones: Option<u16>,
    /// The reasons for the other nodes with their counts, most frequent first.
    #[serde(rename = "misfits")]
    pub reasons: Vec<(Unschedulable, u16)>,
    /// Whether there are node pools, so that an autoscaler might add a suitable node. The result is
    /// then not definitive.
    pub may_grow: bool,
}

impl NodeFit {
    /// Checks every node against the requirements.
    pub fn evaluate(nodes: &[Node], requirements: &PodRequirements) -> Self {
        let mut reasons: BTreeMap<Unschedulable, u16> = BTreeMap::new();
        let mut zones: Option<BTreeSet<&String>> = Some(BTreeSet::new());
        let mut fit = 0;
        for node in nodes {
            match first_reason(node, requirements) {
                Some(reason) => *reasons.entry(reason).or_default() += 1,
                None => {
                    fit += 1;
                    zones = zones.zip(node.zone()).map(|(mut zones, zone)| {
                        zones.insert(zone);
                        zones
                    });
                }
            }
        }
        let mut reasons: Vec<(Unschedulable, u16)> = reasons.into_iter().collect();
        reasons.sort_by_key(|(_, count)| std::cmp::Reverse(*count));
        let is_pinned = requirements.volumes.iter().any(NodeTerms::pins_nodes);
        let may_grow = !is_pinned
            && nodes
                .iter()
                .any(|node| NODE_POOL_LABELS.iter().any(|label| node.labels.contains_key(*label)));
        Self {
            nodes: count(nodes.len()),
            fit,
            zones: zones.map(|zones| count(zones.len())),
            reasons,
            may_grow,
        }
    }

    /// Returns whether `node` can run the pod.
    pub fn accepts(node: &Node, requirements: &PodRequirements) -> bool {
        first_reason(node, requirements).is_none()
    }

    /// Returns how many pods fit under required anti-affinity: one per node, or one per zone if the
    /// zones are known.
    pub fn domain_count(&self, by_zone: bool) -> Option<u16> {
        if by_zone { self.zones } else { Some(self.fit) }
    }
}

fn count(number: usize) -> u16 {
    u16::try_from(number).unwrap_or(u16::MAX)
}

fn first_reason(node: &Node, requirements: &PodRequirements) -> Option<Unschedulable> {
    if requirements.volumes.iter().any(|terms| !terms.matches(node)) {
        return Some(Unschedulable::Volume);
    }
    for (key, value) in &requirements.selector {
        if node.labels.get(key) != Some(value) {
            return Some(Unschedulable::Label { pair: format!("{key}={value}") });
        }
    }
    if requirements.affinity.iter().any(|terms| !terms.matches(node)) {
        return Some(Unschedulable::Affinity);
    }
    if requirements.occupied.contains(&node.name) {
        return Some(Unschedulable::AntiAffinity);
    }
    if let Some(taint) = node.taints.iter().find(|taint| is_untolerated(taint, requirements)) {
        return Some(taint_reason(taint));
    }
    if let Some(requested) = excess_request(node.cpu.as_deref(), requirements.cpu.as_deref()) {
        return Some(Unschedulable::Cpu { requested });
    }
    let requested = excess_request(node.memory.as_deref(), requirements.memory.as_deref())?;
    Some(Unschedulable::Memory { requested })
}

fn taint_reason(taint: &Taint) -> Unschedulable {
    match taint.key.as_str() {
        CORDONED => Unschedulable::Cordoned,
        key if NOT_READY.contains(&key) => Unschedulable::NotReady,
        _ => Unschedulable::Taint { taint: taint.to_string() },
    }
}

/// Applies the scheduler's rules: an omitted toleration field matches anything, and
/// `PreferNoSchedule` never excludes a node.
fn is_untolerated(taint: &Taint, requirements: &PodRequirements) -> bool {
    let tolerates = requirements.tolerations.iter().any(|toleration| {
        let key = toleration.key.as_ref().is_none_or(|key| *key == taint.key);
        let value = toleration
            .value
            .as_deref()
            .is_none_or(|value| value == taint.value.as_deref().unwrap_or_default());
        let effect = toleration.effect.is_none_or(|effect| effect == taint.effect);
        key && value && effect
    });
    taint.effect != TolerationEffect::PreferNoSchedule && !tolerates
}

/// Returns the request if it definitely exceeds the allocatable amount.
fn excess_request(allocatable: Option<&str>, requested: Option<&str>) -> Option<String> {
    let requested = requested?;
    let is_excess = Quantity::parse(allocatable?)? < Quantity::parse(requested)?;
    is_excess.then(|| requested.to_owned())
}
