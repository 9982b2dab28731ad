//! Encrypts values stored in browsers and the database. The key is derived from a configured secret
//! that all replicas share.

use base64::{Engine, engine::general_purpose::URL_SAFE_NO_PAD};
use ring::aead::{AES_256_GCM, Aad, LessSafeKey, NONCE_LEN, Nonce, UnboundKey};
use secrecy::{ExposeSecret, SecretString};
use serde::{Serialize, de::DeserializeOwned};
use sha2::{Digest, Sha256};

/// An AES-256-GCM key.
pub struct Cipher(LessSafeKey);

impl std::fmt::Debug for Cipher {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Cipher")
    }
}

impl Cipher {
    #[expect(clippy::expect_used, reason = "a SHA-256 digest has the length of an AES-256 key")]
    pub fn from_secret(secret: &SecretString) -> Self {
        let key = Sha256::new()
            .chain_update("menagerie: what others keep\n")
            .chain_update(secret.expose_secret())
            .finalize();
        Self(LessSafeKey::new(UnboundKey::new(&AES_256_GCM, &key).expect("a key of 32 bytes")))
    }

    /// Encrypts a value as text for cookies and columns. A value that is too large yields an empty
    /// string, which fails to decrypt.
    pub fn encrypt(&self, value: &impl Serialize) -> String {
        let nonce = rand::random::<[u8; NONCE_LEN]>();
        let mut buffer = serde_json::to_vec(value).unwrap_or_default();
        match self.0.seal_in_place_append_tag(
            Nonce::assume_unique_for_key(nonce),
            Aad::empty(),
            &mut buffer,
        ) {
            Ok(()) => URL_SAFE_NO_PAD.encode([&nonce[..], &buffer].concat()),
            Err(_) => String::new(),
        }
    }

    /// Decrypts a value. Returns `None` if it was modified or encrypted with another secret.
    pub fn decrypt<T: DeserializeOwned>(&self, encrypted: &str) -> Option<T> {
        let mut bytes = URL_SAFE_NO_PAD.decode(encrypted).ok()?;
        let (nonce, buffer) = bytes.split_at_mut_checked(NONCE_LEN)?;
        let nonce = Nonce::try_assume_unique_for_key(nonce).ok()?;
        serde_json::from_slice(self.0.open_in_place(nonce, Aad::empty(), buffer).ok()?).ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn decrypt_rejects_wrong_key_and_tampering() {
        let cipher = Cipher::from_secret(&"a".into());
        let other = Cipher::from_secret(&"b".into());
        let encrypted = cipher.encrypt(&("mei", 3));
        assert_eq!(cipher.decrypt::<(String, i32)>(&encrypted), Some(("mei".into(), 3)));
        assert!(other.decrypt::<(String, i32)>(&encrypted).is_none() && !encrypted.contains("mei"));
        assert_ne!(cipher.encrypt(&("mei", 3)), encrypted, "each encryption uses a new nonce");
        for index in 0..encrypted.len() {
            let mut tampered = encrypted.clone().into_bytes();
            tampered[index] = if tampered[index] == b'A' { b'Q' } else { b'A' };
            assert!(
                cipher.decrypt::<(String, i32)>(&String::from_utf8(tampered).unwrap()).is_none(),
                "{index}"
            );
        }
        assert!(cipher.decrypt::<String>("").is_none() && cipher.decrypt::<String>("né").is_none());
    }
}
