//! Real programs that stand in for a policy engine and for a mesh's sidecar.

use std::{
    fs,
    io::{BufRead, BufReader},
    net::UdpSocket,
    process::{Child, Command, Stdio},
};

use base64::{Engine as _, engine::general_purpose::STANDARD};
use serde_json::json;

use super::apply;
use crate::support::{
    authority::Authority,
    environment::repository,
    installed::{kubectl, run_checked},
    operations::wait_until,
};

/// Rewrites the images of one kind of object in a namespace.
pub struct MirrorWebhook {
    process: Child,
    name: String,
}

impl MirrorWebhook {
    pub async fn start(namespace: &str, resource: &str) -> Self {
        // The API server has its own network, and reaches this one at the other end of its link.
        let node = kubectl(
            namespace,
            &["get", "nodes", "-o=jsonpath={.items[0].status.addresses[0].address}"],
        );
        let socket = UdpSocket::bind("0.0.0.0:0").unwrap();
        socket.connect((node.as_str(), 1)).unwrap();
        let address = socket.local_addr().unwrap().ip();
        let authority = Authority::new();
        let certificate = tempfile::NamedTempFile::new().unwrap();
        fs::write(&certificate, authority.issue_for_address(address)).unwrap();
        let script = repository("server/tests/support/mirror_webhook.py");
        let (process, port) = spawn_until_ready(
            Command::new("python3").arg(script).arg(address.to_string()).arg(certificate.path()),
        );
        let this = Self { process, name: namespace.to_owned() };
        let webhook = json!({
            "name": "mirror.example.org",
            "clientConfig": {
                "url": format!("https://{address}:{port}/"),
                "caBundle": STANDARD.encode(&authority.certificate),
            },
            "rules": [{
                "apiGroups": ["*"],
                "apiVersions": ["*"],
                "operations": ["CREATE", "UPDATE"],
                "resources": [resource],
            }],
            "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": namespace}},
            "admissionReviewVersions": ["v1"],
            "sideEffects": "None",
            "failurePolicy": "Ignore",
        });
        let kind = "MutatingWebhookConfiguration";
        apply(
            namespace,
            &json!({
                "apiVersion": "admissionregistration.k8s.io/v1",
                "kind": kind,
                "metadata": {"name": namespace},
                "webhooks": [webhook],
            }),
        );
        let has_account =
            async || kubectl(namespace, &["get", "serviceaccounts", "-o=name"]).contains("default");
        wait_until("pods can be created", 30, has_account).await;
        this
    }
}

impl Drop for MirrorWebhook {
    fn drop(&mut self) {
        kubectl(
            "default",
            &["delete", "mutatingwebhookconfiguration", &self.name, "--ignore-not-found"],
        );
        stop(&mut self.process);
    }
}

/// Takes the connections that arrive at some ports of a namespace's only member, and ends each
/// without a response.
pub struct Sidecar(Child);

impl Sidecar {
    pub fn start(namespace: &str, ports: &[u16]) -> Self {
        let variable = format!("\0NAMESPACE={namespace}\0");
        let processes = fs::read_dir("/proc").unwrap().map(|entry| entry.unwrap().path());
        let has_variable =
            |environment: Vec<u8>| String::from_utf8_lossy(&environment).contains(&variable);
        let server = processes
            .into_iter()
            .find(|process| fs::read(process.join("environ")).is_ok_and(has_variable))
            .expect("the server runs");
        let in_pod = || {
            let mut command = Command::new("nsenter");
            command.arg(format!("--net={}", server.join("ns/net").display()));
            command
        };
        let script = "import socket\nserver = socket.create_server(('', 15006))\n\
            print(flush=True)\nwhile True: server.accept()[0].close()";
        let this = Self(spawn_until_ready(in_pod().args(["python3", "-c", script])).0);
        for port in ports {
            let rule = format!(
                "iptables -t nat -A PREROUTING -p tcp --dport {port} -j REDIRECT --to-ports 15006"
            );
            run_checked(in_pod().args(rule.split(' ')));
        }
        this
    }
}

impl Drop for Sidecar {
    fn drop(&mut self) {
        stop(&mut self.0);
    }
}

/// Starts a helper, and returns it once it has printed its first line.
fn spawn_until_ready(command: &mut Command) -> (Child, String) {
    let mut child = command.stdout(Stdio::piped()).spawn().unwrap();
    let line = BufReader::new(child.stdout.take().unwrap())
        .lines()
        .next()
        .expect("the helper has started")
        .unwrap();
    (child, line)
}

fn stop(process: &mut Child) {
    process.kill().unwrap();
    process.wait().unwrap();
}
