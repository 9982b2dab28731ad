//! Arguments of `menagerie znodes`.

mod change;
mod clear;
mod data_dir;
mod deletions;
mod export;
mod folder;
mod import;
mod restore;
pub(crate) mod run;
mod schedule;
mod source;
mod submit;
mod table;
mod upload;

use std::path::PathBuf;

use clap::{Args, Subcommand};
pub(crate) use run::run;
use submit::SubmitArgs;

/// Read and change znodes.
#[derive(Subcommand, Debug)]
pub enum ZnodeCommand {
    /// Show a znode's stat and data. Into a pipe or a file, write exactly its bytes, unless
    /// --output is given.
    Get {
        /// `cluster/namespace/name`.
        ensemble: String,
        /// The znode's path.
        path: String,
    },
    /// List a znode's children.
    Ls {
        /// `cluster/namespace/name`.
        ensemble: String,
        /// The znode's path.
        #[arg(default_value = "/")]
        path: String,
    },
    /// Search names and data below a znode.
    Find {
        /// `cluster/namespace/name`.
        ensemble: String,
        /// The text to find, case-insensitive.
        text: String,
        /// Where to search.
        #[arg(long, default_value = "/")]
        below: String,
    },
    /// Create a znode.
    Create {
        #[command(flatten)]
        target: TargetArgs,
        #[command(flatten)]
        data: DataArgs,
        /// `persistent`, `sequential` or `container`.
        #[arg(long, default_value = "persistent")]
        mode: String,
        /// Have ZooKeeper delete it after this time without changes or children. Needs
        /// extendedTypesEnabled=true.
        #[arg(long, value_name = "SECONDS")]
        ttl: Option<u32>,
    },
    /// Replace a znode's ACL.
    Acl {
        #[command(flatten)]
        target: TargetArgs,
        /// Entries like `sasl:kafka:cdrwa`.
        #[arg(required = true)]
        entries: Vec<String>,
        /// The ACL version that you read. Without it, the current one is replaced.
        #[arg(long)]
        version: Option<i64>,
        /// Apply to the whole subtree, which must have this many znodes, including its root.
        /// Otherwise nothing changes, and the error gives the actual count.
        #[arg(long)]
        all: Option<u64>,
        /// Set the ACL without asking, even if it may leave Menagerie without READ or ADMIN.
        #[arg(long)]
        allow_lockout: bool,
        /// Replace the ACL without asking, even if that can't be undone.
        #[arg(long)]
        without_undo: bool,
    },
    /// Replace a znode's data with --text, --file or --null.
    Set {
        #[command(flatten)]
        target: TargetArgs,
        #[command(flatten)]
        data: DataArgs,
        /// The version that you read. Without it, the current one is replaced.
        #[arg(long)]
        version: Option<i64>,
        /// Replace data without asking, even if that can't be undone.
        #[arg(long)]
        without_undo: bool,
    },
    /// Set the quota of a subtree. Without limits, remove the quota.
    Quota {
        #[command(flatten)]
        target: TargetArgs,
        /// Log a warning above this many znodes.
        #[arg(long)]
        znodes: Option<u64>,
        /// Log a warning above this many bytes, e.g. 10M.
        #[arg(long)]
        bytes: Option<String>,
        /// Reject writes above this many znodes. Needs ZooKeeper 3.7 or later with
        /// enforceQuota=true.
        #[arg(long)]
        hard_znodes: Option<u64>,
        /// Reject writes above this many bytes.
        #[arg(long)]
        hard_bytes: Option<String>,
    },
    /// Copy a znode with everything below it.
    Copy {
        #[command(flatten)]
        target: TargetArgs,
        /// The new path.
        to: String,
    },
    /// Move a znode with everything below it.
    Move {
        #[command(flatten)]
        target: TargetArgs,
        /// The new path.
        to: String,
    },
    /// Delete a znode.
    Delete {
        #[command(flatten)]
        target: TargetArgs,
        /// Delete the whole subtree, which must have this many znodes, including its root.
        /// Otherwise nothing is deleted, and the error gives the actual count.
        #[arg(long)]
        all: Option<u64>,
        /// Delete nothing if a znode was created below it after this zxid, which --dry-run shows.
        #[arg(long, value_name = "ZXID")]
        newest: Option<String>,
        /// Show what would be deleted, and whether that could be undone.
        #[arg(long)]
        dry_run: bool,
        /// Delete without asking, even if that can't be undone.
        #[arg(long)]
        without_undo: bool,
    },
    /// Delete the children of a znode, however many there are. Give its name with --confirm.
    ///
    /// Ephemeral znodes and their ancestors stay, and so do children that are created meanwhile. A
    /// child must meet all filters that are given.
    Clear(clear::ClearArgs),
    /// List the changes made with Menagerie.
    Changes {
        /// `cluster/namespace/name`.
        ensemble: String,
        /// Only list changes at or below this path.
        #[arg(default_value = "/")]
        path: String,
    },
    /// Undo a change.
    Undo {
        /// `cluster/namespace/name`.
        ensemble: String,
        /// The change's number, as shown by `changes`.
        number: i64,
        #[command(flatten)]
        submit: SubmitArgs,
    },
    /// Export a znode and everything below it as JSON lines, or into a folder.
    Export {
        /// `cluster/namespace/name`.
        ensemble: String,
        /// The znode's path.
        path: String,
        /// Write a folder for each znode, with its data in the file `%data`.
        #[arg(long, value_name = "FOLDER")]
        to: Option<PathBuf>,
    },
    /// List an ensemble's portable backups.
    Backups {
        /// `cluster/namespace/name`.
        ensemble: String,
    },
    /// Show or change how often an ensemble is backed up, and how many backups are kept.
    Schedule(schedule::ScheduleArgs),
    /// Import znodes from JSON lines, a folder or ZooKeeper's own files. Existing znodes are left
    /// unchanged unless --replace is given.
    Import {
        /// `cluster/namespace/name`.
        ensemble: String,
        /// A JSON lines file, a backup, a folder, ZooKeeper's data folder or a snapshot, or - for
        /// standard input.
        from: PathBuf,
        /// Confirm what an import of ZooKeeper's own files would lose. --dry-run shows that.
        #[arg(long)]
        accept_losses: bool,
        /// Read ZooKeeper's data folder only up to this time, or up to and including this zxid.
        #[arg(long, value_name = "TIME|ZXID")]
        until: Option<String>,
        #[command(flatten)]
        options: ImportArgs,
    },
    /// List the largest and the latest deletions in the logs of ZooKeeper's data folder. Needs no
    /// server.
    Deletions {
        /// A `version-2` folder, or a folder above those of `dataDir` and `dataLogDir`.
        folder: PathBuf,
        /// Only those at and below this znode.
        #[arg(default_value = "/")]
        path: String,
    },
    /// Copy a znode and everything below it to another ensemble. Existing znodes are left unchanged
    /// unless --replace is given.
    Transfer {
        /// The source ensemble: `cluster/namespace/name`.
        ensemble: String,
        /// The znode's path.
        path: String,
        /// The target ensemble: `cluster/namespace/name`.
        to: String,
        #[command(flatten)]
        options: ImportArgs,
    },
    /// Restore a portable backup into an empty ensemble, and compare the result with the backup.
    Restore {
        /// The ensemble that was backed up: `cluster/namespace/name`.
        ensemble: String,
        /// The empty ensemble: `cluster/namespace/name`.
        into: String,
        /// The backup's time, as shown by `backups`. Without it, the newest.
        #[arg(long)]
        at: Option<String>,
        /// An entry like `sasl:kafka:cdrwa`, which replaces those whose digests are hidden. Can be
        /// repeated.
        #[arg(long, value_name = "ENTRY")]
        substitute_acl: Vec<String>,
        /// The reason, recorded in the audit log.
        #[arg(long, default_value = "")]
        reason: String,
        /// Start at this RFC 3339 time, such as 2027-01-09T22:00:00+01:00.
        #[arg(long, value_name = "TIME")]
        start_at: Option<String>,
        /// Skip freezes for this reason. The owners are notified, and approval still applies.
        #[arg(long, value_name = "REASON")]
        emergency: Option<String>,
        /// If the restore needs approval or starts later, wait for that too.
        #[arg(long)]
        wait: bool,
    },
    /// Show the largest subtrees below a znode.
    Usage {
        /// `cluster/namespace/name`.
        ensemble: String,
        /// The znode's path.
        #[arg(default_value = "/")]
        path: String,
    },
}

/// Import options.
#[derive(Args, Debug)]
pub struct ImportArgs {
    /// Import to this path instead of the exported one.
    #[arg(long)]
    pub under: Option<String>,
    /// Replace the data of existing znodes.
    #[arg(long)]
    pub replace: bool,
    /// Replace data without asking, even if that can't be undone.
    #[arg(long)]
    pub without_undo: bool,
    /// An entry like `sasl:kafka:cdrwa`, which replaces those whose digests are hidden. Can be
    /// repeated.
    #[arg(long, value_name = "ENTRY")]
    pub substitute_acl: Vec<String>,
    /// Show what would be done, without doing it.
    #[arg(long)]
    pub dry_run: bool,
    /// The reason, recorded in the audit log.
    #[arg(long, default_value = "")]
    pub reason: String,
    #[command(flatten)]
    pub submit: SubmitArgs,
}

/// The znode to change, and the reason.
#[derive(Args, Debug)]
pub struct TargetArgs {
    /// `cluster/namespace/name`.
    pub ensemble: String,
    /// The znode's path.
    pub path: String,
    /// The reason, recorded in the audit log.
    #[arg(long, default_value = "")]
    pub reason: String,
    /// The znode's name. Required if a client or an operator relies on the znode, or if a copy or
    /// move would lose a sequence counter.
    #[arg(long, default_value = "")]
    pub confirm: String,
    /// The czxid that you read, e.g. 0x100000002. A znode that was recreated since is left
    /// unchanged.
    #[arg(long)]
    pub czxid: Option<String>,
    #[command(flatten)]
    pub submit: SubmitArgs,
}

/// The znode's data.
#[derive(Args, Debug)]
#[group(multiple = false)]
pub struct DataArgs {
    /// The data as text.
    #[arg(long)]
    pub text: Option<String>,
    /// A file with the data, or - for the standard input.
    #[arg(long)]
    pub file: Option<PathBuf>,
    /// Null data, which some clients treat differently from empty data.
    #[arg(long)]
    pub null: bool,
}
