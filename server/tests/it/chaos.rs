//! Large changes to znodes under faults, as a part of `make chaos`. Kazoo judges that each ends
//! with the planned tree or stops early, and that its undo leads back to the earlier tree.
//!
//! `SEED` repeats the same changes and faults, and `ROUNDS` is the number of changes.

mod moves;
mod rig;
mod tree;

use std::{collections::BTreeMap, time::Duration};

use rand::{RngExt as _, SeedableRng as _, rngs::StdRng};
use rig::{ENSEMBLE, Fault, Interruption, NAME, Outcome, Request, Rig};
use serde_json::json;
use tree::{COPY, ROOT, SOURCE, Tree};

use crate::support::users::status_and_json;

/// Their number has no factor in common with that of [`FAULTS`], so that all pairs occur.
const CHANGES: [Change; 7] = [
    Change::Delete,
    Change::Copy,
    Change::Restore,
    Change::Move,
    Change::Import,
    Change::Clear,
    Change::Acl,
];
const FAULTS: [Fault; 6] = [
    Fault::KillMenagerie,
    Fault::Abort,
    Fault::KillLeader,
    Fault::CrashPostgres,
    Fault::Pause,
    Fault::KillFollower,
];
const NEW_ACL: [&str; 2] = ["ip:10.0.0.2:r", "world:anyone:cdrwa"];

#[derive(Clone, Copy, Debug)]
enum Change {
    Delete,
    Clear,
    Copy,
    Move,
    Acl,
    Import,
    Restore,
}

#[derive(Default)]
struct Tally {
    injected: usize,
    /// Those after which the write step was still unfinished.
    landed: usize,
}

struct Chaos {
    rig: Rig,
    /// The tree between two rounds.
    tree: Tree,
    backup_at: String,
    backed_up: Tree,
    tallies: BTreeMap<Fault, Tally>,
    outcomes: BTreeMap<String, usize>,
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "takes minutes: `end2end/tiers/fast.sh chaos`"]
async fn interrupted_changes_end_as_planned_or_are_undone() {
    let seed = read_number("SEED").unwrap_or_else(|| rand::random::<u32>().into());
    let rounds = read_number("ROUNDS").map_or(CHANGES.len() * FAULTS.len(), |n| n as usize);
    println!("To repeat this run: SEED={seed} ROUNDS={rounds} end2end/tiers/fast.sh chaos");
    let mut rng = StdRng::seed_from_u64(seed);
    let offset = rng.random_range(0..FAULTS.len());
    let mut chaos = Chaos::start().await;
    for round in 0..rounds {
        let change = CHANGES[round % CHANGES.len()];
        let first = draw(&mut rng, FAULTS[(offset + round) % FAULTS.len()]);
        let second = draw(&mut rng, FAULTS[(offset + round + 3) % FAULTS.len()]);
        println!("round {round}: {change:?}");
        chaos.play(change, first, second).await;
    }

    println!("operations by outcome: {:?}", chaos.outcomes);
    for (fault, Tally { injected, landed }) in &chaos.tallies {
        println!("{fault:?}: {landed} of {injected} landed during a write step");
    }
    let has_landed = |tally: &Tally| tally.landed > 0;
    assert!(
        !chaos.tallies.is_empty() && chaos.tallies.values().all(has_landed),
        "a kind of fault never landed during a write step, so the run proves nothing about it"
    );
}

#[expect(clippy::disallowed_methods, reason = "`make chaos` passes it on in the environment")]
fn read_number(name: &str) -> Option<u64> {
    let text = std::env::var(name).unwrap_or_default();
    (!text.is_empty()).then(|| text.parse().unwrap())
}

fn draw(rng: &mut StdRng, fault: Fault) -> Interruption {
    Interruption {
        fault,
        delay: Duration::from_millis(rng.random_range(0..600)),
        // Some outlast the lease.
        outage: Duration::from_millis(rng.random_range(0..6_000)),
        aborts_afterwards: rng.random_bool(0.25),
    }
}

impl Chaos {
    async fn start() -> Self {
        let rig = Rig::start(None).await;
        tree::fill(&rig.connect_string()).await;
        let tree = Tree::read(&rig.connect_string()).await;
        let backup_at = rig.back_up().await;
        Self {
            rig,
            backed_up: tree.clone(),
            tree,
            backup_at,
            tallies: BTreeMap::new(),
            outcomes: BTreeMap::new(),
        }
    }

    /// Interrupts a change, and then its undo.
    async fn play(&mut self, change: Change, first: Interruption, second: Interruption) {
        let Some((request, planned)) = self.plan(change).await else {
            return self.restore(first).await;
        };
        let earlier = self.tree.clone();
        let last_change = self.rig.last_change(ROOT).await;
        let has_succeeded = self.run(&request, Some(first)).await;
        self.tree = Tree::read(&self.rig.connect_string()).await;
        if has_succeeded {
            assert_eq!(self.tree.find_difference(&planned, &earlier), None, "after the change");
        } else if self.tree.find_difference(&earlier, &earlier).is_none() {
            return;
        }

        let number = self.rig.last_change(ROOT).await;
        assert_ne!(number, last_change, "the change isn't listed");
        self.complete(&Request::change("undo", json!({ "number": number })), second).await;
        assert_eq!(self.tree.find_difference(&earlier, &earlier), None, "after the undo");
    }

    /// Returns the request, and the tree that it must lead to. Returns `None` for a restore, which
    /// has no undo.
    async fn plan(&self, change: Change) -> Option<(Request, Tree)> {
        let mut planned = self.tree.clone();
        let below = planned.count(SOURCE);
        let (action, mut body) = match change {
            Change::Delete => {
                planned.remove(SOURCE);
                ("delete", json!({ "path": SOURCE, "below": below }))
            }
            Change::Clear => {
                planned.remove_descendants(SOURCE);
                ("clear", json!({ "path": SOURCE, "confirm": SOURCE.rsplit('/').next() }))
            }
            Change::Copy => {
                planned.copy(SOURCE, COPY);
                ("copy", json!({ "path": SOURCE, "to": COPY }))
            }
            Change::Move => {
                planned.copy(SOURCE, COPY);
                planned.remove(SOURCE);
                ("move", json!({ "path": SOURCE, "to": COPY }))
            }
            Change::Acl => {
                planned.set_acl(SOURCE, &NEW_ACL);
                let version = planned.acl_version(SOURCE);
                let body =
                    json!({ "path": SOURCE, "version": version, "acl": NEW_ACL, "below": below });
                ("acl", body)
            }
            Change::Import => {
                planned.copy(SOURCE, COPY);
                planned.overwrite_some(SOURCE);
                let url = format!("{ENSEMBLE}/znode/uploads");
                let sent = self.rig.editor.request("POST", &url).body(planned.to_file()).send();
                let (status, upload) = status_and_json(sent.await.unwrap()).await;
                assert_eq!(status, 201, "{upload}");
                ("import", json!({ "upload": upload["id"], "replace": true }))
            }
            Change::Restore => return None,
        };
        body["reason"] = json!("chaos");
        Some((Request::change(action, body), planned))
    }

    async fn restore(&mut self, interruption: Interruption) {
        tree::wipe(&self.rig.connect_string()).await;
        let body = json!({ "at": self.backup_at, "into": NAME, "reason": "chaos" });
        self.complete(&Request::restore(body), interruption).await;
        let difference = self.tree.find_difference(&self.backed_up, &Tree::default());
        assert_eq!(difference, None, "after the restore");
    }

    /// Runs an undo or a restore, repeats it if it has stopped early, and reads the tree.
    async fn complete(&mut self, request: &Request, interruption: Interruption) {
        if !self.run(request, Some(interruption)).await {
            assert!(self.run(request, None).await, "it has failed without a fault");
        }
        self.tree = Tree::read(&self.rig.connect_string()).await;
    }

    /// Returns whether the request has succeeded.
    async fn run(&mut self, request: &Request, interruption: Option<Interruption>) -> bool {
        let Outcome { state, why, has_landed } = self.rig.run(request, interruption).await;
        println!("  {}: {state} {why}", request.action);
        if let Some(interruption) = interruption {
            println!("    {interruption:?}, landed: {has_landed}");
            let tally = self.tallies.entry(interruption.fault).or_default();
            tally.injected += 1;
            tally.landed += usize::from(has_landed);
        }
        let has_succeeded = state == "succeeded";
        *self.outcomes.entry(state).or_default() += 1;
        has_succeeded
    }
}
