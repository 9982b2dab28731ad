//! Deletes the children of a znode, one batch after another.

use serde_json::json;

use super::{
    super::{
        Failure, Output,
        client::ApiClient,
        run::{ensemble_path, show},
    },
    TargetArgs,
};

/// Limit on consecutive batches that delete nothing because clients changed the znodes first.
const MAX_IDLE_BATCHES: u32 = 10;

/// Deletes up to `limit` children. Prints progress to stderr, and the totals at the end.
pub(crate) async fn clear(client: &ApiClient, output: Output, at: &TargetArgs, limit: u64, batch: u64) -> Result<(), Failure> {
    let stat = client.get(&ensemble_path(&at.ensemble, &["znode"])?, &[("path", &at.path)]).await?["stat"].take();
    let czxid = at.czxid.as_deref().or(stat["czxid"].as_str());
    let mut body = json!({ "path": at.path, "czxid": czxid, "pzxid": stat["pzxid"], "confirm": at.confirm, "reason": at.reason });
    let (mut deleted, mut skipped, mut remaining) = (0, 0, stat["numChildren"].as_u64().unwrap_or_default());
    let (mut has_started, mut idle_batches) = (false, 0);
    while remaining > 0 && deleted < limit {
        body["batch"] = batch.min(limit - deleted).into();
        let response = match client.post(&ensemble_path(&at.ensemble, &["znode", "clear"])?, &[], &body).await {
            Ok(response) => response,
            Err(failure) => match skipped_count(&failure) {
                // Consumers deleted the remaining children since the last batch.
                Some(count) if has_started || count == 0 => {
                    skipped = count;
                    remaining = 0;
                    break;
                }
                _ => return Err(failure),
            },
        };
        has_started = true;
        let count = |key: &str| response["cleared"][key].as_u64().unwrap_or_default();
        deleted += count("deleted");
        skipped = count("skipped");
        remaining = count("remaining");
        eprintln!("deleted {deleted}, {remaining} left  change {}", response["number"]);
        // A faster consumer also causes empty batches, but those skip nothing.
        idle_batches = if count("deleted") == 0 && skipped > 0 { idle_batches + 1 } else { 0 };
        if idle_batches == MAX_IDLE_BATCHES {
            let reason = "clients keep changing the first children; a larger --batch and --limit get past them";
            return Err(Failure::Failed(format!("stopped after deleting {deleted} children, with {remaining} left: {reason}")));
        }
    }
    let totals = json!({ "deleted": deleted, "skipped": skipped, "remaining": remaining });
    show(output, &totals, |_| format!("deleted {deleted} children, skipped {skipped}, {remaining} left"))
}

fn skipped_count(failure: &Failure) -> Option<u64> {
    if let Failure::Refused(problem) = failure { problem["skipped"].as_u64() } else { None }
}
