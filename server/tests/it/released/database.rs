//! With a database written by commit 8ac5f9c, the current build returns the same responses as that
//! build did.

use std::{collections::BTreeMap, fs::File};

use flate2::read::GzDecoder;
use menagerie_core::{clock::Clock, config::BackupConfig};
use menagerie_model::{
    EnsembleName, Timestamp, Uid,
    timeline::series::Series,
    timestamp::HOUR,
    znodes::{ZnodePath, usage::Usage},
};
use menagerie_store::Incarnation;
use menagerie_view::timeline::TimelineQuery;
use menagerie_zookeeper::znodes::Write;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use server::admin::verify_audit;
use sqlx::Executor;

use super::differences;
use crate::support::{
    credentials::{create_protected, read},
    ensemble::TestEnsemble,
    environment::repository,
    operations::{self, wait_until_healthy},
    postgres::TestDatabase,
    test_server::{TestServer, config, test_cluster},
    users::ApiClient,
};

const DUMP: &str = "database-0037.sql.gz";
const RESPONSES: &str = "answers-8ac5f9c.json.gz";
pub const TIMELINE: &str = "timeline?range=24h";
pub const VIEW: &str = "Ensembles of the test cluster";
pub const BOOKMARK: &str = "/config/orders";

/// Fields that change when they are read, and messages, whose wording isn't guaranteed.
pub const VOLATILE: &[&str] = &[
    "lastUsedAt",
    "seenAt",
    "advice",
    "fact",
    "headline",
    "note",
    "quorum",
    "says",
    "text",
    "why",
];
/// Fields that `extend_lifetimes` changes, or that depend on a row's age or on an object in the
/// cluster where the recording was made.
pub const AGE_DEPENDENT: &[&str] =
    &["collected", "createdAt", "expiresAt", "revokedAt", "until", "undoable"];

/// The released build's responses, and the secrets that it issued.
#[derive(Serialize, Deserialize)]
pub struct Recording {
    pub at: Timestamp,
    pub namespace: String,
    pub token: String,
    pub password: String,
    pub cookie: String,
    /// Responses, keyed by REST path.
    pub answers: BTreeMap<String, Value>,
}

/// Returns the body of the request that added the user `ada`.
pub fn add_ada_request() -> Value {
    json!({"kind": "person", "name": "ada", "role": "admin", "scope": "*"})
}

/// Sorts the list of tokens, whose order is arbitrary within a second.
pub fn in_stable_order(path: &str, mut response: Value) -> Value {
    if path == "/tokens"
        && let Some(tokens) = response.get_mut("items").and_then(Value::as_array_mut)
    {
        tokens.sort_by_key(|token| token["id"].to_string());
    }
    response
}

/// Counts the rows of every table. One that a migration renames has its later name.
pub async fn row_counts(database: &TestDatabase) -> BTreeMap<String, i64> {
    let tables = "select relname::text from pg_class where relkind = 'r' and relnamespace = \
        'public'::regnamespace and relname !~ '^_sqlx'";
    let mut counts = BTreeMap::new();
    for table in sqlx::query_scalar::<_, String>(tables).fetch_all(&database.pool).await.unwrap() {
        let count =
            sqlx::query_scalar(sqlx::AssertSqlSafe(format!("select count(*) from {table}")));
        let name = match table.as_str() {
            "role_binding" => "access_binding",
            "api_token" => "access_token",
            name => name,
        };
        counts.insert(name.to_owned(), count.fetch_one(&database.pool).await.unwrap());
    }
    counts
}

fn recording() -> Recording {
    serde_json::from_reader(GzDecoder::new(
        File::open(repository("end2end/released").join(RESPONSES)).unwrap(),
    ))
    .unwrap()
}

/// Restores the released database, in which every table has rows, and checks that the migrations
/// keep them all.
async fn restore_and_migrate() -> (TestDatabase, Recording) {
    let database = TestDatabase::released(DUMP).await;
    let before = row_counts(&database).await;
    assert!(before.iter().all(|(table, rows)| *rows > 0 || table == "first_link"), "{before:?}");
    database.store.migrate().await.unwrap();
    let after = row_counts(&database).await;
    assert!(
        before.iter().all(|(table, rows)| after.get(table) == Some(rows)),
        "{before:?} became {after:?}"
    );
    (database, recording())
}

/// Moves the expiry times of tokens, sessions and similar rows forward by the age of the recording,
/// so that the test keeps passing.
async fn extend_lifetimes(database: &TestDatabase, recording: &Recording) {
    let age = format!("interval '{} ms'", Clock.now().ms() - recording.at.ms());
    let updates = format!(
        "update access_token set created_at = created_at + {age}, expires_at = expires_at + {age},
           revoked_at = revoked_at + {age};
         update web_session set expires_at = expires_at + {age}, ends_at = ends_at + {age};
         update company_session set renew_at = renew_at + {age};
         update idempotency_key set taken_at = taken_at + {age};
         update platform_action set seen_at = seen_at + {age};
         update accepted_finding set ends_at = ends_at + {age};
         update alert_mute set ends_at = ends_at + {age};
         update alert_mute
         set body = jsonb_set(body::jsonb, '{{until}}',
           to_jsonb((extract(epoch from ends_at) * 1000)::bigint))::text;
         update status_link set ends_at = ends_at + {age};"
    );
    database.pool.execute(sqlx::AssertSqlSafe(updates)).await.unwrap();
}

/// Keeps the server from merging or deleting history as the recording grows older.
async fn stop_aging(database: &TestDatabase) {
    let triggers = "
        create function refuse_aging() returns trigger language plpgsql as $$ begin raise 'this test keeps its history'; end $$;
        create function keep_row() returns trigger language plpgsql as $$ begin return null; end $$;
        create trigger refuse_aging before delete on series for each statement execute function refuse_aging();
        create trigger keep_row before delete on alert for each row execute function keep_row();
        create trigger keep_row before delete on alert_delivery for each row execute function keep_row();";
    database.pool.execute(triggers).await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn released_database_gives_recorded_responses() {
    // As in a real upgrade, the ensemble exists before the migrations run.
    let ensemble = TestEnsemble::plain_in(&recording().namespace, &test_cluster(), 1).await;
    let backups = tempfile::tempdir().unwrap();
    let (database, recording) = restore_and_migrate().await;
    extend_lifetimes(&database, &recording).await;
    stop_aging(&database).await;
    let mut config = config(&database.url(), vec![test_cluster()]);
    config.backup = BackupConfig {
        folder: Some(backups.path().into()),
        ensembles: vec!["test/none".parse().unwrap()],
        ..BackupConfig::default()
    };
    let server = TestServer::start(config).await;
    wait_until_healthy(&server.app.services, &ensemble.name()).await;
    server.app.services.alerts().refresh_alerts().await.unwrap();
    let admin = ApiClient::new(&server.url, &recording.token);
    let ensemble_url = format!("/ensembles/{}", ensemble.name());

    let ignored = [VOLATILE, AGE_DEPENDENT].concat();
    let mut mismatches = Vec::new();
    for (path, released) in recording.answers.iter().filter(|(path, _)| !path.ends_with(TIMELINE)) {
        let current = admin.get(path).await.1;
        mismatches.extend(
            differences(
                &in_stable_order(path, released.clone()),
                &in_stable_order(path, current),
                &ignored,
            )
            .into_iter()
            .map(|difference| format!("{path}: {difference}")),
        );
    }
    assert!(mismatches.is_empty(), "{mismatches:#?}");

    let count_revoked = |tokens: &Value| {
        tokens["items"]
            .as_array()
            .unwrap()
            .iter()
            .filter(|token| token["revokedAt"].is_string())
            .count()
    };
    assert_eq!(
        count_revoked(&admin.get("/tokens").await.1),
        count_revoked(&recording.answers["/tokens"])
    );

    // REST lists only ranges that end now.
    let query = TimelineQuery {
        range: "24h".into(),
        at: recording.at.rfc3339(),
        ..TimelineQuery::default()
    };
    let entries = server
        .app
        .services
        .timeline()
        .list_timeline(&operations::admin(), &ensemble.name(), &query)
        .await
        .unwrap()
        .items;
    let released =
        recording.answers[&format!("{ensemble_url}/{TIMELINE}")]["items"].as_array().unwrap();
    let times: Vec<_> = released.iter().map(|entry| entry["at"].as_str().unwrap()).collect();
    assert_eq!(entries.iter().map(|(at, _)| at.rfc3339()).collect::<Vec<_>>(), times);

    let page = async |path: &str| {
        let request =
            server.client.get(format!("{}{path}", server.url)).header("cookie", &recording.cookie);
        request.send().await.unwrap().text().await.unwrap()
    };
    assert!(
        page("/views").await.contains(VIEW),
        "the session is valid, and the saved view is shown"
    );
    assert!(page(&format!("{ensemble_url}/znodes")).await.contains(BOOKMARK));
    assert!(page(&ensemble_url).await.contains("CHG-5"), "the finding is still accepted");
    let replayed = admin
        .request("POST", "/people")
        .header("idempotency-key", "add-ada")
        .json(&add_ada_request())
        .send()
        .await
        .unwrap();
    assert!(replayed.headers().contains_key("idempotency-replayed"), "{replayed:?}");
    let protected_path =
        create_protected(&ensemble.client_address().await, "app:open sesame").await;
    assert_eq!(
        read(&admin, &ensemble_url, &protected_path).await.0,
        200,
        "the stored password is decrypted"
    );
    let signed_in = server
        .post("/login", &[("name", "ada"), ("password", &recording.password), ("next", "/")])
        .await;
    assert_eq!(TestServer::location(&signed_in), "/");
    assert_eq!(server.app.services.store.unreadable.counts(), []);
}

/// Covers the rows that a running server would delete as expired, and those that no endpoint
/// returns.
#[tokio::test]
async fn store_reads_all_of_released_database() {
    let (database, recording) = restore_and_migrate().await;
    let store = &database.store;
    let counts = row_counts(&database).await;
    let name = EnsembleName::new("test", &recording.namespace, "zk");

    assert_eq!(verify_audit(store).await.code, 0);
    assert_eq!(
        store.configurations().await.unwrap().len() as i64,
        counts["ensemble_configuration"]
    );
    let usage: Value = sqlx::query_scalar("select usage from znode_usage")
        .fetch_one(&database.pool)
        .await
        .unwrap();
    assert_eq!(differences(&usage, &json!(Usage::deserialize(&usage).unwrap()), &[]), [""; 0]);
    let last_hour = store
        .read_series(&name, Series::new(recording.at.plus_ms(-HOUR).floor(10_000), HOUR, 10_000))
        .await
        .unwrap();
    assert!(!last_hour.lines.is_empty());
    store.unsettled_alerts().await.unwrap();
    let any_incarnation = Incarnation { uid: Uid::default(), since: Timestamp::from_ms(0) };
    let changes =
        store.znode_changes(&name, &any_incarnation, &ZnodePath::root(), 100).await.unwrap();
    assert_eq!(changes.len(), 2);
    for change in changes {
        let undo = store.find_undo(&name, &any_incarnation, change.number).await.unwrap().unwrap();
        assert_eq!(serde_json::from_str::<Vec<Write>>(&undo.writes.unwrap()).unwrap().len(), 1);
    }
    assert_eq!(store.unreadable.counts(), []);
}
