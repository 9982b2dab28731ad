//! Makes members without a vote observers, and back, with `reconfig`.
//!
//! # Invariants
//!
//! - No voter loses its vote here.
//! - The StatefulSet records every observer of the configuration, also after an interruption, so
//!   that the next plan releases it.

use std::collections::BTreeSet;

use menagerie_model::{
    MemberState, MyId,
    actions::{intent::Intent, size::ScaleFact},
    ensemble::member::PeerType,
    operations::{Check, Condition},
    plan::{GuardFact, Step},
};
use menagerie_zookeeper::{config::EnsembleConfig, reconfig::ReconfigError};

use super::{
    conditions::{self, check},
    guard,
    halt::Halt,
    run::Run,
    scale,
    snapshot::{Snapshot, serving_srvr},
    votes,
};

pub(super) async fn set(run: &mut Run<'_>, wanted: &[MyId]) -> Result<(), Halt> {
    guard::recheck(run).await?;
    let recorded = run.await_snapshot().await?.observed.startup.observers.clone();
    let both: BTreeSet<MyId> = recorded.into_iter().chain(wanted.iter().copied()).collect();
    let credentials = votes::load_credentials(run).await?;
    loop {
        let error = match votes::connect(run, &credentials).await {
            Ok(session) if listed(&session.config) == wanted => break,
            Ok(session) if session.config.voters().iter().any(|voter| wanted.contains(voter)) => {
                return Err(Halt::conflict("/zookeeper/config".into()));
            }
            Ok(session) => {
                record(run, &Vec::from_iter(both.iter().copied())).await?;
                let config = &session.config;
                let leaving = Vec::from_iter(
                    listed(config)
                        .iter()
                        .filter(|myid| !wanted.contains(myid))
                        .map(ToString::to_string),
                );
                let result = match joining_lines(config, &run.name.name, wanted) {
                    Some(joining) => {
                        session.user.reconfig(&joining, &leaving, config.version).await
                    }
                    None => Err(ReconfigError::NoConfig),
                };
                match result {
                    Ok(_) => break,
                    Err(error) => error,
                }
            }
            Err(error) => error,
        };
        votes::wait_to_retry(run, error).await?;
    }
    record(run, wanted).await?;
    // A member that was down before the change doesn't hold it up.
    let started: Vec<MyId> = wanted.iter().copied().filter(|myid| has_joined(run, *myid)).collect();
    run.wait_until(0, |snapshot| {
        vec![roles_taken(snapshot, wanted, &started), conditions::synced(snapshot)]
    })
    .await
}

/// Returns whether an earlier step has started the member or taken its vote while it served.
fn has_joined(run: &Run<'_>, member: MyId) -> bool {
    let was_down = run.plan.guards.iter().any(|guard| {
        matches!(
            guard.fact,
            GuardFact::Scale(ScaleFact::VoterFixedByScaling { myid, .. }) if myid == member
        )
    });
    run.progress.steps[..run.step_index].iter().any(|record| match &record.step {
        Step::StartMember { myid, .. } => *myid == member,
        step => !was_down && step.vote_change().is_some_and(|(_, myids)| myids.contains(&member)),
    })
}

/// Checks that the members in `started` serve as observers, and that no serving member has a role
/// that it shouldn't.
fn roles_taken(snapshot: &Snapshot, wanted: &[MyId], started: &[MyId]) -> Check {
    let mut serving =
        snapshot.status.members.iter().filter(|member| serving_srvr(member).is_some());
    let observing: Vec<MyId> = serving
        .clone()
        .filter(|member| member.state == MemberState::Observer)
        .map(|member| member.myid)
        .collect();
    let is_met = snapshot.observed.startup.observers == wanted
        && serving.all(|member| observing.contains(&member.myid) == wanted.contains(&member.myid))
        && started.iter().all(|myid| observing.contains(myid));
    let ids: Vec<String> = observing.iter().map(ToString::to_string).collect();
    let list = if ids.is_empty() { "none".into() } else { ids.join(", ") };
    check(Condition::RespondsToSrvr, is_met, format!("observers: {list}"), snapshot.at)
}

async fn record(run: &mut Run<'_>, observers: &[MyId]) -> Result<(), Halt> {
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    let set = scale::stateful_set(run);
    let uid = run.plan.uid.clone();
    let target = match run.plan.intent {
        Intent::ScaleWithObservers { observers, .. } => observers,
        _ => 0,
    };
    run.with_retry(|| cluster.record_observers(&namespace, &set, &uid, observers, target)).await
}

fn listed(config: &EnsembleConfig) -> Vec<MyId> {
    config.hosts(PeerType::Observer).into_iter().map(|(myid, _)| myid).collect()
}

fn joining_lines(config: &EnsembleConfig, ensemble: &str, wanted: &[MyId]) -> Option<Vec<String>> {
    let listed = listed(config);
    let mut lines = Vec::new();
    for &myid in wanted.iter().filter(|myid| !listed.contains(myid)) {
        let line = votes::server_line(config, ensemble, myid)?;
        lines.push(line.replacen(":participant", ":observer", 1));
    }
    Some(lines)
}
