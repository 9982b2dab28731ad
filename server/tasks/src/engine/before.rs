//! Whether a pod can come back, asked once more right before it goes: a node that was cordoned, or a Secret that was removed since the plan, must not cost
//! a member. Changes nothing; what is in the way pauses the operation.

use std::time::Duration;

use menagerie_model::operation::{Condition, Trouble};
use tokio::time::Instant;

use super::{conditions::check, halt::Halt, run::Run};

/// Another pod that is just starting, or a node that was not ready for a moment, is no reason.
const PATIENCE: Duration = Duration::from_secs(30);

/// Waits until nothing keeps a new pod of that name away, or pauses the operation.
pub(super) async fn pass(run: &mut Run<'_>, pod: &str) -> Result<(), Halt> {
    let until = Instant::now() + PATIENCE;
    loop {
        if let Some(look) = run.look().await? {
            let services = run.services;
            let Some(fact) = services.keeps_away(&look.observed, &run.plan.intent, pod).await else { return Ok(()) };
            run.keep(vec![check(Condition::GuardsPass, false, pod, services.clock.now())]).await?;
            if Instant::now() >= until {
                return Err(Halt::Guarded(Trouble::GuardFailed { fact }));
            }
        }
        run.pause().await?;
    }
}
