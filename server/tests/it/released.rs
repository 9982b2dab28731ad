//! Data stored by an earlier release (`end2end/released`) is still fully readable.

mod apply;
mod backup;
mod database;
mod database_0060;
mod database_0072;
mod exact_backup;
mod record;
mod rest_document;
mod stored_json;

use std::process::Command;

use menagerie_model::timeline::Event;
use serde_json::Value;
use server::admin::verify_audit;

use crate::support::{
    postgres::TestDatabase,
    test_server::{TestServer, config},
};

/// Lists where a new value differs from an old one. Objects may have gained fields, and the ignored
/// fields may differ.
fn differences(old: &Value, new: &Value, ignored: &[&str]) -> Vec<String> {
    let nested = |segment: &str, old, new| {
        differences(old, new, ignored)
            .into_iter()
            .map(|difference| format!("/{segment}{difference}"))
            .collect::<Vec<_>>()
    };
    match (old, new) {
        (Value::Object(old), Value::Object(new)) => {
            let compared = old.iter().filter(|(key, _)| !ignored.contains(&key.as_str()));
            compared
                .flat_map(|(key, old)| {
                    new.get(key).map_or_else(
                        || vec![format!("/{key} is gone")],
                        |new| nested(key, old, new),
                    )
                })
                .collect()
        }
        (Value::Array(old), Value::Array(new)) if old.len() == new.len() => old
            .iter()
            .zip(new)
            .enumerate()
            .flat_map(|(index, (old, new))| nested(&index.to_string(), old, new))
            .collect(),
        _ if old == new => Vec::new(),
        _ => vec![format!(" was {old} and is {new}")],
    }
}

/// The tables whose rows don't expire.
const PERMANENT_TABLES: [&str; 8] = [
    "account",
    "access_binding",
    "access_token",
    "operation",
    "audit_event",
    "ensemble_history",
    "platform_action",
    "access_revision",
];

/// Counts the rows of [`PERMANENT_TABLES`].
async fn row_counts(database: &TestDatabase) -> Vec<(&'static str, i64)> {
    let counts = database::row_counts(database).await;
    PERMANENT_TABLES.into_iter().map(|table| (table, counts[table])).collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn first_release_database_migrates_without_loss() {
    let database = TestDatabase::released("database-0019.sql.gz").await;
    let before = row_counts(&database).await;
    assert!(
        before.iter().all(|(table, rows)| *rows > 0 || *table == "platform_action"),
        "{before:?}"
    );

    let mut create = Command::new(env!("CARGO_BIN_EXE_menagerie"));
    let output = create
        .args(["token", "create", "heir", "--role", "admin"])
        .env("MENAGERIE_DATABASE_URL", database.url())
        .output()
        .unwrap();
    let token = String::from_utf8(output.stdout).unwrap();
    let after = row_counts(&database).await;
    let verified = verify_audit(&database.store).await;
    assert_eq!(verified.code, 0, "{}", verified.text);

    let server = TestServer::start(config(&database.url(), Vec::new())).await;
    let get = async |path: &str| -> Value {
        server
            .client
            .get(format!("{}/api/v1/{path}", server.url))
            .bearer_auth(token.trim())
            .send()
            .await
            .unwrap()
            .json()
            .await
            .unwrap()
    };
    // The token, its service account and their audit events are new.
    let new = [("account", 1), ("access_binding", 1), ("access_token", 1), ("audit_event", 4)];
    for ((table, before), (_, after)) in before.iter().zip(&after) {
        let new = new.iter().find(|(name, _)| name == table).map_or(0, |(_, rows)| *rows);
        assert!(
            *after == before + new || *table == "access_revision",
            "{table}: {before} rows became {after}"
        );
    }
    let health: Vec<String> =
        sqlx::query_scalar("select body from timeline").fetch_all(&database.pool).await.unwrap();
    let parsed =
        health.iter().filter(|body| matches!(serde_json::from_str(body), Ok(Event::Health { .. })));
    assert!(before.contains(&("ensemble_history", parsed.count() as i64)), "{health:?}");
    let operations: Value = get("operations?limit=200").await;
    let operation_count = before.iter().find(|(table, _)| *table == "operation").unwrap().1;
    assert_eq!(
        operations["items"].as_array().map(Vec::len),
        Some(operation_count.min(200) as usize),
        "{operations}"
    );
}
