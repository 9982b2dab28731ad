//! Argon2id password hashing with the library's defaults (19 MiB, 2 passes: OWASP's minimum).
//!
//! Only a few hashes run at a time, on blocking threads, so that password guessing cannot exhaust memory and CPU.

use std::{sync::Arc, time::Duration};

use argon2::{
    Argon2,
    password_hash::{PasswordHash, PasswordHasher, PasswordVerifier, SaltString},
};
use menagerie_core::error::{Error, Result};
use menagerie_model::error::AppError;
use secrecy::{ExposeSecret, SecretString};
use tokio::{sync::Semaphore, task::spawn_blocking, time::timeout};

const AT_ONCE: usize = 2;
/// The longest that a sign-in waits for a permit.
const TURN: Duration = Duration::from_secs(5);

/// Stands in for the hash of an unknown name, so that a sign-in takes as long as with a known one.
const DUMMY_HASH: &str = "$argon2id$v=19$m=19456,t=2,p=1$AAAAAAAAAAAAAAAAAAAAAA$AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA";

/// Hashes and verifies passwords.
#[derive(Clone, Debug)]
pub(super) struct Passwords {
    turns: Arc<Semaphore>,
}

impl Default for Passwords {
    fn default() -> Self {
        Self { turns: Arc::new(Semaphore::new(AT_ONCE)) }
    }
}

impl Passwords {
    /// Returns whether the password matches the hash. Without a hash, takes just as long and returns `false`.
    pub(super) async fn matches(&self, hash: Option<String>, password: SecretString) -> Result<bool> {
        self.in_turn(move || {
            let is_known = hash.is_some();
            let is_right = verify_now(hash.as_deref().unwrap_or(DUMMY_HASH), &password);
            Ok(is_known && is_right)
        })
        .await
    }

    pub(super) async fn hash(&self, password: SecretString) -> Result<String> {
        self.in_turn(move || hash_now(&password)).await
    }

    async fn in_turn<T: Send + 'static>(&self, work: impl FnOnce() -> Result<T> + Send + 'static) -> Result<T> {
        let Ok(Ok(turn)) = timeout(TURN, self.turns.clone().acquire_owned()).await else {
            let wait_s = TURN.as_secs() as u32;
            return Err(Error::new(AppError::SignInSlowed { wait_s }, "could not verify a password: too many requests are queued"));
        };
        let done = spawn_blocking(move || {
            let answer = work();
            drop(turn);
            answer
        });
        done.await.map_err(|error| Error::internal("could not verify a password").because(error))?
    }
}

fn hash_now(password: &SecretString) -> Result<String> {
    let failed = |error: argon2::password_hash::Error| Error::internal("could not hash a password").because(error.to_string());
    let salt = SaltString::encode_b64(&rand::random::<[u8; 16]>()).map_err(failed)?;
    let hash = Argon2::default().hash_password(password.expose_secret().as_bytes(), &salt).map_err(failed)?;
    Ok(hash.to_string())
}

fn verify_now(hash: &str, password: &SecretString) -> bool {
    PasswordHash::new(hash).is_ok_and(|hash| Argon2::default().verify_password(password.expose_secret().as_bytes(), &hash).is_ok())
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
        let real = hash_now(&"right".into()).unwrap();
        let cost = |text| {
            let hash = PasswordHash::new(text).unwrap();
            (
                hash.algorithm,
                hash.version,
                hash.params,
                hash.salt.unwrap().decode_b64(&mut [0; 64]).unwrap().len(),
                hash.hash.unwrap().len(),
            )
        };
        assert_eq!(cost(DUMMY_HASH), cost(&real));
    }
}
