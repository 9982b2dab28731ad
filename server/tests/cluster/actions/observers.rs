//! Observers of Menagerie's own ensembles, checked against what ZooKeeper itself reports.

use menagerie_core::observed::{Mode, ProbeOutcome};
use menagerie_model::{EnsembleName, MemberState, actions::intent::Intent, plan::Step};
use menagerie_service::Services;
use menagerie_view::actions::create::CreateForm;

use crate::support::{
    creation::{create, create_from_form, form},
    ensemble::TestEnsemble,
    form::PageForm,
    installed::kubectl,
    interruptions::finish_with_killed_replicas,
    kazoo::{SessionHolder, kazoo},
    members::srvr,
    operations::{assert_succeeded, start_operation, wait_for_end, wait_until, wait_until_healthy},
    postgres::TestDatabase,
    process::ServerProcess,
    test_server::{TestServer, config, test_cluster},
};

async fn run(services: &Services, name: &EnsembleName, intent: Intent) {
    let id = start_operation(services, name, intent).await.unwrap();
    assert_succeeded(&wait_for_end(services, &id, 300).await);
}

/// Asserts the roles in the committed configuration and in each pod's `srvr`: `v` for a voter, `o`
/// for an observer.
async fn assert_roles(ensemble: &TestEnsemble, expected: &str) {
    let lines = "lines = sorted(line for line in zk.get(root)[0].decode().splitlines() if \
        line.startswith('server.'))";
    let roles = "result = ''.join('o' if ':observer' in line else 'v' for line in lines)";
    assert_eq!(
        kazoo(&ensemble.client_address().await, "/zookeeper/config", &[lines, roles]).await,
        expected
    );
    let mut modes = String::new();
    for pod in ensemble.pods().list(&Default::default()).await.unwrap() {
        let address = format!("{}:2181", pod.status.unwrap().pod_ip.unwrap());
        modes.push(match srvr(address.parse().unwrap()).await {
            ProbeOutcome::Serving { mode: Mode::Observer, .. } => 'o',
            ProbeOutcome::Serving { .. } => 'v',
            _ => '-',
        });
    }
    assert_eq!(modes, expected);
    assert_eq!(
        ensemble.claims().list(&Default::default()).await.unwrap().items.len(),
        expected.len()
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn created_observers_restart_stop_and_move_with_the_voters() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let (services, name) = (&server.app.services, ensemble.name());
    let form = CreateForm {
        observers: "2".into(),
        tls: "menagerie".into(),
        member_sasl: "yes".into(),
        ..form(&name, 1)
    };
    assert_succeeded(&create_from_form(services, &form, "StatefulSet").await);
    wait_until_healthy(services, &name).await;
    run(services, &name, Intent::Stop).await;
    run(services, &name, Intent::Start).await;
    assert_roles(&ensemble, "voo").await;

    server.sign_in().await;
    let earlier_form =
        PageForm::open(&server, &format!("/ensembles/{name}/scale"), "observers").await;
    let holder = SessionHolder::start(&ensemble.client_address().await).await;
    run(services, &name, Intent::Scale { to: 3 }).await;
    assert_roles(&ensemble, "vvvoo").await;
    let review = PageForm::read(
        &earlier_form.submit(&server, &[("observers", "1")]).await.text().await.unwrap(),
        "reason",
    );
    assert_eq!(
        [review.value("to"), review.value("observers")],
        ["3", "1"],
        "the observers' form leaves the voters alone"
    );
    run(services, &name, Intent::RESTART).await;
    run(services, &name, Intent::scale(1, Some(1))).await;
    assert_roles(&ensemble, "vo").await;
    run(services, &name, Intent::scale(1, Some(0))).await;
    assert_roles(&ensemble, "v").await;
    holder.assert_nothing_lost().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn observer_is_added_and_moved_while_replicas_are_killed_at_every_step() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let name = ensemble.name();
    let start_server =
        async || TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    assert_succeeded(&create(&start_server().await.app.services, &name, 3).await);
    let holder = SessionHolder::start(&ensemble.client_address().await).await;
    for (intent, roles) in [(Intent::scale(3, Some(1)), "vvvo"), (Intent::Scale { to: 1 }, "vo")] {
        let server = start_server().await;
        wait_until_healthy(&server.app.services, &name).await;
        let id = start_operation(&server.app.services, &name, intent).await.unwrap();
        drop(server);
        let steps = database.store.find_operation(&id).await.unwrap().unwrap().steps;
        assert!(steps.iter().any(|record| matches!(record.step, Step::SetObservers { .. })));
        let replica = || ServerProcess::start_with_env(&database.url(), &ensemble.cluster(), &[]);
        finish_with_killed_replicas(&database, &id, replica, async |_| {}).await;
        assert_roles(&ensemble, roles).await;
    }
    holder.assert_nothing_lost().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn dead_member_becomes_an_observer_and_leaves_while_others_get_votes() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let (services, name) = (&server.app.services, ensemble.name());
    assert_succeeded(&create(services, &name, 5).await);
    let holder = SessionHolder::start(&ensemble.client_address().await).await;
    kubectl(
        &name.namespace,
        &["set", "image", "pod/zk-4", "zookeeper=docker.io/local/zookeeper:gone"],
    );
    let is_down = async || {
        services.state.statuses.find(&name).unwrap().status.members[4].state == MemberState::Down
    };
    wait_until("member 5 is down", 120, is_down).await;

    run(services, &name, Intent::scale(1, Some(4))).await;
    run(services, &name, Intent::scale(3, Some(0))).await;
    assert_roles(&ensemble, "vvv").await;
    holder.assert_nothing_lost().await;
}
