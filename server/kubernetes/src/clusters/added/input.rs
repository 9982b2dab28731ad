//! Validates what an administrator pastes. Authority and token are also accepted in base64, as
//! `kubectl get secret` prints them.

use base64::{Engine, engine::general_purpose::STANDARD};
use http::Uri;
use menagerie_model::clusters::ConnectionError;
use rustls::{
    RootCertStore,
    pki_types::{CertificateDer, pem::PemObject},
};
use secrecy::SecretString;

const MAX_SERVER_LEN: usize = 500;
const MAX_AUTHORITY_LEN: usize = 32 * 1024;
const MAX_TOKEN_LEN: usize = 8 * 1024;
/// The bytes in one 64-character line of PEM.
const PEM_LINE_BYTES: usize = 48;

/// Accepts an `https` URL without user, query or fragment. It may have a path, as it does behind
/// Rancher.
pub fn normalize_server(input: &str) -> Result<String, ConnectionError> {
    let text = trim(input).trim_end_matches('/');
    let is_plain = text.len() <= MAX_SERVER_LEN
        && text.chars().all(|c| c.is_ascii_graphic() && !"@?#".contains(c));
    let is_valid =
        is_plain && text.starts_with("https://") && text.parse().is_ok_and(|uri| has_host(&uri));
    if is_valid { Ok(text.to_owned()) } else { Err(ConnectionError::NotHttps) }
}

fn has_host(uri: &Uri) -> bool {
    let Some(authority) = uri.authority() else { return false };
    let has_valid_port = authority.port_u16().is_some() || authority.as_str() == authority.host();
    !authority.host().is_empty() && has_valid_port
}

/// Returns only the certificates as PEM, so that a key pasted along with them is neither stored nor
/// shown. Empty input stays empty.
pub fn normalize_authority(input: &str) -> Result<String, ConnectionError> {
    let text = trim(input);
    if text.is_empty() {
        return Ok(String::new());
    }
    if text.len() > MAX_AUTHORITY_LEN {
        return Err(ConnectionError::NotCertificates);
    }
    let decoded = decode_base64(text);
    let lines: Vec<&str> = decoded.as_deref().unwrap_or(text).lines().map(str::trim).collect();
    Ok(parse_authority(&lines.join("\n"))?.iter().map(|der| to_pem(der)).collect())
}

fn to_pem(der: &[u8]) -> String {
    let lines: Vec<String> = der.chunks(PEM_LINE_BYTES).map(|line| STANDARD.encode(line)).collect();
    format!("-----BEGIN CERTIFICATE-----\n{}\n-----END CERTIFICATE-----\n", lines.join("\n"))
}

/// Returns one or more certificates in DER.
pub(super) fn parse_authority(pem: &str) -> Result<Vec<Vec<u8>>, ConnectionError> {
    let mut certificates = Vec::new();
    for der in CertificateDer::pem_slice_iter(pem.as_bytes()) {
        let der = der.map_err(|_| ConnectionError::NotCertificates)?;
        RootCertStore::empty().add(der.clone()).map_err(|_| ConnectionError::NotCertificates)?;
        certificates.push(der.to_vec());
    }
    if certificates.is_empty() {
        return Err(ConnectionError::NotCertificates);
    }
    Ok(certificates)
}

/// Accepts one word of visible ASCII. Returns `None` for empty input.
pub fn normalize_token(input: &str) -> Result<Option<SecretString>, ConnectionError> {
    let text = trim(input);
    // Only a JSON Web Token is decoded, because an opaque token may look like base64 itself.
    let token = decode_base64(text)
        .filter(|decoded| decoded.starts_with("eyJ"))
        .unwrap_or_else(|| text.to_owned());
    if token.len() > MAX_TOKEN_LEN || !token.bytes().all(|byte| byte.is_ascii_graphic()) {
        return Err(ConnectionError::NotAToken);
    }
    Ok((!token.is_empty()).then(|| token.into()))
}

fn trim(input: &str) -> &str {
    input.trim_start_matches('\u{feff}').trim()
}

fn decode_base64(text: &str) -> Option<String> {
    String::from_utf8(STANDARD.decode(text.split_whitespace().collect::<String>()).ok()?).ok()
}

#[cfg(test)]
mod tests {
    use proptest::{prelude::*, test_runner::RngSeed};
    use secrecy::ExposeSecret;

    use super::*;

    #[test]
    fn server_must_be_a_plain_https_url() {
        for valid in [
            "https://k8s.example:6443",
            "https://[2001:db8::1]",
            "https://rancher.example/k8s/clusters/c-1",
        ] {
            assert_eq!(normalize_server(&format!(" {valid}/\n")).as_deref(), Ok(valid));
        }
        for invalid in [
            "k8s.example",
            "http://k8s.example",
            "https://",
            "https://u:p@k8s.example",
            "https://k8s.example:99999",
            "https://k8s.example?a",
        ] {
            assert_eq!(normalize_server(invalid), Err(ConnectionError::NotHttps), "{invalid}");
        }
    }

    #[test]
    fn token_is_decoded_only_if_it_is_an_encoded_jwt() {
        for (input, expected) in [
            ("\u{feff}eyJh.b.c\r\n", "eyJh.b.c"),
            (&*STANDARD.encode("eyJh.b.c"), "eyJh.b.c"),
            ("YWJj", "YWJj"),
        ] {
            assert_eq!(normalize_token(input).unwrap().unwrap().expose_secret(), expected);
        }
        assert!(normalize_token("two words").is_err());
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() })]

        #[test]
        fn normalized_server_stays_the_same(input in "https://[a-c:/.\\[\\]0-9]{0,12}.{0,2}") {
            if let Ok(server) = normalize_server(&input) {
                prop_assert_eq!(normalize_server(&server), Ok(server.clone()));
            }
        }

        #[test]
        fn arbitrary_text_is_no_authority(input in "(-----BEGIN CERTIFICATE-----\n)?[A-Za-z0-9+/=.]{1,80}(\n-----END CERTIFICATE-----)?") {
            prop_assert_eq!(normalize_authority(&input), Err(ConnectionError::NotCertificates));
        }
    }
}
