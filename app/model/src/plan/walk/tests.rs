use super::{
    super::{GuardFact, Untried},
    deed::Deed,
    harm::{Harm, keeps_all},
    panel::{Fault, Panel},
    paths::Paths,
    seen::seen,
    server::Template,
    world::{Maker, World},
};
use crate::ensemble::finding::DownCause;

/// A name, the initial world, the fault budget, and the minimum number of states that must be reached.
type Ground = (&'static str, World, u8, usize);

fn own(voters: usize) -> World {
    World::of(Maker::Panel, voters, voters)
}

fn pravega(voters: usize) -> World {
    World::of(Maker::Pravega, voters, 5)
}

fn stackable() -> World {
    World::of(Maker::Stackable, 3, 3)
}

fn others(weights: &'static [u64]) -> World {
    World { weights, ..World::of(Maker::Others, weights.len(), weights.len()) }
}

fn are_harmless(grounds: impl IntoIterator<Item = Ground>, panel: Panel) {
    for (ground, world, luck, states) in grounds {
        let paths = Paths::from(world, luck, panel);
        if let Some((harm, story)) = paths.harm() {
            panic!("{ground}: {harm:?}\n{story}");
        }
        assert!(paths.len() >= states, "{ground}: only {} states", paths.len());
    }
}

#[test]
fn plans_are_safe_for_own_stateful_sets() {
    let grounds = [
        ("one", own(1), 1, 100),
        ("one with its data in the pod", own(1).in_pods(), 0, 1),
        ("three", own(3), 1, 10_000),
        ("three with their data in the pods", own(3).in_pods(), 1, 1_000),
    ];
    are_harmless(grounds, Panel::WHOLE);
}

#[test]
fn plans_are_safe_for_operator_managed_pods() {
    let grounds = [
        ("three, pravega", World::of(Maker::Pravega, 3, 3), 1, 1_000),
        ("three, Stackable", stackable(), 1, 1_000),
        ("three, plain", others(&[1, 1, 1]), 1, 1_000),
        ("three, plain, ephemeral", others(&[1, 1, 1]).in_pods(), 1, 100),
        ("three, one decisive weight", others(&[3, 1, 1]), 1, 1_000),
        ("three, one zero weight", others(&[1, 1, 0]), 1, 500),
    ];
    are_harmless(grounds, Panel::WHOLE);
    // Five members have many states, so two actions are left out: a restart by the owner is just another template change, and three members
    // cover stopping.
    let grounds = [
        ("five, pravega", pravega(5), 1, 10_000),
        ("five, pravega, ephemeral", pravega(5).in_pods(), 1, 1_000),
        ("five, Stackable", World::of(Maker::Stackable, 5, 5), 1, 5_000),
        ("five, one higher weight", others(&[2, 1, 1, 1, 1]), 1, 1_000),
    ];
    are_harmless(grounds, Panel { lacks: |deed| matches!(deed, Deed::RestartByOwner | Deed::Stop), ..Panel::WHOLE });
}

#[test]
fn recovery_never_requires_resizing() {
    let same_size = Panel { lacks: |deed| matches!(deed, Deed::Scale(to) if to != 3), ..Panel::WHOLE };
    are_harmless([("three", own(3), 1, 1_000), ("three with their data in the pods", own(3).in_pods(), 1, 100)], same_size);
}

#[test]
fn five_voters_are_safe_on_random_walks() {
    for seed in 0..40 {
        let paths = Paths::by_chance(own(5), 3, Panel::WHOLE, seed, 80);
        assert_eq!(paths.done(), None, "seed {seed}");
    }
}

#[test]
#[ignore = "searches millions of states: `make test-all PARTS=exhaustive`"]
fn five_voters_are_safe_in_every_state() {
    are_harmless([("five", own(5), 1, 1_000_000)], Panel::WHOLE);
}

#[test]
fn delete_retaining_volumes_never_loses_data() {
    let paths = Paths::from(own(3), 1, Panel { lacks: |deed| !matches!(deed, Deed::Restart | Deed::Scale(_)), ..Panel::WHOLE });
    let mut left = paths.worlds().filter(|world| !keeps_all(world)).peekable();
    assert!(left.peek().is_some());
    assert!(left.all(|world| seen(world).delete(false).obstacle().is_some()));
}

#[test]
fn checker_detects_each_known_bug() {
    use GuardFact as F;
    let without = |without| Panel { without, ..Panel::WHOLE };
    let lacks = |lacks| Panel { lacks, ..Panel::WHOLE };
    let with = |fault| Panel { fault: Some(fault), ..Panel::WHOLE };
    let counts = |fact: &F| matches!(fact, F::VoterDown { .. } | F::AllVotersServe { .. } | F::QuorumStops { .. });
    let next = |fact: &F| matches!(fact, F::VoterDown { .. } | F::AllVotersServe { .. });
    let ending = |fact: &F| {
        let is_ending = matches!(fact, F::VoterDown { cause: Some(DownCause::Terminating), .. });
        is_ending || matches!(fact, F::AllVotersServe { .. } | F::QuorumStops { .. })
    };
    let replaced = |fact: &F| matches!(fact, F::OthersServe { .. } | F::MemberServes { .. } | F::QuorumStops { .. });
    let copies = |fact: &F| matches!(fact, F::Copies(_));
    let untried = |fact: &F| matches!(fact, F::NeverServed { what: Untried::Template });
    let only_templates = |deed| !matches!(deed, Deed::Template(_));
    let no_repair = |deed| matches!(deed, Deed::Repair | Deed::Scale(_) | Deed::Template(Template::New));
    let no_replacement = |deed| matches!(deed, Deed::Replace(_) | Deed::Scale(_));
    let unmarked = World { founds: true, ..own(3) };
    let faults = [
        ("a member is stopped while another is down", own(3), 1, without(counts), Harm::Quorum),
        ("a terminating member counts as serving", own(3), 1, without(ending), Harm::Quorum),
        ("a member that serves is replaced", own(3), 1, without(replaced), Harm::Quorum),
        ("weights are ignored", others(&[3, 1, 1]), 0, with(Fault::CountsHeads), Harm::Quorum),
        ("voters without a pod are ignored", own(3), 1, with(Fault::CountsPods), Harm::Quorum),
        ("joiners are trusted", World::of(Maker::Panel, 1, 3), 2, with(Fault::TrustsJoiners), Harm::Quorum),
        ("stale polls are trusted", own(3), 1, with(Fault::TrustsOldAnswers), Harm::Quorum),
        ("a fix stops another member", stackable(), 1, Panel { lacks: only_templates, ..without(counts) }, Harm::Quorum),
        ("votes change one by one", own(3), 0, with(Fault::VotesOneByOne), Harm::EvenVoters),
        ("a restart loses the only copy", own(1).in_pods(), 0, without(copies), Harm::Data),
        ("all members restart before any syncs", others(&[1, 1, 1]).in_pods(), 0, without(copies), Harm::Data),
        ("the ensemble isn't marked as formed", unmarked, 1, Panel::WHOLE, Harm::Data),
        ("deleted volumes count as retained", own(3), 1, without(copies), Harm::NotKept),
        ("volumes are deleted by an old plan", own(3), 1, with(Fault::TrustsOldPlans), Harm::Volume),
        ("an unverified template spreads", own(5), 0, without(next), Harm::Unproven),
        ("all start with an unverified template", own(3), 0, Panel { without: untried, ..with(Fault::KeepsTemplate) }, Harm::Unproven),
        ("votes are left behind", pravega(5), 0, with(Fault::LeavesVotes), Harm::NoWayOut),
        ("a fixed template never rolls out", pravega(3), 0, Panel { lacks: no_replacement, ..with(Fault::LeavesPods) }, Harm::NoWayOut),
        ("no repair", own(3), 0, lacks(no_repair), Harm::NoWayOut),
        ("no replacement", own(3), 1, lacks(no_replacement), Harm::NoWayOut),
    ];
    for (fault, world, luck, panel, harm) in faults {
        assert_eq!(Paths::from(world, luck, panel).harm().map(|(harm, _)| harm), Some(harm), "{fault}");
    }
}
