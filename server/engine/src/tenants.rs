//! The steps that an operation takes for the tenants of a shared ensemble.

use menagerie_model::{
    EnsembleName,
    actions::sharing::SharingFact,
    operations::{Condition, FailureReason},
};
use tracing::warn;

use super::{conditions::check, guard, halt::Halt, run::Run};

/// Saves the tenants, or pauses the operation. Each backup has a time limit of its own, so the
/// step's doesn't apply.
pub(super) async fn save(
    run: &mut Run<'_>,
    excused: &[EnsembleName],
    locks_out: bool,
) -> Result<(), Halt> {
    guard::ensure_allowed(run).await?;
    let (services, name) = (run.services, run.name.clone());
    run.save_checks(vec![check(Condition::DataSaved, false, "", run.clock.now())]).await?;
    let unsaved = run
        .until_interrupted(services.save_tenants(&name, excused, locks_out))
        .await?
        .map_err(|error| {
            Halt::Blocked(FailureReason::GuardFailed {
                fact: SharingFact::SaveFailed { reason: error.chain() }.into(),
            })
        })?;
    let names: Vec<String> = unsaved.iter().map(ToString::to_string).collect();
    let evidence =
        if names.is_empty() { String::new() } else { format!("without {}", names.join(", ")) };
    run.save_checks(vec![check(Condition::DataSaved, names.is_empty(), evidence, run.clock.now())])
        .await
}

pub(super) async fn close_root(run: &mut Run<'_>) -> Result<(), Halt> {
    while let Err(error) = run.services.close_root(&run.name).await {
        warn!(
            operation.id = %run.id,
            error = error.chain(),
            "could not close the root of a shared ensemble"
        );
        run.check_deadline(Condition::AccessVerified)?;
        run.tick().await?;
    }
    run.save_checks(vec![check(
        Condition::AccessVerified,
        true,
        "/, /zookeeper/quota",
        run.clock.now(),
    )])
    .await
}
