//! Command-line arguments, normally supplied by the script in `end2end/local`.

use std::path::PathBuf;

use clap::Parser;

use crate::runner::Kind;

const ACTIONS: [&str; 20] = [
    "restart",
    "scale",
    "observers",
    "configure",
    "metrics",
    "pod-template",
    "expand-volumes",
    "upgrade",
    "repair",
    "replace",
    "adopt",
    "undo-adoption",
    "security",
    "add-user",
    "rotate",
    "retire",
    "restore",
    "recover",
    "stop",
    "delete",
];

/// Runs random operations under random faults and checks that no ensemble is damaged.
#[derive(Clone, Debug, Parser)]
pub struct Arguments {
    /// The seed for all random choices.
    #[arg(long)]
    pub seed: u64,
    /// Run until at least this many operations have ended.
    #[arg(long)]
    pub operations: u32,
    /// Run until replicas have been killed at least this many times.
    #[arg(long)]
    pub kills: u32,
    /// Start no more operations after this many minutes.
    #[arg(long)]
    pub minutes: Option<u64>,
    /// The kinds of ensembles to test.
    #[arg(long, value_delimiter = ',', default_value = "own,others,helm,pravega,saola")]
    pub ensembles: Vec<Kind>,
    /// The actions to choose from; all by default. Ensembles are still created, started and
    /// recovered as needed.
    #[arg(long, value_delimiter = ',', value_parser = ACTIONS)]
    pub actions: Vec<String>,
    /// The number of ensembles of each kind.
    #[arg(long, default_value_t = 1)]
    pub each: u16,
    /// The `menagerie` binary.
    #[arg(long)]
    pub panel: PathBuf,
    /// The path to `node.sh`.
    #[arg(long)]
    pub node_script: PathBuf,
    /// The node's name.
    #[arg(long)]
    pub node: String,
    /// The node's admin kubeconfig. The API server's audit log must be at `log/audit.jsonl` next to
    /// it.
    #[arg(long)]
    pub kubeconfig: PathBuf,
    /// The kubeconfig that Menagerie uses.
    #[arg(long)]
    pub panel_kubeconfig: PathBuf,
    /// The directory of the Postgres socket.
    #[arg(long)]
    pub postgres: PathBuf,
    /// A file with the first administrator's password.
    #[arg(long)]
    pub password_file: PathBuf,
    /// A file with the PID of the fake OpenSaola operator.
    #[arg(long)]
    pub saola_pid: PathBuf,
    /// A working directory for the replicas.
    #[arg(long)]
    pub folder: PathBuf,
    /// The file to write the full event log to.
    #[arg(long)]
    pub log: PathBuf,
}
