//! The `MiddlewareAction` controller, which executes each action once and later garbage-collects
//! it.
//!
//! A restart sets two annotations on the cluster, which the public pravega operator ignores. The
//! real OpenSaola operator passes the name to a shell. The fake runs no shell, but reports the same
//! results.

use std::time::Duration;

use k8s_openapi::jiff::Timestamp;
use kube::{
    Api, ResourceExt,
    api::{ListParams, Patch, PatchParams},
    core::DynamicObject,
    runtime::{events::EventType, watcher::Config},
};
use serde_json::json;
use tokio::{sync::mpsc::unbounded_channel, time::sleep};

use crate::{
    api::{self, PACKAGE_NAME},
    install::delete,
    platform::{OperatorError, Platform},
    queue,
    status::Status,
};

const LOCK: &str = "middleware.maintenance.lock";
const STEP: &str = "middleware.maintenance.step";
/// The output size observed when a name injected two shell commands.
const INJECTED_OUTPUT_BYTES: usize = 127;

pub async fn run(platform: &Platform) {
    let (keys, queued) = unbounded_channel();
    let actions =
        Api::<DynamicObject>::all_with(platform.client.clone(), &api::kind("MiddlewareAction"));
    let actions = queue::watch(actions, Config::default(), &keys, |action| {
        Some(api::key(action.namespace().as_deref(), &action.name_any()))
    });
    let work = queue::process(queued, async |namespace, name| {
        reconcile(platform, namespace, name).await.map(|()| None)
    });
    tokio::join!(actions, work);
}

async fn reconcile(platform: &Platform, namespace: &str, name: &str) -> Result<(), OperatorError> {
    let actions = api::objects(&platform.client, namespace, &api::kind("MiddlewareAction"));
    let Some(action) = actions.get_opt(name).await? else { return Ok(()) };
    let mut status = Status::from_object(&action);
    if !status.text("state").is_empty() {
        return Ok(());
    }
    status.mark_succeeded("Checked");
    status.mark_available();
    // Without the package label no baseline is found, and the action succeeds without doing
    // anything.
    if let Ok(package) = platform.package(api::label(&action, PACKAGE_NAME)).await {
        let baseline =
            package.find("MiddlewareActionBaseline", api::text(&action, "/spec/baseline"));
        if baseline.is_ok_and(|baseline| baseline["spec"]["actionType"] == "restart") {
            restart(platform, &action, &mut status).await?;
        }
    }
    status.write(&actions, &action).await
}

async fn restart(
    platform: &Platform,
    action: &DynamicObject,
    status: &mut Status,
) -> Result<(), OperatorError> {
    let kind = api::kind("MiddlewareAction");
    match annotate(platform, action).await? {
        Ok(bytes) => {
            let message = format!("command completed; outputBytes={bytes}");
            status.set_condition("STEP-restart", true, "ExecuteActionSuccess", &message);
            platform.publish_event(action, &kind, EventType::Normal, "Executed", message).await;
        }
        Err(bytes) => {
            let message = format!("command failed: exit status 1; outputBytes={bytes}");
            status.mark_failed("STEP-restart", &format!("STEP-restart,{message}"));
            status.set_condition("STEP-restart", false, "ExecuteActionFailed", &message);
            platform
                .publish_event(action, &kind, EventType::Warning, "ExecutionFailed", message)
                .await;
        }
    }
    Ok(())
}

/// Emulates the restart command. The inner result is its success or failure, each with the size of
/// its output in bytes.
async fn annotate(
    platform: &Platform,
    action: &DynamicObject,
) -> Result<Result<usize, usize>, OperatorError> {
    let name = api::text(action, "/spec/middlewareName");
    if !name.chars().all(|letter| {
        letter.is_ascii_lowercase() || letter.is_ascii_digit() || "-.".contains(letter)
    }) {
        return Ok(Ok(INJECTED_OUTPUT_BYTES));
    }
    let clusters =
        api::objects(&platform.client, &action.namespace().unwrap_or_default(), &api::clusters());
    let Some(cluster) = clusters.get_opt(name).await? else {
        return Ok(Err(format!(
            "Error from server (NotFound): \
             zookeeperclusters.zookeeper.pravega.io \"{name}\" not found\n"
        )
        .len()));
    };
    let desired = [(LOCK, "graceful-restart"), (STEP, "0")];
    let is_unchanged = desired.iter().all(|(key, value)| {
        cluster.annotations().get(*key).is_some_and(|current| current == value)
    });
    let patch = json!({"metadata": {"annotations": {LOCK: "graceful-restart", STEP: "0"}}});
    clusters.patch(name, &PatchParams::default(), &Patch::Merge(patch)).await?;
    let output = format!(
        "zookeepercluster.zookeeper.pravega.io/{name} patched{}\n",
        if is_unchanged { " (no change)" } else { "" }
    );
    Ok(Ok(output.len()))
}

/// Deletes old actions periodically. The interval is counted from startup, so a restart resets it.
pub async fn collect_garbage(platform: &Platform, interval: Duration, after_seconds: i64) {
    loop {
        sleep(interval).await;
        if let Err(error) = delete_older_than(platform, after_seconds).await {
            eprintln!("could not collect actions: {error}");
        }
    }
}

async fn delete_older_than(platform: &Platform, after_seconds: i64) -> Result<(), OperatorError> {
    let kind = api::kind("MiddlewareAction");
    let now = Timestamp::now().as_second();
    let actions = Api::<DynamicObject>::all_with(platform.client.clone(), &kind)
        .list(&ListParams::default())
        .await?;
    for action in actions {
        if action
            .creation_timestamp()
            .is_some_and(|created| now - created.0.as_second() > after_seconds)
        {
            delete(
                &api::objects(&platform.client, &action.namespace().unwrap_or_default(), &kind),
                &action.name_any(),
            )
            .await?;
        }
    }
    Ok(())
}
