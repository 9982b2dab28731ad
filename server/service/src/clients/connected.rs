//! Tells who is connected, for the changes that should wait until nobody is.

use std::time::Duration;

use menagerie_core::{context::RequestContext, error::LogError};
use menagerie_model::EnsembleName;
use menagerie_view::ensemble::{
    client::{ClientSession, Connected, ConnectedClient},
    client_load::{ClientOwner, LoadQuery},
};

use super::{ClientService, MAX_AGE, workloads};

impl ClientService {
    /// Lists the workloads and addresses of the connected clients, without Menagerie.
    pub(crate) async fn list_connected(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
    ) -> Connected {
        let Some(readable) =
            self.readable(cx, name).ok_or_debug("could not list the connected clients")
        else {
            return Connected::default();
        };
        let mut clients = Box::pin(self.connected_clients(&readable, MAX_AGE)).await;
        self.describe_sessions(&readable.host, &mut clients.sessions).await;
        // A session whose user is unknown may be the tenant's.
        let is_undecided = |session: &ClientSession| {
            session.user.is_none() && !session.is_own && !readable.includes(session)
        };
        let is_complete =
            clients.coverage.has_all_clients() && !clients.sessions.iter().any(is_undecided);
        clients.sessions.retain(|session| readable.includes(session));
        let (workloads, more) = workloads::group(clients.sessions, &LoadQuery::default());
        let others = workloads.iter().filter(|workload| workload.owner != ClientOwner::Menagerie);
        let clients = others.map(|workload| ConnectedClient {
            name: workload.key(),
            sessions: workload.figures.sessions,
            ephemerals: workload.figures.ephemerals,
        });
        Connected { clients: clients.collect(), is_complete: is_complete && more == 0 }
    }

    /// Returns whether the members, asked now, list a session that isn't Menagerie's. `None` if
    /// some sessions are unknown.
    pub(crate) async fn has_other_clients(&self, name: &EnsembleName) -> Option<bool> {
        let mut clients =
            self.to_clients(name, &*self.read_sessions(name, Duration::ZERO).await, |_, _| {});
        clients.sessions.retain(|session| !session.is_own);
        self.describe_sessions(name, &mut clients.sessions).await;
        let has_others = clients.sessions.iter().any(|session| !session.is_own);
        if !has_others && !clients.coverage.has_all_clients() {
            return None;
        }
        Some(has_others)
    }
}
