//! What people stored with an earlier release opens whole (`end2end/released`).

use std::process::{Command, Stdio};

use app::model::timeline::Event;
use server::maintain::verify_audit;

use crate::support::environment::program;
use crate::support::{
    panel::{TestPanel, config},
    postgres::TestDatabase,
};

const FILLED: &str = "../end2end/released/database-0019.sql.gz";
/// Everything that is not swept after a while.
const KEPT: [&str; 8] =
    ["account", "role_binding", "api_token", "operation", "audit_event", "ensemble_history", "platform_action", "access_revision"];

async fn rows(database: &TestDatabase) -> Vec<(&'static str, i64)> {
    let mut rows = Vec::new();
    for table in KEPT {
        let count = sqlx::query_scalar(sqlx::AssertSqlSafe(format!("select count(*) from public.{table}")));
        rows.push((table, count.fetch_one(&database.pool).await.unwrap()));
    }
    rows
}

#[tokio::test(flavor = "multi_thread")]
async fn a_database_of_the_first_release_opens_with_everybody_and_everything_in_it() {
    let database = TestDatabase::without_schema().await;
    let mut unpacked = Command::new("gunzip").args(["-c", FILLED]).stdout(Stdio::piped()).spawn().unwrap();
    let restore = ["-q", "-v", "ON_ERROR_STOP=1", &database.url()];
    let restored = program("psql").args(restore).stdin(unpacked.stdout.take().unwrap()).stdout(Stdio::null()).status().unwrap();
    assert!(restored.success() && unpacked.wait().unwrap().success());
    let before = rows(&database).await;
    assert!(before.iter().all(|(table, rows)| *rows > 0 || *table == "platform_action"), "{before:?}");

    let mut create = Command::new(env!("CARGO_BIN_EXE_menagerie"));
    let made = create.args(["token", "create", "heir", "--role", "admin"]).env("MENAGERIE_DATABASE_URL", database.url()).output().unwrap();
    let token = String::from_utf8(made.stdout).unwrap();
    let after = rows(&database).await;
    let verified = verify_audit(&database.store).await;
    assert_eq!(verified.code, 0, "{}", verified.text);

    let panel = TestPanel::start(config(&database.url(), Vec::new())).await;
    let ask = async |address: &str| -> serde_json::Value {
        panel.client.get(format!("{}/api/v1/{address}", panel.url)).bearer_auth(token.trim()).send().await.unwrap().json().await.unwrap()
    };
    // The token, its program and what the history says of both are new.
    let new = [("account", 1), ("role_binding", 1), ("api_token", 1), ("audit_event", 4)];
    for ((table, before), (_, after)) in before.iter().zip(&after) {
        let new = new.iter().find(|(grown, _)| grown == table).map_or(0, |(_, rows)| *rows);
        assert!(*after == before + new || *table == "access_revision", "{table}: {before} rows became {after}");
    }
    let health: Vec<String> = sqlx::query_scalar("select body from timeline").fetch_all(&database.pool).await.unwrap();
    let opened = health.iter().filter(|body| matches!(serde_json::from_str(body), Ok(Event::Health { .. })));
    assert!(before.contains(&("ensemble_history", opened.count() as i64)), "{health:?}");
    let operations: serde_json::Value = ask("operations?limit=200").await;
    let kept = before.iter().find(|(table, _)| *table == "operation").unwrap().1;
    assert_eq!(operations["items"].as_array().map(Vec::len), Some(kept.min(200) as usize), "{operations}");
}
