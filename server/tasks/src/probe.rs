//! Polls every member: `srvr` often and `mntr` rarely, with jitter, and immediately after a pod change or on request.
//!
//! A member never gets two requests at once. This module passes responses to the fleet state, which derives the verdicts.

mod delay;
mod kept;
pub mod meter;
pub mod open;
mod pace;
#[cfg(test)]
mod recorded;
mod turns;
mod visit;

use std::{sync::Arc, time::Duration};

use delay::Delays;
use kept::Room;
use menagerie_core::{clock::Clock, config::ProbeConfig};
use menagerie_state::{Present, metrics::Metrics};
use open::{Certificates, Open};
use tokio::{
    sync::Semaphore,
    task::JoinSet,
    time::{Instant, MissedTickBehavior, interval},
};
use tokio_util::sync::CancellationToken;
use tracing::warn;
use turns::Turns;
use visit::{Report, Visit};

/// How often the schedule is checked. Changes and poll requests wake the loop in between.
const TICK: Duration = Duration::from_millis(200);

/// The polling loop and its dependencies.
pub struct Prober {
    /// The fleet state, which lists the members and receives their responses.
    pub present: Arc<Present>,
    /// Opens a connection to a member.
    pub open: Open,
    /// Provides the certificates for members that accept only TLS.
    pub certificates: Certificates,
    /// The poll intervals and the concurrency limit.
    pub config: ProbeConfig,
    /// The source of timestamps.
    pub clock: Clock,
    /// The metrics that count the requests.
    pub metrics: Arc<Metrics>,
}

/// The state shared by all polls.
struct Shared {
    prober: Prober,
    permits: Semaphore,
    room: Room,
}

impl Prober {
    /// Polls members until cancelled.
    pub async fn run(self, stop: CancellationToken) {
        let shared = Arc::new(Shared { permits: Semaphore::new(self.config.concurrency), room: Room::of_process(), prober: self });
        let prober = &shared.prober;
        let mut turns = Turns::new(&prober.config);
        let mut delays = Delays::new(Duration::from_millis(prober.config.srvr_interval_ms));
        let mut visits = JoinSet::new();
        let mut changes = prober.present.board.watch();
        let mut tick = interval(TICK);
        tick.set_missed_tick_behavior(MissedTickBehavior::Delay);
        loop {
            tokio::select! {
                () = stop.cancelled() => return,
                Some(report) = visits.join_next() => {
                    if let Ok((report, delay)) = report {
                        if delays.is_news(delay, Instant::now()) {
                            warn!("Polls are {} s late. Give Menagerie more CPU, or raise probe.concurrency if many members don't answer.", delay.as_secs());
                        }
                        let pace = prober.pace(&report);
                        turns.finish(report, pace, Instant::now());
                    }
                    continue;
                }
                _ = tick.tick() => {}
                _ = changes.changed() => {}
                () = prober.present.hurry.asked() => {}
            }
            let now = Instant::now();
            turns.follow(&prober.present.all_observed(), &prober.present.hurry.take(), now);
            prober.present.hurry.take_attended().iter().for_each(|name| turns.attend(name, now));
            for visit in turns.due(now) {
                visits.spawn(pay(shared.clone(), visit));
            }
        }
    }

    /// Returns the time until the member's next poll. Members are polled four times as often while a problem is recent.
    fn pace(&self, report: &Report) -> Duration {
        let usual = Duration::from_millis(self.config.srvr_interval_ms);
        let row = (!report.was_routine).then(|| self.present.board.find(&report.visit.name)).flatten();
        let troubled = row.is_some_and(|row| pace::troubled(&row.status, &report.visit.place.pod, self.clock.now()));
        if troubled { usual / 4 } else { usual }
    }
}

/// Runs a poll once a permit is free. Returns its report and how late it started.
async fn pay(shared: Arc<Shared>, visit: Visit) -> (Report, Duration) {
    // The semaphore is never closed. Without a permit, the poll would merely exceed the limit by one.
    let _permit = shared.permits.acquire().await;
    let delay = visit.due_at.elapsed();
    // Allocate the future only once the poll starts: it is large, and hundreds of polls may be waiting for a permit.
    (Box::pin(visit.pay(&shared.prober, &shared.room)).await, delay)
}
