//! A Stackable ensemble, based on the documented schema.
//!
//! The operator isn't available to the tests, so they create its objects themselves, with real
//! members. Menagerie writes only the `ZookeeperCluster`, then waits and reports what it is waiting
//! for.

use k8s_openapi::api::apps::v1::StatefulSet;
use kube::{
    Api,
    api::{ApiResource, DynamicObject, GroupVersionKind, ListParams, Patch, PatchParams},
};
use menagerie_model::{
    Health,
    actions::{
        create::VersionOffer, delete::DeleteFact, intent::Intent, pod_template::PodKey,
        restart::RestartBy,
    },
    ensemble::{
        driver::DriverKind,
        finding::Finding,
        operator_problem::{OperatorProblem, UnappliedChange},
    },
    error::AppError,
    form_field::{Field, FieldError, InvalidField},
    operations::Condition,
    plan::GuardFact,
};
use menagerie_service::Services;
use menagerie_view::actions::create::CreateForm;
use serde_json::{Value, json};

use crate::{
    actions::pod_template::{self, pod_form},
    support::{
        ensemble::TestEnsemble,
        operations::{
            admin, assert_succeeded, get_operation, start_operation, wait_for_end, wait_until,
            wait_until_healthy,
        },
        postgres::TestDatabase,
        test_server::{TestServer, config, test_cluster},
    },
};

const CRD: &str = include_str!("../../../../end2end/local/operators/stackable-crd.yaml");
const OBJECTS: &str = include_str!("../../../../end2end/local/operators/stackable-objects.yaml");
const STATEFUL_SET: &str = "zk-server-default";

fn form(ensemble: &TestEnsemble) -> CreateForm {
    let name = ensemble.name();
    CreateForm {
        driver: "stackable".into(),
        cluster: name.cluster,
        namespace: name.namespace,
        name: name.name,
        version: "3.9.4".into(),
        cpu: "20m".into(),
        memory: "384Mi".into(),
        storage: "1Gi".into(),
        review: true,
        ..CreateForm::default()
    }
}

fn clusters(ensemble: &TestEnsemble) -> Api<DynamicObject> {
    let resource = ApiResource::from_gvk(&GroupVersionKind::gvk(
        "zookeeper.stackable.tech",
        "v1alpha1",
        "ZookeeperCluster",
    ));
    Api::namespaced_with(ensemble.client.clone(), &ensemble.namespace, &resource)
}

async fn spec(ensemble: &TestEnsemble) -> Value {
    clusters(ensemble).get("zk").await.expect("the ZookeeperCluster").data["spec"].take()
}

/// Force-applies every object in a YAML stream.
async fn apply(ensemble: &TestEnsemble, text: &str) {
    for document in text.split("\n---\n") {
        let object: DynamicObject = serde_saphyr::from_str(document).expect("an object");
        let types = object.types.clone().expect("its kind");
        let resource =
            ApiResource::from_gvk(&GroupVersionKind::try_from(&types).expect("its group"));
        let client = ensemble.client.clone();
        let api: Api<DynamicObject> = match object.metadata.namespace.as_deref() {
            Some(namespace) => Api::namespaced_with(client, namespace, &resource),
            None => Api::all_with(client, &resource),
        };
        let name = object.metadata.name.clone().expect("its name");
        api.patch(&name, &PatchParams::apply("stackable").force(), &Patch::Apply(&object))
            .await
            .expect("it is written");
    }
}

/// Creates the objects and status that the operator would create for the `ZookeeperCluster`.
async fn simulate_reconcile(ensemble: &TestEnsemble) {
    let uid = clusters(ensemble)
        .get("zk")
        .await
        .expect("the ZookeeperCluster")
        .metadata
        .uid
        .expect("its uid");
    let substitutions = [
        ("@NAMESPACE@", ensemble.namespace.as_str()),
        ("@NAME@", "zk"),
        ("@VERSION@", "3.9.4"),
        ("@UID@", uid.as_str()),
    ];
    let text = substitutions
        .iter()
        .fold(OBJECTS.to_owned(), |text, (placeholder, value)| text.replace(placeholder, value));
    apply(ensemble, &text).await;
    let ready = async || {
        ensemble
            .stateful_sets()
            .get(STATEFUL_SET)
            .await
            .is_ok_and(|set| set.status.is_some_and(|s| s.ready_replicas == Some(3)))
    };
    wait_until("all three members are ready", 120, ready).await;
    let label = Patch::Merge(json!({
        "metadata": {"labels": {format!("listener.stackable.tech/mnt.{uid}"): "zk-server"}},
    }));
    for ordinal in 0..3 {
        ensemble
            .pods()
            .patch(&format!("{STATEFUL_SET}-{ordinal}"), &PatchParams::default(), &label)
            .await
            .expect("its label");
    }
    let available = json!({
        "status": {
            "conditions": [{
                "type": "Available",
                "status": "True",
                "message": "all pods are available",
            }],
        },
    });
    clusters(ensemble)
        .patch_status("zk", &PatchParams::default(), &Patch::Merge(available))
        .await
        .expect("its status");
}

/// Scales the StatefulSet, as the operator would on a stop or a start.
async fn set_replicas(ensemble: &TestEnsemble, replicas: i32) {
    let sets: Api<StatefulSet> = ensemble.stateful_sets();
    sets.patch(
        STATEFUL_SET,
        &PatchParams::default(),
        &Patch::Merge(json!({"spec": {"replicas": replicas}})),
    )
    .await
    .expect("the StatefulSet is scaled");
}

/// Defines the kind, and returns a configuration that offers it.
pub async fn prepare(
    database: &TestDatabase,
    ensemble: &TestEnsemble,
) -> menagerie_core::config::Config {
    apply(ensemble, CRD).await;
    let mut server_config = config(&database.url(), vec![ensemble.cluster()]);
    let image = "oci.stackable.tech/sdp/zookeeper:3.9.4-stackable26.7.0".to_owned();
    server_config.versions.push(VersionOffer {
        version: "3.9.4".into(),
        image,
        driver: DriverKind::Stackable,
    });
    server_config
}

pub async fn create(services: &Services, ensemble: &TestEnsemble) {
    let form = form(ensemble);
    let name = ensemble.name();
    let is_offered = async || {
        let offer =
            services.actions().get_create(&admin(), CreateForm::default()).await.unwrap().offer;
        offer.clusters.iter().any(|c| {
            c.namespaces.contains(&name.namespace) && c.drivers.contains(&DriverKind::Stackable)
        })
    };
    wait_until("the driver is offered", 90, is_offered).await;
    let page = services.actions().get_create(&admin(), form.clone()).await.unwrap();
    assert_eq!(page.errors, []);
    let plan = page.plan.expect("a plan");
    assert_eq!(plan.blocker(), None, "{:?}", plan.guards);
    let objects: Vec<_> = plan.writes.iter().map(|write| write.object.as_str()).collect();
    assert_eq!(objects, [format!("ZookeeperCluster {}/zk", name.namespace)]);
    let id = services
        .operations()
        .request_create(&admin(), &form, "a new service", Some(&plan.fingerprint))
        .await
        .expect("the request is accepted")
        .started()
        .unwrap();

    let is_reported = async || {
        let status = services.state.statuses.find(&name).map(|row| row.status);
        let is_missing = |finding: &Finding| {
            matches!(finding, Finding::Owner { problem: OperatorProblem::NoStatefulSet { .. }, .. })
        };
        status.is_some_and(|status| status.findings.iter().any(is_missing))
    };
    wait_until("the missing StatefulSet is reported", 40, is_reported).await;
    let waits_for_operator = async || {
        get_operation(services, &id)
            .await
            .steps
            .iter()
            .flat_map(|step| &step.checks)
            .any(|check| check.condition == Condition::OwnerActs)
    };
    wait_until("the operation reports the inactive operator", 10, waits_for_operator).await;
    let group = json!({
        "replicas": 3,
        "config": {
            "resources": {
                "cpu": {"min": "20m", "max": "1"},
                "memory": {"limit": "384Mi"},
                "storage": {"data": {"capacity": "1Gi"}},
            },
        },
    });
    let actual = spec(ensemble).await;
    assert_eq!(
        (&actual["image"]["productVersion"], &actual["servers"]["roleGroups"]),
        (&json!("3.9.4"), &json!({"default": group})),
        "{actual}"
    );
    simulate_reconcile(ensemble).await;
    assert_succeeded(&wait_for_end(services, &id, 240).await);
}

/// Checks that a pod template change is written to the role group, and finishes only once the pods
/// have it. The test updates the StatefulSet in the operator's place. Returns the new spec.
async fn check_pod_template_change(services: &Services, ensemble: &TestEnsemble) -> Value {
    let name = ensemble.name();
    let error = services
        .actions()
        .plan_input(&admin(), &name, pod_form(&[(PodKey::HeapMb, "300")]))
        .await
        .unwrap_err();
    assert!(
        matches!(error.kind, AppError::Invalid { field: Field::Pod(PodKey::HeapMb), .. }),
        "{:?}",
        error.kind
    );
    let form = pod_form(&[
        (PodKey::Memory, "0.4Gi"),
        (PodKey::Labels, "team=orders"),
        (PodKey::Tolerations, "dedicated=zk:NoSchedule"),
    ]);
    let id = pod_template::start_template_change(services, &name, &form).await;
    let role_group = async || spec(ensemble).await["servers"]["roleGroups"]["default"].clone();
    wait_until("the role group is updated", 30, async || {
        role_group().await["config"]["resources"]["memory"]["limit"] == json!("409Mi")
    })
    .await;
    let overrides = role_group().await["podOverrides"].clone();
    let toleration =
        json!({"operator": "Equal", "key": "dedicated", "value": "zk", "effect": "NoSchedule"});
    assert_eq!(
        overrides,
        json!({"metadata": {"labels": {"team": "orders"}}, "spec": {"tolerations": [toleration]}})
    );
    assert!(
        get_operation(services, &id).await.row.state.is_open(),
        "no pod has the new template yet"
    );
    let container = json!({
        "name": "zookeeper",
        "resources": {"requests": {"memory": "409Mi"}, "limits": {"memory": "409Mi"}},
    });
    let template = json!({
        "metadata": {"labels": {"team": "orders"}},
        "spec": {"tolerations": [toleration], "containers": [container]},
    });
    // On a busy machine, replacing a member as soon as the previous one is ready can cost the
    // quorum, which pauses the operation.
    let patch = Patch::Strategic(json!({
        "spec": {
            "updateStrategy": {"type": "RollingUpdate"},
            "minReadySeconds": 15,
            "template": template,
        },
    }));
    ensemble
        .stateful_sets()
        .patch(STATEFUL_SET, &PatchParams::default(), &patch)
        .await
        .expect("its StatefulSet");
    assert_succeeded(&wait_for_end(services, &id, 240).await);
    wait_until_healthy(services, &name).await;
    spec(ensemble).await
}

#[tokio::test(flavor = "multi_thread")]
async fn stackable_lifecycle_waits_for_operator() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(prepare(&database, &ensemble).await).await;
    let services = &server.app.services;
    let name = ensemble.name();
    create(services, &ensemble).await;
    wait_until_healthy(services, &name).await;
    let endpoint = async || {
        services.state.statuses.find(&name).and_then(|row| row.status.client_endpoint.clone())
    };
    let address = format!("zk-server.{}.svc:2181", name.namespace);
    wait_until("its listener's address is shown", 20, async || {
        endpoint().await.as_ref() == Some(&address)
    })
    .await;

    // A member is added outside Menagerie while no operator is running.
    let declare_replicas = async |replicas: u16| {
        let patch = Patch::Merge(
            json!({"spec": {"servers": {"roleGroups": {"default": {"replicas": replicas}}}}}),
        );
        clusters(&ensemble)
            .patch("zk", &PatchParams::default(), &patch)
            .await
            .expect("the replica count is patched");
    };
    declare_replicas(4).await;
    let change = UnappliedChange::Members { declared: 4, replicas: 3 };
    let expected = OperatorProblem::NotReconciled { object: "ZookeeperCluster zk".into(), change };
    let is_reported = async || {
        let status = services.state.statuses.find(&name).expect("the ensemble has a status").status;
        status.findings.iter().any(
            |finding| matches!(finding, Finding::Owner { problem, .. } if *problem == expected),
        )
    };
    wait_until("the inactive operator is reported", 80, is_reported).await;
    declare_replicas(3).await;
    wait_until_healthy(services, &name).await;

    // Kubernetes rolls the StatefulSet of the only role group. The `ZookeeperCluster` is unchanged.
    let pods = ensemble.pod_uids().await;
    let original_spec = spec(&ensemble).await;
    let id = start_operation(services, &name, Intent::Restart { by: RestartBy::Owner })
        .await
        .expect("the plan has only warnings");
    assert_succeeded(&wait_for_end(services, &id, 240).await);
    assert!(
        ensemble.pod_uids().await.iter().all(|uid| !pods.contains(uid)),
        "every pod was replaced"
    );
    assert_eq!(spec(&ensemble).await, original_spec);

    let before = check_pod_template_change(services, &ensemble).await;

    let id = start_operation(services, &name, Intent::Stop).await.expect("the request is accepted");
    let has_stopped_flag = async |stopped: bool| {
        spec(&ensemble).await["clusterOperation"]["stopped"] == json!(stopped)
    };
    wait_until("the stopped flag is set", 20, async || has_stopped_flag(true).await).await;
    let mut after = spec(&ensemble).await;
    after["clusterOperation"]["stopped"] = json!(false);
    assert_eq!(after, before, "only the stopped flag changes");
    set_replicas(&ensemble, 0).await;
    assert_succeeded(&wait_for_end(services, &id, 60).await);
    let status = services.state.statuses.find(&name).expect("the ensemble has a status").status;
    assert_eq!(
        (status.health, status.members.len()),
        (Health::Stopped, 3),
        "{:?}",
        status.findings
    );
    assert!(
        matches!(status.findings[..], [Finding::Stopped { members: 3, .. }]),
        "{:?}",
        status.findings
    );

    let id =
        start_operation(services, &name, Intent::Start).await.expect("the request is accepted");
    wait_until("the stopped flag is cleared", 20, async || has_stopped_flag(false).await).await;
    set_replicas(&ensemble, 3).await;
    assert_succeeded(&wait_for_end(services, &id, 120).await);
    assert_eq!(spec(&ensemble).await, before);

    let znode = "apiVersion: zookeeper.stackable.tech/v1alpha1\nkind: ZookeeperZnode\nmetadata: \
        {name: kafka, namespace: @}\nspec: {clusterRef: {name: zk}}";
    apply(&ensemble, &znode.replace('@', &name.namespace)).await;
    let plan = services
        .actions()
        .plan(&admin(), &name, &Intent::Delete { volumes: false })
        .await
        .expect("a plan");
    let chroots_lost = GuardFact::Delete(DeleteFact::ChrootsLost {
        objects: vec![format!("{}/kafka", name.namespace)],
    });
    assert!(plan.guards.iter().any(|guard| guard.fact == chroots_lost), "{:?}", plan.guards);
    let id = start_operation(services, &name, Intent::Delete { volumes: false })
        .await
        .expect("the request is accepted");
    assert_succeeded(&wait_for_end(services, &id, 120).await);
    let claims = ensemble.claims().list(&ListParams::default()).await.expect("the claims").items;
    assert_eq!(claims.len(), 3, "the volumes are retained");
    let name_taken = [InvalidField {
        field: Field::Name,
        error: FieldError::Taken { by: format!("PersistentVolumeClaim data-{STATEFUL_SET}-0") },
    }];
    let is_name_taken = async || {
        services.actions().get_create(&admin(), form(&ensemble)).await.unwrap().errors == name_taken
    };
    wait_until("the retained volumes block the name", 10, is_name_taken).await;
}
