//! Cuts the connections to servers outside Kubernetes that an ensemble may no longer use, also
//! those of running work.

use std::{collections::HashMap, net::SocketAddr};

use menagerie_model::{EnsembleName, Uid};
use menagerie_zookeeper::session::{Connection, Session};
use parking_lot::Mutex;

use super::SessionService;

/// The connections of the open sessions, by ensemble.
#[derive(Default)]
pub(super) struct AddressConnections {
    by_ensemble: Mutex<HashMap<EnsembleName, Vec<OpenConnection>>>,
}

struct OpenConnection {
    /// The ensemble for which it was opened.
    uid: Option<Uid>,
    address: Option<SocketAddr>,
    connection: Connection,
}

impl SessionService {
    /// Records a session of the ensemble that had this UID when it was asked for. Cuts it if that
    /// ensemble or address has gone since.
    pub(super) fn track_connection(
        &self,
        name: &EnsembleName,
        uid: Option<Uid>,
        session: &Session,
    ) {
        let addresses = self.state.observed(name).and_then(|observed| observed.addresses.clone());
        // A load balancer has its label twice: as a member without an address, and as an entry
        // point.
        let endpoints = addresses.iter().flat_map(|addresses| addresses.endpoints());
        let address = endpoints
            .filter(|endpoint| endpoint.label == session.pod)
            .find_map(|endpoint| endpoint.address());
        let connection = session.connection();
        let mut by_ensemble = self.address_connections.by_ensemble.lock();
        let open = by_ensemble.entry(name.clone()).or_default();
        if open.iter().any(|other| other.connection == connection) {
            return;
        }
        open.push(OpenConnection { uid, address, connection });
        drop(by_ensemble);
        self.cut_stale_connections(name);
    }

    /// Cuts the connections to every address that the fleet state no longer has for this ensemble.
    pub fn cut_stale_connections(&self, name: &EnsembleName) {
        let mut by_ensemble = self.address_connections.by_ensemble.lock();
        let Some(open) = by_ensemble.get_mut(name) else { return };
        let observed = self.state.observed(name);
        let uid = observed.as_ref().map(|observed| &observed.uid);
        let addresses = observed.as_ref().and_then(|observed| observed.addresses.as_ref());
        let usable: Vec<SocketAddr> = addresses
            .iter()
            .flat_map(|addresses| addresses.endpoints())
            .filter_map(|endpoint| endpoint.address())
            .collect();
        open.retain(|open| open.connection.is_in_use());
        let is_stale = |open: &mut OpenConnection| {
            open.uid.as_ref() != uid
                || open.address.is_none_or(|address| !usable.contains(&address))
        };
        for stale in open.extract_if(.., is_stale) {
            stale.connection.cut();
            self.close_sessions(name);
        }
        if open.is_empty() {
            by_ensemble.remove(name);
        }
    }
}
