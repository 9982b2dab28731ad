//! Starts, lists and schedules the rehearsals of restores.

use std::time::Duration;

use clap::Args;
use menagerie_model::rehearsal::RehearsalStage;
use menagerie_wire::{
    Rehearsal, RehearsalSchedule, RehearsalState, Rehearse, SetRehearsalSchedule,
};

use crate::{
    Failure, Output,
    client::{ApiClient, Reply},
    progress,
    run::{ensemble_path, fetch_all, show},
    table::{or_dash, table},
    words::key,
};

const POLL_INTERVAL: Duration = Duration::from_secs(2);

/// Arguments of `backups rehearse`.
#[derive(Args, Debug)]
pub struct RehearseArgs {
    /// `cluster/namespace/name`.
    ensemble: String,
    /// The namespace of the temporary ensemble. Without it, the ensemble's own.
    #[arg(long, default_value = "")]
    namespace: String,
}

/// Arguments of `backups rehearsal-schedule`.
#[derive(Args, Debug)]
pub struct ScheduleArgs {
    /// `cluster/namespace/name`.
    ensemble: String,
    /// Rehearse at this interval, for as long as this token is valid.
    #[arg(long, value_name = "DAYS")]
    every_days: Option<u32>,
    /// The namespace of the temporary ensembles. Without it, the ensemble's own.
    #[arg(long, requires = "every_days")]
    namespace: Option<String>,
    /// Remove the schedule.
    #[arg(long, conflicts_with = "every_days")]
    off: bool,
}

pub async fn rehearse(
    client: &ApiClient,
    output: Output,
    args: &RehearseArgs,
) -> Result<(), Failure> {
    let endpoint = ensemble_path(&args.ensemble, &["rehearsals"])?;
    let mut rehearsal: Reply<Rehearsal> =
        client.post(&endpoint, &[], &Rehearse { namespace: args.namespace.clone() }).await?;
    while is_waited_for(&rehearsal.body) {
        progress::set(format!(
            "Rehearsing in {}: {}",
            rehearsal.body.into,
            note(&rehearsal.body).unwrap_or(rehearsal.body.stage.into_str())
        ));
        tokio::time::sleep(POLL_INTERVAL).await;
        let all: Vec<Reply<Rehearsal>> =
            client.with_retries(async || fetch_all(client, &endpoint, &[]).await).await?;
        let current = all.into_iter().find(|listed| listed.body.into == rehearsal.body.into);
        rehearsal =
            current.ok_or_else(|| Failure::Failed("the rehearsal is no longer listed".into()))?;
    }
    show(output, &rehearsal, |rehearsal| list(std::slice::from_ref(rehearsal)))?;
    let body = rehearsal.body;
    if body.stage != RehearsalStage::Ended || body.has_leftovers {
        progress::note(&format!("warning: {} or its volume hasn't been removed yet", body.into));
    }
    if body.state == RehearsalState::Proven {
        Ok(())
    } else {
        Err(Failure::Failed("the restore wasn't proven".into()))
    }
}

/// A removal that waits may do so for days, so the command doesn't wait for that.
fn is_waited_for(rehearsal: &Rehearsal) -> bool {
    let is_removing = rehearsal.stage != RehearsalStage::Ended
        && rehearsal.delay.is_none()
        && !rehearsal.has_leftovers;
    rehearsal.state == RehearsalState::Running || is_removing
}

pub async fn schedule(
    client: &ApiClient,
    output: Output,
    args: &ScheduleArgs,
) -> Result<(), Failure> {
    let endpoint = ensemble_path(&args.ensemble, &["rehearsal-schedule"])?;
    if args.off {
        client.delete(&endpoint, &[]).await?;
    }
    let namespace = args.namespace.clone().unwrap_or_default();
    let schedule = match args.every_days {
        Some(every_days) => {
            client.put(&endpoint, &[], &SetRehearsalSchedule { every_days, namespace }).await?
        }
        None => client.get(&endpoint, &[]).await?,
    };
    show(output, &schedule, |schedule: &RehearsalSchedule| match schedule {
        RehearsalSchedule {
            every_days: Some(days),
            namespace: Some(namespace),
            set_by: Some(account),
            due_at: Some(due_at),
        } => {
            format!(
                "every {days} d in namespace {namespace}, with the permissions of {account}\nthe \
                 next is due at {due_at}"
            )
        }
        _ => "not scheduled".into(),
    })
}

pub fn list(items: &[Rehearsal]) -> String {
    let mut table = table(&["BEGAN", "STATE", "STAGE", "RESTORED", "SECONDS", "OPERATION", "NOTE"]);
    for item in items {
        table.add_row([
            item.began_at.to_string(),
            key(item.state),
            key(item.stage),
            or_dash(item.point.as_ref()),
            or_dash(item.duration_ms.map(|ms| ms / 1000)),
            or_dash(item.operation.as_ref()),
            or_dash(note(item)),
        ]);
    }
    table.trim_fmt()
}

fn note(rehearsal: &Rehearsal) -> Option<&str> {
    rehearsal.failure.as_ref().or(rehearsal.delay.as_ref()).map(|cause| cause.message.as_str())
}
