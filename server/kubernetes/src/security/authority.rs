//! The CA that Menagerie creates for one ensemble.
//!
//! The two private keys are in Secrets, and members mount only their own. The certificates are in a
//! ConfigMap, so that renewing them needs no permission to modify Secrets.

use k8s_openapi::api::core::v1::{ConfigMap, Secret};
use kube::{
    Api,
    api::{ApiResource, Patch},
};
use menagerie_model::ensemble::security::CertificateSource;
use rand::RngExt;
use rcgen::{
    BasicConstraints, CertificateParams, DistinguishedName, DnType, ExtendedKeyUsagePurpose, IsCa,
    Issuer, KeyPair, KeyUsagePurpose,
};
use secrecy::ExposeSecret;
use serde_json::{Value, json};
use time::Duration;

use super::LiveSecurity;
use crate::{
    Cluster, WriteError,
    owned::Parent,
    write::{patch_params, with_timeout},
};

/// Clients hold copies of the CA's certificate, so it is made to outlast the ensemble.
const CA_LIFETIME: Duration = Duration::days(20 * 365);
const MEMBER_LIFETIME: Duration = Duration::days(365);
/// Allows for nodes whose clocks are behind.
const BACKDATING: Duration = Duration::hours(1);

pub(super) fn ca_key_secret(ensemble: &str) -> String {
    format!("{ensemble}-ca-key")
}

pub(super) fn member_key_secret(ensemble: &str) -> String {
    format!("{ensemble}-tls-key")
}

/// Signs the CA's certificate and the members'. The CA's key and name stay the same, so earlier
/// copies of its certificate remain valid.
pub(super) fn issue(
    parent: &Parent,
    ca_key: &KeyPair,
    member_key: &KeyPair,
) -> Result<Value, rcgen::Error> {
    let mut ca = params(parent, &format!("{} CA", parent.ensemble.name), Vec::new(), CA_LIFETIME)?;
    ca.is_ca = IsCa::Ca(BasicConstraints::Constrained(0));
    ca.key_usages = vec![KeyUsagePurpose::KeyCertSign];
    // `localhost` is for port-forwards.
    let mut member = params(
        parent,
        &parent.ensemble.name,
        [parent.dns_names(), vec!["localhost".into()]].concat(),
        MEMBER_LIFETIME,
    )?;
    member.is_ca = IsCa::ExplicitNoCa;
    member.key_usages = vec![KeyUsagePurpose::DigitalSignature];
    member.extended_key_usages =
        vec![ExtendedKeyUsagePurpose::ServerAuth, ExtendedKeyUsagePurpose::ClientAuth];
    member.use_authority_key_identifier_extension = true;
    let ca_certificate = ca.self_signed(ca_key)?;
    let member_certificate = member.signed_by(member_key, &Issuer::new(ca, ca_key))?;
    Ok(json!({"ca.crt": ca_certificate.pem(), "tls.crt": member_certificate.pem()}))
}

fn params(
    parent: &Parent,
    common_name: &str,
    names: Vec<String>,
    lifetime: Duration,
) -> Result<CertificateParams, rcgen::Error> {
    let now = parent.now.to_datetime();
    let mut params = CertificateParams::new(names)?;
    params.distinguished_name = DistinguishedName::new();
    params
        .distinguished_name
        .push(DnType::OrganizationalUnitName, parent.ensemble.namespace.as_str());
    params.distinguished_name.push(DnType::CommonName, common_name);
    // By default it follows from the key, and would repeat.
    params.serial_number = Some(rand::rng().random::<u64>().into());
    params.not_before = now - BACKDATING;
    params.not_after = now + lifetime;
    Ok(params)
}

impl Cluster {
    pub(super) async fn create_authority(
        &self,
        parent: &Parent,
        dry_run: bool,
    ) -> Result<(), WriteError> {
        let ensemble = &parent.ensemble.name;
        for name in [ca_key_secret(ensemble), member_key_secret(ensemble)] {
            let key = KeyPair::generate().map_err(|error| refused(&name, &error))?;
            let body = json!({"immutable": true, "stringData": {"tls.key": key.serialize_pem()}});
            self.create_owned(parent, &ApiResource::erase::<Secret>(&()), &name, body, dry_run)
                .await?;
        }
        if dry_run {
            let name = CertificateSource::Menagerie.object_name(&parent.ensemble.name);
            return self
                .create_owned(parent, &ApiResource::erase::<ConfigMap>(&()), &name, json!({}), true)
                .await;
        }
        self.write_certificates(parent).await
    }

    /// Issues the members' certificate again. They load it without a restart.
    pub async fn renew_certificate(&self, live: &LiveSecurity) -> Result<(), WriteError> {
        self.write_certificates(&live.parent).await
    }

    async fn write_certificates(&self, parent: &Parent) -> Result<(), WriteError> {
        let ensemble = &parent.ensemble;
        let ca_secret = ca_key_secret(&ensemble.name);
        let ca_key = self.read_key_pair(&ensemble.namespace, &ca_secret).await?;
        let member_key =
            self.read_key_pair(&ensemble.namespace, &member_key_secret(&ensemble.name)).await?;
        let certificates =
            issue(parent, &ca_key, &member_key).map_err(|error| refused(&ca_secret, &error))?;
        let body = json!({"data": certificates});
        let name = CertificateSource::Menagerie.object_name(&ensemble.name);
        self.create_owned(
            parent,
            &ApiResource::erase::<ConfigMap>(&()),
            &name,
            body.clone(),
            false,
        )
        .await?;
        let maps: Api<ConfigMap> = Api::namespaced(self.client.clone(), &ensemble.namespace);
        with_timeout(
            format!("ConfigMap {name}"),
            maps.patch_metadata(&name, &patch_params(false), &Patch::Merge(&body)),
        )
        .await
        .map(drop)
    }

    async fn read_key_pair(&self, namespace: &str, secret: &str) -> Result<KeyPair, WriteError> {
        let text = self.read_secret_key(namespace, secret, "tls.key").await?;
        KeyPair::from_pem(text.expose_secret()).map_err(|error| refused(secret, &error))
    }
}

fn refused(secret: &str, error: &rcgen::Error) -> WriteError {
    WriteError::Refused { object: format!("Secret {secret}"), message: error.to_string() }
}
