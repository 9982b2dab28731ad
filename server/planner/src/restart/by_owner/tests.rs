use menagerie_model::{
    Permission,
    actions::restart::{RestartBy, RestartFact, RestartMethod, RestartTrigger, TriggerBlocker},
    ensemble::{
        driver::{Layer, RolloutBlocker},
        operator_problem::OperatorProblem,
        storage::{DataAtRisk, Termination, VolatileStorage},
    },
    plan::{DiffLine, GuardFact, GuardOutcome, Plan, PlanVerdict, Step},
};

use crate::example::{Example, ensemble, step_labels};

fn pravega() -> Example {
    ensemble(3).led_by(3).run_by_pravega()
}

fn opensaola() -> Example {
    ensemble(3).led_by(3).run_by_opensaola()
}

fn warnings(plan: &Plan) -> Vec<&GuardFact> {
    plan.guards
        .iter()
        .filter(|guard| guard.outcome == GuardOutcome::Warns)
        .map(|guard| &guard.fact)
        .collect()
}

#[test]
fn pravega_is_triggered_once_with_warnings() {
    let plan = pravega().restart_by(RestartBy::Owner);
    assert_eq!(
        step_labels(&plan),
        ["check", "trigger ZookeeperCluster orders", "await 3 of ZookeeperCluster orders", "watch"]
    );
    let expected = [
        &GuardFact::Restart(RestartFact::LeaderNotLast { elections: 3 }),
        &GuardFact::Restart(RestartFact::CannotPause),
        &GuardFact::Restart(RestartFact::WritesPause { seconds: 12 }),
    ];
    assert_eq!((plan.verdict, warnings(&plan)), (PlanVerdict::Warned, expected.to_vec()));
    let written =
        (plan.writes[0].object.as_str(), plan.writes[0].step, plan.writes[0].lines.last());
    assert_eq!(
        written,
        (
            "ZookeeperCluster prod/orders",
            1,
            Some(&DiffLine::Added("  triggerRollingRestart: true".into()))
        )
    );
    let foreign = ensemble(3).third_party().restart_by(RestartBy::Owner);
    assert_eq!(
        warnings(&foreign)[2],
        &GuardFact::Restart(RestartFact::WritesPause { seconds: 30 }),
        "the readiness probe is unknown"
    );
    assert!(!plan.can_pause_after(1), "a triggered restart can't be paused");
    assert!(plan.can_pause_after(0) && plan.can_pause_after(2));
}

#[test]
fn opensaola_restarts_by_action_or_annotation() {
    let by_action = opensaola().restart_by(RestartBy::Owner);
    assert_eq!(
        step_labels(&by_action),
        ["check", "trigger Middleware orders", "await 3 of Middleware orders", "watch"]
    );
    assert_eq!(
        warnings(&by_action)[0],
        &GuardFact::Restart(RestartFact::TriggerIgnored {
            object: "ZookeeperCluster orders".into()
        })
    );
    assert!(
        by_action.writes[0].object.starts_with("MiddlewareAction prod/orders-restart-"),
        "{:?}",
        by_action.writes
    );
    let by_annotation = opensaola().restart_by(RestartBy::Annotation);
    assert_eq!(step_labels(&by_annotation), step_labels(&by_action));
    assert!(
        !warnings(&by_annotation)
            .iter()
            .any(|fact| matches!(fact, GuardFact::Restart(RestartFact::TriggerIgnored { .. })))
    );
    assert_eq!(by_annotation.writes[0].object, "Middleware prod/orders");
    assert_eq!(
        pravega().restart_by(RestartBy::Annotation).blocker(),
        Some(&GuardFact::Restart(RestartFact::NoTrigger { reason: TriggerBlocker::Unsupported }))
    );
}

#[test]
fn stackable_role_groups_roll_sequentially() {
    let mut groups = ensemble(3).run_by_stackable();
    groups.status.chain.push(Layer::unwatched("StatefulSet", "apps/v1", "reserve"));
    groups.status.members[2].pod = "reserve-0".into();
    let plan = groups.restart_by(RestartBy::Owner);
    let steps_for = |set: &str, pods: u16| {
        [format!("trigger StatefulSet {set}"), format!("await {pods} of StatefulSet {set}")]
    };
    let steps: Vec<String> = ["check".to_owned()]
        .into_iter()
        .chain(steps_for("orders", 2))
        .chain(steps_for("reserve", 1))
        .chain(["watch".to_owned()])
        .collect();
    assert_eq!(step_labels(&plan), steps);
    let pods = |step: &Step| {
        if let Step::AwaitRestart { pods, .. } = step {
            pods.iter().map(|pod| pod.uid.clone()).collect()
        } else {
            vec![]
        }
    };
    assert_eq!(pods(&plan.steps[2].step), ["pod1", "pod2"]);
}

#[test]
fn unsafe_rollout_settings_block_trigger() {
    let several = RolloutBlocker::Parallel { at_once: "50%".into() };
    for blocker in [
        RolloutBlocker::OnDelete,
        RolloutBlocker::Partition { from: 2 },
        several,
        RolloutBlocker::NoReadinessProbe,
    ] {
        for example in [
            ensemble(3),
            ensemble(3).third_party(),
            pravega(),
            opensaola(),
            ensemble(3).run_by_stackable(),
        ] {
            let blocked = example.with_rollout_blocker(blocker.clone());
            let plan = blocked.restart_by(RestartBy::Owner);
            assert_eq!(
                plan.blocker(),
                Some(&GuardFact::Restart(RestartFact::NoTrigger {
                    reason: TriggerBlocker::Rollout(blocker.clone())
                }))
            );
            assert!(plan.steps.is_empty());
            assert_eq!(blocked.restart().blocker(), None, "a direct restart still works");
        }
    }
}

#[test]
fn each_blocker_is_reported() {
    let with_problem = |problem: OperatorProblem| pravega().with_problem(problem);
    let ignored = OperatorProblem::RestartIgnored { object: "ZookeeperCluster orders".into() };
    let not_observed = OperatorProblem::NotObserved { object: "Middleware orders".into() };
    let mut unsafe_name = opensaola();
    unsafe_name.status.chain[0].name = "orders; id #".into();
    let mut no_cluster = opensaola();
    no_cluster.status.chain.remove(1);
    let mut no_stateful_set = pravega();
    no_stateful_set.status.chain.pop();
    let missing = Permission::new("create", "middleware.cn", "middlewareactions");
    let forbidden = GuardFact::MissingPermissions {
        cluster: "alpha".into(),
        namespace: "prod".into(),
        missing: vec![missing.clone()],
    };
    let in_pod = DataAtRisk {
        pods: vec!["orders-1".into()],
        storage: VolatileStorage::InPods,
        termination: Termination::RollingOnReady,
        is_replicated: false,
    };
    let cases: [(Example, GuardFact); 9] = [
        (with_problem(ignored.clone()), GuardFact::OperatorProblem { problem: ignored }),
        (with_problem(not_observed.clone()), GuardFact::OperatorProblem { problem: not_observed }),
        (
            unsafe_name,
            GuardFact::Restart(RestartFact::NoTrigger {
                reason: TriggerBlocker::Name { name: "orders; id #".into() },
            }),
        ),
        (
            no_cluster,
            GuardFact::Restart(RestartFact::NoTrigger { reason: TriggerBlocker::NoCluster }),
        ),
        (
            no_stateful_set,
            GuardFact::Restart(RestartFact::NoTrigger { reason: TriggerBlocker::NoStatefulSet }),
        ),
        (opensaola().without_permission(missing), forbidden),
        (
            ensemble(3).owned_by("Kafka"),
            GuardFact::ManagedByOther { kind: "Kafka".into(), name: "x".into() },
        ),
        (pravega().not_serving(2), GuardFact::VoterDown { myid: 2, cause: None }),
        (pravega().without_volume(2), GuardFact::DataAtRisk(in_pod)),
    ];
    for (example, fact) in cases {
        let plan = example.restart_by(RestartBy::Owner);
        assert_eq!((plan.verdict, plan.blocker()), (PlanVerdict::Blocked, Some(&fact)));
    }
}

#[test]
fn only_supported_methods_are_offered() {
    let methods = |example: &Example| {
        let methods = crate::restart::methods(&example.context());
        methods
            .into_iter()
            .map(|method| {
                (method.by, method.trigger.map(|trigger| trigger.object()), method.blocker)
            })
            .collect::<Vec<_>>()
    };
    let triggered = |by, object: &str| (by, Some(object.to_owned()), None);
    let direct = (RestartBy::Menagerie, None, None);
    assert_eq!(
        methods(&pravega()),
        [direct.clone(), triggered(RestartBy::Owner, "ZookeeperCluster orders")]
    );
    let both = [
        direct.clone(),
        triggered(RestartBy::Owner, "Middleware orders"),
        triggered(RestartBy::Annotation, "Middleware orders"),
    ];
    assert_eq!(methods(&opensaola()), both);
    assert_eq!(
        methods(&ensemble(3).on_delete()),
        [
            direct.clone(),
            (RestartBy::Owner, None, Some(TriggerBlocker::Rollout(RolloutBlocker::OnDelete)))
        ]
    );
    assert_eq!(methods(&ensemble(3).owned_by("Kafka")), [direct]);
}

#[test]
fn operator_ensembles_never_use_template_trigger() {
    for example in [pravega(), opensaola()] {
        let methods = crate::restart::methods(&example.context());
        let uses_template = |method: &RestartMethod| {
            method
                .trigger
                .as_ref()
                .is_some_and(|trigger| matches!(trigger, RestartTrigger::Template { .. }))
        };
        assert!(
            !methods.iter().any(uses_template),
            "the operator would revert the template and leave one pod restarted"
        );
    }
}

#[test]
fn stored_intent_defaults_to_direct_restart() {
    let old: menagerie_model::actions::intent::Intent =
        serde_json::from_str(r#"{"action": "restart"}"#).unwrap();
    assert_eq!(old, menagerie_model::actions::intent::Intent::RESTART);
    let json = serde_json::to_string(&menagerie_model::actions::intent::Intent::Restart {
        by: RestartBy::Owner,
    })
    .unwrap();
    assert_eq!(json, r#"{"action":"restart","by":"owner"}"#);
}
