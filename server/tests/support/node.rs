//! Runs commands and injects network faults on the machine that hosts the test pods.

use std::process::{Command, Output};

use super::environment::repository;

/// Builds a call of `end2end/local/node.sh` with this subcommand and the node's name.
pub fn script(subcommand: &str) -> Command {
    let name = std::env::var_os("MENAGERIE_TEST_NODE")
        .expect("MENAGERIE_TEST_NODE is not set: run this test with `make test-cluster`");
    let mut command = Command::new(repository("end2end/local/node.sh"));
    command.arg(subcommand).arg(name);
    command
}

/// Runs a Bash script in a pod.
pub fn exec(namespace: &str, pod: &str, bash: &str) -> Output {
    script("kubectl")
        .args(["-n", namespace, "exec", pod, "--", "bash", "-c", bash])
        .output()
        .unwrap()
}

/// Returns a namespace's pod list and log tails. Once the namespace is deleted, nothing else shows
/// why a member wasn't serving.
pub fn pod_diagnostics(namespace: &str) -> String {
    let kubectl = |arguments: &[&str]| {
        let output = script("kubectl").args(["-n", namespace]).args(arguments).output().unwrap();
        String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned()
    };
    let logs = [
        "logs",
        "--all-containers",
        "--prefix",
        "--ignore-errors",
        "--tail",
        "80",
        "--selector",
        "!of-nobody",
    ];
    kubectl(&["get", "pods", "--output", "wide"]) + &kubectl(&logs)
}

/// A rule on the node's bridge that rejects a pod's outgoing connections to a port. It is removed
/// when dropped.
pub struct RejectConnections(#[expect(dead_code, reason = "held for its `Drop`")] Rule);

impl RejectConnections {
    pub fn new(pod_ip: &str, port: u16) -> Self {
        Self(Rule::new(&format!(
            "FORWARD -p tcp -s {pod_ip} --dport {port} -j REJECT --reject-with tcp-reset"
        )))
    }
}

/// A rule that discards the packets that a pod sends from a port. It is removed when dropped.
///
/// Requests still arrive, and TCP retransmits the responses, so they arrive late.
pub struct DropResponses(#[expect(dead_code, reason = "held for its `Drop`")] Rule);

impl DropResponses {
    pub fn new(pod_ip: &str, port: u16) -> Self {
        Self(Rule::new(&format!("FORWARD -p tcp -s {pod_ip} --sport {port} -j DROP")))
    }
}

/// A rule that discards the packets that a pod sends to a port. Neither side is told. It is removed
/// when dropped.
pub struct DropRequests(#[expect(dead_code, reason = "held for its `Drop`")] Rule);

impl DropRequests {
    pub fn new(pod_ip: &str, port: u16) -> Self {
        Self(Rule::new(&format!("FORWARD -p tcp -s {pod_ip} --dport {port} -j DROP")))
    }
}

/// An iptables rule for the node's bridge.
struct Rule(Vec<String>);

impl Rule {
    fn new(rule: &str) -> Self {
        let this = Self(rule.split(' ').map(str::to_owned).collect());
        let output = this.iptables("-I");
        assert!(output.status.success(), "{output:?}");
        this
    }

    fn iptables(&self, flag: &str) -> Output {
        script("in").args(["iptables", "-w", "5", flag]).args(&self.0).output().unwrap()
    }
}

impl Drop for Rule {
    /// Removes the rule, which would otherwise cut off the next pod that gets this address.
    fn drop(&mut self) {
        let output = self.iptables("-D");
        assert!(output.status.success() || std::thread::panicking(), "{output:?}");
    }
}
