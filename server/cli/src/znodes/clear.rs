//! Deletes the children of a znode.

use clap::Args;
use menagerie_model::znodes::change::NoUndo;
use menagerie_wire::{ChildrenCleared, ClearZnode, ZnodeChangeResult};
use serde_json::json;

use super::{
    TargetArgs,
    change::{Change, confirm},
    run::fetch_stat,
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
    /// Has no effect: all children go in one change, with one undo.
    #[arg(long = "batch", value_name = "BATCH", default_value_t = 50_000)]
    _batch: u64,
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

    async fn to_request(&self, client: &ApiClient) -> Result<ClearZnode, Failure> {
        let target = &self.target;
        let stat = fetch_stat(client, target).await?;
        Ok(ClearZnode {
            path: target.path.clone(),
            batch: self.limit.map(|limit| u32::try_from(limit).unwrap_or(u32::MAX)),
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
    let mut body = args.to_request(client).await?;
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
        // The operation would find that out only after reading the children again.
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
    }
    let change = Change::new(client, output, &args.target, "clear");
    let accept = |body: &mut ClearZnode| body.without_undo = true;
    let result: Result<Option<Reply<ZnodeChangeResult>>, Failure> =
        change.post_or_ask(body, "--without-undo", accept).await;
    let totals = match result {
        Ok(Some(Reply { body: applied, .. })) => {
            let cleared = applied.cleared.unwrap_or_default();
            progress::note(&format!(
                "deleted {}, {} left  change {}",
                cleared.deleted,
                cleared.remaining,
                or_dash(applied.number)
            ));
            ChildrenCleared { last: None, ..cleared }
        }
        Ok(None) => return Ok(()),
        Err(failure) => match skipped_count(&failure) {
            // Nothing matches, or consumers have deleted all children.
            Some(skipped) if skipped == 0 || args.has_filter() => {
                ChildrenCleared { skipped, ..ChildrenCleared::default() }
            }
            _ => return Err(failure),
        },
    };
    let ChildrenCleared { deleted, skipped, remaining, .. } = totals;
    show(output, &Reply { json: json!(totals), body: totals }, |_| {
        format!("deleted {deleted} children, skipped {skipped}, {remaining} left")
    })
}

fn skipped_count(failure: &Failure) -> Option<u64> {
    if let Failure::Refused(problem) = failure { problem.skipped } else { None }
}
