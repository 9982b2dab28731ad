//! Waits for a step's conditions: takes a snapshot, evaluates it, saves the evidence and repeats.
//!
//! Every wait has a deadline and ends immediately on shutdown. The only change made while waiting is to force-delete a terminating pod on a
//! lost node.

use std::time::Duration;

use menagerie_kubernetes::WriteError;
use menagerie_model::{
    Timestamp,
    ensemble::owner_trouble::OwnerTrouble,
    operation::{Check, Condition, Trouble},
};
use tokio::time::{Instant, sleep};

use super::{away, conditions::check, halt::Halt, look::Look, run::Run};

/// The delay between snapshots.
const PAUSE: Duration = Duration::from_millis(500);
/// The delay before retrying a write that got no response.
const RETRY: Duration = Duration::from_secs(2);

/// Returns the problem of an object that has waited unusually long for its operator, and when the wait began.
pub(super) fn idle_owner(look: &Look) -> Option<(OwnerTrouble, Timestamp)> {
    let lasting = |(trouble, since): &&(OwnerTrouble, Timestamp)| since.seconds_until(look.at) >= trouble.patience_s();
    look.observed.troubles.iter().filter(lasting).find(|(trouble, _)| trouble.waits_in_vain().is_some()).cloned()
}

pub(super) fn owner_acts(trouble: &OwnerTrouble, since: Timestamp, now: Timestamp) -> Check {
    let object = trouble.waits_in_vain().map(String::as_str).unwrap_or_default();
    check(Condition::OwnerActs, false, format!("{object}, nothing since {} UTC", since.clock()), now)
}

impl Run<'_> {
    /// Waits until all checks from `evaluate` have been met for `steady_s` seconds. A non-zero period is raised to the time that ZooKeeper
    /// needs to notice a partition.
    pub async fn until(&mut self, steady_s: u16, mut judge: impl FnMut(&Look) -> Vec<Check>) -> Result<(), Halt> {
        let steady_s = self.steady(steady_s).await;
        let mut met_since: Option<Instant> = None;
        loop {
            let look = self.look().await?;
            let mut checks = look.as_ref().map(&mut judge).unwrap_or_default();
            let now = self.services.clock.now();
            let all_met = look.is_some() && checks.iter().all(|check| check.met);
            met_since = if all_met { met_since.or_else(|| Some(Instant::now())) } else { None };
            let steady_for = met_since.map_or(0, |since| since.elapsed().as_secs());
            let steady = all_met && steady_for >= u64::from(steady_s);
            if steady_s > 0 {
                checks.push(check(Condition::Steady, steady, format!("{steady_for} of {steady_s} s"), now));
            }
            let unmet = checks.iter().find(|check| !check.met).map(|check| check.condition);
            let idle = look.as_ref().and_then(idle_owner).filter(|_| !steady);
            checks.extend(idle.as_ref().map(|(trouble, since)| owner_acts(trouble, *since, now)));
            self.keep(checks).await?;
            if steady {
                return Ok(());
            }
            if let Some(look) = &look {
                self.notice_image(look)?;
                self.notice_place(look)?;
                self.watch_the_margin(look)?;
                away::end_on_lost_node(self, look).await?;
            }
            self.in_time_or_idle(unmet.unwrap_or(Condition::Steady), idle)?;
            self.pause().await?;
        }
    }

    /// Fails the step if its deadline has passed, naming the idle owner as the cause if there is one.
    pub fn in_time_or_idle(&self, condition: Condition, idle: Option<(OwnerTrouble, Timestamp)>) -> Result<(), Halt> {
        match idle {
            Some((trouble, _)) if Instant::now() >= self.deadline => Err(Halt::Failed(Trouble::OwnerIdle { trouble })),
            _ => self.in_time(condition),
        }
    }

    /// Returns when this result was first saved, or the check's own time if the result is new.
    pub fn said_since(&self, check: &Check) -> Timestamp {
        let same = |k: &&Check| (k.condition, k.met, &k.evidence) == (check.condition, check.met, &check.evidence);
        self.progress.steps[self.at].checks.iter().find(same).map_or(check.at, |kept| kept.at)
    }

    /// Takes a snapshot, or returns `None` if the ensemble isn't known (yet). Requests an immediate poll, so that the next snapshot is
    /// fresh.
    ///
    /// Halts on shutdown, on an abort request, on data loss, or if the ensemble is gone.
    pub async fn look(&mut self) -> Result<Option<Look>, Halt> {
        if self.stop.is_cancelled() {
            return Err(Halt::Stopping);
        }
        self.check_abort().await?;
        self.services.present.hurry.ask(&self.name);
        let look = Look::take(self.services, &self.name);
        let is_another = |look: &Look| !self.plan.uid.is_empty() && look.status.uid != self.plan.uid;
        if look.as_ref().is_some_and(is_another) {
            return Err(Halt::Failed(Trouble::EnsembleGone));
        }
        self.notice_absence(look.is_some())?;
        look.as_ref().map_or(Ok(()), |look| self.notice_loss(look))?;
        Ok(look)
    }

    /// Saves the current step's latest checks. An unchanged check keeps the time at which it was first seen.
    pub async fn keep(&mut self, mut checks: Vec<Check>) -> Result<(), Halt> {
        for check in &mut checks {
            check.at = self.said_since(check);
        }
        let known = &mut self.progress.steps[self.at].checks;
        if *known != checks {
            *known = checks;
            self.save().await?;
        }
        Ok(())
    }

    /// Waits before retrying a write that got no response and may not have been applied. Any other error, or a passed deadline, fails the
    /// step.
    pub async fn later(&mut self, error: WriteError) -> Result<(), Halt> {
        if !error.is_silent() || Instant::now() >= self.deadline {
            return Err(error.into());
        }
        tracing::warn!(ensemble.name = %self.name, error = %error, "will retry the request");
        self.sleep(RETRY).await
    }

    /// Retries a request until the API server responds or the step's deadline passes. The request must be idempotent.
    pub async fn answered<T, F>(&mut self, ask: impl Fn() -> F) -> Result<T, Halt>
    where
        F: Future<Output = Result<T, WriteError>>,
    {
        loop {
            match ask().await {
                Ok(answer) => return Ok(answer),
                Err(error) => self.later(error).await?,
            }
        }
    }

    /// Sleeps until the next snapshot is due.
    pub async fn pause(&self) -> Result<(), Halt> {
        self.sleep(PAUSE).await
    }

    pub async fn sleep(&self, span: Duration) -> Result<(), Halt> {
        tokio::select! {
            () = self.stop.cancelled() => Err(Halt::Stopping),
            () = sleep(span) => Ok(()),
        }
    }
}
