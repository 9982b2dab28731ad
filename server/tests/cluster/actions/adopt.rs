//! Adopting StatefulSets that Helm or kubectl created, while an independent client writes and holds
//! a session.

mod faults;
mod restore;
mod staying_with_helm;

use menagerie_model::{
    EnsembleName, Operation, OperationId,
    access::Scope,
    actions::{
        adoption::{AdoptionFact, AdoptionStep},
        create::VersionOffer,
        intent::Intent,
        pod_template::{PodChange, PodKey},
        settings::{SettingChange, SettingKey},
    },
    ensemble::driver::ScalingMethod,
    operations::{ControlRequest, FailureReason, OperationState},
    plan::{GuardFact, Step},
};
use menagerie_service::Services;
use tempfile::TempDir;
use zookeeper_client::{Acl, Acls, AuthId, Client, CreateMode, Error, Permission, SaslOptions};

use crate::support::{
    ensemble::TestEnsemble,
    environment::{cluster_client, repository},
    installed::{kubectl, run_checked},
    kazoo::{SessionHolder, kazoo},
    members::connector,
    operations::{
        admin, assert_succeeded, describe_operation, start_operation, wait_for_end, wait_for_state,
        wait_until, wait_until_healthy,
    },
    postgres::TestDatabase,
    test_server::{TestServer, config, test_cluster},
};

const KEEP: &str = r"commonAnnotations.helm\.sh/resource-policy=keep";

/// A namespace for an ensemble `zk`, and a server with backups that watches it.
struct Fixture {
    server: TestServer,
    ensemble: TestEnsemble,
    name: EnsembleName,
    database: TestDatabase,
    backups: TempDir,
}

impl Fixture {
    async fn new() -> Self {
        Self::with_exact_backups(Vec::new()).await
    }

    async fn with_exact_backups(scopes: Vec<Scope>) -> Self {
        let database = TestDatabase::new().await;
        let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
        let backups = tempfile::tempdir().unwrap();
        let mut config = config(&database.url(), vec![ensemble.cluster()]);
        config.backup.folder = Some(backups.path().into());
        config.backup.exact.ensembles = scopes;
        let offer = |version: &str| VersionOffer {
            version: version.into(),
            image: format!("docker.io/local/zookeeper:{version}"),
            driver: Default::default(),
        };
        config.versions.extend(["3.7.2", "3.8.6"].map(offer));
        Self {
            server: TestServer::start(config).await,
            name: ensemble.name(),
            ensemble,
            database,
            backups,
        }
    }

    async fn from_chart(chart: &str, values: &[&str]) -> Self {
        let fixture = Self::new().await;
        fixture.deploy(chart, values);
        fixture.wait_until_ready().await;
        fixture
    }

    /// Applies one of the demo's ensembles under the test's name.
    async fn from_demo(name: &str, namespace: &str) -> Self {
        let fixture = Self::new().await;
        let manifest =
            std::fs::read_to_string(repository(&format!("end2end/demo/{name}.yaml"))).unwrap();
        let (_, objects) = manifest.split_once("---\n").unwrap();
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(
            &file,
            objects.replace(name, "zk").replace(namespace, &fixture.name.namespace),
        )
        .unwrap();
        fixture.kubectl(&["apply", "-f", file.path().to_str().unwrap()]);
        fixture.wait_until_ready().await;
        fixture
    }

    async fn wait_until_ready(&self) {
        wait_until_healthy(self.services(), &self.name).await;
        self.kubectl(&["wait", "pods", "--all", "--for=condition=Ready", "--timeout=2m"]);
    }

    fn services(&self) -> &Services {
        &self.server.app.services
    }

    fn kubectl(&self, arguments: &[&str]) -> String {
        kubectl(&self.name.namespace, arguments)
    }

    fn deploy(&self, chart: &str, values: &[&str]) {
        let mut helm = cluster_client("helm");
        helm.args(["upgrade", "--install", "zk", "-n", &self.name.namespace])
            .arg(repository("server/tests/charts").join(chart));
        run_checked(helm.args(values.iter().flat_map(|value| ["--set", value])));
    }

    fn confirm_release(&self) {
        self.kubectl(&["annotate", "statefulset/zk", "menagerie.dev/released=true"]);
    }

    async fn hold_session(&self) -> SessionHolder {
        SessionHolder::start(&self.ensemble.client_address().await).await
    }

    async fn start(&self, intent: Intent) -> OperationId {
        start_operation(self.services(), &self.name, intent).await.unwrap()
    }

    async fn wait_until_halted(&self, id: &OperationId) -> Operation {
        wait_for_state(self.services(), id, 400, |operation| {
            !operation.row.state.is_open() || operation.row.state == OperationState::Paused
        })
        .await
    }

    async fn finish(&self, id: &OperationId) {
        assert_succeeded(&self.wait_until_halted(id).await);
        wait_for_end(self.services(), id, 10).await;
    }

    async fn run(&self, intent: Intent) {
        self.finish(&self.start(intent).await).await;
    }

    /// Starts an adoption, and aborts it once this many restarts have begun.
    async fn adopt_partly(&self, restarts: usize) {
        let id = self.start(Intent::Adopt).await;
        let has_begun = |operation: &Operation| {
            let mut steps = operation
                .steps
                .iter()
                .filter(|record| matches!(record.step, Step::RestartMember { .. }));
            steps.nth(restarts - 1).is_some_and(|record| record.checks.len() > 1)
        };
        wait_for_state(self.services(), &id, 300, has_begun).await;
        self.services()
            .operations()
            .control_operation(&admin(), &id, ControlRequest::Abort)
            .await
            .unwrap();
        assert_eq!(wait_for_end(self.services(), &id, 60).await.row.state, OperationState::Aborted);
        let is_replaced = async || {
            self.ensemble
                .pods()
                .list(&Default::default())
                .await
                .unwrap()
                .iter()
                .all(|pod| pod.metadata.deletion_timestamp.is_none())
        };
        wait_until("the old pod is gone", 60, is_replaced).await;
        self.wait_until_ready().await;
    }

    async fn adopt(&self) {
        let holder = self.hold_session().await;
        self.run(Intent::Adopt).await;
        holder.assert_nothing_lost().await;
        let status = self.services().state.statuses.find(&self.name).unwrap().status;
        assert_eq!((status.scaling, &status.deployer), (ScalingMethod::Menagerie, &None));
    }

    /// Restarts all members at once, so that none can copy data or a server list from another.
    async fn assert_survives_stop(&self) {
        let address = self.ensemble.client_address().await;
        let written =
            async || kazoo(&address, "/held", &["result = sorted(zk.get_children(root))"]).await;
        let before = written().await;
        self.run(Intent::Stop).await;
        self.run(Intent::Start).await;
        assert_eq!(written().await, before);
    }

    async fn blocker(&self, intent: Intent) -> Option<GuardFact> {
        self.services()
            .actions()
            .plan(&admin(), &self.name, &intent)
            .await
            .unwrap()
            .blocker()
            .cloned()
    }
}

fn failure(fact: AdoptionFact) -> FailureReason {
    FailureReason::GuardFailed { fact: GuardFact::Adoption(fact) }
}

#[tokio::test(flavor = "multi_thread")]
async fn bitnami_layout_keeps_ids_logs_and_users_then_scales_and_upgrades() {
    let fixture = Fixture::from_chart(
        "bitnami-layout",
        &[KEEP, "auth=true,minServerId=11,dataLogDir=/bitnami/zookeeper/dataLog"],
    )
    .await;
    let address = fixture.ensemble.client_address().await;
    let sign_in = async |password: &'static str| -> Result<Client, Error> {
        connector()
            .with_sasl(SaslOptions::digest_md5("solr", password))
            .with_fail_eagerly()
            .connect(&address)
            .await
    };
    let only_solr = [Acl::new(Permission::ALL, AuthId::new("sasl", "solr"))];
    let large = vec![7; 2_000_000];
    let solr = sign_in("s0lr$&!").await.unwrap();
    solr.create("/held", b"", &CreateMode::Persistent.with_acls(Acls::anyone_all())).await.unwrap();
    let (stat, _) = solr
        .create("/large", &large, &CreateMode::Persistent.with_acls(Acls::new(&only_solr)))
        .await
        .unwrap();
    solr.set_acl("/", &only_solr, None).await.unwrap();

    let holder = fixture.hold_session().await;
    let id = fixture.start(Intent::Adopt).await;
    assert_eq!(
        fixture.wait_until_halted(&id).await.failure,
        Some(failure(AdoptionFact::BackupIncomplete))
    );
    fixture
        .services()
        .operations()
        .control_operation(&admin(), &id, ControlRequest::Continue)
        .await
        .unwrap();
    wait_for_state(fixture.services(), &id, 30, |operation| {
        operation.row.state != OperationState::Paused
    })
    .await;
    fixture.finish(&id).await;
    holder.assert_nothing_lost().await;

    run_checked(cluster_client("helm").args(["uninstall", "zk", "-n", &fixture.name.namespace]));
    fixture.run(Intent::Scale { to: 5 }).await;
    let config = kazoo(&address, "/zookeeper/config", &["result = zk.get(root)[0].decode()"])
        .await
        .to_string();
    assert!(config.contains("server.11=zk-0.") && config.contains("server.15=zk-4."), "{config}");
    fixture.run(Intent::Scale { to: 3 }).await;
    assert_eq!(fixture.ensemble.claims().list(&Default::default()).await.unwrap().items.len(), 6);
    fixture.run(Intent::Upgrade { version: "3.9.7".into(), image: String::new() }).await;

    assert!(sign_in("s0lr$&!").await.unwrap().get_data("/large").await.unwrap() == (large, stat));
    assert!(sign_in("kafka-pass").await.is_err());
    assert_eq!(
        connector().connect(&address).await.unwrap().get_data("/large").await.unwrap_err(),
        Error::NoAuth
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn single_member_is_adopted_once_helm_keeps_its_objects() {
    let fixture = Fixture::from_chart("bitnami-layout", &["replicaCount=1"]).await;
    let objects = "statefulsets,services,serviceaccounts,secrets,configmaps";
    fixture.kubectl(&["annotate", objects, "--all", "helm.sh/resource-policy=keep"]);
    let blocker = fixture.blocker(Intent::Adopt).await;
    let Some(GuardFact::Adoption(AdoptionFact::NotReleased { objects: at_risk, .. })) = blocker
    else {
        panic!("{blocker:?}")
    };
    assert_eq!(
        at_risk,
        [
            "StatefulSet zk",
            "Service zk",
            "Service zk-headless",
            "Secret zk-auth",
            "ConfigMap zk-scripts",
            "ServiceAccount zk",
            "PodDisruptionBudget zk"
        ]
    );

    fixture.kubectl(&["annotate", objects, "--all", "helm.sh/resource-policy-"]);
    fixture.deploy("bitnami-layout", &["replicaCount=1", KEEP]);
    fixture.adopt().await;
    assert!(
        fixture
            .services()
            .backups()
            .list_backups(&admin(), &fixture.name)
            .await
            .unwrap()
            .iter()
            .any(|backup| backup.is_complete())
    );
    fixture.assert_survives_stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn confluent_layout_goes_back_to_helm_and_is_adopted_again() {
    let fixture = Fixture::from_chart("confluent-layout", &[]).await;
    let spec = async || fixture.ensemble.stateful_sets().get("zk").await.unwrap().spec;
    let original = spec().await;
    let holder = fixture.hold_session().await;
    fixture.confirm_release();
    fixture.adopt_partly(2).await;
    fixture.run(Intent::UndoAdoption).await;
    assert_eq!(spec().await, original);
    assert_eq!(
        fixture.kubectl(&[
            "get",
            "secrets,configmaps,pdb",
            "-o",
            "name",
            "-l",
            "app.kubernetes.io/managed-by=menagerie"
        ]),
        ""
    );
    fixture.deploy("confluent-layout", &[]);
    holder.assert_nothing_lost().await;

    fixture.confirm_release();
    fixture.adopt().await;
    fixture.assert_survives_stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn demo_with_reconfig_and_logs_in_pods_becomes_durable() {
    let fixture = Fixture::from_demo("zk-orders", "orders").await;
    fixture.adopt().await;
    fixture.assert_survives_stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn demo_with_mounted_configuration_takes_new_settings() {
    let fixture = Fixture::from_demo("zk-inventory", "inventory").await;
    fixture.adopt().await;
    let changes = vec![SettingChange {
        key: SettingKey::MaxBuffer,
        before: None,
        after: Some("4000000".into()),
    }];
    fixture.run(Intent::Configure { changes, later: true }).await;
    fixture
        .run(Intent::PodTemplate {
            changes: vec![PodChange {
                key: PodKey::HeapMb,
                before: Some("128".into()),
                after: Some("160".into()),
            }],
        })
        .await;
    let command = fixture.kubectl(&["exec", "zk-0", "--", "cat", "/proc/1/cmdline"]);
    assert!(
        command.contains("-Djute.maxbuffer=4000000") && command.contains("-Xmx160m"),
        "{command}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn demo_without_headless_service_grows_to_three() {
    let fixture = Fixture::from_demo("zk-single", "legacy").await;
    fixture.adopt().await;
    fixture.run(Intent::Scale { to: 3 }).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn demos_with_metrics_and_with_five_members_are_adopted() {
    for (name, namespace) in [("zk-payments", "payments"), ("zk-search", "search")] {
        Fixture::from_demo(name, namespace).await.adopt().await;
    }
}
