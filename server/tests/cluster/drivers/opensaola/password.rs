//! The password of the package's SASL user.
//!
//! pravega's operator ignores it, and the platform's is closed source. So the test itself copies it
//! into a JAAS file that the members mount.

use std::{cell::Cell, time::Duration};

use k8s_openapi::api::core::v1::Secret;
use menagerie_model::{
    actions::security::{SecurityFact, rotation},
    operations::{ControlRequest, FailureReason},
    plan::GuardFact,
};

use super::*;
use crate::support::{
    credentials::{add, read},
    installed::kubectl,
    interruptions::finish_with_killed_replicas,
    kazoo::kazoo,
    operations::wait_for_state,
    process::ServerProcess,
};

async fn declared_password(ensemble: &TestEnsemble) -> String {
    middlewares(ensemble).get("zk").await.unwrap().data["spec"]["parameters"]["sasl"]["password"]
        .as_str()
        .unwrap()
        .into()
}

/// Keeps the JAAS file current. While `fails` is set, a new password gives a file with which no
/// server starts.
async fn copy_password(ensemble: &TestEnsemble, fails: &Cell<bool>) {
    let secrets: Api<Secret> = Api::namespaced(ensemble.client.clone(), &ensemble.namespace);
    let first = declared_password(ensemble).await;
    loop {
        let password = declared_password(ensemble).await;
        let section = if fails.get() && password != first { "not a section" } else { "Server" };
        let file = format!(
            r#"{section} {{ org.apache.zookeeper.server.auth.DigestLoginModule required user_super="{password}"; }};"#
        );
        let secret = json!({
            "apiVersion": "v1",
            "kind": "Secret",
            "metadata": {"name": "jaas"},
            "stringData": {"jaas.conf": file},
        });
        secrets.patch("jaas", &PatchParams::apply("test"), &Patch::Apply(secret)).await.unwrap();
        tokio::time::sleep(Duration::from_secs(1)).await;
    }
}

async fn turn_on_sasl(services: &Services, ensemble: &TestEnsemble) {
    let flags = "-Djava.security.auth.login.config=/jaas/jaas.conf \
        -Dzookeeper.authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider";
    let patch = json!({
        "spec": {
            "parameters": {
                "volumes": [{"name": "jaas", "secret": {"secretName": "jaas"}}],
                "volumeMounts": [{"name": "jaas", "mountPath": "/jaas"}],
                "pod": {
                    "env": [
                        {"name": "ZK_SERVER_HEAP", "value": "96"},
                        {"name": "SERVER_JVMFLAGS", "value": flags},
                    ],
                },
            },
        },
    });
    middlewares(ensemble).patch("zk", &PatchParams::default(), &Patch::Merge(patch)).await.unwrap();
    let is_allowed = async || {
        tokio::time::sleep(Duration::from_secs(2)).await;
        services
            .actions()
            .plan(&admin(), &ensemble.name(), &Intent::Security(rotation().into()))
            .await
            .unwrap()
            .blocker()
            .is_none()
    };
    wait_until("all members accept the password", 400, is_allowed).await;
}

/// Returns how many members let kazoo sign in with this password.
async fn count_accepting(ensemble: &TestEnsemble, password: &str) -> usize {
    let options =
        format!("options = dict(mechanism='DIGEST-MD5', username='super', password='{password}')");
    let script = [
        options.as_str(),
        "other = KazooClient(hosts=sys.argv[1], sasl_options=options)",
        "try: other.start(timeout=10); result = bool(other.exists(root)); other.stop()",
        "except Exception: result = False",
    ];
    let mut count = 0;
    for pod in ensemble.pods().list(&ListParams::default()).await.unwrap() {
        count += usize::from(
            kazoo(&format!("{}:2181", pod.status.unwrap().pod_ip.unwrap()), "/", &script).await
                == true,
        );
    }
    count
}

/// Reverts the new password as a GitOps tool would, and clears the rotation.
async fn revert_during_rotation(services: &Services, ensemble: &TestEnsemble) {
    let old = declared_password(ensemble).await;
    let id = start_operation(services, &ensemble.name(), Intent::Security(rotation().into()))
        .await
        .unwrap();
    wait_until("the new password is written", 60, async || {
        declared_password(ensemble).await != old
    })
    .await;
    wait_for_state(services, &id, 60, |operation| operation.steps[1].checks.len() > 1).await;
    let patch = Patch::Merge(json!({"spec": {"parameters": {"sasl": {"password": old}}}}));
    middlewares(ensemble).patch("zk", &PatchParams::default(), &patch).await.unwrap();
    assert_eq!(
        wait_for_end(services, &id, 180).await.failure,
        Some(FailureReason::Conflict { object: "Middleware zk".into() })
    );
    kubectl(&ensemble.namespace, &["delete", "secret", "zk-password-rotation"]);
}

/// Rotates with a password that breaks the first member, aborts, and finishes the change.
async fn fail_and_restore(services: &Services, ensemble: &TestEnsemble) {
    let name = ensemble.name();
    let id = start_operation(services, &name, Intent::Security(rotation().into())).await.unwrap();
    let members = || services.state.statuses.find(&name).unwrap().status.members.clone();
    let has_crashed = async || {
        members().iter().any(|member| member.facts.as_ref().is_some_and(|facts| facts.restarts > 0))
    };
    wait_until("the first member crashes", 240, has_crashed).await;
    services.operations().control_operation(&admin(), &id, ControlRequest::Abort).await.unwrap();
    wait_for_end(services, &id, 60).await;
    assert!(services.actions().security_overview(&admin(), &name).await.unwrap().is_unfinished);

    let before = ensemble.pod_uids().await;
    let id = start_operation(services, &name, Intent::Security(Box::default())).await.unwrap();
    assert_succeeded(&wait_for_end(services, &id, 300).await);
    assert!(
        ensemble.pod_uids().await.iter().filter(|uid| before.contains(uid)).count() >= 2,
        "serving members aren't restarted"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn password_is_used_restored_after_a_failure_and_rotated_despite_killed_replicas() {
    let _lock = lock_platform().await;
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let name = ensemble.name();
    let server = TestServer::start(server_config(&database.url(), &ensemble)).await;
    let services = server.app.services.clone();
    create(&services, &ensemble).await;
    server.sign_in().await;
    let client = api_client(&server, "admin", "*").await;
    let url = format!("/ensembles/{name}");
    add(&client, json!({"kind": "super", "scope": name.to_string(), "usedFor": "admin"})).await;

    assert_eq!(client.get(&format!("{url}/security")).await.1["platformUser"]["accepted"], false);
    assert_eq!(
        read(&client, &url, "/zookeeper").await.0,
        200,
        "an ignored password doesn't cost the session"
    );
    let plan = services
        .actions()
        .plan(&admin(), &name, &Intent::Security(rotation().into()))
        .await
        .unwrap();
    assert!(plan.guards.iter().any(|guard| matches!(
        guard.fact,
        GuardFact::Security(SecurityFact::PasswordNotAccepted { .. })
    )));

    let old = declared_password(&ensemble).await;
    let fails = Cell::new(true);
    let story = async {
        turn_on_sasl(&services, &ensemble).await;
        let page = server.get(&format!("{url}/znodes?path=/zookeeper")).await.text().await.unwrap();
        assert!(page.contains(", as super"), "{page}");
        revert_during_rotation(&services, &ensemble).await;
        fail_and_restore(&services, &ensemble).await;
        assert_eq!(
            (&declared_password(&ensemble).await, count_accepting(&ensemble, &old).await),
            (&old, 3)
        );

        fails.set(false);
        let id =
            start_operation(&services, &name, Intent::Security(rotation().into())).await.unwrap();
        drop(server);
        let replica = || ServerProcess::start_with_env(&database.url(), &ensemble.cluster(), &[]);
        finish_with_killed_replicas(&database, &id, replica, async |_| {}).await;
        json!(database.store.find_operation(&id).await.unwrap()).to_string()
    };
    let stored = tokio::select! {
        stored = Box::pin(story) => stored,
        () = copy_password(&ensemble, &fails) => unreachable!(),
    };
    let new = declared_password(&ensemble).await;
    assert_eq!(
        (count_accepting(&ensemble, &new).await, count_accepting(&ensemble, &old).await),
        (3, 0)
    );
    assert!(!stored.contains(&new) && !stored.contains(&old));
    assert!(!kubectl(&name.namespace, &["get", "secrets", "-o", "name"]).contains("rotation"));
}
