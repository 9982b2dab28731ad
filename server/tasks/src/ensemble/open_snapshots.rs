//! Checks whether ensembles created by Menagerie leave the AdminServer's `snapshot` and `restore`
//! commands open, as those created by earlier releases do.
//!
//! Their `zoo.cfg` is in a ConfigMap, which isn't watched. It is read once, and then periodically
//! for as long as the commands are open.

use std::{
    collections::{HashMap, HashSet},
    time::{Duration, Instant},
};

use menagerie_core::error::LogError;
use menagerie_model::{
    EnsembleStatus, Permission, Uid,
    actions::settings::{SettingsObject, SettingsSource},
    ensemble::release,
};
use menagerie_service::Services;
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;

/// How often a batch of due ConfigMaps is read.
const POLL_INTERVAL: Duration = Duration::from_secs(5);
const BATCH_SIZE: usize = 8;
/// How often a ConfigMap is read again if it was unreadable or left the commands open.
const RECHECK_INTERVAL: Duration = Duration::from_secs(60);
const REQUIRED_PERMISSIONS: [Permission; 1] = [Permission::new("get", "", "configmaps")];

/// Checks ensembles until cancelled.
pub(crate) async fn run(services: Services, stop: CancellationToken) {
    // The time of the last check, by UID. `None` means that no further check is needed.
    let mut checked: HashMap<Uid, Option<Instant>> = HashMap::new();
    loop {
        tokio::select! {
            () = stop.cancelled() => return,
            () = sleep(POLL_INTERVAL) => {}
        }
        let statuses = services.state.statuses.statuses();
        let current_uids: HashSet<&str> =
            statuses.iter().map(|status| status.uid.as_str()).collect();
        checked.retain(|uid, at| {
            at.is_none_or(|at| at.elapsed() < RECHECK_INTERVAL)
                && current_uids.contains(uid.as_str())
        });
        let unchecked = statuses.iter().filter(|status| !checked.contains_key(&status.uid));
        let due: Vec<_> = unchecked
            .filter_map(|status| Some((status, config_map_to_check(status)?)))
            .take(BATCH_SIZE)
            .collect();
        for (status, object) in due {
            let is_closed = check_open(&services, status, &object).await == Some(false);
            checked.insert(status.uid.clone(), (!is_closed).then(Instant::now));
        }
    }
}

/// Returns the ensemble's ConfigMap, if Menagerie created the ensemble, it has a leader, and its
/// version has these commands.
fn config_map_to_check(status: &EnsembleStatus) -> Option<SettingsObject> {
    let is_affected = status.leader.is_some()
        && status.version.as_deref().is_some_and(release::has_snapshot_commands);
    SettingsObject::for_ensemble(status, &status.name.name)
        .filter(|object| is_affected && object.source == SettingsSource::ConfigMap)
}

/// Records and returns whether the commands are open. Returns `None` if the ConfigMap can't be
/// read.
async fn check_open(
    services: &Services,
    status: &EnsembleStatus,
    object: &SettingsObject,
) -> Option<bool> {
    let name = &status.name;
    let cluster = services
        .clusters
        .find(&name.cluster)
        .filter(|cluster| cluster.has_permissions(&REQUIRED_PERMISSIONS, &name.namespace))?;
    let is_open = cluster
        .has_open_snapshots(&name.namespace, object)
        .await
        .ok_or_debug("could not check for open snapshot commands")??;
    services.state.set_snapshots_open(name, is_open, services.clock.now());
    Some(is_open)
}
