use crate::{
    Permission,
    ensemble::{
        driver::{Layer, RolloutHold},
        owner_trouble::OwnerTrouble,
    },
    plan::{
        DiffLine, GuardFact, GuardOutcome, NoTrigger, Plan, PlanVerdict, RestartBy, RestartTrigger, Step,
        copies::{Copies, Ending, Perishes},
        example::{Example, ensemble, words},
        restart::RestartWay,
    },
};

fn pravega() -> Example {
    ensemble(3).led_by(3).run_by_an_operator()
}

fn opensaola() -> Example {
    ensemble(3).led_by(3).run_by_opensaola()
}

fn warned(plan: &Plan) -> Vec<&GuardFact> {
    plan.guards.iter().filter(|guard| guard.outcome == GuardOutcome::Warns).map(|guard| &guard.fact).collect()
}

#[test]
fn pravega_is_triggered_once_with_warnings() {
    let plan = pravega().restart_by(RestartBy::Owner);
    assert_eq!(words(&plan), ["check", "trigger ZookeeperCluster orders", "await 3 of ZookeeperCluster orders", "watch"]);
    let limits = [&GuardFact::LeaderNotLast { elections: 3 }, &GuardFact::NotHeldBack, &GuardFact::WritesPause { seconds: 12 }];
    assert_eq!((plan.verdict, warned(&plan)), (PlanVerdict::Warned, limits.to_vec()));
    let written = (plan.writes[0].object.as_str(), plan.writes[0].step, plan.writes[0].lines.last());
    assert_eq!(written, ("ZookeeperCluster prod/orders", 1, Some(&DiffLine::Added("  triggerRollingRestart: true".into()))));
    let of_others = ensemble(3).other_layout().restart_by(RestartBy::Owner);
    assert_eq!(warned(&of_others)[2], &GuardFact::WritesPause { seconds: 30 }, "the readiness probe is unknown");
    assert!(!plan.may_rest_after(1), "a triggered restart can't be paused");
    assert!(plan.may_rest_after(0) && plan.may_rest_after(2));
}

#[test]
fn opensaola_restarts_by_action_or_annotation() {
    let by_action = opensaola().restart_by(RestartBy::Owner);
    assert_eq!(words(&by_action), ["check", "trigger Middleware orders", "await 3 of Middleware orders", "watch"]);
    assert_eq!(warned(&by_action)[0], &GuardFact::TriggerUnheard { object: "ZookeeperCluster orders".into() });
    assert!(by_action.writes[0].object.starts_with("MiddlewareAction prod/orders-restart-"), "{:?}", by_action.writes);
    let by_annotation = opensaola().restart_by(RestartBy::Annotation);
    assert_eq!(words(&by_annotation), words(&by_action));
    assert!(!warned(&by_annotation).iter().any(|fact| matches!(fact, GuardFact::TriggerUnheard { .. })));
    assert_eq!(by_annotation.writes[0].object, "Middleware prod/orders");
    assert_eq!(pravega().restart_by(RestartBy::Annotation).obstacle(), Some(&GuardFact::NoTrigger { why: NoTrigger::NotHere }));
}

#[test]
fn stackable_role_groups_roll_sequentially() {
    let mut groups = ensemble(3).run_by_stackable();
    groups.status.chain.push(Layer::named("StatefulSet", "apps/v1", "reserve"));
    groups.status.members[2].pod = "reserve-0".into();
    let plan = groups.restart_by(RestartBy::Owner);
    let each = |set: &str, pods: u16| [format!("trigger StatefulSet {set}"), format!("await {pods} of StatefulSet {set}")];
    let steps: Vec<String> =
        ["check".to_owned()].into_iter().chain(each("orders", 2)).chain(each("reserve", 1)).chain(["watch".to_owned()]).collect();
    assert_eq!(words(&plan), steps);
    let pods =
        |step: &Step| if let Step::AwaitRestart { pods, .. } = step { pods.iter().map(|pod| pod.uid.clone()).collect() } else { vec![] };
    assert_eq!(pods(&plan.steps[2].step), ["pod1", "pod2"]);
}

#[test]
fn unsafe_rollout_settings_block_trigger() {
    let several = RolloutHold::Several { at_once: "50%".into() };
    for hold in [RolloutHold::OnDelete, RolloutHold::Partition { from: 2 }, several, RolloutHold::NotAwaited] {
        for example in [ensemble(3), ensemble(3).other_layout(), pravega(), opensaola(), ensemble(3).run_by_stackable()] {
            let held = example.held(hold.clone());
            let plan = held.restart_by(RestartBy::Owner);
            assert_eq!(plan.obstacle(), Some(&GuardFact::NoTrigger { why: NoTrigger::Held(hold.clone()) }));
            assert!(plan.steps.is_empty());
            assert_eq!(held.restart().obstacle(), None, "a direct restart still works");
        }
    }
}

#[test]
fn each_blocker_is_reported() {
    let troubled = |trouble: OwnerTrouble| pravega().troubled(trouble);
    let ignored = OwnerTrouble::RestartIgnored { object: "ZookeeperCluster orders".into() };
    let unseen = OwnerTrouble::NotObserved { object: "Middleware orders".into() };
    let mut strange = opensaola();
    strange.status.chain[0].name = "orders; id #".into();
    let mut bare = opensaola();
    bare.status.chain.remove(1);
    let mut none = pravega();
    none.status.chain.pop();
    let missing = Permission::of("create", "middleware.cn", "middlewareactions");
    let may_not = GuardFact::PanelMayNot { cluster: "alpha".into(), namespace: "prod".into(), missing: vec![missing.clone()] };
    let in_pod = Copies { pods: vec!["orders-1".into()], lie: Perishes::InPods, ending: Ending::Unwatched, held: false };
    let cases: [(Example, GuardFact); 9] = [
        (troubled(ignored.clone()), GuardFact::OwnerTroubled { trouble: ignored }),
        (troubled(unseen.clone()), GuardFact::OwnerTroubled { trouble: unseen }),
        (strange, GuardFact::NoTrigger { why: NoTrigger::Name { name: "orders; id #".into() } }),
        (bare, GuardFact::NoTrigger { why: NoTrigger::NoCluster }),
        (none, GuardFact::NoTrigger { why: NoTrigger::NoStatefulSet }),
        (opensaola().without(missing), may_not),
        (ensemble(3).owned_by("Kafka"), GuardFact::ManagedByOther { kind: "Kafka".into(), name: "x".into() }),
        (pravega().not_serving(2), GuardFact::VoterDown { myid: 2, cause: None }),
        (pravega().without_a_volume(2), GuardFact::Copies(in_pod)),
    ];
    for (example, fact) in cases {
        let plan = example.restart_by(RestartBy::Owner);
        assert_eq!((plan.verdict, plan.obstacle()), (PlanVerdict::Blocked, Some(&fact)));
    }
}

#[test]
fn only_supported_methods_are_offered() {
    let ways = |example: &Example| {
        let ways = RestartWay::all(&example.situation());
        ways.into_iter().map(|way| (way.by, way.trigger.map(|trigger| trigger.object()), way.why_not)).collect::<Vec<_>>()
    };
    let told = |by, object: &str| (by, Some(object.to_owned()), None);
    let panel = (RestartBy::Panel, None, None);
    assert_eq!(ways(&pravega()), [panel.clone(), told(RestartBy::Owner, "ZookeeperCluster orders")]);
    let both = [panel.clone(), told(RestartBy::Owner, "Middleware orders"), told(RestartBy::Annotation, "Middleware orders")];
    assert_eq!(ways(&opensaola()), both);
    assert_eq!(ways(&ensemble(3).on_delete()), [panel.clone(), (RestartBy::Owner, None, Some(NoTrigger::Held(RolloutHold::OnDelete)))]);
    assert_eq!(ways(&ensemble(3).owned_by("Kafka")), [panel]);
}

#[test]
fn operator_ensembles_never_use_template_trigger() {
    for example in [pravega(), opensaola()] {
        let ways = RestartWay::all(&example.situation());
        let told = |way: &RestartWay| way.trigger.as_ref().is_some_and(|trigger| matches!(trigger, RestartTrigger::Template { .. }));
        assert!(!ways.iter().any(told), "the operator would revert the template and leave one pod restarted");
    }
}

#[test]
fn stored_intent_defaults_to_direct_restart() {
    let old: crate::plan::Intent = serde_json::from_str(r#"{"action": "restart"}"#).unwrap();
    assert_eq!(old, crate::plan::Intent::RESTART);
    let word = serde_json::to_string(&crate::plan::Intent::Restart { by: RestartBy::Owner }).unwrap();
    assert_eq!(word, r#"{"action":"restart","by":"owner"}"#);
}
