//! Direct access to the local node: kubectl, its network and the processes of its pods.

use std::{
    fs,
    io::Write,
    path::{Path, PathBuf},
    process::{Command, Stdio},
};

use tokio::task::block_in_place;

use crate::{BoxError, ChaosResult};

pub struct Node {
    /// The path to `node.sh`.
    script: PathBuf,
    name: String,
}

/// A network partition of one member, enforced on the node's bridge. It is healed on drop.
pub struct Partition<'a> {
    node: &'a Node,
    ip: String,
}

impl Node {
    pub fn new(script: PathBuf, name: String) -> Self {
        Self { script, name }
    }

    /// Runs kubectl and returns its output.
    pub fn kubectl(&self, args: &str) -> ChaosResult<String> {
        self.kubectl_with_input(args, "")
    }

    /// Runs kubectl with `input` on its standard input.
    pub fn kubectl_with_input(&self, args: &str, input: &str) -> ChaosResult<String> {
        let mut command = Command::new(&self.script);
        command.args(["kubectl", &self.name]).args(args.split(' '));
        run_command(command, input)
    }

    /// Drops all traffic to and from `ip` until the returned guard is dropped.
    pub fn partition(&self, ip: &str) -> ChaosResult<Partition<'_>> {
        let partition = Partition { node: self, ip: ip.to_owned() };
        partition.update_rules("-I")?;
        Ok(partition)
    }
}

impl Partition<'_> {
    fn update_rules(&self, change: &str) -> ChaosResult {
        for side in ["-s", "-d"] {
            let mut command = Command::new(&self.node.script);
            command.args([
                "in",
                &self.node.name,
                "iptables",
                "-w",
                "5",
                change,
                "FORWARD",
                side,
                &self.ip,
                "-j",
                "DROP",
            ]);
            run_command(command, "")?;
        }
        Ok(())
    }
}

impl Drop for Partition<'_> {
    fn drop(&mut self) {
        if let Err(error) = self.update_rules("-D") {
            eprintln!("{} is still partitioned: {error}", self.ip);
        }
    }
}

/// Sends a signal to every process of a pod except its `pause` container.
pub fn signal_pod(uid: &str, signal: &str) -> ChaosResult {
    for entry in fs::read_dir("/proc")?.flatten() {
        let path = entry.path();
        let read = |file: &str| fs::read_to_string(path.join(file)).unwrap_or_default();
        // Unrelated processes may exit during the scan. They can't be read, and are skipped.
        if read("cgroup").contains(uid) && read("comm").trim() != "pause" {
            signal_process(&path, signal)?;
        }
    }
    Ok(())
}

fn signal_process(proc_dir: &Path, signal: &str) -> ChaosResult {
    let pid =
        proc_dir.file_name().map(|name| name.to_string_lossy().into_owned()).unwrap_or_default();
    let mut command = Command::new("kill");
    command.args([signal, &pid]);
    match run_command(command, "") {
        Err(error) if proc_dir.exists() => Err(error),
        _ => Ok(()),
    }
}

/// Runs a command and returns its output. Blocking is acceptable, because commands are few and
/// short.
pub fn run_command(mut command: Command, input: &str) -> ChaosResult<String> {
    let output = block_in_place(|| {
        let mut child =
            command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn()?;
        if let Some(mut pipe) = child.stdin.take() {
            pipe.write_all(input.as_bytes())?;
        }
        child.wait_with_output()
    })?;
    if output.status.success() {
        return Ok(String::from_utf8_lossy(&output.stdout).into_owned());
    }
    Err(BoxError::from(format!("{command:?}: {}", String::from_utf8_lossy(&output.stderr).trim())))
}
