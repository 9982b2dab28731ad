//! Simulates the loss of nodes, zones or pods, using ZooKeeper's quorum rules.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use menagerie_model::{EnsembleStatus, Health, Member, QuorumBar, VoterState};
use menagerie_view::fleet::what_if::{
    AffectedEnsemble, FailureDomain, Loss, WhatIfPage, WhatIfQuery, split_names,
};

/// The nodes by cluster and name.
pub type Nodes = BTreeMap<String, BTreeMap<String, NodeState>>;

pub struct NodeState {
    pub zone: Option<String>,
    pub is_cordoned: bool,
}

/// Where a member runs, as far as that is known.
struct Placement<'a> {
    node: Option<&'a str>,
    zone: Option<&'a str>,
}

/// The names in one field of the query, each with whether it has matched a member.
struct Selection<'a>(BTreeMap<&'a str, bool>);

impl<'a> Selection<'a> {
    fn parse(names: &'a str) -> Self {
        Self(split_names(names).map(|name| (name, false)).collect())
    }

    /// Returns whether the name is selected, and marks it as matched.
    fn mark(&mut self, name: &str) -> bool {
        let Some(is_matched) = self.0.get_mut(name) else { return false };
        *is_matched = true;
        true
    }

    fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    fn unmatched(&self) -> impl Iterator<Item = String> {
        self.0.iter().filter(|(_, is_matched)| !**is_matched).map(|(name, _)| (*name).to_owned())
    }
}

/// Computes the impact on these ensembles of losing everything that `query` selects.
pub fn simulate(
    statuses: &[Arc<EnsembleStatus>],
    nodes: &Nodes,
    query: &WhatIfQuery,
) -> WhatIfPage {
    let mut lost_nodes = Selection::parse(&query.nodes);
    let mut lost_zones = Selection::parse(&query.zones);
    let mut lost_pods = Selection::parse(&query.pods);
    let mut pods = BTreeSet::new();
    let mut affected = Vec::new();
    for status in statuses {
        if !query.cluster.is_empty() && status.name.cluster != query.cluster {
            continue;
        }
        let mut lost = Vec::new();
        for member in &status.members {
            let Placement { node, zone } = placement(status, member, nodes);
            let pod = format!("{}/{}", status.name.namespace, member.pod);
            // Every name is marked, even if another has already selected the member.
            let matches = [
                node.is_some_and(|node| lost_nodes.mark(node)),
                zone.is_some_and(|zone| lost_zones.mark(zone)),
                lost_pods.mark(&pod),
                lost_pods.mark(&member.pod),
            ];
            if matches.contains(&true) {
                lost.push(member);
            }
            pods.insert(pod);
        }
        if !lost.is_empty() {
            affected.push(impact_of_losing(status, &lost));
        }
    }
    affected.sort_by_key(|ensemble| ensemble.loss);
    let selections = [lost_nodes, lost_zones, lost_pods];
    let has_selection = !selections.iter().all(Selection::is_empty);
    let unmatched = selections.iter().flat_map(Selection::unmatched).collect();
    WhatIfPage {
        affected: has_selection.then_some(affected),
        unmatched,
        domains: failure_domains(statuses, nodes),
        pods: pods.into_iter().collect(),
    }
}

fn placement<'a>(status: &EnsembleStatus, member: &'a Member, nodes: &'a Nodes) -> Placement<'a> {
    let node = member.facts.as_ref().and_then(|facts| facts.node.as_deref());
    let zone = node.and_then(|node| nodes.get(&status.name.cluster)?.get(node)?.zone.as_deref());
    Placement { node, zone }
}

fn impact_of_losing(status: &EnsembleStatus, lost: &[&Member]) -> AffectedEnsemble {
    let is_lost = |member: &Member| lost.iter().any(|other| other.myid == member.myid);
    let state_after = |member: &Member| {
        if is_lost(member) || (member.state.is_serving() && !member.keeps_serving()) {
            VoterState::Down
        } else {
            member.voter_state
        }
    };
    let after = QuorumBar::from_states(
        status.members.iter().map(|member| (member.myid, member.votes(), state_after(member))),
        status.weights.as_ref(),
    );
    let keeps_copy = |member: &Member| match member.storage.is_durable() {
        Some(true) => true,
        Some(false) => member.facts.is_some() && !is_lost(member),
        None => member.facts.is_some(),
    };
    let has_unknown = status
        .members
        .iter()
        .any(|member| member.votes() && state_after(member) == VoterState::Unknown);
    let loss = match (status.fault_tolerance(), after.fault_tolerance()) {
        _ if !status.members.iter().any(keeps_copy) => Loss::Data,
        (_, None) if has_unknown || status.health == Health::Unknown => Loss::Unknown,
        (_, None) => Loss::Quorum,
        (before, after) if after < before => Loss::Margin,
        _ => Loss::Nothing,
    };
    AffectedEnsemble {
        ensemble: status.name.clone(),
        loss,
        pods: lost.iter().map(|member| member.pod.clone()).collect(),
        after,
    }
}

/// Lists every node and zone that has members, with the impact of losing only that one.
fn failure_domains(statuses: &[Arc<EnsembleStatus>], nodes: &Nodes) -> Vec<FailureDomain> {
    let mut losses: BTreeMap<(&str, bool, &str), Vec<Loss>> = BTreeMap::new();
    for status in statuses {
        let mut by_domain: BTreeMap<(bool, &str), Vec<&Member>> = BTreeMap::new();
        for member in &status.members {
            let Placement { node, zone } = placement(status, member, nodes);
            if let Some(node) = node {
                by_domain.entry((false, node)).or_default().push(member);
            }
            if let Some(zone) = zone {
                by_domain.entry((true, zone)).or_default().push(member);
            }
        }
        for ((is_zone, name), lost) in by_domain {
            losses
                .entry((&status.name.cluster, is_zone, name))
                .or_default()
                .push(impact_of_losing(status, &lost).loss);
        }
    }
    let mut domains = Vec::new();
    for ((cluster, is_zone, name), losses) in losses {
        let Some(&worst) = losses.iter().min() else { continue };
        let node = nodes.get(cluster).and_then(|nodes| nodes.get(name));
        let ensembles = losses.iter().filter(|loss| **loss == worst).count() as u32;
        let is_cordoned = !is_zone && node.is_some_and(|node| node.is_cordoned);
        domains.push(FailureDomain {
            cluster: cluster.into(),
            name: name.into(),
            is_zone,
            is_cordoned,
            worst,
            ensembles,
        });
    }
    domains.sort_by_key(|domain| (!domain.is_cordoned, domain.worst, Reverse(domain.ensembles)));
    domains
}

#[cfg(test)]
mod tests {
    use menagerie_model::ensemble::storage::{Storage, StorageLocation};
    use menagerie_state::projection::fixtures::{EnsembleFixture, ensemble};

    use super::*;

    /// Runs a simulation with members 1 and 2 on separate nodes in zone east, and the others on one
    /// node in zone west.
    fn run_what_if(
        fixture: EnsembleFixture,
        storage: StorageLocation,
        [nodes, zones, pods]: [&str; 3],
    ) -> WhatIfPage {
        let mut status = fixture.status();
        for member in &mut status.members {
            member.storage =
                Storage { data: storage.clone(), log: storage.clone(), other_claims: Vec::new() };
            member
                .facts
                .iter_mut()
                .map(Arc::make_mut)
                .for_each(|facts| facts.node = Some(format!("n{}", member.myid.min(3))));
        }
        let node_info = [("n1", "east"), ("n2", "east"), ("n3", "west")].map(|(node, zone)| {
            (node.into(), NodeState { zone: Some(zone.into()), is_cordoned: node == "n2" })
        });
        let query = WhatIfQuery {
            cluster: String::new(),
            nodes: nodes.into(),
            zones: zones.into(),
            pods: pods.into(),
        };
        simulate(&[Arc::new(status)], &Nodes::from([("alpha".into(), node_info.into())]), &query)
    }

    #[test]
    fn loss_severity_depends_on_remaining_members() {
        let three_voters = || ensemble("orders").voters(3).leader(1);
        for (fixture, storage, selected, loss) in [
            (three_voters(), StorageLocation::External, ["n1", "", ""], Loss::Margin),
            (three_voters(), StorageLocation::External, ["", "east", ""], Loss::Quorum),
            (
                three_voters(),
                StorageLocation::External,
                [" n3, ", "", "prod/orders-0"],
                Loss::Quorum,
            ),
            (three_voters().down(3), StorageLocation::External, ["", "", "orders-1"], Loss::Quorum),
            (
                three_voters().not_serving(3),
                StorageLocation::External,
                ["n3", "", ""],
                Loss::Nothing,
            ),
            (
                three_voters().unreachable(3),
                StorageLocation::External,
                ["n2", "", ""],
                Loss::Unknown,
            ),
            (three_voters(), StorageLocation::Pod, ["", "east", ""], Loss::Quorum),
            (three_voters(), StorageLocation::Pod, ["", "east west", ""], Loss::Data),
            (three_voters(), StorageLocation::Unknown, ["", "east west", ""], Loss::Quorum),
            (
                ensemble("orders").voters(4).observer(4).leader(1),
                StorageLocation::External,
                ["", "", "orders-3"],
                Loss::Nothing,
            ),
        ] {
            let page = run_what_if(fixture, storage, selected);
            assert_eq!(
                (page.affected.unwrap()[0].loss, page.unmatched.len()),
                (loss, 0),
                "{selected:?}"
            );
        }
    }

    #[test]
    fn page_lists_unmatched_names_and_cordoned_nodes_first() {
        let page = run_what_if(
            ensemble("orders").voters(5).leader(1),
            StorageLocation::External,
            ["n9", "", ""],
        );
        assert_eq!((page.affected, page.unmatched), (Some(vec![]), vec!["n9".into()]));
        let order: Vec<_> =
            page.domains.iter().map(|domain| (domain.name.as_str(), domain.worst)).collect();
        assert_eq!(
            order,
            [
                ("n2", Loss::Margin),
                ("n3", Loss::Quorum),
                ("west", Loss::Quorum),
                ("n1", Loss::Margin),
                ("east", Loss::Margin)
            ]
        );
    }
}
