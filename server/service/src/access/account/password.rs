//! Argon2id password hashing with the library's defaults (19 MiB, 2 passes: OWASP's minimum).
//!
//! Only a few hashes run at a time, on blocking threads, so that password guessing cannot exhaust
//! memory and CPU.

use std::{sync::Arc, time::Duration};

use argon2::{
    Argon2,
    password_hash::{PasswordHasher, PasswordVerifier, phc::PasswordHash},
};
use menagerie_core::error::{Error, Result};
use menagerie_model::error::AppError;
use secrecy::{ExposeSecret, SecretString};
use tokio::{sync::Semaphore, task::spawn_blocking, time::timeout};

const MAX_CONCURRENT_HASHES: usize = 2;
/// The longest that a sign-in waits for a permit.
const QUEUE_TIMEOUT: Duration = Duration::from_secs(5);

/// Stands in for the hash of an unknown name, so that a sign-in takes as long as with a known one.
const DUMMY_HASH: &str = "$argon2id$v=19$m=19456,t=2,p=1$AAAAAAAAAAAAAAAAAAAAAA$AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA";

/// Hashes and verifies passwords.
#[derive(Clone, Debug)]
pub(super) struct Passwords {
    permits: Arc<Semaphore>,
}

impl Default for Passwords {
    fn default() -> Self {
        Self { permits: Arc::new(Semaphore::new(MAX_CONCURRENT_HASHES)) }
    }
}

impl Passwords {
    /// Returns whether the password matches the hash. Without a hash, takes just as long and
    /// returns `false`.
    pub(super) async fn matches(
        &self,
        hash: Option<String>,
        password: SecretString,
    ) -> Result<bool> {
        self.run_limited(move || {
            let is_known = hash.is_some();
            let is_match = verify_blocking(hash.as_deref().unwrap_or(DUMMY_HASH), &password);
            Ok(is_known && is_match)
        })
        .await
    }

    pub(super) async fn hash(&self, password: SecretString) -> Result<String> {
        self.run_limited(move || hash_blocking(&password)).await
    }

    async fn run_limited<T: Send + 'static>(
        &self,
        work: impl FnOnce() -> Result<T> + Send + 'static,
    ) -> Result<T> {
        let Ok(Ok(permit)) = timeout(QUEUE_TIMEOUT, self.permits.clone().acquire_owned()).await
        else {
            let wait_s = QUEUE_TIMEOUT.as_secs() as u32;
            return Err(Error::new(
                AppError::SignInThrottled { wait_s },
                "could not verify a password: too many requests are queued",
            ));
        };
        let task = spawn_blocking(move || {
            let result = work();
            drop(permit);
            result
        });
        task.await
            .map_err(|error| Error::internal("could not verify a password").with_source(error))?
    }
}

fn hash_blocking(password: &SecretString) -> Result<String> {
    let hash =
        Argon2::default().hash_password(password.expose_secret().as_bytes()).map_err(|error| {
            Error::internal("could not hash a password").with_source(error.to_string())
        })?;
    Ok(hash.to_string())
}

fn verify_blocking(hash: &str, password: &SecretString) -> bool {
    PasswordHash::new(hash).is_ok_and(|hash| {
        Argon2::default().verify_password(password.expose_secret().as_bytes(), &hash).is_ok()
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn only_the_correct_password_matches() {
        let passwords = Passwords::default();
        let hash = passwords.hash("right".into()).await.unwrap();
        assert!(hash.starts_with("$argon2id$v=19$m=19456,t=2,p=1$"));
        assert!(passwords.matches(Some(hash.clone()), "right".into()).await.unwrap());
        assert!(!passwords.matches(Some(hash), "wrong".into()).await.unwrap());
        assert!(!passwords.matches(Some("no hash".into()), "".into()).await.unwrap());
    }

    #[tokio::test]
    async fn missing_hash_never_matches() {
        assert!(!Passwords::default().matches(None, "nobody".into()).await.unwrap());
    }

    #[test]
    fn dummy_hash_costs_as_much_as_a_real_one() {
        let real = hash_blocking(&"right".into()).unwrap();
        let cost = |text| {
            let hash = PasswordHash::new(text).unwrap();
            (
                hash.algorithm,
                hash.version,
                hash.params,
                hash.salt.unwrap().len(),
                hash.hash.unwrap().len(),
            )
        };
        assert_eq!(cost(DUMMY_HASH), cost(&real));
    }
}
