//! The Secret of the super-user, which Menagerie uses to change the voters. The password is
//! generated once and never shown; pods only get its digest.

use base64::{Engine as _, engine::general_purpose::STANDARD};
use rand::{RngExt, distr::Alphanumeric};
use secrecy::{ExposeSecret, SecretString};
use serde_json::{Value, json};
use sha1::{Digest, Sha1};

pub(crate) const PASSWORD_KEY: &str = "password";
pub(crate) const DIGEST_KEY: &str = "digest";
/// 190 bits of entropy, so that the unsalted digest can't be brute-forced.
const PASSWORD_LENGTH: usize = 32;

pub(crate) fn generate_password() -> SecretString {
    rand::rng()
        .sample_iter(Alphanumeric)
        .take(PASSWORD_LENGTH)
        .map(char::from)
        .collect::<String>()
        .into()
}

pub(crate) fn body(password: &SecretString) -> Value {
    json!({
        "type": "Opaque",
        "stringData": {
            PASSWORD_KEY: password.expose_secret(),
            DIGEST_KEY: digest(password.expose_secret()),
        },
    })
}

/// Shown on the review page, before the password is generated.
pub(super) const PLACEHOLDER: &str = "(generated on creation, unless the Secret exists)";

pub(super) fn placeholder_body() -> Value {
    json!({
        "type": "Opaque",
        "stringData": {PASSWORD_KEY: PLACEHOLDER, DIGEST_KEY: "(super:BASE64(SHA-1))"},
    })
}

/// Computes `user:base64(sha1(user:password))`, like `DigestAuthenticationProvider.generateDigest`.
fn digest(password: &str) -> String {
    format!("super:{}", STANDARD.encode(Sha1::digest(format!("super:{password}"))))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn digest_matches_zookeeper() {
        // The example for `super:test` in the ZooKeeper Administrator's Guide.
        assert_eq!(digest("test"), "super:D/InIHSb7yEEbrWz8b9l71RjZJU=");
    }

    #[test]
    fn passwords_are_random_and_hidden_from_debug() {
        let first = generate_password();
        let second = generate_password();
        assert_ne!(first.expose_secret(), second.expose_secret());
        assert_eq!(first.expose_secret().len(), PASSWORD_LENGTH);
        assert!(!format!("{first:?}").contains(first.expose_secret()));
    }
}
