//! With a database and a backup store that commit b3e042b4 filled, the current build returns the
//! same responses as that build did.

use std::{collections::BTreeMap, fs::File};

use flate2::read::GzDecoder;
use menagerie_core::{
    clock::Clock,
    config::{BackupConfig, ExactBackupConfig},
};
use menagerie_model::Timestamp;
use serde::Deserialize;
use serde_json::Value;
use server::admin::verify_audit;
use sqlx::Executor;

use super::{
    database::{AGE_DEPENDENT, VOLATILE, row_counts},
    differences, exact_backup,
};
use crate::support::{
    environment::repository,
    kube::offline_cluster,
    postgres::TestDatabase,
    test_server::{TestServer, config},
    users::ApiClient,
};

#[derive(Deserialize)]
pub struct Recording {
    at: Timestamp,
    token: String,
    /// Responses, keyed by REST path.
    pub answers: BTreeMap<String, Value>,
}

/// Moves what expires or falls due forward by the age of the recording, so that the server leaves
/// it as it was.
async fn extend_lifetimes(database: &TestDatabase, recorded_at: Timestamp) {
    let age = format!("interval '{} ms'", Clock.now().ms() - recorded_at.ms());
    let updates = format!(
        "update access_token set created_at = created_at + {age}, expires_at = expires_at + {age},
           revoked_at = revoked_at + {age};
         update temporary_binding
         set created_at = created_at + {age}, expires_at = expires_at + {age};
         update change_request set expires_at = expires_at + {age}, due_at = due_at + {age};"
    );
    database.pool.execute(sqlx::AssertSqlSafe(updates)).await.unwrap();
}

/// Restores a released database, and checks that the migrations keep all its rows and its audit.
pub async fn restore_and_migrate(dump: &str, recording: &Recording) -> TestDatabase {
    let database = TestDatabase::released(dump).await;
    let before = row_counts(&database).await;
    database.store.migrate().await.unwrap();
    let after = row_counts(&database).await;
    assert!(
        before.iter().all(|(table, rows)| after.get(table) == Some(rows)),
        "{before:?} became {after:?}"
    );
    assert_eq!(verify_audit(&database.store).await.code, 0);
    extend_lifetimes(&database, recording.at).await;
    database
}

pub async fn assert_recorded_responses(
    server: &TestServer,
    recording: &Recording,
    ignored: &[&str],
) {
    let admin = ApiClient::new(&server.url, &recording.token);
    let mut mismatches = Vec::new();
    for (path, released) in &recording.answers {
        let found = differences(released, &admin.get(path).await.1, ignored);
        mismatches.extend(found.into_iter().map(|difference| format!("{path}: {difference}")));
    }
    assert!(mismatches.is_empty(), "{mismatches:#?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn released_database_and_store_give_recorded_responses() {
    let file = File::open(repository("end2end/released/answers-b3e042b4.json.gz")).unwrap();
    let recording: Recording = serde_json::from_reader(GzDecoder::new(file)).unwrap();
    let database = restore_and_migrate("database-0060.sql.gz", &recording).await;

    let mut config = config(&database.url(), vec![offline_cluster()]);
    let files = repository(exact_backup::FOLDER);
    let exact =
        ExactBackupConfig { key_file: Some(files.join("key")), ..ExactBackupConfig::default() };
    config.backup = BackupConfig {
        folder: Some(files.join("encrypted")),
        ensembles: Vec::new(),
        exact,
        ..BackupConfig::default()
    };
    let server = TestServer::start(config).await;
    // Logs aren't shipped here, because the ensemble doesn't exist.
    assert_recorded_responses(&server, &recording, &[VOLATILE, AGE_DEPENDENT, &["open"]].concat())
        .await;
    let store = &server.app.services.store;
    let rehearsals = store.rehearsals(&uid(&database).await.into()).await.unwrap();
    assert!(rehearsals[0].rehearsal.proof.is_some());
    assert_eq!(store.unreadable.counts(), []);
}

async fn uid(database: &TestDatabase) -> String {
    sqlx::query_scalar("select ensemble_uid from rehearsal")
        .fetch_one(&database.pool)
        .await
        .unwrap()
}
