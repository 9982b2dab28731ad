//! Injects real faults. Each must be detected, alert once, resolve automatically and appear on the timeline.

use std::time::Instant;

use kube::api::DeleteParams;
use menagerie_core::{
    clock::Clock,
    config::{AlertsConfig, ReceiverKind},
};
use menagerie_i18n::ENGLISH;
use menagerie_model::{alert::Rule, ensemble::timeline::TimelineQuery};
use tokio::sync::Mutex;

use crate::support::{
    api_wire::ApiWire,
    ensemble::TestEnsemble,
    node::{self, Refused},
    operations::{admin, serves, until},
    panel::{TestPanel, config, test_cluster},
    postgres::TestDatabase,
    receivers::{Hook, receiver},
    wire::Wire,
};

struct Night {
    ensemble: TestEnsemble,
    panel: TestPanel,
    hook: Hook,
}

impl Night {
    /// Injects a fault, waits for its alert, repairs it and waits for the alert to resolve.
    ///
    /// `alert` is the expected rule and part of its message, or `None` for a fault too brief to alert. `entry` is part of the expected
    /// timeline entry.
    async fn fault<T>(
        &self,
        title: &str,
        alert: Option<(Rule, &str)>,
        entry: &str,
        make: impl AsyncFnOnce() -> T,
        mend: impl AsyncFnOnce(T),
    ) {
        let (services, name) = (&self.panel.panel.services, self.ensemble.name());
        let (rule, words) = alert.unzip();
        let (since, began, before) = (Clock.now().whole_second(), Instant::now(), self.hook.alerts().len());
        let told = |state: &str| -> Vec<_> {
            self.hook
                .alerts()
                .split_off(before)
                .into_iter()
                .filter(|alert| alert["rule"] == rule.map_or("", Rule::key) && alert["state"] == state)
                .collect()
        };
        let made = make().await;
        until(&format!("{title} fires an alert"), 180, async || rule.is_none() || !told("firing").is_empty()).await;
        let noticed = began.elapsed();
        mend(made).await;
        until(&format!("{title} is resolved"), 300, async || rule.is_none() || !told("resolved").is_empty()).await;
        until(&format!("{title} is on the timeline"), 120, async || {
            let entries =
                services.list_timeline(&admin(), &name, &TimelineQuery::default()).await.map(|page| page.items).unwrap_or_default();
            entries.iter().any(|(at, event)| *at >= since && (ENGLISH.timeline.event)(&ENGLISH, event, *at).contains(entry))
        })
        .await;
        serves(services, &name).await;
        until("no alerts remain", 120, async || services.list_alerts(&admin(), "").is_empty()).await;
        let said = told("firing").first().map(|alert| format!("alerted after {noticed:.0?}: {} {}", alert["title"], alert["text"]));
        println!("Fault: {title}, {}", said.unwrap_or_else(|| format!("on the timeline: {entry}")));
        assert_eq!([told("firing").len(), told("resolved").len()], [usize::from(rule.is_some()); 2], "{title}: {:#?}", self.hook.alerts());
        let says = |words| told("firing")[0].to_string().contains(words);
        assert!(words.is_none_or(says), "{title} fired an alert without {words:?}");
    }

    /// Sends a signal to the server of a pod, and to no other process.
    async fn signal(&self, pod: &str, signal: &str) {
        let uid = self.ensemble.pods().get(pod).await.unwrap().metadata.uid.unwrap();
        on_node(&format!("for p in $(pgrep -x java); do if grep -qs {uid} /proc/$p/cgroup; then kill -{signal} $p; fi; done"));
    }

    /// Returns the path of the third member's volume on the node.
    async fn volume(&self) -> String {
        let volume = self.ensemble.claims().get("data-zk-2").await.unwrap().spec.unwrap().volume_name.unwrap();
        String::from_utf8(
            node::script("kubectl").args(["get", "pv", &volume, "-o", "jsonpath={.spec.hostPath.path}"]).output().unwrap().stdout,
        )
        .unwrap()
    }

    async fn recreate(&self) {
        self.ensemble.pods().delete("zk-2", &DeleteParams::default()).await.unwrap();
    }
}

fn on_node(script: &str) {
    let ran = node::script("in").args(["sh", "-euc", script]).output().unwrap();
    assert!(ran.status.success(), "{ran:?}");
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "takes minutes, and a busy node causes extra faults: `make test-all` runs it on a dedicated cluster"]
async fn each_fault_alerts_once_and_resolves() {
    let (ensemble, database, hook) = (TestEnsemble::plain(&test_cluster(), 3).await, TestDatabase::new().await, Hook::answering(200).await);
    let (postgres, api) = (Wire::to(&database.url()), ApiWire::to(&ensemble.cluster()).await);
    let mut config = config(&postgres.url(), vec![api.cluster(&ensemble.cluster())]);
    config.alerts = AlertsConfig { enabled: true, receivers: vec![receiver("pager", ReceiverKind::Webhook, &hook.url)] };
    config.history.enabled = true;
    let night = Night { ensemble, panel: TestPanel::start(config).await, hook };
    let (services, name) = (&night.panel.panel.services, night.ensemble.name());
    serves(services, &name).await;
    let states = async || database.store.states_before(std::slice::from_ref(&name), Clock.now()).await.unwrap();
    until("recording has begun", 120, async || !states().await.is_empty()).await;

    night.fault("kill -9", None, "restarted after exit code 137", async || night.signal("zk-2", "KILL").await, async |()| ()).await;
    let at_risk = |words| Some((Rule::AtRisk, words));
    let (stop, go_on) = (async || night.signal("zk-2", "STOP").await, async |()| night.signal("zk-2", "CONT").await);
    night.fault("SIGSTOP", at_risk("unreachable"), "“At risk” sent to pager", stop, go_on).await;

    let cut = async || {
        let status = services.status_of(&name).unwrap();
        let follower = status.members.iter().find(|member| Some(member.myid) != status.single_leader()).unwrap();
        Refused::to(follower.facts.as_ref().unwrap().ip.as_ref().unwrap(), 2888)
    };
    night.fault("cut from the leader", at_risk("keeps failing to rejoin"), "Follower → Not serving", cut, async |rule| drop(rule)).await;

    let volume = night.volume().await;
    let fill = async || {
        on_node(&format!(
            "full=$(mktemp -d); mount -t tmpfs -o size=2m,mode=0777 none $full; cp -a --sparse=always {volume}/. $full; mount --bind $full {volume}
             umount $full; dd if=/dev/zero of={volume}/dump bs=4k || true"
        ));
        night.recreate().await;
        let is_named =
            || services.status_of(&name).is_ok_and(|status| status.findings.iter().any(|finding| finding.kind() == "server_fault"));
        until("its cause is found", 240, async || is_named()).await;
    };
    let free = async |()| {
        on_node(&format!("umount --lazy {volume}"));
        night.recreate().await;
    };
    night.fault("full disk", at_risk("no space left"), "no space left on volume", fill, free).await;

    let wipe = async || {
        on_node(&format!("rm -r {volume}/version-2/snapshot.*; ls {volume}/log/version-2/log.*"));
        night.signal("zk-2", "KILL").await;
    };
    let empty = async |()| {
        on_node(&format!("rm -rf {volume}/version-2 {volume}/log"));
        night.recreate().await;
    };
    night.fault("snapshots wiped", at_risk("snapshot"), "restarted after exit code 1", wipe, empty).await;

    let (api, postgres) = (Mutex::new(api), Mutex::new(postgres));
    let (away, back) = (async || api.lock().await.cut().await, async |()| api.lock().await.mend().await);
    night
        .fault("API server down", Some((Rule::ClusterSilent, "check the API server")), "“Kubernetes API unreachable” resolved", away, back)
        .await;
    let (away, back) = (async || postgres.lock().await.cut().await, async |()| postgres.lock().await.mend());
    night.fault("Postgres down", Some((Rule::Database, "restore Postgres")), "Postgres” sent to pager", away, back).await;

    // Polling returns to the idle rate: three members every two seconds, and little more.
    let at_rest = 75..=services.config.probe.budget(3).at_rest;
    let used = || services.present.costs.last(&name, Clock.now()).unwrap_or_default();
    until("polling is within its budget", 150, async || at_rest.contains(&used().requests)).await;
    println!("Fault: none, {:?} in a minute of polling", used());
}
