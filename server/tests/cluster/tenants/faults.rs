//! Changes of tenants that fail or are aborted.

use std::{fs, time::Duration};

use menagerie_core::clock::Clock;
use menagerie_model::{
    Operation,
    actions::{intent::Intent, security::SecurityChange},
    audit::AuditAction,
    operations::{ControlRequest, OperationState},
    plan::Step,
};
use menagerie_store::AuditIntent;
use serde_json::json;

use super::{Fixture, put, read};
use crate::support::{
    operations::{
        admin, start_operation, wait_for_end, wait_for_state, wait_until, wait_until_healthy,
    },
    users::{ApiClient, api_client},
};

#[tokio::test(flavor = "multi_thread")]
async fn deletion_whose_backup_fails_keeps_the_znodes_and_closes_the_backups_to_editors() {
    let fixture = Fixture::new(1).await;
    let cart = fixture.cart();
    fixture.create(&cart, &[]).await;
    let client = fixture.connect(&cart).await;
    put(&client, "/items", "precious").await;
    wait_until("a backup is made", 60, async || {
        fixture.server.app.services.backups().back_up_for_operation(&cart).await.is_ok()
    })
    .await;
    let editor = api_client(&fixture.server, "editor", &format!("test/{}", cart.namespace)).await;
    let download = async |user: &ApiClient| {
        user.request("GET", &format!("/ensembles/{cart}/backup")).send().await.unwrap().status()
    };
    assert_eq!(download(&editor).await, 200);

    let (backups, aside) =
        (fixture.folder.path().join(cart.to_string()), fixture.folder.path().join("aside"));
    fs::rename(&backups, &aside).unwrap();
    fs::write(&backups, "not a folder").unwrap();
    let (status, body) = fixture
        .admin
        .post(&format!("/ensembles/{cart}/tenant/delete"), &json!({"reason": "a test"}))
        .await;
    assert!(status < 300, "{body}");
    wait_until("the deletion fails", 60, async || fixture.get(&cart).await["failure"].is_string())
        .await;
    fs::remove_file(&backups).unwrap();
    fs::rename(&aside, &backups).unwrap();
    assert_eq!(download(&editor).await, 403);
    assert_eq!(download(&fixture.admin).await, 200);

    // Any other step would be repeated after 10 s.
    tokio::time::sleep(Duration::from_secs(15)).await;
    assert_eq!(fixture.get(&cart).await["stage"], "deleting");
    assert_eq!(read(&client, "/items").await, "precious");
    assert!(fixture.credentials(&cart).await.is_some());

    let services = &fixture.server.app.services;
    let query = Default::default();
    let rows = services.operations().list_operations(&admin(), &query).await.unwrap().rows;
    let rows: Vec<_> = rows.into_iter().filter(|row| row.ensemble == cart).collect();
    let changes: Vec<_> = rows.iter().map(|row| (row.action.into_str(), row.state)).collect();
    assert_eq!(
        changes,
        [("delete_tenant", OperationState::Running), ("create_tenant", OperationState::Succeeded)]
    );
    let id = &rows[0].id;
    services.operations().control_operation(&admin(), id, ControlRequest::Abort).await.unwrap();
    assert_eq!(wait_for_end(services, id, 60).await.row.state, OperationState::Aborted);
    wait_until("the tenant is ready again", 30, async || {
        let tenant = fixture.get(&cart).await;
        tenant["stage"] == "ready" && tenant["failure"].is_null()
    })
    .await;
    put(&client, "/later", "").await;

    // This is what remains if a deletion is aborted after its backup, and the ensemble is restored.
    let aborted = "update tenant set stage = 'deleting', is_saved = true, failure = 'aborted'";
    sqlx::query(aborted).execute(&fixture.database.pool).await.unwrap();
    fixture
        .admin
        .post(&format!("/ensembles/{cart}/tenant/delete"), &json!({"reason": "a test"}))
        .await;
    wait_until("the tenant is gone", 60, async || {
        fixture.get(&cart).await["kind"] == "no_ensemble"
    })
    .await;
    assert!(fixture.read_backup(&cart).contains("\"/later\""));
}

#[tokio::test(flavor = "multi_thread")]
async fn aborted_rotation_leaves_the_older_password_in_the_secret_and_valid() {
    let fixture = Fixture::new(3).await;
    let (services, host, cart) =
        (&fixture.server.app.services, fixture.host.name(), fixture.cart());
    fixture.create(&cart, &[]).await;
    let old = fixture.credentials(&cart).await.unwrap();
    let user = fixture.get(&cart).await["user"].as_str().unwrap().to_owned();
    let rotation = Intent::Security(Box::new(SecurityChange {
        rotate: vec![user],
        ..SecurityChange::default()
    }));
    let id = start_operation(services, &host, rotation).await.unwrap();
    let has_begun_to_restart = |operation: &Operation| {
        operation.steps.iter().any(|record| {
            matches!(record.step, Step::RestartMember { .. }) && record.checks.len() > 1
        })
    };
    wait_for_state(services, &id, 120, has_begun_to_restart).await;
    services.operations().control_operation(&admin(), &id, ControlRequest::Abort).await.unwrap();
    assert_eq!(wait_for_end(services, &id, 60).await.row.state, OperationState::Aborted);
    wait_until_healthy(services, &host).await;

    let (code, output) =
        fixture.shell.run(&["tenants", "retire", &cart.to_string(), "--reason", "a test"]).await;
    assert!(code != 0 && output.contains("may still have the older password"), "{output}");
    assert_eq!(fixture.credentials(&cart).await.unwrap(), old);
    put(&fixture.sign_in(&old).await.unwrap(), "/items", "precious").await;
}

#[tokio::test(flavor = "multi_thread")]
async fn deletion_that_was_open_at_the_upgrade_continues_and_closes_its_audit_row() {
    let fixture = Fixture::new(1).await;
    let cart = fixture.cart();
    fixture.create(&cart, &[]).await;
    let intent = AuditIntent::new(&admin(), AuditAction::DeleteTenant, Clock.now());
    let number = fixture.database.store.begin_audit(&intent.with_ensemble(&cart)).await.unwrap();
    let pool = &fixture.database.pool;
    let update = sqlx::query("update tenant set stage = 'deleting', earlier_change = $1");
    update.bind(number).execute(pool).await.unwrap();

    wait_until("the tenant is gone", 60, async || {
        fixture.get(&cart).await["kind"] == "no_ensemble"
    })
    .await;
    assert_eq!(fixture.credentials(&cart).await, None);
    let outcome = sqlx::query_scalar("select refusal from audit_event where intent = $1");
    let kind: String = outcome.bind(number).fetch_one(pool).await.unwrap();
    assert_eq!(kind, "superseded");
}
