//! A new ensemble inherits nothing from a deleted ensemble with the same name.

use k8s_openapi::api::apps::v1::StatefulSet;
use kube::api::{DeleteParams, ObjectMeta, PostParams};
use menagerie_core::tls::http_client;
use menagerie_view::fleet::findings::AcceptForm;

use super::*;
use crate::support::{actor, kazoo::kazoo};

/// Recreates the StatefulSet and returns its new UID. Keeps the pod, to avoid waiting for a second
/// start.
async fn recreate(ensemble: &TestEnsemble) -> String {
    let sets = ensemble.stateful_sets();
    let old = sets.get("zk").await.unwrap();
    sets.delete("zk", &DeleteParams::orphan()).await.unwrap();
    wait_until("the StatefulSet is deleted", 120, async || {
        sets.get_opt("zk").await.unwrap().is_none()
    })
    .await;
    let metadata = ObjectMeta {
        name: old.metadata.name,
        labels: old.metadata.labels,
        ..ObjectMeta::default()
    };
    sets.create(&PostParams::default(), &StatefulSet { metadata, spec: old.spec, status: None })
        .await
        .unwrap()
        .metadata
        .uid
        .unwrap()
}

#[tokio::test(flavor = "multi_thread")]
async fn new_ensemble_inherits_no_backup_undo_link_or_credential() {
    let database = TestDatabase::new().await;
    let folder = tempfile::tempdir().unwrap();
    let ensemble = TestEnsemble::plain(&test_cluster(), 1).await;
    let mut config = config(&database.url(), vec![ensemble.cluster()]);
    config.backup =
        BackupConfig { folder: Some(folder.path().into()), keep: 1, ..BackupConfig::default() };
    let server = TestServer::start(config).await;
    server.sign_in().await;
    let services = &server.app.services;
    let name = ensemble.name();
    wait_until_healthy(services, &name).await;
    let create_protected =
        "zk.create('/guarded', b'x', acl=[make_digest_acl('app', 'sesame', all=True)])";
    kazoo(&ensemble.client_address().await, "/", &[create_protected]).await;
    let team = format!("test/{}", ensemble.namespace);
    let admin = api_client(&server, "admin", &team).await;
    let editor = api_client(&server, "editor", &team).await;
    let cluster_admin = api_client(&server, "admin", "test").await;
    let api_path = |rest: &str| format!("/ensembles/{name}/{rest}");
    let backups = async |client: &crate::support::users::ApiClient| {
        client.get(&api_path("backups")).await.1["items"].as_array().unwrap().clone()
    };

    let credential = json!({
        "kind": "digest",
        "name": "app",
        "password": "sesame",
        "scope": team,
        "usedFor": "znode_read",
    });
    let credential =
        admin.post("/credentials", &credential).await.1["id"].as_str().unwrap().to_owned();
    assert_eq!(editor.get(&api_path("znode?path=/guarded")).await.0, 200);
    let change = editor
        .post(&api_path("znode/create"), &json!({"path": "/a", "reason": "x"}))
        .await
        .1["number"]
        .clone();
    let cluster_credential = json!({
        "kind": "digest",
        "name": "fleet",
        "password": "weak",
        "scope": "test",
        "usedFor": "znode_write",
    });
    let cluster_credential = cluster_admin.post("/credentials", &cluster_credential).await.1["id"]
        .as_str()
        .unwrap()
        .to_owned();
    assert_eq!(
        editor
            .post(
                &api_path("znode/create"),
                &json!({"path": "/own", "acl": ["auth::cdrwa"], "reason": "x"})
            )
            .await
            .0,
        200
    );
    let exported = editor.get(&api_path("znode/export?path=/own")).await.1.to_string();
    assert!(
        exported.contains("digest:fleet:x:") && !exported.contains("digest:app:x:"),
        "{exported}"
    );
    assert_eq!(
        cluster_admin
            .request("DELETE", &format!("/credentials/{cluster_credential}"))
            .send()
            .await
            .unwrap()
            .status(),
        204
    );
    let (status, link) =
        admin.post(&api_path("status-links"), &json!({"name": "shop", "days": 1})).await;
    assert_eq!(status, 201, "{link}");
    let link = format!(
        "{}/status?key={}",
        server.url,
        link["secret"].as_str().unwrap().rsplit('=').next().unwrap()
    );
    assert_eq!(http_client().build().unwrap().get(&link).send().await.unwrap().status(), 200);
    wait_until("a backup starts", 120, async || {
        admin.post(&api_path("backups"), &json!({})).await.0 == 201
    })
    .await;
    wait_until("the backup is done", 120, async || backups(&admin).await[0]["state"] == "done")
        .await;
    let old = backups(&admin).await[0]["at"].clone();

    let settings = [
        ("/alert-mutes", json!({"scope": name.to_string(), "hours": 1, "reason": "x"})),
        ("/alert-thresholds", json!({"scope": name.to_string(), "rule": "latency", "limit": 100})),
    ];
    let count = async |list: &str| admin.get(list).await.1["items"].as_array().unwrap().len();
    for (list, setting) in &settings {
        assert_eq!(admin.post(list, setting).await.0, 201);
        assert_eq!(count(list).await, 1);
    }

    let finding = services
        .state
        .statuses
        .find(&name)
        .unwrap()
        .status
        .findings
        .iter()
        .find(|finding| finding.can_be_accepted())
        .unwrap()
        .kind();
    let accept = AcceptForm { kind: finding.to_string(), reason: "x".into(), days: "1".into() };
    services.fleet().accept_finding(&actor::admin("admin"), &name, &accept).await.unwrap();
    assert_eq!(services.fleet().list_findings(&actor::admin("admin")).accepted.len(), 1);

    let uid = recreate(&ensemble).await;
    wait_until("the new ensemble is discovered", 120, async || {
        services.state.statuses.find(&name).is_some_and(|row| row.status.uid == uid.as_str())
    })
    .await;
    wait_until_healthy(services, &name).await;

    // These rows are matched to an ensemble by timestamp, with a few seconds of tolerance for clock
    // skew.
    for table in ["alert_mute", "alert_threshold", "accepted_finding"] {
        let backdate =
            format!("update {table} set written_at = written_at - interval '10 seconds'");
        sqlx::query(sqlx::AssertSqlSafe(backdate)).execute(&database.pool).await.unwrap();
    }
    services.alerts().refresh_alerts().await.unwrap();
    services.fleet().refresh_notes().await.unwrap();
    assert!(services.fleet().list_findings(&actor::admin("admin")).accepted.is_empty());
    for (list, _) in &settings {
        assert_eq!(count(list).await, 0, "{list}");
    }
    assert_eq!(editor.get(&api_path("znode?path=/guarded")).await.0, 403);
    assert!(
        admin.get("/credentials").await.1["items"][0]["unconfirmed"]
            .as_array()
            .unwrap()
            .contains(&json!(name.to_string()))
    );
    assert_eq!(
        admin
            .post(
                &format!("/credentials/{credential}/confirm"),
                &json!({"ensemble": name.to_string()})
            )
            .await
            .0,
        204
    );
    assert_eq!(editor.get(&api_path("znode?path=/guarded")).await.0, 200);
    assert_eq!(editor.post(&api_path("znode/undo"), &json!({"number": change})).await.0, 409);
    assert_eq!(http_client().build().unwrap().get(&link).send().await.unwrap().status(), 404);

    wait_until("a backup of the new ensemble starts", 120, async || {
        admin.post(&api_path("backups"), &json!({})).await.0 == 201
    })
    .await;
    wait_until("the backup is done", 120, async || backups(&admin).await[0]["state"] == "done")
        .await;
    assert!(backups(&admin).await.iter().all(|backup| backup["at"] != old));
    assert!(
        backups(&cluster_admin).await.iter().any(|backup| backup["at"] == old),
        "retention is per ensemble"
    );
}
