//! Creating, upgrading and removing MiddlewareOperators through pages and REST.
//!
//! The fake OpenSaola operator installs the real pravega operator. Changes that would break
//! dependents are refused, and upgrades preserve custom fields.

use std::time::Instant;

use k8s_openapi::api::core::v1::ConfigMap;
use kube::api::{Patch, PatchParams};
use menagerie_model::{
    audit::{AuditQuery, AuditResult},
    opensaola::{OperatorRow, PackageAction, operator::OperatorAction},
};
use menagerie_service::{
    Services,
    opensaola::{ChangeOutcome, Confirmation, OperatorRequest, PackageRequest},
};
use menagerie_view::opensaola::operator::OperatorQuery;
use serde_json::{Value, json};

use crate::support::{
    members,
    operations::{admin, wait_until},
    operators::{OperatorNamespace, opensaola_api, relabel_crd},
    packages::{example, lock_platform, tar_gz},
    test_server::{TestServer, signed_in},
    users::api_client,
};

fn list_operators(services: &Services) -> Vec<OperatorRow> {
    services.opensaola().list_packages(&admin()).clusters.remove(0).operators
}

fn find_operator(
    services: &Services,
    fixture: &OperatorNamespace,
    name: &str,
) -> Option<OperatorRow> {
    list_operators(services)
        .into_iter()
        .find(|row| row.namespace == fixture.namespace && row.name == name)
}

async fn wait_for_enabled_package(services: &Services) -> String {
    let find_enabled = || {
        services
            .opensaola()
            .list_packages(&admin())
            .clusters
            .remove(0)
            .packages
            .into_iter()
            .find(|row| row.state.into_str() == "enabled")
    };
    wait_until(
        "a package is enabled (end2end/fake-opensaola/saola.sh up, operator)",
        30,
        async || find_enabled().is_some(),
    )
    .await;
    find_enabled().unwrap().name
}

async fn change_operator(
    server: &TestServer,
    fixture: &OperatorNamespace,
    name: &str,
    action: OperatorAction,
) -> ChangeOutcome {
    let request = OperatorRequest { cluster: "test", namespace: &fixture.namespace, name, action };
    let confirmation =
        Confirmation { reason: "a test wants it", reviewed_version: None, typed_name: Some(name) };
    server.app.services.opensaola().change_operator(&admin(), request, confirmation).await.unwrap()
}

/// Returns the action, result and refusal of each operator audit event, oldest first.
async fn audit_entries(services: &Services) -> Vec<(String, AuditResult, Option<String>)> {
    let mut events =
        services.audit().list_audit(&admin(), &AuditQuery::default()).await.unwrap().events;
    events.reverse();
    let operator_events =
        events.into_iter().filter(|event| event.action.into_str().ends_with("_operator"));
    operator_events
        .map(|event| (event.action.into_str().to_owned(), event.result, event.refusal))
        .collect()
}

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

#[tokio::test(flavor = "multi_thread")]
async fn forms_create_operator_and_remove_it_once_unused() {
    let _lock = lock_platform().await;
    let (server, _database) = signed_in().await;
    let services = &server.app.services;
    let package = wait_for_enabled_package(services).await;
    let fixture = OperatorNamespace::new().await;
    wait_until("the namespace is known", 20, async || fixture.is_known(&server).await).await;
    let name = fixture.name("made");

    let form = format!(
        "namespace={}&name={name}&topology=standard&project=middleware&watch={0}",
        fixture.namespace
    );
    let error_page = server
        .get(&format!("/packages/test/operator?{form}&repository=a%20b&review=yes"))
        .await
        .text()
        .await
        .unwrap();
    assert!(
        error_page.contains("“a b” is not a registry")
            && error_page.contains(&format!("value=\"{name}\""))
            && !error_page.contains("name=\"seen\""),
        "{error_page}"
    );
    let review = server
        .get(&format!("/packages/test/operator?{form}&repository=saola.local&review=yes"))
        .await
        .text()
        .await
        .unwrap();
    assert!(
        review.contains(&format!("MiddlewareOperator {}/{name}: created", fixture.namespace))
            && review.contains(&package),
        "{review}"
    );
    assert!(find_operator(services, &fixture, &name).is_none(), "a review writes nothing");
    let started = Instant::now();
    let fingerprint = hidden_field(&review, "seen");
    let namespace = fixture.namespace.as_str();
    let fields = [
        ("namespace", namespace),
        ("name", &name),
        ("topology", "standard"),
        ("repository", "saola.local"),
        ("project", "middleware"),
        ("watch", namespace),
        ("seen", &fingerprint),
        ("reason", "CHG-60"),
    ];
    let outdated = TestServer::location(
        &server
            .post(
                "/packages/test/operator",
                &fields.map(|(key, value)| (key, if key == "seen" { "x" } else { value })),
            )
            .await,
    );
    assert!(
        outdated.contains("problem=plan_outdated") && outdated.contains("repository=saola.local"),
        "{outdated}"
    );
    let created = TestServer::location(&server.post("/packages/test/operator", &fields).await);
    assert_eq!(created, format!("/packages?done=create&operator={namespace}%2F{name}"));
    println!("created and ready after {:?}", started.elapsed());
    let operator = find_operator(services, &fixture, &name).unwrap();
    assert_eq!(
        (operator.available.as_str(), operator.package.as_str(), operator.watches.as_slice()),
        ("1/1", &*package, &[namespace.to_owned()][..])
    );
    let page = server.get(&created).await.text().await.unwrap();
    let remove_url = format!("/packages/test/operators/{namespace}/{name}/remove");
    assert!(
        page.contains(&format!("{namespace}/{name} is created and ready."))
            && page.contains(&remove_url),
        "{page}"
    );

    fixture.create_middleware().await;
    let blocker_text = format!("{namespace}/zk depend");
    wait_until("the dependent is listed", 20, async || {
        server.get(&remove_url).await.text().await.unwrap().contains(&blocker_text)
    })
    .await;
    let refused = TestServer::location(
        &server.post(&remove_url, &[("reason", "CHG-61"), ("typed", &name), ("seen", "")]).await,
    );
    assert!(refused.contains("problem=operator_blocked"), "{refused}");
    fixture.delete_middleware().await;
    wait_until("the operator has no dependents", 20, async || {
        !server.get(&remove_url).await.text().await.unwrap().contains(&blocker_text)
    })
    .await;
    let fingerprint = hidden_field(&server.get(&remove_url).await.text().await.unwrap(), "seen");
    let mistyped = TestServer::location(
        &server
            .post(&remove_url, &[("reason", "CHG-61"), ("typed", "zk"), ("seen", &fingerprint)])
            .await,
    );
    assert!(mistyped.contains("problem=invalid"), "{mistyped}");
    let removed = TestServer::location(
        &server
            .post(&remove_url, &[("reason", "CHG-61"), ("typed", &name), ("seen", &fingerprint)])
            .await,
    );
    assert_eq!(removed, format!("/packages?done=remove&operator={namespace}%2F{name}"));
    assert!(find_operator(services, &fixture, &name).is_none());
    let entries: Vec<_> = audit_entries(services)
        .await
        .into_iter()
        .map(|(action, result, _)| format!("{action} {}", result.into_str()))
        .collect();
    assert_eq!(
        entries,
        [
            "create_operator refused",
            "create_operator done",
            "remove_operator refused",
            "remove_operator refused",
            "remove_operator done"
        ]
    );
    fixture.remove().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn ha_operator_has_three_pods_and_unique_name() {
    let _lock = lock_platform().await;
    let (server, _database) = signed_in().await;
    let services = &server.app.services;
    wait_for_enabled_package(services).await;
    let fixture = OperatorNamespace::new().await;
    let other_fixture = OperatorNamespace::new().await;
    wait_until("both namespaces are known", 20, async || {
        fixture.is_known(&server).await && other_fixture.is_known(&server).await
    })
    .await;
    let admin = api_client(&server, "admin", "test").await;
    let name = fixture.name("ha");
    let body = |fixture: &OperatorNamespace, name: &str| {
        json!({
            "namespace": fixture.namespace,
            "name": name,
            "topology": "highly-available",
            "repository": "saola.local",
            "watch": fixture.namespace,
            "reason": "CHG-62",
        })
    };
    let (status, plan) =
        admin.post("/clusters/test/operators?dryRun=true", &body(&fixture, &name)).await;
    assert_eq!(
        (status, plan["state"].as_str(), &plan["blockedBy"]),
        (200, Some("planned"), &Value::Null),
        "{plan}"
    );
    assert_eq!(plan["baseline"], "zookeeper-operator-highly-available");
    let started = Instant::now();
    let (status, created) = admin.post("/clusters/test/operators", &body(&fixture, &name)).await;
    assert_eq!((status, created["state"].as_str()), (201, Some("done")), "{created}");
    println!("three pods ready after {:?}", started.elapsed());
    assert_eq!(find_operator(services, &fixture, &name).unwrap().available, "3/3");

    assert_eq!(plan["warnings"], json!([]), "no other operator watches the namespace");
    let mut second = body(&other_fixture, &fixture.name("second"));
    second["watch"] = json!(fixture.namespace);
    let (_, second_plan) = admin.post("/clusters/test/operators?dryRun=true", &second).await;
    let warning = format!("{0}/{name} already watches {0}.", fixture.namespace);
    assert!(
        second_plan["blockedBy"].is_null()
            && second_plan["warnings"][0].as_str().unwrap().starts_with(&warning),
        "{second_plan}"
    );

    let (status, refused) =
        admin.post("/clusters/test/operators", &body(&other_fixture, &name)).await;
    assert_eq!((status, refused["kind"].as_str()), (409, Some("operator_blocked")), "{refused}");
    assert!(refused["detail"].as_str().unwrap().contains("share a ClusterRole"), "{refused}");
    for (key, field) in [
        ("name", "name"),
        ("repository", "repository"),
        ("watch", "watch"),
        ("topology", "topology"),
    ] {
        let mut body = body(&other_fixture, &fixture.name("bad"));
        body[key] = json!("{{ .Globe.Name }}");
        let (status, refused) = admin.post("/clusters/test/operators", &body).await;
        assert_eq!((status, refused["field"].as_str()), (422, Some(field)), "{refused}");
    }
    let (_, listed) = api_client(&server, "viewer", "test").await.get("/platform/operators").await;
    let item = listed["items"]
        .as_array()
        .unwrap()
        .iter()
        .find(|item| item["name"] == name.as_str())
        .unwrap();
    assert_eq!(
        (item["watches"][0].as_str(), &item["deeds"]),
        (Some(fixture.namespace.as_str()), &json!([])),
        "{item}"
    );
    let (status, removed) = admin
        .post(
            &format!("/clusters/test/operators/{}/{name}/remove", fixture.namespace),
            &json!({"reason": "CHG-62"}),
        )
        .await;
    assert_eq!((status, removed["state"].as_str()), (200, Some("done")), "{removed}");
    let (status, missing) = admin
        .post(
            &format!("/clusters/test/operators/{}/{name}/remove", fixture.namespace),
            &json!({"reason": "x"}),
        )
        .await;
    assert_eq!((status, missing["kind"].as_str()), (404, Some("no_operator")), "{missing}");
    fixture.remove().await;
    other_fixture.remove().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn second_operator_in_namespace_waits_for_first() {
    let _lock = lock_platform().await;
    let (server, _database) = signed_in().await;
    wait_for_enabled_package(&server.app.services).await;
    let fixture = OperatorNamespace::new().await;
    let other_fixture = OperatorNamespace::new().await;
    wait_until("both namespaces are known", 20, async || {
        fixture.is_known(&server).await && other_fixture.is_known(&server).await
    })
    .await;
    let admin = api_client(&server, "admin", "test").await;
    let first = fixture.name("first");
    let second = fixture.name("second");
    let locks =
        kube::Api::<ConfigMap>::namespaced(members::kube_client().await, &fixture.namespace);
    for (name, watched) in [(&first, &fixture), (&second, &other_fixture)] {
        let operator = json!({
            "namespace": fixture.namespace,
            "name": name,
            "repository": "saola.local",
            "watch": watched.namespace,
            "reason": "x",
        });
        let (status, created) = admin.post("/clusters/test/operators", &operator).await;
        assert_eq!(status, 201, "{created}");
        wait_until("an operator holds the lock", 60, async || {
            locks.get_opt("zookeeper-operator-lock").await.unwrap().is_some()
        })
        .await;
    }
    let (_, listed) = admin.get("/platform/operators").await;
    let waits_for = |name: &str| {
        listed["items"].as_array().unwrap().iter().find(|item| item["name"] == name).unwrap()["waitsFor"].clone()
    };
    assert_eq!(
        [waits_for(&first), waits_for(&second)],
        [Value::Null, json!(format!("{}/{first}", fixture.namespace))],
        "{listed}"
    );
    for name in [&second, &first] {
        let (status, removed) = admin
            .post(
                &format!("/clusters/test/operators/{}/{name}/remove", fixture.namespace),
                &json!({"reason": "x"}),
            )
            .await;
        assert_eq!(status, 200, "{removed}");
    }
    fixture.remove().await;
    other_fixture.remove().await;
}

/// Tests that must not run concurrently with any other.
mod exclusive {
    use super::*;

    #[tokio::test(flavor = "multi_thread")]
    #[ignore = "no other test may have a ZookeeperCluster of its own meanwhile: `make test-all` \
        runs it alone"]
    async fn upgrade_keeps_custom_fields_and_protects_crd_users() {
        let _lock = lock_platform().await;
        let (server, _database) = signed_in().await;
        let services = &server.app.services;
        let original = wait_for_enabled_package(services).await;
        let fixture = OperatorNamespace::new().await;
        wait_until("the namespace is known", 20, async || fixture.is_known(&server).await).await;
        let client = api_client(&server, "admin", "test").await;
        let name = fixture.name("up");
        let body = json!({
            "namespace": fixture.namespace,
            "name": name,
            "repository": "saola.local",
            "watch": fixture.namespace,
            "reason": "CHG-63",
        });
        assert_eq!(client.post("/clusters/test/operators", &body).await.0, 201);
        let archive = tar_gz(&example("1.3.1-7.1.0"));
        let (check, outcome) = services
            .opensaola()
            .publish_package(&admin(), "test", archive, "a newer one", None)
            .await
            .expect("the package is valid");
        assert_eq!(outcome, ChangeOutcome::Done);

        let upgrade_url = format!("/clusters/test/operators/{}/{name}/upgrade", fixture.namespace);
        fixture.create_unmanaged_cluster().await;
        let blocker = async || {
            client.post(&format!("{upgrade_url}?dryRun=true"), &json!({})).await.1["blockedBy"]
                .as_str()
                .map(str::to_owned)
        };
        wait_until("the foreign cluster is known", 20, async || {
            blocker()
                .await
                .is_some_and(|reason| reason.contains(&format!("{}/zk depend", fixture.namespace)))
        })
        .await;
        assert_eq!(client.post(&upgrade_url, &json!({"reason": "CHG-63"})).await.0, 409);
        fixture.delete_unmanaged_cluster().await;
        wait_until("the foreign cluster is gone", 60, async || blocker().await.is_none()).await;

        let (_, plan) = client.post(&format!("{upgrade_url}?dryRun=true"), &json!({})).await;
        assert_eq!(
            (plan["own"][0]["value"].as_str(), plan["writes"].as_array().unwrap().len()),
            (Some(fixture.namespace.as_str()), 2),
            "{plan}"
        );
        let started = Instant::now();
        let (status, done) =
            client.post(&upgrade_url, &json!({"reason": "CHG-63", "plan": plan["plan"]})).await;
        assert_eq!((status, done["state"].as_str()), (200, Some("done")), "{done}");
        println!("upgraded, with its custom fields, after {:?}", started.elapsed());
        let operator = find_operator(services, &fixture, &name).unwrap();
        assert_eq!(
            (operator.package.as_str(), operator.watches.as_slice(), operator.is_unfinished),
            (&*check.name, &[fixture.namespace.clone()][..], false)
        );
        assert_eq!(
            fixture.watch_namespace(&name).await.as_deref(),
            Some(fixture.namespace.as_str()),
            "the pods have the setting"
        );

        // Simulate a crash between the upgrade's two writes.
        let custom_fields = json!({
            "spec": {
                "template": {
                    "spec": {
                        "containers": [{
                            "name": "{{ .Globe.Name }}",
                            "env": [{"name": "WATCH_NAMESPACE", "value": fixture.namespace}],
                        }],
                    },
                },
            },
        });
        let interrupted = json!({
            "metadata": {
                "annotations": {"menagerie.dev/kept-deployment": custom_fields.to_string()},
            },
            "spec": {"deployment": null},
        });
        let api = opensaola_api("MiddlewareOperator", &fixture.namespace).await;
        api.patch(&name, &PatchParams::default(), &Patch::Merge(interrupted)).await.unwrap();
        wait_until("the upgrade is unfinished", 20, async || {
            find_operator(services, &fixture, &name)
                .is_some_and(|row| row.is_unfinished && row.watches.is_empty())
        })
        .await;
        let actions = find_operator(services, &fixture, &name).unwrap().actions;
        assert_eq!(actions, [OperatorAction::Restore, OperatorAction::Remove]);
        let query = OperatorQuery {
            cluster: "test".into(),
            namespace: fixture.namespace.clone(),
            name: name.clone(),
            action: "restore".into(),
        };
        let page = server
            .get(&format!(
                "/packages/test/operators/{}/{}/{}",
                query.namespace, query.name, query.action
            ))
            .await
            .text()
            .await
            .unwrap();
        assert!(
            page.contains("spec.deployment as it is now") && page.contains("WATCH_NAMESPACE"),
            "{page}"
        );
        assert_eq!(
            change_operator(&server, &fixture, &name, OperatorAction::Restore).await,
            ChangeOutcome::Done
        );
        assert_eq!(
            find_operator(services, &fixture, &name).unwrap().watches,
            std::slice::from_ref(&fixture.namespace)
        );

        assert_eq!(
            change_operator(&server, &fixture, &name, OperatorAction::Remove).await,
            ChangeOutcome::Done
        );
        for (package, action) in
            [(&original, PackageAction::Enable), (&check.name, PackageAction::Remove)]
        {
            let confirmation = Confirmation {
                reason: "it was a test",
                reviewed_version: None,
                typed_name: Some(package),
            };
            services
                .opensaola()
                .change_package(
                    &admin(),
                    PackageRequest { cluster: "test", package, action },
                    confirmation,
                )
                .await
                .unwrap();
        }
        relabel_crd(&original).await;
        let entries: Vec<_> = audit_entries(services)
            .await
            .into_iter()
            .map(|(action, result, _)| format!("{action} {}", result.into_str()))
            .collect();
        assert_eq!(
            entries,
            [
                "create_operator done",
                "upgrade_operator refused",
                "upgrade_operator done",
                "restore_operator done",
                "remove_operator done"
            ]
        );
        fixture.remove().await;
    }
}
