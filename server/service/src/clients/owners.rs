//! Names the client behind a session: from the members' lists while it is connected, and otherwise
//! from what the survey has recorded.

use std::{collections::BTreeMap, sync::Arc, time::Duration};

use menagerie_core::{context::RequestContext, error::LogError};
use menagerie_model::{
    EnsembleName, Uid,
    ensemble::client::{KnownClient, format_session_id, parse_session_id},
    znodes::Stat,
};
use menagerie_view::{
    ensemble::client::ClientSession,
    znodes::page::{QueueEntry, SessionOwner},
};
use tokio::time::{Instant, timeout};

use super::{ClientService, accepted_age};

/// The live views also work without Postgres.
const RECALL_TIMEOUT: Duration = Duration::from_secs(1);

impl ClientService {
    /// Finds the client that owns an ephemeral znode, and counts the ephemeral znodes of its host.
    pub(crate) async fn find_ephemeral_owner(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        stat: &Stat,
        is_refresh: bool,
    ) -> SessionOwner {
        let Some(owner) = &stat.ephemeral_owner else { return SessionOwner::Unknown };
        let requested_at = Instant::now();
        let Ok(readable) = self.readable(cx, name) else { return SessionOwner::Unknown };
        let name = &readable.host;
        let mut clients = self.connected_clients(&readable, accepted_age(is_refresh)).await;
        // The owner may have connected since.
        if clients.sessions.iter().all(|session| session.session != *owner) {
            clients = self.connected_clients(&readable, requested_at.elapsed()).await;
        }
        if let Some(mut client) =
            clients.sessions.iter().find(|session| session.session == *owner).cloned()
        {
            let same_host =
                clients.sessions.iter().filter(|session| session.host() == client.host());
            let znodes = same_host.filter_map(|session| session.ephemerals).sum();
            self.describe_sessions(name, std::slice::from_mut(&mut client)).await;
            return SessionOwner::Client { client: Box::new(client), znodes };
        }
        let last_seen = self
            .recall(name, &[owner.as_str()])
            .await
            .and_then(|mut known| known.remove(owner))
            .map(Box::new);
        SessionOwner::Unlisted { is_disconnected: clients.coverage.is_complete(), last_seen }
    }

    /// Fills in the client of each queue entry.
    pub(crate) async fn resolve_queue_clients(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        entries: &mut [QueueEntry],
        is_refresh: bool,
    ) {
        let Ok(readable) = self.readable(cx, name) else { return };
        let name = &readable.host;
        let clients = self.connected_clients(&readable, accepted_age(is_refresh)).await;
        let is_queued =
            |client: &ClientSession| entries.iter().any(|entry| entry.session == client.session);
        let mut queued: Vec<ClientSession> =
            clients.sessions.into_iter().filter(is_queued).collect();
        self.resolve_client_pods(name, &mut queued).await;
        let known = self
            .recall(name, &entries.iter().map(|entry| entry.session.as_str()).collect::<Vec<_>>())
            .await;
        let is_complete = known.is_some() && clients.coverage.is_complete();
        let mut known = known.unwrap_or_default();
        for session in queued {
            let client = known.entry(session.session.clone()).or_default();
            client.address = Some(session.host().to_owned());
            client.is_own |= session.is_own;
            client.pod = session.pod;
        }
        for entry in entries {
            entry.client = known.get(&entry.session).cloned();
            entry.is_unseen = is_complete && entry.client.is_none();
        }
    }

    /// Adds each session's pod and user, and labels those of other replicas.
    pub(super) async fn describe_sessions(
        &self,
        name: &EnsembleName,
        sessions: &mut [ClientSession],
    ) {
        self.resolve_client_pods(name, sessions).await;
        let known = self.recall_sessions(name, sessions).await.unwrap_or_default();
        add_records(sessions, &known);
    }

    /// Like [`Self::describe_sessions`] for the whole list, whose records are cached. If Postgres
    /// doesn't answer, the earlier ones stay.
    pub(super) async fn describe_all_sessions(
        &self,
        name: &EnsembleName,
        sessions: &mut [ClientSession],
        max_age: Duration,
    ) {
        self.resolve_client_pods(name, sessions).await;
        let recall = async |previous: Option<Arc<BTreeMap<String, KnownClient>>>| {
            self.recall_sessions(name, sessions)
                .await
                .or_else(|| previous.as_deref().cloned())
                .unwrap_or_default()
        };
        let known = self.cache.known.get(name, max_age, recall).await;
        add_records(sessions, &known);
    }

    async fn recall_sessions(
        &self,
        name: &EnsembleName,
        sessions: &[ClientSession],
    ) -> Option<BTreeMap<String, KnownClient>> {
        self.recall(
            name,
            &sessions.iter().map(|session| session.session.as_str()).collect::<Vec<_>>(),
        )
        .await
    }

    /// Returns what is recorded of these sessions, by their ID in hex. The caller must have
    /// authorized the request.
    pub(crate) async fn known_clients(
        &self,
        uid: &Uid,
        sessions: &[&str],
    ) -> menagerie_store::Result<BTreeMap<String, KnownClient>> {
        let ids: Vec<i64> = sessions.iter().copied().filter_map(parse_session_id).collect();
        Ok(self
            .store
            .client_sessions(uid, &ids)
            .await?
            .into_iter()
            .map(|(id, client)| (format_session_id(id), client))
            .collect())
    }

    /// Like [`Self::known_clients`] for the ensemble that has this name now, but returns `None` if
    /// Postgres doesn't answer.
    async fn recall(
        &self,
        name: &EnsembleName,
        sessions: &[&str],
    ) -> Option<BTreeMap<String, KnownClient>> {
        let observed = self.state.observed(name)?;
        let known = timeout(RECALL_TIMEOUT, self.known_clients(&observed.uid, sessions)).await;
        known
            .ok_or_debug("could not recall sessions in time")?
            .ok_or_debug("could not recall sessions")
    }
}

fn add_records(sessions: &mut [ClientSession], known: &BTreeMap<String, KnownClient>) {
    for session in sessions {
        if let Some(client) = known.get(&session.session) {
            session.is_own |= client.is_own;
            session.user.clone_from(&client.user);
        }
    }
}
