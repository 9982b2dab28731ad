//! Reads the members' certificate, and checks it before any member starts with it.

use std::{collections::BTreeMap, time::Duration};

use k8s_openapi::api::core::v1::{ConfigMap, Secret};
use kube::{Api, api::DynamicObject};
use menagerie_core::tls;
use menagerie_model::{
    EnsembleName, Timestamp,
    actions::security::{CertificateProblem, SecurityFact},
    ensemble::{
        diagnostics::Validity,
        security::{CertificateSource, tls_service},
    },
};
use rustls::{
    CertificateError, RootCertStore, SignatureAlgorithm,
    client::{verify_server_cert_signed_by_trust_anchor, verify_server_name},
    pki_types::{CertificateDer, PrivateKeyDer, ServerName, UnixTime, pem::PemObject},
    server::{ParsedCertificate, WebPkiClientVerifier},
    sign::CertifiedKey,
};
use x509_cert::{Certificate, der::Decode, time::Time};

use super::dependency::certificate_resource;
use crate::{Cluster, WriteError, write::with_timeout};

const MAX_CONDITION_CHARS: usize = 500;

/// The keys of a Secret or ConfigMap.
type Files = BTreeMap<String, Vec<u8>>;

impl Cluster {
    /// Reads the certificates of the source's CA, as PEM.
    pub async fn read_ca(
        &self,
        name: &EnsembleName,
        source: &CertificateSource,
    ) -> Result<Option<String>, WriteError> {
        let files = self.certificate_files(name, source).await?;
        Ok(files.and_then(|mut files| String::from_utf8(files.remove("ca.crt")?).ok()))
    }

    /// Reads the certificates of the source's CA and the members' own, as PEM.
    pub async fn read_ca_and_certificate(
        &self,
        name: &EnsembleName,
        source: &CertificateSource,
    ) -> Result<Option<String>, WriteError> {
        let Some(files) = self.certificate_files(name, source).await? else { return Ok(None) };
        let texts: Vec<_> = ["ca.crt", "tls.crt"]
            .into_iter()
            .filter_map(|key| files.get(key))
            .map(|text| String::from_utf8_lossy(text))
            .collect();
        Ok(Some(texts.join("\n")))
    }

    /// Returns when the members' certificate is valid, or `None` if there is no readable one.
    pub async fn certificate_validity(
        &self,
        name: &EnsembleName,
        source: &CertificateSource,
    ) -> Result<Option<Validity>, WriteError> {
        Ok(self
            .certificate_files(name, source)
            .await?
            .and_then(|files| validity(certificates(&files, "tls.crt").ok()?.first()?)))
    }

    /// Checks what can be known about a source before anything is created.
    pub async fn check_source(
        &self,
        name: &EnsembleName,
        headless_service: &str,
        source: &CertificateSource,
        now: Timestamp,
    ) -> Result<Option<SecurityFact>, WriteError> {
        match source {
            CertificateSource::Menagerie => Ok(None),
            CertificateSource::Issuer(_) | CertificateSource::ClusterIssuer(_) => {
                let has_cert_manager = self.serves(&certificate_resource()).await?;
                if has_cert_manager { Ok(None) } else { Ok(Some(SecurityFact::NoCertManager)) }
            }
            CertificateSource::Secret(secret) => {
                let files = self.certificate_files(name, source).await?;
                let hosts =
                    [tls_service(&name.name), format!("{}-0.{headless_service}", name.name)];
                let hosts = hosts.map(|host| format!("{host}.{}.svc", name.namespace));
                let checked =
                    files.ok_or(CertificateProblem::NoSecret).and_then(|files| check(&files, now));
                let leaf = match checked {
                    Ok(leaf) => leaf,
                    Err(problem) => {
                        return Ok(Some(SecurityFact::Certificate {
                            secret: secret.clone(),
                            problem,
                        }));
                    }
                };
                let names = missing_names(&leaf, hosts);
                if names.is_empty() {
                    Ok(None)
                } else {
                    Ok(Some(SecurityFact::NamesMissing { names }))
                }
            }
        }
    }

    /// Returns why members couldn't start with the certificate in the source's Secret now.
    pub async fn certificate_problem(
        &self,
        name: &EnsembleName,
        source: &CertificateSource,
        now: Timestamp,
    ) -> Result<Option<CertificateProblem>, WriteError> {
        if *source == CertificateSource::Menagerie {
            return Ok(None);
        }
        if let Some(files) = self.certificate_files(name, source).await? {
            return Ok(check(&files, now).err());
        }
        let condition = if matches!(source, CertificateSource::Secret(_)) {
            None
        } else {
            self.issuing_condition(name, source).await?
        };
        Ok(Some(condition.map_or(CertificateProblem::NoSecret, CertificateProblem::NotIssued)))
    }

    /// Returns what cert-manager says about a Certificate that isn't ready. `Issuing` has the
    /// issuer's error, if there is one.
    async fn issuing_condition(
        &self,
        name: &EnsembleName,
        source: &CertificateSource,
    ) -> Result<Option<String>, WriteError> {
        let object = source.object_name(&name.name);
        let api: Api<DynamicObject> =
            Api::namespaced_with(self.client.clone(), &name.namespace, &certificate_resource());
        let Some(certificate) =
            with_timeout(format!("Certificate {object}"), api.get_opt(&object)).await?
        else {
            return Ok(None);
        };
        let conditions = certificate.data["status"]["conditions"]
            .as_array()
            .map(Vec::as_slice)
            .unwrap_or_default();
        let message = ["Issuing", "Ready"].into_iter().find_map(|kind| {
            let failed = conditions
                .iter()
                .find(|condition| condition["type"] == kind && condition["status"] == "False")?;
            failed["message"].as_str()
        });
        Ok(message.map(|message| message.chars().take(MAX_CONDITION_CHARS).collect()))
    }

    async fn certificate_files(
        &self,
        name: &EnsembleName,
        source: &CertificateSource,
    ) -> Result<Option<Files>, WriteError> {
        let object = source.object_name(&name.name);
        if *source == CertificateSource::Menagerie {
            let maps: Api<ConfigMap> = Api::namespaced(self.client.clone(), &name.namespace);
            let map = with_timeout(format!("ConfigMap {object}"), maps.get_opt(&object)).await?;
            return Ok(map.map(|map| {
                map.data.into_iter().flatten().map(|(key, text)| (key, text.into_bytes())).collect()
            }));
        }
        let secrets: Api<Secret> = Api::namespaced(self.client.clone(), &name.namespace);
        let secret = with_timeout(format!("Secret {object}"), secrets.get_opt(&object)).await?;
        // Any other Secret counts as missing, or a plan would tell a user without access to Secrets
        // which ones exist.
        let data =
            secret.and_then(|secret| secret.data).filter(|data| data.contains_key("tls.crt"));
        Ok(data.map(|data| data.into_iter().map(|(key, bytes)| (key, bytes.0)).collect()))
    }
}

/// Checks that members can present the certificate, as servers and to each other, and returns it.
fn check(files: &Files, now: Timestamp) -> Result<CertificateDer<'static>, CertificateProblem> {
    let provider = tls::provider();
    let mut chain = certificates(files, "tls.crt")?;
    let trusted = certificates(files, "ca.crt")?;
    let key = files.get("tls.key").and_then(|text| PrivateKeyDer::from_pem_slice(text).ok());
    let key = key.ok_or_else(|| CertificateProblem::Missing("tls.key".into()))?;
    let key =
        provider.key_provider.load_private_key(key).map_err(|_| CertificateProblem::WrongKey)?;
    let leaf = chain.remove(0);
    let parsed = ParsedCertificate::try_from(&leaf)
        .map_err(|_| CertificateProblem::Missing("tls.crt".into()))?;
    let is_supported =
        matches!(key.algorithm(), SignatureAlgorithm::RSA | SignatureAlgorithm::ECDSA);
    if !is_supported || CertifiedKey::new(vec![leaf.clone()], key).keys_match().is_err() {
        return Err(CertificateProblem::WrongKey);
    }
    if !validity(&leaf).is_some_and(|validity| (validity.from..=validity.until).contains(&now)) {
        return Err(CertificateProblem::NotValidNow);
    }
    if !trusted.contains(&leaf) {
        let mut roots = RootCertStore::empty();
        roots.add_parsable_certificates(trusted);
        let now = UnixTime::since_unix_epoch(Duration::from_millis(now.ms().unsigned_abs()));
        let algorithms = provider.signature_verification_algorithms.all;
        verify_server_cert_signed_by_trust_anchor(&parsed, &roots, &chain, now, algorithms)
            .map_err(classify)?;
        let verifier = WebPkiClientVerifier::builder_with_provider(roots.into(), provider).build();
        verifier
            .map_err(|_| CertificateProblem::Untrusted)?
            .verify_client_cert(&leaf, &chain, now)
            .map_err(classify)?;
    }
    Ok(leaf.clone())
}

fn classify(error: rustls::Error) -> CertificateProblem {
    match error {
        rustls::Error::InvalidCertificate(
            CertificateError::InvalidPurpose | CertificateError::InvalidPurposeContext { .. },
        ) => CertificateProblem::WrongUsage,
        _ => CertificateProblem::Untrusted,
    }
}

/// Returns at least one certificate.
fn certificates(
    files: &Files,
    key: &str,
) -> Result<Vec<CertificateDer<'static>>, CertificateProblem> {
    let parsed = files
        .get(key)
        .and_then(|text| CertificateDer::pem_slice_iter(text).collect::<Result<Vec<_>, _>>().ok());
    parsed
        .filter(|parsed| !parsed.is_empty())
        .ok_or_else(|| CertificateProblem::Missing(key.into()))
}

fn validity(certificate: &CertificateDer<'_>) -> Option<Validity> {
    let validity = Certificate::from_der(certificate).ok()?.tbs_certificate().validity().to_owned();
    Some(Validity {
        from: to_timestamp(validity.not_before)?,
        until: to_timestamp(validity.not_after)?,
    })
}

fn to_timestamp(time: Time) -> Option<Timestamp> {
    Some(Timestamp::from_ms(time.to_unix_duration().as_millis().try_into().ok()?))
}

fn missing_names(
    leaf: &CertificateDer<'_>,
    hosts: impl IntoIterator<Item = String>,
) -> Vec<String> {
    hosts.into_iter().filter(|host| !is_named(leaf, host)).collect()
}

fn is_named(leaf: &CertificateDer<'_>, host: &str) -> bool {
    let Ok(certificate) = ParsedCertificate::try_from(leaf) else { return false };
    ServerName::try_from(host).is_ok_and(|name| verify_server_name(&certificate, &name).is_ok())
}

#[cfg(test)]
mod tests {
    use rcgen::KeyPair;

    use super::{super::authority::issue, *};
    use crate::owned::Parent;

    const NOW: Timestamp = Timestamp::from_ms(1_795_442_537_000);

    fn issued(ca_key: &KeyPair) -> Files {
        let parent = Parent {
            ensemble: EnsembleName::new("alpha", "shop", "zk"),
            config_map_uid: String::new(),
            is_adopted: false,
            headless_service: "peers".into(),
            selector: BTreeMap::new(),
            now: NOW,
            certificates: (&menagerie_core::config::ClusterConfig::named("alpha".into())).into(),
        };
        let key = KeyPair::generate().unwrap();
        let mut files = issue(&parent, ca_key, &key).unwrap();
        files["tls.key"] = key.serialize_pem().into();
        files
            .as_object()
            .unwrap()
            .iter()
            .map(|(key, text)| (key.clone(), text.as_str().unwrap().into()))
            .collect()
    }

    #[test]
    fn renewed_certificate_passes_with_an_earlier_copy_of_the_ca() {
        let ca_key = KeyPair::generate().unwrap();
        let mut renewed = issued(&ca_key);
        renewed.insert("ca.crt".into(), issued(&ca_key)["ca.crt"].clone());
        let leaf = check(&renewed, NOW).unwrap();
        let hosts = ["zk-tls.shop.svc", "zk-8.peers.shop.svc.cluster.local", "zk-tls.other.svc"]
            .map(String::from);
        assert_eq!(missing_names(&leaf, hosts), ["zk-tls.other.svc"]);
    }

    #[test]
    fn check_names_what_is_wrong() {
        let [good, other] = [(); 2].map(|()| issued(&KeyPair::generate().unwrap()));
        for (key, content, problem) in [
            ("ca.crt", Vec::new(), CertificateProblem::Missing("ca.crt".into())),
            ("tls.key", b"\xff\xfe".into(), CertificateProblem::Missing("tls.key".into())),
            ("tls.key", other["tls.key"].clone(), CertificateProblem::WrongKey),
            ("ca.crt", other["ca.crt"].clone(), CertificateProblem::Untrusted),
        ] {
            let mut files = good.clone();
            files.insert(key.into(), content);
            assert_eq!(check(&files, NOW), Err(problem), "{key}");
        }
        assert_eq!(
            check(&good, NOW.plus_ms(366 * 86_400_000)),
            Err(CertificateProblem::NotValidNow)
        );
    }
}
