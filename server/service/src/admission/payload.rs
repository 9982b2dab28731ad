//! Encodes the znode data and ACLs of a request. They are encrypted if a key is configured, and
//! otherwise stored as JSON, like undo data.

use menagerie_core::{
    cipher::Cipher,
    error::{Error, Result},
};
use menagerie_model::error::AppError;
use serde::{Serialize, de::DeserializeOwned};
use uuid::Uuid;

use super::AdmissionService;

const ENCRYPTED_PREFIX: &str = "encrypted:";

impl AdmissionService {
    pub(crate) fn encode_payload(&self, payload: &impl Serialize) -> Result<String> {
        encode(self.access.credentials().cipher(), payload)
    }

    pub(crate) fn decode_payload<T: DeserializeOwned>(&self, stored: &str) -> Result<T> {
        decode(self.access.credentials().cipher(), stored).ok_or_else(unreadable)
    }

    pub(crate) async fn load_payload<T: DeserializeOwned>(&self, request: Uuid) -> Result<T> {
        let stored = self.store.find_payload(request).await?;
        self.decode_payload(&stored.ok_or_else(erased)?)
    }

    /// Loads a payload and erases it, so that it can't be applied again.
    pub(crate) async fn take_payload<T: DeserializeOwned>(&self, request: Uuid) -> Result<T> {
        let stored = self.store.take_payload(request).await?;
        self.decode_payload(&stored.ok_or_else(erased)?)
    }
}

fn encode(cipher: Option<&Cipher>, payload: &impl Serialize) -> Result<String> {
    match cipher {
        Some(cipher) => Ok(format!("{ENCRYPTED_PREFIX}{}", cipher.encrypt(payload))),
        None => serde_json::to_string(payload).map_err(|error| {
            Error::internal("could not encode the data of a request").with_source(error)
        }),
    }
}

/// Drops the parser's message, because it could quote the data.
fn decode<T: DeserializeOwned>(cipher: Option<&Cipher>, stored: &str) -> Option<T> {
    match stored.strip_prefix(ENCRYPTED_PREFIX) {
        Some(encrypted) => cipher?.decrypt(encrypted),
        None => serde_json::from_str(stored).ok(),
    }
}

fn erased() -> Error {
    Error::new(AppError::PlanOutdated, "could not read the data of a request: it has been erased")
}

/// An internal error leaves the request open for a replica that can read it.
fn unreadable() -> Error {
    Error::internal(
        "could not read the data of a request: it was written with another encryption key or \
         release",
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn payload_needs_its_key_only_if_it_was_encrypted() {
        let [key, other] = ["a", "b"].map(|secret| Cipher::from_secret(&secret.into()));
        let encrypted = encode(Some(&key), &"password").unwrap();
        assert!(!encrypted.contains("password"));
        let readable = |stored: &str| {
            [Some(&key), Some(&other), None]
                .map(|key| decode::<String>(key, stored).as_deref() == Some("password"))
        };
        assert_eq!(readable(&encrypted), [true, false, false]);
        assert_eq!(readable(&encode(None, &"password").unwrap()), [true; 3]);
    }
}
