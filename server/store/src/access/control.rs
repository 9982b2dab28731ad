//! Tracks who else can act as an account, because they may know its password or one of its tokens.

use menagerie_model::Timestamp;
use sqlx::{PgConnection, types::Uuid};

use super::{AccessChange, NewToken};
use crate::{Result, Store, error::run_query};

impl Store {
    /// Returns the IDs and names of the other accounts that control this one, directly or through further accounts, sorted by name.
    ///
    /// Disabled accounts count, because their holders still know the secrets.
    pub async fn controllers(&self, account: Uuid, now: Timestamp) -> Result<Vec<(Uuid, String)>> {
        let rows = sqlx::query!(
            r#"with recursive controller (id) as (
                   select $1::uuid
                   union
                   select secret.known_to from controller c, lateral (
                       select password_known_to as known_to from account where id = c.id
                       union all
                       select known_to from access_token where account = c.id and revoked_at is null and expires_at > $2
                   ) secret
               )
               select a.id as "id!", a.name as "name!" from controller join account a using (id) where a.id <> $1 order by lower(a.name)"#,
            account,
            now.to_datetime(),
        );
        let rows = run_query("read who controls an account", rows.fetch_all(&self.pool)).await?;
        Ok(rows.into_iter().map(|row| (row.id, row.name)).collect())
    }
}

/// Records who knows the secret that a change has stored, if it has stored one.
pub(super) async fn record(tx: &mut PgConnection, change: &AccessChange) -> sqlx::Result<()> {
    match change {
        AccessChange::AddAccount { id: account, password_hash: Some(_), created_by: Some(set_by), .. }
        | AccessChange::SetPassword { account, set_by: Some(set_by), .. } => {
            let update = sqlx::query!(
                "update account set password_known_to = (select id from account where id = $2 and id <> $1) where id = $1",
                account,
                set_by,
            );
            update.execute(tx).await.map(drop)
        }
        // Whoever knows the owner's password may be the one signed in, and would keep the token after that password has changed.
        AccessChange::CreateToken(NewToken { id, issued_by: Some(issued_by), .. }) => {
            let update = sqlx::query!(
                "update access_token t set known_to = case when issuer.id = t.account then issuer.password_known_to else issuer.id end
                 from account issuer where t.id = $1 and issuer.id = $2",
                id,
                issued_by,
            );
            update.execute(tx).await.map(drop)
        }
        _ => Ok(()),
    }
}
