//! Deletes the children of a znode, one batch after another.

use clap::Args;
use menagerie_model::{requests::direct_change::MAX_WRITES, znodes::change::NoUndo};
use menagerie_wire::{ChildrenCleared, ClearZnode, ZnodeChangeResult};
use serde_json::json;

use super::{
    TargetArgs,
    run::{confirm, fetch_stat},
    submit::{interrupted, too_many_batches},
    table,
};
use crate::{
    Failure, Output,
    client::{ApiClient, Reply},
    progress,
    run::{ensemble_path, show},
    table::or_dash,
};

#[derive(Args, Debug)]
pub struct ClearArgs {
    #[command(flatten)]
    target: TargetArgs,
    /// Only children in which nothing was created or written for this long, such as 90m, 12h or 7d.
    #[arg(long, value_name = "AGE")]
    older_than: Option<String>,
    /// Only children that have no children.
    #[arg(long)]
    no_children: bool,
    /// Only children in which no znode has data.
    #[arg(long)]
    no_data: bool,
    /// Only children whose whole name matches, such as 'run-*'. A question mark stands for one
    /// character.
    #[arg(long, value_name = "PATTERN")]
    name: Option<String>,
    /// Keep this many of the children whose names match, those created last.
    #[arg(long, value_name = "COUNT")]
    keep_newest: Option<u32>,
    /// Delete only this many, the first by name.
    #[arg(long, value_parser = clap::value_parser!(u64).range(1..))]
    limit: Option<u64>,
    /// The most children per batch. No batch has more than 10,000, so that its undo is read in
    /// time.
    #[arg(long, default_value_t = 50_000)]
    batch: u64,
    /// Show how many children match, their size, the first of them, and whether their deletion
    /// could be undone.
    #[arg(long)]
    dry_run: bool,
    /// Delete without asking, even if that can't be undone.
    #[arg(long)]
    without_undo: bool,
}

impl ClearArgs {
    fn has_filter(&self) -> bool {
        self.older_than.is_some()
            || self.no_children
            || self.no_data
            || self.name.is_some()
            || self.keep_newest.is_some()
    }

    fn batch_size(&self) -> u64 {
        self.batch.min(MAX_WRITES as u64)
    }

    /// Returns the size of the next batch.
    fn batch_after(&self, deleted: u64) -> u32 {
        u32::try_from(self.batch_size().min(self.limit.unwrap_or(u64::MAX) - deleted))
            .unwrap_or(u32::MAX)
    }

    async fn first_request(&self, client: &ApiClient) -> Result<ClearZnode, Failure> {
        let target = &self.target;
        let stat = fetch_stat(client, target).await?;
        Ok(ClearZnode {
            path: target.path.clone(),
            batch: Some(self.batch_after(0)),
            czxid: target.czxid.clone().unwrap_or(stat.czxid),
            pzxid: stat.pzxid,
            older_than: self.older_than.clone(),
            no_children: self.no_children,
            no_data: self.no_data,
            name_pattern: self.name.clone(),
            keep_newest: self.keep_newest,
            without_undo: self.without_undo,
            confirm: target.confirm.clone(),
            reason: target.reason.clone(),
            ..ClearZnode::default()
        })
    }
}

/// Previews the deletion, and then runs it. Prints progress to stderr, and the totals at the end.
pub(crate) async fn clear(
    client: &ApiClient,
    output: Output,
    args: &ClearArgs,
) -> Result<(), Failure> {
    let endpoint = ensemble_path(&args.target.ensemble, &["znode", "clear"])?;
    let mut body = args.first_request(client).await?;
    let mut expected = None;
    // A preview reads all children, which a script that deletes a few at a time shouldn't wait for.
    if args.dry_run || args.has_filter() || args.limit.is_none() {
        let plan: Reply<ZnodeChangeResult> =
            client.post(&endpoint, &[("dryRun", "true")], &body).await?;
        let limit = args
            .limit
            .map(|limit| format!("\n--limit stops after {limit} of them"))
            .unwrap_or_default();
        if args.dry_run {
            return show(output, &plan, |plan| table::deletion_plan(plan) + &limit);
        }
        progress::note(&(table::deletion_summary(&plan.body) + &limit));
        // The server would refuse only the batch that lacks an undo, after the earlier ones are
        // gone.
        if !args.without_undo
            && let Some(reason) = plan.body.no_undo
            && reason != NoUndo::Ephemeral
        {
            confirm(
                &format!("this can't be undone: {}", reason.into_str().replace('_', " ")),
                "--without-undo",
            )?;
            body.without_undo = true;
        }
        expected =
            plan.body.to_clear.filter(|preview| !preview.partial).map(|preview| preview.children);
    }
    let Some(totals) = delete_batches(client, output, args, &endpoint, body, expected).await?
    else {
        return Ok(());
    };
    let ChildrenCleared { deleted, skipped, remaining, .. } = totals;
    show(output, &Reply { json: json!(totals), body: totals }, |_| {
        format!("deleted {deleted} children, skipped {skipped}, {remaining} left")
    })
}

/// Returns `None` if the deletion was made through a request. `expected` is the number of matching
/// children, if that is known.
async fn delete_batches(
    client: &ApiClient,
    output: Output,
    args: &ClearArgs,
    endpoint: &[&str],
    mut body: ClearZnode,
    expected: Option<u64>,
) -> Result<Option<ChildrenCleared>, Failure> {
    let submit = &args.target.submit;
    let limit = args.limit.unwrap_or(u64::MAX);
    let request_size = args.batch_size();
    let mut totals = ChildrenCleared::default();
    // The children that stayed in batches which aren't examined again.
    let mut passed = 0;
    let mut has_started = false;

    loop {
        body.batch = Some(args.batch_after(totals.deleted));
        let response: ZnodeChangeResult = match submit.post_batch(client, endpoint, &body).await {
            Ok(Some(response)) => response,
            Ok(None)
                if has_started
                    || count_to_delete(client, args, expected).await?.min(limit) > request_size =>
            {
                return Err(too_many_batches(
                    totals.deleted,
                    &format!("Request one batch at a time with --limit {request_size}"),
                ));
            }
            Ok(None) => {
                match submit.post::<ZnodeChangeResult>(client, output, endpoint, &body).await? {
                    Some(reply) => reply.body,
                    None => return Ok(None),
                }
            }
            Err(failure) => {
                return match skipped_count(&failure) {
                    // Nothing matches, or consumers have deleted the remaining children.
                    Some(count) if has_started || count == 0 || args.has_filter() => {
                        Ok(Some(ChildrenCleared {
                            skipped: passed + count,
                            remaining: 0,
                            ..totals
                        }))
                    }
                    _ if totals.deleted > 0 => {
                        Err(interrupted(failure, &format!("after {} children", totals.deleted)))
                    }
                    _ => Err(failure),
                };
            }
        };
        has_started = true;
        let cleared = response.cleared.unwrap_or_default();
        totals.deleted += cleared.deleted;
        totals.skipped = passed + cleared.skipped;
        totals.remaining = cleared.remaining;
        progress::note(&format!(
            "deleted {}, {} left  change {}",
            totals.deleted,
            totals.remaining,
            or_dash(response.number)
        ));
        if totals.remaining == 0 || totals.deleted >= limit {
            return Ok(Some(totals));
        }
        body.after = cleared.last.ok_or_else(|| {
            let failure =
                Failure::Failed("the server didn't say where the next batch begins".into());
            interrupted(failure, &format!("after {} children", totals.deleted))
        })?;
        passed = totals.skipped;
    }
}

/// Returns the number of matching children or, if that is unknown, of all children.
async fn count_to_delete(
    client: &ApiClient,
    args: &ClearArgs,
    expected: Option<u64>,
) -> Result<u64, Failure> {
    match expected {
        Some(count) => Ok(count),
        None => {
            Ok(u64::try_from(fetch_stat(client, &args.target).await?.num_children)
                .unwrap_or_default())
        }
    }
}

fn skipped_count(failure: &Failure) -> Option<u64> {
    if let Failure::Refused(problem) = failure { problem.skipped } else { None }
}
