//! Upgrades the manifests of commit c78db390 on a real API server. No Job controller runs there, so
//! these tests run the command of the chart's Job, and report its result.

use std::{
    path::{Path, PathBuf},
    process::{Command, Output, Stdio},
};

use serde_json::{Value, json};
use tempfile::TempDir;

use crate::support::{
    ensemble::TestEnsemble,
    environment::{cluster_client, repository},
    installed::{kubectl, released_manifests, run_checked},
    operations::wait_until,
    postgres::TestDatabase,
    test_server::test_cluster,
};

const DEPLOYMENT: &str = "deployment/panel-menagerie";
const JOB: &str = "job/panel-menagerie-check";

fn get(namespace: &str, object: &str) -> Value {
    let text = kubectl(namespace, &["get", object, "--ignore-not-found", "--output", "json"]);
    if text.is_empty() { Value::Null } else { text.parse().unwrap() }
}

#[tokio::test(flavor = "multi_thread")]
async fn applied_manifests_change_a_released_deployment_to_recreate() {
    let released = released_manifests();
    for mode in ["--server-side=false", "--server-side=true"] {
        let home = TestEnsemble::empty_namespace(&test_cluster()).await;
        let apply = |root: &Path| {
            let file = root.join("deploy/kubernetes/deployment.yaml");
            kubectl(&home.namespace, &["apply", mode, "--filename", file.to_str().unwrap()]);
            get(&home.namespace, "deployment/menagerie")["spec"]["strategy"].take()
        };
        assert_eq!(apply(released.path())["type"], "RollingUpdate");
        assert_eq!(apply(&repository("")), json!({"type": "Recreate"}), "{mode}");
    }
}

/// A release of the released chart, in a namespace of its own.
struct Release {
    home: TestEnsemble,
    folder: TempDir,
}

impl Release {
    async fn install(values: &Value) -> Self {
        let home = TestEnsemble::empty_namespace(&test_cluster()).await;
        let release = Self { home, folder: released_manifests() };
        let chart = release.folder.path().join("deploy/chart");
        run_checked(&mut release.deploy("install", chart, values));
        release
    }

    fn helm(&self, verb: &str) -> Command {
        let mut helm = cluster_client("helm");
        helm.args(["--namespace", &self.home.namespace, verb, "panel"]);
        helm
    }

    fn deploy(&self, verb: &str, chart: PathBuf, values: &Value) -> Command {
        let file = self.folder.path().join("values.json");
        std::fs::write(&file, values.to_string()).unwrap();
        let mut helm = self.helm(verb);
        helm.arg(chart).arg("--values").arg(file);
        helm.args(["--set", &format!("cluster.namespace={}", self.home.namespace)]);
        helm
    }

    /// Upgrades to today's chart. `--reuse-values` lacks the defaults that are new in it.
    fn upgrade(&self, values: &Value) -> Command {
        let mut helm = self.deploy("upgrade", repository("deploy/chart"), values);
        helm.arg("--reuse-values");
        helm
    }

    fn get(&self, object: &str) -> Value {
        get(&self.home.namespace, object)
    }

    /// Runs Helm, and its Job once that exists.
    async fn run_with_job(&self, mut helm: Command) -> CheckedRun {
        let before = self.get(DEPLOYMENT);
        let helm = helm.stdout(Stdio::null()).stderr(Stdio::piped()).spawn().unwrap();
        let mut job = Value::Null;
        wait_until("Helm has created a Job", 60, async || {
            job = self.get(JOB);
            job["status"] == json!({})
        })
        .await;
        let pod = job["spec"]["template"].take();
        let check = self.run_container(&pod["spec"]["containers"][0]);
        assert_eq!(self.get(DEPLOYMENT), before, "Helm didn't wait for the Job");
        self.finish_job(check.status.success());
        CheckedRun { pod, check, helm: helm.wait_with_output().unwrap() }
    }

    fn run_container(&self, container: &Value) -> Output {
        let mut command = Command::new(env!("CARGO_BIN_EXE_menagerie"));
        command.env_clear();
        for argument in container["args"].as_array().unwrap() {
            command.arg(argument.as_str().unwrap());
        }
        for variable in container["env"].as_array().unwrap() {
            let value = match variable["value"].as_str() {
                Some(value) => value.to_owned(),
                None => self.read_secret(&variable["valueFrom"]["secretKeyRef"]),
            };
            command.env(variable["name"].as_str().unwrap(), value);
        }
        command.output().unwrap()
    }

    fn read_secret(&self, reference: &Value) -> String {
        let name = reference["name"].as_str().unwrap();
        let template =
            format!("go-template={{{{index .data {} | base64decode}}}}", reference["key"]);
        kubectl(&self.home.namespace, &["get", "secret", name, "--output", &template])
    }

    fn finish_job(&self, has_succeeded: bool) {
        let time = "2027-01-01T00:00:00Z";
        let condition = |kind: &str| json!({"type": kind, "status": "True"});
        let status = if has_succeeded {
            let conditions = ["SuccessCriteriaMet", "Complete"].map(condition);
            json!({"startTime": time, "completionTime": time, "conditions": conditions})
        } else {
            json!({"startTime": time, "conditions": (["FailureTarget", "Failed"].map(condition))})
        };
        let patch = json!({"status": status}).to_string();
        kubectl(
            &self.home.namespace,
            &["patch", JOB, "--subresource=status", "--type=merge", "--patch", &patch],
        );
    }
}

#[derive(Debug)]
struct CheckedRun {
    /// The Job's pod template.
    pod: Value,
    check: Output,
    helm: Output,
}

impl CheckedRun {
    fn assert_refused(&self, cause: &str) {
        assert!(String::from_utf8_lossy(&self.check.stderr).contains(cause), "{self:?}");
        assert!(!self.helm.status.success(), "{self:?}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn chart_changes_a_released_deployment_only_after_its_check_has_passed() {
    let database = TestDatabase::at_schema(72).await;
    // The check must use the new URL, although the release's Secret still has this one.
    let old_url = database.url_for_role("retired");
    let release = Release::install(&json!({"database": {"url": old_url}})).await;
    let released = release.get(DEPLOYMENT);
    let values = |idle_minutes: &str| {
        json!({
            "image": {"tag": "next"},
            "database": {"url": database.url()},
            "settings": {"session.idle_minutes": idle_minutes},
        })
    };

    release.run_with_job(release.upgrade(&values("soon"))).await.assert_refused("idle_minutes");
    assert_eq!(release.get(DEPLOYMENT), released);

    let run = release.run_with_job(release.upgrade(&values("30"))).await;
    assert!(run.helm.status.success(), "{run:?}");
    assert!(String::from_utf8_lossy(&run.check.stdout).contains("migrate schema 72"), "{run:?}");
    let spec = release.get(DEPLOYMENT)["spec"].take();
    assert_eq!(spec["strategy"], json!({"type": "Recreate"}));
    assert_eq!(spec["template"]["spec"]["containers"][0]["image"], "menagerie:next");
    assert_eq!(release.get("secret/panel-menagerie-check"), Value::Null);
    assert_eq!(database.store.latest_applied_migration().await.unwrap(), Some(72));

    run_checked(release.helm("rollback").arg("1"));
    assert_eq!(release.get(DEPLOYMENT)["spec"], released["spec"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn rollback_without_the_backup_stops_nothing() {
    let database = TestDatabase::new().await;
    let release = Release::install(&json!({"database": {"url": database.url()}})).await;
    for tag in ["this", "later"] {
        run_checked(release.upgrade(&json!({"image": {"tag": tag}})).arg("--no-hooks"));
    }
    let later_migration = "update _sqlx_migrations set version = 9000 where version = 1";
    sqlx::query(later_migration).execute(&database.pool).await.unwrap();
    let deployed = release.get(DEPLOYMENT);

    let mut rollback = release.helm("rollback");
    rollback.arg("2");
    release.run_with_job(rollback).await.assert_refused("schema 9000 of a later release");

    assert_eq!(release.get(DEPLOYMENT), deployed);
}

#[tokio::test(flavor = "multi_thread")]
async fn check_runs_like_a_replica_but_is_not_selected_as_one() {
    let database = TestDatabase::new().await;
    let values = json!({
        "image": {"pullSecrets": [{"name": "registry"}]},
        "database": {"secret": "own", "key": "uri"},
        "networkPolicy": {"enabled": true},
        "nodeSelector": {"kubernetes.io/os": "linux"},
        "tolerations": [{"key": "ops", "operator": "Exists"}],
        "podLabels": {"team": "ops", "sidecar.istio.io/inject": "true"},
        "volumes": [
            {"name": "key", "secret": {"secretName": "key"}},
            {"name": "backups", "persistentVolumeClaim": {"claimName": "backups"}},
        ],
    });
    let release = Release::install(&values).await;
    let url = format!("--from-literal=uri={}", database.url());
    kubectl(&release.home.namespace, &["create", "secret", "generic", "own", &url]);

    let run = release.run_with_job(release.upgrade(&json!({}))).await;

    assert!(run.helm.status.success(), "{run:?}");
    let replica = release.get(DEPLOYMENT)["spec"]["template"].take();
    for field in [
        "/spec/serviceAccountName",
        "/spec/securityContext",
        "/spec/imagePullSecrets",
        "/spec/nodeSelector",
        "/spec/tolerations",
        "/spec/volumes/0",
        "/spec/containers/0/image",
        "/spec/containers/0/env",
        "/spec/containers/0/resources",
        "/spec/containers/0/securityContext",
        "/metadata/labels/team",
    ] {
        assert_eq!(run.pod.pointer(field), Some(replica.pointer(field).unwrap()), "{field}");
    }
    assert_eq!(run.pod["spec"]["volumes"][1], json!({"name": "backups", "emptyDir": {}}));
    let labels = &run.pod["metadata"]["labels"];
    assert_eq!(labels["sidecar.istio.io/inject"], "false");
    for (object, field) in [
        ("service/panel-menagerie", "/spec/selector"),
        ("poddisruptionbudget/panel-menagerie", "/spec/selector/matchLabels"),
        (DEPLOYMENT, "/spec/selector/matchLabels"),
    ] {
        let found = release.get(object);
        let selector = found.pointer(field).unwrap().as_object().unwrap();
        assert!(selector.iter().any(|(key, value)| labels[key] != *value), "{object}");
    }
}
