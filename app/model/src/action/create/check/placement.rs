//! Checks that the cluster's nodes can run the new ensemble.
//!
//! The error is reported on the field that rules out the most nodes. If the cluster can add nodes, nothing is rejected and the plan warns
//! instead.

use crate::{
    action::{
        create::{CreateSpec, Field, FieldError, InvalidField},
        pod_template::{AntiAffinity, PodKey},
    },
    kubernetes::node::{Node, NodeFit, Unschedulable},
};

pub(super) fn check_placement(spec: &CreateSpec, nodes: &[Node]) -> Option<InvalidField> {
    let requirements = spec.pod_requirements();
    let fit = NodeFit::evaluate(nodes, &requirements);
    if fit.may_grow {
        return None;
    }
    if fit.fit == 0 {
        return Some(InvalidField { field: error_field(&fit), error: FieldError::NoNode { fit } });
    }
    let zones = requirements.anti_affinity.and_then(AntiAffinity::required_by_zone)?;
    let domains = fit.domain_count(zones).filter(|domains| *domains < spec.members)?;
    let error = FieldError::TooFewPlaces { members: spec.members, places: domains, zones };
    Some(InvalidField { field: Field::Pod(PodKey::AntiAffinity), error })
}

/// Returns the field to report the error on. That is the cluster if its nodes accept no pods at all.
fn error_field(fit: &NodeFit) -> Field {
    match fit.reasons.first().map(|(reason, _)| reason) {
        Some(Unschedulable::Label { .. }) => Field::Pod(PodKey::NodeSelector),
        Some(Unschedulable::Taint { .. }) => Field::Pod(PodKey::Tolerations),
        Some(Unschedulable::Cpu { .. }) => Field::Cpu,
        Some(Unschedulable::Memory { .. }) => Field::Memory,
        Some(
            Unschedulable::Cordoned
            | Unschedulable::NotReady
            | Unschedulable::Volume
            | Unschedulable::Affinity
            | Unschedulable::AntiAffinity,
        )
        | None => Field::Cluster,
    }
}
