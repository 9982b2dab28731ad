//! Read-only views of an ensemble: public status links and what-if analysis.

use menagerie_core::clock::Clock;
use menagerie_model::{EnsembleName, Health, ensemble::past::PastState, timestamp::DAY};
use menagerie_store::TimelineRow;
use serde_json::json;
use sqlx::Executor;

use crate::support::{
    members::Members,
    operations::until,
    panel::{known, patient, signed_in, signed_in_to},
    people::program,
};

#[tokio::test(flavor = "multi_thread")]
async fn status_link_is_public_until_revoked_or_expired() {
    let (panel, database) = signed_in_to(Members::shared().await.cluster()).await;
    let (links, operator) = (known(&panel).await + "/status-links", program(&panel, "operator", "*").await);
    let name = EnsembleName::new("test", &Members::shared().await.namespace, "zk");
    let (strip, noon) = (panel.panel.services.status_of(&name).unwrap().strip.clone(), Clock.now().floor(DAY).plus_ms(-DAY / 2));
    let state = |(ms, health): (i64, Health)| {
        let state = json!({"at": noon.plus_ms(ms), "is_first": false, "health": health, "strip": strip, "replicas": 3, "members": [], "findings": []});
        TimelineRow::state(&name, &serde_json::from_value::<PastState>(state).unwrap())
    };
    database.store.keep_timeline(&[(0, Health::NoQuorum), (90_000, Health::AtRisk)].map(state)).await.unwrap();
    let make = async |whose: &str| {
        let request = operator.ask("POST", &links).header("idempotency-key", whose).json(&json!({"name": whose, "days": 1}));
        let made: serde_json::Value = request.send().await.unwrap().json().await.unwrap();
        (made["id"].as_str().unwrap().to_owned(), made["secret"].as_str().unwrap().split_once("key=").unwrap().1.to_owned())
    };
    let read = async |key: &str| {
        let answer = patient().build().unwrap().get(format!("{}/status?key={key}", panel.url)).send().await.unwrap();
        (answer.status().as_u16(), answer.text().await.unwrap())
    };
    let ((id, revoked), (_, ending)) = (make("shop").await, make("billing").await);
    until("the ensemble is available", 120, async || read(&revoked).await.1.contains(r#"data-s="ok" class="now""#)).await;
    let (_, page) = read(&ending).await;
    assert!(page.contains(&format!("{} · unavailable for 1 min 30 s", noon.to_datetime().date())) && !page.contains("zk-0"), "{page}");
    let kept = "select (select json_agg(a)::text from audit_event a) || (select json_agg(k)::text from idempotency_key k) || (select json_agg(l)::text from status_link l)";
    assert!(!sqlx::query_scalar::<_, String>(kept).fetch_one(&database.pool).await.unwrap().contains(&ending));

    assert_eq!(operator.ask("DELETE", &format!("{links}/{id}")).send().await.unwrap().status(), 204);
    assert_eq!([read(&revoked).await.0, read("").await.0, read(&ending).await.0], [404, 404, 200]);
    database.pool.execute("update status_link set ends_at = now() - interval '1 s'").await.unwrap();
    let (status, page) = read(&ending).await;
    assert!(status == 404 && page.contains("has expired") && !page.contains(&name.namespace), "{page}");
}

#[tokio::test(flavor = "multi_thread")]
async fn what_if_uses_real_pods_and_respects_scope() {
    let (panel, _database) = signed_in().await;
    let (ensemble, namespace) = (known(&panel).await, &Members::shared().await.namespace);
    let (own, stranger) = (program(&panel, "viewer", &format!("test/{namespace}")).await, program(&panel, "viewer", "test/shop").await);
    let loses = async |query: String, loss: &str| {
        until(&query, 120, async || own.get(&format!("/what-if?{query}")).await.1["affected"][0]["loses"] == loss).await;
    };
    loses(format!("pods={namespace}/zk-1"), "margin").await;
    let name = EnsembleName::new("test", namespace, "zk");
    let node = panel.panel.services.status_of(&name).unwrap().members[0].facts.clone().unwrap().node.unwrap();
    loses(format!("nodes={node}"), "quorum").await;
    assert_eq!(stranger.get(&format!("/what-if?nodes={node}")).await.1, json!({"affected": [], "unmatched": [node]}));
    assert!(panel.get(&format!("/what-if?nodes={node}")).await.text().await.unwrap().contains(&ensemble));
}
