//! A client's requirements for connecting to an ensemble, as far as the objects, the polls and the
//! stored credentials show them.

use menagerie_model::{
    EnsembleName, EnsembleStatus,
    access::{Rights, Scheme},
    ensemble::security::{Security, SecurityState, TLS_PORT, tls_service},
    tenants::is_tenant_user,
};
use menagerie_view::ensemble::connect::{
    Authentication, ClientAccess, OwnTls, member_connect_string,
};

use super::EnsembleService;

impl EnsembleService {
    pub(super) fn client_access(&self, status: &EnsembleStatus, rights: &Rights) -> ClientAccess {
        let name = &status.name;
        let Some(observed) = self.state.observed(name) else { return ClientAccess::default() };
        let pods = || {
            status
                .members
                .iter()
                .filter_map(|member| Some((&member.pod, &member.facts.as_ref()?.uid)))
        };
        let requires_tls = pods().any(|(pod, uid)| self.state.is_tls_only(name, pod, uid));
        let tls_port = pods().find_map(|(pod, uid)| self.state.tls_port(name, pod, uid));
        let port = if requires_tls {
            tls_port.unwrap_or(observed.client_port)
        } else {
            observed.client_port
        };
        let credentials = self
            .access
            .usable_credentials(name)
            .into_iter()
            .filter(|stored| rights.may(stored.credential.verb, name));
        let methods = credentials.map(|stored| match stored.credential.scheme {
            Scheme::Digest => Authentication::Digest,
            Scheme::Sasl => Authentication::Sasl,
            Scheme::Super | Scheme::Tls => Authentication::Anonymous,
        });
        let access = ClientAccess {
            port,
            service: if port == observed.client_port {
                status.client_endpoint.clone()
            } else {
                None
            },
            members: member_connect_string(&self.state.server_hosts(name), &name.namespace, port),
            requires_tls,
            optional_tls_port: if requires_tls { None } else { observed.startup.secure_port },
            authentication: methods.max().unwrap_or_default(),
            ..ClientAccess::default()
        };
        match &observed.startup.security {
            Some(state) => self.with_own_security(name, state, access),
            None => access,
        }
    }

    /// Recommends what Menagerie has set up, as soon as every member offers it.
    fn with_own_security(
        &self,
        name: &EnsembleName,
        state: &SecurityState,
        mut access: ClientAccess,
    ) -> ClientAccess {
        for user in state.template.users.keys().filter(|user| !is_tenant_user(user)) {
            access.user_secrets.extend(
                state.usable_password(user).map(|generation| generation.secret(&name.name, user)),
            );
        }
        if !access.user_secrets.is_empty() {
            access.authentication = Authentication::Sasl;
        }
        if !state.all().all(|security| security.tls.is_some()) {
            return access;
        }
        let Some(source) = state.template.certificate_source() else {
            return access;
        };
        let ca_command = source.ca_command(&name.namespace, &name.name);
        ClientAccess {
            port: TLS_PORT,
            service: Some(format!("{}.{}.svc:{TLS_PORT}", tls_service(&name.name), name.namespace)),
            members: member_connect_string(
                &self.state.server_hosts(name),
                &name.namespace,
                TLS_PORT,
            ),
            requires_tls: true,
            optional_tls_port: None,
            own_tls: Some(OwnTls {
                ca_command,
                allows_plaintext: state.all().all(Security::allows_plaintext),
            }),
            ..access
        }
    }
}
