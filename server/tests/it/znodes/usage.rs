//! Usage measurement on a real ensemble.

use serde_json::json;
use zookeeper_client::{Acls, CreateMode};

use crate::support::{
    ensemble::TestEnsemble,
    members::connector,
    operations::wait_until_healthy,
    test_server::{signed_in_to, test_cluster},
    users::api_client,
};

#[tokio::test(flavor = "multi_thread")]
async fn usage_reports_size_growth_and_wide_parents() {
    let ensemble = TestEnsemble::plain(&test_cluster(), 1).await;
    let (server, database) = signed_in_to(ensemble.cluster()).await;
    let services = &server.app.services;
    let name = ensemble.name();
    wait_until_healthy(services, &name).await;
    let client = connector().connect(&ensemble.client_address().await).await.unwrap();
    let open = CreateMode::Persistent.with_acls(Acls::anyone_all());
    client.create("/queue", b"", &open).await.unwrap();
    services.znodes().measure_daily(&name).await.unwrap();
    sqlx::query("update znode_usage set day = day - 1").execute(&database.pool).await.unwrap();

    client.create("/fresh", &[0; 5_000], &open).await.unwrap();
    for thousand in 0..10 {
        let mut writes = client.new_multi_writer();
        for n in 0..1_000 {
            writes
                .add_create(&format!("/queue/{thousand}{n:075}"), &vec![0; n % 2 * 200], &open)
                .unwrap();
        }
        writes.commit().await.unwrap();
    }
    let reader = api_client(&server, "viewer", "*").await;
    let mut usage = json!({});
    // On a busy machine the walk may back off until it reports a partial result.
    server
        .wait_until("all is measured", async || {
            usage = reader.get(&format!("/ensembles/{name}/znode/usage")).await.1;
            usage["partial"] == false
        })
        .await;
    let queue = &usage["branches"][0];
    assert!(
        queue["znodes"] == 10_001 && queue["earlierZnodes"] == 1 && queue["estimated"] == true,
        "{usage}"
    );
    assert!(
        queue["bytes"].as_u64().unwrap().abs_diff(1_830_000) < 50_000
            && usage["read"].as_u64() < Some(4_010),
        "{usage}"
    );
    let fresh = json!({
        "path": "/fresh",
        "bytes": 5_006,
        "znodes": 1,
        "children": 0,
        "estimated": false,
        "earlierBytes": 0,
        "earlierZnodes": 0,
    });
    assert_eq!(usage["branches"][1], fresh);
    assert_eq!(
        usage["wide"],
        json!([{"path": "/queue", "children": 10_000, "listBytes": 800_020}])
    );
    let page = server
        .get(&format!("/ensembles/{name}/znodes/usage?by=children"))
        .await
        .text()
        .await
        .unwrap();
    assert!(page.contains("+10,000") && page.contains("76% of the default packet limit"), "{page}");
}
