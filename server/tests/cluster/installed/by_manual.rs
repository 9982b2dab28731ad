//! Installs, upgrades and uninstalls the chart as the manual describes, on a node whose DNS domain
//! isn't `cluster.local`.

use std::{
    fs,
    io::Read as _,
    path::{Path, PathBuf},
    process::{Command, Stdio},
};

use flate2::read::MultiGzDecoder;
use serde_json::json;
use tempfile::TempDir;
use tokio::task::block_in_place;

use super::{create_admin_token, service_address, sign_in_first_admin};
use crate::support::{
    ensemble::TestEnsemble,
    environment::{cluster_client, program, program_path, repository},
    installed::{
        MENAGERIE_IMAGE, POSTGRES_IMAGE, import_archive, import_menagerie_image,
        import_postgres_image, kubectl, released_manifests, run_checked,
    },
    operations::wait_until,
    shell::Shell,
    test_server::test_cluster,
    users::ApiClient,
};

const PORTABLE_PAGE: &str = include_str!("../../../../docs/backups/portable.md");
const EXACT_PAGE: &str = include_str!("../../../../docs/backups/exact.md");
/// The node's domain, which `end2end/tiers/cluster.sh` sets.
const DOMAIN: &str = "corp.internal";
const RELEASED_COMMIT: &str = "c78db390";

/// A release of the chart with its default permissions, and the namespace that it creates an
/// ensemble in.
struct Installation {
    home: TestEnsemble,
    ensemble: TestEnsemble,
    folder: TempDir,
}

impl Installation {
    async fn new() -> Self {
        let home = TestEnsemble::empty_namespace(&test_cluster()).await;
        let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
        let folder = tempfile::tempdir().unwrap();
        block_in_place(|| {
            import_postgres_image();
            import_archive(&image_in_dist());
        });
        let claim = json!({
            "apiVersion": "v1",
            "kind": "PersistentVolumeClaim",
            "metadata": {"name": "menagerie-backups"},
            "spec": {
                "accessModes": ["ReadWriteMany"],
                "resources": {"requests": {"storage": "1Gi"}},
            },
        });
        let installation = Self { home, ensemble, folder };
        kubectl(
            &installation.home.namespace,
            &["apply", "-f", &installation.save("claim.json", &claim.to_string())],
        );
        installation
    }

    /// Writes a file, and returns its path.
    fn save(&self, name: &str, text: &str) -> String {
        let path = self.folder.path().join(name);
        fs::write(&path, text).unwrap();
        path.to_str().unwrap().to_owned()
    }

    fn helm(&self, arguments: &[&str]) -> Command {
        let mut helm = cluster_client("helm");
        helm.args(arguments).args(["--namespace", &self.home.namespace, "--wait", "--timeout=5m"]);
        helm
    }

    /// Installs or upgrades the release, with the first values on a page of the manual.
    fn deploy(&self, chart: &Path, page: &str, values: &[&str]) {
        block_in_place(|| run_checked(&mut self.deploy_command(chart, page, values)));
    }

    fn deploy_command(&self, chart: &Path, page: &str, values: &[&str]) -> Command {
        let backups = self.save(
            "backups.yaml",
            page.split("```yaml\n").nth(1).unwrap().split("```").next().unwrap(),
        );
        // The node can't pull images.
        let local = json!({
            "postgres": {"enabled": true, "image": POSTGRES_IMAGE},
            "settings": {
                "versions": [{"version": "3.9.7", "image": "docker.io/local/zookeeper:3.9.7"}],
            },
        });
        let local = self.save("local.json", &local.to_string());
        let mut arguments = vec![
            "upgrade",
            "--install",
            "panel",
            chart.to_str().unwrap(),
            "--values",
            &backups,
            "--values",
            &local,
        ];
        arguments.extend(values.iter().flat_map(|value| ["--set", value]));
        self.helm(&arguments)
    }

    /// Returns the name and the image of each replica's pod, also of a terminating one.
    fn replicas(&self) -> String {
        let columns = "--output=custom-columns=NAME:.metadata.name,IMAGE:.spec.containers[0].image";
        let selector = "--selector=app.kubernetes.io/name=menagerie";
        kubectl(&self.home.namespace, &["get", "pods", selector, columns, "--no-headers"])
    }

    /// Upgrades to today's chart and image, and checks that no new pod exists beside an old one.
    async fn upgrade_without_overlap(&self) {
        let mut helm = self.deploy_command(&repository("deploy/chart"), PORTABLE_PAGE, &[]);
        let mut helm = helm.spawn().unwrap();
        wait_until("Helm has upgraded the release", 300, async || {
            let replicas = self.replicas();
            let old = replicas.matches(":released").count();
            assert!(old == 0 || old == replicas.lines().count(), "{replicas}");
            helm.try_wait().unwrap().is_some()
        })
        .await;
        assert!(helm.wait().unwrap().success());
        assert!(!self.replicas().contains(":released"));
    }

    /// Creates the first administrator, and returns a command and a REST client with a new token.
    async fn sign_in(&self) -> (Shell, ApiClient) {
        let namespace = &self.home.namespace;
        sign_in_first_admin(namespace).await;
        let (url, token) = create_admin_token(namespace);
        (Shell::new(&url, &token), ApiClient::new(&url, &token))
    }

    fn ensemble_name(&self) -> String {
        format!("local/{}/zk", self.ensemble.namespace)
    }

    /// Creates three members, and writes a znode through the name that has the cluster's domain.
    async fn create_ensemble(&self, shell: &Shell, fields: &[&str]) {
        let name = self.ensemble_name();
        let create = [
            "create",
            &name,
            "3.9.7",
            "--members",
            "3",
            "cpu=20m",
            "--reason",
            "The first ensemble",
            "--wait",
        ];
        let (code, output) = shell.run(&[&create, fields].concat()).await;
        assert_eq!(code, 0, "{output}");
        self.zk_cli(&["create", "/greeting", "hello"]);
    }

    fn zk_cli(&self, command: &[&str]) -> String {
        let namespace = &self.ensemble.namespace;
        let server = format!("zk-client.{namespace}.svc.{DOMAIN}:2181");
        kubectl(
            namespace,
            &[&["exec", "zk-0", "--", "zkCli.sh", "-server", &server], command].concat(),
        )
    }

    async fn assert_backup_has_greeting(&self, api: &ApiClient) {
        let path = format!("/ensembles/{}", self.ensemble_name());
        let backups = format!("{path}/backups");
        let mut started = json!(null);
        // The first scheduled backup may still run.
        wait_until("a backup starts", 60, async || {
            let status;
            (status, started) = api.post(&backups, &json!({})).await;
            status == 201
        })
        .await;
        wait_until("the backup is done", 120, async || {
            let listed = api.get(&backups).await.1;
            listed["items"]
                .as_array()
                .unwrap()
                .iter()
                .any(|backup| backup["at"] == started["at"] && backup["state"] == "done")
        })
        .await;
        // Each request has a connection of its own, so both replicas get some.
        for _ in 0..6 {
            let response = api
                .request("GET", &format!("{path}/backup"))
                .query(&[("at", started["at"].as_str())])
                .send()
                .await
                .unwrap();
            let file = response.error_for_status().unwrap().bytes().await.unwrap();
            let mut text = String::new();
            MultiGzDecoder::new(&file[..]).read_to_string(&mut text).unwrap();
            assert!(text.contains("/greeting"), "{text}");
        }
    }

    /// Uninstalls the release, and checks that the same pods still serve the data and accept a
    /// write.
    async fn assert_ensemble_survives_uninstall(&self, pods: &[String]) {
        block_in_place(|| run_checked(&mut self.helm(&["uninstall", "panel"])));
        assert_eq!(kubectl(&self.home.namespace, &["get", "deployments", "--output", "name"]), "");
        assert_eq!(self.ensemble.pod_uids().await, pods);
        assert!(self.zk_cli(&["get", "/greeting"]).lines().any(|line| line == "hello"));
        self.zk_cli(&["set", "/greeting", "goodbye"]);
    }
}

/// Returns the archive that `make image` has written.
fn image_in_dist() -> PathBuf {
    let mut files = fs::read_dir(repository("dist")).unwrap().map(|entry| entry.unwrap().path());
    files
        .find(|path| path.extension().is_some_and(|extension| extension == "tar"))
        .expect("`make image` has run")
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs the image of `make image` and a node of its own: `make test-all PARTS=chart` runs it"]
async fn new_installation_creates_and_backs_up_an_ensemble_that_outlives_it() {
    let installation = Installation::new().await;
    let key = installation
        .save("backup.key", &run_checked(program("openssl").args(["rand", "-base64", "32"])));
    kubectl(
        &installation.home.namespace,
        &[
            "create",
            "secret",
            "generic",
            "menagerie-backup-key",
            "--from-file",
            &format!("key={key}"),
        ],
    );
    installation.deploy(
        &repository("deploy/chart"),
        EXACT_PAGE,
        &[&format!("settings.clusters.0.domain={DOMAIN}")],
    );
    let (shell, api) = installation.sign_in().await;
    installation.create_ensemble(&shell, &["tls=menagerie"]).await;
    let pods = installation.ensemble.pod_uids().await;

    let namespace = &installation.ensemble.namespace;
    let ca = kubectl(
        namespace,
        &["get", "configmap", "zk-certificates", "--output", r"jsonpath={.data.ca\.crt}"],
    );
    let mut handshake = program("openssl");
    handshake
        .args(["s_client", "-verify_return_error", "-CAfile", &installation.save("ca.crt", &ca)])
        .stdin(Stdio::null());
    handshake.args(["-connect", &format!("{}:2281", service_address(namespace, "zk-tls"))]);
    let output = run_checked(
        handshake.args(["-verify_hostname", &format!("zk-tls.{namespace}.svc.{DOMAIN}")]),
    );
    assert!(output.contains("Verification: OK"), "{output}");

    installation.assert_backup_has_greeting(&api).await;
    let name = installation.ensemble_name();
    // The first scheduled backup may still run.
    wait_until("an exact backup is verified", 180, async || {
        shell.run(&["backups", "create", &name]).await.0 == 0
    })
    .await;
    let newest = api.get(&format!("/ensembles/{name}/exact-backups")).await.1["items"][0].take();
    assert_eq!(
        (&newest["encrypted"], &newest["matchesDigest"]),
        (&json!(true), &json!(true)),
        "{newest}"
    );
    installation.assert_ensemble_survives_uninstall(&pods).await;
}

/// Installs the chart and the program of the released commit, and lets them create an ensemble.
async fn install_released_with_ensemble() -> (Installation, ApiClient) {
    let installation = Installation::new().await;
    let program = program_path(&format!("menagerie-{RELEASED_COMMIT}"));
    block_in_place(|| import_menagerie_image(&program, &["released"]));
    installation.deploy(
        &released_manifests().path().join("deploy/chart"),
        PORTABLE_PAGE,
        &[&format!("image.repository={MENAGERIE_IMAGE}"), "image.tag=released"],
    );
    let (shell, api) = installation.sign_in().await;
    installation.create_ensemble(&shell.with_program(program), &[]).await;
    (installation, api)
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs the image of `make image` and a node of its own: `make test-all PARTS=chart` runs it"]
async fn upgrade_from_released_chart_restarts_no_member() {
    let (installation, api) = install_released_with_ensemble().await;
    let pods = installation.ensemble.pod_uids().await;
    let generation = || {
        kubectl(
            &installation.ensemble.namespace,
            &["get", "statefulset", "zk", "--output", "jsonpath={.metadata.generation}"],
        )
    };
    let generation_before = generation();

    installation.upgrade_without_overlap().await;
    let path = format!("/ensembles/{}", installation.ensemble_name());
    wait_until("the old token shows a serving ensemble", 120, async || {
        api.get(&path).await.1["health"] == "serves"
    })
    .await;
    installation.assert_backup_has_greeting(&api).await;
    assert_eq!(generation(), generation_before);
    installation.assert_ensemble_survives_uninstall(&pods).await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs the image of `make image` and a node of its own: `make test-all PARTS=chart` runs it"]
async fn broken_image_stops_nothing_and_a_good_one_resumes_the_operation() {
    let (installation, api) = install_released_with_ensemble().await;
    let replicas = installation.replicas();
    block_in_place(|| import_menagerie_image(Path::new("/usr/bin/false"), &["broken"]));
    for tag in ["broken", "missing"] {
        let image = format!("image.repository={MENAGERIE_IMAGE},image.tag={tag}");
        let values = [image.as_str(), "upgradeCheck.timeoutSeconds=30"];
        let mut helm =
            installation.deploy_command(&repository("deploy/chart"), PORTABLE_PAGE, &values);
        let output = block_in_place(|| helm.output().unwrap());
        let error = String::from_utf8_lossy(&output.stderr);
        assert!(error.contains("pre-upgrade hooks failed"), "{tag}: {error}");
        assert_eq!(installation.replicas(), replicas, "{tag}");
        assert!(api.can_view().await, "{tag}");
    }

    let restart = format!("/ensembles/{}/restart", installation.ensemble_name());
    wait_until("the released replicas start a restart", 120, async || {
        api.post(&restart, &json!({"reason": "It outlasts the upgrade"})).await.0 == 202
    })
    .await;
    installation.upgrade_without_overlap().await;

    let newest = async || api.get("/operations").await.1["items"][0].take();
    assert_eq!(newest().await["state"], "running", "it ended before the upgrade");
    wait_until("the restart succeeds", 300, async || newest().await["state"] == "succeeded").await;
    let pods = installation.ensemble.pod_uids().await;
    installation.assert_ensemble_survives_uninstall(&pods).await;
}
