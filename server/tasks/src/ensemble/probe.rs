//! Polls every member: `srvr` often and `mntr` rarely, with jitter, and immediately after a pod
//! change or on request.
//!
//! A member never gets two requests at once. This module passes responses to the fleet state, which
//! derives the verdicts.
//!
//! # Invariants
//!
//! - A response with a change is evaluated at once. Otherwise a calm ensemble is evaluated only
//!   when its leader responds.

mod keep_alive;
pub mod meter;
pub mod open;
mod poll;
#[cfg(test)]
mod recorded;
mod schedule;

use std::{collections::VecDeque, sync::Arc, time::Duration};

use menagerie_core::{clock::Clock, config::ProbeConfig};
use menagerie_model::{EnsembleStatus, Health, Timestamp};
use menagerie_state::{FleetState, metrics::Metrics};
use tokio::{
    task::JoinSet,
    time::{Instant, MissedTickBehavior, interval, sleep_until},
};
use tokio_util::sync::CancellationToken;
use tracing::warn;

use keep_alive::ConnectionBudget;
use open::{Certificates, Connector};
use poll::{Poll, Report};
use schedule::PollSchedule;

/// How often the schedule is checked. Changes and poll requests wake the loop in between.
const TICK: Duration = Duration::from_millis(200);
/// The minimum time from one check to the next that a change causes. Each check visits every
/// member, and changes come in bursts.
const MIN_CHECK_INTERVAL: Duration = Duration::from_millis(20);
/// How long a problem counts as recent. After that, polling returns to the usual interval.
const RECENT_MS: i64 = 120_000;
/// The minimum time between warnings about late polls.
const WARNING_INTERVAL: Duration = Duration::from_secs(300);

/// The polling loop and its dependencies.
pub struct Prober {
    /// The fleet state, which lists the members and receives their responses.
    pub state: Arc<FleetState>,
    /// Opens a connection to a member.
    pub connector: Connector,
    /// Provides the certificates for members that accept only TLS.
    pub certificates: Certificates,
    /// The poll intervals and the concurrency limit.
    pub config: ProbeConfig,
    pub clock: Clock,
    /// The metrics that count the requests.
    pub metrics: Arc<Metrics>,
}

/// The state shared by all polls.
struct Shared {
    prober: Prober,
    budget: ConnectionBudget,
}

impl Prober {
    /// Polls members until cancelled.
    pub async fn run(self, stop: CancellationToken) {
        let shared = Arc::new(Shared { budget: ConnectionBudget::from_file_limit(), prober: self });
        let prober = &shared.prober;
        let mut schedule = PollSchedule::new(&prober.config);
        let mut delays = DelayMonitor::new(Duration::from_millis(prober.config.srvr_interval_ms));
        let mut polls = JoinSet::new();
        // At startup all members are due at once, and a task for each would take megabytes.
        let mut waiting = VecDeque::new();
        let mut changes = prober.state.statuses.watch();
        let mut tick = interval(TICK);
        tick.set_missed_tick_behavior(MissedTickBehavior::Delay);
        let mut checked_at = Instant::now();
        loop {
            let free = prober.config.concurrency.saturating_sub(polls.len());
            for poll in waiting.drain(..free.min(waiting.len())) {
                polls.spawn(run_poll(shared.clone(), poll));
            }
            let next_change = async {
                sleep_until(checked_at + MIN_CHECK_INTERVAL).await;
                changes.changed().await
            };
            tokio::select! {
                () = stop.cancelled() => return,
                Some(report) = polls.join_next() => {
                    if let Ok((report, delay)) = report {
                        if delays.should_warn(delay, Instant::now()) {
                            warn!("Polls are {} s late. Give Menagerie more CPU, or raise \
                                probe.concurrency if many members don't answer.", delay.as_secs());
                        }
                        let next_interval = prober.next_interval(&report);
                        schedule.finish(report, next_interval, Instant::now());
                    }
                    continue;
                }
                _ = tick.tick() => {}
                _ = next_change => {}
                () = prober.state.poll_requests.wait() => {}
            }
            let now = Instant::now();
            checked_at = now;
            schedule.update(&prober.state.all_observed(), &prober.state.poll_requests.take(), now);
            prober
                .state
                .poll_requests
                .take_viewed()
                .iter()
                .for_each(|name| schedule.mark_viewed(name, now));
            if waiting.is_empty() {
                waiting.shrink_to_fit();
            }
            waiting.extend(schedule.due(now));
        }
    }

    /// Returns the time until the member's next poll. Members are polled four times as often while
    /// a problem is recent.
    fn next_interval(&self, report: &Report) -> Duration {
        let usual = Duration::from_millis(self.config.srvr_interval_ms);
        let row =
            (!report.was_routine).then(|| self.state.statuses.find(&report.poll.name)).flatten();
        let is_urgent = row.is_some_and(|row| {
            has_recent_problem(&row.status, &report.poll.target.pod, self.clock.now())
        });
        if is_urgent { usual / 4 } else { usual }
    }
}

/// Runs a poll. Returns its report and how late it started.
async fn run_poll(shared: Arc<Shared>, poll: Poll) -> (Report, Duration) {
    let delay = poll.due_at.elapsed();
    // The future is large, and spawning would copy it several times.
    (Box::pin(poll.run(&shared.prober, &shared.budget)).await, delay)
}

/// Returns whether the ensemble has recently lost its leader, or the member has recently stopped
/// serving.
fn has_recent_problem(status: &EnsembleStatus, pod: &str, now: Timestamp) -> bool {
    let is_recent = |since: Timestamp| since.plus_ms(RECENT_MS) > now;
    let leaderless =
        status.leader.is_none() && status.health != Health::Stopped && is_recent(status.since);
    let member = status.members.iter().find(|member| member.pod == pod);
    leaderless
        || member
            .is_some_and(|member| !member.state.is_serving() && member.since.is_some_and(is_recent))
}

/// Decides when a late poll is worth a warning. Such delays don't count against members, so they
/// must show in the log.
struct DelayMonitor {
    threshold: Duration,
    warned_at: Option<Instant>,
}

impl DelayMonitor {
    /// Creates a monitor for the given poll interval.
    fn new(interval: Duration) -> Self {
        Self { threshold: (interval * 4).max(Duration::from_secs(5)), warned_at: None }
    }

    /// Returns whether to warn about this delay, and records the time if so.
    fn should_warn(&mut self, delay: Duration, now: Instant) -> bool {
        let should_warn =
            delay > self.threshold && self.warned_at.is_none_or(|at| at + WARNING_INTERVAL <= now);
        if should_warn {
            self.warned_at = Some(now);
        }
        should_warn
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_delay_warns_once_per_five_minutes() {
        let mut delays = DelayMonitor::new(Duration::from_secs(2));
        let start = Instant::now();
        let seconds = Duration::from_secs;
        let warnings = [(0, 8), (1, 9), (2, 20), (300, 9), (301, 9)]
            .map(|(at, delay)| delays.should_warn(seconds(delay), start + seconds(at)));
        assert_eq!(warnings, [false, true, false, false, true]);
    }
}
