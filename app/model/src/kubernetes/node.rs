//! Kubernetes nodes and the scheduling requirements of a pod.
//!
//! A node is only ruled out if it definitely can't run the pod. Requests are compared with its
//! allocatable resources, never with what is currently free.

mod fit;
mod terms;

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt,
};

pub use fit::{NodeFit, Unschedulable};
pub use terms::{NodeTerms, Requirement};

use crate::kubernetes::pod::{AntiAffinity, Toleration, TolerationEffect, ZONE};

/// The taint that Kubernetes adds shortly after a node is cordoned.
pub const CORDONED: &str = "node.kubernetes.io/unschedulable";

/// The properties of a node that affect scheduling.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Node {
    pub name: String,
    pub labels: BTreeMap<String, String>,
    /// Includes the taints for cordoned and unready nodes, which are all that the scheduler
    /// considers of those states.
    pub taints: Vec<Taint>,
    /// Allocatable CPU, as a Kubernetes quantity.
    pub cpu: Option<String>,
    /// Allocatable memory, as a Kubernetes quantity.
    pub memory: Option<String>,
}

impl Node {
    /// Returns the node's zone label.
    pub fn zone(&self) -> Option<&String> {
        self.labels.get(ZONE)
    }
}

#[cfg(test)]
impl Node {
    /// Creates a node with two cores, 4 GiB and these labels.
    pub fn labelled(labels: &[(&str, &str)]) -> Self {
        let labels =
            labels.iter().map(|(key, value)| ((*key).to_owned(), (*value).to_owned())).collect();
        Self { labels, cpu: Some("2".into()), memory: Some("4Gi".into()), ..Self::default() }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Taint {
    pub key: String,
    pub value: Option<String>,
    pub effect: TolerationEffect,
}

/// Formats the taint in kubectl syntax.
impl fmt::Display for Taint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let value = self.value.as_ref().map(|value| format!("={value}")).unwrap_or_default();
        write!(f, "{}{value}:{}", self.key, self.effect.into_str())
    }
}

/// The scheduling requirements of an ensemble's pod.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PodRequirements {
    /// Labels that the node must have.
    pub selector: BTreeMap<String, String>,
    /// The template's required node affinity. All entries must match.
    pub affinity: Vec<NodeTerms>,
    /// The node affinity of the pod's volumes. All entries must match.
    pub volumes: Vec<NodeTerms>,
    /// The names of the nodes ruled out by anti-affinity to other members.
    pub occupied: BTreeSet<String>,
    pub tolerations: Vec<Toleration>,
    /// The server's CPU request, as a Kubernetes quantity.
    pub cpu: Option<String>,
    /// The server's memory request, as a Kubernetes quantity.
    pub memory: Option<String>,
    pub anti_affinity: Option<AntiAffinity>,
}
