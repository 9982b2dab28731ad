//! The `tenants` subcommand: shares an ensemble, and creates and changes tenants.

mod run;
mod table;

use clap::{Args, Subcommand};

pub(crate) use self::{
    run::{
        ensure_allowed, ensure_done, fetch_sharing, fetch_tenant, full_name, needs_logins,
        new_tenant, refill,
    },
    table::describe_change,
};
use crate::{Confirm, requests::Schedule};

/// Share an ensemble, and create and change tenants. Other commands take a tenant as
/// `cluster/namespace/tenant_NAME`.
#[derive(Subcommand, Debug)]
pub enum Tenants {
    /// List the tenants.
    List,
    /// List the ensembles on which you can create one.
    Offers,
    /// Show one tenant.
    Get(Name),
    /// Create a tenant: its chroot, its quota and its Secret.
    Create {
        #[command(flatten)]
        name: Name,
        /// The shared ensemble, as `cluster/namespace/name`.
        #[arg(long)]
        on: String,
        #[command(flatten)]
        limits: Limits,
        /// The chroot, for administrators of the shared ensemble. If it exists, its znodes become
        /// the tenant's.
        #[arg(long)]
        path: Option<String>,
        #[command(flatten)]
        options: Options,
    },
    /// Change a tenant's quota.
    Resize {
        #[command(flatten)]
        name: Name,
        #[command(flatten)]
        limits: Limits,
        #[command(flatten)]
        options: Options,
    },
    /// Save a tenant's znodes as a backup, and delete them, its quota and its Secret.
    Delete {
        #[command(flatten)]
        name: Name,
        /// Leave the znodes and the quota, as an administrator of the shared ensemble.
        #[arg(long)]
        keep_znodes: bool,
        #[command(flatten)]
        options: Options,
    },
    /// Close the znodes of a tenant that others may read or write. `znodes undo` opens them again.
    Close {
        #[command(flatten)]
        name: Name,
        #[command(flatten)]
        options: Options,
    },
    /// Give a tenant a second password, which its Secret gets. Restarts the shared ensemble's
    /// members.
    Rotate(Restart),
    /// End a tenant's older password. Restarts the shared ensemble's members.
    Retire(Restart),
    /// Show an ensemble's terms, spare logins, tenants and isolation.
    Sharing {
        /// `cluster/namespace/name`.
        ensemble: String,
    },
    /// Let teams create tenants on an ensemble, or change the terms. Restarts its members if they
    /// have no spare login.
    Share(Share),
    /// Add spare logins, remove those of deleted tenants, and isolate the tenants if they aren't
    /// yet. Restarts the members.
    Refill {
        /// `cluster/namespace/name`.
        ensemble: String,
        #[command(flatten)]
        confirm: Confirm,
    },
}

#[derive(Args, Debug)]
pub struct Name {
    /// `cluster/namespace/name`, with or without `tenant_` before the name.
    tenant: String,
}

#[derive(Args, Debug)]
pub struct Limits {
    /// The limit on znodes.
    #[arg(long)]
    znodes: Option<u64>,
    /// The limit on data, such as 64Mi.
    #[arg(long)]
    bytes: Option<String>,
}

#[derive(Args, Debug)]
pub struct Options {
    /// The reason for the audit log.
    #[arg(long, default_value = "")]
    reason: String,
    /// Show the plan, without changing anything.
    #[arg(long)]
    dry_run: bool,
    #[command(flatten)]
    schedule: Schedule,
    /// Wait for an approval and the start time.
    #[arg(long)]
    wait: bool,
}

#[derive(Args, Debug)]
pub struct Restart {
    #[command(flatten)]
    name: Name,
    #[command(flatten)]
    confirm: Confirm,
}

/// Terms that are left out stay as they are.
#[derive(Args, Debug)]
pub struct Share {
    /// `cluster/namespace/name`.
    ensemble: String,
    /// The namespaces, separated by commas. `*` stands for all, and an empty value for none.
    #[arg(long, value_delimiter = ',')]
    teams: Option<Vec<String>>,
    /// The limit on znodes that a tenant gets unless it asks for another.
    #[arg(long)]
    default_znodes: Option<u64>,
    /// The same for its data, such as 16Mi.
    #[arg(long)]
    default_bytes: Option<String>,
    /// The most znodes that a tenant can ask for.
    #[arg(long)]
    max_znodes: Option<u64>,
    /// The most data that a tenant can ask for.
    #[arg(long)]
    max_bytes: Option<String>,
    /// The number of unused logins that a refill provides.
    #[arg(long)]
    spare_logins: Option<u16>,
    #[command(flatten)]
    confirm: Confirm,
}
