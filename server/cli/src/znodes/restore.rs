//! Restores a portable backup, and reports what it lacks.

use std::time::Duration;

use menagerie_wire::{JobState, NewRestore, Page, Restore};

use super::{SubmitArgs, table};
use crate::{
    Failure, Output,
    client::{ApiClient, Reply},
    progress,
    run::{ensemble_path, show},
};

const RESTORE_POLL_INTERVAL: Duration = Duration::from_millis(500);

/// Starts a restore and waits for it. Fails if a znode, a subtree or a sequence counter is known to
/// be missing.
pub(super) async fn restore(
    client: &ApiClient,
    output: Output,
    ensemble: &str,
    request: &NewRestore,
    submit: &SubmitArgs,
) -> Result<(), Failure> {
    let endpoint = ensemble_path(ensemble, &["restores"])?;
    let mut reply: Reply<Restore> = match submit.post(client, output, &endpoint, request).await? {
        Some(started) => started,
        // A request has started the restore.
        None => {
            find_restore(client, &endpoint, |restore| restore.into == request.into.trim()).await?
        }
    };
    while reply.body.state == JobState::Running {
        let Restore { written, same, different, operation, stalled, .. } = &reply.body;
        if *stalled && let Some(operation) = operation {
            return Err(Failure::Failed(format!(
                "the restore has paused itself: continue or abort operation {operation}"
            )));
        }
        progress::set(format!(
            "Restoring: {written} znodes written, {} compared",
            same + different
        ));
        tokio::time::sleep(RESTORE_POLL_INTERVAL).await;
        let number = reply.body.number;
        reply = find_restore(client, &endpoint, |restore| restore.number == number).await?;
    }
    let restore = &reply.body;
    let Restore { into, same, different, counters_behind, .. } = restore;
    show(output, &reply, |_| {
        format!(
            "{into}: {same} znodes as in the backup, {different} different{}{}",
            restore_warnings(restore),
            table::counter_warning(counters_behind)
        )
    })?;
    let failure = |text: String| Err(Failure::Failed(text));
    match &restore.error {
        Some(error) => failure(format!("the restore failed: {error}")),
        None if restore.different != 0 => {
            failure("the restored znodes differ from the backup".into())
        }
        None if restore.denied != 0 => failure(format!(
            "the backup is incomplete: ACLs denied access to {} branches",
            restore.denied
        )),
        None if restore.counters_behind_count != 0 => failure(format!(
            "the sequence counters of {} znodes were reset: don't switch clients to this ensemble",
            restore.counters_behind_count
        )),
        None => Ok(()),
    }
}

/// Returns the newest restore that matches.
async fn find_restore(
    client: &ApiClient,
    endpoint: &[&str],
    matches: impl Fn(&Restore) -> bool,
) -> Result<Reply<Restore>, Failure> {
    let restores: Page<Reply<Restore>> =
        client.with_retries(async || client.get(endpoint, &[]).await).await?;
    let found = restores.items.into_iter().find(|item| matches(&item.body));
    found.ok_or_else(|| {
        Failure::Failed("the restore is no longer listed; the audit has its result".into())
    })
}

fn restore_warnings(restore: &Restore) -> String {
    let mut warnings = String::new();
    if restore.state != JobState::Done {
        return warnings;
    }
    if restore.substituted != 0 {
        warnings += &format!("\nwarning: {} znodes have the substitute ACL", restore.substituted);
    }
    if !restore.has_counters {
        warnings += "\nwarning: this backup has no sequence counters, so numbers of sequential \
            znodes may be used twice";
    }
    if restore.has_ledgers {
        warnings += "\nwarning: BookKeeper deletes all ledgers newer than the backup if its \
            bookies switch to this ensemble";
    }
    warnings
}
