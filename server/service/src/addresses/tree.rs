//! Decides whether a changed connect string leads to the tree that the ensemble had.

use menagerie_core::{
    addresses::{EnsembleAddress, HostPort},
    observed::Endpoint,
};

use super::{AddressService, hosts::ResolvedHost};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum TreeProof {
    /// Every new host was listed or a member before, or shares a session with one that was.
    Same,
    /// Every new host has refused such a session.
    Other,
    Unknown,
}

impl AddressService {
    /// Giving up TLS is never proven harmless, because the stored passwords would then go out in
    /// clear.
    pub(super) async fn compare_trees(
        &self,
        before: &EnsembleAddress,
        after: &EnsembleAddress,
        hosts: &[ResolvedHost],
    ) -> TreeProof {
        if before.uses_tls && !after.uses_tls {
            return TreeProof::Unknown;
        }
        let known = self.known_endpoints(before);
        let mut has_known_host = false;
        let mut added = Vec::new();
        for ResolvedHost { entry, ips } in hosts {
            if before.connect_string.hosts.contains(entry) {
                has_known_host = true;
                continue;
            }
            if ips.is_empty() {
                return TreeProof::Unknown;
            }
            for ip in ips {
                let label = HostPort { host: ip.to_string(), port: entry.port }.to_string();
                let endpoint =
                    Endpoint { label, host: entry.host.clone(), port: entry.port, ip: Ok(*ip) };
                if known.iter().any(|known| known.address() == endpoint.address()) {
                    has_known_host = true;
                } else {
                    added.push(endpoint);
                }
            }
        }
        let answers =
            self.sessions.check_quorum((before, &known), (after, &added)).await.unwrap_or_default();
        let have_all_answered = |is_shared| {
            added.iter().all(|endpoint| answers.get(&endpoint.label) == Some(&is_shared))
        };
        if have_all_answered(true) {
            TreeProof::Same
        } else if have_all_answered(false) && !has_known_host {
            TreeProof::Other
        } else {
            TreeProof::Unknown
        }
    }

    /// Returns the given hosts and proven members of this address, if this replica follows it
    /// already.
    fn known_endpoints(&self, address: &EnsembleAddress) -> Vec<Endpoint> {
        let Some(observed) = self.state.observed(&address.name) else { return Vec::new() };
        if observed.client_endpoint != Some(address.connect_string.to_string()) {
            return Vec::new();
        }
        observed
            .addresses
            .iter()
            .flat_map(|addresses| addresses.endpoints())
            .filter(|endpoint| endpoint.ip.is_ok())
            .cloned()
            .collect()
    }
}
