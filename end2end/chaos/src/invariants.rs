//! Safety invariants, checked against observations that don't depend on Menagerie.

mod records;
mod removal;
mod replacements;

use std::{process::Command, sync::Arc};

pub use records::Records;
pub use replacements::{find_repeated_replacements, follows_manual_change};
use tokio::{sync::mpsc::UnboundedReceiver, time::sleep};

use crate::{
    ChaosResult,
    event_log::ALL,
    harness::Harness,
    monitor::{Actor, ApiWrite},
    node::run_command,
    proxy::Mode,
};

/// Checks each API write as it happens, until the run ends.
pub async fn watch(harness: Arc<Harness>, mut receiver: UnboundedReceiver<ApiWrite>) {
    while let Some(write) = receiver.recv().await {
        let activity = harness.activity(&write.namespace);
        if write.actor != Actor::User && (write.removes_pod() || write.actor == Actor::Menagerie) {
            harness.log.record(
                activity.ensemble,
                format!("{:?}: {} {} {}", write.actor, write.verb, write.resource, write.name),
            );
        }
        let is_manual = {
            let mut writes = harness.api_writes.lock();
            writes.push(write.clone());
            follows_manual_change(&writes, &write)
        };
        // Menagerie is also responsible for pods that Kubernetes removes because Menagerie changed
        // the replica count.
        let is_scale_down = activity.action == "scale" && write.actor != Actor::User && !is_manual;
        // Their plans say that all members stop.
        let is_outage = matches!(activity.action, "restore" | "recover");
        if write.removes_pod() && !is_outage && (write.actor == Actor::Menagerie || is_scale_down) {
            tokio::spawn(verify_removal(harness.clone(), write));
        }
    }
}

/// Checks a pod removal, after waiting for all sources to report their observations of that moment.
async fn verify_removal(harness: Arc<Harness>, write: ApiWrite) {
    sleep(removal::OBSERVATION_DELAY).await;
    let activity = harness.activity(&write.namespace);
    match harness
        .monitor
        .with(|timeline| removal::check(timeline, &write.namespace, &write.name, write.at))
    {
        removal::Removal::Safe => {}
        removal::Removal::Race => harness.stats.record_race(),
        removal::Removal::Unsafe(message) => {
            harness.log.violation(activity.ensemble, activity.number, message)
        }
    }
}

/// Checks, at the end of the run, that every action was recorded and that the audit chain is
/// intact.
pub async fn check_audit(harness: &Harness) -> ChaosResult {
    harness.replicas.iter().for_each(|replica| replica.set_proxy_mode(Mode::Normal));
    let writes = harness.api_writes.lock().clone();
    for message in harness.records.find_missing(&writes).await? {
        harness.log.violation(ALL, 0, message);
    }
    let mut verify = Command::new(&harness.args.panel);
    verify.args(["audit", "verify", "--config"]).arg(harness.replicas[0].config_path());
    match run_command(verify, "") {
        Ok(output) => harness.log.print(ALL, format!("audit: {}", output.trim())),
        Err(error) => harness.log.violation(ALL, 0, format!("the audit chain is broken: {error}")),
    }
    Ok(())
}
