//! Deletes the children of a znode, one batch after another.

use serde_json::json;

use super::{
    super::{
        Failure, Output,
        ask::{below, show},
        client::Remote,
    },
    At,
};

/// Prints the progress to the standard error, and the totals at the end.
pub async fn clear(remote: &Remote, out: Output, at: &At, limit: u64, batch: u64) -> Result<(), Failure> {
    let stat = remote.get(&below(&at.ensemble, &["znode"])?, &[("path", &at.path)]).await?["stat"].take();
    let czxid = at.czxid.as_deref().or(stat["czxid"].as_str());
    let mut body = json!({ "path": at.path, "czxid": czxid, "pzxid": stat["pzxid"], "confirm": at.confirm, "reason": at.reason });
    let (mut deleted, mut skipped, mut remaining) = (0, 0, stat["numChildren"].as_u64().unwrap_or_default());
    while remaining > 0 && deleted < limit {
        body["batch"] = batch.min(limit - deleted).into();
        let answer = remote.post(&below(&at.ensemble, &["znode", "clear"])?, &[], &body).await?;
        let count = |key: &str| answer["cleared"][key].as_u64().unwrap_or_default();
        deleted += count("deleted");
        skipped = count("skipped");
        remaining = count("remaining");
        eprintln!("deleted {deleted}, {remaining} left  change {}", answer["number"]);
    }
    let totals = json!({ "deleted": deleted, "skipped": skipped, "remaining": remaining });
    show(out, &totals, |_| format!("deleted {deleted} children, skipped {skipped}, {remaining} left"))
}
