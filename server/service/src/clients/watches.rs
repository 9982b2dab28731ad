//! Counts each client's watches. ZooKeeper fires no watches while it lists them, so members with many are skipped.

use std::collections::HashMap;

use futures::future::join_all;
use menagerie_core::{context::RequestContext, error::Result};
use menagerie_kubernetes::PodPort;
use menagerie_model::{EnsembleName, Verb, ensemble::client::ClientSession, znode::ZnodePath};
use menagerie_zookeeper::{admin_server, clients::PathsBySession};
use tokio::time::timeout;

use super::{MAX_AGE, QUERY_TIMEOUT, format_session_id};
use crate::Services;

const MAX_WATCHES: u64 = 20_000;

impl Services {
    pub(super) async fn count_watches(&self, cx: &RequestContext, name: &EnsembleName, sessions: &mut [ClientSession]) -> Result<()> {
        let targets = self.member_ports(name, &self.status_of(name)?.members);
        let fetch = async {
            let responses = join_all(targets.iter().map(|(target, admin_port)| self.fetch_watches(name, target, *admin_port))).await;
            targets.iter().zip(responses).filter_map(|((target, _), watched)| Some((target.pod.clone(), watched?))).collect()
        };
        let by_pod = self.client_cache.watches.get(name, MAX_AGE, fetch).await;
        let readable = cx.rights().paths(Verb::ZnodeRead, name);
        let is_readable = |path: &&String| ZnodePath::parse(path).is_ok_and(|path| readable.iter().any(|root| root.contains(&path)));
        for (pod, watched) in by_pod.iter() {
            let counts: HashMap<String, u64> =
                watched.iter().map(|(id, paths)| (format_session_id(*id), paths.iter().filter(is_readable).count() as u64)).collect();
            for session in sessions.iter_mut().filter(|session| session.member == *pod) {
                session.watches = Some(counts.get(&session.session).copied().unwrap_or_default());
            }
        }
        Ok(())
    }

    async fn fetch_watches(&self, name: &EnsembleName, target: &PodPort, admin_port: Option<u16>) -> Option<PathsBySession> {
        let cluster = self.clusters.find(&name.cluster)?;
        let target = PodPort { port: admin_port?, ..target.clone() };
        let open = async || timeout(QUERY_TIMEOUT, cluster.open_stream(&target)).await.ok()?.ok();
        admin_server::watch_count(open().await?, QUERY_TIMEOUT).await.ok()?.filter(|count| *count <= MAX_WATCHES)?;
        admin_server::watches(open().await?, QUERY_TIMEOUT).await.ok()?
    }
}
