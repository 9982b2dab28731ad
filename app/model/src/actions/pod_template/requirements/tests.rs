use super::*;
use crate::{
    actions::pod_template::TolerationEffect,
    kubernetes::node::{Node, NodeFit, NodeTerms, Requirement, Taint, Unschedulable},
};

fn node(labels: &[(&str, &str)], taints: &[(&str, &str, TolerationEffect)]) -> Node {
    Node {
        taints: taints.iter().map(|(key, value, effect)| taint(key, value, *effect)).collect(),
        ..Node::labelled(labels)
    }
}

fn taint(key: &str, value: &str, effect: TolerationEffect) -> Taint {
    Taint { key: key.into(), value: (!value.is_empty()).then(|| value.into()), effect }
}

fn requirements(fields: &[(PodKey, &str)]) -> PodRequirements {
    let change = |(key, after): &(PodKey, &str)| PodChange {
        key: *key,
        before: None,
        after: Some((*after).to_owned()),
    };
    PodRequirements::default().with_changes(&fields.iter().map(change).collect::<Vec<_>>())
}

#[test]
fn nodes_are_counted_by_first_unschedulable_reason() {
    let tainted = node(&[("disk", "ssd")], &[("dedicated", "db", TolerationEffect::NoSchedule)]);
    let nodes = [node(&[], &[]), tainted, node(&[("disk", "hdd")], &[])];
    let fit = NodeFit::evaluate(&nodes, &requirements(&[(PodKey::NodeSelector, "disk=ssd")]));
    assert_eq!((fit.nodes, fit.fit), (3, 0));
    let missing_label = Unschedulable::Label { pair: "disk=ssd".into() };
    let untolerated = Unschedulable::Taint { taint: "dedicated=db:NoSchedule".into() };
    assert_eq!(fit.reasons, [(missing_label, 2), (untolerated, 1)]);
    let tolerated = requirements(&[
        (PodKey::NodeSelector, "disk=ssd"),
        (PodKey::Tolerations, "dedicated=db:NoSchedule"),
    ]);
    assert_eq!(NodeFit::evaluate(&nodes, &tolerated).fit, 1);
}

#[test]
fn tolerations_follow_scheduler_rules() {
    use TolerationEffect::{NoExecute, NoSchedule, PreferNoSchedule};
    for (key, value, effect, toleration, fits) in [
        ("a", "b", NoSchedule, "", 0),
        ("a", "b", NoSchedule, "a=b:NoSchedule", 1),
        ("a", "b", NoSchedule, "a", 1),
        ("a", "b", NoSchedule, "a=c", 0),
        ("a", "b", NoSchedule, "a=b:NoExecute", 0),
        ("a", "b", NoExecute, "a:NoExecute for 60s", 1),
        ("a", "", NoExecute, "a=", 1),
        ("a", "b", NoExecute, "*", 1),
        ("a", "b", PreferNoSchedule, "", 1),
    ] {
        let nodes = [node(&[], &[(key, value, effect)])];
        assert_eq!(
            NodeFit::evaluate(&nodes, &requirements(&[(PodKey::Tolerations, toleration)])).fit,
            fits,
            "{key}={value} by {toleration}"
        );
    }
}

#[test]
fn builtin_taints_map_to_cordoned_and_not_ready() {
    let reasons = |key: &str| {
        NodeFit::evaluate(
            &[node(&[], &[(key, "", TolerationEffect::NoSchedule)])],
            &PodRequirements::default(),
        )
        .reasons
    };
    assert_eq!(reasons("node.kubernetes.io/unschedulable"), [(Unschedulable::Cordoned, 1)]);
    assert_eq!(reasons("node.kubernetes.io/unreachable"), [(Unschedulable::NotReady, 1)]);
}

#[test]
fn local_volume_pins_pod_despite_autoscaling() {
    let named = |name: &str, taints: &[(&str, &str, TolerationEffect)]| Node {
        name: name.into(),
        ..node(&[("eks.amazonaws.com/nodegroup", "a")], taints)
    };
    let cordoned = ("node.kubernetes.io/unschedulable", "", TolerationEffect::NoSchedule);
    let nodes = [named("a", &[cordoned]), named("b", &[]), named("c", &[])];
    let bound = NodeTerms(vec![vec![Requirement {
        label: None,
        operator: "In".into(),
        values: vec!["a".into()],
    }]]);
    let fit = NodeFit::evaluate(
        &nodes,
        &PodRequirements { volumes: vec![bound], ..PodRequirements::default() },
    );
    assert_eq!(
        (fit.fit, fit.may_grow, fit.reasons),
        (0, false, vec![(Unschedulable::Volume, 2), (Unschedulable::Cordoned, 1)])
    );
    let anti_affine =
        PodRequirements { occupied: ["b".to_owned()].into(), ..PodRequirements::default() };
    assert_eq!(
        NodeFit::evaluate(&nodes, &anti_affine).reasons,
        [(Unschedulable::AntiAffinity, 1), (Unschedulable::Cordoned, 1)]
    );
}

#[test]
fn node_pool_label_indicates_autoscaling() {
    let may_grow = |label: &str| {
        NodeFit::evaluate(
            &[node(&[], &[]), node(&[(label, "default")], &[])],
            &PodRequirements::default(),
        )
        .may_grow
    };
    assert!(
        may_grow("karpenter.sh/nodepool")
            && may_grow("eks.amazonaws.com/nodegroup")
            && !may_grow("disk")
    );
}

#[test]
fn requests_are_compared_with_known_node_capacity() {
    let reasons = |fields: &[(PodKey, &str)]| {
        NodeFit::evaluate(&[node(&[], &[])], &requirements(fields)).reasons
    };
    assert_eq!(reasons(&[(PodKey::Cpu, "2000m"), (PodKey::Memory, "4096Mi")]), []);
    assert_eq!(
        reasons(&[(PodKey::Cpu, "2001m")]),
        [(Unschedulable::Cpu { requested: "2001m".into() }, 1)]
    );
    assert_eq!(
        reasons(&[(PodKey::Memory, "5Gi")]),
        [(Unschedulable::Memory { requested: "5Gi".into() }, 1)]
    );
    assert_eq!(NodeFit::evaluate(&[Node::default()], &requirements(&[(PodKey::Cpu, "64")])).fit, 1);
}

#[test]
fn zone_count_requires_zone_on_every_fitting_node() {
    let zone = |name: &str| node(&[("topology.kubernetes.io/zone", name)], &[]);
    let mut nodes = vec![zone("a"), zone("a"), zone("b")];
    let fit = NodeFit::evaluate(&nodes, &PodRequirements::default());
    assert_eq!((fit.domain_count(false), fit.domain_count(true)), (Some(3), Some(2)));
    nodes.push(node(&[], &[]));
    assert_eq!(NodeFit::evaluate(&nodes, &PodRequirements::default()).domain_count(true), None);
}
