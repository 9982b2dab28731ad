//! The `move` subcommand: moves an ensemble's znodes into another, step by step.

use std::time::Duration;

use clap::{Args, Subcommand};
use menagerie_model::{
    moves::{MoveControl, MoveStage},
    plan::GuardOutcome,
};
use menagerie_wire::{Move, MovePlan, NewMove, TimedCopy};
use serde_json::json;

use crate::{
    Failure, Output,
    client::{ApiClient, Reply},
    progress,
    requests::{Schedule, submit},
    run::{ensemble_path, fetch_all, show},
    table::connected_clients,
    words::key,
};

const POLL_INTERVAL: Duration = Duration::from_secs(1);

/// Move an ensemble's znodes into one of Menagerie's own.
#[derive(Subcommand, Debug)]
pub enum Moves {
    /// Compare a target with the source, and tell how a move would copy.
    Check(Ends),
    /// Begin a move, and wait for its rehearsal. Clients can keep running.
    Begin {
        #[command(flatten)]
        ends: Ends,
        /// The reason for the audit log.
        #[arg(long, default_value = "")]
        reason: String,
        #[command(flatten)]
        schedule: Schedule,
    },
    /// Show the newest move, and who is connected to the source.
    Show(Source),
    /// Rehearse again.
    Rehearse(Source),
    /// Copy and compare both trees. Stop the source's writers first.
    Copy(Source),
    /// End the move, once the clients use the target.
    Finish(Source),
    /// End the move at any stage. The target keeps what was copied.
    Cancel(Source),
}

#[derive(Args, Debug)]
pub struct Source {
    /// The source, as `cluster/namespace/name`.
    ensemble: String,
}

#[derive(Args, Debug)]
pub struct Ends {
    /// The source, as `cluster/namespace/name`.
    ensemble: String,
    /// An empty ensemble that Menagerie created or adopted.
    #[arg(long)]
    into: String,
    /// Copy as a client, which resets times and most versions, and makes containers and TTL znodes
    /// persistent. A move that can't be exact needs it.
    #[arg(long)]
    with_counters: bool,
}

impl Ends {
    fn to_body(&self, reason: &str) -> NewMove {
        NewMove {
            into: self.into.clone(),
            with_counters: self.with_counters,
            reason: reason.to_owned(),
        }
    }
}

impl Moves {
    pub(super) async fn run(&self, client: &ApiClient, output: Output) -> Result<(), Failure> {
        let (source, control) = match self {
            Self::Check(ends) => return check(client, output, ends).await,
            Self::Begin { ends, reason, schedule } => {
                let path = ensemble_path(&ends.ensemble, &["moves"])?;
                submit::<Move>(client, output, &path, &[], &ends.to_body(reason), schedule, false)
                    .await?;
                return wait(client, output, &ends.ensemble).await;
            }
            Self::Show(source) => {
                return show(output, &fetch(client, &source.ensemble).await?, describe);
            }
            Self::Rehearse(source) => (source, MoveControl::Rehearse),
            Self::Copy(source) => (source, MoveControl::Copy),
            Self::Finish(source) => (source, MoveControl::Finish),
            Self::Cancel(source) => (source, MoveControl::Cancel),
        };
        let changed: Reply<Move> = client
            .post(
                &ensemble_path(&source.ensemble, &["moves", control.into_str()])?,
                &[],
                &json!({}),
            )
            .await?;
        if is_working(&changed.body) {
            wait(client, output, &source.ensemble).await
        } else {
            show(output, &changed, describe)
        }
    }
}

async fn check(client: &ApiClient, output: Output, ends: &Ends) -> Result<(), Failure> {
    let plan: Reply<MovePlan> = client
        .post(&ensemble_path(&ends.ensemble, &["moves", "check"])?, &[], &ends.to_body(""))
        .await?;
    show(output, &plan, |plan| describe_plan(plan).join("\n"))?;
    if plan.body.checks.iter().any(|check| check.outcome == GuardOutcome::Blocks) {
        return Err(Failure::Blocked("blocked by a check: the move would be rejected".into()));
    }
    Ok(())
}

/// Follows a rehearsal or a copy, and fails if that does.
async fn wait(client: &ApiClient, output: Output, source: &str) -> Result<(), Failure> {
    let mut current = fetch(client, source).await?;
    while is_working(&current.body) {
        progress::set(format!(
            "{}: this pass has read {} znodes",
            current.body.stage.into_str(),
            current.body.progress
        ));
        tokio::time::sleep(POLL_INTERVAL).await;
        current = client.with_retries(async || fetch(client, source).await).await?;
    }
    show(output, &current, describe)?;
    match current.body.failure {
        Some(failure) => Err(Failure::Failed(failure.message)),
        None if current.body.stage == MoveStage::Cancelled => {
            Err(Failure::Failed("the move was cancelled".into()))
        }
        None => Ok(()),
    }
}

async fn fetch(client: &ApiClient, source: &str) -> Result<Reply<Move>, Failure> {
    let moves = fetch_all(client, &ensemble_path(source, &["moves"])?, &[]).await?;
    moves.into_iter().next().ok_or_else(|| {
        Failure::Failed(format!("{source} has no move; begin one with `menagerie move begin`"))
    })
}

fn is_working(current: &Move) -> bool {
    matches!(current.stage, MoveStage::Rehearsing | MoveStage::Copying)
}

pub(crate) fn describe_plan(plan: &MovePlan) -> Vec<String> {
    let checks =
        plan.checks.iter().map(|check| format!("{}: {}", key(check.outcome), check.message));
    [plan.explanation.clone()].into_iter().chain(checks).collect()
}

fn describe(current: &Move) -> String {
    let timed = |copy: &TimedCopy| {
        format!(
            "{} znodes in {:.1} s, at {}",
            copy.znodes,
            copy.duration_ms as f64 / 1000.0,
            copy.ended_at
        )
    };
    let mut lines = vec![format!(
        "{} to {}: {}, method {}",
        current.source,
        current.into,
        current.stage.into_str(),
        key(current.method)
    )];
    lines.extend(
        current.rehearsal.iter().map(|rehearsal| format!("rehearsed stop: {}", timed(rehearsal))),
    );
    lines
        .extend(current.copy.iter().map(|copy| format!("copied and found equal: {}", timed(copy))));
    lines
        .extend(current.failure.iter().map(|failure| format!("last failure: {}", failure.message)));
    lines.extend(
        current
            .connect_string
            .iter()
            .map(|connect_string| format!("new connect string: {connect_string}")),
    );
    if current.connect_string.is_some() && !current.clients_to_restart.is_empty() {
        lines.push(format!("restart with it: {}", current.clients_to_restart.join(", ")));
    }
    lines.extend(
        current
            .connected
            .iter()
            .map(|connected| format!("on the source now: {}", connected_clients(connected))),
    );
    lines.join("\n")
}
