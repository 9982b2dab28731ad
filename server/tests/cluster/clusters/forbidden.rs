//! Operations with Kubernetes permissions in one namespace only.

use menagerie_core::config::ClusterConfig;
use menagerie_model::{
    EnsembleName,
    actions::intent::Intent,
    form_field::{Field, FieldError, InvalidField},
};
use menagerie_view::actions::create::CreateForm;

use crate::support::{
    creation::{create, form},
    ensemble::TestEnsemble,
    identity::{Identity, direct_cluster},
    operations::{admin, assert_succeeded, start_operation, wait_for_end, wait_until_healthy},
    postgres::TestDatabase,
    test_server::{TestServer, config, test_cluster},
};

#[tokio::test(flavor = "multi_thread")]
async fn namespaced_server_needs_only_namespace_permissions() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::plain(&test_cluster(), 1).await;
    let name = ensemble.name();
    let namespace = &ensemble.namespace;
    let tenant = Identity::new(&ensemble.client, namespace)
        .await
        .with_namespace_role("menagerie-read")
        .await;
    let tenant = tenant
        .with_namespace_role("menagerie-act")
        .await
        .with_namespace_role("menagerie-secrets")
        .await;
    let cluster = ClusterConfig { namespace: Some(namespace.clone()), ..direct_cluster(&tenant) };
    let server = TestServer::start(config(&database.url(), vec![cluster])).await;
    let services = &server.app.services;
    wait_until_healthy(services, &name).await;
    let id =
        start_operation(services, &name, Intent::RESTART).await.expect("the request is accepted");
    assert_succeeded(&wait_for_end(services, &id, 120).await);
    assert_succeeded(
        &create(services, &EnsembleName::new("test", namespace.clone(), "zk-new"), 1).await,
    );

    let other_namespace = CreateForm { namespace: "default".into(), ..form(&name, 1) };
    let error = InvalidField {
        field: Field::Namespace,
        error: FieldError::OtherNamespace { only: namespace.clone() },
    };
    assert_eq!(
        services.actions().get_create(&admin(), other_namespace).await.unwrap().errors,
        [error]
    );
    tenant.remove().await;
}
