//! Plans the restart of one member. All other voters must serve, as at each step of a rolling
//! restart.

use menagerie_model::{
    Member, MyId,
    actions::{intent::Intent, restart::RestartFact},
    plan::{Guard, GuardFact, Plan, Step},
};

use super::{ELECTION_S, check_persistent_faults, preconditions, simulate_matching};
use crate::{assemble, context::PlanContext, simulation::QuorumSimulation};

pub fn plan(cx: &PlanContext<'_>, myid: MyId) -> Plan {
    let intent = Intent::RestartMember { myid };
    let mut sim = QuorumSimulation::new(cx);
    // A voter without a pod is reported as down. Any other member exists only through its pod.
    let Some(member) = cx
        .status
        .members
        .iter()
        .find(|member| member.myid == myid && (member.votes() || member.facts.is_some()))
    else {
        return assemble(
            cx,
            intent,
            vec![Guard::blocks(GuardFact::NoSuchMember { myid })],
            sim.finish(),
        );
    };
    let has_pod = member.facts.as_ref().is_some_and(|facts| !facts.terminating);
    let mut guards = preconditions(cx, has_pod.then_some(myid).as_slice());
    guards.extend(outage(cx, member));
    sim.push(Step::Recheck, 1);
    simulate_matching(&mut sim, cx, |member| member.myid == myid);
    sim.push(Step::Watch { seconds: cx.pace.watch_s }, cx.pace.watch_s);
    let mut simulated = sim.finish();
    let is_own = |guard: &Guard| {
        matches!(
            &guard.fact,
            GuardFact::FaultOutlivesRestart { members, .. } if members.contains(&myid)
        )
    };
    if let Some(fault) = check_persistent_faults(cx).into_iter().find(is_own) {
        guards.push(fault);
        simulated.after = cx.status.quorum_bar.clone();
        if let Some(watch) = simulated.steps.last_mut() {
            watch.during = cx.status.quorum_bar.clone();
        }
    }
    assemble(cx, intent, guards, simulated)
}

/// Warns if clients of other members notice the restart.
fn outage(cx: &PlanContext<'_>, member: &Member) -> Option<Guard> {
    let voters: Vec<MyId> = cx.voters().map(|voter| voter.myid).collect();
    let fact = if voters == [member.myid] {
        GuardFact::Restart(RestartFact::SingleMemberOutage)
    } else if member.votes() && cx.status.votes().is_critical(&voters, member.myid) {
        GuardFact::Restart(RestartFact::QuorumStops { pods: vec![member.pod.clone()] })
    } else if cx.leader() == Some(member.myid) {
        GuardFact::Restart(RestartFact::WritesPause { seconds: ELECTION_S })
    } else {
        return None;
    };
    Some(Guard::warns(fact))
}

#[cfg(test)]
mod tests {
    use menagerie_model::{
        ServerFault,
        ensemble::{finding::Finding, storage::StorageLocation},
        plan::PlanVerdict,
    };

    use super::*;
    use crate::example::{Example, ensemble, step_labels};

    #[test]
    fn follower_restarts_alone_without_warning() {
        let plan = plan(&ensemble(3).context(), 2);
        assert_eq!(step_labels(&plan), ["check", "restart 2", "watch"]);
        assert_eq!(plan.verdict, PlanVerdict::Allowed);
    }

    #[test]
    fn outage_is_announced() {
        let cases = [
            (1, 1, GuardFact::Restart(RestartFact::SingleMemberOutage)),
            (2, 2, GuardFact::Restart(RestartFact::QuorumStops { pods: vec!["orders-1".into()] })),
            (3, 1, GuardFact::Restart(RestartFact::WritesPause { seconds: ELECTION_S })),
        ];
        for (voters, myid, fact) in cases {
            assert!(
                plan(&ensemble(voters).context(), myid).guards.contains(&Guard::warns(fact)),
                "{voters} voters"
            );
        }
    }

    #[test]
    fn lost_voter_blocks_the_restart_of_every_other_member() {
        let losses: [fn(Example, MyId) -> Example; 4] =
            [Example::down, Example::not_serving, Example::terminating, Example::unreachable];
        for lose in losses {
            for lost in 1..=5 {
                let example = lose(ensemble(5), lost);
                for myid in (1..=5).filter(|myid| *myid != lost) {
                    assert_eq!(
                        plan(&example.context(), myid).verdict,
                        PlanVerdict::Blocked,
                        "{myid} without {lost}"
                    );
                }
            }
        }
    }

    #[test]
    fn faulty_member_restarts_without_promise_of_a_cure() {
        let fault = ServerFault::DiskFull { volumes: vec![] };
        let example =
            ensemble(3).not_serving(3).with_finding(Finding::Faulty { members: vec![3], fault });
        let plan = plan(&example.context(), 3);
        assert_eq!(plan.verdict, PlanVerdict::Warned);
        assert_eq!(plan.after, plan.now);
    }

    #[test]
    fn unknown_member_and_only_copy_are_refused() {
        assert_eq!(
            plan(&ensemble(3).context(), 0).blocker(),
            Some(&GuardFact::NoSuchMember { myid: 0 })
        );
        let in_pod = ensemble(1).with_storage(1, &StorageLocation::Pod);
        assert!(matches!(plan(&in_pod.context(), 1).blocker(), Some(GuardFact::DataAtRisk(_))));
    }
}
