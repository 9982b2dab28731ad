//! Inserts accounts, bindings, group rules and tokens. Postgres detects duplicates.

use menagerie_model::{
    Timestamp,
    access::{AccountKind, Binding, Scope},
    znodes::ZnodePath,
};
use sqlx::{PgConnection, types::Uuid};

use super::{ChangeOutcome, NewToken};
use crate::sanitize_text;

pub(super) async fn account(
    tx: &mut PgConnection,
    id: Uuid,
    name: &str,
    kind: AccountKind,
    password_hash: Option<&str>,
    now: Timestamp,
) -> sqlx::Result<ChangeOutcome> {
    let query = sqlx::query!(
        "insert into account (id, name, kind, password_hash, created_at) values ($1, $2, $3, $4, $5)
         on conflict do nothing",
        id,
        sanitize_text(name.trim(), 100),
        kind.into_str(),
        password_hash,
        now.to_datetime(),
    );
    Ok(done_or_exists(query.execute(tx).await?.rows_affected()))
}

pub(super) async fn binding(
    tx: &mut PgConnection,
    id: Uuid,
    account: Uuid,
    new: &Binding,
    now: Timestamp,
) -> sqlx::Result<ChangeOutcome> {
    let account_exists = sqlx::query_scalar!(
        r#"select exists(select 1 from account where id = $1) as "known!""#,
        account
    );
    if !account_exists.fetch_one(&mut *tx).await? {
        return Ok(ChangeOutcome::NotFound);
    }
    let [cluster, namespace, ensemble] = new.scope.parts();
    let query = sqlx::query!(
        "insert into access_binding (id, account, role, cluster, namespace, ensemble, path,
           created_at)
         values ($1, $2, $3, $4, $5, $6, $7, $8) on conflict do nothing",
        id,
        account,
        new.role.into_str(),
        cluster,
        namespace,
        ensemble,
        path(&new.scope),
        now.to_datetime(),
    );
    Ok(done_or_exists(query.execute(tx).await?.rows_affected()))
}

pub(super) async fn rule(
    tx: &mut PgConnection,
    id: Uuid,
    group: &str,
    new: &Binding,
    now: Timestamp,
) -> sqlx::Result<ChangeOutcome> {
    let [cluster, namespace, ensemble] = new.scope.parts();
    let query = sqlx::query!(
        "insert into group_rule (id, group_name, role, cluster, namespace, ensemble, path, in_force,
           created_at)
         values ($1, $2, $3, $4, $5, $6, $7, false, $8) on conflict do nothing",
        id,
        sanitize_text(group, 300),
        new.role.into_str(),
        cluster,
        namespace,
        ensemble,
        path(&new.scope),
        now.to_datetime(),
    );
    Ok(done_or_exists(query.execute(tx).await?.rows_affected()))
}

pub(super) async fn token(
    tx: &mut PgConnection,
    new: &NewToken,
    now: Timestamp,
) -> sqlx::Result<ChangeOutcome> {
    let [cluster, namespace, ensemble] = new.limit.scope.parts();
    let query = sqlx::query!(
        "insert into access_token
             (id, account, name, secret_hash, hint, role, cluster, namespace, ensemble, path,
               created_at, expires_at)
         select $1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12
         where not exists (
             select 1 from access_token where account = $2 and name = $3 and revoked_at is null
               and expires_at > $11
         )",
        new.id,
        new.account,
        sanitize_text(new.name.trim(), 100),
        &new.secret_hash[..],
        new.hint,
        new.limit.role.into_str(),
        cluster,
        namespace,
        ensemble,
        path(&new.limit.scope),
        now.to_datetime(),
        new.expires_at.to_datetime(),
    );
    Ok(done_or_exists(query.execute(tx).await?.rows_affected()))
}

fn path(scope: &Scope) -> Option<&str> {
    scope.path().map(ZnodePath::as_str)
}

const fn done_or_exists(rows: u64) -> ChangeOutcome {
    if rows == 1 { ChangeOutcome::Done } else { ChangeOutcome::AlreadyExists }
}
