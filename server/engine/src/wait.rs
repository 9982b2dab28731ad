//! Waits for a step's conditions: takes a snapshot, evaluates it, saves the evidence and repeats.
//!
//! Every wait has a deadline and ends immediately on shutdown. The only change made while waiting
//! is to force-delete a terminating pod on a lost node.

use std::time::Duration;

use menagerie_kubernetes::WriteError;
use menagerie_model::{
    Timestamp,
    actions::{
        security::SecurityStep,
        settings::{SettingKey, SettingValues, SettingsObject},
    },
    ensemble::operator_problem::OperatorProblem,
    operations::{Check, Condition, FailureReason},
    plan::Step,
};
use tokio::time::{Instant, sleep};

use super::{conditions::check, eviction, halt::Halt, run::Run, snapshot::Snapshot};

/// The delay between snapshots.
const POLL_INTERVAL: Duration = Duration::from_millis(500);
/// The delay before retrying a write that got no response.
const RETRY_DELAY: Duration = Duration::from_secs(2);
/// How long OpenSaola may reject a spec. It reports a request that failed once in the same way, and
/// retries that.
const REJECTION_TIMEOUT_S: i64 = 40;

/// Returns the problem of an object that has waited unusually long for its operator, and when the
/// wait began.
pub(super) fn idle_owner(snapshot: &Snapshot) -> Option<(OperatorProblem, Timestamp)> {
    let overdue = snapshot.observed.operator_problems.iter().find(|(problem, since)| {
        since.seconds_until(snapshot.at) >= problem.grace_period_s()
            && problem.stalled_object().is_some()
    });
    overdue.cloned()
}

pub(super) fn idle_owner_check(
    problem: &OperatorProblem,
    since: Timestamp,
    now: Timestamp,
) -> Check {
    let object = problem.stalled_object().map(String::as_str).unwrap_or_default();
    check(
        Condition::OwnerActs,
        false,
        format!("{object}, nothing since {} UTC", since.format_time()),
        now,
    )
}

/// Returns whether the step can only end once the owner has applied its spec.
const fn needs_applied_spec(step: &Step) -> bool {
    matches!(
        step,
        Step::GrowByOwner { .. }
            | Step::ShrinkByOwner { .. }
            | Step::WriteSettings { .. }
            | Step::AwaitPods { .. }
            | Step::AwaitRollout { .. }
            | Step::Security(SecurityStep::WritePassword { .. })
    )
}

impl Run<'_> {
    /// Waits until all checks from `evaluate` have been met for `steady_s` seconds. A non-zero
    /// period is raised to the time that ZooKeeper needs to notice a partition.
    pub async fn wait_until(
        &mut self,
        steady_s: u16,
        mut evaluate: impl FnMut(&Snapshot) -> Vec<Check>,
    ) -> Result<(), Halt> {
        // Only once: a read that gets no response takes longer than many rounds.
        let steady_s = self.steady_period_s(steady_s).await;
        let mut met_since: Option<Instant> = None;
        loop {
            let snapshot = self.snapshot().await?;
            let mut checks = snapshot.as_ref().map(&mut evaluate).unwrap_or_default();
            let now = self.clock.now();
            let all_met = snapshot.is_some() && checks.iter().all(|check| check.met);
            met_since = if all_met { met_since.or_else(|| Some(Instant::now())) } else { None };
            let steady_for = met_since.map_or(0, |since| since.elapsed().as_secs());
            let is_steady = all_met && steady_for >= u64::from(steady_s);
            if steady_s > 0 {
                checks.push(check(
                    Condition::Steady,
                    is_steady,
                    format!("{steady_for} of {steady_s} s"),
                    now,
                ));
            }
            let unmet = checks.iter().find(|check| !check.met).map(|check| check.condition);
            let idle = if is_steady { None } else { snapshot.as_ref().and_then(idle_owner) };
            if let Some((problem, since)) = &idle {
                checks.push(idle_owner_check(problem, *since, now));
            }
            self.save_checks(checks).await?;
            if is_steady {
                return Ok(());
            }
            if let Some(snapshot) = &snapshot {
                self.check_image_pull(snapshot)?;
                self.check_adopted_pod(snapshot)?;
                self.check_scheduling(snapshot)?;
                self.check_trial(snapshot)?;
                self.check_quorum_margin(snapshot)?;
                eviction::force_delete_on_lost_node(self, snapshot).await?;
            }
            self.check_deadline_with_owner(unmet.unwrap_or(Condition::Steady), idle)?;
            self.tick().await?;
        }
    }

    /// Fails the step if its deadline has passed, naming the idle owner as the cause if there is
    /// one.
    pub fn check_deadline_with_owner(
        &self,
        condition: Condition,
        idle: Option<(OperatorProblem, Timestamp)>,
    ) -> Result<(), Halt> {
        match idle {
            Some((problem, _)) if Instant::now() >= self.deadline => {
                Err(Halt::Failed(FailureReason::OwnerIdle { problem }))
            }
            _ => self.check_deadline(condition),
        }
    }

    /// Returns when this result was first saved, or the check's own time if the result is new.
    pub fn unchanged_since(&self, check: &Check) -> Timestamp {
        for saved in &self.progress.steps[self.step_index].checks {
            if saved.condition == check.condition
                && saved.met == check.met
                && saved.evidence == check.evidence
            {
                return saved.at;
            }
        }
        check.at
    }

    /// Takes a snapshot, or returns `None` if the ensemble isn't known (yet). Requests an immediate
    /// poll, so that the next snapshot is fresh.
    ///
    /// Halts on shutdown, on an abort request, on data loss, if the owner rejects the change, or if
    /// the ensemble is gone.
    pub async fn snapshot(&mut self) -> Result<Option<Snapshot>, Halt> {
        if self.stop.is_cancelled() {
            return Err(Halt::ShuttingDown);
        }
        self.check_abort().await?;
        self.state.poll_requests.request(&self.name);
        let snapshot = Snapshot::take(self.state, &self.name, self.clock);
        if let Some(snapshot) = &snapshot
            && !self.plan.uid.is_empty()
            && snapshot.status.uid != self.plan.uid
        {
            return Err(Halt::Failed(FailureReason::EnsembleGone));
        }
        self.check_exists(snapshot.is_some())?;
        if let Some(snapshot) = &snapshot {
            self.check_data_loss(snapshot)?;
            self.check_rejection(snapshot)?;
        }
        Ok(snapshot)
    }

    /// Fails with OpenSaola's own message if it keeps rejecting the spec that the step waits for.
    fn check_rejection(&mut self, snapshot: &Snapshot) -> Result<(), Halt> {
        let is_waiting = self
            .progress
            .steps
            .get(self.step_index)
            .is_some_and(|record| needs_applied_spec(&record.step));
        let mut problems = snapshot.observed.operator_problems.iter().map(|(problem, _)| problem);
        let Some(problem) = problems
            .find(|problem| is_waiting && matches!(problem, OperatorProblem::Refused { .. }))
        else {
            self.rejected_since = None;
            return Ok(());
        };
        let since = *self.rejected_since.get_or_insert(snapshot.at);
        if since.seconds_until(snapshot.at) < REJECTION_TIMEOUT_S {
            return Ok(());
        }
        Err(Halt::Failed(FailureReason::OwnerIdle { problem: problem.clone() }))
    }

    /// Waits until the ensemble is known, and takes a snapshot.
    pub async fn await_snapshot(&mut self) -> Result<Snapshot, Halt> {
        loop {
            if let Some(snapshot) = self.snapshot().await? {
                return Ok(snapshot);
            }
            self.check_deadline(Condition::GuardsPass)?;
            self.tick().await?;
        }
    }

    /// Saves the current step's latest checks. An unchanged check keeps the time at which it was
    /// first seen.
    pub async fn save_checks(&mut self, mut checks: Vec<Check>) -> Result<(), Halt> {
        for check in &mut checks {
            check.at = self.unchanged_since(check);
        }
        let saved = &mut self.progress.steps[self.step_index].checks;
        if *saved != checks {
            *saved = checks;
            self.save().await?;
        }
        Ok(())
    }

    /// Waits before retrying a write that got no response and may not have been applied. Any other
    /// error, or a passed deadline, fails the step.
    pub async fn wait_to_retry(&mut self, error: WriteError) -> Result<(), Halt> {
        if !error.is_unreachable() || Instant::now() >= self.deadline {
            return Err(error.into());
        }
        tracing::warn!(ensemble.name = %self.name, error = %error, "will retry the request");
        self.sleep(RETRY_DELAY).await
    }

    /// Like [`Self::wait_to_retry`], but also after a conflict, which is probably just a status
    /// update.
    pub async fn wait_to_rewrite_template(&mut self, error: WriteError) -> Result<(), Halt> {
        if !matches!(error, WriteError::Conflict { .. }) {
            return self.wait_to_retry(error).await;
        }
        self.check_deadline(Condition::TemplateWritten)?;
        self.tick().await
    }

    /// Retries a request until the API server responds or the step's deadline passes. The request
    /// must be idempotent.
    pub async fn with_retry<T, F>(&mut self, request: impl Fn() -> F) -> Result<T, Halt>
    where
        F: Future<Output = Result<T, WriteError>>,
    {
        loop {
            match request().await {
                Ok(response) => return Ok(response),
                Err(error) => self.wait_to_retry(error).await?,
            }
        }
    }

    /// Sleeps until the next snapshot is due.
    pub async fn tick(&self) -> Result<(), Halt> {
        self.sleep(POLL_INTERVAL).await
    }

    pub async fn sleep(&self, duration: Duration) -> Result<(), Halt> {
        tokio::select! {
            () = self.stop.cancelled() => Err(Halt::ShuttingDown),
            () = sleep(duration) => Ok(()),
        }
    }

    /// Returns `requested_s`, raised to the time that ZooKeeper needs to notice a partition if the
    /// ensemble's settings are readable. Zero stays zero.
    ///
    /// A partitioned member reports itself as a follower, and the leader counts it, for up to
    /// `syncLimit` ticks.
    pub async fn steady_period_s(&mut self, requested_s: u16) -> u16 {
        if requested_s == 0 {
            return 0;
        }
        if self.sync_timeout_s.is_none() {
            self.sync_timeout_s = self.read_sync_limit().await;
        }
        requested_s.max(self.sync_timeout_s.unwrap_or(0))
    }

    /// Reads the sync limit in seconds. Returns zero if the settings don't exist or may not be
    /// read, and `None` if a later call may succeed.
    async fn read_sync_limit(&self) -> Option<u16> {
        let cluster = self.cluster().ok()?;
        let status = self.state.statuses.find(&self.name)?.status;
        let set = self.state.observed(&self.name)?.stateful_set.clone()?;
        let object = SettingsObject::for_ensemble(&status, &set)?;
        let values = match cluster.rendered_settings(&self.name.namespace, &object).await {
            Ok(values) => values,
            Err(WriteError::Unreachable { .. }) => return None,
            Err(error) => {
                tracing::warn!(
                    error = %error,
                    "could not read the sync limit, so the configured steady period applies"
                );
                None
            }
        };
        Some(
            values
                .and_then(|values| sync_limit_s(&values, |key| object.source.default(key)))
                .unwrap_or(0),
        )
    }
}

/// Converts `syncLimit` ticks to seconds, rounding up.
fn sync_limit_s(
    values: &SettingValues,
    default: impl Fn(SettingKey) -> Option<&'static str>,
) -> Option<u16> {
    let number = |key| {
        values.get(&key).map(String::as_str).or_else(|| default(key))?.trim().parse::<u64>().ok()
    };
    let ms = number(SettingKey::TickTime)?.checked_mul(number(SettingKey::SyncLimit)?)?;
    u16::try_from(ms.div_ceil(1_000)).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sync_limit_converts_ticks_to_seconds() {
        let values = |pairs: &[(SettingKey, &str)]| {
            pairs.iter().map(|(key, value)| (*key, (*value).to_owned())).collect::<SettingValues>()
        };
        let both = values(&[(SettingKey::TickTime, "2000"), (SettingKey::SyncLimit, "10")]);
        assert_eq!(sync_limit_s(&both, |_| None), Some(20));
        assert_eq!(
            sync_limit_s(&values(&[(SettingKey::SyncLimit, "5")]), |_| Some("2500")),
            Some(13)
        );
        assert_eq!(
            sync_limit_s(&values(&[]), |_| None),
            None,
            "unknown without values or defaults"
        );
    }
}
