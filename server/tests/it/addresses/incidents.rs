//! Incidents from public reports, on servers outside Kubernetes.

use std::{fs, time::Duration};

use menagerie_core::config::{BackupConfig, Config};
use tokio::time::sleep;

use super::*;
use crate::support::{
    operations::wait_until,
    shell::Shell,
    users::{grant_editor_role, status_and_json},
};

const NAME: &str = "by_address/vm/zk";
const FILL: &[&str] = &["for n in range(40): zk.create(f'{root}/topic-{n}', b'x', makepath=True)"];

fn with_all_commands(_: std::net::SocketAddr) -> ServerConfig {
    ServerConfig {
        version: "3.9.7".into(),
        files: [("zoo.cfg".into(), "4lw.commands.whitelist=*\n".into())].into(),
        jvm_flags: Vec::new(),
    }
}

fn find<'a>(ensemble: &'a Value, kind: &str) -> Option<&'a Value> {
    ensemble["findings"].as_array()?.iter().find(|finding| finding["kind"] == kind)
}

impl Fixture {
    async fn watch(machines: &Machines, change: impl FnOnce(&mut Config)) -> Self {
        let (fixture, ()) = tokio::join!(Self::with_config(change), machines.wait_until_serving());
        allow(&fixture.admin, &machines.subnet()).await;
        fixture.add(json!({"connectString": machines.connect_string()})).await;
        fixture.wait_for_health(HEALTHY).await;
        fixture
    }

    async fn wait_for_kind(&self, kind: &str) -> Value {
        let ensemble = self.wait_for(|ensemble| find(ensemble, kind).is_some()).await;
        find(&ensemble, kind).unwrap().clone()
    }
}

async fn come_back_empty(machines: &mut Machines) {
    machines.kill(0);
    fs::remove_dir_all(machines.data_folder(0).join("version-2")).unwrap();
    machines.restart(0);
    machines.wait_until_serving().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn server_that_comes_back_empty_is_reported_until_a_restore_or_an_acceptance() {
    let folder = tempfile::tempdir().unwrap();
    let configure = |config: &mut Config| {
        config.backup = BackupConfig { folder: Some(folder.path().into()), ..Default::default() };
        config.alerts.enabled = true;
    };
    let mut machines = Machines::spawn(1, with_all_commands);
    let mut fixture = Fixture::watch(&machines, configure).await;
    kazoo(&machines.connect_string(), "/brokers", FILL).await;
    let (status, backup) = fixture.admin.post(&format!("{ENSEMBLE}/backups"), &json!({})).await;
    assert!(status < 300, "{backup}");
    wait_until("the backup is made", 60, async || {
        fixture.admin.get(&format!("{ENSEMBLE}/backups")).await.1["items"][0]["state"] == "done"
    })
    .await;
    let has_sample_after_backup = async || {
        let newest = "select (sample->>'znodes')::int from tree_sample";
        sqlx::query_scalar(newest).fetch_optional(&fixture.database.pool).await.unwrap() == Some(46)
    };
    sleep(Duration::from_secs(5)).await;
    // It saves its last sample as it stops, so that the loss is noticed although nobody watched.
    fixture.server.stop();
    wait_until("the size of the tree is saved", 60, has_sample_after_backup).await;
    come_back_empty(&mut machines).await;
    fixture.restart(configure).await;

    let finding = fixture.wait_for_kind("data_vanished").await;
    let fact = finding["fact"].as_str().unwrap();
    for words in ["had 46 znodes", "with 5 znodes", "zxid went back", "last backup before that"] {
        assert!(fact.contains(words), "{fact}");
    }
    assert_eq!(fixture.admin.get(ENSEMBLE).await.1["health"], "degraded");
    let is_firing = async || {
        let alerts = fixture.admin.get("/alerts").await.1;
        let mut alerts = alerts["items"].as_array().unwrap().iter();
        alerts.any(|alert| alert["rule"] == "data_vanished" && alert["severity"] == "critical")
    };
    wait_until("the alert fires", 60, is_firing).await;
    fixture.restart(configure).await;
    assert_eq!(fixture.wait_for_kind("data_vanished").await["fact"], fact);

    grant_editor_role(&fixture.server).await;
    let overview = fixture.server.get(ENSEMBLE).await.text().await.unwrap();
    let (_, point) = overview.split_once("/backups?point=").expect("a link to the restore");
    let point = point.split('"').next().unwrap().replace("%3A", ":");
    let preview =
        fixture.server.post(&format!("{ENSEMBLE}/backups/preview"), &[("point", &point)]).await;
    let form = TestServer::location(&preview);
    assert!(form.contains("/backups?restore="), "{form}");
    let shell = Shell::new(&fixture.server.url, &fixture.admin.secret);
    let (code, output) = shell.run(&["znodes", "restore", NAME, NAME, "--reason", "INC-1"]).await;
    assert_eq!(code, 0, "{output}");
    fixture.wait_for_health(HEALTHY).await;
    let count = ["result = len(zk.get_children(root))"];
    assert_eq!(kazoo(&machines.connect_string(), "/brokers", &count).await, 40);

    sleep(Duration::from_secs(5)).await;
    come_back_empty(&mut machines).await;
    fixture.wait_for_kind("data_vanished").await;
    let accept = async |caller: &ApiClient| {
        let request = caller.request("POST", &format!("{ENSEMBLE}/findings/data_vanished/accept"));
        status_and_json(request.json(&json!({"reason": "a test"})).send().await.unwrap()).await
    };
    assert_eq!(accept(&api_client(&fixture.server, "viewer", "*").await).await.0, 403);
    let (status, problem) = accept(&fixture.admin).await;
    assert!(status < 300, "{problem}");
    fixture.wait_for_health(HEALTHY).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn every_host_of_the_connect_string_is_shown() {
    let machines = Machines::spawn_half_grown(&[1, 2, 3], 2, with_all_commands);
    let (fixture, ()) = tokio::join!(Fixture::new(), machines.wait_until_serving());
    allow(&fixture.admin, &machines.subnet()).await;
    let retired = machines.address(4);
    fixture.add(json!({"connectString": format!("{},{retired}", machines.connect_string())})).await;

    let fact = fixture.wait_for_kind("stray_hosts").await["fact"].to_string();
    assert!(fact.contains(&format!("names {retired}, which")), "{fact}");
    let ensemble = fixture.wait_for(|_| true).await;
    let members = ensemble["members"].as_array().unwrap().iter().map(|member| &member["pod"]);
    assert!(members.eq(&[0, 1, 2].map(|n| json!(machines.address(n)))), "{ensemble:#}");
}

#[tokio::test(flavor = "multi_thread")]
async fn client_that_keeps_losing_its_session_is_named_with_its_timeout() {
    let machines = Machines::spawn(1, with_all_commands);
    let fixture = Fixture::watch(&machines, |config| {
        config.probe.survey_interval_s = 1;
        config.probe.mntr_interval_ms = 1_000;
        config.history.enabled = true;
    })
    .await;
    let stall = async {
        let connector = zookeeper_client::Client::connector()
            .with_session_timeout(Duration::from_secs(4))
            .with_detached();
        loop {
            let client = connector.clone().connect(&machines.connect_string()).await;
            sleep(Duration::from_secs(5)).await;
            drop(client);
        }
    };
    let finding = tokio::select! {
        finding = fixture.wait_for_kind("sessions_expire") => finding,
        () = stall => unreachable!(),
    };
    assert!(finding["fact"].to_string().contains("with a timeout of 4,000 ms"), "{finding}");
    let client = finding["diagnosis"]["evidence"][0]["text"].as_str().unwrap();
    assert!(client.parse::<std::net::Ipv4Addr>().unwrap().is_loopback());
    wait_until("the expiries are charted", 90, async || {
        let series = fixture.admin.get(&format!("{ENSEMBLE}/series?range=5m")).await.1;
        series["lines"].as_array().unwrap().iter().any(|line| {
            let mut values = line["values"].as_array().unwrap().iter();
            line["metric"] == "expired_sessions" && values.any(|value| value.as_f64() > Some(0.0))
        })
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn clients_that_no_member_lists_are_unknown_and_not_none() {
    let machines = Machines::start("3.9.7", 1).await;
    let fixture = Fixture::watch(&machines, |_| {}).await;
    let (status, problem) = fixture.admin.get(&format!("{ENSEMBLE}/clients")).await;
    assert_eq!((status, &problem["kind"]), (503, &json!("clients_unknown")));
    let shell = Shell::new(&fixture.server.url, &fixture.admin.secret);
    let (_, top) = shell.run(&["top", NAME, "--once"]).await;
    assert!(top.contains("didn't list clients") && !top.contains("sessions 0"), "{top}");
    let page = fixture.server.get(&format!("{ENSEMBLE}/clients")).await.text().await.unwrap();
    let (_, history) = shell.run(&["backups", "history", NAME, "/"]).await;
    assert!(history.contains("has no exact backup"), "{history}");
    assert!(page.contains("list its clients") && !page.contains("Nothing is connected"));
}
