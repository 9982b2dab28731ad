//! Arguments of the subcommands for OpenSaola packages and operators.

mod run;
mod table;

use std::path::PathBuf;

use clap::{Args, Subcommand};

use crate::requests::Schedule;

pub(crate) use run::{operator, package};

/// Manage OpenSaola packages.
#[derive(Subcommand, Debug)]
pub enum Package {
    /// List the packages that the token can see.
    List {
        /// Filter by cluster.
        #[arg(long)]
        cluster: Option<String>,
    },
    /// Show a package and the ensembles that use it.
    Show {
        /// `cluster/package`.
        package: String,
    },
    /// Validate a package and show what it would replace, without publishing it.
    Check(Archive),
    /// Publish a package; OpenSaola then installs it.
    Publish {
        #[command(flatten)]
        archive: Archive,
        /// The reason for the audit log.
        #[arg(long, default_value = "")]
        reason: String,
        /// Publish only if it replaces this package, as shown by `check`.
        #[arg(long)]
        replaces: Option<String>,
    },
    /// Enable a package. The one that is enabled now is disabled first.
    Enable(PackageArgs),
    /// Disable a package.
    Disable(PackageArgs),
    /// Delete a package.
    Remove(PackageArgs),
    /// Delete a package that failed to install, and enable the previous one.
    Heal(PackageArgs),
    /// Update an ensemble to the enabled package. Its operator may then restart members in its own
    /// order.
    Update {
        /// `cluster/namespace/name`.
        ensemble: String,
        /// Withdraw an update that OpenSaola can't apply.
        #[arg(long)]
        take_back: bool,
        #[command(flatten)]
        confirm: Confirm,
        #[command(flatten)]
        schedule: Schedule,
        /// If the update needs approval or starts later, wait until it has been made.
        #[arg(long)]
        wait: bool,
    },
}

/// A package that is not published yet.
#[derive(Args, Debug)]
pub struct Archive {
    /// The Kubernetes cluster.
    pub cluster: String,
    /// A folder, or a tar archive, optionally compressed with gzip or zstd.
    pub file: PathBuf,
}

/// Arguments for changing a package.
#[derive(Args, Debug)]
pub struct PackageArgs {
    /// `cluster/package`.
    pub package: String,
    #[command(flatten)]
    pub confirm: Confirm,
}

/// Manage OpenSaola MiddlewareOperators.
#[derive(Subcommand, Debug)]
pub enum Operator {
    /// List the operators that the token can see.
    List {
        /// Filter by cluster.
        #[arg(long)]
        cluster: Option<String>,
    },
    /// Create an operator from the enabled package.
    Create(CreateOperator),
    /// Upgrade an operator to the enabled package, keeping its overrides.
    Upgrade(OperatorArgs),
    /// Finish an interrupted upgrade.
    Restore(OperatorArgs),
    /// Delete an operator that no ensemble needs.
    Remove(OperatorArgs),
}

/// Arguments of `operator create`.
#[derive(Args, Debug)]
pub struct CreateOperator {
    /// `cluster/namespace/name`.
    pub operator: String,
    /// `standard` (one pod) or `highly-available` (three).
    #[arg(long, default_value = "standard")]
    pub topology: String,
    /// The registry of its image, optionally with a port.
    #[arg(long)]
    pub repository: String,
    /// The project in the registry.
    #[arg(long, default_value = "middleware")]
    pub project: String,
    /// The namespaces it watches, separated by commas; all if omitted.
    #[arg(long)]
    pub watch: Option<String>,
    #[command(flatten)]
    pub confirm: Confirm,
}

/// Arguments for changing an operator.
#[derive(Args, Debug)]
pub struct OperatorArgs {
    /// `cluster/namespace/name`.
    pub operator: String,
    #[command(flatten)]
    pub confirm: Confirm,
}

/// Options for confirming a change.
#[derive(Args, Debug)]
pub struct Confirm {
    /// The reason for the audit log.
    #[arg(long, default_value = "")]
    pub reason: String,
    /// Confirm only the plan with this fingerprint.
    #[arg(long)]
    pub plan: Option<String>,
    /// Show what would be done, without doing it.
    #[arg(long)]
    pub dry_run: bool,
}
