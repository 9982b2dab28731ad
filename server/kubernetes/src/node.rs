//! A minimal Node type for the cache. A full status lists every image on the node and is rewritten
//! every few minutes, so only the fields that affect scheduling are deserialised.

use std::borrow::Cow;

use k8s_openapi::{
    api::core::v1::{Node as KubeNode, Taint},
    apimachinery::pkg::apis::meta::v1::ObjectMeta,
};
use kube::{Resource, core::ClusterResourceScope};
use menagerie_model::{
    actions::pod_template::TolerationEffect,
    kubernetes::node::{self, CORDONED},
};
use serde::Deserialize;

use super::Cluster;

/// A node's labels, taints and allocatable resources.
#[derive(Clone, Debug, Default, Deserialize)]
pub struct Node {
    pub metadata: ObjectMeta,
    #[serde(default)]
    pub spec: NodeSpec,
    #[serde(default)]
    pub status: NodeStatus,
}

/// Restrictions on the pods that a node accepts.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct NodeSpec {
    pub taints: Vec<Taint>,
    pub unschedulable: bool,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct NodeStatus {
    pub allocatable: Allocatable,
}

/// The resources available to pods.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct Allocatable {
    pub cpu: Option<String>,
    pub memory: Option<String>,
}

impl Resource for Node {
    type DynamicType = ();
    type Scope = ClusterResourceScope;

    fn kind((): &()) -> Cow<'_, str> {
        KubeNode::kind(&())
    }

    fn group((): &()) -> Cow<'_, str> {
        KubeNode::group(&())
    }

    fn version((): &()) -> Cow<'_, str> {
        KubeNode::version(&())
    }

    fn plural((): &()) -> Cow<'_, str> {
        KubeNode::plural(&())
    }

    fn meta(&self) -> &ObjectMeta {
        &self.metadata
    }

    fn meta_mut(&mut self) -> &mut ObjectMeta {
        &mut self.metadata
    }
}

impl Node {
    /// Converts to the model used for scheduling checks. Ignores taints with an unknown effect.
    fn to_model(&self) -> node::Node {
        let mut taints: Vec<node::Taint> = self.spec.taints.iter().filter_map(taint).collect();
        if self.spec.unschedulable && taints.iter().all(|taint| taint.key != CORDONED) {
            taints.push(node::Taint {
                key: CORDONED.into(),
                value: None,
                effect: TolerationEffect::NoSchedule,
            });
        }
        node::Node {
            name: self.metadata.name.clone().unwrap_or_default(),
            labels: self.metadata.labels.clone().unwrap_or_default(),
            taints,
            cpu: self.status.allocatable.cpu.clone(),
            memory: self.status.allocatable.memory.clone(),
        }
    }
}

fn taint(taint: &Taint) -> Option<node::Taint> {
    let value = taint.value.clone().filter(|value| !value.is_empty());
    Some(node::Taint {
        key: taint.key.clone(),
        value,
        effect: taint.effect.parse::<TolerationEffect>().ok()?,
    })
}

impl Cluster {
    /// Returns the cached nodes, or `None` if their watch is forbidden, failing or not yet synced.
    pub fn nodes(&self) -> Option<Vec<node::Node>> {
        let status = self.objects.nodes.status();
        let cached = || self.objects.nodes.all().iter().map(|node| node.to_model()).collect();
        (status.ready && status.failing_since.is_none()).then(cached)
    }

    /// Returns the names of the nodes last seen as cordoned.
    pub fn cordoned_nodes(&self) -> Vec<String> {
        self.objects
            .nodes
            .all()
            .iter()
            .filter(|node| node.spec.unschedulable)
            .filter_map(|node| node.metadata.name.clone())
            .collect()
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn node_parses_scheduling_fields() {
        let raw = json!({
            "apiVersion": "v1",
            "kind": "Node",
            "metadata": {"name": "node-1", "labels": {"disk": "ssd"}},
            "spec": {
                "podCIDR": "10.0.0.0/24",
                "unschedulable": true,
                "taints": [{"key": "dedicated", "value": "db", "effect": "NoSchedule"}],
            },
            "status": {
                "allocatable": {"cpu": "1900m", "memory": "3884320Ki", "pods": "110"},
                "capacity": {"cpu": "2"},
                "images": [{"names": ["a"]}],
            },
        });
        let node = serde_json::from_value::<Node>(raw).unwrap().to_model();
        assert_eq!(
            (node.labels["disk"].as_str(), node.cpu.as_deref(), node.memory.as_deref()),
            ("ssd", Some("1900m"), Some("3884320Ki"))
        );
        let taints: Vec<String> = node.taints.iter().map(ToString::to_string).collect();
        assert_eq!(
            taints,
            ["dedicated=db:NoSchedule", "node.kubernetes.io/unschedulable:NoSchedule"]
        );
    }
}
