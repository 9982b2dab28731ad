//! The backups of deleted ensembles, and scans of the store.

use clap::Args;
use menagerie_model::znodes::escape_invisible;
use menagerie_wire::{DeleteEarlierBackups, EarlierBackups, JobState, NewStoreScan, StoreScan};

use super::POLL_INTERVAL;
use crate::{
    Failure, Output,
    client::{ApiClient, Reply},
    progress,
    run::{ensemble_path, fetch_all, print, show},
    table::{table, yes_no},
};

const SCANS: [&str; 2] = ["backup-store", "scans"];

/// Arguments of `backups delete-earlier`.
#[derive(Args, Debug)]
pub struct DeleteArgs {
    /// `cluster/namespace/name`.
    ensemble: String,
    /// The number of backups, as `backups earlier` shows it. Without it, nothing is deleted.
    #[arg(long, default_value_t = 0)]
    count: u32,
    /// Delete those that were assigned to the present ensemble, instead of the others.
    #[arg(long)]
    assigned: bool,
    /// Why, for the audit.
    #[arg(long)]
    reason: String,
}

pub async fn delete_earlier(client: &ApiClient, args: &DeleteArgs) -> Result<(), Failure> {
    let body = DeleteEarlierBackups {
        count: args.count,
        assigned: args.assigned,
        reason: args.reason.clone(),
    };
    client
        .post_without_reply(
            &ensemble_path(&args.ensemble, &["earlier-backups", "delete"])?,
            &[],
            &body,
        )
        .await?;
    print(&format!("Deleted the earlier backups of {}: {}", args.ensemble, args.count))
}

pub fn earlier(items: &[EarlierBackups]) -> String {
    let mut table =
        table(&["ENSEMBLE", "BACKUPS", "BYTES", "NEWEST", "RECREATED", "MAY STILL RUN"]);
    for item in items {
        table.add_row([
            item.ensemble.clone(),
            item.count.to_string(),
            item.bytes.to_string(),
            item.newest.to_string(),
            yes_no(item.recreated),
            yes_no(item.may_still_run),
        ]);
    }
    table.trim_fmt()
}

/// Starts a scan and waits for it. If one of that scope is running, as after the start with a new
/// database, waits for that one.
pub async fn scan(client: &ApiClient, output: Output, scope: &str) -> Result<(), Failure> {
    let find = async |scope: &str| {
        let all: Vec<Reply<StoreScan>> =
            client.with_retries(async || fetch_all(client, &SCANS, &[]).await).await?;
        Ok::<_, Failure>(all.into_iter().find(|listed| listed.body.scope == scope))
    };
    let mut scan =
        match find(scope.trim()).await?.filter(|scan| scan.body.state == JobState::Running) {
            Some(running) => running,
            None => client.post(&SCANS, &[], &NewStoreScan { scope: scope.into() }).await?,
        };
    while scan.body.state == JobState::Running {
        progress::set(format!(
            "Scanning: {} backups and {} log segments so far",
            scan.body.backups, scan.body.segments
        ));
        tokio::time::sleep(POLL_INTERVAL).await;
        scan = find(&scan.body.scope)
            .await?
            .ok_or_else(|| Failure::Failed("the scan is no longer listed".into()))?;
    }
    show(output, &scan, |scan| {
        format!("Added backups: {}, log segments: {}", scan.backups, scan.segments)
    })?;
    let StoreScan { skipped, problems, error, .. } = scan.body;
    if let Some(error) = error {
        return Err(Failure::Failed(format!("the scan failed: {error}")));
    }
    let problems: Vec<String> = problems.iter().map(|problem| escape_invisible(problem)).collect();
    if skipped == 0 {
        Ok(())
    } else {
        Err(Failure::Failed(format!("skipped files: {skipped}\n{}", problems.join("\n"))))
    }
}
