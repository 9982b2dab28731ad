//! The test node from below Kubernetes: what is done on the machine that the pods run on.

use std::process::{Command, Output};

use super::environment::repository;

/// A command of `end2end/local/node.sh`; the node's name comes after the verb.
pub fn script(verb: &str) -> Command {
    let name = std::env::var_os("MENAGERIE_TEST_NODE").expect("MENAGERIE_TEST_NODE is not set: run this test with `make test-cluster`");
    let mut command = Command::new(repository("end2end/local/node.sh"));
    command.arg(verb).arg(name);
    command
}

/// Runs a Bash script in a pod.
pub fn exec(namespace: &str, pod: &str, bash: &str) -> Output {
    script("kubectl").args(["-n", namespace, "exec", pod, "--", "bash", "-c", bash]).output().unwrap()
}

/// The pods of a namespace with the end of what their containers said: why a member did not serve is gone with its namespace.
pub fn last_words(namespace: &str) -> String {
    let kubectl = |arguments: &[&str]| {
        let output = script("kubectl").args(["-n", namespace]).args(arguments).output().unwrap();
        String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned()
    };
    let logs = ["logs", "--all-containers", "--prefix", "--ignore-errors", "--tail", "80", "--selector", "!of-nobody"];
    kubectl(&["get", "pods", "--output", "wide"]) + &kubectl(&logs)
}

/// A pod that reaches no port of that number: every try is refused on the node's bridge. Ends when it is dropped.
pub struct Refused(#[expect(dead_code, reason = "it counts by being there")] Rule);

impl Refused {
    pub fn to(pod_ip: &str, port: u16) -> Self {
        Self(Rule::new(&format!("FORWARD -p tcp -s {pod_ip} --dport {port} -j REJECT --reject-with tcp-reset")))
    }
}

/// A pod whose answers from that port are lost on their way. What is asked gets through, and TCP sends the answers again, so that they come late.
/// Ends when it is dropped.
pub struct Unanswered(#[expect(dead_code, reason = "it counts by being there")] Rule);

impl Unanswered {
    pub fn by(pod_ip: &str, port: u16) -> Self {
        Self(Rule::new(&format!("FORWARD -p tcp -s {pod_ip} --sport {port} -j DROP")))
    }
}

/// What the node's bridge does to some packets.
struct Rule(Vec<String>);

impl Rule {
    fn new(rule: &str) -> Self {
        let this = Self(rule.split(' ').map(str::to_owned).collect());
        let output = this.iptables("-I");
        assert!(output.status.success(), "{output:?}");
        this
    }

    fn iptables(&self, change: &str) -> Output {
        script("in").args(["iptables", "-w", "5", change]).args(&self.0).output().unwrap()
    }
}

impl Drop for Rule {
    /// A rule that stayed would cut off whichever pod gets the address next.
    fn drop(&mut self) {
        let output = self.iptables("-D");
        assert!(output.status.success() || std::thread::panicking(), "{output:?}");
    }
}
