//! Deletes the children of a znode, one batch after another.

use menagerie_model::requests::direct_change::MAX_WRITES;
use menagerie_wire::{ChildrenCleared, ClearZnode, ZnodeChangeResult};
use serde_json::json;

use super::{
    super::{
        Failure, Output,
        client::{ApiClient, Reply},
        progress,
        run::{ensemble_path, show},
        table::or_dash,
    },
    TargetArgs,
    run::fetch_stat,
    submit::too_many_batches,
};

/// Limit on consecutive batches that delete nothing because clients changed the znodes first.
const MAX_IDLE_BATCHES: u32 = 10;

/// Deletes up to `limit` children. Prints progress to stderr, and the totals at the end.
pub(crate) async fn clear(client: &ApiClient, output: Output, target: &TargetArgs, limit: u64, batch: u64) -> Result<(), Failure> {
    let stat = fetch_stat(client, target).await?;
    let mut body = ClearZnode {
        path: target.path.clone(),
        batch: None,
        czxid: target.czxid.clone().unwrap_or(stat.czxid),
        pzxid: stat.pzxid,
        confirm: target.confirm.clone(),
        reason: target.reason.clone(),
    };
    let endpoint = ensemble_path(&target.ensemble, &["znode", "clear"])?;
    let mut deleted = 0;
    let mut skipped = 0;
    let mut remaining = u64::try_from(stat.num_children).unwrap_or_default();
    let mut has_started = false;
    let mut idle_batches = 0;
    while remaining > 0 && deleted < limit {
        body.batch = Some(u32::try_from(batch.min(limit - deleted)).unwrap_or(u32::MAX));
        let response: ZnodeChangeResult = match target.submit.post_batch(client, &endpoint, &body).await {
            Ok(Some(response)) => response,
            Ok(None) if has_started || remaining.min(limit) > batch.min(MAX_WRITES as u64) => {
                return Err(too_many_batches(
                    deleted,
                    &format!("Request one batch at a time with --limit {}", batch.min(MAX_WRITES as u64)),
                ));
            }
            Ok(None) => match target.submit.post::<ZnodeChangeResult>(client, output, &endpoint, &body).await? {
                Some(reply) => reply.body,
                None => return Ok(()),
            },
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
        let cleared = response.cleared.unwrap_or_default();
        deleted += cleared.deleted;
        skipped = cleared.skipped;
        remaining = cleared.remaining;
        progress::note(&format!("deleted {deleted}, {remaining} left  change {}", or_dash(response.number)));
        // A faster consumer also causes empty batches, but those skip nothing.
        idle_batches = if cleared.deleted == 0 && skipped > 0 { idle_batches + 1 } else { 0 };
        if idle_batches == MAX_IDLE_BATCHES {
            let reason = "clients keep changing the first children; a larger --batch and --limit get past them";
            return Err(Failure::Failed(format!("stopped after deleting {deleted} children, with {remaining} left: {reason}")));
        }
    }
    let totals = ChildrenCleared { deleted, skipped, remaining };
    let totals = Reply { json: json!(totals), body: totals };
    show(output, &totals, |_| format!("deleted {deleted} children, skipped {skipped}, {remaining} left"))
}

fn skipped_count(failure: &Failure) -> Option<u64> {
    if let Failure::Refused(problem) = failure { problem.skipped } else { None }
}
