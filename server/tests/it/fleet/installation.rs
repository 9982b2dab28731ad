//! The settings offer only what a user can use, and a new installation has a checklist.

use sqlx::Executor;

use crate::support::{
    kube::offline_cluster,
    test_server::{TestServer, config, signed_in_to},
    users::signed_in_user,
};

#[tokio::test]
async fn settings_show_each_user_what_they_can_use() {
    let (server, _database) = signed_in_to(offline_cluster()).await;
    let mei = signed_in_user(&server, "mei", "viewer", "test/orders").await;
    let of_admin = server.get("/settings").await.text().await.unwrap();
    let of_viewer = mei.get_text("/settings").await;
    for (part, expected) in [
        (r#"href="/clusters""#, [true, false]),
        (r#"href="/alerts/receivers""#, [true, false]),
        (r#"href="/teams""#, [true, true]),
        (r#"href="/access/tokens""#, [false, true]),
        (r#"href="/packages""#, [false, false]),
        (r#"id="checklist""#, [true, false]),
        (r#"id="backups""#, [true, false]),
        (r#"id="versions""#, [true, true]),
    ] {
        assert_eq!([&of_admin, &of_viewer].map(|page| page.contains(part)), expected, "{part}");
    }
}

#[tokio::test]
async fn fleet_shows_the_checklist_only_while_the_installation_is_new() {
    let has_checklist = async |server: &TestServer| {
        server.app.services.fleet().refresh_notes().await.unwrap();
        server.get("/").await.text().await.unwrap().contains(r#"id="checklist""#)
    };
    let (server, database) = signed_in_to(offline_cluster()).await;
    assert!(has_checklist(&server).await);

    database
        .pool
        .execute("update account set created_at = now() - interval '15 days'")
        .await
        .unwrap();
    let later = TestServer::start(config(&database.url(), vec![offline_cluster()])).await;
    later.sign_in().await;
    assert!(!has_checklist(&later).await);
}
