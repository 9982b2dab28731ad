//! Expanding the volumes of real pods.

use menagerie_model::{
    EnsembleName,
    actions::{
        create::VersionOffer,
        expand_volumes::VolumePurpose,
        intent::Intent,
        pod_template::{PodChange, PodKey},
    },
    plan::Step,
};
use menagerie_service::Services;
use menagerie_view::actions::create::CreateForm;
use zookeeper_client::{Acls, Client, CreateMode};

use crate::{
    actions::repair::freeze,
    drivers::pravega,
    support::{
        creation::{create_from_form, form},
        ensemble::{EnsembleOptions, TestEnsemble},
        node,
        operations::{
            assert_succeeded, describe_operation, scale_and_wait, start_operation, wait_for_end,
            wait_for_plan, wait_until, wait_until_healthy,
        },
        postgres::TestDatabase,
        test_server::{TestServer, config, test_cluster},
        volumes::expand_to,
        writer::Writer,
    },
};

const CLAIMS: [&str; 3] = ["data-zk-0", "data-zk-1", "data-zk-2"];

/// A full file system that is mounted over a volume's folder on the node.
struct FullDisk(String);

impl FullDisk {
    /// Also deletes the pod, because only a new one sees the mount.
    async fn mount(ensemble: &TestEnsemble, pod: &str) -> Self {
        let volume = ensemble
            .claims()
            .get(&format!("data-{pod}"))
            .await
            .unwrap()
            .spec
            .unwrap()
            .volume_name
            .unwrap();
        let output = node::script("kubectl")
            .args(["get", "pv", &volume, "-o", "jsonpath={.spec.hostPath.path}"])
            .output()
            .unwrap();
        let disk = Self(String::from_utf8(output.stdout).unwrap());
        assert!(disk.0.contains("hostpath"), "{}", disk.0);
        assert!(disk.run(
            "full=$(mktemp -d); mount -t tmpfs -o size=2m,mode=0777 none $full; cp -a --sparse=always $0/. $full; mount --bind $full $0
             umount $full; dd if=/dev/zero of=$0/dump bs=4k || true"
        ));
        ensemble.pods().delete(pod, &Default::default()).await.unwrap();
        disk
    }

    fn grow(&self) {
        assert!(self.run("mount -o remount,size=200m $0"));
    }

    fn run(&self, script: &str) -> bool {
        node::script("in").args(["sh", "-euc", script, &self.0]).status().unwrap().success()
    }
}

impl Drop for FullDisk {
    fn drop(&mut self) {
        self.run("umount --lazy $0");
    }
}

async fn wait_until_cure_is_planned(services: &Services, name: &EnsembleName, members: usize) {
    let is_planned = async || {
        let plan = wait_for_plan(services, name, &expand_to("200Mi")).await;
        plan.steps.iter().any(|planned| {
            matches!(
                &planned.step,
                Step::RecoverMembers { pods } if pods.len() == members
            )
        })
    };
    wait_until("the full disks are found", 60, is_planned).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn expansion_cures_a_full_disk_during_a_freeze() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let name = ensemble.name();
    let form = CreateForm { storage_class: ensemble.expandable_class().await, ..form(&name, 3) };
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let services = &server.app.services;
    assert_succeeded(&create_from_form(services, &form, "StatefulSet").await);
    let disk = FullDisk::mount(&ensemble, "zk-2").await;
    wait_until_cure_is_planned(services, &name, 1).await;
    let writer = Writer::start(&ensemble.client_address().await).await;
    let pods = ensemble.pod_uids().await;
    freeze(services, &name).await;

    let id = start_operation(services, &name, expand_to("200Mi")).await.unwrap();
    disk.grow();
    ensemble.finish_expansion(&CLAIMS, "200Mi").await;
    let operation = wait_for_end(services, &id, 120).await;
    println!(
        "{}\nlongest stall of writes {:?}",
        describe_operation(&operation),
        writer.longest_stall()
    );
    assert_succeeded(&operation);
    let srvr = node::exec(
        &ensemble.namespace,
        "zk-2",
        "exec 3<>/dev/tcp/127.0.0.1/2181; echo srvr >&3; cat <&3",
    );
    assert!(String::from_utf8_lossy(&srvr.stdout).contains("Mode: follower"), "{srvr:?}");
    assert_eq!(ensemble.pod_uids().await[..2], pods[..2]);
    writer.assert_undisturbed();
}

#[tokio::test(flavor = "multi_thread")]
async fn expansion_restores_a_quorum_that_full_disks_have_cost() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let name = ensemble.name();
    let form = CreateForm { storage_class: ensemble.expandable_class().await, ..form(&name, 3) };
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let services = &server.app.services;
    assert_succeeded(&create_from_form(services, &form, "StatefulSet").await);
    let address = ensemble.client_address().await;
    let client = Client::connect(&address).await.unwrap();
    client
        .create("/kept", b"before", &CreateMode::Persistent.with_acls(Acls::anyone_all()))
        .await
        .unwrap();
    let disks =
        [FullDisk::mount(&ensemble, "zk-1").await, FullDisk::mount(&ensemble, "zk-2").await];
    wait_until_cure_is_planned(services, &name, 2).await;

    let id = start_operation(services, &name, expand_to("200Mi")).await.unwrap();
    disks.iter().for_each(FullDisk::grow);
    ensemble.finish_expansion(&CLAIMS, "200Mi").await;
    assert_succeeded(&wait_for_end(services, &id, 120).await);
    assert_eq!(
        Client::connect(&address).await.unwrap().get_data("/kept").await.unwrap().0,
        b"before"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn log_volume_grows_alone() {
    let database = TestDatabase::new().await;
    let options = EnsembleOptions {
        has_log_volume: true,
        has_expandable_volumes: true,
        ..EnsembleOptions::default()
    };
    let ensemble = TestEnsemble::with_options(&test_cluster(), 1, &options).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let services = &server.app.services;
    wait_until_healthy(services, &ensemble.name()).await;
    let intent = Intent::ExpandVolumes { volume: VolumePurpose::Log, storage: "1Gi".into() };
    let id = start_operation(services, &ensemble.name(), intent).await.unwrap();
    ensemble.finish_expansion(&["log-zk-0"], "1Gi").await;
    assert_succeeded(&wait_for_end(services, &id, 60).await);
    assert_eq!(ensemble.requested_storage(CLAIMS[0]).await, "100Mi");
}

#[tokio::test(flavor = "multi_thread")]
async fn pravega_keeps_an_expanded_claim() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let name = ensemble.name();
    let storage_class = ensemble.expandable_class().await;
    let server = TestServer::start(pravega::server_config(&database.url(), &ensemble)).await;
    let services = &server.app.services;
    let form = CreateForm { storage_class, members: "1".into(), ..pravega::form(&ensemble) };
    assert_succeeded(&create_from_form(services, &form, "ZookeeperCluster").await);
    let id = start_operation(services, &name, expand_to("2Gi")).await.unwrap();
    ensemble.finish_expansion(&CLAIMS[..1], "2Gi").await;
    assert_succeeded(&wait_for_end(services, &id, 60).await);
    let id = start_operation(services, &name, Intent::RESTART).await.unwrap();
    assert_succeeded(&wait_for_end(services, &id, 180).await);
    assert_eq!(ensemble.requested_storage(CLAIMS[0]).await, "2Gi");
}

#[tokio::test(flavor = "multi_thread")]
async fn recreated_stateful_set_can_be_changed_scaled_and_deleted() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let name = ensemble.name();
    let form = CreateForm {
        storage_class: ensemble.expandable_class().await,
        version: "3.8.6".into(),
        ..form(&name, 1)
    };
    let mut config = config(&database.url(), vec![ensemble.cluster()]);
    config.versions.push(VersionOffer {
        version: "3.8.6".into(),
        image: config.versions[0].image.replace("3.9.7", "3.8.6"),
        ..config.versions[0].clone()
    });
    let server = TestServer::start(config).await;
    let services = &server.app.services;
    assert_succeeded(&create_from_form(services, &form, "StatefulSet").await);
    let id = start_operation(services, &name, expand_to("200Mi")).await.unwrap();
    ensemble.finish_expansion(&CLAIMS[..1], "200Mi").await;
    assert_succeeded(&wait_for_end(services, &id, 60).await);

    let run = async |intent| {
        assert_succeeded(
            &wait_for_end(services, &start_operation(services, &name, intent).await.unwrap(), 180)
                .await,
        )
    };
    run(Intent::Upgrade { version: "3.9.7".into(), image: String::new() }).await;
    run(Intent::PodTemplate {
        changes: vec![PodChange {
            key: PodKey::HeapMb,
            before: Some("96".into()),
            after: Some("100".into()),
        }],
    })
    .await;
    run(Intent::Stop).await;
    // Without a pod, no file system grows.
    let id = start_operation(services, &name, expand_to("300Mi")).await.unwrap();
    ensemble.wait_for_request(CLAIMS[0], "300Mi").await;
    ensemble
        .set_claim_status(
            CLAIMS[0],
            serde_json::json!({
                "conditions": [{"type": "FileSystemResizePending", "status": "True"}],
            }),
        )
        .await;
    assert_succeeded(&wait_for_end(services, &id, 60).await);
    assert!(ensemble.pod_uids().await.is_empty());
    run(Intent::Start).await;
    ensemble.finish_expansion(&CLAIMS[..1], "300Mi").await;
    scale_and_wait(services, &name, 3).await;
    assert_eq!(ensemble.requested_storage(CLAIMS[2]).await, "300Mi");
    run(Intent::Delete { volumes: true }).await;
    assert!(ensemble.stateful_sets().get_opt("zk").await.unwrap().is_none());
}
