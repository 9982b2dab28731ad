//! Checks whether new pods can be scheduled. Uses the cluster's nodes if they can be read, and
//! otherwise the nodes on which members run.
//!
//! # Invariants
//!
//! - Pods that fit on no node are rejected at the field that causes it. If nodes can be added, this
//!   is only a warning.
//! - If nodes can't be read, the plan says so and rejects nothing.

use std::collections::BTreeMap;

use menagerie_model::{
    actions::{
        pod_template::{AntiAffinity, PodChange, PodKey, PodTemplateFact},
        scheduling::SchedulingFact,
    },
    kubernetes::node::{Node, NodeFit, PodRequirements},
    plan::{Guard, GuardFact},
};

use super::context::PlanContext;

/// Checks whether a template change could leave a pod unschedulable. Changes that add no
/// constraints aren't checked.
pub(crate) fn check_template(
    cx: &PlanContext<'_>,
    changes: &[PodChange],
    nodes: Option<&[Node]>,
) -> Vec<Guard> {
    let is_tighter = changes.iter().any(tightens_scheduling);
    let anti_affinity = changes
        .iter()
        .filter(|change| change.key == PodKey::AntiAffinity)
        .find_map(|change| change.after.as_deref());
    let anti_affinity =
        anti_affinity.and_then(|key| key.parse().ok()).and_then(AntiAffinity::required_by_zone);
    let Some(nodes) = nodes else {
        let mut guards = Vec::new();
        if is_tighter {
            guards.push(Guard::warns(SchedulingFact::NodesNotSeen));
        }
        if let Some(zones) = anti_affinity {
            guards.push(check_current_spread(cx, zones));
        }
        return guards;
    };
    if !is_tighter && anti_affinity.is_none() {
        return Vec::new();
    }
    let requirements = cx.requirements.clone().with_changes(changes);
    let mut guards = check_pods(&requirements, cx.status.members.len() as u16, nodes);
    let requires_spread = changes
        .iter()
        .any(|change| change.key == PodKey::ZoneSpread && tightens_scheduling(change));
    if requires_spread && zone_skew(cx, &requirements, nodes) > 1 {
        guards.push(Guard::blocks(PodTemplateFact::ZonesUneven));
    }
    guards
}

/// Returns how many more members with a volume the fullest zone has than the emptiest one that
/// could run them.
fn zone_skew(cx: &PlanContext<'_>, requirements: &PodRequirements, nodes: &[Node]) -> usize {
    let eligible = nodes
        .iter()
        .filter(|node| NodeFit::evaluate(std::slice::from_ref(node), requirements).fit > 0);
    let mut members: BTreeMap<&String, usize> =
        eligible.filter_map(|node| Some((node.zone()?, 0))).collect();
    for member in cx.status.members.iter().filter(|member| member.volume.is_some()) {
        let name = member.facts.as_ref().and_then(|facts| facts.node.as_ref());
        if let Some(zone) = nodes.iter().find(|node| Some(&node.name) == name).and_then(Node::zone)
        {
            *members.entry(zone).or_default() += 1;
        }
    }
    members.values().max().zip(members.values().min()).map_or(0, |(most, fewest)| most - fewest)
}

/// Checks that `members` pods can be scheduled.
///
/// Blocks if no node fits, or if anti-affinity needs more nodes or zones than there are. Only warns
/// if the cluster may add nodes.
pub(crate) fn check_pods(
    requirements: &PodRequirements,
    members: u16,
    nodes: &[Node],
) -> Vec<Guard> {
    let fit = NodeFit::evaluate(nodes, requirements);
    let failure = if fit.may_grow { Guard::warns } else { Guard::blocks };
    if fit.fit == 0 {
        return vec![failure(GuardFact::Scheduling(SchedulingFact::NodesFit { fit }))];
    }
    let mut guards = vec![Guard::passes(SchedulingFact::NodesFit { fit: fit.clone() })];
    if let Some(zones) = requirements.anti_affinity.and_then(AntiAffinity::required_by_zone) {
        let available = fit.domain_count(zones);
        let fact = GuardFact::Scheduling(SchedulingFact::AntiAffinityDomains {
            members,
            available,
            zones,
        });
        guards.push(match available {
            None => Guard::warns(fact),
            Some(available) if available < members => failure(fact),
            Some(_) => Guard::passes(fact),
        });
    }
    guards
}

fn tightens_scheduling(change: &PodChange) -> bool {
    let (removed, added) = change.line_diff();
    match change.key {
        PodKey::NodeSelector | PodKey::NodeAffinity => !added.is_empty(),
        PodKey::ZoneSpread => change.after.as_deref() == Some("required"),
        PodKey::Tolerations => !removed.is_empty(),
        PodKey::Cpu | PodKey::Memory => {
            change.key.may_exceed(change.after.as_deref(), change.before.as_deref())
        }
        _ => false,
    }
}

fn check_current_spread(cx: &PlanContext<'_>, zones: bool) -> Guard {
    let mut nodes: Vec<&str> = cx
        .status
        .members
        .iter()
        .filter_map(|member| member.facts.as_ref()?.node.as_deref())
        .collect();
    nodes.sort_unstable();
    nodes.dedup();
    let members = cx.status.members.len() as u16;
    let nodes = nodes.len() as u16;
    let fact = GuardFact::Scheduling(SchedulingFact::AntiAffinityNodes { members, nodes, zones });
    if nodes >= members && !zones { Guard::passes(fact) } else { Guard::warns(fact) }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use menagerie_model::kubernetes::pod::ZONE;

    use super::*;
    use crate::example::{ensemble, node};

    #[test]
    fn required_spread_is_blocked_if_volumes_are_in_the_wrong_zones() {
        let nodes = ["a", "b", "c"].map(|zone| Node { name: zone.into(), ..node(&[(ZONE, zone)]) });
        let change =
            [PodChange { key: PodKey::ZoneSpread, before: None, after: Some("required".into()) }];
        for (zones, expected) in [
            (["a", "b", "c"], None),
            (["a", "a", "b"], Some(GuardFact::PodTemplate(PodTemplateFact::ZonesUneven))),
        ] {
            let place = |member: &mut menagerie_model::Member| {
                Arc::make_mut(member.facts.as_mut().unwrap()).node =
                    Some(zones[usize::from(member.myid) - 1].into());
            };
            let example = ensemble(3).update_members(|_| true, place);
            assert_eq!(
                Guard::first_blocker(check_template(&example.context(), &change, Some(&nodes))),
                expected
            );
        }
    }
}
