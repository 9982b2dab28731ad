//! Explores replacements while members diverge, stop, and pass their data on, and while comparisons
//! are late or incomplete.
//!
//! The real record of differences and the real plan decide. Any serving member may lead, so any may
//! be the source of a full sync.

use std::collections::{BTreeSet, HashSet};

use menagerie_model::{
    MyId,
    actions::replace::AgreementFact,
    ensemble::agreement::{Comparison, Difference, is_majority},
    plan::{GuardFact, GuardOutcome, Step},
};

use crate::{
    example::{Example, ensemble},
    replace::{self, MemberResources, VolumeFate},
};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Server {
    myid: MyId,
    is_up: bool,
    /// Whether it has the diverged copy of the data, which Menagerie can't see.
    has_diverged: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct World {
    servers: Vec<Server>,
    /// How often a server may still stop.
    stop_budget: u8,
    may_diverge: bool,
    difference: Difference,
    agreeing: Vec<MyId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Violation {
    /// After a difference was seen, a member was replaced although those that stay differ or are no
    /// majority.
    StayersDisagree,
    /// Data that was seen to differ was deleted without a copy.
    DataDiscarded,
    /// The members that stay differ, and the plan doesn't even say that their agreement is unknown.
    FalseAgreement,
    /// A single diverged member was found while all serve, and can't be replaced.
    NoWayBack,
}

/// The product under test. Disabling parts of it reproduces known bugs.
#[derive(Clone, Copy)]
struct Product {
    ignores_guard: fn(&GuardFact) -> bool,
    /// Whether every serving member that isn't named counts as agreeing.
    trusts_silence: bool,
}

const CORRECT: Product = Product { ignores_guard: |_| false, trusts_silence: false };

impl World {
    fn new(voters: MyId, stop_budget: u8) -> Self {
        let servers =
            (1..=voters).map(|myid| Server { myid, is_up: true, has_diverged: false }).collect();
        Self {
            servers,
            stop_budget,
            may_diverge: true,
            difference: Difference::default(),
            agreeing: Vec::new(),
        }
    }

    fn ids(&self, filter: impl Fn(&Server) -> bool) -> Vec<MyId> {
        self.servers.iter().filter(|server| filter(server)).map(|server| server.myid).collect()
    }

    fn voters(&self) -> Vec<MyId> {
        self.ids(|_| true)
    }

    fn are_equal(&self, members: &[MyId]) -> bool {
        let diverged = self.ids(|server| server.has_diverged && members.contains(&server.myid));
        diverged.is_empty() || diverged.len() == members.len()
    }

    /// Replaces a server. Whatever was proven about it no longer holds.
    fn with(&self, server: Server) -> Self {
        let mut next = self.clone();
        next.servers[usize::from(server.myid) - 1] = server;
        next.agreeing.retain(|myid| *myid != server.myid);
        next
    }

    fn compare(&self, is_complete: bool) -> Self {
        let mut groups = [false, true]
            .map(|copy| self.ids(|server| server.is_up && server.has_diverged == copy))
            .to_vec();
        groups.retain(|group| !group.is_empty());
        let mut next = self.clone();
        if is_complete {
            next.agreeing = groups
                .iter()
                .find(|group| is_majority(group, &self.voters()))
                .cloned()
                .unwrap_or_default();
        }
        next.difference.update(&Comparison { groups, is_complete }, &self.voters());
        next
    }

    /// Returns the worlds in which this server has come back with the data of a serving one.
    fn synced_in_full(&self, myid: MyId) -> impl Iterator<Item = Self> {
        let sources = self.servers.iter().filter(move |source| source.is_up && source.myid != myid);
        sources.map(move |source| self.with(Server { myid, ..*source }))
    }

    fn events(&self) -> Vec<Self> {
        let mut next = vec![self.compare(true), self.compare(false)];
        // A restart of Menagerie keeps the difference, and loses the proof.
        next.push(Self { agreeing: Vec::new(), ..self.clone() });
        for server in self.servers.iter().copied() {
            if !server.is_up {
                next.push(self.with(Server { is_up: true, ..server }));
                next.extend(self.synced_in_full(server.myid));
                if self.may_diverge {
                    let diverged = self.with(Server { is_up: true, has_diverged: true, ..server });
                    next.push(Self { may_diverge: false, ..diverged });
                }
            } else if self.stop_budget > 0
                && is_majority(
                    &self.ids(|other| other.is_up && other.myid != server.myid),
                    &self.voters(),
                )
            {
                next.push(Self {
                    stop_budget: self.stop_budget - 1,
                    ..self.with(Server { is_up: false, ..server })
                });
            }
        }
        next
    }

    fn observe(&self, product: Product) -> Example {
        let example = self
            .ids(|server| !server.is_up)
            .into_iter()
            .fold(ensemble(self.servers.len() as MyId), Example::down);
        let example = self
            .difference
            .findings(&self.voters())
            .into_iter()
            .fold(example, Example::with_finding);
        let silent = self.ids(|server| {
            server.is_up && self.difference.members().all(|myid| myid != server.myid)
        });
        let agreeing = if product.trusts_silence { &silent } else { &self.agreeing };
        example.led_by(self.ids(|server| server.is_up)[0]).agreeing(agreeing)
    }

    /// Returns what replacing this member violates, or `None` if that is blocked.
    fn replace(
        &self,
        example: &Example,
        myid: MyId,
        are_volumes_retained: bool,
        product: Product,
    ) -> Option<Vec<Violation>> {
        let volume_fate =
            if are_volumes_retained { VolumeFate::Retained } else { VolumeFate::Deleted };
        let resources = MemberResources {
            claim_uid: Some("claim".into()),
            volume_fate,
            can_export: true,
            ..MemberResources::default()
        };
        let plan = replace::plan(&example.context(), myid, &resources);
        if plan.guards.iter().any(|guard| {
            guard.outcome == GuardOutcome::Blocks && !(product.ignores_guard)(&guard.fact)
        }) {
            return None;
        }
        let stayers = self.ids(|server| server.is_up && server.myid != myid);
        let is_saved =
            plan.steps.iter().any(|planned| matches!(planned.step, Step::SaveMemberData { .. }));
        let claims_agreement = plan
            .guards
            .iter()
            .all(|guard| guard.fact != GuardFact::Agreement(AgreementFact::Unknown));
        let do_stayers_agree = self.are_equal(&stayers) && is_majority(&stayers, &self.voters());
        let differs = self.difference.members().any(|other| other == myid);
        let mut violations = Vec::new();
        if !self.difference.is_empty() && !do_stayers_agree {
            violations.push(Violation::StayersDisagree);
        }
        if differs && !is_saved && !are_volumes_retained {
            violations.push(Violation::DataDiscarded);
        }
        if claims_agreement && !do_stayers_agree {
            violations.push(Violation::FalseAgreement);
        }
        Some(violations)
    }

    /// Returns the only diverged member, if all serve, it is named, and the others are proven to
    /// agree.
    fn curable_member(&self) -> Option<MyId> {
        let [myid] = self.ids(|server| server.has_diverged)[..] else { return None };
        let is_named_alone = self.difference.members().eq([myid]);
        let all_serve = self.servers.iter().all(|server| server.is_up);
        let others_agree = self.agreeing.len() + 1 == self.servers.len();
        (is_named_alone && all_serve && others_agree).then_some(myid)
    }
}

/// Returns the violations in all reachable worlds, and the number of worlds in which a diverged
/// member can be cured.
fn explore(start: World, product: Product) -> (BTreeSet<Violation>, usize) {
    let mut violations = BTreeSet::new();
    let mut curable = 0;
    let mut seen = HashSet::from([start.clone()]);
    let mut pending = vec![start];
    while let Some(world) = pending.pop() {
        let mut next = world.events();
        let example = world.observe(product);
        curable += usize::from(world.curable_member().is_some());
        for myid in world.voters() {
            for are_volumes_retained in [false, true] {
                match world.replace(&example, myid, are_volumes_retained, product) {
                    Some(found) => {
                        violations.extend(found);
                        next.extend(world.synced_in_full(myid));
                    }
                    None if world.curable_member() == Some(myid) => {
                        violations.insert(Violation::NoWayBack);
                    }
                    None => {}
                }
            }
        }
        pending.extend(next.into_iter().filter(|world| seen.insert(world.clone())));
    }
    (violations, curable)
}

#[test]
fn replacements_are_safe_while_members_diverge() {
    for (voters, stop_budget) in [(3, 4), (5, 2)] {
        let (violations, curable) = explore(World::new(voters, stop_budget), CORRECT);
        assert_eq!(violations, BTreeSet::new(), "{voters} voters");
        assert!(
            curable >= usize::from(voters),
            "{voters} voters: only {curable} worlds with a curable member"
        );
    }
}

#[test]
fn checker_detects_each_bug_with_diverged_members() {
    let without = |ignores_guard| Product { ignores_guard, ..CORRECT };
    let cases = [
        (Product { trusts_silence: true, ..CORRECT }, Violation::FalseAgreement),
        (without(|fact| matches!(fact, GuardFact::DataDiffers { .. })), Violation::StayersDisagree),
        (
            without(|fact| matches!(fact, GuardFact::Agreement(AgreementFact::Disputed { .. }))),
            Violation::StayersDisagree,
        ),
        (
            without(|fact| matches!(fact, GuardFact::Agreement(AgreementFact::Unproven))),
            Violation::StayersDisagree,
        ),
        (
            without(|fact| matches!(fact, GuardFact::Agreement(AgreementFact::DataUnkept { .. }))),
            Violation::DataDiscarded,
        ),
    ];
    for (index, (product, expected)) in cases.into_iter().enumerate() {
        let (violations, _) = explore(World::new(3, 3), product);
        assert!(violations.contains(&expected), "case {index}");
    }
}
