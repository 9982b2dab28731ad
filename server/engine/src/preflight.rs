//! Checks that a pod can be recreated, right before it is removed.
//!
//! A node cordoned or a Secret deleted since planning must not cost a member. The check changes
//! nothing, and a blocker pauses the operation.

use std::time::Duration;

use menagerie_model::operations::{Condition, FailureReason};
use tokio::time::Instant;

use super::{conditions::check, halt::Halt, run::Run};

/// How long a blocker is tolerated. It may be transient, such as another pod starting or a node
/// that is briefly not ready.
const GRACE_PERIOD: Duration = Duration::from_secs(30);

/// Waits until nothing would prevent this pod from being recreated, or pauses the operation.
pub(super) async fn await_pass(run: &mut Run<'_>, pod: &str) -> Result<(), Halt> {
    let deadline = Instant::now() + GRACE_PERIOD;
    loop {
        if let Some(snapshot) = run.snapshot().await? {
            let services = run.services;
            let Some(fact) =
                services.preflight_blocker(&snapshot.observed, &run.plan.intent, pod).await
            else {
                return Ok(());
            };
            run.save_checks(vec![check(Condition::GuardsPass, false, pod, run.clock.now())])
                .await?;
            if Instant::now() >= deadline {
                return Err(Halt::Blocked(FailureReason::GuardFailed { fact }));
            }
        }
        run.tick().await?;
    }
}
