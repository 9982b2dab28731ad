//! Postgres behind PgBouncer.

use menagerie_store::Store;
use secrecy::SecretString;

use crate::support::{
    panel::{TestPanel, config},
    pooler::Pooler,
    postgres::TestDatabase,
};

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs PgBouncer: `make test-external`"]
async fn pgbouncer_requires_session_pooling() {
    let database = TestDatabase::without_schema().await;
    let by_session = Pooler::start(&database.url(), "session").await;
    let panel = TestPanel::start(config(&by_session.url(), vec![])).await;
    panel.sign_in().await;
    let by_transaction = Pooler::start(&database.url(), "transaction").await;
    let refused = Store::connect_lazy(&SecretString::from(by_transaction.url())).unwrap().reach().await.unwrap_err().to_string();
    assert!(refused.contains("`pool_mode = session`"), "{refused}");
}
