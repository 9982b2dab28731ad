//! A server without Postgres, for tests that only read ensembles.

use std::{sync::Arc, time::Duration};

use menagerie_core::config::Route;
use menagerie_model::{EnsembleName, EnsembleStatus, error::AppError};
use menagerie_view::znodes::{ZnodeQuery, page::ZnodePage};
use server::Server;
use tokio::time::{Instant, sleep};
use tokio_util::{
    sync::{CancellationToken, DropGuard},
    task::TaskTracker,
};

use super::{actor, members::Members, test_server::config};

pub struct Reader {
    pub app: Server,
    _stop: DropGuard,
}

impl Reader {
    pub async fn start(members: &Members, route: Route) -> Self {
        let mut cluster = members.cluster();
        cluster.route = route;
        let stop = CancellationToken::new();
        let app = server::build(
            config("postgres:///nowhere?host=/nonexistent", vec![cluster]),
            &TaskTracker::new(),
            &stop,
        )
        .unwrap();
        Self { app, _stop: stop.drop_guard() }
    }

    /// Waits until the ensemble's status meets the condition. Returns the status and the time
    /// taken.
    pub async fn wait_for_status(
        &self,
        name: &EnsembleName,
        description: &str,
        condition: impl Fn(&EnsembleStatus) -> bool,
    ) -> (Arc<EnsembleStatus>, Duration) {
        let started = Instant::now();
        let mut last = None;
        while started.elapsed() < Duration::from_secs(90) {
            last = self.app.services.state.statuses.find(name).map(|row| row.status);
            if let Some(status) = last.as_ref().filter(|status| condition(status)) {
                return (status.clone(), started.elapsed());
            }
            sleep(Duration::from_millis(10)).await;
        }
        panic!("gave up waiting until {description}: {last:#?}");
    }

    pub async fn znode(
        &self,
        name: &EnsembleName,
        change: impl FnOnce(&mut ZnodeQuery),
    ) -> Result<ZnodePage, AppError> {
        let mut query = ZnodeQuery::default();
        change(&mut query);
        // A busy member may not respond in time, so retry as a user would.
        for _ in 0..60 {
            match self
                .app
                .services
                .znodes()
                .get_znode(&actor::admin("ann"), name, &query)
                .await
                .map_err(|error| error.kind)
            {
                Err(AppError::EnsembleUnreachable { .. }) => {
                    sleep(Duration::from_millis(500)).await
                }
                result => return result,
            }
        }
        Err(AppError::EnsembleUnreachable { name: name.clone() })
    }
}

pub fn ensemble_name(members: &Members) -> EnsembleName {
    EnsembleName::new("test", members.namespace.as_str(), "zk")
}
