//! Simulates the loss of nodes, zones or pods, using ZooKeeper's quorum rules.

use std::{cmp::Reverse, collections::BTreeMap, sync::Arc};

use menagerie_model::{
    Cell, EnsembleStatus, Health, Member, Strip,
    fleet::what_if::{Affected, Domain, Loss, WhatIfPage, WhatIfQuery},
};

/// Each node's zone and whether it is cordoned, by cluster and node name.
pub type Nodes = BTreeMap<String, BTreeMap<String, (Option<String>, bool)>>;

/// Computes the impact on these ensembles of losing everything that `query` selects.
pub fn answer(statuses: &[Arc<EnsembleStatus>], nodes: &Nodes, query: &WhatIfQuery) -> WhatIfPage {
    let typed = |text| str::split(text, [',', '，', ';', ' ', '\t', '\n', '\r']).filter(|name: &&str| !name.is_empty());
    let chosen = [&query.nodes, &query.zones, &query.pods].map(String::as_str).map(typed);
    let mut chosen = chosen.map(|names| names.map(|name| (name, false)).collect::<BTreeMap<_, _>>());
    let mut affected = Vec::new();
    for status in statuses.iter().filter(|status| query.cluster.is_empty() || status.name.cluster == query.cluster) {
        let mut is_lost = |member: &&Member| {
            let ([node, zone], pod) = (place(status, member, nodes), format!("{}/{}", status.name.namespace, member.pod));
            let names = [(0, node), (1, zone), (2, Some(pod.as_str())), (2, Some(member.pod.as_str()))];
            names.into_iter().filter_map(|(kind, name)| chosen[kind].get_mut(name?).map(|is_matched| *is_matched = true)).count() > 0
        };
        let lost: Vec<&Member> = status.members.iter().filter(&mut is_lost).collect();
        affected.extend((!lost.is_empty()).then(|| without(status, &lost)));
    }
    affected.sort_by_key(|one| one.loss);
    let unmatched = chosen.iter().flatten().filter(|(_, is_matched)| !**is_matched).map(|(name, _)| (*name).to_owned()).collect();
    WhatIfPage { affected: chosen.iter().any(|names| !names.is_empty()).then_some(affected), unmatched, domains: domains(statuses, nodes) }
}

fn place<'a>(status: &EnsembleStatus, member: &'a Member, nodes: &'a Nodes) -> [Option<&'a str>; 2] {
    let node = member.facts.as_ref().and_then(|facts| facts.node.as_deref());
    [node, node.and_then(|node| nodes.get(&status.name.cluster)?.get(node)?.0.as_deref())]
}

fn without(status: &EnsembleStatus, lost: &[&Member]) -> Affected {
    let is_lost = |member: &Member| lost.iter().any(|one| one.myid == member.myid);
    let cell = |member: &Member| if is_lost(member) || (member.state.serves() && !member.serves_on()) { Cell::Down } else { member.cell };
    let after = Strip::counted(status.members.iter().map(|member| (member.myid, member.votes(), cell(member))), status.weights.as_ref());
    let keeps_copy = |member: &Member| {
        member.storage.lasts() == Some(true) || (member.facts.is_some() && (!is_lost(member) || member.storage.lasts().is_none()))
    };
    let has_unknown = status.members.iter().any(|member| member.votes() && cell(member) == Cell::Unknown);
    let loss = match (status.survives(), after.survives()) {
        _ if !status.members.iter().any(keeps_copy) => Loss::Data,
        (_, None) if has_unknown || status.health == Health::Unknown => Loss::Unknown,
        (_, None) => Loss::Quorum,
        (before, after) if after < before => Loss::Margin,
        _ => Loss::Nothing,
    };
    Affected { ensemble: status.name.clone(), loss, pods: lost.iter().map(|member| member.pod.clone()).collect(), after }
}

/// Lists every node and zone that has members, with the impact of losing only that one.
fn domains(statuses: &[Arc<EnsembleStatus>], nodes: &Nodes) -> Vec<Domain> {
    let mut losses: BTreeMap<(&str, bool, &str), Vec<Loss>> = BTreeMap::new();
    for status in statuses {
        let mut within: BTreeMap<(bool, &str), Vec<&Member>> = BTreeMap::new();
        for member in &status.members {
            for (is_zone, name) in [false, true].into_iter().zip(place(status, member, nodes)) {
                name.into_iter().for_each(|name| within.entry((is_zone, name)).or_default().push(member));
            }
        }
        for ((is_zone, name), lost) in within {
            losses.entry((&status.name.cluster, is_zone, name)).or_default().push(without(status, &lost).loss);
        }
    }
    let domain = |((cluster, is_zone, name), losses): ((&str, bool, &str), Vec<Loss>)| {
        let (worst, node) = (*losses.iter().min()?, nodes.get(cluster).and_then(|nodes| nodes.get(name)));
        let (ensembles, is_cordoned) =
            (losses.iter().filter(|loss| **loss == worst).count() as u32, !is_zone && node.is_some_and(|node| node.1));
        Some(Domain { cluster: cluster.into(), name: name.into(), is_zone, is_cordoned, worst, ensembles })
    };
    let mut domains: Vec<Domain> = losses.into_iter().filter_map(domain).collect();
    domains.sort_by_key(|one| (!one.is_cordoned, one.worst, Reverse(one.ensembles)));
    domains
}

#[cfg(test)]
mod tests {
    use menagerie_model::ensemble::storage::{Place, Storage};

    use super::*;
    use crate::ensembles::{Example, ensemble};

    /// Runs a simulation with members 1 and 2 on separate nodes in zone east, and the others on one node in zone west.
    fn asked(example: Example, place: Place, [nodes, zones, pods]: [&str; 3]) -> WhatIfPage {
        let mut status = example.status();
        for member in &mut status.members {
            member.storage = Storage { data: place.clone(), log: place.clone(), beside: Vec::new() };
            member.facts.iter_mut().for_each(|facts| facts.node = Some(format!("n{}", member.myid.min(3))));
        }
        let known = [("n1", "east"), ("n2", "east"), ("n3", "west")].map(|(node, zone)| (node.into(), (Some(zone.into()), node == "n2")));
        let query = WhatIfQuery { cluster: String::new(), nodes: nodes.into(), zones: zones.into(), pods: pods.into() };
        answer(&[Arc::new(status)], &Nodes::from([("alpha".into(), known.into())]), &query)
    }

    #[test]
    fn loss_severity_depends_on_remaining_members() {
        let three = || ensemble("orders").voters(3).leader(1);
        for (example, place, chosen, loss) in [
            (three(), Place::Outside, ["n1", "", ""], Loss::Margin),
            (three(), Place::Outside, ["", "east", ""], Loss::Quorum),
            (three(), Place::Outside, [" n3, ", "", "prod/orders-0"], Loss::Quorum),
            (three().down(3), Place::Outside, ["", "", "orders-1"], Loss::Quorum),
            (three().not_serving(3), Place::Outside, ["n3", "", ""], Loss::Nothing),
            (three().unreachable(3), Place::Outside, ["n2", "", ""], Loss::Unknown),
            (three(), Place::Pod, ["", "east", ""], Loss::Quorum),
            (three(), Place::Pod, ["", "east west", ""], Loss::Data),
            (three(), Place::Unknown, ["", "east west", ""], Loss::Quorum),
            (ensemble("orders").voters(4).observer(4).leader(1), Place::Outside, ["", "", "orders-3"], Loss::Nothing),
        ] {
            let page = asked(example, place, chosen);
            assert_eq!((page.affected.unwrap()[0].loss, page.unmatched.len()), (loss, 0), "{chosen:?}");
        }
    }

    #[test]
    fn page_lists_unmatched_names_and_cordoned_nodes_first() {
        let page = asked(ensemble("orders").voters(5).leader(1), Place::Outside, ["n9", "", ""]);
        assert_eq!((page.affected, page.unmatched), (Some(vec![]), vec!["n9".into()]));
        let order: Vec<_> = page.domains.iter().map(|one| (one.name.as_str(), one.worst)).collect();
        assert_eq!(
            order,
            [("n2", Loss::Margin), ("n3", Loss::Quorum), ("west", Loss::Quorum), ("n1", Loss::Margin), ("east", Loss::Margin)]
        );
    }
}
