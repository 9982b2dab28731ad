//! Migrations, behaviour while Postgres is unavailable, and the schema's constraints.

use std::time::{Duration, Instant};

use menagerie_model::{actions::ActionKind, audit::AuditAction};
use menagerie_store::Store;
use secrecy::SecretString;
use sqlx::Executor;

use crate::support::postgres::TestDatabase;

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn migrations_can_run_repeatedly_and_concurrently() {
    let db = TestDatabase::without_schema().await;
    let replicas = (0..4).map(|_| {
        let store = Store::connect_lazy(&db.url().into()).unwrap();
        tokio::spawn(async move { store.migrate().await })
    });
    futures::future::join_all(replicas)
        .await
        .into_iter()
        .for_each(|joined| joined.unwrap().unwrap());
    db.store.migrate().await.unwrap();
    let applied: i64 = sqlx::query_scalar("select count(*) from _sqlx_migrations")
        .fetch_one(&db.pool)
        .await
        .unwrap();
    assert_eq!(
        applied,
        std::fs::read_dir("../migrations").unwrap().count() as i64 - 1,
        "every file but README.md, once"
    );
}

#[tokio::test]
async fn store_fails_fast_without_postgres() {
    let dir = tempfile::tempdir().unwrap();
    let url = format!("postgres:///menagerie?host={}", dir.path().display());
    let store = Store::connect_lazy(&SecretString::from(url)).unwrap();
    let started = Instant::now();
    assert!(store.ping().await.unwrap_err().is_unavailable());
    assert!(store.migrate().await.unwrap_err().is_unavailable());
    assert!(started.elapsed() < Duration::from_secs(5), "{:?}", started.elapsed());
}

#[tokio::test]
async fn schema_rejects_invalid_states() {
    let db = TestDatabase::new().await;
    let operation = |columns: &str, values: &str| {
        format!(
            "insert into operation (id, cluster, namespace, ensemble, action, plan, steps,
               steps_total, reason, request_id, asked_by, asked_at,
                {columns})
             values (gen_random_uuid(), 'a', 'b', 'c', 'restart', '{{}}', '[]', 0, '', 'r', 'mei',
               '2026-11-23', {values})"
        )
    };
    for (columns, values, constraint) in [
        ("state", "'succeeded'", "operation_"),
        ("state, ended_at", "'queued', '2026-11-24'", "operation_ends_once"),
        ("state", "'running'", "operation_runs_after_its_start"),
        ("state, lease_holder", "'queued', 'e'", "operation_lease"),
        (
            "state, lease_holder, lease_until",
            "'queued', 'e', now()",
            "operation_lease_belongs_to_running",
        ),
        ("state, size_from, size_to", "'queued', 3, 5", "operation_sizes_belong_to_scale"),
        (
            "state, started_at, ended_at",
            "'failed', '2026-11-23', '2026-11-24'",
            "operation_failed_has_trouble",
        ),
        ("state, steps_done", "'queued', 1", "operation_steps_are_counted"),
        ("state, wish", "'queued', 'explode'", "operation_wish"),
    ] {
        let error = db
            .pool
            .execute(sqlx::AssertSqlSafe(operation(columns, values)))
            .await
            .unwrap_err()
            .to_string();
        assert!(error.contains(constraint), "{columns} = {values}: {error}");
    }
    let plaintext_password = "insert into account (id, name, kind, password_hash, created_at) \
        values (gen_random_uuid(), 'm', 'person', 'hunter2', now())";
    assert!(
        db.pool
            .execute(plaintext_password)
            .await
            .unwrap_err()
            .to_string()
            .contains("account_password_hash_check")
    );
}

#[tokio::test]
async fn action_columns_accept_only_well_formed_keys() {
    let db = TestDatabase::new().await;
    let keys = ActionKind::ALL
        .map(<&str>::from)
        .into_iter()
        .chain(AuditAction::ALL.map(<&str>::from))
        .chain(["future_action"]);
    let cases: Vec<_> = keys
        .map(|key| (key, true))
        .chain(["", "Stop", "pod-template", "stop now"].map(|key| (key, false)))
        .collect();
    for constraint in ["operation_action_check", "audit_event_action_check"] {
        let definition =
            "select pg_get_expr(conbin, conrelid) from pg_constraint where conname::text = $1";
        let check: String =
            sqlx::query_scalar(definition).bind(constraint).fetch_one(&db.pool).await.unwrap();
        for &(key, expected) in &cases {
            let query = sqlx::AssertSqlSafe(format!(
                "select {check} from (select $1::text as action) as candidate"
            ));
            let is_accepted: bool =
                sqlx::query_scalar(query).bind(key).fetch_one(&db.pool).await.unwrap();
            assert_eq!(is_accepted, expected, "{constraint}: {key:?}");
        }
    }
}

/// Replicas are upgraded one by one, and a release may be rolled back. An older replica must see
/// all the grants that it understands and no others, or it would treat a grant for one path as a
/// grant for the whole tree.
#[tokio::test]
async fn older_release_sees_only_grants_it_understands() {
    let db = TestDatabase::new().await;
    let account = "insert into account (id, name, kind, created_at) values \
        ('00000000-0000-7000-8000-000000000001', 'ci', 'service', now())";
    db.pool.execute(account).await.unwrap();
    // The statements with which the previous release creates and revokes a token.
    let insert_token = "insert into api_token (id, account, name, secret_hash, hint, role, cluster, namespace, ensemble, created_at, expires_at)
         select gen_random_uuid(), '00000000-0000-7000-8000-000000000001', 'old', decode(repeat('01', 32), 'hex'), 'mng_', 'viewer', null, null, null,
                now(), now() + interval '1 day'
         where not exists (select 1 from api_token where name = 'old')";
    assert_eq!(db.pool.execute(insert_token).await.unwrap().rows_affected(), 1);
    assert_eq!(
        db.pool
            .execute(
                "update api_token set revoked_at = greatest(now(), created_at) where name = 'old'"
            )
            .await
            .unwrap()
            .rows_affected(),
        1
    );

    for (name, role, path) in [("editor", "editor", "null"), ("path", "viewer", "'/config'")] {
        let token = format!(
            "insert into access_token (id, account, name, secret_hash, hint, role, path, created_at,
               expires_at)
             values (gen_random_uuid(), '00000000-0000-7000-8000-000000000001', '{name}',
               sha256('{name}'), 'mng_', '{role}', {path}, now(), now() + interval '1 day')"
        );
        db.pool.execute(sqlx::AssertSqlSafe(token)).await.unwrap();
        let binding = format!(
            "insert into access_binding (id, account, role, path, created_at)
             values (gen_random_uuid(), '00000000-0000-7000-8000-000000000001', '{role}', {path},
               now())"
        );
        db.pool.execute(sqlx::AssertSqlSafe(binding)).await.unwrap();
    }
    let count = async |table: &str| -> i64 {
        sqlx::query_scalar(sqlx::AssertSqlSafe(format!("select count(*) from {table}")))
            .fetch_one(&db.pool)
            .await
            .unwrap()
    };
    assert_eq!((count("api_token").await, count("access_token").await), (1, 3));
    assert_eq!((count("account_binding").await, count("account_role").await), (0, 2));
    assert_eq!((count("role_binding").await, count("access_binding").await), (0, 2));
}
