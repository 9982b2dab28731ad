//! Checking, publishing, changing and healing OpenSaola packages through pages and REST, with the
//! fake operator. Every change is audited.

use std::time::{Duration, Instant};

use menagerie_model::{
    audit::{AuditQuery, AuditResult},
    error::AppError,
    opensaola::{PackageAction, PackageBlocker, PackageRow, PackageState},
};
use menagerie_service::{
    Services,
    opensaola::{ChangeOutcome, Confirmation, PackageRequest},
};
use reqwest::Response;
use serde_json::{Value, json};

use crate::support::{
    operations::{admin, wait_until},
    packages::{
        Files, annotate, create_action, delete_action, example, lock_platform, multipart,
        publish_unchecked, tar_gz,
    },
    test_server::{TestServer, config, signed_in, test_cluster},
    users::{ApiClient, api_client, status_and_json},
};

/// Time allowed for the platform to reconcile a changed Secret. It takes under half a second.
const RECONCILE_DELAY: Duration = Duration::from_secs(2);

fn list_packages(services: &Services) -> Vec<PackageRow> {
    services.opensaola().list_packages(&admin()).clusters.remove(0).packages
}

fn package_state(services: &Services, package: &str) -> Option<PackageState> {
    list_packages(services).into_iter().find(|row| row.name == package).map(|row| row.state)
}

/// Waits until Menagerie sees an enabled package, and returns its name.
async fn enabled_package(services: &Services) -> String {
    let find_enabled =
        || list_packages(services).into_iter().find(|row| row.state == PackageState::Enabled);
    wait_until(
        "a package is enabled (end2end/fake-opensaola/saola.sh up, operator)",
        30,
        async || find_enabled().is_some(),
    )
    .await;
    find_enabled().unwrap().name
}

async fn change_package(
    server: &TestServer,
    package: &str,
    action: PackageAction,
) -> Result<ChangeOutcome, AppError> {
    let confirmation = Confirmation {
        reason: "a test wants it",
        reviewed_version: None,
        typed_name: Some(package),
    };
    let result = server
        .app
        .services
        .opensaola()
        .change_package(&admin(), PackageRequest { cluster: "test", package, action }, confirmation)
        .await;
    result.map_err(|error| error.kind)
}

async fn upload(server: &TestServer, fields: &[(&str, &[u8])]) -> Response {
    let (content_type, body) = multipart(fields);
    let request = server
        .client
        .post(format!("{}/packages/test/publish", server.url))
        .header("sec-fetch-site", "same-origin");
    request.header("content-type", content_type).body(body).send().await.unwrap()
}

/// Returns the value of a hidden form field.
fn hidden_field(page: &str, name: &str) -> String {
    let field = page
        .split(&format!("name=\"{name}\""))
        .nth(1)
        .and_then(|rest| rest.split('>').next())
        .expect("the field");
    field
        .split("value=\"")
        .nth(1)
        .and_then(|rest| rest.split('"').next())
        .unwrap_or_default()
        .to_owned()
}

async fn publish(client: &ApiClient, query: &str, archive: Vec<u8>) -> (u16, Value) {
    let request = client.request("POST", &format!("/clusters/test/packages{query}"));
    status_and_json(
        request
            .header("content-type", "application/octet-stream")
            .body(archive)
            .send()
            .await
            .unwrap(),
    )
    .await
}

/// Returns the action, result and refusal of each package audit event, newest first.
async fn audit_entries(services: &Services) -> Vec<(String, AuditResult, Option<String>)> {
    let events =
        services.audit().list_audit(&admin(), &AuditQuery::default()).await.unwrap().events;
    let package_events =
        events.into_iter().filter(|event| event.action.into_str().ends_with("_package"));
    package_events
        .map(|event| (event.action.into_str().to_owned(), event.result, event.refusal))
        .collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn package_can_be_published_disabled_and_removed() {
    let _lock = lock_platform().await;
    let (server, _database) = signed_in().await;
    let services = &server.app.services;
    let original = enabled_package(services).await;
    let version = "1.3.1-7.0.1";
    let new = format!("zookeeper-{version}");

    let page =
        upload(&server, &[("archive", &tar_gz(&example(version)))]).await.text().await.unwrap();
    assert!(
        page.contains(&format!("{new} can be published.")) && page.contains(&original),
        "{page}"
    );
    let upload_id = hidden_field(&page, "kept");
    let replaces = hidden_field(&page, "replaces");
    assert_eq!(
        (replaces.as_str(), package_state(services, &new)),
        (original.as_str(), None),
        "a check writes nothing"
    );
    let started = Instant::now();
    let fields: [(&str, &[u8]); 3] =
        [("kept", upload_id.as_bytes()), ("replaces", replaces.as_bytes()), ("reason", b"CHG-50")];
    let response = upload(&server, &fields).await;
    assert_eq!(TestServer::location(&response), format!("/packages?done=publish&package={new}"));
    println!("published and enabled after {:?}", started.elapsed());
    assert_eq!(
        (package_state(services, &new), package_state(services, &original)),
        (Some(PackageState::Enabled), Some(PackageState::Disabled))
    );
    let page = server.get(&TestServer::location(&response)).await.text().await.unwrap();
    assert!(
        page.contains(&format!("{new} is published and enabled."))
            && page.contains(&format!("/packages/test/{new}/disable")),
        "{page}"
    );

    let duplicate =
        upload(&server, &[("archive", &tar_gz(&example(version)))]).await.text().await.unwrap();
    assert!(
        duplicate.contains("is already published") && !duplicate.contains("name=\"kept\""),
        "{duplicate}"
    );

    assert_eq!(
        change_package(&server, &new, PackageAction::Disable).await,
        Ok(ChangeOutcome::Done)
    );
    assert_eq!(
        change_package(&server, &original, PackageAction::Enable).await,
        Ok(ChangeOutcome::Done)
    );
    assert_eq!(enabled_package(services).await, original);
    let form = [("reason", "CHG-51"), ("typed", "something else"), ("seen", "")];
    let remove_url = format!("/packages/test/{new}/remove");
    let outdated = TestServer::location(&server.post(&remove_url, &form).await);
    assert!(
        outdated.contains("problem=plan_outdated") && outdated.contains("reason=CHG-51"),
        "{outdated}"
    );
    let fingerprint = hidden_field(&server.get(&remove_url).await.text().await.unwrap(), "seen");
    let mistyped = TestServer::location(
        &server
            .post(
                &remove_url,
                &[("reason", "CHG-51"), ("typed", "zookeeper"), ("seen", &fingerprint)],
            )
            .await,
    );
    assert!(mistyped.contains("problem=invalid"), "{mistyped}");
    let removed = server
        .post(&remove_url, &[("reason", "CHG-51"), ("typed", &new), ("seen", &fingerprint)])
        .await;
    assert_eq!(TestServer::location(&removed), format!("/packages?done=remove&package={new}"));
    assert_eq!((package_state(services, &new), enabled_package(services).await), (None, original));
    let entries: Vec<_> = audit_entries(services)
        .await
        .into_iter()
        .map(|(action, result, _)| format!("{action} {}", result.into_str()))
        .collect();
    assert_eq!(
        entries,
        [
            "remove_package done",
            "remove_package refused",
            "remove_package refused",
            "enable_package done",
            "disable_package done",
            "publish_package done"
        ]
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn invalid_archive_is_refused_with_errors_per_file() {
    let _lock = lock_platform().await;
    let (server, _database) = signed_in().await;
    let services = &server.app.services;
    let original = enabled_package(services).await;
    let admin = api_client(&server, "admin", "test").await;
    let mut files = example("1.3.1-7.0.2");
    files.insert(
        "baselines/zookeeper-cluster.yaml".into(),
        files["baselines/zookeeper-cluster.yaml"].replacen("{{ end }}", "", 1),
    );
    files.insert("actions/broken.yaml".into(), "kind: [".into());
    let (status, report) = publish(&admin, "?dryRun=true", tar_gz(&files)).await;
    let errors: Vec<_> = report["faults"]
        .as_array()
        .unwrap()
        .iter()
        .map(|error| (error["file"].as_str(), error["kind"].as_str()))
        .collect();
    assert_eq!((status, report["clean"].as_bool()), (200, Some(false)));
    assert!(errors.contains(&(Some("actions/broken.yaml"), Some("not_yaml"))), "{errors:?}");
    assert!(
        errors.contains(&(Some("baselines/zookeeper-cluster.yaml"), Some("template"))),
        "{errors:?}"
    );

    let (status, refused) = publish(&admin, "?reason=CHG-52", tar_gz(&files)).await;
    assert_eq!((status, refused["kind"].as_str()), (422, Some("package_faults")), "{refused}");
    let (status, refused) = publish(&admin, "", tar_gz(&example("1.3.1-7.0.2"))).await;
    assert_eq!((status, refused["field"].as_str()), (422, Some("reason")), "{refused}");
    let (status, refused) =
        publish(&admin, "?reason=x&replaces=nothing", tar_gz(&example("1.3.1-7.0.2"))).await;
    assert_eq!((status, refused["kind"].as_str()), (409, Some("plan_outdated")), "{refused}");
    let (status, refused) = publish(&admin, "?dryRun=true", vec![0; 5 * 1024 * 1024]).await;
    assert_eq!((status, refused["kind"].as_str()), (413, Some("too_large")), "{refused}");
    let page = upload(&server, &[("archive", b"hello")]).await.text().await.unwrap();
    assert!(
        page.contains("metadata.yaml") && page.contains("Missing.")
            || page.contains("Not a valid tar"),
        "{page}"
    );
    assert_eq!(enabled_package(services).await, original);
    let refusals: Vec<_> =
        audit_entries(services).await.into_iter().filter_map(|(_, _, refusal)| refusal).collect();
    assert_eq!(refusals, ["plan_outdated", "invalid", "package_faults"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn heal_restores_previous_package_after_failed_install() {
    let _lock = lock_platform().await;
    let (server, _database) = signed_in().await;
    let services = &server.app.services;
    let original = enabled_package(services).await;
    let mut files = example("1.3.1-7.0.3");
    files.insert("baselines/broken.yaml".into(), "kind: [".into());
    let bad = publish_unchecked("1.3.1-7.0.3", &files).await;
    wait_until("the install has failed", 20, async || {
        package_state(services, &bad) == Some(PackageState::Failed)
    })
    .await;
    assert_eq!(
        package_state(services, &original),
        Some(PackageState::Disabled),
        "the previous package is disabled"
    );
    let page = server.get("/packages").await.text().await.unwrap();
    assert!(
        page.contains("baselines/broken.yaml")
            && page.contains(&format!("/packages/test/{bad}/heal")),
        "{page}"
    );

    let admin = api_client(&server, "admin", "test").await;
    let heal_url = format!("/clusters/test/packages/{bad}/heal");
    let (_, plan) = admin.post(&format!("{heal_url}?dryRun=true"), &json!({})).await;
    assert_eq!(
        (plan["writes"][0]["secret"].as_str(), plan["writes"][1]["secret"].as_str()),
        (Some(&*bad), Some(&*original)),
        "{plan}"
    );
    let started = Instant::now();
    let (status, healed) =
        admin.post(&heal_url, &json!({"reason": "CHG-53", "plan": plan["plan"]})).await;
    assert_eq!((status, healed["state"].as_str()), (200, Some("done")), "{healed}");
    println!("healed after {:?}", started.elapsed());
    assert_eq!(
        (package_state(services, &bad), package_state(services, &original)),
        (None, Some(PackageState::Enabled))
    );
    assert_eq!(
        audit_entries(services).await,
        [("heal_package".to_owned(), AuditResult::Done, None)]
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn failed_package_does_not_disable_another_later() {
    let _lock = lock_platform().await;
    let (server, _database) = signed_in().await;
    let services = &server.app.services;
    let original = enabled_package(services).await;
    let row = |name: &str| list_packages(services).into_iter().find(|row| row.name == name);
    let newer = tar_gz(&example("1.3.1-7.0.4"));
    let (check, _) = services
        .opensaola()
        .publish_package(&admin(), "test", newer, "a newer one", None)
        .await
        .expect("the package is valid");
    let good = check.name;
    let broken = Files::from([("baselines/broken.yaml".to_owned(), "kind: [".to_owned())]);
    let bad = publish_unchecked(
        "1.3.1-7.0.5",
        &example("1.3.1-7.0.5").into_iter().chain(broken).collect(),
    )
    .await;
    wait_until("the install has failed", 20, async || {
        package_state(services, &bad) == Some(PackageState::Failed)
    })
    .await;
    wait_until("the replaced package is known", 20, async || {
        row(&good).is_some_and(|row| row.replaced.is_some())
    })
    .await;
    let client = api_client(&server, "admin", "test").await;
    let (_, plan) =
        client.post(&format!("/clusters/test/packages/{bad}/heal?dryRun=true"), &json!({})).await;
    assert_eq!(
        plan["writes"][1]["secret"],
        good.as_str(),
        "the last enabled package, although others use {original}: {plan}"
    );

    assert_eq!(
        change_package(&server, &good, PackageAction::Enable).await,
        Ok(ChangeOutcome::Done)
    );
    annotate(&bad, "menagerie.dev/test").await;
    tokio::time::sleep(RECONCILE_DELAY).await;
    assert_eq!(
        (enabled_package(services).await, package_state(services, &bad)),
        (good.clone(), Some(PackageState::Failed)),
        "the install is not retried"
    );

    // Request the bad package and then the good one outside Menagerie, as the platform's CLI does.
    annotate(&bad, "middleware.cn/install").await;
    wait_until("the good package is disabled", 20, async || {
        package_state(services, &good) == Some(PackageState::Disabled)
    })
    .await;
    annotate(&good, "middleware.cn/install").await;
    wait_until("the risk is reported", 20, async || {
        row(&bad).is_some_and(|row| row.would_replace.as_ref() == Some(&good))
    })
    .await;
    let page = server.get("/packages").await.text().await.unwrap();
    assert!(page.contains(&format!("and disables {good}.")), "{page}");
    assert_eq!(change_package(&server, &bad, PackageAction::Heal).await, Ok(ChangeOutcome::Done));
    assert_eq!(
        (enabled_package(services).await, package_state(services, &bad)),
        (good.clone(), None),
        "the enabled package stays enabled"
    );

    assert_eq!(
        change_package(&server, &original, PackageAction::Enable).await,
        Ok(ChangeOutcome::Done)
    );
    assert_eq!(
        change_package(&server, &good, PackageAction::Remove).await,
        Ok(ChangeOutcome::Done)
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn package_in_use_cannot_be_disabled_or_removed() {
    let _lock = lock_platform().await;
    let (server, _database) = signed_in().await;
    let original = enabled_package(&server.app.services).await;
    for action in [PackageAction::Disable, PackageAction::Remove] {
        match change_package(&server, &original, action).await {
            Err(AppError::PackageBlocked { blocker: PackageBlocker::Used { by } }) => {
                assert!(by.contains(&"middleware-operator/zk-operator".to_owned()), "{by:?}");
            }
            other => panic!("{action:?}: {other:?}"),
        }
        let page = server
            .get(&format!("/packages/test/{original}/{}", action.into_str()))
            .await
            .text()
            .await
            .unwrap();
        assert!(page.contains("Not possible now.") && !page.contains("name=\"reason\""), "{page}");
    }
    let refused = audit_entries(&server.app.services).await;
    assert!(
        refused.iter().all(|(_, result, kind)| *result == AuditResult::Refused
            && kind.as_deref() == Some("package_blocked")),
        "{refused:?}"
    );
    assert_eq!(refused.len(), 2);
}

#[tokio::test(flavor = "multi_thread")]
async fn platform_actions_stay_listed_after_deletion() {
    let _lock = lock_platform().await;
    let (server, database) = signed_in().await;
    let services = &server.app.services;
    let original = enabled_package(services).await;
    let operators = || services.opensaola().list_packages(&admin()).clusters.remove(0).operators;
    wait_until("the operator is ready", 30, async || {
        operators().iter().any(|row| row.name == "zk-operator" && row.is_ready)
    })
    .await;
    let operator = operators().remove(0);
    assert_eq!(
        (operator.available.as_str(), operator.runtime.as_str(), operator.package),
        ("1/1", "Ready", original.clone())
    );

    let action = create_action(&original).await;
    let actions = || services.opensaola().list_packages(&admin()).clusters.remove(0).actions;
    let finished_action =
        || actions().into_iter().find(|row| row.name == action && !row.state.is_empty());
    wait_until("the action has ended", 20, async || finished_action().is_some()).await;
    let row = finished_action().unwrap();
    assert!(row.ensemble.name == "nobody" && row.baseline == "zookeeper-restart", "{row:?}");
    let page = server.get("/packages").await.text().await.unwrap();
    assert!(page.contains(&action) && page.contains("middleware-operator/zk-operator"), "{page}");
    let (_, listed) = api_client(&server, "viewer", "test").await.get("/platform/actions").await;
    let find_action = |listed: &Value| {
        listed["items"]
            .as_array()
            .unwrap()
            .iter()
            .find(|item| item["name"] == action.as_str())
            .cloned()
    };
    assert_eq!(find_action(&listed).unwrap()["collected"], false, "{listed}");

    // The action stays listed after the platform garbage-collects it, even on a replica that never
    // saw it.
    wait_until("the action is stored", 20, async || {
        services
            .store
            .recent_actions("test", 200)
            .await
            .unwrap()
            .iter()
            .any(|stored| stored.name == action)
    })
    .await;
    delete_action(&action).await;
    wait_until("the action is marked as collected", 20, async || {
        finished_action().is_some_and(|row| row.is_collected)
    })
    .await;
    let replica = TestServer::start(config(&database.url(), vec![test_cluster()])).await;
    replica.sign_in().await;
    let reader = api_client(&replica, "viewer", "test").await;
    let listed = async || find_action(&reader.get("/platform/actions").await.1);
    wait_until("another replica lists the action", 30, async || {
        listed().await.is_some_and(|item| item["collected"] == true)
    })
    .await;
    assert_eq!(listed().await.unwrap()["state"], row.state.as_str());
    let page = server.get("/packages").await.text().await.unwrap();
    assert!(page.contains("deleted since"), "{page}");
}
