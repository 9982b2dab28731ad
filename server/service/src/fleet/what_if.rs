//! Simulates how the loss of nodes, zones or pods would affect the ensembles visible to the caller.
//! Never reveals nodes that host none of their members.

pub mod analysis;

use std::{collections::HashSet, sync::Arc};

use menagerie_core::context::RequestContext;
use menagerie_model::{
    EnsembleStatus, Verb,
    kubernetes::node::{CORDONED, Node},
};
use menagerie_view::{
    access::viewer::CordonedNodes,
    fleet::what_if::{WhatIfPage, WhatIfQuery},
};

use super::FleetService;

impl FleetService {
    /// Runs the simulation on the in-memory state.
    pub fn what_if(&self, cx: &RequestContext, query: &WhatIfQuery) -> WhatIfPage {
        let mut nodes = analysis::Nodes::new();
        for cluster in self.clusters.iter() {
            let states = cluster
                .nodes()
                .into_iter()
                .flatten()
                .map(|node| (node.name.clone(), node_state(&node)));
            nodes.insert(cluster.name().to_owned(), states.collect());
        }
        let statuses = self.visible_statuses(&cx.rights().scopes(Verb::View));
        analysis::simulate(&statuses, &nodes, query)
    }

    /// Returns the cordoned nodes that host members of these ensembles, by cluster.
    pub(super) fn cordoned_nodes(&self, statuses: &[Arc<EnsembleStatus>]) -> Vec<CordonedNodes> {
        let by_cluster = self.clusters.iter().map(|cluster| {
            let mut nodes = cluster.cordoned_nodes();
            if !nodes.is_empty() {
                let members = statuses
                    .iter()
                    .filter(|status| status.name.cluster == cluster.name())
                    .flat_map(|status| &status.members);
                let used: HashSet<_> =
                    members.filter_map(|member| member.facts.as_ref()?.node.as_ref()).collect();
                nodes.retain(|node| used.contains(node));
            }
            nodes.sort();
            CordonedNodes { cluster: cluster.name().to_owned(), nodes }
        });
        by_cluster.filter(|cordoned| !cordoned.nodes.is_empty()).collect()
    }
}

fn node_state(node: &Node) -> analysis::NodeState {
    analysis::NodeState {
        zone: node.zone().cloned(),
        is_cordoned: node.taints.iter().any(|taint| taint.key == CORDONED),
    }
}
