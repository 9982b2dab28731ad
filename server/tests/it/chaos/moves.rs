//! A move with counters, whose copies meet each fault once. Kazoo judges that the target gets the
//! source's tree.

use std::time::Duration;

use super::{
    rig::{Fault, Interruption, Outcome, Rig, Target},
    tree::{self, Tree},
};

const FAULTS: [Fault; 6] = [
    Fault::KillMenagerie,
    Fault::CrashPostgres,
    Fault::KillLeader,
    Fault::KillTarget,
    Fault::Pause,
    Fault::Abort,
];
/// These 3,000 znodes take more than one batch of a copy.
const BRANCHES: usize = 15;
/// The first repetition may still get a session that the fault has broken.
const MAX_REPETITIONS: usize = 2;

#[tokio::test(flavor = "multi_thread")]
#[ignore = "takes minutes: `end2end/tiers/fast.sh chaos`"]
async fn interrupted_copies_end_with_the_tree_of_the_source() {
    let mut rig = Rig::start(Some(Target::start().await)).await;
    let (source, target) = (rig.connect_string(), rig.target().connect_string());
    tree::replace(&source, "rehearsed", 1).await;
    rig.begin_move().await;

    let mut missed = Vec::new();
    for fault in FAULTS {
        tree::replace(&source, &format!("{fault:?}"), BRANCHES).await;
        if !copy(&mut rig, fault).await {
            missed.push(fault);
        }
        let (expected, copied) = tokio::join!(Tree::read(&source), Tree::read(&target));
        assert!(expected.count(tree::ROOT) > 200 * BRANCHES, "the source has lost znodes");
        assert_eq!(copied.find_difference(&expected, &Tree::default()), None, "after {fault:?}");
    }
    let (status, finished) = rig.finish_move().await;
    assert_eq!(status, 200, "{finished}");
    assert!(missed.is_empty(), "{missed:?} didn't land, so the run proves nothing about them");
}

/// Interrupts a copy, and repeats it if it stops early. Returns whether the fault has landed.
async fn copy(rig: &mut Rig, fault: Fault) -> bool {
    let interruption = Interruption {
        fault,
        delay: Duration::ZERO,
        // It outlasts the lease.
        outage: Duration::from_secs(5),
        aborts_afterwards: false,
    };
    let Outcome { mut state, mut why, has_landed } = rig.copy_move(Some(interruption)).await;
    println!("{fault:?}, landed: {has_landed}, copy: {state} {why}");
    for _ in 0..MAX_REPETITIONS {
        if state == "succeeded" {
            break;
        }
        let repeated = rig.copy_move(None).await;
        (state, why) = (repeated.state, repeated.why);
        println!("  repeated: {state} {why}");
    }
    assert_eq!(state, "succeeded", "it has failed without a fault: {why}");
    has_landed
}
