//! The connections to Postgres, through a failover and behind proxies.

use menagerie_store::Store;
use serde_json::json;
use sqlx::{AssertSqlSafe, Executor};
use tokio::{io::AsyncReadExt, net::TcpListener};

use crate::support::{
    postgres::TestDatabase,
    test_server::{TestServer, config},
    users::api_client,
};

/// Decides whether new connections are read-only, as DNS does when it leads to the old primary or
/// to the new one.
async fn set_read_only(database: &TestDatabase, is_read_only: bool) {
    let name: String = sqlx::query_scalar("select current_database()::text")
        .fetch_one(&database.pool)
        .await
        .unwrap();
    let mut transaction = database.pool.begin_with("begin read write").await.unwrap();
    transaction
        .execute(AssertSqlSafe(format!(
            "alter database {name} set default_transaction_read_only = {is_read_only}"
        )))
        .await
        .unwrap();
    transaction.commit().await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn changes_work_again_right_after_a_failover() {
    let database = TestDatabase::new().await;
    let server = TestServer::start(config(&database.url(), Vec::new())).await;
    server.sign_in().await;
    let admin = api_client(&server, "admin", "*").await;
    let change = async |number: u32| {
        admin.post("/allowed-addresses", &json!({"pattern": format!("zk{number}.example")})).await.0
    };
    set_read_only(&database, true).await;
    let disconnect = "select pg_terminate_backend(pid, 30000) from pg_stat_activity where datname \
        = current_database() and application_name like 'menagerie %'";
    database.pool.execute(disconnect).await.unwrap();
    assert_eq!(futures::future::join_all((0..10).map(change)).await, [503; 10]);

    set_read_only(&database, false).await;

    server.wait_until("a change works", async || change(10).await == 200).await;
    for number in 11..30 {
        assert_eq!(change(number).await, 200);
    }
}

/// RDS Proxy refuses a connection that has any.
#[tokio::test]
async fn connection_begins_without_command_line_options() {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let store = Store::connect_lazy(
        &format!("postgres://menagerie@{}/panel?sslmode=disable", listener.local_addr().unwrap())
            .into(),
    )
    .unwrap();
    tokio::spawn(async move { store.ping().await });

    let (mut client, _) = listener.accept().await.unwrap();
    let mut startup = vec![0; client.read_u32().await.unwrap() as usize - 4];
    client.read_exact(&mut startup).await.unwrap();

    let startup = String::from_utf8_lossy(&startup);
    assert!(startup.contains("\0panel\0") && !startup.contains("\0options\0"), "{startup:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn statements_have_time_limits() {
    let database = TestDatabase::new().await;
    let record_limits = "alter table allowed_address add limits text default \
        current_setting('statement_timeout') || ' ' || current_setting('lock_timeout')";
    database.pool.execute(record_limits).await.unwrap();
    let server = TestServer::start(config(&database.url(), Vec::new())).await;

    server
        .app
        .services
        .addresses()
        .allow_address(&crate::support::actor::admin("admin"), "zk.example")
        .await
        .unwrap();

    let limits: String = sqlx::query_scalar("select limits from allowed_address")
        .fetch_one(&database.pool)
        .await
        .unwrap();
    assert_eq!(limits, "4s 3s");
}
