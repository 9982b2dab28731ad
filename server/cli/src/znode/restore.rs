//! Runs `menagerie znodes restore`.

use std::time::Duration;

use serde_json::Value;

use super::super::{
    Failure, Output,
    client::ApiClient,
    run::{ensemble_path, show},
    table::{counter_warning, field, rows},
};

const POLL_INTERVAL: Duration = Duration::from_millis(500);

/// Starts a restore and waits for it. Fails if a znode, a subtree or a sequence counter is known to be missing.
pub(crate) async fn restore(client: &ApiClient, output: Output, ensemble: &str, request: &Value) -> Result<(), Failure> {
    let endpoint = ensemble_path(ensemble, &["restores"])?;
    let mut restore = client.post(&endpoint, &[], request).await?;
    while restore["state"] == "running" {
        tokio::time::sleep(POLL_INTERVAL).await;
        let restores = client.with_retries(async || client.get(&endpoint, &[]).await).await?;
        let current = rows(&restores["items"]).find(|item| item["number"] == restore["number"]).cloned();
        restore = current.ok_or_else(|| Failure::Failed("the restore is no longer listed; the audit has its result".into()))?;
    }
    let [into, same, different] = ["into", "same", "different"].map(|key| field(&restore, key));
    show(output, &restore, |_| {
        format!("{into}: {same} znodes as in the backup, {different} different{}{}", warnings(&restore), counter_warning(&restore))
    })?;
    let failure = |text: String| Err(Failure::Failed(text));
    match restore["error"].as_str() {
        Some(error) => failure(format!("the restore failed: {error}")),
        None if restore["different"] != 0 => failure("the restored znodes differ from the backup".into()),
        None if restore["denied"] != 0 => {
            failure(format!("the backup is incomplete: ACLs denied access to {} branches", restore["denied"]))
        }
        None if restore["countersBehindCount"] != 0 => failure(format!(
            "the sequence counters of {} znodes were reset: don't switch clients to this ensemble",
            restore["countersBehindCount"]
        )),
        None => Ok(()),
    }
}

fn warnings(restore: &Value) -> String {
    let substituted = format!("{} znodes have the substitute ACL", restore["substituted"]);
    let warnings = [
        (restore["substituted"] != 0, substituted.as_str()),
        (restore["hasCounters"] == false, "this backup has no sequence counters, so numbers of sequential znodes may be used twice"),
        (restore["hasLedgers"] == true, "BookKeeper deletes all ledgers newer than the backup if its bookies switch to this ensemble"),
    ];
    warnings
        .into_iter()
        .filter(|(applies, _)| *applies && restore["state"] == "done")
        .map(|(_, text)| {
            format!(
                "
warning: {text}"
            )
        })
        .collect()
}
