//! Rate limiting of sign-in attempts, counted in Postgres so that all replicas share the limit. An
//! attempt is counted before the password is checked, so concurrent attempts all count.

use menagerie_model::Timestamp;
use sha2::{Digest, Sha256};
use sqlx::{PgConnection, types::time::OffsetDateTime};

use crate::{Result, Store, error::run_query};

/// Wrong passwords for one name before the first wait.
pub const FREE_TRIES_BY_NAME: i32 = 5;
/// Wrong passwords from one origin before the first wait. It is higher because many users may share
/// an address.
pub const FREE_TRIES_BY_ORIGIN: i32 = 20;
/// The first wait; each further wrong password doubles it.
const INITIAL_WAIT_MS: i64 = 30_000;
/// The cap on the wait, so that knowing an account's name isn't enough to lock it permanently.
const MAX_WAIT_MS: i64 = 15 * 60_000;
/// The time after the last failure at which the count resets.
const RESET_AFTER_MS: i64 = 60 * 60_000;

/// Whether a password may be tried now.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Attempt {
    /// The attempt may proceed. If it fails, `tries_left` more are allowed before throttling
    /// starts.
    Allowed { tries_left: u8 },
    /// The caller must wait. `is_first` marks the first refusal of this wait, which is the one to
    /// audit.
    Throttled { wait_s: u32, is_first: bool },
}

impl Store {
    /// Counts a sign-in attempt against the name and the origin, unless either is throttled.
    pub async fn begin_attempt(&self, name: &str, origin: &str, now: Timestamp) -> Result<Attempt> {
        run_query("count a sign-in", async {
            let mut tx = self.begin().await?;
            let by_name =
                lock_count(&mut tx, "name", &hash_key(name), FREE_TRIES_BY_NAME, now).await?;
            let by_origin =
                lock_count(&mut tx, "origin", &hash_key(origin), FREE_TRIES_BY_ORIGIN, now).await?;
            let wait_ms = by_name.wait_ms(now).max(by_origin.wait_ms(now));
            let limiting =
                if by_name.wait_ms(now) >= by_origin.wait_ms(now) { by_name } else { by_origin };
            let is_throttled = wait_ms > 0;
            for (kind, key, count) in
                [("name", hash_key(name), by_name), ("origin", hash_key(origin), by_origin)]
            {
                let after = if is_throttled {
                    FailureCount { is_audited: true, ..count }
                } else {
                    count.with_attempt(now)
                };
                save_count(&mut tx, kind, &key, after).await?;
            }
            tx.commit().await?;
            if is_throttled {
                return Ok(Attempt::Throttled {
                    wait_s: u32::try_from((wait_ms + 999) / 1000).unwrap_or(u32::MAX),
                    is_first: !limiting.is_audited,
                });
            }
            let left = (by_name.free_tries - by_name.failures - 1)
                .max(0)
                .min((by_origin.free_tries - by_origin.failures - 1).max(0));
            Ok(Attempt::Allowed { tries_left: u8::try_from(left).unwrap_or(0) })
        })
        .await
    }

    /// Clears a name's failures after a successful sign-in, and refunds the origin's attempt.
    pub async fn clear_attempts(&self, name: &str, origin: &str) -> Result<()> {
        run_query("clear failed sign-ins", async {
            let mut tx = self.begin().await?;
            sqlx::query!(
                "delete from sign_in_attempt where kind = 'name' and key_hash = $1",
                hash_key(name)
            )
            .execute(&mut *tx)
            .await?;
            sqlx::query!(
                "update sign_in_attempt set failures = greatest(failures - 1, 0)
                 where kind = 'origin' and key_hash = $1",
                hash_key(origin)
            )
            .execute(&mut *tx)
            .await?;
            tx.commit().await
        })
        .await
    }

    /// Deletes expired counts and returns how many there were.
    pub async fn sweep_attempts(&self, now: Timestamp) -> Result<u64> {
        let query = sqlx::query!(
            "delete from sign_in_attempt where last_at < $1",
            now.plus_ms(-RESET_AFTER_MS).to_datetime()
        );
        Ok(run_query("remove old sign-in counts", query.execute(&self.pool)).await?.rows_affected())
    }
}

fn hash_key(text: &str) -> Vec<u8> {
    Sha256::digest(text.trim().to_lowercase().as_bytes()).to_vec()
}

/// Reads a key's count and locks it until the transaction ends. Names are locked before origins, so
/// two sign-ins can't deadlock.
async fn lock_count(
    tx: &mut PgConnection,
    kind: &str,
    key: &[u8],
    free_tries: i32,
    now: Timestamp,
) -> sqlx::Result<FailureCount> {
    sqlx::query!(
        "insert into sign_in_attempt (kind, key_hash, failures, last_at) values ($1, $2, 0, $3)
         on conflict do nothing",
        kind,
        key,
        now.to_datetime(),
    )
    .execute(&mut *tx)
    .await?;
    let row = sqlx::query!(
        "select failures, last_at, noted from sign_in_attempt where kind = $1 \
         and key_hash = $2 for update",
        kind,
        key
    )
    .fetch_one(tx)
    .await?;
    let last_at: OffsetDateTime = row.last_at;
    Ok(FailureCount {
        failures: row.failures,
        last_at: last_at.into(),
        is_audited: row.noted,
        free_tries,
    }
    .reset_if_expired(now))
}

async fn save_count(
    tx: &mut PgConnection,
    kind: &str,
    key: &[u8],
    count: FailureCount,
) -> sqlx::Result<()> {
    sqlx::query!(
        "update sign_in_attempt set failures = $3, last_at = $4, noted = $5
         where kind = $1 and key_hash = $2",
        kind,
        key,
        count.failures,
        count.last_at.to_datetime(),
        count.is_audited,
    )
    .execute(tx)
    .await
    .map(drop)
}

/// Failures counted under one key.
#[derive(Clone, Copy, Debug)]
struct FailureCount {
    failures: i32,
    last_at: Timestamp,
    is_audited: bool,
    free_tries: i32,
}

impl FailureCount {
    fn reset_if_expired(self, now: Timestamp) -> Self {
        let is_expired = now.ms() - self.last_at.ms() > RESET_AFTER_MS;
        if is_expired { Self { failures: 0, is_audited: false, ..self } } else { self }
    }

    /// Returns the time left until the next attempt is allowed.
    fn wait_ms(self, now: Timestamp) -> i64 {
        let excess = self.failures - self.free_tries;
        if excess < 0 {
            return 0;
        }
        let wait = INITIAL_WAIT_MS.saturating_mul(1 << excess.min(16)).min(MAX_WAIT_MS);
        (self.last_at.ms() + wait - now.ms()).clamp(0, MAX_WAIT_MS)
    }

    /// Counts one more attempt.
    fn with_attempt(self, now: Timestamp) -> Self {
        Self { failures: self.failures.saturating_add(1), last_at: now, is_audited: false, ..self }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn count(failures: i32) -> FailureCount {
        FailureCount {
            failures,
            last_at: Timestamp::from_ms(1_000_000),
            is_audited: false,
            free_tries: FREE_TRIES_BY_NAME,
        }
    }

    #[test]
    fn wait_doubles_up_to_the_cap() {
        let wait = |failures| count(failures).wait_ms(Timestamp::from_ms(1_000_000)) / 1000;
        assert_eq!([0, 4, 5, 6, 7, 9, 10, 500].map(wait), [0, 0, 30, 60, 120, 480, 900, 900]);
    }

    #[test]
    fn wait_ends_on_time() {
        assert_eq!(count(5).wait_ms(Timestamp::from_ms(1_029_999)), 1);
        assert_eq!(count(5).wait_ms(Timestamp::from_ms(1_030_000)), 0);
    }

    #[test]
    fn old_failures_expire() {
        assert_eq!(
            count(9).reset_if_expired(Timestamp::from_ms(1_000_000 + RESET_AFTER_MS + 1)).failures,
            0
        );
        assert_eq!(
            count(9).reset_if_expired(Timestamp::from_ms(1_000_000 + RESET_AFTER_MS)).failures,
            9
        );
    }
}
