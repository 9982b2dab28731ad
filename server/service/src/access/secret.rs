//! Generates secrets from the system's random source. They are shown once and stored as hashes.

use base64::{Engine, engine::general_purpose::URL_SAFE_NO_PAD};
use sha2::{Digest, Sha256};

/// The prefix of every token, so that secret scanners can find leaked ones.
const PREFIX: &str = "mng_";

/// A token's secret: 256 random bits.
pub struct Token {
    pub secret: String,
    /// The secret's first characters.
    pub hint: String,
    /// The secret's SHA-256 hash.
    pub hash: [u8; 32],
}

pub fn generate_token() -> Token {
    let secret = format!("{PREFIX}{}", generate_url_safe());
    Token { hint: secret.chars().take(PREFIX.len() + 4).collect(), hash: sha256(&secret), secret }
}

/// Generates 256 random bits in URL-safe form, as used in sign-in links.
pub fn generate_url_safe() -> String {
    URL_SAFE_NO_PAD.encode(rand::random::<[u8; 32]>())
}

/// Returns the hash that is stored in place of a secret.
pub fn sha256(secret: &str) -> [u8; 32] {
    Sha256::digest(secret.as_bytes()).into()
}

/// Generates a password of 144 random bits.
pub(crate) fn generate_password() -> String {
    URL_SAFE_NO_PAD.encode(rand::random::<[u8; 18]>())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tokens_are_unique_with_a_short_hint() {
        let first = generate_token();
        let second = generate_token();
        assert_ne!(first.secret, second.secret);
        assert_eq!((first.secret.len(), first.hint.len()), (47, 8));
        assert!(first.secret.starts_with(&first.hint) && first.hint.starts_with("mng_"));
        assert_eq!(first.hash[..], Sha256::digest(first.secret.as_bytes())[..]);
    }
}
