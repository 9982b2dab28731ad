//! Read-only views of an ensemble: public status links and what-if analysis.

use menagerie_core::clock::Clock;
use menagerie_model::{EnsembleName, Health, timeline::past::PastState, timestamp::DAY};
use menagerie_store::TimelineRow;
use serde_json::json;
use sqlx::Executor;

use crate::support::{
    members::Members,
    operations::wait_until,
    test_server::{client_builder, shared_ensemble_path, signed_in_to},
    users::api_client,
};

#[tokio::test(flavor = "multi_thread")]
async fn status_link_is_public_until_revoked_or_expired() {
    let (server, database) = signed_in_to(Members::shared().await.cluster()).await;
    let links = shared_ensemble_path(&server).await + "/status-links";
    let operator = api_client(&server, "operator", "*").await;
    let name = EnsembleName::new("test", &Members::shared().await.namespace, "zk");
    let quorum_bar = server.app.services.lookup().status_of(&name).unwrap().quorum_bar.clone();
    let noon = Clock.now().floor(DAY).plus_ms(-DAY / 2);
    let state = |(ms, health): (i64, Health)| {
        let state = json!({
            "at": noon.plus_ms(ms),
            "is_first": false,
            "health": health,
            "strip": quorum_bar,
            "replicas": 3,
            "members": [],
            "findings": [],
        });
        TimelineRow::state(&name, &serde_json::from_value::<PastState>(state).unwrap())
    };
    database
        .store
        .save_timeline(&[(0, Health::NoQuorum), (90_000, Health::AtRisk)].map(state))
        .await
        .unwrap();
    let create_link = async |link_name: &str| {
        let request = operator
            .request("POST", &links)
            .header("idempotency-key", link_name)
            .json(&json!({"name": link_name, "days": 1}));
        let created: serde_json::Value = request.send().await.unwrap().json().await.unwrap();
        (
            created["id"].as_str().unwrap().to_owned(),
            created["secret"].as_str().unwrap().split_once("key=").unwrap().1.to_owned(),
        )
    };
    let read = async |key: &str| {
        let response = client_builder()
            .build()
            .unwrap()
            .get(format!("{}/status?key={key}", server.url))
            .send()
            .await
            .unwrap();
        (response.status().as_u16(), response.text().await.unwrap())
    };
    let (id, revoked) = create_link("shop").await;
    let (_, expiring) = create_link("billing").await;
    wait_until("the ensemble is available", 120, async || {
        read(&revoked).await.1.contains(r#"data-s="ok" class="now""#)
    })
    .await;
    let (_, page) = read(&expiring).await;
    assert!(
        page.contains(&format!("{} · unavailable for 1 min 30 s", noon.to_datetime().date()))
            && !page.contains("zk-0"),
        "{page}"
    );
    let stored_rows = "select (select json_agg(a)::text from audit_event a) || (select \
        json_agg(k)::text from idempotency_key k) || (select json_agg(l)::text from status_link l)";
    assert!(
        !sqlx::query_scalar::<_, String>(stored_rows)
            .fetch_one(&database.pool)
            .await
            .unwrap()
            .contains(&expiring)
    );

    assert_eq!(
        operator.request("DELETE", &format!("{links}/{id}")).send().await.unwrap().status(),
        204
    );
    assert_eq!(
        [read(&revoked).await.0, read("").await.0, read(&expiring).await.0],
        [404, 404, 200]
    );
    database.pool.execute("update status_link set ends_at = now() - interval '1 s'").await.unwrap();
    let (status, page) = read(&expiring).await;
    assert!(
        status == 404 && page.contains("has expired") && !page.contains(&name.namespace),
        "{page}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn what_if_uses_real_pods_and_respects_scope() {
    let (server, _database) = signed_in_to(Members::shared().await.cluster()).await;
    let ensemble = shared_ensemble_path(&server).await;
    let namespace = &Members::shared().await.namespace;
    let viewer = api_client(&server, "viewer", &format!("test/{namespace}")).await;
    let outsider = api_client(&server, "viewer", "test/shop").await;
    let wait_for_loss = async |query: String, loss: &str| {
        wait_until(&query, 120, async || {
            viewer.get(&format!("/what-if?{query}")).await.1["affected"][0]["loses"] == loss
        })
        .await;
    };
    wait_for_loss(format!("pods={namespace}/zk-1"), "margin").await;
    let name = EnsembleName::new("test", namespace, "zk");
    let node = server.app.services.lookup().status_of(&name).unwrap().members[0]
        .facts
        .as_ref()
        .unwrap()
        .node
        .clone()
        .unwrap();
    wait_for_loss(format!("nodes={node}"), "quorum").await;
    assert_eq!(
        outsider.get(&format!("/what-if?nodes={node}")).await.1,
        json!({"affected": [], "unmatched": [node]})
    );
    assert!(
        server
            .get(&format!("/what-if?nodes={node}"))
            .await
            .text()
            .await
            .unwrap()
            .contains(&ensemble)
    );
}
