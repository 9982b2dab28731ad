//! The subcommands that call Menagerie's REST API.
//!
//! [`ClientCommand`] defines and runs them, [`ClientArgs`] holds their global options, and
//! [`Failure`] maps errors to exit codes. The server enforces all rules, so this crate must not
//! depend on the service, storage, Kubernetes or ZooKeeper crates.

mod access;
mod actions;
mod addresses;
mod alerts;
mod backups;
mod client;
mod clusters;
mod declared;
mod exit;
mod fleet;
mod interrupt;
mod losses;
mod moves;
mod opensaola;
mod progress;
mod release;
mod requests;
mod run;
mod self_service;
mod table;
mod tenants;
mod top;
mod wait;
mod watch;
mod words;
mod writes;
mod znodes;
mod zone;

use std::path::PathBuf;

pub use access::Roles;
pub use actions::{Change, Confirm};
pub use addresses::Addresses;
pub use alerts::ReceiverCommand;
pub use backups::Backups;
use clap::{Args, Subcommand, ValueEnum};
pub use clusters::Clusters;
pub use declared::{Apply, Diff, Get};
pub use exit::Failure;
pub use fleet::Objects;
pub use moves::Moves;
pub use opensaola::{Operator, Package};
pub use requests::bulk::Bulk;
pub use requests::{Requests, Schedule};
pub use self_service::policies::{Onboard, Policies};
pub use self_service::teams::Teams;
pub use tenants::Tenants;
pub use znodes::ZnodeCommand;

/// Connection and output options.
#[derive(Args, Debug)]
pub struct ClientArgs {
    /// The URL of the Menagerie server.
    #[arg(long, env = "MENAGERIE_SERVER", default_value = "http://127.0.0.1:8080", global = true)]
    pub server: String,
    /// A file with an API token. The variable MENAGERIE_TOKEN takes precedence. Never pass a token
    /// as an argument: other users can see those.
    #[arg(long, global = true)]
    pub token_file: Option<PathBuf>,
    /// The output format.
    #[arg(short, long, value_enum, default_value = "table", global = true)]
    pub output: Output,
    /// Whether `output` was given, and isn't just the default.
    #[arg(skip)]
    pub is_output_chosen: bool,
    /// The language of checks, steps, states and the server's errors. Also keeps words and relative
    /// times in piped tables.
    #[arg(long, env = "MENAGERIE_LANGUAGE", value_parser = ["en", "zh"], global = true)]
    pub language: Option<String>,
    /// Exit with code 7 if `--wait`, `operations wait` or `requests wait` takes longer than this.
    #[arg(long, value_name = "SECONDS", global = true)]
    pub timeout: Option<u64>,
    /// How long commands that wait or watch retry while the server doesn't respond.
    #[arg(long, value_name = "SECONDS", default_value_t = 60, global = true)]
    pub reconnect: u64,
}

/// The output format.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Output {
    /// Human-readable tables.
    Table,
    /// JSON as returned by the REST API, for scripts.
    Json,
    /// The same as YAML.
    Yaml,
}

/// Commands that call a Menagerie server.
#[derive(Subcommand, Debug)]
pub enum ClientCommand {
    /// List, show or watch ensembles.
    #[command(subcommand)]
    Ensembles(Ensembles),
    /// Print one file for a ticket: findings with their evidence, members, objects, events and
    /// recent logs. Secrets are masked.
    Diagnose {
        /// `cluster/namespace/name`.
        ensemble: String,
    },
    /// Show which clients and paths load an ensemble, the busiest first. On a terminal it refreshes
    /// until Ctrl C.
    Top(top::Top),
    /// Show who wrote what in a period, by path, client and kind.
    Writes(writes::ShowWrites),
    /// Show what a change would do, without doing it.
    #[command(subcommand)]
    Plan(Change),
    #[command(flatten)]
    Change(Change),
    /// List, make, read and unpack exact backups.
    #[command(subcommand)]
    Backups(Backups),
    /// Manage OpenSaola packages.
    #[command(subcommand)]
    Package(Package),
    /// Manage OpenSaola MiddlewareOperators.
    #[command(subcommand)]
    Operator(Operator),
    /// Restart, upgrade or configure many ensembles: a canary first, stopping at the first failure.
    #[command(subcommand)]
    Bulk(Bulk),
    /// Inspect and control operations.
    #[command(subcommand)]
    Operations(Operations),
    /// Inspect and decide changes that wait for approval or for their start time.
    #[command(subcommand)]
    Requests(Requests),
    /// Manage kept volumes and hidden StatefulSets.
    #[command(subcommand)]
    Objects(Objects),
    /// Show what teams use.
    #[command(subcommand)]
    Teams(Teams),
    /// List, bind, remove and request roles.
    #[command(subcommand)]
    Roles(Roles),
    /// Manage the receivers of alerts, requests, operations and audit rows.
    #[command(subcommand)]
    Receivers(ReceiverCommand),
    /// Manage Kubernetes clusters.
    #[command(subcommand)]
    Clusters(Clusters),
    /// Manage ensembles outside Kubernetes, which are known by their address.
    #[command(subcommand)]
    Addresses(Addresses),
    /// Move an ensemble's znodes into one of Menagerie's own.
    #[command(subcommand)]
    Move(Moves),
    /// Share an ensemble, and create and change tenants.
    #[command(subcommand)]
    Tenants(Tenants),
    /// List, show, change or delete policies.
    #[command(subcommand)]
    Policies(Policies),
    /// Onboard a team: grant its roles and save its policy, all or nothing.
    Onboard(Onboard),
    /// Create or change the policies, bindings, receivers, ensembles and backup schedules in YAML
    /// files. Deletes none of them.
    Apply(Apply),
    /// Show what `apply` would change. Exits with code 9 if anything differs.
    Diff(Diff),
    /// Print what exists as a file for `apply`.
    Get(Get),
    /// Print the JSON Schema of the files for `apply`.
    Schema,
    /// Read and change znodes.
    #[command(subcommand)]
    Znodes(ZnodeCommand),
}

/// List, show or watch ensembles.
#[derive(Subcommand, Debug)]
pub enum Ensembles {
    /// List the ensembles that the token can see.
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
    /// Show an ensemble and its members.
    Get {
        /// `cluster/namespace/name`.
        ensemble: String,
    },
    /// Print each change until interrupted.
    Watch,
}

/// Inspect and control operations.
#[derive(Subcommand, Debug)]
pub enum Operations {
    /// List the most recent operations.
    List {
        /// Filter by state.
        #[arg(long)]
        state: Option<String>,
    },
    /// Show an operation and its steps.
    Get {
        /// The operation's ID.
        id: String,
    },
    /// Wait until an operation has ended.
    Wait {
        /// The operation's ID.
        id: String,
    },
    /// Pause after the current step. A data operation pauses within it.
    Pause {
        /// The operation's ID.
        id: String,
    },
    /// Continue a paused operation.
    Continue {
        /// The operation's ID.
        id: String,
    },
    /// Abort after the current step. A data operation aborts within it.
    Abort {
        /// The operation's ID.
        id: String,
    },
}
