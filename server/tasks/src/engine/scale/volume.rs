//! Deletes the volume of a removed member. This is the one irreversible step, so everything is checked again first.

use menagerie_model::{
    MyId,
    operation::{Condition, StepRecord, Trouble},
    plan::{GuardFact, Intent, Step, ordinal_of},
};

use super::{
    super::{
        conditions::{self, check},
        delete,
        halt::Halt,
        look::serving,
        run::Run,
        votes,
    },
    pass, read_replicas,
};

/// Returns the znode count recorded when the claim's pod was stopped.
fn held(steps: &[StepRecord], claim: &str) -> Option<u64> {
    let is_its = |record: &&StepRecord| matches!(&record.step, Step::StopMember { pod, .. } if claim.ends_with(&format!("-{pod}")));
    steps.iter().find(is_its).and_then(|record| record.held).map(|held| held.znodes)
}

/// Deletes a claim that belongs to no desired member and no voter, and waits until it is gone.
pub(in crate::engine) async fn delete_volume(run: &mut Run<'_>, claim: &str) -> Result<(), Halt> {
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    refuse_wanted(run, claim).await?;
    let mut spare = false;
    loop {
        let uid = match cluster.claim_uid(&namespace, claim).await {
            Ok(uid) => uid,
            Err(error) => {
                run.later(error).await?;
                continue;
            }
        };
        let now = run.services.clock.now();
        run.keep(vec![check(Condition::VolumeGone, uid.is_none(), claim, now)]).await?;
        let Some(uid) = uid else { return Ok(()) };
        if !spare {
            refuse_last(run, claim).await?;
            spare = true;
            continue;
        }
        if let Err(error) = cluster.delete_claim(&namespace, claim, &uid).await {
            run.later(error).await?;
        }
        run.in_time(Condition::VolumeGone)?;
        run.pause().await?;
    }
}

/// Checks that the volume's data is still redundant, since the plan may be old. All voters must be serving, the leader must have as much
/// data, and the volume's member must not be a voter.
async fn refuse_last(run: &mut Run<'_>, claim: &str) -> Result<(), Halt> {
    if !matches!(run.plan.intent, Intent::Scale { .. }) {
        return Ok(());
    }
    pass(run).await?;
    let myid = ordinal_of(claim).and_then(|ordinal| MyId::try_from(ordinal + 1).ok());
    let guarded = |fact| Err(Halt::Guarded(Trouble::GuardFailed { fact }));
    let leader = run.look().await?.and_then(|look| look.leader().and_then(serving).map(|srvr| srvr.znodes));
    let Some(leader) = leader else { return guarded(GuardFact::OneLeader { leader: None }) };
    if held(&run.progress.steps, claim).is_some_and(|held| conditions::is_less(leader, held)) {
        return guarded(GuardFact::DataDiffers { myid: myid.unwrap_or_default() });
    }
    let votes = votes::committed(run).await?;
    match myid {
        Some(myid) if !votes.contains(&myid) => Ok(()),
        _ => Err(Halt::Failed(Trouble::Conflict { object: format!("PersistentVolumeClaim {claim}") })),
    }
}

/// Fails if the claim's ordinal is in use again, because the ensemble has been scaled or recreated externally. The claim then holds a
/// member's data.
async fn refuse_wanted(run: &mut Run<'_>, claim: &str) -> Result<(), Halt> {
    if matches!(run.plan.intent, Intent::Delete { .. }) {
        return delete::refuse_another(run, claim).await;
    }
    let wanted = read_replicas(run).await?.replicas;
    match ordinal_of(claim) {
        Some(ordinal) if ordinal >= wanted => Ok(()),
        _ => Err(Halt::Failed(Trouble::Conflict { object: format!("PersistentVolumeClaim {claim}") })),
    }
}

#[cfg(test)]
mod tests {
    use menagerie_model::{
        Zxid,
        operation::{Held, StepState},
    };

    use super::*;

    #[test]
    fn znode_count_at_stop_is_found_by_claim() {
        let record = |myid: MyId, held| StepRecord {
            step: Step::StopMember { myid, pod: format!("zk-{}", myid - 1) },
            state: StepState::Done,
            started_at: None,
            ended_at: None,
            checks: Vec::new(),
            held,
            made: None,
        };
        let steps = [record(5, Some(Held { zxid: Zxid(7), znodes: 1234 })), record(4, None)];
        assert_eq!(["data-zk-4", "data-zk-3", "data-zk-2"].map(|claim| held(&steps, claim)), [Some(1234), None, None]);
    }
}
