//! The objects that a [`Security`] needs beside the StatefulSet.

use k8s_openapi::api::core::v1::{ConfigMap, Secret, Service};
use kube::api::{ApiResource, GroupVersionKind};
use menagerie_model::{
    Permission,
    ensemble::security::{
        CertificateSource, Generation, MENAGERIE_USER, SUPER_USER, Security, TLS_PORT, tls_service,
    },
    plan::DiffLine,
};
use secrecy::ExposeSecret;
use serde_json::{Value, json};

use super::authority::{ca_key_secret, member_key_secret};
use crate::{
    Cluster, WriteError,
    bundle::{secret, yaml_lines},
    owned::Parent,
};

pub(super) const PASSWORD_KEY: &str = secret::PASSWORD_KEY;
pub(super) const MEMBERS_KEY: &str = "members";
const MAX_COMMON_NAME_LEN: usize = 64;
const CERT_MANAGER: &str = "cert-manager.io";

/// Needed only for certificates from cert-manager.
pub const MANAGE_CERTIFICATES: &[Permission] = &[
    Permission::new("get", CERT_MANAGER, "certificates"),
    Permission::new("create", CERT_MANAGER, "certificates"),
    Permission::new("delete", CERT_MANAGER, "certificates"),
];

/// Returns the Secret with Menagerie's and the members' SASL passwords.
pub(super) fn internal_secret(ensemble: &str, generation: Generation) -> String {
    format!("{ensemble}-sasl-{}", generation.0)
}

/// Returns the file with which a Java client signs in.
pub(crate) fn jaas_config(login: &str, password: &str) -> String {
    let module = "org.apache.zookeeper.server.auth.DigestLoginModule";
    format!("Client {{\n  {module} required username=\"{login}\" password=\"{password}\";\n}};\n")
}

pub(super) fn certificate_resource() -> ApiResource {
    ApiResource::from_gvk(&GroupVersionKind::gvk(CERT_MANAGER, "v1", "Certificate"))
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Dependency {
    UserPassword(String, Generation),
    SuperPassword(Generation),
    InternalPasswords(Generation),
    Certificate(CertificateSource),
    TlsService,
}

impl Parent {
    /// Returns the host names that clients use: those of the TLS Service, and a wildcard for the
    /// members.
    pub(super) fn dns_names(&self) -> Vec<String> {
        let namespace = &self.ensemble.namespace;
        let service = tls_service(&self.ensemble.name);
        let mut names = vec![service.clone(), format!("{service}.{namespace}")];
        for host in [service, format!("*.{}", self.headless_service)] {
            let qualified = format!("{host}.{namespace}.svc");
            names.push(format!("{qualified}.{}", self.certificates.domain));
            names.push(qualified);
        }
        names
    }

    /// Returns one of the [`Self::dns_names`] that fits into a common name, without which Vault's
    /// roles refuse a request.
    fn common_name(&self) -> String {
        let service = tls_service(&self.ensemble.name);
        let qualified = format!("{service}.{}.svc", self.ensemble.namespace);
        if qualified.len() <= MAX_COMMON_NAME_LEN { qualified } else { service }
    }
}

impl Dependency {
    pub fn all_of(security: &Security) -> Vec<Self> {
        let own_generations = || security.super_user.all().copied();
        let mut all: Vec<Self> = own_generations().map(Self::SuperPassword).collect();
        if security.has_sasl() {
            all.extend(own_generations().map(Self::InternalPasswords));
        }
        all.extend(
            security
                .passwords()
                .map(|(user, generation)| Self::UserPassword(user.to_owned(), generation)),
        );
        all.extend(security.trusted_sources().cloned().map(Self::Certificate));
        if security.tls.is_some() {
            all.push(Self::TlsService);
        }
        all
    }

    /// Returns those that a new ensemble doesn't have anyway.
    pub fn added_by(security: &Security) -> Vec<Self> {
        Self::all_of(security)
            .into_iter()
            .filter(|dependency| *dependency != Self::SuperPassword(Generation::FIRST))
            .collect()
    }

    pub const fn is_password(&self) -> bool {
        matches!(self, Self::UserPassword(..) | Self::SuperPassword(_) | Self::InternalPasswords(_))
    }

    /// Returns the kind and name of each object that Menagerie creates for it.
    fn objects(&self, ensemble: &str) -> Vec<(ApiResource, String)> {
        let secret = |name: String| (ApiResource::erase::<Secret>(&()), name);
        match self {
            Self::UserPassword(user, generation) => vec![secret(generation.secret(ensemble, user))],
            Self::SuperPassword(generation) => {
                vec![secret(generation.secret(ensemble, SUPER_USER))]
            }
            Self::InternalPasswords(generation) => {
                vec![secret(internal_secret(ensemble, *generation))]
            }
            Self::Certificate(source @ CertificateSource::Menagerie) => {
                let certificates =
                    (ApiResource::erase::<ConfigMap>(&()), source.object_name(ensemble));
                vec![
                    secret(ca_key_secret(ensemble)),
                    secret(member_key_secret(ensemble)),
                    certificates,
                ]
            }
            Self::Certificate(CertificateSource::Secret(_)) => Vec::new(),
            Self::Certificate(issuer) => {
                vec![(certificate_resource(), issuer.object_name(ensemble))]
            }
            Self::TlsService => vec![(ApiResource::erase::<Service>(&()), tls_service(ensemble))],
        }
    }

    /// Builds its only object, with new passwords. Menagerie's CA has several, which depend on each
    /// other.
    fn body(&self, parent: &Parent) -> Value {
        match self {
            Self::UserPassword(user, generation) => {
                let login = generation.login(user);
                let password = secret::generate_password();
                let password = password.expose_secret();
                let jaas = jaas_config(&login, password);
                json!({
                    "immutable": true,
                    "stringData": {"username": login, PASSWORD_KEY: password, "jaas.conf": jaas},
                })
            }
            Self::SuperPassword(_) => secret::body(&secret::generate_password()),
            Self::InternalPasswords(_) => {
                let [own, members] = [secret::generate_password(), secret::generate_password()];
                json!({
                    "immutable": true,
                    "stringData": {
                        MENAGERIE_USER: own.expose_secret(),
                        MEMBERS_KEY: members.expose_secret(),
                    },
                })
            }
            Self::Certificate(source) => {
                let issuers = &parent.certificates.issuers;
                let kind = if matches!(source, CertificateSource::ClusterIssuer(_)) {
                    &issuers.cluster_kind
                } else {
                    &issuers.kind
                };
                json!({"spec": {
                    "secretName": source.object_name(&parent.ensemble.name),
                    "issuerRef": {"group": issuers.group, "kind": kind, "name": source.name()},
                    // Java rejects a certificate with an empty subject unless its names are marked
                    // as critical.
                    "subject": {"organizations": ["ZooKeeper"]},
                    "commonName": parent.common_name(),
                    "dnsNames": parent.dns_names(),
                    "usages": [
                        "digital signature", "key encipherment", "server auth", "client auth",
                    ],
                }})
            }
            Self::TlsService => {
                json!({
                    "spec": {
                        "selector": parent.selector,
                        "ports": [{
                            "name": "secure-client",
                            "port": TLS_PORT,
                            "targetPort": TLS_PORT,
                        }],
                    },
                })
            }
        }
    }

    /// Returns the title and content of each object, for review.
    pub fn describe(&self, parent: &Parent) -> Vec<(String, Vec<DiffLine>)> {
        let is_generated =
            self.is_password() || *self == Self::Certificate(CertificateSource::Menagerie);
        let mut objects = Vec::new();
        for (resource, name) in self.objects(&parent.ensemble.name) {
            let body =
                if is_generated { json!({"data": "(generated)"}) } else { self.body(parent) };
            let title = format!("{} {}/{name}", resource.kind, parent.ensemble.namespace);
            objects.push((title, yaml_lines(&body)));
        }
        objects
    }
}

impl Cluster {
    /// Creates the objects that don't exist yet.
    pub(crate) async fn create_dependency(
        &self,
        parent: &Parent,
        dependency: &Dependency,
        dry_run: bool,
    ) -> Result<(), WriteError> {
        if *dependency == Dependency::Certificate(CertificateSource::Menagerie) {
            return self.create_authority(parent, dry_run).await;
        }
        for (resource, name) in dependency.objects(&parent.ensemble.name) {
            self.create_owned(parent, &resource, &name, dependency.body(parent), dry_run).await?;
        }
        Ok(())
    }

    pub(super) async fn delete_dependency(
        &self,
        parent: &Parent,
        dependency: &Dependency,
    ) -> Result<(), WriteError> {
        for (resource, name) in dependency.objects(&parent.ensemble.name) {
            self.delete_owned(&parent.ensemble, &resource, &name).await?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use menagerie_core::config::IssuersConfig;
    use menagerie_model::{EnsembleName, Timestamp};

    use super::*;
    use crate::owned::CertificateSettings;

    #[test]
    fn certificate_has_the_clusters_domain_and_issuer_and_a_common_name_that_fits() {
        let issuers = IssuersConfig {
            group: "pca.example".into(),
            kind: "PcaIssuer".into(),
            cluster_kind: "PcaClusterIssuer".into(),
        };
        for (namespace, common_name) in
            [("shop".to_owned(), "zk-tls.shop.svc"), ("n".repeat(60), "zk-tls")]
        {
            let parent = Parent {
                ensemble: EnsembleName::new("alpha", &namespace, "zk"),
                config_map_uid: String::new(),
                is_adopted: false,
                headless_service: "peers".into(),
                selector: Default::default(),
                now: Timestamp::from_ms(0),
                certificates: CertificateSettings {
                    domain: "corp.internal".into(),
                    issuers: issuers.clone(),
                },
            };
            let spec = Dependency::Certificate(CertificateSource::ClusterIssuer("root".into()))
                .body(&parent)["spec"]
                .take();
            assert_eq!(
                spec["issuerRef"],
                json!({"group": "pca.example", "kind": "PcaClusterIssuer", "name": "root"})
            );
            assert_eq!(spec["commonName"], common_name);
            let names = spec["dnsNames"].as_array().unwrap();
            assert!(
                names.contains(&json!(common_name))
                    && names.contains(&json!(format!("*.peers.{namespace}.svc.corp.internal")))
            );
        }
    }
}
