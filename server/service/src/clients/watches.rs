//! Counts each client's watches. ZooKeeper fires no watches while it lists them, so members with many are skipped.

use std::collections::HashMap;

use futures::future::join_all;
use menagerie_core::{context::OpContext, error::Result};
use menagerie_kubernetes::Place;
use menagerie_model::{EnsembleName, Verb, ensemble::client::ClientSession, znode::ZnodePath};
use menagerie_zookeeper::{admin_server, clients::PathsBySession};
use tokio::time::timeout;

use super::{LIMIT, MAX_AGE, hex};
use crate::Services;

const MOST: u64 = 20_000;

impl Services {
    pub(super) async fn count_watches(&self, cx: &OpContext, name: &EnsembleName, sessions: &mut [ClientSession]) -> Result<()> {
        let places = self.places_of(name, &self.status_of(name)?.members);
        let fetch = async {
            let answers = join_all(places.iter().map(|(place, admin)| self.watches_at(name, place, *admin))).await;
            places.iter().zip(answers).filter_map(|((place, _), watched)| Some((place.pod.clone(), watched?))).collect()
        };
        let told = self.recent_clients.watches.get(name, MAX_AGE, fetch).await;
        let reach = cx.rights().paths(Verb::ZnodeRead, name);
        let is_seen = |path: &&String| ZnodePath::parse(path).is_ok_and(|path| reach.iter().any(|own| own.holds(&path)));
        for (pod, watched) in told.iter() {
            let counts: HashMap<String, u64> =
                watched.iter().map(|(id, paths)| (hex(*id), paths.iter().filter(is_seen).count() as u64)).collect();
            for session in sessions.iter_mut().filter(|session| session.member == *pod) {
                session.watches = Some(counts.get(&session.session).copied().unwrap_or_default());
            }
        }
        Ok(())
    }

    async fn watches_at(&self, name: &EnsembleName, place: &Place, admin: Option<u16>) -> Option<PathsBySession> {
        let (cluster, place) = (self.clusters.find(&name.cluster)?, Place { port: admin?, ..place.clone() });
        let open = async || timeout(LIMIT, cluster.open(&place)).await.ok()?.ok();
        admin_server::watch_count(open().await?, LIMIT).await.ok()?.filter(|count| *count <= MOST)?;
        admin_server::watches(open().await?, LIMIT).await.ok()?
    }
}
