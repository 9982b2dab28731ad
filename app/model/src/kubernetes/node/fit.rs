//! Counts the nodes that can run a pod. For each other node, reports the first reason in the order that a user would fix them.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use super::{CORDONED, Node, NodeTerms, PodAsks, Taint};
use crate::kubernetes::{pod::TolerationEffect, quantity::Quantity};

/// The built-in taints of nodes that aren't ready.
const NOT_READY: [&str; 2] = ["node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"];

/// The node pool labels of Karpenter, GKE, EKS and AKS.
const OF_POOLS: [&str; 4] =
    ["karpenter.sh/nodepool", "cloud.google.com/gke-nodepool", "eks.amazonaws.com/nodegroup", "kubernetes.azure.com/agentpool"];

/// The reason that a node can't run a pod.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Misfit {
    /// One of the pod's volumes isn't accessible from the node.
    Volume,
    /// The template's node affinity excludes the node.
    Affinity,
    /// Anti-affinity is required, and another member runs on the node or in its zone.
    Taken,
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
        asked: String,
    },
    /// The request exceeds the allocatable memory.
    Memory {
        asked: String,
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
    pub misfits: Vec<(Misfit, u16)>,
    /// Whether there are node pools, so that an autoscaler might add a suitable node. The result is then not definitive.
    pub may_grow: bool,
}

impl NodeFit {
    /// Checks every node against the requirements.
    pub fn of(nodes: &[Node], asks: &PodAsks) -> Self {
        let mut misfits: BTreeMap<Misfit, u16> = BTreeMap::new();
        let mut zones: Option<BTreeSet<&String>> = Some(BTreeSet::new());
        let mut fit = 0;
        for node in nodes {
            match misfit(node, asks) {
                Some(why) => *misfits.entry(why).or_default() += 1,
                None => {
                    fit += 1;
                    zones = zones.zip(node.zone()).map(|(mut zones, zone)| {
                        zones.insert(zone);
                        zones
                    });
                }
            }
        }
        let mut misfits: Vec<(Misfit, u16)> = misfits.into_iter().collect();
        misfits.sort_by_key(|(_, count)| std::cmp::Reverse(*count));
        let is_bound = asks.volumes.iter().any(NodeTerms::name_nodes);
        let may_grow = !is_bound && nodes.iter().any(|node| OF_POOLS.iter().any(|label| node.labels.contains_key(*label)));
        Self { nodes: count(nodes.len()), fit, zones: zones.map(|zones| count(zones.len())), misfits, may_grow }
    }

    /// Returns whether `node` can run the pod.
    pub fn takes(node: &Node, asks: &PodAsks) -> bool {
        misfit(node, asks).is_none()
    }

    /// Returns how many pods fit under required anti-affinity: one per node, or one per zone if the zones are known.
    pub fn places(&self, zones: bool) -> Option<u16> {
        if zones { self.zones } else { Some(self.fit) }
    }
}

fn count(number: usize) -> u16 {
    u16::try_from(number).unwrap_or(u16::MAX)
}

fn misfit(node: &Node, asks: &PodAsks) -> Option<Misfit> {
    let lacks = asks.selector.iter().find(|(key, value)| node.labels.get(*key) != Some(value));
    let label = || lacks.map(|(key, value)| Misfit::Label { pair: format!("{key}={value}") });
    let taint = || node.taints.iter().find(|taint| repels(taint, asks)).map(told);
    let cpu = || is_less(node.cpu.as_deref(), asks.cpu.as_deref()).map(|asked| Misfit::Cpu { asked });
    let memory = || is_less(node.memory.as_deref(), asks.memory.as_deref()).map(|asked| Misfit::Memory { asked });
    let volume = || asks.volumes.iter().any(|terms| !terms.pick(node)).then_some(Misfit::Volume);
    let affinity = || asks.within.iter().any(|terms| !terms.pick(node)).then_some(Misfit::Affinity);
    let taken = || asks.taken.contains(&node.name).then_some(Misfit::Taken);
    volume().or_else(label).or_else(affinity).or_else(taken).or_else(taint).or_else(cpu).or_else(memory)
}

fn told(taint: &Taint) -> Misfit {
    match taint.key.as_str() {
        CORDONED => Misfit::Cordoned,
        key if NOT_READY.contains(&key) => Misfit::NotReady,
        _ => Misfit::Taint { taint: taint.to_string() },
    }
}

/// Applies the scheduler's rules: an omitted toleration field matches anything, and `PreferNoSchedule` never excludes a node.
fn repels(taint: &Taint, asks: &PodAsks) -> bool {
    let tolerates = asks.tolerations.iter().any(|toleration| {
        let key = toleration.key.as_ref().is_none_or(|key| *key == taint.key);
        let value = toleration.value.as_deref().is_none_or(|value| value == taint.value.as_deref().unwrap_or_default());
        let effect = toleration.effect.is_none_or(|effect| effect == taint.effect);
        key && value && effect
    });
    taint.effect != TolerationEffect::PreferNoSchedule && !tolerates
}

/// Returns the request if it definitely exceeds the allocatable amount.
fn is_less(has: Option<&str>, asked: Option<&str>) -> Option<String> {
    let amounts = has.and_then(Quantity::parse).zip(asked.and_then(Quantity::parse));
    amounts.is_some_and(|(has, asked)| has < asked).then(|| asked.unwrap_or_default().to_owned())
}
