//! Migrations, behaviour while Postgres is unavailable, and the schema's constraints.

use std::time::{Duration, Instant};

use menagerie_core::clock::Clock;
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
    let keys = ActionKind::all()
        .map(<&str>::from)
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

#[tokio::test]
async fn migration_keeps_the_role_of_a_token_and_the_cause_of_a_backup() {
    let db = TestDatabase::at_schema(72).await;
    let rows = "insert into account (id, name, kind, created_at)
            values (gen_random_uuid(), 'ci', 'service', now());
        insert into access_token
                (id, account, name, secret_hash, hint, role, is_approver, created_at, expires_at)
            select gen_random_uuid(), id, label, sha256(label::bytea), 'mng_', 'viewer',
                label = 'approver', now(), now() + interval '1 day'
            from account, unnest(array['approver', 'viewer']) label;
        insert into exact_backup (cluster, namespace, ensemble, ensemble_uid, began_at, alive_at,
                cut_at, state, is_encrypted, cause, origin)
            select 'a', 'b', label, 'uid', now(), now(), now(), 'done', false, 'gap',
                nullif(label, 'gap')
            from unnest(array['found', 'gap', 'upload']) label";
    db.pool.execute(rows).await.unwrap();

    db.store.migrate().await.unwrap();

    let tokens = db.store.list_tokens(None, Clock.now()).await.unwrap();
    assert_eq!(tokens.len(), 2);
    assert!(tokens.iter().all(|token| token.name == token.limit.role.into_str()), "{tokens:?}");
    let causes = "select ensemble || ' ' || cause from exact_backup order by 1";
    let causes: Vec<String> = sqlx::query_scalar(causes).fetch_all(&db.pool).await.unwrap();
    assert_eq!(causes, ["found found", "gap gap", "upload upload"]);
}
