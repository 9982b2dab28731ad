//! Records the last known good template and settings, which a rollback needs once the members have stopped serving.
//!
//! A refused write doesn't fail the step. The values are then known only while some member is serving.

use menagerie_kubernetes::WriteError;
use menagerie_model::{action::setting::SettingChange, kubernetes::manifest::ObjectRef};

use super::{halt::Halt, run::Run};

/// Records the template and settings that members are serving with, if they have changed.
pub(super) async fn note(run: &mut Run<'_>) -> Result<(), Halt> {
    let Some(look) = run.look().await? else { return Ok(()) };
    let (Some(news), Some(top)) = (look.observed.served.news(&look.status), ObjectRef::top(&look.status)) else { return Ok(()) };
    let (cluster, namespace) = (run.cluster()?, run.name.namespace.clone());
    noted(run, || cluster.note_served(&namespace, &top, &news)).await
}

/// Records the current values just before they are overwritten.
pub(super) async fn note_settings(run: &mut Run<'_>, changes: &[SettingChange]) -> Result<(), Halt> {
    let Some(look) = run.look().await? else { return Ok(()) };
    let Some(top) = ObjectRef::top(&look.status) else { return Ok(()) };
    let waiting = look.observed.served.waiting_with(changes);
    let (cluster, namespace) = (run.cluster()?, run.name.namespace.clone());
    noted(run, || cluster.note_settings_before(&namespace, &top, &waiting)).await
}

/// Retries a write that gets no response, and only logs a refusal.
async fn noted<F>(run: &mut Run<'_>, write: impl Fn() -> F) -> Result<(), Halt>
where
    F: Future<Output = Result<(), WriteError>>,
{
    loop {
        match write().await {
            Ok(()) => return Ok(()),
            Err(error) if error.is_silent() => run.later(error).await?,
            Err(error) => {
                tracing::info!(ensemble.name = %run.name, error = %error, "could not record the last known good state of `{}`", run.name);
                return Ok(());
            }
        }
    }
}
