use menagerie_model::{
    MyId,
    actions::{
        pod_template::{PodChange, PodKey, PodTemplateFact},
        restart::RestartFact,
        scheduling::SchedulingFact,
    },
    ensemble::{driver::DriverKind, finding::Finding},
    kubernetes::node::{Node, PodRequirements, Unschedulable},
    plan::{DiffLine, GuardFact, GuardOutcome, Plan},
};

use crate::{
    example::{Example, ensemble, node, step_labels},
    restart,
};

fn change(key: PodKey, before: &str, after: &str) -> PodChange {
    let text = |value: &str| (!value.is_empty()).then(|| value.to_owned());
    PodChange { key, before: text(before), after: text(after) }
}

fn heap_change() -> Vec<PodChange> {
    vec![change(PodKey::HeapMb, "256", "300")]
}

fn warnings(plan: &Plan) -> Vec<&GuardFact> {
    plan.guards
        .iter()
        .filter(|guard| guard.outcome == GuardOutcome::Warns)
        .map(|guard| &guard.fact)
        .collect()
}

#[test]
fn template_is_written_before_rolling_restart() {
    let changes = [
        change(PodKey::HeapMb, "256", "300"),
        change(PodKey::Labels, "team=a\ntier=1", "team=b\ntier=1"),
    ];
    let plan = ensemble(3).led_by(2).pod_template(&changes);
    assert_eq!(
        step_labels(&plan),
        [
            "check",
            "template in StatefulSet orders",
            "restart 1",
            "restart 3",
            "restart 2 leader",
            "watch"
        ]
    );
    assert_eq!(warnings(&plan), [&GuardFact::Restart(RestartFact::WritesPause { seconds: 2 })]);
    let removed = |line: &str| DiffLine::Removed(line.into());
    let added = |line: &str| DiffLine::Added(line.into());
    assert_eq!(
        plan.writes[0].lines,
        [
            removed("updateStrategy.type: RollingUpdate"),
            added("updateStrategy.type: OnDelete"),
            removed("env.HEAP_MB: 256"),
            added("env.HEAP_MB: 300"),
            removed("metadata.labels: team=a"),
            added("metadata.labels: team=b"),
        ],
        "unchanged lines are left out"
    );
    assert_eq!(
        (plan.writes[0].object.as_str(), plan.writes[0].step),
        ("StatefulSet prod/orders", 1)
    );
}

#[test]
fn lowered_heap_must_fit_data() {
    let outcome = |before: &str, after: &str, data_mb: Option<u64>| {
        let mut example = ensemble(3);
        example.status.data_size = data_mb.map(|mb| mb * 1024 * 1024);
        let plan = example.pod_template(&[change(PodKey::HeapMb, before, after)]);
        plan.guards
            .iter()
            .find(|guard| {
                matches!(guard.fact, GuardFact::PodTemplate(PodTemplateFact::HeapPressure { .. }))
            })
            .map(|guard| guard.outcome)
    };
    for (before, after, data_mb, expected) in [
        ("1024", "600", Some(200), None),
        ("1024", "599", Some(200), Some(GuardOutcome::Warns)),
        ("", "599", Some(200), Some(GuardOutcome::Warns)),
        ("1024", "200", Some(200), Some(GuardOutcome::Blocks)),
        ("256", "300", Some(200), None),
        ("1024", "128", None, None),
    ] {
        assert_eq!(
            outcome(before, after, data_mb),
            expected,
            "{before} to {after} MiB with {data_mb:?} MiB of data"
        );
    }
}

#[test]
fn operator_rolls_pods_itself() {
    let plan = ensemble(3).run_by_pravega().pod_template(&heap_change());
    assert_eq!(
        step_labels(&plan),
        [
            "check",
            "template in ZookeeperCluster orders",
            "pods of ZookeeperCluster orders",
            "watch"
        ]
    );
    assert_eq!(plan.writes[0].lines[1], DiffLine::Added("spec.pod.env.ZK_SERVER_HEAP: 300".into()));
    assert_eq!(
        warnings(&plan),
        [&GuardFact::Restart(RestartFact::WritesPause { seconds: 6 })],
        "each of the three may lead when its turn comes"
    );
}

#[test]
fn tighter_scheduling_warns_without_node_access() {
    let selector = [change(PodKey::NodeSelector, "", "disk=ssd")];
    assert!(
        warnings(&ensemble(3).pod_template(&selector))
            .contains(&&GuardFact::Scheduling(SchedulingFact::NodesNotSeen))
    );
    let revert = [change(PodKey::NodeSelector, "disk=ssd", "")];
    assert!(
        !warnings(&ensemble(3).pod_template(&revert))
            .contains(&&GuardFact::Scheduling(SchedulingFact::NodesNotSeen))
    );
    for (before, after, more) in
        [("250m", "1", true), ("1", "1000m", false), ("1", "500m", false), ("", "1", true)]
    {
        let warns = warnings(&ensemble(3).pod_template(&[change(PodKey::Cpu, before, after)]))
            .contains(&&GuardFact::Scheduling(SchedulingFact::NodesNotSeen));
        assert_eq!(warns, more, "{before} to {after}");
    }
    let check_spread = |nodes, mode: &str| {
        let plan = ensemble(3).on_nodes(nodes).pod_template(&[change(
            PodKey::AntiAffinity,
            "preferred",
            mode,
        )]);
        plan.guards
            .iter()
            .find(|guard| {
                matches!(
                    guard.fact,
                    GuardFact::Scheduling(SchedulingFact::AntiAffinityNodes { .. })
                )
            })
            .map(|guard| guard.outcome)
    };
    assert_eq!(check_spread(1, "required_hostname"), Some(GuardOutcome::Warns));
    assert_eq!(
        check_spread(3, "required_hostname"),
        Some(GuardOutcome::Passes),
        "already on separate nodes"
    );
    assert_eq!(
        check_spread(3, "required_zone"),
        Some(GuardOutcome::Warns),
        "the zones are unknown"
    );
    assert_eq!(check_spread(1, "off"), None);
}

#[test]
fn unschedulable_member_is_replaced_first() {
    let revert = [change(PodKey::NodeSelector, "disk=ssd", "")];
    let plan = ensemble(3).unschedulable(2).pod_template(&revert);
    assert_eq!(plan.blocker(), None, "{:?}", plan.guards);
    assert!(warnings(&plan).contains(&&GuardFact::VoterRestartsFirst { myid: 2 }));
    assert_eq!(step_labels(&plan)[2], "restart 2");
    let single = ensemble(1).unschedulable(1).pod_template(&revert);
    assert_eq!(single.blocker(), None, "a single member needs no leader: {:?}", single.guards);
    let rolling = Finding::RolloutRunning { updated: 1, replicas: 3 };
    let plan = ensemble(3)
        .run_by_pravega()
        .with_finding(rolling.clone())
        .unschedulable(3)
        .pod_template(&heap_change());
    assert_eq!(plan.blocker(), None, "the rollout waits for this pod: {:?}", plan.guards);
    let two_down = ensemble(5).unschedulable(2).unschedulable(3).pod_template(&revert);
    assert!(matches!(two_down.blocker(), Some(GuardFact::VoterDown { .. })));
    assert!(
        ensemble(3)
            .run_by_pravega()
            .with_finding(rolling)
            .pod_template(&heap_change())
            .blocker()
            .is_some()
    );
    // With Stackable, Kubernetes deletes the highest ordinal first, even if other members are down.
    assert_eq!(ensemble(3).run_by_stackable().down(3).pod_template(&heap_change()).blocker(), None);
    let lowest = ensemble(3).led_by(2).run_by_stackable().down(1).pod_template(&heap_change());
    assert!(
        matches!(lowest.blocker(), Some(GuardFact::VoterDown { myid: 1, .. })),
        "{:?}",
        lowest.guards
    );
}

#[test]
fn two_down_voters_are_tolerated_if_quorum_is_safe() {
    let is_allowed = |example: Example| example.pod_template(&heap_change()).blocker().is_none();
    let two_down = |other: MyId| ensemble(5).led_by(2).unschedulable(1).unschedulable(other);
    assert!(
        is_allowed(two_down(3).run_by_pravega()),
        "an ordered rollout deletes no pod while any is down"
    );
    assert!(
        is_allowed(two_down(5).run_by_stackable()),
        "the highest goes first, and three of five are left when the next one does"
    );
    assert!(
        !is_allowed(two_down(3).run_by_stackable()),
        "the highest would be the third voter down"
    );
    assert!(!is_allowed(two_down(5)), "Menagerie replaces one member at a time");
}

#[test]
fn each_blocker_is_reported() {
    let unmanaged = |driver| {
        GuardFact::PodTemplate(PodTemplateFact::PodTemplateSource { driver, object: None })
    };
    let empty = ensemble(3).pod_template(&[]);
    assert_eq!(
        empty.blocker(),
        Some(&GuardFact::PodTemplate(PodTemplateFact::PodTemplateChanged { count: 0 }))
    );
    assert_eq!(empty.steps, []);
    assert_eq!(
        ensemble(3).third_party().pod_template(&heap_change()).blocker(),
        Some(&unmanaged(DriverKind::StatefulSet))
    );
    assert_eq!(
        ensemble(3).owned_by("Kafka").pod_template(&heap_change()).blocker(),
        Some(&unmanaged(DriverKind::Foreign))
    );
    assert!(matches!(
        ensemble(3).busy().pod_template(&heap_change()).blocker(),
        Some(GuardFact::NoOtherOperation { running: Some(_) })
    ));
}

#[test]
fn fingerprint_depends_on_values() {
    let fingerprint = |changes: &[PodChange]| {
        serde_json::to_string(&ensemble(3).pod_template(changes).fingerprint_input()).unwrap()
    };
    assert_ne!(fingerprint(&heap_change()), fingerprint(&[change(PodKey::HeapMb, "256", "301")]));
    assert_ne!(
        fingerprint(&heap_change()),
        fingerprint(&[change(PodKey::HeapMb, "255", "300")]),
        "changed concurrently"
    );
}

#[test]
fn template_must_fit_at_least_one_node() {
    let nodes = || vec![node(&[("disk", "ssd")]), node(&[]), node(&[])];
    let fit = |plan: &Plan| {
        plan.guards.iter().find_map(|guard| match &guard.fact {
            GuardFact::Scheduling(SchedulingFact::NodesFit { fit }) => {
                Some((guard.outcome, fit.fit, fit.reasons.clone()))
            }
            _ => None,
        })
    };
    let missing_label = |count| vec![(Unschedulable::Label { pair: "disk=ssd".into() }, count)];
    let ssd = [change(PodKey::NodeSelector, "", "disk=ssd")];
    assert_eq!(
        fit(&ensemble(3).with_nodes(nodes()).pod_template(&ssd)),
        Some((GuardOutcome::Passes, 1, missing_label(2)))
    );
    let none = ensemble(3).with_nodes(vec![node(&[])]).pod_template(&ssd);
    assert_eq!(fit(&none), Some((GuardOutcome::Blocks, 0, missing_label(1))));
    assert!(!warnings(&none).contains(&&GuardFact::Scheduling(SchedulingFact::NodesNotSeen)));
    // A node pool may add a node that fits, so this only warns.
    let pool = ensemble(3)
        .with_nodes(vec![node(&[("karpenter.sh/nodepool", "default")])])
        .pod_template(&ssd);
    assert_eq!(fit(&pool).map(|fit| fit.0), Some(GuardOutcome::Warns));
    // Existing constraints count too. Relaxing them isn't checked, or a rollback would be
    // impossible.
    let requirements = PodRequirements::default().with_changes(&ssd);
    let more = [change(PodKey::Cpu, "1", "2")];
    assert_eq!(
        fit(&ensemble(3)
            .with_nodes(vec![node(&[])])
            .with_requirements(requirements.clone())
            .pod_template(&more))
        .map(|fit| fit.0),
        Some(GuardOutcome::Blocks)
    );
    let revert = [change(PodKey::NodeSelector, "disk=ssd", "")];
    assert_eq!(
        fit(&ensemble(3).with_nodes(vec![]).with_requirements(requirements).pod_template(&revert)),
        None
    );
}

#[test]
fn required_anti_affinity_needs_enough_domains() {
    let zone = |name: &str| node(&[("topology.kubernetes.io/zone", name)]);
    let check_spread = |nodes: Vec<Node>, mode: &str| {
        let plan = ensemble(3).with_nodes(nodes).pod_template(&[change(
            PodKey::AntiAffinity,
            "preferred",
            mode,
        )]);
        plan.guards.iter().find_map(|guard| match guard.fact {
            GuardFact::Scheduling(SchedulingFact::AntiAffinityDomains {
                members: 3,
                available,
                ..
            }) => Some((guard.outcome, available)),
            _ => None,
        })
    };
    assert_eq!(
        check_spread(vec![node(&[]); 2], "required_hostname"),
        Some((GuardOutcome::Blocks, Some(2)))
    );
    let pool = node(&[("eks.amazonaws.com/nodegroup", "blue")]);
    assert_eq!(
        check_spread(vec![pool; 2], "required_hostname"),
        Some((GuardOutcome::Warns, Some(2)))
    );
    assert_eq!(
        check_spread(vec![node(&[]); 3], "required_hostname"),
        Some((GuardOutcome::Passes, Some(3)))
    );
    assert_eq!(
        check_spread(vec![zone("a"), zone("b"), zone("b")], "required_zone"),
        Some((GuardOutcome::Blocks, Some(2)))
    );
    assert_eq!(
        check_spread(vec![node(&[]); 3], "required_zone"),
        Some((GuardOutcome::Warns, None)),
        "the nodes have no zone labels"
    );
    assert_eq!(check_spread(vec![node(&[])], "preferred"), None);
}

#[test]
fn tolerated_voter_can_change_in_operator_rollout() {
    let first = |plan: &Plan, current: &Example| {
        restart::current_first_member(plan, &current.status.members)
    };
    let election = ensemble(3).led_by(3).run_by_pravega().not_serving(2);
    let plan = election.pod_template(&heap_change());
    assert_eq!(first(&plan, &election), Some(2));
    assert_eq!(first(&plan, &ensemble(3).led_by(3).down(1)), Some(1), "the former leader is down");
    assert_eq!(first(&plan, &ensemble(3)), None, "all serve until Kubernetes deletes a pod");
    let direct = ensemble(3).led_by(3).not_serving(2).pod_template(&heap_change());
    assert_eq!(
        first(&direct, &ensemble(3).led_by(3).down(1)),
        Some(2),
        "a direct restart follows the plan"
    );
}
