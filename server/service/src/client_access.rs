//! What a client needs to connect to an ensemble, as far as the objects, the polls and the stored credentials show it.

use menagerie_model::{
    EnsembleStatus,
    access::{Rights, Scheme},
    ensemble::connect::{Authentication, ClientAccess, member_connect_string},
};

use crate::Services;

impl Services {
    pub(crate) fn client_access(&self, status: &EnsembleStatus, rights: &Rights) -> ClientAccess {
        let name = &status.name;
        let Some(observed) = self.state.observed(name) else { return ClientAccess::default() };
        let pods = || status.members.iter().filter_map(|member| Some((&member.pod, &member.facts.as_ref()?.uid)));
        let requires_tls = pods().any(|(pod, uid)| self.state.is_tls_only(name, pod, uid));
        let tls_port = pods().find_map(|(pod, uid)| self.state.tls_port(name, pod, uid));
        let port = tls_port.filter(|_| requires_tls).unwrap_or(observed.client_port);
        let credentials = self.usable_credentials(name).into_iter().filter(|stored| rights.may(stored.credential.verb, name));
        let methods = credentials.map(|stored| match stored.credential.scheme {
            Scheme::Digest => Authentication::Digest,
            Scheme::Sasl => Authentication::Sasl,
            Scheme::Super | Scheme::Tls => Authentication::Anonymous,
        });
        ClientAccess {
            port,
            service: status.client_endpoint.clone().filter(|_| port == observed.client_port),
            members: member_connect_string(&self.state.server_hosts(name), &name.namespace, port),
            requires_tls,
            optional_tls_port: observed.startup.secure_port.filter(|_| !requires_tls),
            authentication: methods.max().unwrap_or_default(),
        }
    }
}
