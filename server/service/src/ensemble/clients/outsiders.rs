//! Names the clients that lose their access when an ensemble requires SASL, or when a tenant's znodes are closed.
//!
//! Members don't list users. A session whose login no log has named counts as one without.

use std::{collections::BTreeSet, time::Duration};

use menagerie_model::{EnsembleName, ensemble::security::Security};
use menagerie_view::ensemble::{client::ClientSession, client_load::LoadQuery};

use super::{EnsembleService, workloads};

impl EnsembleService {
    /// Lists the workloads and addresses that aren't signed in as one of these users. `None` if a member doesn't list its sessions.
    pub(crate) async fn list_without_sasl(&self, name: &EnsembleName, security: &Security) -> Option<Vec<String>> {
        let mut clients = self.to_clients(name, &*self.read_sessions(name, Duration::ZERO).await, |_, _| {});
        clients.sessions.retain(|session| !session.is_own);
        self.describe_sessions(name, &mut clients.sessions).await;
        clients.sessions.retain(|session| !session.is_own && !users_of(session).any(|user| security.users.contains_key(user)));
        let (workloads, _) = workloads::group(clients.sessions, &LoadQuery::default());
        let names: BTreeSet<String> = workloads.iter().map(|workload| workload.key()).collect();
        (!names.is_empty() || clients.unreachable.is_empty()).then(|| names.into_iter().collect())
    }
}

/// Returns the names that a session has signed in with, each without the generation of its password.
fn users_of(session: &ClientSession) -> impl Iterator<Item = &str> {
    session.user.iter().flat_map(|logins| logins.split(',')).filter_map(|login| login.trim().split('@').next())
}
