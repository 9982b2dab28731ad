//! English messages about scheduling: which nodes could run a pod, and why the others could not.

use menagerie_model::{
    kubernetes::node::{NodeFit, Unschedulable},
    plan::GuardFact,
};

use super::count;
use crate::plan::{FitSummary, SchedulingNote, unschedulable_reasons};

/// Summarises which nodes fit a pod.
///
/// For example `None of 3 nodes could take a pod: 2 lack the label disk=ssd, 1 has the taint dedicated=db:NoSchedule.`
pub fn fit(fit: &NodeFit) -> String {
    let nodes = count(fit.nodes, "node", "nodes");
    let summary = match FitSummary::choose(fit) {
        FitSummary::NoNodes => return "The cluster has no nodes.".into(),
        FitSummary::OnlyNodeUnfit => "The one node could not take a pod".into(),
        FitSummary::OnlyNodeFits => "The one node could take a pod".into(),
        FitSummary::NoneFit => format!("None of {nodes} could take a pod"),
        FitSummary::AllFit => format!("All {nodes} could take a pod"),
        FitSummary::SomeFit(fit) => format!("{fit} of {nodes} could take a pod"),
    };
    let reasons = unschedulable_reasons(fit, unschedulable, |others| format!("{others} cannot for other reasons"));
    if reasons.is_empty() { format!("{summary}.") } else { format!("{summary}: {}.", reasons.join(", ")) }
}

fn unschedulable(reason: &Unschedulable, nodes: u16) -> String {
    let (has, lacks, is) = if nodes == 1 { ("has", "lacks", "is") } else { ("have", "lack", "are") };
    match reason {
        Unschedulable::Label { pair } => format!("{nodes} {lacks} the label {pair}"),
        Unschedulable::Taint { taint } => format!("{nodes} {has} the taint {taint}"),
        Unschedulable::Cpu { requested } => format!("{nodes} {has} less CPU for pods than {requested}"),
        Unschedulable::Memory { requested } => format!("{nodes} {has} less memory for pods than {requested}"),
        Unschedulable::Volume => format!("{nodes} can't reach its volume"),
        Unschedulable::Affinity => format!("{nodes} {is} outside the template's node affinity"),
        Unschedulable::AntiAffinity => format!("{nodes} {has} another member that it must be apart from"),
        Unschedulable::Cordoned => format!("{nodes} {is} cordoned"),
        Unschedulable::NotReady => format!("{nodes} {is} not ready"),
    }
}

/// Compares a required anti-affinity with the available nodes or zones.
///
/// For example `3 members must run on different nodes, and 2 could take one.`
pub fn anti_affinity(members: u16, available: Option<u16>, zones: bool) -> String {
    let members = count(members, "member", "members");
    match (available, zones) {
        (Some(available), false) => format!("{members} must run on different nodes, and {available} could take one."),
        (Some(available), true) => format!("{members} must run in different zones, and nodes of {available} could take one."),
        (None, _) => format!("{members} must run in different zones, and some nodes have no zone label."),
    }
}

pub fn guard(fact: &GuardFact) -> String {
    match fact {
        GuardFact::NodesFit { fit: node_fit } => fit(node_fit),
        GuardFact::AntiAffinityDomains { members, available, zones } => anti_affinity(*members, *available, *zones),
        _ => String::new(),
    }
}

pub fn note(fact: &GuardFact) -> String {
    match SchedulingNote::choose(fact) {
        SchedulingNote::AwaitsAutoscaler => "A new pod stays Pending until an autoscaler adds a node that fits.".into(),
        SchedulingNote::StaysPending => {
            "A new pod would stay Pending. Requests are compared with each node's allocatable resources.".into()
        }
        SchedulingNote::FitIsEstimate => {
            "Based on labels, taints and allocatable resources, not on current usage or volume location.".into()
        }
        SchedulingNote::TooFewDomains => "The remaining members stay Pending.".into(),
        SchedulingNote::ZonesUnknown => "If there are too few zones, a member stays Pending and the others are not touched.".into(),
        SchedulingNote::Nothing => String::new(),
    }
}
