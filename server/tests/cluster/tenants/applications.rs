//! Kafka and Curator as neighbours.

use std::{fs, path::Path};

use menagerie_model::EnsembleName;
use serde_json::json;
use sqlx::Executor;

use super::{Fixture, chroot};
use crate::support::{
    java::JavaProgram,
    operations::wait_until,
    process::ServerProcess,
    shell::Shell,
    test_server::{TestServer, test_cluster},
};

const PROJECT: &str = "end2end/tests/incidents/applications";

impl Fixture {
    /// Starts a program with the JAAS file and the connect string of a tenant's Secret. A hosts
    /// file stands in for the cluster's DNS.
    async fn start_program(
        &self,
        tenant: &EnsembleName,
        source: &str,
        arguments: &[&Path],
    ) -> JavaProgram {
        let credentials = self.credentials(tenant).await.unwrap();
        let connect_string = &credentials["connectString"];
        let [jaas, hosts] = ["jaas", "hosts"]
            .map(|kind| self.folder.path().join(format!("{}.{kind}", tenant.name)));
        fs::write(&jaas, &credentials["jaas.conf"]).unwrap();
        let address = self.host.client_address().await;
        let [ip, service] = [&address, connect_string].map(|text| text.split_once(':').unwrap().0);
        let own_name = fs::read_to_string("/proc/sys/kernel/hostname").unwrap();
        fs::write(&hosts, format!("{ip} {service}\n127.0.0.1 localhost {own_name}")).unwrap();
        let options = [
            format!("-Djava.security.auth.login.config={}", jaas.display()),
            format!("-Djdk.net.hosts.file={}", hosts.display()),
            "-Dzookeeper.fips-mode=false".to_owned(),
        ];
        let arguments: Vec<_> = std::iter::once(connect_string.as_ref())
            .chain(arguments.iter().map(|path| path.as_os_str()))
            .collect();
        JavaProgram::start_with_options(PROJECT, source, &options, &arguments).await
    }

    async fn start_curator(&self, tenant: &EnsembleName) -> JavaProgram {
        self.start_program(tenant, "server/tests/cluster/tenants/Cart.java", &[]).await
    }

    async fn start_kafka(&self, logs: &Path, order: &str) -> JavaProgram {
        self.start_program(
            &self.kafka(),
            "server/tests/cluster/moves/Broker.java",
            &[logs, order.as_ref()],
        )
        .await
    }

    /// Kills a replica each time that it has written a tenant's chroot and quota, but has yet to
    /// record that and to write the Secret.
    async fn create_with_killed_replicas(self, tenants: &[(EnsembleName, u64)]) -> Self {
        let host = self.host();
        let Self { server, admin, config, database, .. } = self;
        drop(server);
        let stall = "create function stall() returns trigger language plpgsql as $$ begin perform pg_sleep(600); return new; end $$;
             create trigger stall before update of owns_znodes on tenant for each row when (new.owns_znodes) execute function stall()";
        database.pool.execute(stall).await.unwrap();
        let stalled = "select pid from pg_stat_activity where datname = current_database() and \
            wait_event = 'PgSleep'";
        for (tenant, znodes) in tenants {
            let replica = ServerProcess::start(&database.url(), &test_cluster());
            let client = admin.with_url(&format!("http://{}", replica.address().await));
            let body = json!({
                "sharedEnsemble": host,
                "namespace": tenant.namespace,
                "name": tenant.short_name(),
                "znodes": znodes,
                "reason": "a test",
            });
            wait_until("the replica can plan", 90, async || {
                client.post("/tenants?dryRun=true", &body).await.0 == 200
            })
            .await;
            assert_eq!(client.post("/tenants", &body).await.1["tenant"]["stage"], "creating");
            let is_stalled = async || {
                sqlx::query(stalled).fetch_optional(&database.pool).await.unwrap().is_some()
            };
            wait_until("the replica has written the znodes", 60, is_stalled).await;
            replica.kill();
            let end = "select pg_terminate_backend(pid) from pg_stat_activity where datname = \
                current_database() and wait_event = 'PgSleep'";
            database.pool.execute(end).await.unwrap();
        }
        database.pool.execute("drop trigger stall on tenant").await.unwrap();
        let server = TestServer::start(config.clone()).await;
        Self {
            admin: admin.with_url(&server.url),
            shell: Shell::new(&server.url, &admin.secret),
            server,
            config,
            database,
            ..self
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn kafka_and_curator_stay_apart_through_a_killed_replica_a_full_quota_and_a_restore() {
    let fixture = Fixture::new(3).await;
    let (cart, kafka) = (fixture.cart(), fixture.kafka());
    let pods = fixture.host.pod_uids().await;
    let fixture =
        fixture.create_with_killed_replicas(&[(cart.clone(), 30), (kafka.clone(), 1_000)]).await;
    for tenant in [&cart, &kafka] {
        wait_until("another replica finishes the creation", 90, async || {
            fixture.get(tenant).await["stage"] == "ready"
        })
        .await;
    }
    assert_eq!(fixture.host.pod_uids().await, pods);

    let logs = tempfile::tempdir().unwrap();
    let mut broker = fixture.start_kafka(logs.path(), "first").await;
    let report = broker.report().await;
    let cluster_id = report
        .strip_suffix(" topics=[first, orders] orders=[first]")
        .unwrap_or_else(|| panic!("{report}"));
    let mut curator = fixture.start_curator(&cart).await;
    assert_eq!(curator.ask("put /items/1 precious").await, "done");

    let credentials =
        [fixture.credentials(&cart).await.unwrap(), fixture.credentials(&kafka).await.unwrap()];
    let [cart_root, kafka_root] = credentials.each_ref().map(chroot);
    let assert_apart = async |curator: &mut JavaProgram| {
        let mut as_kafka = fixture.start_curator(&kafka).await;
        for path in [
            cart_root,
            &format!("{cart_root}/items/1"),
            &format!("/zookeeper/quota{cart_root}/zookeeper_limits"),
        ] {
            assert_eq!(as_kafka.ask(&format!("visit {path}")).await, "[]", "{path}");
        }
        // Kafka lets everyone read all but its credentials.
        for (path, permitted) in [
            (kafka_root.to_owned(), "[]"),
            (format!("{kafka_root}/config/users"), "[]"),
            (format!("{kafka_root}/brokers/topics/orders"), "[list, read]"),
            (format!("/zookeeper/quota{cart_root}/zookeeper_limits"), "[list, read]"),
        ] {
            assert_eq!(curator.ask(&format!("visit {path}")).await, permitted, "{path}");
        }
    };
    assert_apart(&mut curator).await;

    assert_eq!(curator.ask("fill").await, "QUOTAEXCEEDED");
    assert_eq!(broker.run_next_part().await, "stopped");
    let mut broker = fixture.start_kafka(logs.path(), "second").await;
    assert_eq!(
        broker.report().await,
        format!("{cluster_id} topics=[first, orders, second] orders=[first, second]")
    );
    assert_eq!(broker.run_next_part().await, "stopped");
    fixture
        .succeed(&["tenants", "resize", &cart.to_string(), "--znodes", "60", "--reason", "a test"])
        .await;

    let backups = format!("/ensembles/{}/exact-backups", fixture.host());
    fixture.admin.post(&backups, &json!({})).await;
    wait_until("the backup is done", 120, async || {
        fixture.admin.get(&backups).await.1["items"][0]["state"] == "done"
    })
    .await;
    let backup = fixture.admin.get(&backups).await.1["items"][0].take();
    assert_eq!(curator.ask("put /items/1 overwritten").await, "done");
    drop(curator);
    let restore = ["restore", &fixture.host(), "--to", backup["zxid"].as_str().unwrap()];
    let plan = fixture.succeed(&[&["plan"], &restore[..]].concat()).await;
    fixture
        .restart_for(
            &[&restore[..], &["--plan", plan.split_whitespace().next_back().unwrap()]].concat(),
        )
        .await;

    let mut broker = fixture.start_kafka(logs.path(), "third").await;
    assert_eq!(
        broker.report().await,
        format!("{cluster_id} topics=[first, orders, second, third] orders=[first, second, third]")
    );
    let mut curator = fixture.start_curator(&cart).await;
    assert_eq!(curator.ask("get /items/1").await, "precious");
    assert_apart(&mut curator).await;
    fixture.wait_for_health(&cart).await;
}
