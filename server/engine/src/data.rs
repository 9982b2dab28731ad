//! Runs the steps of data operations. The services do their work; this saves their progress, stops
//! them on request, and runs them again after an outage.

use std::time::Duration;

use menagerie_model::{
    actions::data::DataStep,
    error::AppError,
    operations::{ControlRequest, FailureReason, Stall, StepCount, StepRecord},
};
use tokio::{
    sync::{Notify, watch},
    time::Instant,
};
use tracing::warn;

use crate::{
    halt::Halt,
    run::Run,
    work::{Count, StepError, Work},
};

const RETRY_DELAY: Duration = Duration::from_secs(1);
/// A shorter time says too little about the pace.
const MIN_MEASURED: Duration = Duration::from_secs(2);

pub(super) async fn run_step(run: &mut Run<'_>, step: &DataStep) -> Result<(), Halt> {
    let (work, services) = (to_work(run), run.services);
    let mut pace = Pace::default();
    let interruption = async {
        let halt = follow(run, &work, &mut pace).await;
        if !step.stops_anywhere() && !matches!(halt, Halt::LeaseLost) {
            work.is_stopping.send_replace(true);
            work.stopped.notified().await;
        }
        halt
    };
    let result = tokio::select! {
        result = services.run_data_step(&work, step) => Ok(result),
        halt = interruption => Err(halt),
    };
    update_count(run, &work, &mut pace);
    let record = &mut run.progress.steps[run.step_index];
    if let Some(count) = &mut record.count {
        count.remaining_s = None;
    }
    match result? {
        Ok(()) => {
            record.stall = None;
            Ok(())
        }
        Err(error) => Err(to_halt(run, error)),
    }
}

/// Lets the subject of an aborted operation take back what must not stay. The operation stays open
/// until that is done.
pub(super) async fn clean_up(run: &mut Run<'_>, halt: Halt) -> Halt {
    if !matches!(halt, Halt::Aborted) || run.plan.intent.data().is_none() {
        return halt;
    }
    let work = to_work(run);
    let result = tokio::select! {
        result = run.services.clean_up_data_operation(&work) => result,
        () = run.stop.cancelled() => return Halt::ShuttingDown,
    };
    match result.map_err(|error| to_halt(run, error)) {
        Ok(()) => Halt::Aborted,
        // A pause would end at once, because the abort is still requested.
        Err(Halt::Blocked(failure)) => Halt::Failed(failure),
        Err(halt) => halt,
    }
}

fn to_work(run: &Run<'_>) -> Work {
    Work {
        lease: run.leaseholder(),
        ensemble: run.name.clone(),
        plan: run.plan.clone(),
        reason: run.reason.clone(),
        count: watch::Sender::default(),
        is_stopping: watch::Sender::default(),
        stopped: Notify::new(),
    }
}

/// Saves the step's progress until the operation is to stop.
async fn follow(run: &mut Run<'_>, work: &Work, pace: &mut Pace) -> Halt {
    loop {
        if let Err(halt) = run.tick().await {
            return halt;
        }
        update_count(run, work, pace);
        match run.save().await {
            Ok(Some(ControlRequest::Pause)) => return Halt::Paused,
            Ok(Some(ControlRequest::Abort)) => return Halt::Aborted,
            Ok(Some(ControlRequest::Continue) | None) => {}
            Err(halt) => return halt,
        }
    }
}

fn update_count(run: &mut Run<'_>, work: &Work, pace: &mut Pace) {
    let Some(count) = *work.count.borrow() else { return };
    let record = &mut run.progress.steps[run.step_index];
    if record.stall.as_ref().is_some_and(|stall| stall.reached < count.done) {
        record.stall = None;
    }
    let remaining_s = pace.remaining_s(count, Instant::now());
    record.count = Some(StepCount { done: count.done, total: count.total, remaining_s });
}

fn to_halt(run: &mut Run<'_>, error: StepError) -> Halt {
    let now = run.clock.now();
    let StepRecord { stall, count, .. } = &mut run.progress.steps[run.step_index];
    let (since, reached) = match stall.take() {
        Some(stall) => (stall.since, stall.reached),
        None => (now, count.map_or(0, |count| count.done)),
    };
    let to_stall = |cause: AppError| Stall { since, cause: cause.into(), reached };
    match error {
        StepError::Wait { delay, cause } => {
            *stall = cause.map(|cause| to_stall(*cause));
            Halt::Deferred(delay)
        }
        StepError::Unavailable(error)
            if since.seconds_until(now) < run.config.step_timeout_s.into() =>
        {
            if since == now {
                warn!(operation.id = %run.id, error = error.chain(), "will try the step again");
            }
            *stall = Some(to_stall(error.kind));
            Halt::Deferred(RETRY_DELAY)
        }
        StepError::Unavailable(error) => Halt::Blocked(error.kind.into()),
        StepError::Failed(mut error) => {
            warn!(operation.id = %run.id, error = error.chain(), "could not complete the step");
            if let AppError::Internal { request_id } = &mut error.kind {
                request_id.clone_from(&run.id.0);
            }
            Halt::Failed(FailureReason::from(error.kind))
        }
    }
}

/// Estimates the time left from the pace since this engine took the step.
#[derive(Default)]
struct Pace {
    first: Option<(Instant, u64)>,
}

impl Pace {
    fn remaining_s(&mut self, count: Count, now: Instant) -> Option<u32> {
        let (began_at, done_before) = *self.first.get_or_insert((now, count.done));
        let elapsed = now - began_at;
        if elapsed < MIN_MEASURED || count.done <= done_before {
            return None;
        }
        let per_second = (count.done - done_before) as f64 / elapsed.as_secs_f64();
        Some((count.total?.checked_sub(count.done)? as f64 / per_second).ceil() as u32)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn time_left_counts_only_progress_of_this_engine() {
        let (mut pace, start) = (Pace::default(), Instant::now());
        let mut at = |seconds, done, total| {
            pace.remaining_s(Count { done, total }, start + Duration::from_secs(seconds))
        };
        assert_eq!(at(0, 5_000, Some(9_000)), None);
        assert_eq!(at(10, 5_000, Some(9_000)), None);
        assert_eq!(at(10, 6_000, Some(9_000)), Some(30));
        assert_eq!(at(10, 6_000, None), None);
        assert_eq!(at(10, 9_500, Some(9_000)), None);
    }
}
