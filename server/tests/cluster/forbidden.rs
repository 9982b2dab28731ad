//! Operations with Kubernetes permissions in one namespace only.

use menagerie_core::config::ClusterConfig;
use menagerie_model::{
    EnsembleName,
    action::create::{CreateFault, CreateForm, Field, FieldFault},
    plan::Intent,
};

use crate::support::{
    ensemble::TestEnsemble,
    identity::{Identity, directly},
    made::{create, form},
    operations::{admin, ask, ended, serves, succeeded},
    panel::{TestPanel, config, test_cluster},
    postgres::TestDatabase,
};

#[tokio::test(flavor = "multi_thread")]
async fn namespaced_server_needs_only_namespace_permissions() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::plain(&test_cluster(), 1).await;
    let (name, namespace) = (ensemble.name(), &ensemble.namespace);
    let tenant = Identity::new(&ensemble.client, namespace).await.may_here("menagerie-read").await;
    let tenant = tenant.may_here("menagerie-act").await.may_here("menagerie-secrets").await;
    let cluster = ClusterConfig { namespace: Some(namespace.clone()), ..directly(&tenant) };
    let panel = TestPanel::start(config(&database.url(), vec![cluster])).await;
    let services = &panel.panel.services;
    serves(services, &name).await;
    let id = ask(services, &name, Intent::RESTART).await.expect("the request is accepted");
    succeeded(&ended(services, &id, 120).await);
    succeeded(&create(services, &EnsembleName::new("test", namespace.clone(), "zk-new"), 1).await);

    let elsewhere = CreateForm { namespace: "default".into(), ..form(&name, 1) };
    let fault = CreateFault { field: Field::Namespace, fault: FieldFault::OtherNamespace { only: namespace.clone() } };
    assert_eq!(services.get_create(&admin(), elsewhere).await.unwrap().faults, [fault]);
    tenant.remove().await;
}
