use super::*;

const AUTHORITY: &str = include_str!("fixtures/authority.pem");
/// As `openssl pkcs12 -nodes` prints a keystore: attributes, the client's certificate, its
/// authority's, the key.
const CLIENT: &str = include_str!("fixtures/client.pem");
const ENCRYPTED: &str = include_str!("fixtures/encrypted.pem");

fn read(text: &str) -> Result<bool, PemError> {
    Certificates::parse(text).map(|read| read.has_client_certificate)
}

#[test]
fn client_certificate_is_detected_by_its_key() {
    assert_eq!(read(AUTHORITY), Ok(false));
    assert_eq!(read(CLIENT), Ok(true));
    assert_eq!(read(&CLIENT.replace('\n', "\r\n")), Ok(true), "as a browser sends it");
    let (certificates, key) = CLIENT.split_at(CLIENT.rfind("Bag Attributes").unwrap());
    assert_eq!(read(&format!("{key}{certificates}")), Ok(true), "in any order");
}

#[test]
fn unusable_pem_reports_the_cause() {
    let (certificates, key) = CLIENT.split_at(CLIENT.rfind("Bag Attributes").unwrap());
    let client_only = &certificates[..certificates.rfind("Bag Attributes").unwrap_or_default()];
    assert_eq!(read(""), Err(PemError::NoAuthority));
    assert_eq!(read("open sesame"), Err(PemError::NoAuthority));
    assert_eq!(read(key), Err(PemError::OtherKey));
    assert_eq!(read(&format!("{AUTHORITY}{key}")), Err(PemError::OtherKey));
    assert_eq!(read(&format!("{certificates}{ENCRYPTED}")), Err(PemError::EncryptedKey));
    assert_eq!(
        read(&format!("{client_only}{key}")),
        Err(PemError::NoAuthority),
        "the client certificate is not a CA"
    );
    let broken = "-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n";
    assert_eq!(read(&format!("{AUTHORITY}{broken}")), Err(PemError::BadKey));
}
