//! Runs `menagerie znodes restore`.

use std::time::Duration;

use menagerie_wire::{NewRestore, Page, Restore};

use super::super::{
    Failure, Output,
    client::{ApiClient, Reply},
    run::{ensemble_path, show},
    table::counter_warning,
};

const POLL_INTERVAL: Duration = Duration::from_millis(500);

/// Starts a restore and waits for it. Fails if a znode, a subtree or a sequence counter is known to be missing.
pub(crate) async fn restore(client: &ApiClient, output: Output, ensemble: &str, request: &NewRestore) -> Result<(), Failure> {
    let endpoint = ensemble_path(ensemble, &["restores"])?;
    let mut reply: Reply<Restore> = client.post(&endpoint, &[], request).await?;
    while reply.body.state == "running" {
        tokio::time::sleep(POLL_INTERVAL).await;
        let restores: Page<Reply<Restore>> = client.with_retries(async || client.get(&endpoint, &[]).await).await?;
        let current = restores.items.into_iter().find(|item| item.body.number == reply.body.number);
        reply = current.ok_or_else(|| Failure::Failed("the restore is no longer listed; the audit has its result".into()))?;
    }
    let restore = &reply.body;
    let Restore { into, same, different, counters_behind, .. } = restore;
    show(output, &reply, |_| {
        format!("{into}: {same} znodes as in the backup, {different} different{}{}", warnings(restore), counter_warning(counters_behind))
    })?;
    let failure = |text: String| Err(Failure::Failed(text));
    match &restore.error {
        Some(error) => failure(format!("the restore failed: {error}")),
        None if restore.different != 0 => failure("the restored znodes differ from the backup".into()),
        None if restore.denied != 0 => failure(format!("the backup is incomplete: ACLs denied access to {} branches", restore.denied)),
        None if restore.counters_behind_count != 0 => failure(format!(
            "the sequence counters of {} znodes were reset: don't switch clients to this ensemble",
            restore.counters_behind_count
        )),
        None => Ok(()),
    }
}

fn warnings(restore: &Restore) -> String {
    let substituted = format!("{} znodes have the substitute ACL", restore.substituted);
    let warnings = [
        (restore.substituted != 0, substituted.as_str()),
        (!restore.has_counters, "this backup has no sequence counters, so numbers of sequential znodes may be used twice"),
        (restore.has_ledgers, "BookKeeper deletes all ledgers newer than the backup if its bookies switch to this ensemble"),
    ];
    warnings.into_iter().filter(|(applies, _)| *applies && restore.state == "done").map(|(_, text)| format!("\nwarning: {text}")).collect()
}
