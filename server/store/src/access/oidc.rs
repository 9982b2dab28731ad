//! OIDC identities, and the tokens that renew and end their sessions at the provider.

use menagerie_model::{Timestamp, access::AccountKind, audit::AuditAction};
use serde_json::{Value, json};
use sqlx::{PgConnection, types::Uuid};

use crate::{AuditIntent, Result, Store, audit::append_done, error::run_query, sanitize_text};

/// The highest number that is appended to make an account name unique.
const MAX_NAME_SUFFIX: u32 = 1_000;
/// The number of sessions that a replica claims for renewal at once.
const RENEWAL_BATCH_SIZE: i64 = 20;

/// A user as reported by an OIDC provider.
#[derive(Clone, Debug)]
pub struct Identity {
    /// The provider.
    pub issuer: String,
    /// The user's ID at the provider.
    pub subject: String,
    /// The user's name at the provider.
    pub name: String,
    pub groups: Vec<String>,
    /// All claims about the user.
    pub claims: Value,
}

/// The account that an identity is linked to.
#[derive(Clone, Debug)]
pub struct LinkedAccount {
    pub account: Uuid,
    pub name: String,
    pub is_disabled: bool,
}

/// A web session that can be renewed at the provider.
#[derive(Clone, Debug)]
pub struct OidcSession {
    /// The web session's key.
    pub key: [u8; 32],
    /// The tokens that renew and end the session.
    pub encrypted_tokens: String,
    /// The user's ID at the provider.
    pub subject: String,
    /// When the provider last confirmed the user.
    pub seen_at: Timestamp,
}

impl Store {
    /// Signs a user in, creating their account the first time, and audits both. For a disabled
    /// account, nothing is written.
    pub async fn sign_in_with_oidc(
        &self,
        identity: &Identity,
        intent: &AuditIntent,
    ) -> Result<LinkedAccount> {
        run_query("record an OIDC sign-in", async {
            let mut tx = self.begin().await?;
            let linked = match find_account(&mut tx, identity).await? {
                Some(linked) => linked,
                None => create_account(&mut tx, identity, intent).await?,
            };
            if !linked.is_disabled {
                update_identity(&mut tx, identity, intent.at).await?;
                append_done(&mut tx, &AuditIntent { actor: linked.name.clone(), ..intent.clone() })
                    .await?;
                tx.commit().await?;
            }
            Ok(linked)
        })
        .await
    }

    /// Stores the tokens that renew and end a web session at the provider.
    pub async fn save_oidc_session(
        &self,
        key: &[u8; 32],
        identity: &Identity,
        encrypted_tokens: &str,
        renew_at: Option<Timestamp>,
    ) -> Result<()> {
        let query = sqlx::query!(
            "insert into company_session (id_hash, issuer, subject, sealed, renew_at)
             values ($1, $2, $3, $4, $5)",
            &key[..],
            identity.issuer,
            identity.subject,
            encrypted_tokens,
            renew_at.map(Timestamp::to_datetime),
        );
        run_query("save an OIDC session", query.execute(&self.pool)).await.map(drop)
    }

    /// Returns the encrypted tokens of a web session, if it was created through OIDC.
    pub async fn oidc_session(&self, key: &[u8; 32]) -> Result<Option<String>> {
        let query =
            sqlx::query_scalar!("select sealed from company_session where id_hash = $1", &key[..]);
        run_query("read an OIDC session", query.fetch_optional(&self.pool)).await
    }

    /// Claims a provider's sessions that are due for renewal. They can't be claimed again before
    /// `retry_at`.
    pub async fn claim_oidc_renewals(
        &self,
        issuer: &str,
        now: Timestamp,
        retry_at: Timestamp,
    ) -> Result<Vec<OidcSession>> {
        let rows = sqlx::query!(
            "update company_session s set renew_at = $3 from identity i
             where (i.issuer, i.subject) = (s.issuer, s.subject) and s.id_hash in (
                 select id_hash from company_session where issuer = $1 and renew_at <= $2
                 order by renew_at limit $4 for update skip locked
             ) returning s.id_hash, s.sealed, s.subject, i.seen_at",
            issuer,
            now.to_datetime(),
            retry_at.to_datetime(),
            RENEWAL_BATCH_SIZE,
        );
        let rows = run_query("claim sessions for renewal", rows.fetch_all(&self.pool)).await?;
        let sessions = rows.into_iter().filter_map(|row| {
            Some(OidcSession {
                key: row.id_hash.try_into().ok()?,
                encrypted_tokens: row.sealed,
                subject: row.subject,
                seen_at: row.seen_at.into(),
            })
        });
        Ok(sessions.collect())
    }

    /// Expires a user's group roles, unless another of their sessions will still be renewed.
    pub async fn expire_refused_identity(&self, issuer: &str, subject: &str) -> Result<()> {
        let query = sqlx::query!(
            "update identity set lapsed_at = seen_at where issuer = $1 and subject = $2
                 and not exists (select from company_session where issuer = $1 and subject = $2
                   and renew_at is not null)",
            issuer,
            subject,
        );
        run_query("expire group roles", query.execute(&self.pool)).await.map(drop)
    }

    /// Expires the group roles of all users whom the provider last confirmed before `since`. The
    /// upgrade that introduced this counts as a confirmation.
    pub async fn expire_unseen_identities(&self, since: Timestamp) -> Result<()> {
        let query = sqlx::query!(
            "update identity set lapsed_at = seen_at where greatest(seen_at, upgraded_at) < $1
               and lapsed_at is distinct from seen_at",
            since.to_datetime(),
        );
        run_query("expire stale group roles", query.execute(&self.pool)).await.map(drop)
    }

    /// Stores the rotated refresh token of a renewal that failed afterwards.
    pub async fn replace_oidc_tokens(&self, key: &[u8; 32], encrypted_tokens: &str) -> Result<()> {
        let query = sqlx::query!(
            "update company_session set sealed = $2 where id_hash = $1",
            &key[..],
            encrypted_tokens
        );
        run_query("save a rotated refresh token", query.execute(&self.pool)).await.map(drop)
    }

    /// Stores the identity and tokens from a successful renewal.
    pub async fn save_oidc_renewal(
        &self,
        key: &[u8; 32],
        identity: &Identity,
        encrypted_tokens: &str,
        now: Timestamp,
        renew_at: Timestamp,
    ) -> Result<()> {
        run_query("save a renewed session", async {
            let mut tx = self.begin().await?;
            // A sign-out also locks the session before `access_revision`.
            let query = sqlx::query!(
                "update company_session set sealed = $2, renew_at = $3 where id_hash = $1",
                &key[..],
                encrypted_tokens,
                renew_at.to_datetime()
            );
            query.execute(&mut *tx).await?;
            update_identity(&mut tx, identity, now).await?;
            tx.commit().await
        })
        .await
    }
}

async fn find_account(
    tx: &mut PgConnection,
    identity: &Identity,
) -> sqlx::Result<Option<LinkedAccount>> {
    sqlx::query_as!(
        LinkedAccount,
        r#"select a.id as account, a.name, a.disabled_at is not null as "is_disabled!"
           from identity i join account a on a.id = i.account
           where i.issuer = $1 and i.subject = $2"#,
        identity.issuer,
        identity.subject,
    )
    .fetch_optional(tx)
    .await
}

/// Creates an account for a new identity. An existing account with the same name belongs to a
/// different user, so the new name gets a number.
async fn create_account(
    tx: &mut PgConnection,
    identity: &Identity,
    intent: &AuditIntent,
) -> sqlx::Result<LinkedAccount> {
    super::change::lock(tx).await?;
    // A concurrent sign-in may have created the account.
    if let Some(linked) = find_account(tx, identity).await? {
        return Ok(linked);
    }
    let account = Uuid::now_v7();
    let base_name = sanitize_text(identity.name.trim(), 90).trim().to_owned();
    let base_name = if base_name.is_empty() { "somebody".to_owned() } else { base_name };
    let free_name = sqlx::query_scalar!(
        r#"select name as "name!" from (
               select 1 as n, $1::text as name union all select n, $1 || ' (' || n || ')'
               from generate_series(2, $2) as n
           ) as names where not exists (select from account a
           where lower(a.name) = lower(names.name)) order by n limit 1"#,
        base_name,
        MAX_NAME_SUFFIX as i32,
    );
    let name = free_name.fetch_one(&mut *tx).await?;
    let insert_account = sqlx::query!(
        "insert into account (id, name, kind, created_at) values ($1, $2, 'person', $3)",
        account,
        name,
        intent.at.to_datetime()
    );
    insert_account.execute(&mut *tx).await?;
    let insert_identity = sqlx::query!(
        "insert into identity (issuer, subject, account, groups, claims, seen_at)
         values ($1, $2, $3, '{}', '{}', $4)",
        identity.issuer,
        identity.subject,
        account,
        intent.at.to_datetime(),
    );
    insert_identity.execute(&mut *tx).await?;
    let after = json!({
        "account": name,
        "kind": AccountKind::User,
        "issuer": identity.issuer,
        "subject": identity.subject,
    });
    append_done(
        tx,
        &AuditIntent { actor: name.clone(), action: AuditAction::AddAccount, ..intent.clone() }
            .with_change(None, Some(after)),
    )
    .await?;
    Ok(LinkedAccount { account, name, is_disabled: false })
}

async fn update_identity(
    tx: &mut PgConnection,
    identity: &Identity,
    now: Timestamp,
) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "update identity set groups = $3, claims = $4, seen_at = $5
         where issuer = $1 and subject = $2",
        identity.issuer,
        identity.subject,
        &identity.groups,
        identity.claims,
        now.to_datetime(),
    );
    query.execute(tx).await.map(drop)
}
