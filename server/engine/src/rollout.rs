//! Watches an operator roll out a new image. Writes nothing.
//!
//! Progress is judged by the pods and their servers' responses. The operator's status lags, and
//! lists pods as ready that aren't running.

use menagerie_model::{
    actions::intent::Intent,
    operations::{Check, Condition, FailureReason},
};

use super::{
    conditions::{self, check},
    halt::Halt,
    operator_scale,
    run::Run,
    snapshot::{Snapshot, serving_srvr},
    upgrade::{is_same_version, runs_image},
};

/// Waits until every pod runs the new image and reports the new version, and the operator has
/// caught up. Each member gets a full step timeout.
pub(super) async fn await_rollout(run: &mut Run<'_>, version: &str) -> Result<(), Halt> {
    let Intent::Upgrade { image, .. } = run.plan.intent.clone() else {
        return Err(Halt::Failed(FailureReason::EnsembleGone));
    };
    let voters = run.plan.now.voters.len() as u16;
    let members = run.plan.now.voters.len() + run.plan.now.observers.len();
    for required in 1..=members {
        run.renew_deadline();
        run.wait_until(0, |snapshot| rollout_checks(snapshot, &image, version, required, members))
            .await?;
    }
    run.renew_deadline();
    run.wait_until(0, |snapshot| {
        let mut checks = rollout_checks(snapshot, &image, version, members, members);
        checks.extend([
            conditions::one_leader(snapshot, voters),
            conditions::synced(snapshot),
            operator_scale::caught_up(snapshot),
        ]);
        checks
    })
    .await
}

fn rollout_checks(
    snapshot: &Snapshot,
    image: &str,
    version: &str,
    required: usize,
    total: usize,
) -> Vec<Check> {
    let mut updated = 0;
    let mut reporting = 0;
    for member in &snapshot.status.members {
        let Some(facts) = &member.facts else { continue };
        if !runs_image(snapshot, facts, image) || !facts.ready || facts.terminating {
            continue;
        }
        updated += 1;
        if serving_srvr(member).is_some_and(|srvr| is_same_version(&srvr.version, version)) {
            reporting += 1;
        }
    }
    vec![
        check(
            Condition::PodsUpgraded,
            updated >= required,
            format!("{updated} of {total}"),
            snapshot.at,
        ),
        check(
            Condition::VersionReported,
            reporting >= required,
            format!("{reporting} of {total}"),
            snapshot.at,
        ),
    ]
}
