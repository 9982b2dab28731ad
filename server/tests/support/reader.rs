//! A server without Postgres, for tests that only read ensembles.

use std::{sync::Arc, time::Duration};

use menagerie_core::config::Route;
use menagerie_model::{
    EnsembleName, EnsembleStatus,
    error::AppError,
    znode::{ZnodeQuery, page::ZnodePage},
};
use server::Panel;
use tokio::time::{Instant, sleep};
use tokio_util::{
    sync::{CancellationToken, DropGuard},
    task::TaskTracker,
};

use super::{
    actor,
    members::Members,
    panel::{config, test_cluster},
};

pub struct Reader {
    pub panel: Panel,
    _stop: DropGuard,
}

impl Reader {
    pub async fn start(route: Route) -> Self {
        let mut cluster = test_cluster();
        cluster.route = route;
        let stop = CancellationToken::new();
        let panel = server::build(config("postgres:///nowhere?host=/nonexistent", vec![cluster]), &TaskTracker::new(), &stop).unwrap();
        Self { panel, _stop: stop.drop_guard() }
    }

    /// Waits until the ensemble's status meets the condition. Returns the status and the time taken.
    pub async fn until(
        &self,
        name: &EnsembleName,
        what: &str,
        wanted: impl Fn(&EnsembleStatus) -> bool,
    ) -> (Arc<EnsembleStatus>, Duration) {
        let asked = Instant::now();
        let mut last = None;
        while asked.elapsed() < Duration::from_secs(90) {
            last = self.panel.services.present.board.find(name).map(|row| row.status);
            if let Some(status) = last.as_ref().filter(|status| wanted(status)) {
                return (status.clone(), asked.elapsed());
            }
            sleep(Duration::from_millis(10)).await;
        }
        panic!("gave up waiting until {what}: {last:#?}");
    }

    pub async fn znode(&self, name: &EnsembleName, change: impl FnOnce(&mut ZnodeQuery)) -> Result<ZnodePage, AppError> {
        let mut query = ZnodeQuery::default();
        change(&mut query);
        // A busy member may not respond in time, so retry as a user would.
        for _ in 0..60 {
            match self.panel.services.get_znode(&actor::admin("ann"), name, &query).await.map_err(|error| error.kind) {
                Err(AppError::EnsembleSilent { .. }) => sleep(Duration::from_millis(500)).await,
                read => return read,
            }
        }
        Err(AppError::EnsembleSilent { name: name.clone() })
    }
}

pub fn name_of(members: &Members) -> EnsembleName {
    EnsembleName::new("test", members.namespace.as_str(), "zk")
}
