//! Shows and changes an ensemble's backup schedule.

use clap::Args;
use menagerie_wire::{BackupSchedule, ConfigSource};

use crate::{
    Failure, Output,
    client::{ApiClient, Reply},
    run::{ensemble_path, show},
};

/// A change of a backup schedule. Omitted values stay as they are.
#[derive(Args, Debug)]
pub struct ScheduleArgs {
    /// `cluster/namespace/name`.
    ensemble: String,
    /// Back up at this interval.
    #[arg(long, value_name = "HOURS")]
    every_hours: Option<u32>,
    /// Keep this many backups.
    #[arg(long, value_name = "COUNT")]
    keep: Option<u32>,
    /// Return to the schedule of the server's configuration file.
    #[arg(long, conflicts_with_all = ["every_hours", "keep", "dry_run"])]
    reset: bool,
    /// Take the schedule of an earlier ensemble of this name, if there is one, as after recreating
    /// a StatefulSet.
    #[arg(long, conflicts_with_all = ["every_hours", "keep", "reset"])]
    use_earlier: bool,
    /// Accept that the new schedule removes up to this many stored backups.
    #[arg(long, value_name = "COUNT", default_value_t = 0)]
    delete_backups: u32,
    /// Show the result and the backups that would be removed, without changing anything.
    #[arg(long)]
    dry_run: bool,
    /// The reason, recorded in the audit log.
    #[arg(long, default_value = "")]
    reason: String,
}

pub(super) async fn run(
    client: &ApiClient,
    output: Output,
    args: &ScheduleArgs,
) -> Result<(), Failure> {
    let endpoint = ensemble_path(&args.ensemble, &["backup-schedule"])?;
    let delete_backups = args.delete_backups.to_string();
    let dry_run = args.dry_run.to_string();
    let query = [
        ("deleteBackups", delete_backups.as_str()),
        ("dryRun", dry_run.as_str()),
        ("reason", args.reason.as_str()),
    ];
    if args.reset {
        client.delete(&endpoint, &query).await?;
    }
    let current: Reply<BackupSchedule> = client.get(&endpoint, &[]).await?;
    let status = if args.use_earlier { current.body.status.as_ref() } else { None };
    let every_hours = status.map_or(args.every_hours, |status| status.earlier_every_hours);
    let keep = status.map_or(args.keep, |status| status.earlier_keep);
    if every_hours.is_none() && keep.is_none() {
        return show(output, &current, describe);
    }
    let every_hours = every_hours.unwrap_or(current.body.every_hours);
    let schedule =
        BackupSchedule { every_hours, keep: keep.unwrap_or(current.body.keep), status: None };
    let note = if args.dry_run { "\ndry run: nothing was changed" } else { "" };
    show(output, &client.put(&endpoint, &query, &schedule).await?, |schedule| {
        describe(schedule) + note
    })
}

fn describe(schedule: &BackupSchedule) -> String {
    let mut lines = vec![format!("every {} h, keeping {}", schedule.every_hours, schedule.keep)];
    if let Some(status) = &schedule.status {
        lines.push(match status.earlier_every_hours.zip(status.earlier_keep) {
            Some((hours, keep)) => format!(
                "combines the default with the schedule of an earlier ensemble of this name: every \
                 {hours} h, keeping {keep}\nchoose one with --use-earlier or --reset"
            ),
            None if status.source == ConfigSource::File => "from the configuration file".to_owned(),
            _ => format!(
                "set for this ensemble; the default is every {} h, keeping {}",
                status.default_every_hours, status.default_keep
            ),
        });
        lines.extend(status.deletes.iter().map(|at| format!("removes the backup of {at}")));
    }
    lines.join("\n")
}
