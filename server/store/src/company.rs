//! OIDC identities, and the tokens that renew and end their sessions at the provider.

use menagerie_model::{Timestamp, access::AccountKind, audit::AuditAction};
use serde_json::{Value, json};
use sqlx::{PgConnection, types::Uuid};

use super::{AuditIntent, Result, Store, audit::append_done, error::ask, storable};

/// The highest number that is appended to make an account name unique.
const SAME_NAME: u32 = 1_000;
/// The number of sessions that a replica claims for renewal at once.
const PIECE: i64 = 20;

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
pub struct Known {
    pub account: Uuid,
    pub name: String,
    pub is_disabled: bool,
}

/// A web session that can be renewed at the provider.
#[derive(Clone, Debug)]
pub struct CompanySession {
    /// The web session's key.
    pub key: [u8; 32],
    /// The tokens that renew and end the session.
    pub sealed: String,
    /// The user's ID at the provider.
    pub subject: String,
    /// When the provider last confirmed the user.
    pub seen_at: Timestamp,
}

impl Store {
    /// Signs a user in, creating their account the first time, and audits both. For a disabled account, nothing is written.
    pub async fn enter_by_company(&self, who: &Identity, intent: &AuditIntent) -> Result<Known> {
        ask("record an OIDC sign-in", async {
            let mut tx = self.begin().await?;
            let known = match find(&mut tx, who).await? {
                Some(known) => known,
                None => add(&mut tx, who, intent).await?,
            };
            if !known.is_disabled {
                renew(&mut tx, who, intent.at).await?;
                append_done(&mut tx, &AuditIntent { actor: known.name.clone(), ..intent.clone() }).await?;
                tx.commit().await?;
            }
            Ok(known)
        })
        .await
    }

    /// Stores the tokens that renew and end a web session at the provider.
    pub async fn keep_company_session(&self, key: &[u8; 32], who: &Identity, sealed: &str, renew_at: Option<Timestamp>) -> Result<()> {
        let kept = sqlx::query!(
            "insert into company_session (id_hash, issuer, subject, sealed, renew_at) values ($1, $2, $3, $4, $5)",
            &key[..],
            who.issuer,
            who.subject,
            sealed,
            renew_at.map(Timestamp::to_datetime),
        );
        ask("save an OIDC session", kept.execute(&self.pool)).await.map(drop)
    }

    /// Returns the encrypted tokens of a web session, if it was created through OIDC.
    pub async fn company_session(&self, key: &[u8; 32]) -> Result<Option<String>> {
        let sealed = sqlx::query_scalar!("select sealed from company_session where id_hash = $1", &key[..]);
        ask("read an OIDC session", sealed.fetch_optional(&self.pool)).await
    }

    /// Claims a provider's sessions that are due for renewal. They can't be claimed again before `retry_at`.
    pub async fn take_company_sessions(&self, issuer: &str, now: Timestamp, again: Timestamp) -> Result<Vec<CompanySession>> {
        let taken = sqlx::query!(
            "update company_session s set renew_at = $3 from identity i where (i.issuer, i.subject) = (s.issuer, s.subject) and s.id_hash in (
                 select id_hash from company_session where issuer = $1 and renew_at <= $2 order by renew_at limit $4 for update skip locked
             ) returning s.id_hash, s.sealed, s.subject, i.seen_at",
            issuer,
            now.to_datetime(),
            again.to_datetime(),
            PIECE,
        );
        let taken = ask("claim sessions for renewal", taken.fetch_all(&self.pool)).await?;
        let read = taken.into_iter().filter_map(|row| {
            Some(CompanySession {
                key: row.id_hash.try_into().ok()?,
                sealed: row.sealed,
                subject: row.subject,
                seen_at: row.seen_at.into(),
            })
        });
        Ok(read.collect())
    }

    /// Expires a user's group roles, unless another of their sessions will still be renewed.
    pub async fn lapse_refused_identity(&self, issuer: &str, subject: &str) -> Result<()> {
        let lapsed = sqlx::query!(
            "update identity set lapsed_at = seen_at where issuer = $1 and subject = $2
                 and not exists (select from company_session where issuer = $1 and subject = $2 and renew_at is not null)",
            issuer,
            subject,
        );
        ask("expire group roles", lapsed.execute(&self.pool)).await.map(drop)
    }

    /// Expires the group roles of all users whom the provider last confirmed before `since`.
    pub async fn lapse_unseen_identities(&self, since: Timestamp) -> Result<()> {
        let lapsed = sqlx::query!(
            "update identity set lapsed_at = seen_at where seen_at < $1 and lapsed_at is distinct from seen_at",
            since.to_datetime(),
        );
        ask("expire stale group roles", lapsed.execute(&self.pool)).await.map(drop)
    }

    /// Stores the rotated refresh token of a renewal that failed afterwards.
    pub async fn replace_company_tokens(&self, key: &[u8; 32], sealed: &str) -> Result<()> {
        let kept = sqlx::query!("update company_session set sealed = $2 where id_hash = $1", &key[..], sealed);
        ask("save a rotated refresh token", kept.execute(&self.pool)).await.map(drop)
    }

    /// Stores the identity and tokens from a successful renewal.
    pub async fn renewed_company_session(
        &self,
        key: &[u8; 32],
        who: &Identity,
        sealed: &str,
        now: Timestamp,
        next: Timestamp,
    ) -> Result<()> {
        ask("save a renewed session", async {
            let mut tx = self.begin().await?;
            renew(&mut tx, who, now).await?;
            let kept = sqlx::query!(
                "update company_session set sealed = $2, renew_at = $3 where id_hash = $1",
                &key[..],
                sealed,
                next.to_datetime()
            );
            kept.execute(&mut *tx).await?;
            tx.commit().await
        })
        .await
    }
}

async fn find(tx: &mut PgConnection, who: &Identity) -> sqlx::Result<Option<Known>> {
    sqlx::query_as!(
        Known,
        r#"select a.id as account, a.name, a.disabled_at is not null as "is_disabled!"
           from identity i join account a on a.id = i.account where i.issuer = $1 and i.subject = $2"#,
        who.issuer,
        who.subject,
    )
    .fetch_optional(tx)
    .await
}

/// Creates an account for a new identity. An existing account with the same name belongs to a different user, so the new name gets a
/// number.
async fn add(tx: &mut PgConnection, who: &Identity, intent: &AuditIntent) -> sqlx::Result<Known> {
    sqlx::query!("lock table account in share row exclusive mode").execute(&mut *tx).await?;
    // A concurrent sign-in may have created the account.
    if let Some(known) = find(tx, who).await? {
        return Ok(known);
    }
    let (account, wanted) = (Uuid::now_v7(), storable(who.name.trim(), 90).trim().to_owned());
    let wanted = if wanted.is_empty() { "somebody".to_owned() } else { wanted };
    let free = sqlx::query_scalar!(
        r#"select name as "name!" from (
               select 1 as n, $1::text as name union all select n, $1 || ' (' || n || ')' from generate_series(2, $2) as n
           ) as names where not exists (select from account a where lower(a.name) = lower(names.name)) order by n limit 1"#,
        wanted,
        SAME_NAME as i32,
    );
    let name = free.fetch_one(&mut *tx).await?;
    let added = sqlx::query!(
        "insert into account (id, name, kind, created_at) values ($1, $2, 'person', $3)",
        account,
        name,
        intent.at.to_datetime()
    );
    added.execute(&mut *tx).await?;
    let identity = sqlx::query!(
        "insert into identity (issuer, subject, account, groups, claims, seen_at) values ($1, $2, $3, '{}', '{}', $4)",
        who.issuer,
        who.subject,
        account,
        intent.at.to_datetime(),
    );
    identity.execute(&mut *tx).await?;
    let after = json!({ "account": name, "kind": AccountKind::Person, "issuer": who.issuer, "subject": who.subject });
    append_done(tx, &AuditIntent { actor: name.clone(), action: AuditAction::AddAccount, ..intent.clone() }.changing(None, Some(after)))
        .await?;
    Ok(Known { account, name, is_disabled: false })
}

async fn renew(tx: &mut PgConnection, who: &Identity, now: Timestamp) -> sqlx::Result<()> {
    let renewed = sqlx::query!(
        "update identity set groups = $3, claims = $4, seen_at = $5 where issuer = $1 and subject = $2",
        who.issuer,
        who.subject,
        &who.groups,
        who.claims,
        now.to_datetime(),
    );
    renewed.execute(tx).await.map(drop)
}
