//! The local node, as somebody beside the panel has it: its kubectl, its network, and the processes of its pods.

use std::{
    fs,
    io::Write,
    path::{Path, PathBuf},
    process::{Command, Stdio},
};

use tokio::task::block_in_place;

use crate::{Failure, Outcome};

pub struct Node {
    /// `node.sh`.
    script: PathBuf,
    name: String,
}

/// Connections to and from a member that are dropped on the node's bridge; mended when it is dropped.
pub struct CutOff<'a> {
    node: &'a Node,
    ip: String,
}

impl Node {
    pub fn new(script: PathBuf, name: String) -> Self {
        Self { script, name }
    }

    /// What kubectl said.
    pub fn kubectl(&self, line: &str) -> Outcome<String> {
        self.kubectl_with(line, "")
    }

    /// The same with something on its standard input.
    pub fn kubectl_with(&self, line: &str, input: &str) -> Outcome<String> {
        let mut command = Command::new(&self.script);
        command.args(["kubectl", &self.name]).args(line.split(' '));
        said(command, input)
    }

    /// Drops everything to and from that address, until the answer is dropped.
    pub fn cut_off(&self, ip: &str) -> Outcome<CutOff<'_>> {
        let cut = CutOff { node: self, ip: ip.to_owned() };
        cut.rules("-I")?;
        Ok(cut)
    }
}

impl CutOff<'_> {
    fn rules(&self, change: &str) -> Outcome {
        for side in ["-s", "-d"] {
            let mut command = Command::new(&self.node.script);
            command.args(["in", &self.node.name, "iptables", "-w", "5", change, "FORWARD", side, &self.ip, "-j", "DROP"]);
            said(command, "")?;
        }
        Ok(())
    }
}

impl Drop for CutOff<'_> {
    fn drop(&mut self) {
        if let Err(error) = self.rules("-D") {
            eprintln!("{} stays cut off: {error}", self.ip);
        }
    }
}

/// Sends a signal to every process of a pod but the one that only holds its place.
pub fn signal_pod(uid: &str, signal: &str) -> Outcome {
    for entry in fs::read_dir("/proc")?.flatten() {
        let path = entry.path();
        let read = |file: &str| fs::read_to_string(path.join(file)).unwrap_or_default();
        // Other processes come and go meanwhile; those cannot be read, and are none of the pod's.
        if read("cgroup").contains(uid) && read("comm").trim() != "pause" {
            signal_process(&path, signal)?;
        }
    }
    Ok(())
}

fn signal_process(folder: &Path, signal: &str) -> Outcome {
    let pid = folder.file_name().map(|name| name.to_string_lossy().into_owned()).unwrap_or_default();
    let mut command = Command::new("kill");
    command.args([signal, &pid]);
    match said(command, "") {
        Err(error) if folder.exists() => Err(error),
        _ => Ok(()),
    }
}

/// Runs a command to its end. Only a few at a time are run, and none for long.
pub fn said(mut command: Command, input: &str) -> Outcome<String> {
    let output = block_in_place(|| {
        let mut child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn()?;
        if let Some(mut pipe) = child.stdin.take() {
            pipe.write_all(input.as_bytes())?;
        }
        child.wait_with_output()
    })?;
    if output.status.success() {
        return Ok(String::from_utf8_lossy(&output.stdout).into_owned());
    }
    Err(Failure::from(format!("{command:?}: {}", String::from_utf8_lossy(&output.stderr).trim())))
}
