//! Injects real faults. Each must be detected, alert once, resolve automatically and appear on the
//! timeline.

use std::time::Instant;

use kube::api::DeleteParams;
use menagerie_core::{
    clock::Clock,
    config::{AlertsConfig, ReceiverKind},
};
use menagerie_i18n::ENGLISH;
use menagerie_model::alerts::Rule;
use menagerie_view::timeline::TimelineQuery;
use tokio::sync::Mutex;

use crate::support::{
    api_proxy::ApiProxy,
    ensemble::TestEnsemble,
    node::{self, RejectConnections},
    operations::{admin, wait_until, wait_until_healthy},
    postgres::TestDatabase,
    postgres_proxy::PostgresProxy,
    receivers::{Webhook, receiver},
    test_server::{TestServer, config, test_cluster},
};

struct Scenario {
    ensemble: TestEnsemble,
    server: TestServer,
    webhook: Webhook,
}

impl Scenario {
    /// Injects a fault, waits for its alert, repairs it and waits for the alert to resolve.
    ///
    /// `alert` is the expected rule and part of its message, or `None` for a fault too brief to
    /// alert. `entry` is part of the expected timeline entry.
    async fn check_fault<T>(
        &self,
        title: &str,
        alert: Option<(Rule, &str)>,
        entry: &str,
        inject: impl AsyncFnOnce() -> T,
        repair: impl AsyncFnOnce(T),
    ) {
        let services = &self.server.app.services;
        let name = self.ensemble.name();
        let (rule, text) = alert.unzip();
        let since = Clock.now().floor_to_second();
        let started = Instant::now();
        let before = self.webhook.alerts().len();
        let alerts_in = |state: &str| -> Vec<_> {
            self.webhook
                .alerts()
                .split_off(before)
                .into_iter()
                .filter(|alert| {
                    alert["rule"] == rule.map_or("", Rule::key) && alert["state"] == state
                })
                .collect()
        };
        let injected = inject().await;
        wait_until(&format!("{title} fires an alert"), 180, async || {
            rule.is_none() || !alerts_in("firing").is_empty()
        })
        .await;
        let detection_time = started.elapsed();
        repair(injected).await;
        wait_until(&format!("{title} is resolved"), 300, async || {
            rule.is_none() || !alerts_in("resolved").is_empty()
        })
        .await;
        wait_until(&format!("{title} is on the timeline"), 120, async || {
            let entries = services
                .timeline()
                .list_timeline(&admin(), &name, &TimelineQuery::default())
                .await
                .map(|page| page.items)
                .unwrap_or_default();
            entries.iter().any(|(at, event)| {
                *at >= since && (ENGLISH.timeline.event)(&ENGLISH, event, *at).contains(entry)
            })
        })
        .await;
        wait_until_healthy(services, &name).await;
        wait_until("no alerts remain", 120, async || {
            services.alerts().list_alerts(&admin(), "").is_empty()
        })
        .await;
        let summary = alerts_in("firing").first().map(|alert| {
            format!("alerted after {detection_time:.0?}: {} {}", alert["title"], alert["text"])
        });
        println!(
            "Fault: {title}, {}",
            summary.unwrap_or_else(|| format!("on the timeline: {entry}"))
        );
        assert_eq!(
            [alerts_in("firing").len(), alerts_in("resolved").len()],
            [usize::from(rule.is_some()); 2],
            "{title}: {:#?}",
            self.webhook.alerts()
        );
        let mentions = |text| alerts_in("firing")[0].to_string().contains(text);
        assert!(text.is_none_or(mentions), "{title} fired an alert without {text:?}");
    }

    /// Sends a signal to the server of a pod, and to no other process.
    async fn signal(&self, pod: &str, signal: &str) {
        let uid = self.ensemble.pods().get(pod).await.unwrap().metadata.uid.unwrap();
        run_on_node(&format!(
            "for p in $(pgrep -x java); do if grep -qs {uid} /proc/$p/cgroup; then kill -{signal} \
             $p; fi; done"
        ));
    }

    /// Returns the path of the third member's volume on the node.
    async fn volume_path(&self) -> String {
        let volume = self
            .ensemble
            .claims()
            .get("data-zk-2")
            .await
            .unwrap()
            .spec
            .unwrap()
            .volume_name
            .unwrap();
        String::from_utf8(
            node::script("kubectl")
                .args(["get", "pv", &volume, "-o", "jsonpath={.spec.hostPath.path}"])
                .output()
                .unwrap()
                .stdout,
        )
        .unwrap()
    }

    async fn recreate_pod(&self) {
        self.ensemble.pods().delete("zk-2", &DeleteParams::default()).await.unwrap();
    }
}

fn run_on_node(script: &str) {
    let output = node::script("in").args(["sh", "-euc", script]).output().unwrap();
    assert!(output.status.success(), "{output:?}");
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "takes minutes, and a busy node causes extra faults: `make test-all` runs it on a \
    dedicated cluster"]
async fn each_fault_alerts_once_and_resolves() {
    let ensemble = TestEnsemble::plain(&test_cluster(), 3).await;
    let database = TestDatabase::new().await;
    let webhook = Webhook::start(200).await;
    let postgres = PostgresProxy::start(&database.url());
    let api = ApiProxy::start(&ensemble.cluster()).await;
    let mut config = config(&postgres.url(), vec![api.cluster(&ensemble.cluster())]);
    config.alerts = AlertsConfig {
        enabled: true,
        receivers: vec![receiver("pager", ReceiverKind::Webhook, &webhook.url)],
    };
    config.history.enabled = true;
    let scenario = Scenario { ensemble, server: TestServer::start(config).await, webhook };
    let services = &scenario.server.app.services;
    let name = scenario.ensemble.name();
    wait_until_healthy(services, &name).await;
    let states = async || {
        database.store.states_before(std::slice::from_ref(&name), Clock.now()).await.unwrap()
    };
    wait_until("recording has begun", 120, async || !states().await.is_empty()).await;

    scenario
        .check_fault(
            "kill -9",
            None,
            "restarted after exit code 137",
            async || scenario.signal("zk-2", "KILL").await,
            async |()| (),
        )
        .await;
    let at_risk = |text| Some((Rule::AtRisk, text));
    let stop = async || scenario.signal("zk-2", "STOP").await;
    let resume = async |()| scenario.signal("zk-2", "CONT").await;
    scenario
        .check_fault("SIGSTOP", at_risk("unreachable"), "“At risk” sent to pager", stop, resume)
        .await;

    let cut = async || {
        let status = services.lookup().status_of(&name).unwrap();
        let follower = status
            .members
            .iter()
            .find(|member| Some(member.myid) != status.single_leader())
            .unwrap();
        RejectConnections::new(follower.facts.as_ref().unwrap().ip.as_ref().unwrap(), 2888)
    };
    scenario
        .check_fault(
            "cut from the leader",
            at_risk("keeps failing to rejoin"),
            "Follower → Not serving",
            cut,
            async |rule| drop(rule),
        )
        .await;

    let volume = scenario.volume_path().await;
    let fill = async || {
        run_on_node(&format!(
            "full=$(mktemp -d); mount -t tmpfs -o size=2m,mode=0777 none $full; cp -a --sparse=always {volume}/. $full; mount --bind $full {volume}
             umount $full; dd if=/dev/zero of={volume}/dump bs=4k || true"
        ));
        scenario.recreate_pod().await;
        let is_reported = || {
            services.lookup().status_of(&name).is_ok_and(|status| {
                status.findings.iter().any(|finding| finding.kind() == "server_fault")
            })
        };
        wait_until("its cause is found", 240, async || is_reported()).await;
    };
    let free = async |()| {
        run_on_node(&format!("umount --lazy {volume}"));
        scenario.recreate_pod().await;
    };
    scenario
        .check_fault("full disk", at_risk("no space left"), "no space left on volume", fill, free)
        .await;

    let wipe = async || {
        run_on_node(&format!(
            "rm -r {volume}/version-2/snapshot.*; ls {volume}/log/version-2/log.*"
        ));
        scenario.signal("zk-2", "KILL").await;
    };
    let empty = async |()| {
        run_on_node(&format!("rm -rf {volume}/version-2 {volume}/log"));
        scenario.recreate_pod().await;
    };
    scenario
        .check_fault(
            "snapshots wiped",
            at_risk("snapshot"),
            "restarted after exit code 1",
            wipe,
            empty,
        )
        .await;

    let api = Mutex::new(api);
    let postgres = Mutex::new(postgres);
    let disconnect = async || api.lock().await.disconnect().await;
    let reconnect = async |()| api.lock().await.reconnect().await;
    scenario
        .check_fault(
            "API server down",
            Some((Rule::ClusterSilent, "check the API server")),
            "“Kubernetes API unreachable” resolved",
            disconnect,
            reconnect,
        )
        .await;
    let disconnect = async || postgres.lock().await.cut().await;
    let reconnect = async |()| postgres.lock().await.restore();
    scenario
        .check_fault(
            "Postgres down",
            Some((Rule::Database, "restore Postgres")),
            "Postgres” sent to pager",
            disconnect,
            reconnect,
        )
        .await;

    // Polling returns to the idle rate: three members every two seconds, and little more.
    let idle_budget = 75..=services.config.probe.budget(3).at_rest;
    let cost = || services.state.costs.last_minute(&name, Clock.now()).unwrap_or_default();
    wait_until("polling is within its budget", 150, async || {
        idle_budget.contains(&cost().requests)
    })
    .await;
    println!("Fault: none, {:?} in a minute of polling", cost());
}
