use menagerie_model::{
    actions::{
        last_good::Unverified, repair::RepairFact, replace::ReplaceFact, restart::RestartFact,
    },
    ensemble::finding::DownCause,
    plan::GuardFact,
};

use super::{
    action::Action,
    engine::{Bug, Engine},
    graph::StateGraph,
    observe::observe,
    server::Template,
    view::View,
    violation::{Violation, is_durable},
    world::{Owner, World},
};

/// A name, the initial world, the fault budget, and the minimum number of states that must be
/// reached.
type Scenario = (&'static str, World, u8, usize);

fn native(voters: usize) -> World {
    World::new(Owner::Menagerie, voters, voters)
}

fn pravega(voters: usize) -> World {
    World::new(Owner::Pravega, voters, 5)
}

fn stackable() -> World {
    World::new(Owner::Stackable, 3, 3)
}

fn plain(weights: &'static [u64]) -> World {
    World { weights, ..World::new(Owner::Plain, weights.len(), weights.len()) }
}

fn assert_safe(scenarios: impl IntoIterator<Item = Scenario>, engine: Engine) {
    for (name, world, fault_budget, min_states) in scenarios {
        let graph = StateGraph::explore(world, fault_budget, engine);
        if let Some((violation, trace)) = graph.violation() {
            panic!("{name}: {violation:?}\n{trace}");
        }
        assert!(graph.len() >= min_states, "{name}: only {} states", graph.len());
    }
}

#[test]
fn plans_are_safe_for_own_stateful_sets() {
    let scenarios = [
        ("one", native(1), 1, 100),
        ("one with its data in the pod", native(1).ephemeral(), 0, 1),
        ("three", native(3), 1, 10_000),
        ("three with their data in the pods", native(3).ephemeral(), 1, 1_000),
    ];
    assert_safe(scenarios, Engine::CORRECT);
}

#[test]
fn plans_are_safe_for_operator_managed_pods() {
    let scenarios = [
        ("three, pravega", World::new(Owner::Pravega, 3, 3), 1, 1_000),
        ("three, Stackable", stackable(), 1, 1_000),
        ("three, plain", plain(&[1, 1, 1]), 1, 1_000),
        ("three, plain, ephemeral", plain(&[1, 1, 1]).ephemeral(), 1, 100),
        ("three, one decisive weight", plain(&[3, 1, 1]), 1, 1_000),
        ("three, one zero weight", plain(&[1, 1, 0]), 1, 500),
    ];
    assert_safe(scenarios, Engine::CORRECT);
    // Five members have many states, so two actions are left out: a restart by the owner is just
    // another template change, and three members cover stopping.
    let scenarios = [
        ("five, pravega", pravega(5), 1, 10_000),
        ("five, pravega, ephemeral", pravega(5).ephemeral(), 1, 1_000),
        ("five, Stackable", World::new(Owner::Stackable, 5, 5), 1, 5_000),
        ("five, one higher weight", plain(&[2, 1, 1, 1, 1]), 1, 1_000),
    ];
    assert_safe(
        scenarios,
        Engine {
            omits_action: |action| matches!(action, Action::RestartByOwner | Action::Stop),
            ..Engine::CORRECT
        },
    );
}

#[test]
fn restart_of_one_member_is_safe_only_with_its_guards() {
    let engine = Engine {
        restarts_single_members: true,
        omits_action: |action| {
            !matches!(action, Action::RestartMember(_) | Action::Template(Template::Bad))
        },
        ..Engine::CORRECT
    };
    let own = [native(1), native(1).ephemeral(), native(3), native(3).ephemeral()];
    let others = [
        World::new(Owner::Pravega, 3, 3),
        stackable(),
        plain(&[1, 1, 1]).ephemeral(),
        plain(&[3, 1, 1]),
        plain(&[1, 1, 0]),
    ];
    for world in own.into_iter().chain(others) {
        assert_eq!(StateGraph::explore(world, 1, engine).safety_violation(), None);
    }
    let unguarded = Engine {
        ignores_guard: |_| true,
        omits_action: |action| !matches!(action, Action::RestartMember(_)),
        ..engine
    };
    for (world, expected) in
        [(native(3), Violation::QuorumLost), (native(1).ephemeral(), Violation::DataLost)]
    {
        assert_eq!(
            StateGraph::explore(world, 0, unguarded)
                .safety_violation()
                .map(|(violation, _)| violation),
            Some(expected)
        );
    }
}

#[test]
fn adoption_is_safe_and_needs_its_guards_and_its_way_back() {
    let original = |voters| World::new(Owner::Plain, voters, voters);
    let omits_action = |action| {
        !matches!(
            action,
            Action::Adopt(_)
                | Action::UndoAdoption
                | Action::Restart
                | Action::Replace(_)
                | Action::Scale(3)
        )
    };
    let engine = Engine { adopts: true, omits_action, ..Engine::CORRECT };
    assert_safe([("one", original(1), 1, 100), ("three", original(3), 1, 1_000)], engine);
    assert!(
        StateGraph::explore(original(3), 0, engine)
            .worlds()
            .any(|world| world.owner == Owner::Menagerie)
    );

    let one_way = Engine { omits_action: |action| !matches!(action, Action::Adopt(_)), ..engine };
    for (engine, expected) in [
        (one_way, Violation::Unrecoverable),
        (Engine { ignores_guard: |_| true, ..one_way }, Violation::QuorumLost),
    ] {
        assert_eq!(
            StateGraph::explore(original(3), 0, engine).violation().map(|(violation, _)| violation),
            Some(expected)
        );
    }
}

#[test]
fn security_rounds_are_safe_and_need_their_guards() {
    let omits_action = |action| {
        !matches!(
            action,
            Action::Security(_)
                | Action::Scale(3)
                | Action::Repair
                | Action::Restart
                | Action::Replace(_)
        )
    };
    let engine = Engine { changes_security: true, omits_action, ..Engine::CORRECT };
    assert_safe([("one", native(1), 1, 50), ("three", native(3), 1, 1_000)], engine);

    let unguarded = Engine {
        ignores_guard: |_| true,
        omits_action: |action| !matches!(action, Action::Security(_)),
        ..engine
    };
    let found = StateGraph::explore(native(3), 0, unguarded).safety_violation();
    assert_eq!(found.map(|(violation, _)| violation), Some(Violation::QuorumLost));
}

#[test]
fn deployed_changes_are_safe_and_need_their_guards() {
    let helm = || World::new(Owner::Helm, 3, 3);
    let omits_action =
        |action| !matches!(action, Action::Deploy(_) | Action::Restart | Action::Replace(_));
    let engine = Engine { waits_for_others: true, omits_action, ..Engine::CORRECT };
    assert_safe([("three", helm(), 0, 100)], engine);
    assert_eq!(StateGraph::explore(helm(), 1, engine).safety_violation(), None);

    let unguarded = Engine {
        ignores_guard: |_| true,
        omits_action: |action| !matches!(action, Action::Deploy(_)),
        ..engine
    };
    assert_eq!(
        StateGraph::explore(helm(), 0, unguarded)
            .safety_violation()
            .map(|(violation, _)| violation),
        Some(Violation::QuorumLost)
    );
}

#[test]
fn upgrades_are_safe_only_with_their_guards() {
    let engine = Engine {
        upgrades: true,
        omits_action: |action| !matches!(action, Action::Upgrade(_)),
        ..Engine::CORRECT
    };
    for owner in [Owner::Menagerie, Owner::Helm, Owner::Pravega] {
        let graph = StateGraph::explore(World::new(owner, 3, 3), 1, engine);
        assert_eq!(graph.safety_violation(), None, "{owner:?}");
        assert!(
            graph.worlds().any(|world| world.newest == Template::Bad),
            "{owner:?} is never upgraded"
        );
    }
    for owner in [Owner::Menagerie, Owner::Helm] {
        let found = StateGraph::explore(
            World::new(owner, 3, 3),
            0,
            Engine { ignores_guard: |_| true, ..engine },
        )
        .safety_violation();
        assert!(matches!(found, Some((Violation::QuorumLost, _))), "{owner:?}: {found:?}");
    }
    let with_remedies = Engine {
        omits_action: |action| !matches!(action, Action::Upgrade(_) | Action::Repair),
        ..engine
    };
    assert_safe(
        [("own", native(3), 0, 40), ("Helm", World::new(Owner::Helm, 3, 3), 0, 40)],
        with_remedies,
    );
}

#[test]
fn password_rotation_is_safe_only_with_its_guards() {
    let engine = Engine {
        waits_for_others: true,
        omits_action: |action| action != Action::RotatePassword,
        ..Engine::CORRECT
    };
    let search = |engine| {
        StateGraph::explore(World::new(Owner::Pravega, 3, 3), 1, engine).safety_violation()
    };
    assert_eq!(search(engine), None);
    assert_eq!(
        search(Engine { ignores_guard: |_| true, ..engine }).map(|(violation, _)| violation),
        Some(Violation::QuorumLost)
    );
}

#[test]
fn expansion_is_safe_only_if_it_deletes_no_running_pod() {
    let omits_action =
        |action| !matches!(action, Action::ExpandVolumes | Action::Template(Template::Bad));
    let engine = Engine { expands_volumes: true, omits_action, ..Engine::CORRECT };
    for world in
        [native(1), native(3), World::new(Owner::Pravega, 3, 3), stackable(), plain(&[3, 1, 1])]
    {
        let graph = StateGraph::explore(world, 1, engine);
        assert_eq!(graph.safety_violation(), None);
        assert!(graph.worlds().any(|world| {
            !View::new(world.clone(), &observe(world), &engine).backing_off.is_empty()
        }));
    }
    let found =
        StateGraph::explore(native(3), 0, Engine { bug: Some(Bug::TrustsFullDisks), ..engine })
            .safety_violation();
    assert!(matches!(found, Some((Violation::QuorumLost, _))), "{found:?}");
}

#[test]
fn observers_are_safe_with_scaling_stops_and_repairs() {
    // A plain scaling keeps the observers, and could then need more servers than the world has.
    let omits_action = |action| {
        matches!(
            action,
            Action::Scale(_) | Action::RestartByOwner | Action::Template(Template::New)
        )
    };
    let engine = Engine { has_observers: true, omits_action, ..Engine::CORRECT };
    assert_safe(
        [
            ("three", native(3), 1, 10_000),
            ("three and room for one", World::new(Owner::Menagerie, 3, 4), 0, 1_000),
        ],
        engine,
    );
    assert!(
        StateGraph::explore(native(3), 0, engine)
            .worlds()
            .any(|world| world.observers == [2, 3] && world.is_healthy())
    );
}

#[test]
fn recovery_never_requires_resizing() {
    let same_size = Engine {
        omits_action: |action| matches!(action, Action::Scale(to) if to != 3),
        ..Engine::CORRECT
    };
    assert_safe(
        [
            ("three", native(3), 1, 1_000),
            ("three with their data in the pods", native(3).ephemeral(), 1, 100),
        ],
        same_size,
    );
}

#[test]
fn five_voters_are_safe_on_random_walks() {
    for seed in 0..40 {
        let graph = StateGraph::random_walk(native(5), 3, Engine::CORRECT, seed, 80);
        assert_eq!(graph.safety_violation(), None, "seed {seed}");
    }
}

#[test]
#[ignore = "searches millions of states: `make test-all PARTS=exhaustive`"]
fn five_voters_are_safe_in_every_state() {
    assert_safe([("five", native(5), 1, 1_000_000)], Engine::CORRECT);
}

#[test]
fn delete_retaining_volumes_never_loses_data() {
    let graph = StateGraph::explore(
        native(3),
        1,
        Engine {
            omits_action: |action| !matches!(action, Action::Restart | Action::Scale(_)),
            ..Engine::CORRECT
        },
    );
    let mut at_risk = graph.worlds().filter(|world| !is_durable(world)).peekable();
    assert!(at_risk.peek().is_some());
    assert!(at_risk.all(|world| observe(world).delete(false).blocker().is_some()));
}

#[test]
fn checker_detects_each_known_bug() {
    let without = |ignores_guard| Engine { ignores_guard, ..Engine::CORRECT };
    let omitting = |omits_action| Engine { omits_action, ..Engine::CORRECT };
    let with_bug = |bug| Engine { bug: Some(bug), ..Engine::CORRECT };
    let quorum_guards = |fact: &GuardFact| {
        matches!(
            fact,
            GuardFact::VoterDown { .. }
                | GuardFact::AllVotersServe { .. }
                | GuardFact::Restart(RestartFact::QuorumStops { .. })
        )
    };
    let serving_guards = |fact: &GuardFact| {
        matches!(fact, GuardFact::VoterDown { .. } | GuardFact::AllVotersServe { .. })
    };
    let drain_guards = |fact: &GuardFact| {
        let is_terminating =
            matches!(fact, GuardFact::VoterDown { cause: Some(DownCause::Terminating), .. });
        is_terminating
            || matches!(
                fact,
                GuardFact::AllVotersServe { .. }
                    | GuardFact::Restart(RestartFact::QuorumStops { .. })
            )
    };
    let replace_guards = |fact: &GuardFact| {
        matches!(
            fact,
            GuardFact::Replace(ReplaceFact::OthersServe { .. })
                | GuardFact::Replace(ReplaceFact::MemberServes { .. })
                | GuardFact::Restart(RestartFact::QuorumStops { .. })
        )
    };
    let data_guards = |fact: &GuardFact| matches!(fact, GuardFact::DataAtRisk(_));
    let template_guards = |fact: &GuardFact| {
        matches!(fact, GuardFact::Repair(RepairFact::Unverified { part: Unverified::Template }))
    };
    let only_templates = |action| !matches!(action, Action::Template(_));
    let no_repair = |action| {
        matches!(action, Action::Repair | Action::Scale(_) | Action::Template(Template::New))
    };
    let no_replacement = |action| matches!(action, Action::Replace(_) | Action::Scale(_));
    let unmarked = World { empty_can_elect: true, ..native(3) };
    let cases = [
        (
            "a member is stopped while another is down",
            native(3),
            1,
            without(quorum_guards),
            Violation::QuorumLost,
        ),
        (
            "a terminating member counts as serving",
            native(3),
            1,
            without(drain_guards),
            Violation::QuorumLost,
        ),
        (
            "a member that serves is replaced",
            native(3),
            1,
            without(replace_guards),
            Violation::QuorumLost,
        ),
        (
            "weights are ignored",
            plain(&[3, 1, 1]),
            0,
            with_bug(Bug::IgnoresWeights),
            Violation::QuorumLost,
        ),
        (
            "voters without a pod are ignored",
            native(3),
            1,
            with_bug(Bug::CountsPods),
            Violation::QuorumLost,
        ),
        (
            "joiners are trusted",
            World::new(Owner::Menagerie, 1, 3),
            2,
            with_bug(Bug::TrustsJoiners),
            Violation::QuorumLost,
        ),
        (
            "stale polls are trusted",
            native(3),
            1,
            with_bug(Bug::TrustsStalePolls),
            Violation::QuorumLost,
        ),
        (
            "a fix stops another member",
            stackable(),
            1,
            Engine { omits_action: only_templates, ..without(quorum_guards) },
            Violation::QuorumLost,
        ),
        (
            "votes change one by one",
            native(3),
            0,
            with_bug(Bug::VotesOneByOne),
            Violation::EvenVoters,
        ),
        (
            "a restart loses the only copy",
            native(1).ephemeral(),
            0,
            without(data_guards),
            Violation::DataLost,
        ),
        (
            "all members restart before any syncs",
            plain(&[1, 1, 1]).ephemeral(),
            0,
            without(data_guards),
            Violation::DataLost,
        ),
        ("the ensemble isn't marked as formed", unmarked, 1, Engine::CORRECT, Violation::DataLost),
        (
            "deleted volumes count as retained",
            native(3),
            1,
            without(data_guards),
            Violation::DataNotRetained,
        ),
        (
            "volumes are deleted by an old plan",
            native(3),
            1,
            with_bug(Bug::TrustsStalePlans),
            Violation::VolumeDeleted,
        ),
        (
            "an unverified template spreads",
            native(5),
            0,
            without(serving_guards),
            Violation::UnverifiedRollout,
        ),
        (
            "all start with an unverified template",
            native(3),
            0,
            Engine { ignores_guard: template_guards, ..with_bug(Bug::KeepsTemplate) },
            Violation::UnverifiedRollout,
        ),
        (
            "votes are left behind",
            pravega(5),
            0,
            with_bug(Bug::LeavesVotes),
            Violation::Unrecoverable,
        ),
        (
            "a fixed template never rolls out",
            pravega(3),
            0,
            Engine { omits_action: no_replacement, ..with_bug(Bug::LeavesPods) },
            Violation::Unrecoverable,
        ),
        ("no repair", native(3), 0, omitting(no_repair), Violation::Unrecoverable),
        ("no replacement", native(3), 1, omitting(no_replacement), Violation::Unrecoverable),
    ];
    for (bug, world, fault_budget, engine, violation) in cases {
        assert_eq!(
            StateGraph::explore(world, fault_budget, engine)
                .violation()
                .map(|(violation, _)| violation),
            Some(violation),
            "{bug}"
        );
    }
}
