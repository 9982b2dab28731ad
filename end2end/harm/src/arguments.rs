//! What `harm.sh` tells this program.

use std::path::PathBuf;

use clap::Parser;

use crate::play::Kind;

/// Random operations under random faults, and whether an ensemble paid for it.
#[derive(Clone, Debug, Parser)]
pub struct Play {
    /// Everything random follows from it.
    #[arg(long)]
    pub seed: u64,
    /// Goes on until so many operations have ended …
    #[arg(long)]
    pub operations: u32,
    /// … and replicas were killed so many times,
    #[arg(long)]
    pub kills: u32,
    /// or for so long at most.
    #[arg(long)]
    pub minutes: Option<u64>,
    /// Which ensembles there are.
    #[arg(long, value_delimiter = ',', default_value = "own,others,pravega,saola")]
    pub ensembles: Vec<Kind>,
    /// How many of each.
    #[arg(long, default_value_t = 1)]
    pub each: u16,
    /// `menagerie`.
    #[arg(long)]
    pub panel: PathBuf,
    /// `node.sh`.
    #[arg(long)]
    pub node_script: PathBuf,
    /// The node's name.
    #[arg(long)]
    pub node: String,
    /// An administrator's kubeconfig of the node; the API server's log lies beside it.
    #[arg(long)]
    pub kubeconfig: PathBuf,
    /// The kubeconfig that the panel has.
    #[arg(long)]
    pub panel_kubeconfig: PathBuf,
    /// The folder of Postgres' socket.
    #[arg(long)]
    pub postgres: PathBuf,
    /// A file with the first administrator's password.
    #[arg(long)]
    pub password_file: PathBuf,
    /// A file with the PID of the stand-in for OpenSaola's operator.
    #[arg(long)]
    pub saola_pid: PathBuf,
    /// A folder for the replicas.
    #[arg(long)]
    pub folder: PathBuf,
    /// Where the whole story is written.
    #[arg(long)]
    pub log: PathBuf,
}
