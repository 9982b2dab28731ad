//! Helpers that install Menagerie in the test cluster from its real image.

use std::{
    io::{BufRead, BufReader},
    path::Path,
    process::{Child, ChildStdout, Command, Stdio},
};

use tempfile::TempDir;

use super::{
    environment::{cluster_client, repository},
    node,
};

/// The Menagerie image, which is tagged with both `VERSIONS`. `POSTGRES_IMAGE` behaves like the
/// official Postgres image.
pub const MENAGERIE_IMAGE: &str = "docker.io/local/menagerie";
pub const POSTGRES_IMAGE: &str = "docker.io/local/postgres:17";
pub const VERSIONS: [&str; 2] = ["now", "next"];

/// Runs a command and returns its stdout. Panics if it fails.
pub fn run_checked(command: &mut Command) -> String {
    let output = command.output().unwrap();
    assert!(output.status.success(), "{command:?}: {}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}

/// Unpacks `deploy/chart` and `deploy/kubernetes` of commit c78db390.
pub fn released_manifests() -> TempDir {
    let folder = tempfile::tempdir().unwrap();
    let archive = repository("end2end/released/deploy-c78db390.tar.gz");
    run_checked(Command::new("tar").current_dir(&folder).arg("-xzf").arg(archive));
    folder
}

/// Builds both images and imports them into the test node.
pub fn import_images() {
    import_menagerie_image(env!("CARGO_BIN_EXE_menagerie").as_ref(), &VERSIONS);
    import_postgres_image();
}

/// Builds an image that contains this program, and imports it into the test node under each tag.
pub fn import_menagerie_image(program: &Path, tags: &[&str]) {
    let folder = tempfile::tempdir().unwrap();
    let archive = folder.path().join("panel.tar");
    let names = tags.iter().map(|tag| format!("{MENAGERIE_IMAGE}:{tag}"));
    run_checked(
        Command::new(repository("deploy/package/image.sh")).arg(program).arg(&archive).args(names),
    );
    import_archive(&archive);
}

pub fn import_postgres_image() {
    let folder = tempfile::tempdir().unwrap();
    let archive = folder.path().join("postgres.tar");
    run_checked(
        Command::new(repository("end2end/local/postgres-image.sh"))
            .arg(&archive)
            .arg(POSTGRES_IMAGE),
    );
    import_archive(&archive);
}

/// Imports the images of an OCI archive into the test node.
pub fn import_archive(archive: &Path) {
    let file = std::fs::File::open(archive).unwrap();
    run_checked(
        node::script("in").args(["ctr", "-n", "k8s.io", "images", "import", "-"]).stdin(file),
    );
}

/// Runs kubectl in a namespace and returns its stdout.
pub fn kubectl(namespace: &str, arguments: &[&str]) -> String {
    run_checked(cluster_client("kubectl").args(["-n", namespace]).args(arguments))
}

/// Installs or upgrades the chart, and waits until it is ready.
pub fn helm(verb: &str, namespace: &str, values: &[&str]) -> String {
    let mut command = cluster_client("helm");
    command.args([verb, "panel"]).arg(repository("deploy/chart")).args(["--namespace", namespace]);
    run_checked(command.args(values.iter().flat_map(|value| ["--set", value])).args([
        "--wait",
        "--timeout",
        "5m",
    ]))
}

/// Renders the chart and applies it as a server-side dry run. Returns the manifests and kubectl's
/// output.
pub fn dry_run_chart(values: &Path, arguments: &[&str]) -> (String, String) {
    let mut template = cluster_client("helm");
    template
        .args(["template", "panel"])
        .arg(repository("deploy/chart"))
        .args(["--namespace", "default", "--values"])
        .arg(values);
    let objects = run_checked(template.args(arguments));
    let file = values.with_extension("objects");
    std::fs::write(&file, &objects).unwrap();
    let mut apply = cluster_client("kubectl");
    let accepted = run_checked(
        apply.args(["apply", "--dry-run=server", "--validate=strict", "--filename"]).arg(file),
    );
    (objects, accepted)
}

/// A running `kubectl port-forward` to a Service. It is killed when dropped.
pub struct PortForward {
    child: Child,
    /// Held open, because kubectl exits when its stdout is closed.
    _stdout: BufReader<ChildStdout>,
    pub url: String,
}

impl PortForward {
    pub fn start(namespace: &str, service: &str) -> Self {
        let mut command = cluster_client("kubectl");
        let mut child = command
            .args(["-n", namespace, "port-forward", service, ":80"])
            .stdout(Stdio::piped())
            .spawn()
            .unwrap();
        let mut line = String::new();
        let mut stdout = BufReader::new(child.stdout.take().unwrap());
        stdout.read_line(&mut line).unwrap();
        let address = line.split(' ').nth(2).expect("Forwarding from ADDRESS -> PORT").to_owned();
        Self { child, _stdout: stdout, url: format!("http://{address}") }
    }
}

impl Drop for PortForward {
    fn drop(&mut self) {
        drop(self.child.kill());
        drop(self.child.wait());
    }
}

/// Defines a namespaced kind without a schema, in place of an operator that isn't installed.
pub fn install_kind(group: &str, kind: &str) {
    let plural = format!("{}s", kind.to_lowercase());
    let name = format!("{plural}.{group}");
    let schema = serde_json::json!({
        "openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": true},
    });
    let definition = serde_json::json!({
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": name},
        "spec": {
            "group": group,
            "scope": "Namespaced",
            "names": {"plural": plural, "kind": kind},
            "versions": [{"name": "v1", "served": true, "storage": true, "schema": schema}],
        },
    });
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, definition.to_string()).unwrap();
    kubectl("default", &["apply", "--server-side", "-f", file.path().to_str().unwrap()]);
    kubectl("default", &["wait", "crd", &name, "--for=condition=Established"]);
}
