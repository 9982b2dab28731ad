//! Checks whether ensembles created by Menagerie leave the AdminServer's `snapshot` and `restore` commands open, as those created by
//! earlier releases do.
//!
//! Their `zoo.cfg` is in a ConfigMap, which isn't watched. It is read once, and then periodically for as long as the commands are open.

use std::{
    collections::{HashMap, HashSet},
    sync::Arc,
    time::{Duration, Instant},
};

use menagerie_model::{
    EnsembleStatus, Permission,
    action::setting::{SettingsHome, SettingsObject},
    ensemble::release,
};
use menagerie_service::Services;
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;

/// How often a batch of due ConfigMaps is read.
const INTERVAL: Duration = Duration::from_secs(5);
const EACH_TIME: usize = 8;
/// How often a ConfigMap is read again if it was unreadable or left the commands open.
const AGAIN: Duration = Duration::from_secs(60);
const NEEDS: [Permission; 1] = [Permission::of("get", "", "configmaps")];

/// Checks ensembles until cancelled.
pub(crate) async fn run(services: Arc<Services>, stop: CancellationToken) {
    // The time of the last check, by UID. `None` means that no further check is needed.
    let mut read: HashMap<String, Option<Instant>> = HashMap::new();
    loop {
        tokio::select! {
            () = stop.cancelled() => return,
            () = sleep(INTERVAL) => {}
        }
        let statuses = services.present.board.statuses();
        let there: HashSet<&str> = statuses.iter().map(|status| status.uid.as_str()).collect();
        read.retain(|uid, at| at.is_none_or(|at| at.elapsed() < AGAIN) && there.contains(uid.as_str()));
        let unread = statuses.iter().filter(|status| !read.contains_key(&status.uid));
        let due: Vec<_> = unread.filter_map(|status| Some((status, kept(status)?))).take(EACH_TIME).collect();
        for (status, object) in due {
            let is_closed = look(&services, status, &object).await == Some(false);
            read.insert(status.uid.clone(), (!is_closed).then(Instant::now));
        }
    }
}

/// Returns the ensemble's ConfigMap, if Menagerie created the ensemble, it has a leader, and its version has these commands.
fn kept(status: &EnsembleStatus) -> Option<SettingsObject> {
    let matters = status.leader.is_some() && status.version.as_deref().is_some_and(release::has_copies);
    SettingsObject::of(status, &status.name.name).filter(|object| matters && object.home == SettingsHome::ConfigMap)
}

/// Records and returns whether the commands are open. Returns `None` if the ConfigMap can't be read.
async fn look(services: &Services, status: &EnsembleStatus, object: &SettingsObject) -> Option<bool> {
    let name = &status.name;
    let cluster = services.clusters.find(&name.cluster).filter(|cluster| cluster.gives(&NEEDS, &name.namespace))?;
    let open = cluster.leaves_copies_open(&name.namespace, object).await.ok()??;
    services.present.read_copies(name, open, services.clock.now());
    Some(open)
}
