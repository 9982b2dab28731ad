//! Noting by what members serve: a way back has to know it once they do no more. Where it cannot be noted it is known for as long as some member
//! serves, and no step fails for it.

use menagerie_kubernetes::WriteError;
use menagerie_model::{action::setting::SettingChange, kubernetes::manifest::ObjectRef};

use super::{halt::Halt, run::Run};

/// Notes the template by which members serve, and that settings have served, where that is news.
pub(super) async fn note(run: &mut Run<'_>) -> Result<(), Halt> {
    let Some(look) = run.look().await? else { return Ok(()) };
    let (Some(news), Some(top)) = (look.observed.served.news(&look.status), ObjectRef::top(&look.status)) else { return Ok(()) };
    let (cluster, namespace) = (run.cluster()?, run.name.namespace.clone());
    noted(run, || cluster.note_served(&namespace, &top, &news)).await
}

/// Notes the values of before, just before others are written.
pub(super) async fn note_settings(run: &mut Run<'_>, changes: &[SettingChange]) -> Result<(), Halt> {
    let Some(look) = run.look().await? else { return Ok(()) };
    let Some(top) = ObjectRef::top(&look.status) else { return Ok(()) };
    let waiting = look.observed.served.waiting_with(changes);
    let (cluster, namespace) = (run.cluster()?, run.name.namespace.clone());
    noted(run, || cluster.note_settings_before(&namespace, &top, &waiting)).await
}

/// What is not answered is tried again; a refusal is only logged.
async fn noted<F>(run: &mut Run<'_>, write: impl Fn() -> F) -> Result<(), Halt>
where
    F: Future<Output = Result<(), WriteError>>,
{
    loop {
        match write().await {
            Ok(()) => return Ok(()),
            Err(error) if error.is_silent() => run.later(error).await?,
            Err(error) => {
                tracing::info!(ensemble.name = %run.name, error = %error, "could not note by what the members of `{}` serve", run.name);
                return Ok(());
            }
        }
    }
}
