//! Deletes the volume of a removed member. This is the one irreversible step, so everything is
//! checked again first.

use menagerie_model::{
    actions::intent::Intent,
    ensemble::storage::claim_ordinal,
    operations::{Condition, FailureReason, StepRecord},
    plan::{GuardFact, Step},
};

use super::{
    super::{
        conditions::{self, check},
        delete, guard,
        halt::Halt,
        run::Run,
        snapshot::serving_srvr,
        votes,
    },
    read_replicas,
};

/// Returns the znode count recorded when the claim's pod was stopped.
fn znodes_at_stop(steps: &[StepRecord], claim: &str) -> Option<u64> {
    let record = steps.iter().find(|record| match &record.step {
        Step::StopMember { pod, .. } => claim.ends_with(&format!("-{pod}")),
        _ => false,
    })?;
    Some(record.watermark?.znodes)
}

fn claim_conflict(claim: &str) -> Halt {
    Halt::conflict(format!("PersistentVolumeClaim {claim}"))
}

/// Deletes a claim that belongs to no desired member and no voter, and waits until it is gone.
pub(crate) async fn delete_volume(run: &mut Run<'_>, claim: &str) -> Result<(), Halt> {
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    ensure_unused(run, claim).await?;
    let mut is_redundant = false;
    loop {
        let uid = match cluster.claim_uid(&namespace, claim).await {
            Ok(uid) => uid,
            Err(error) => {
                run.wait_to_retry(error).await?;
                continue;
            }
        };
        let now = run.clock.now();
        run.save_checks(vec![check(Condition::VolumeGone, uid.is_none(), claim, now)]).await?;
        let Some(uid) = uid else { return Ok(()) };
        if !is_redundant {
            ensure_redundant(run, claim).await?;
            is_redundant = true;
            continue;
        }
        if let Err(error) = cluster.delete_claim(&namespace, claim, &uid).await {
            run.wait_to_retry(error).await?;
        }
        run.check_deadline(Condition::VolumeGone)?;
        run.tick().await?;
    }
}

/// Checks that the volume's data is still redundant, since the plan may be old. All voters must be
/// serving, the leader must have as much data, and the volume's member must not be a voter.
async fn ensure_redundant(run: &mut Run<'_>, claim: &str) -> Result<(), Halt> {
    if run.plan.intent.target_voters().is_none() {
        return Ok(());
    }
    guard::recheck(run).await?;
    let status = run.await_snapshot().await?.status;
    let myid = claim_ordinal(claim).and_then(|ordinal| status.id_at(ordinal + 1));
    let leader_znodes = run
        .snapshot()
        .await?
        .and_then(|snapshot| snapshot.leader().and_then(serving_srvr).map(|srvr| srvr.znodes));
    let Some(leader_znodes) = leader_znodes else {
        let fact = GuardFact::OneLeader { leader: None };
        return Err(Halt::Blocked(FailureReason::GuardFailed { fact }));
    };
    let Some(myid) = myid else { return Err(claim_conflict(claim)) };
    if znodes_at_stop(&run.progress.steps, claim)
        .is_some_and(|watermark| conditions::is_clearly_fewer(leader_znodes, watermark))
    {
        let fact = GuardFact::DataDiffers { myid };
        return Err(Halt::Blocked(FailureReason::GuardFailed { fact }));
    }
    if votes::committed_voters(run).await?.contains(&myid) {
        return Err(claim_conflict(claim));
    }
    Ok(())
}

/// Fails if the claim's ordinal is in use again, because the ensemble has been scaled or recreated
/// externally. The claim then holds a member's data.
async fn ensure_unused(run: &mut Run<'_>, claim: &str) -> Result<(), Halt> {
    if matches!(run.plan.intent, Intent::Delete { .. }) {
        return delete::ensure_not_recreated(run, claim).await;
    }
    let replicas = read_replicas(run).await?.replicas;
    match claim_ordinal(claim) {
        Some(ordinal) if ordinal >= replicas => Ok(()),
        _ => Err(claim_conflict(claim)),
    }
}

#[cfg(test)]
mod tests {
    use menagerie_model::{
        Zxid,
        operations::{DataWatermark, StepState},
    };

    use super::*;

    #[test]
    fn znode_count_at_stop_is_found_by_claim() {
        let record = |myid, watermark| StepRecord {
            step: Step::StopMember { myid, pod: format!("zk-{}", myid - 1) },
            state: StepState::Done,
            started_at: None,
            ended_at: None,
            checks: Vec::new(),
            watermark,
            created_uid: None,
            count: None,
            stall: None,
        };
        let steps =
            [record(5, Some(DataWatermark { zxid: Zxid(7), znodes: 1234 })), record(4, None)];
        assert_eq!(
            ["data-zk-4", "data-zk-3", "data-zk-2"].map(|claim| znodes_at_stop(&steps, claim)),
            [Some(1234), None, None]
        );
    }
}
