//! Tests that a placement error is reported on the field that rules out the most nodes.

use menagerie_model::{
    actions::pod_template::{PodKey, TolerationEffect},
    kubernetes::node::{Node, Taint, Unschedulable},
};

use super::*;

/// Returns a node with two cores, 4 GiB and these labels.
fn node(labels: &[(&str, &str)]) -> Node {
    let labels =
        labels.iter().map(|(key, value)| ((*key).to_owned(), (*value).to_owned())).collect();
    Node { labels, cpu: Some("2".into()), memory: Some("4Gi".into()), ..Node::default() }
}

fn tainted() -> Node {
    let taint = Taint {
        key: "dedicated".into(),
        value: Some("db".into()),
        effect: TolerationEffect::NoSchedule,
    };
    Node { taints: vec![taint], ..node(&[("disk", "ssd")]) }
}

fn placement_error(
    nodes: &[Node],
    change: impl FnOnce(&mut CreateForm),
) -> Option<(Field, FieldError)> {
    let mut form = form();
    change(&mut form);
    let errors =
        check(&form, &offer(), |_| None, |cluster| (cluster == "alpha").then(|| nodes.to_vec()))
            .err()?;
    assert_eq!(errors.len(), 1, "{errors:?}");
    errors.into_iter().next().map(|InvalidField { field, error }| (field, error))
}

#[test]
fn placement_error_names_field_and_node_reasons() {
    let nodes = [node(&[]), node(&[]), tainted()];
    let (field, error) =
        placement_error(&nodes, |form| form.node_selector = "disk=ssd".into()).unwrap();
    assert_eq!(field, Field::Pod(PodKey::NodeSelector));
    let FieldError::NoNode { fit } = error else { panic!("{error:?}") };
    let missing_label = Unschedulable::Label { pair: "disk=ssd".into() };
    let untolerated = Unschedulable::Taint { taint: "dedicated=db:NoSchedule".into() };
    assert_eq!((fit.nodes, fit.reasons), (3, vec![(missing_label, 2), (untolerated, 1)]));
    let error_field = |nodes: &[Node], change: fn(&mut CreateForm)| {
        placement_error(nodes, change).map(|(field, _)| field)
    };
    assert_eq!(error_field(&nodes, |_| {}), None);
    assert_eq!(error_field(&[tainted()], |_| {}), Some(Field::Pod(PodKey::Tolerations)));
    assert_eq!(error_field(&[tainted()], |form| form.tolerations = "dedicated".into()), None);
    assert_eq!(error_field(&nodes, |form| form.memory = "8Gi".into()), Some(Field::Memory));
    assert_eq!(error_field(&nodes, |form| form.cpu = "3".into()), Some(Field::Cpu));
    assert_eq!(error_field(&[], |_| {}), Some(Field::Cluster));
}

#[test]
fn autoscaled_cluster_skips_placement_check() {
    let pool = [node(&[("karpenter.sh/nodepool", "default")])];
    assert_eq!(placement_error(&pool, |form| form.node_selector = "disk=ssd".into()), None);
    assert_eq!(
        placement_error(&pool, |form| form.anti_affinity = "required_hostname".into()),
        None
    );
}

#[test]
fn every_driver_checks_placement_if_nodes_are_visible() {
    for (driver, version) in [
        ("stateful_set", "3.9.4"),
        ("pravega", "3.8.4"),
        ("stackable", "3.9.4"),
        ("open_saola", "3.7.2"),
    ] {
        let change = |form: &mut CreateForm| {
            (form.driver, form.version, form.node_selector) =
                (driver.into(), version.into(), "disk=ssd".into())
        };
        let field = placement_error(&[node(&[])], change).map(|(field, _)| field);
        assert_eq!(field, Some(Field::Pod(PodKey::NodeSelector)), "{driver}");
    }
    let form = CreateForm { node_selector: "disk=ssd".into(), ..form() };
    assert!(validate(&form).is_ok());
}

#[test]
fn required_anti_affinity_needs_node_per_member() {
    let required = |form: &mut CreateForm| form.anti_affinity = "required_hostname".into();
    let error = FieldError::TooFewTopologyDomains { members: 3, available: 2, zones: false };
    assert_eq!(
        placement_error(&[node(&[]), node(&[])], required),
        Some((Field::Pod(PodKey::AntiAffinity), error))
    );
    assert_eq!(placement_error(&[node(&[]), node(&[]), node(&[])], required), None);
}
