//! The command's own verbs: a program beside the browser that asks a panel over REST. It holds no rules; what is refused, the panel refuses.

mod ask;
mod change;
mod client;
mod create;
mod exit;
mod platform;
mod table;
mod wait;
mod watch;
mod znode;

use std::path::PathBuf;

pub use change::{Change, Configure, Confirm, Delete, PodTemplate, Repair, Replace, Restart, Scale, Start, Stop, Upgrade};
use clap::{Args, Subcommand, ValueEnum};
pub use create::Create;
pub use exit::Failure;
pub use platform::{Operator, Package};
pub use znode::Znodes;

/// Which panel, and as whom.
#[derive(Args, Debug)]
pub struct Panel {
    /// The address of the Menagerie server.
    #[arg(long, env = "MENAGERIE_SERVER", default_value = "http://127.0.0.1:8080", global = true)]
    pub server: String,
    /// A file with an API token. The variable MENAGERIE_TOKEN takes precedence. Never pass a token as an argument: other users can see those.
    #[arg(long, global = true)]
    pub token_file: Option<PathBuf>,
    /// The output format.
    #[arg(short, long, value_enum, default_value = "table", global = true)]
    pub output: Output,
    /// Exit with code 7 if `--wait` or `operations wait` takes longer than this.
    #[arg(long, value_name = "SECONDS", global = true)]
    pub timeout: Option<u64>,
    /// How long commands that wait or watch retry while the server doesn't respond.
    #[arg(long, value_name = "SECONDS", default_value_t = 60, global = true)]
    pub reconnect: u64,
}

/// The form of what is printed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Output {
    /// For reading.
    Table,
    /// For scripts: JSON as in REST.
    Json,
}

/// What a panel can be asked.
#[derive(Subcommand, Debug)]
pub enum Ask {
    /// Ensembles.
    #[command(subcommand)]
    Ensembles(Ensembles),
    /// Show what a change would do, without doing it.
    #[command(subcommand)]
    Plan(Change),
    /// Create an ensemble.
    Create(Create),
    /// Change the number of voters.
    Scale(Scale),
    /// Restart all members, leader last.
    Restart(Restart),
    /// Stop all members and keep the volumes. The ensemble is unavailable until it is started.
    Stop(Stop),
    /// Start a stopped ensemble.
    Start(Start),
    /// Delete an ensemble. Its volumes are kept unless --volumes is given.
    Delete(Delete),
    /// Upgrade ZooKeeper.
    Upgrade(Upgrade),
    /// Restore what the healthy members run after a change that failed at its first member.
    Repair(Repair),
    /// Replace a member that is lost for good. The others copy their data to the new one.
    Replace(Replace),
    /// Change settings and restart the members, leader last.
    Configure(Configure),
    /// OpenSaola packages.
    #[command(subcommand)]
    Package(Package),
    /// OpenSaola MiddlewareOperators.
    #[command(subcommand)]
    Operator(Operator),
    /// Change the pod template and recreate all pods.
    PodTemplate(PodTemplate),
    /// Operations.
    #[command(subcommand)]
    Operations(Operations),
    /// Znodes.
    #[command(subcommand)]
    Znodes(Znodes),
}

/// Ensembles.
#[derive(Subcommand, Debug)]
pub enum Ensembles {
    /// List all that the token can see.
    List {
        /// Filter by health.
        #[arg(long)]
        health: Option<String>,
        /// Filter by cluster.
        #[arg(long)]
        cluster: Option<String>,
        /// Filter by namespace.
        #[arg(long)]
        namespace: Option<String>,
        /// Filter by part of a name.
        #[arg(short)]
        q: Option<String>,
    },
    /// Show one, with its members.
    Get {
        /// `cluster/namespace/name`.
        ensemble: String,
    },
    /// Print each change until interrupted.
    Watch,
}

/// Operations.
#[derive(Subcommand, Debug)]
pub enum Operations {
    /// List the newest.
    List {
        /// Filter by state.
        #[arg(long)]
        state: Option<String>,
    },
    /// Show one, with its steps.
    Get {
        /// Its id.
        id: String,
    },
    /// Wait until it has ended.
    Wait {
        /// Its id.
        id: String,
    },
    /// Pause after the current step.
    Pause {
        /// Its id.
        id: String,
    },
    /// Continue a paused operation.
    Continue {
        /// Its id.
        id: String,
    },
    /// Abort after the current step.
    Abort {
        /// Its id.
        id: String,
    },
}
