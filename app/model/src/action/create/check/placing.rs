//! Checks that the cluster's nodes can run the new ensemble.
//!
//! The error is reported on the field that rules out the most nodes. If the cluster can add nodes, nothing is rejected and the plan warns
//! instead.

use crate::{
    action::{
        create::{CreateFault, CreateSpec, Field, FieldFault},
        pod_template::{AntiAffinity, PodKey},
    },
    kubernetes::node::{Misfit, Node, NodeFit},
};

pub(super) fn placing(spec: &CreateSpec, nodes: &[Node]) -> Option<CreateFault> {
    let asks = spec.asks();
    let fit = NodeFit::of(nodes, &asks);
    if fit.may_grow {
        return None;
    }
    if fit.fit == 0 {
        return Some(CreateFault { field: field(&fit), fault: FieldFault::NoNode { fit } });
    }
    let zones = asks.anti_affinity.and_then(AntiAffinity::must_by_zones)?;
    let places = fit.places(zones).filter(|places| *places < spec.members)?;
    let fault = FieldFault::TooFewPlaces { members: spec.members, places, zones };
    Some(CreateFault { field: Field::Pod(PodKey::AntiAffinity), fault })
}

/// Returns the field to report the error on. That is the cluster if its nodes accept no pods at all.
fn field(fit: &NodeFit) -> Field {
    match fit.misfits.first().map(|(why, _)| why) {
        Some(Misfit::Label { .. }) => Field::Pod(PodKey::NodeSelector),
        Some(Misfit::Taint { .. }) => Field::Pod(PodKey::Tolerations),
        Some(Misfit::Cpu { .. }) => Field::Cpu,
        Some(Misfit::Memory { .. }) => Field::Memory,
        Some(Misfit::Cordoned | Misfit::NotReady | Misfit::Volume | Misfit::Affinity | Misfit::Taken) | None => Field::Cluster,
    }
}
