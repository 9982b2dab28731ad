use super::*;

const AUTHORITY: &str = include_str!("fixtures/authority.pem");
/// As `openssl pkcs12 -nodes` prints a keystore: attributes, the client's certificate, its authority's, the key.
const CLIENT: &str = include_str!("fixtures/client.pem");
const ENCRYPTED: &str = include_str!("fixtures/encrypted.pem");

fn read(text: &str) -> Result<bool, PemFault> {
    drop(ring::default_provider().install_default());
    Certificates::read(text).map(|read| read.signs_in)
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
    let own = &certificates[..certificates.rfind("Bag Attributes").unwrap_or_default()];
    assert_eq!(read(""), Err(PemFault::NoAuthority));
    assert_eq!(read("open sesame"), Err(PemFault::NoAuthority));
    assert_eq!(read(key), Err(PemFault::OtherKey));
    assert_eq!(read(&format!("{AUTHORITY}{key}")), Err(PemFault::OtherKey));
    assert_eq!(read(&format!("{certificates}{ENCRYPTED}")), Err(PemFault::EncryptedKey));
    assert_eq!(read(&format!("{own}{key}")), Err(PemFault::NoAuthority), "the client certificate is not a CA");
    let broken = "-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n";
    assert_eq!(read(&format!("{AUTHORITY}{broken}")), Err(PemFault::BadKey));
}
