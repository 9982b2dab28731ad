//! Postgres behind PgBouncer.

use menagerie_store::Store;
use secrecy::SecretString;

use crate::support::{
    pooler::Pooler,
    postgres::TestDatabase,
    test_server::{TestServer, config},
};

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs PgBouncer: `make test-external`"]
async fn pgbouncer_requires_session_pooling() {
    let database = TestDatabase::without_schema().await;
    let session_pooler = Pooler::start(&database.url(), "session").await;
    let server = TestServer::start(config(&session_pooler.url(), vec![])).await;
    server.sign_in().await;
    let transaction_pooler = Pooler::start(&database.url(), "transaction").await;
    let error =
        Store::connect_lazy(&SecretString::from(transaction_pooler.url())).unwrap().check_connection().await.unwrap_err().to_string();
    assert!(error.contains("`pool_mode = session`"), "{error}");
}
