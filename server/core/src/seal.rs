//! Encrypts values stored in browsers and the database. The key is derived from a configured secret that all replicas share.

use base64::{Engine, engine::general_purpose::URL_SAFE_NO_PAD};
use ring::aead::{AES_256_GCM, Aad, LessSafeKey, NONCE_LEN, Nonce, UnboundKey};
use secrecy::{ExposeSecret, SecretString};
use serde::{Serialize, de::DeserializeOwned};
use sha2::{Digest, Sha256};

/// An AES-256-GCM key.
pub struct Seal(LessSafeKey);

impl std::fmt::Debug for Seal {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Cipher")
    }
}

impl Seal {
    #[expect(clippy::expect_used, reason = "a SHA-256 digest has the length of an AES-256 key")]
    pub fn of(secret: &SecretString) -> Self {
        let key = Sha256::new().chain_update("menagerie: what others keep\n").chain_update(secret.expose_secret()).finalize();
        Self(LessSafeKey::new(UnboundKey::new(&AES_256_GCM, &key).expect("a key of 32 bytes")))
    }

    /// Encrypts a value as text for cookies and columns. A value that is too large yields an empty string, which fails to decrypt.
    pub fn close(&self, what: &impl Serialize) -> String {
        let nonce = rand::random::<[u8; NONCE_LEN]>();
        let mut text = serde_json::to_vec(what).unwrap_or_default();
        match self.0.seal_in_place_append_tag(Nonce::assume_unique_for_key(nonce), Aad::empty(), &mut text) {
            Ok(()) => URL_SAFE_NO_PAD.encode([&nonce[..], &text].concat()),
            Err(_) => String::new(),
        }
    }

    /// Decrypts a value. Returns `None` if it was modified or encrypted with another secret.
    pub fn open<T: DeserializeOwned>(&self, closed: &str) -> Option<T> {
        let mut bytes = URL_SAFE_NO_PAD.decode(closed).ok()?;
        let (nonce, text) = bytes.split_at_mut_checked(NONCE_LEN)?;
        let nonce = Nonce::try_assume_unique_for_key(nonce).ok()?;
        serde_json::from_slice(self.0.open_in_place(nonce, Aad::empty(), text).ok()?).ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn decrypt_rejects_wrong_key_and_tampering() {
        let (own, other) = (Seal::of(&"a".into()), Seal::of(&"b".into()));
        let closed = own.close(&("mei", 3));
        assert_eq!(own.open::<(String, i32)>(&closed), Some(("mei".into(), 3)));
        assert!(other.open::<(String, i32)>(&closed).is_none() && !closed.contains("mei"));
        assert_ne!(own.close(&("mei", 3)), closed, "each encryption uses a new nonce");
        for at in 0..closed.len() {
            let mut changed = closed.clone().into_bytes();
            changed[at] = if changed[at] == b'A' { b'Q' } else { b'A' };
            assert!(own.open::<(String, i32)>(&String::from_utf8(changed).unwrap()).is_none(), "{at}");
        }
        assert!(own.open::<String>("").is_none() && own.open::<String>("né").is_none());
    }
}
