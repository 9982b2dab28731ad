//! Checking, publishing, changing and healing OpenSaola packages through pages and REST, with the fake operator. Every change is audited.

use std::time::{Duration, Instant};

use menagerie_model::{
    audit::{AuditQuery, AuditResult},
    error::AppError,
    package::{PackageDeed, PackageObstacle, PackageRow, PackageState},
};
use menagerie_service::{
    Services,
    package::{Asked, Confirmed, Settled},
};
use reqwest::Response;
use serde_json::{Value, json};

use crate::support::{
    operations::{admin, until},
    packages::{Files, act, annotate, collect, example, multipart, platform, publish_unchecked, tar_gz},
    panel::{TestPanel, config, signed_in, test_cluster},
    people::{Program, program, told},
};

/// Time allowed for the platform to reconcile a changed Secret. It takes under half a second.
const LOOKED_AT: Duration = Duration::from_secs(2);

fn rows(services: &Services) -> Vec<PackageRow> {
    services.list_packages(&admin()).clusters.remove(0).packages
}

fn state(services: &Services, package: &str) -> Option<PackageState> {
    rows(services).into_iter().find(|row| row.name == package).map(|row| row.state)
}

/// Waits until Menagerie sees an enabled package, and returns its name.
async fn serving(services: &Services) -> String {
    let enabled = || rows(services).into_iter().find(|row| row.state == PackageState::Enabled);
    until("a package is enabled (end2end/stand-in/saola.sh up, operator)", 30, async || enabled().is_some()).await;
    enabled().unwrap().name
}

async fn change(panel: &TestPanel, package: &str, deed: PackageDeed) -> Result<Settled, AppError> {
    let confirmed = Confirmed { reason: "a test wants it", seen: None, typed: Some(package) };
    let done = panel.panel.services.change_package(&admin(), Asked { cluster: "test", package, deed }, confirmed).await;
    done.map_err(|error| error.kind)
}

async fn upload(panel: &TestPanel, fields: &[(&str, &[u8])]) -> Response {
    let (kind, body) = multipart(fields);
    let request = panel.client.post(format!("{}/packages/test/publish", panel.url)).header("sec-fetch-site", "same-origin");
    request.header("content-type", kind).body(body).send().await.unwrap()
}

/// Returns the value of a hidden form field.
fn hidden(page: &str, name: &str) -> String {
    let field = page.split(&format!("name=\"{name}\"")).nth(1).and_then(|rest| rest.split('>').next()).expect("the field");
    field.split("value=\"").nth(1).and_then(|rest| rest.split('"').next()).unwrap_or_default().to_owned()
}

async fn publish(program: &Program, query: &str, archive: Vec<u8>) -> (u16, Value) {
    let request = program.ask("POST", &format!("/clusters/test/packages{query}"));
    told(request.header("content-type", "application/octet-stream").body(archive).send().await.unwrap()).await
}

/// Returns the action, result and refusal of each package audit event, newest first.
async fn audited(services: &Services) -> Vec<(String, AuditResult, Option<String>)> {
    let events = services.list_audit(&admin(), &AuditQuery::default()).await.unwrap().events;
    let of_packages = events.into_iter().filter(|event| event.action.key().ends_with("_package"));
    of_packages.map(|event| (event.action.key().to_owned(), event.result, event.refusal)).collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn package_can_be_published_disabled_and_removed() {
    let _turn = platform().await;
    let (panel, _database) = signed_in().await;
    let services = &panel.panel.services;
    let (before, version) = (serving(services).await, "1.3.1-7.0.1");
    let new = format!("zookeeper-{version}");

    let page = upload(&panel, &[("archive", &tar_gz(&example(version)))]).await.text().await.unwrap();
    assert!(page.contains(&format!("{new} can be published.")) && page.contains(&before), "{page}");
    let (kept, replaces) = (hidden(&page, "kept"), hidden(&page, "replaces"));
    assert_eq!((replaces.as_str(), state(services, &new)), (before.as_str(), None), "a check writes nothing");
    let asked = Instant::now();
    let fields: [(&str, &[u8]); 3] = [("kept", kept.as_bytes()), ("replaces", replaces.as_bytes()), ("reason", b"CHG-50")];
    let answer = upload(&panel, &fields).await;
    assert_eq!(TestPanel::leads_to(&answer), format!("/packages?done=publish&package={new}"));
    println!("published and enabled after {:?}", asked.elapsed());
    assert_eq!((state(services, &new), state(services, &before)), (Some(PackageState::Enabled), Some(PackageState::Disabled)));
    let page = panel.get(&TestPanel::leads_to(&answer)).await.text().await.unwrap();
    assert!(
        page.contains(&format!("{new} is published and enabled.")) && page.contains(&format!("/packages/test/{new}/disable")),
        "{page}"
    );

    let again = upload(&panel, &[("archive", &tar_gz(&example(version)))]).await.text().await.unwrap();
    assert!(again.contains("is already published") && !again.contains("name=\"kept\""), "{again}");

    assert_eq!(change(&panel, &new, PackageDeed::Disable).await, Ok(Settled::Done));
    assert_eq!(change(&panel, &before, PackageDeed::Enable).await, Ok(Settled::Done));
    assert_eq!(serving(services).await, before);
    let form = [("reason", "CHG-51"), ("typed", "something else"), ("seen", "")];
    let remove = format!("/packages/test/{new}/remove");
    let outdated = TestPanel::leads_to(&panel.post(&remove, &form).await);
    assert!(outdated.contains("problem=plan_outdated") && outdated.contains("reason=CHG-51"), "{outdated}");
    let seen = hidden(&panel.get(&remove).await.text().await.unwrap(), "seen");
    let mistyped = TestPanel::leads_to(&panel.post(&remove, &[("reason", "CHG-51"), ("typed", "zookeeper"), ("seen", &seen)]).await);
    assert!(mistyped.contains("problem=invalid"), "{mistyped}");
    let removed = panel.post(&remove, &[("reason", "CHG-51"), ("typed", &new), ("seen", &seen)]).await;
    assert_eq!(TestPanel::leads_to(&removed), format!("/packages?done=remove&package={new}"));
    assert_eq!((state(services, &new), serving(services).await), (None, before));
    let told: Vec<_> = audited(services).await.into_iter().map(|(action, result, _)| format!("{action} {}", result.key())).collect();
    assert_eq!(
        told,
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
    let _turn = platform().await;
    let (panel, _database) = signed_in().await;
    let services = &panel.panel.services;
    let before = serving(services).await;
    let admin = program(&panel, "admin", "test").await;
    let mut files = example("1.3.1-7.0.2");
    files.insert("baselines/zookeeper-cluster.yaml".into(), files["baselines/zookeeper-cluster.yaml"].replacen("{{ end }}", "", 1));
    files.insert("actions/broken.yaml".into(), "kind: [".into());
    let (status, found) = publish(&admin, "?dryRun=true", tar_gz(&files)).await;
    let faults: Vec<_> = found["faults"].as_array().unwrap().iter().map(|fault| (fault["file"].as_str(), fault["kind"].as_str())).collect();
    assert_eq!((status, found["clean"].as_bool()), (200, Some(false)));
    assert!(faults.contains(&(Some("actions/broken.yaml"), Some("not_yaml"))), "{faults:?}");
    assert!(faults.contains(&(Some("baselines/zookeeper-cluster.yaml"), Some("template"))), "{faults:?}");

    let (status, refused) = publish(&admin, "?reason=CHG-52", tar_gz(&files)).await;
    assert_eq!((status, refused["kind"].as_str()), (422, Some("package_faults")), "{refused}");
    let (status, refused) = publish(&admin, "", tar_gz(&example("1.3.1-7.0.2"))).await;
    assert_eq!((status, refused["field"].as_str()), (422, Some("reason")), "{refused}");
    let (status, refused) = publish(&admin, "?reason=x&replaces=nothing", tar_gz(&example("1.3.1-7.0.2"))).await;
    assert_eq!((status, refused["kind"].as_str()), (409, Some("plan_outdated")), "{refused}");
    let (status, refused) = publish(&admin, "?dryRun=true", vec![0; 5 * 1024 * 1024]).await;
    assert_eq!((status, refused["kind"].as_str()), (413, Some("too_large")), "{refused}");
    let page = upload(&panel, &[("archive", b"hello")]).await.text().await.unwrap();
    assert!(page.contains("metadata.yaml") && page.contains("Missing.") || page.contains("Not a valid tar"), "{page}");
    assert_eq!(serving(services).await, before);
    let refusals: Vec<_> = audited(services).await.into_iter().filter_map(|(_, _, refusal)| refusal).collect();
    assert_eq!(refusals, ["plan_outdated", "invalid", "package_faults"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn heal_restores_previous_package_after_failed_install() {
    let _turn = platform().await;
    let (panel, _database) = signed_in().await;
    let services = &panel.panel.services;
    let before = serving(services).await;
    let mut files = example("1.3.1-7.0.3");
    files.insert("baselines/broken.yaml".into(), "kind: [".into());
    let bad = publish_unchecked("1.3.1-7.0.3", &files).await;
    until("the install has failed", 20, async || state(services, &bad) == Some(PackageState::Failed)).await;
    assert_eq!(state(services, &before), Some(PackageState::Disabled), "the previous package is disabled");
    let page = panel.get("/packages").await.text().await.unwrap();
    assert!(page.contains("baselines/broken.yaml") && page.contains(&format!("/packages/test/{bad}/heal")), "{page}");

    let admin = program(&panel, "admin", "test").await;
    let heal = format!("/clusters/test/packages/{bad}/heal");
    let (_, plan) = admin.post(&format!("{heal}?dryRun=true"), &json!({})).await;
    assert_eq!((plan["writes"][0]["secret"].as_str(), plan["writes"][1]["secret"].as_str()), (Some(&*bad), Some(&*before)), "{plan}");
    let asked = Instant::now();
    let (status, healed) = admin.post(&heal, &json!({"reason": "CHG-53", "plan": plan["plan"]})).await;
    assert_eq!((status, healed["state"].as_str()), (200, Some("done")), "{healed}");
    println!("healed after {:?}", asked.elapsed());
    assert_eq!((state(services, &bad), state(services, &before)), (None, Some(PackageState::Enabled)));
    assert_eq!(audited(services).await, [("heal_package".to_owned(), AuditResult::Done, None)]);
}

#[tokio::test(flavor = "multi_thread")]
async fn failed_package_does_not_disable_another_later() {
    let _turn = platform().await;
    let (panel, _database) = signed_in().await;
    let services = &panel.panel.services;
    let before = serving(services).await;
    let row = |name: &str| rows(services).into_iter().find(|row| row.name == name);
    let newer = tar_gz(&example("1.3.1-7.0.4"));
    let (check, _) = services.publish_package(&admin(), "test", newer, ("a newer one", None)).await.expect("the package is valid");
    let good = check.name;
    let broken = Files::from([("baselines/broken.yaml".to_owned(), "kind: [".to_owned())]);
    let bad = publish_unchecked("1.3.1-7.0.5", &example("1.3.1-7.0.5").into_iter().chain(broken).collect()).await;
    until("the install has failed", 20, async || state(services, &bad) == Some(PackageState::Failed)).await;
    until("the replaced package is known", 20, async || row(&good).is_some_and(|row| row.replaced.is_some())).await;
    let rest = program(&panel, "admin", "test").await;
    let (_, plan) = rest.post(&format!("/clusters/test/packages/{bad}/heal?dryRun=true"), &json!({})).await;
    assert_eq!(plan["writes"][1]["secret"], good.as_str(), "the last enabled package, although others use {before}: {plan}");

    assert_eq!(change(&panel, &good, PackageDeed::Enable).await, Ok(Settled::Done));
    annotate(&bad, "menagerie.dev/test").await;
    tokio::time::sleep(LOOKED_AT).await;
    assert_eq!((serving(services).await, state(services, &bad)), (good.clone(), Some(PackageState::Failed)), "the install is not retried");

    // Request the bad package and then the good one outside Menagerie, as the platform's CLI does.
    annotate(&bad, "middleware.cn/install").await;
    until("the good package is disabled", 20, async || state(services, &good) == Some(PackageState::Disabled)).await;
    annotate(&good, "middleware.cn/install").await;
    until("the risk is reported", 20, async || row(&bad).is_some_and(|row| row.threatens.as_ref() == Some(&good))).await;
    let page = panel.get("/packages").await.text().await.unwrap();
    assert!(page.contains(&format!("and disables {good}.")), "{page}");
    assert_eq!(change(&panel, &bad, PackageDeed::Heal).await, Ok(Settled::Done));
    assert_eq!((serving(services).await, state(services, &bad)), (good.clone(), None), "the enabled package stays enabled");

    assert_eq!(change(&panel, &before, PackageDeed::Enable).await, Ok(Settled::Done));
    assert_eq!(change(&panel, &good, PackageDeed::Remove).await, Ok(Settled::Done));
}

#[tokio::test(flavor = "multi_thread")]
async fn package_in_use_cannot_be_disabled_or_removed() {
    let _turn = platform().await;
    let (panel, _database) = signed_in().await;
    let before = serving(&panel.panel.services).await;
    for deed in [PackageDeed::Disable, PackageDeed::Remove] {
        match change(&panel, &before, deed).await {
            Err(AppError::PackageBlocked { obstacle: PackageObstacle::Used { by } }) => {
                assert!(by.contains(&"middleware-operator/zk-operator".to_owned()), "{by:?}");
            }
            other => panic!("{deed:?}: {other:?}"),
        }
        let page = panel.get(&format!("/packages/test/{before}/{}", deed.key())).await.text().await.unwrap();
        assert!(page.contains("Not possible now.") && !page.contains("name=\"reason\""), "{page}");
    }
    let refused = audited(&panel.panel.services).await;
    assert!(
        refused.iter().all(|(_, result, kind)| *result == AuditResult::Refused && kind.as_deref() == Some("package_blocked")),
        "{refused:?}"
    );
    assert_eq!(refused.len(), 2);
}

#[tokio::test(flavor = "multi_thread")]
async fn platform_actions_stay_listed_after_deletion() {
    let _turn = platform().await;
    let (panel, database) = signed_in().await;
    let services = &panel.panel.services;
    let before = serving(services).await;
    let operators = || services.list_packages(&admin()).clusters.remove(0).operators;
    until("the operator is ready", 30, async || operators().iter().any(|row| row.name == "zk-operator" && row.is_ready)).await;
    let operator = operators().remove(0);
    assert_eq!((operator.available.as_str(), operator.runtime.as_str(), operator.package), ("1/1", "Ready", before.clone()));

    let action = act(&before).await;
    let actions = || services.list_packages(&admin()).clusters.remove(0).actions;
    let has_ended = || actions().into_iter().find(|row| row.name == action && !row.state.is_empty());
    until("the action has ended", 20, async || has_ended().is_some()).await;
    let row = has_ended().unwrap();
    assert!(row.ensemble.name == "nobody" && row.baseline == "zookeeper-restart", "{row:?}");
    let page = panel.get("/packages").await.text().await.unwrap();
    assert!(page.contains(&action) && page.contains("middleware-operator/zk-operator"), "{page}");
    let (_, listed) = program(&panel, "viewer", "test").await.get("/platform/actions").await;
    let found = |listed: &Value| listed["items"].as_array().unwrap().iter().find(|item| item["name"] == action.as_str()).cloned();
    assert_eq!(found(&listed).unwrap()["collected"], false, "{listed}");

    // The action stays listed after the platform garbage-collects it, even on a replica that never saw it.
    until("the action is stored", 20, async || {
        services.store.kept_actions("test", 200).await.unwrap().iter().any(|kept| kept.name == action)
    })
    .await;
    collect(&action).await;
    until("the action is marked as collected", 20, async || has_ended().is_some_and(|row| row.is_collected)).await;
    let other = TestPanel::start(config(&database.url(), vec![test_cluster()])).await;
    other.sign_in().await;
    let reader = program(&other, "viewer", "test").await;
    let listed = async || found(&reader.get("/platform/actions").await.1);
    until("another replica lists the action", 30, async || listed().await.is_some_and(|item| item["collected"] == true)).await;
    assert_eq!(listed().await.unwrap()["state"], row.state.as_str());
    let page = panel.get("/packages").await.text().await.unwrap();
    assert!(page.contains("deleted since"), "{page}");
}
