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

/// Each node's zone and whether it is cordoned, by cluster and node name.
pub type Nodes = BTreeMap<String, BTreeMap<String, (Option<String>, bool)>>;

/// Computes the impact on these ensembles of losing everything that `query` selects.
pub fn simulate(
    statuses: &[Arc<EnsembleStatus>],
    nodes: &Nodes,
    query: &WhatIfQuery,
) -> WhatIfPage {
    let selected = [&query.nodes, &query.zones, &query.pods].map(String::as_str).map(split_names);
    let mut selected =
        selected.map(|names| names.map(|name| (name, false)).collect::<BTreeMap<_, _>>());
    let mut pods = BTreeSet::new();
    let mut affected = Vec::new();
    for status in statuses
        .iter()
        .filter(|status| query.cluster.is_empty() || status.name.cluster == query.cluster)
    {
        pods.extend(
            status.members.iter().map(|member| format!("{}/{}", status.name.namespace, member.pod)),
        );
        let mut is_lost = |member: &&Member| {
            let [node, zone] = node_and_zone(status, member, nodes);
            let pod = format!("{}/{}", status.name.namespace, member.pod);
            let names =
                [(0, node), (1, zone), (2, Some(pod.as_str())), (2, Some(member.pod.as_str()))];
            names
                .into_iter()
                .filter_map(|(kind, name)| {
                    selected[kind].get_mut(name?).map(|is_matched| *is_matched = true)
                })
                .count()
                > 0
        };
        let lost: Vec<&Member> = status.members.iter().filter(&mut is_lost).collect();
        affected.extend((!lost.is_empty()).then(|| impact_of_losing(status, &lost)));
    }
    affected.sort_by_key(|ensemble| ensemble.loss);
    let unmatched = selected
        .iter()
        .flatten()
        .filter(|(_, is_matched)| !**is_matched)
        .map(|(name, _)| (*name).to_owned())
        .collect();
    WhatIfPage {
        affected: selected.iter().any(|names| !names.is_empty()).then_some(affected),
        unmatched,
        domains: failure_domains(statuses, nodes),
        pods: pods.into_iter().collect(),
    }
}

fn node_and_zone<'a>(
    status: &EnsembleStatus,
    member: &'a Member,
    nodes: &'a Nodes,
) -> [Option<&'a str>; 2] {
    let node = member.facts.as_ref().and_then(|facts| facts.node.as_deref());
    [node, node.and_then(|node| nodes.get(&status.name.cluster)?.get(node)?.0.as_deref())]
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
    let keeps_copy = |member: &Member| {
        member.storage.is_durable() == Some(true)
            || (member.facts.is_some()
                && (!is_lost(member) || member.storage.is_durable().is_none()))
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
            for (is_zone, name) in
                [false, true].into_iter().zip(node_and_zone(status, member, nodes))
            {
                name.into_iter()
                    .for_each(|name| by_domain.entry((is_zone, name)).or_default().push(member));
            }
        }
        for ((is_zone, name), lost) in by_domain {
            losses
                .entry((&status.name.cluster, is_zone, name))
                .or_default()
                .push(impact_of_losing(status, &lost).loss);
        }
    }
    let domain = |((cluster, is_zone, name), losses): ((&str, bool, &str), Vec<Loss>)| {
        let worst = *losses.iter().min()?;
        let node = nodes.get(cluster).and_then(|nodes| nodes.get(name));
        let ensembles = losses.iter().filter(|loss| **loss == worst).count() as u32;
        let is_cordoned = !is_zone && node.is_some_and(|node| node.1);
        Some(FailureDomain {
            cluster: cluster.into(),
            name: name.into(),
            is_zone,
            is_cordoned,
            worst,
            ensembles,
        })
    };
    let mut domains: Vec<FailureDomain> = losses.into_iter().filter_map(domain).collect();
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
        let node_info = [("n1", "east"), ("n2", "east"), ("n3", "west")]
            .map(|(node, zone)| (node.into(), (Some(zone.into()), node == "n2")));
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
