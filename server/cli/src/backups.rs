//! `menagerie backups`: exact backups.

mod decrypt;
mod rehearsals;
mod stored;
mod table;
mod unpack;
mod upload;

use std::time::Duration;

use clap::Subcommand;
use menagerie_wire::{BackupMode, ExactBackup, JobState};
use serde_json::json;

use self::table::{backups, comparison, describe_mode, history, ranges};
pub(crate) use self::unpack::parse_until;
use crate::{
    Failure, Output,
    client::{ApiClient, Reply},
    progress,
    run::{ensemble_path, fetch_all, print, print_lines, show, show_list},
    zone,
};

const POLL_INTERVAL: Duration = Duration::from_secs(1);

/// Turn on backups, and list, make, read and unpack exact ones.
#[derive(Subcommand, Debug)]
pub enum Backups {
    /// Show which backups an ensemble gets and why, or turn them on.
    Mode {
        /// `cluster/namespace/name`.
        ensemble: String,
        /// scheduled, continuous to ship logs too, or inherited for only what the configuration
        /// file and policies turn on.
        mode: Option<String>,
        /// The reason, recorded in the audit log.
        #[arg(long, default_value = "")]
        reason: String,
    },
    /// List an ensemble's exact backups.
    List {
        /// `cluster/namespace/name`.
        ensemble: String,
    },
    /// List the periods in which every second can be restored.
    Ranges {
        /// `cluster/namespace/name`.
        ensemble: String,
    },
    /// Make an exact backup, and wait until it is verified.
    Create {
        /// `cluster/namespace/name`.
        ensemble: String,
    },
    /// Show a znode as it was, and the writes of any client before then.
    History {
        /// `cluster/namespace/name`.
        ensemble: String,
        /// The znode's path.
        path: String,
        /// A backup's time, or one that the logs cover. Without it, the latest.
        #[arg(long, value_name = "TIME")]
        at: Option<String>,
        /// List only one kind of change.
        #[arg(long, value_parser = ["delete", "create", "data", "acl"])]
        kind: Option<String>,
    },
    /// Compare a subtree as it was with the live one.
    Compare {
        /// `cluster/namespace/name`.
        ensemble: String,
        /// The znode's path.
        path: String,
        /// A backup's time, or one that the logs cover. Without it, the latest.
        #[arg(long, value_name = "TIME")]
        at: Option<String>,
    },
    /// Print a subtree as it was, as JSON lines for `znodes import`.
    Export {
        /// `cluster/namespace/name`.
        ensemble: String,
        /// The znode's path.
        path: String,
        /// A backup's time, or one that the logs cover. Without it, the latest.
        #[arg(long, value_name = "TIME")]
        at: Option<String>,
    },
    /// Restore into a temporary ensemble, compare, and remove it. Fails unless the restore is
    /// proven.
    Rehearse(rehearsals::RehearseArgs),
    /// List the last rehearsals.
    Rehearsals {
        /// `cluster/namespace/name`.
        ensemble: String,
    },
    /// Show or change how often a restore is rehearsed.
    RehearsalSchedule(rehearsals::ScheduleArgs),
    /// Verify and add the exact backups that the store has and the database lacks. Fails if a file
    /// is skipped.
    Scan {
        /// `*`, `cluster`, `cluster/namespace` or `cluster/namespace/name`.
        #[arg(default_value = "*")]
        scope: String,
    },
    /// List the names under which deleted ensembles have left backups.
    Earlier,
    /// Let an ensemble use the exact backups of a deleted ensemble of its name.
    Assign {
        /// `cluster/namespace/name`.
        ensemble: String,
        /// If several deleted ensembles have left backups: the time of any backup of the one that
        /// is meant.
        #[arg(long, value_name = "TIME")]
        backup: Option<String>,
    },
    /// Delete the backups and shipped logs of the deleted ensembles of a name.
    DeleteEarlier(stored::DeleteArgs),
    /// Make an exact backup of a server's `version-2` folder, to restore it into this ensemble.
    Upload(upload::UploadArgs),
    /// Delete an uploaded backup.
    DeleteUpload {
        /// `cluster/namespace/name`.
        ensemble: String,
        /// The backup's time.
        at: String,
    },
    /// Turn a backup's file into ZooKeeper's own files. Needs no server and no database.
    Unpack(unpack::UnpackArgs),
    /// Decrypt a file of the store, such as a portable backup to import. Needs no server and no
    /// database.
    Decrypt(decrypt::DecryptArgs),
}

impl Backups {
    pub(crate) async fn run(&self, client: &ApiClient, output: Output) -> Result<(), Failure> {
        match self {
            Self::Mode { ensemble, mode, reason } => {
                let path = ensemble_path(ensemble, &["backup-mode"])?;
                let reply = match mode {
                    Some(mode) => {
                        client
                            .put(
                                &path,
                                &[("reason", reason)],
                                &BackupMode { mode: mode.clone(), status: None },
                            )
                            .await?
                    }
                    None => client.get(&path, &[]).await?,
                };
                show(output, &reply, describe_mode)
            }
            Self::List { ensemble } => show_list(
                output,
                fetch_all(client, &ensemble_path(ensemble, &["exact-backups"])?, &[]).await?,
                backups,
            ),
            Self::Ranges { ensemble } => show_list(
                output,
                fetch_all(client, &ensemble_path(ensemble, &["restore-ranges"])?, &[]).await?,
                ranges,
            ),
            Self::Create { ensemble } => {
                let started = client
                    .post(&ensemble_path(ensemble, &["exact-backups"])?, &[], &json!({}))
                    .await?;
                await_backup(client, output, ensemble, started).await
            }
            Self::History { ensemble, path, at, kind } => {
                let mut query = past_query(path, at.as_deref()).to_vec();
                query.extend(kind.as_deref().map(|kind| ("kind", kind)));
                show(
                    output,
                    &client
                        .get(&ensemble_path(ensemble, &["exact-backup", "znode"])?, &query)
                        .await?,
                    |znode| history(ensemble, znode),
                )
            }
            Self::Compare { ensemble, path, at } => {
                let query = past_query(path, at.as_deref());
                show(
                    output,
                    &client
                        .get(&ensemble_path(ensemble, &["exact-backup", "compare"])?, &query)
                        .await?,
                    comparison,
                )
            }
            Self::Export { ensemble, path, at } => {
                let query = past_query(path, at.as_deref());
                print_lines(
                    client
                        .get_lines(&ensemble_path(ensemble, &["exact-backup", "export"])?, &query)
                        .await?,
                )
                .await
            }
            Self::Rehearse(args) => rehearsals::rehearse(client, output, args).await,
            Self::Rehearsals { ensemble } => show_list(
                output,
                fetch_all(client, &ensemble_path(ensemble, &["rehearsals"])?, &[]).await?,
                rehearsals::list,
            ),
            Self::RehearsalSchedule(args) => rehearsals::schedule(client, output, args).await,
            Self::Scan { scope } => stored::scan(client, output, scope).await,
            Self::Earlier => show_list(
                output,
                fetch_all(client, &["backup-store", "earlier-backups"], &[]).await?,
                stored::earlier,
            ),
            Self::Assign { ensemble, backup } => {
                let query = [("backup", backup.as_deref().unwrap_or_default())];
                client
                    .post_without_reply(
                        &ensemble_path(ensemble, &["earlier-backups", "assign"])?,
                        &query,
                        &json!({}),
                    )
                    .await?;
                print(&format!("Assigned the earlier exact backups to {ensemble}"))
            }
            Self::DeleteEarlier(args) => stored::delete_earlier(client, args).await,
            Self::Upload(args) => {
                await_backup(client, output, &args.ensemble, upload::send(client, args).await?)
                    .await
            }
            Self::DeleteUpload { ensemble, at } => {
                client
                    .delete(&ensemble_path(ensemble, &["exact-backups", "upload"])?, &[("at", at)])
                    .await?;
                print(&format!("Deleted the upload of {at}"))
            }
            Self::Unpack(args) => unpack::run(args),
            Self::Decrypt(args) => decrypt::run(args),
        }
    }
}

fn past_query<'a>(path: &'a str, at: Option<&'a str>) -> [(&'static str, &'a str); 2] {
    let at = at.unwrap_or_default();
    zone::note_if_assumed(at);
    [("path", path), ("at", at)]
}

async fn await_backup(
    client: &ApiClient,
    output: Output,
    ensemble: &str,
    mut backup: Reply<ExactBackup>,
) -> Result<(), Failure> {
    let endpoint = ensemble_path(ensemble, &["exact-backups"])?;
    while backup.body.state == JobState::Running {
        progress::set(format!("Backing up: {} bytes so far", backup.body.bytes));
        tokio::time::sleep(POLL_INTERVAL).await;
        let all: Vec<Reply<ExactBackup>> =
            client.with_retries(async || fetch_all(client, &endpoint, &[]).await).await?;
        let current = all.into_iter().find(|listed| listed.body.at == backup.body.at);
        backup = current.ok_or_else(|| Failure::Failed("the backup is no longer listed".into()))?;
    }
    show(output, &backup, |backup| backups(std::slice::from_ref(backup)))?;
    match backup.body.error {
        Some(error) => Err(Failure::Failed(format!("the backup failed: {error}"))),
        None => Ok(()),
    }
}
