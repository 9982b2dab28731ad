//! Names the clients that lose their access when an ensemble requires SASL, or when a tenant's
//! znodes are closed.
//!
//! Members don't list users. A session whose login no log has named counts as one without.

use std::{collections::BTreeSet, time::Duration};

use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::{
    EnsembleName,
    ensemble::{client::parse_session_id, security::Security},
    tenants::Tenant,
};
use menagerie_view::ensemble::{
    client::{ClientSession, Connected, ConnectedClient},
    client_load::LoadQuery,
};

use super::{ClientService, MAX_AGE, watches::MemberWatches, workloads};

impl ClientService {
    /// Lists the workloads and addresses that aren't signed in as one of these users. `None` if a
    /// member doesn't list its sessions.
    pub(crate) async fn list_without_sasl(
        &self,
        name: &EnsembleName,
        security: &Security,
    ) -> Option<Vec<String>> {
        let mut clients =
            self.to_clients(name, &*self.read_sessions(name, Duration::ZERO).await, |_, _| {});
        clients.sessions.retain(|session| !session.is_own);
        self.describe_sessions(name, &mut clients.sessions).await;
        clients.sessions.retain(|session| {
            !session.is_own && !users_of(session).any(|user| security.users.contains_key(user))
        });
        let (workloads, _) = workloads::group(clients.sessions, &LoadQuery::default());
        let names: BTreeSet<String> = workloads.iter().map(|workload| workload.key()).collect();
        (!names.is_empty() || clients.coverage.has_all_clients())
            .then(|| names.into_iter().collect())
    }

    /// Lists the clients that have ephemeral znodes or watches in a tenant's chroot, and aren't
    /// signed in as that tenant.
    pub(crate) async fn list_outsiders(
        &self,
        cx: &RequestContext,
        tenant: &Tenant,
    ) -> Result<Connected> {
        let readable = self.readable(cx, &tenant.name)?;
        let (mut clients, listed) = tokio::join!(
            Box::pin(self.connected_clients(&readable, MAX_AGE)),
            self.read_watches(&readable.host, MAX_AGE)
        );
        let count_watches = |session: &ClientSession| match listed.get(&session.member)? {
            MemberWatches::Listed(paths) => {
                readable.count(paths.get(parse_session_id(&session.session)?))
            }
            MemberWatches::Crowded(_) | MemberWatches::Unlisted => None,
        };
        let is_known = clients
            .sessions
            .iter()
            .all(|session| session.ephemerals.is_some() && count_watches(session).is_some());
        clients.sessions.retain(|session| {
            !session.znodes.is_empty() || count_watches(session).is_some_and(|count| count > 0)
        });
        self.describe_sessions(&readable.host, &mut clients.sessions).await;
        clients
            .sessions
            .retain(|session| !session.is_own && users_of(session).all(|user| user != tenant.user));
        let (workloads, more) = workloads::group(clients.sessions, &LoadQuery::default());
        let outsiders = workloads.iter().map(|workload| ConnectedClient {
            name: workload.key(),
            sessions: workload.figures.sessions,
            ephemerals: workload.figures.ephemerals,
        });
        Ok(Connected {
            clients: outsiders.collect(),
            is_complete: is_known && clients.coverage.has_all_clients() && more == 0,
        })
    }
}

/// Returns the names that a session has signed in with, each without the generation of its
/// password.
fn users_of(session: &ClientSession) -> impl Iterator<Item = &str> {
    session
        .user
        .iter()
        .flat_map(|logins| logins.split(','))
        .filter_map(|login| login.trim().split('@').next())
}
