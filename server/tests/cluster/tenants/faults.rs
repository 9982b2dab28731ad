//! Changes of tenants that fail or are aborted.

use std::{fs, time::Duration};

use menagerie_model::{
    Operation,
    actions::{intent::Intent, security::SecurityChange},
    operations::{ControlRequest, OperationState},
    plan::Step,
};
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
