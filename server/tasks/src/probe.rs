//! Asks every member how it is: `srvr` often, `mntr` seldom, jittered, never two questions to one member at once, and at once when its pod
//! changed or somebody asks for it. It judges nothing: answers go to `live`, which folds them.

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

/// How often the turns are looked through; changes and wishes wake the loop in between.
const TICK: Duration = Duration::from_millis(200);

/// The loop with everything that it needs.
pub struct Prober {
    /// Where answers go, and whose members there are.
    pub present: Arc<Present>,
    /// The way to a member.
    pub open: Open,
    /// For members that speak only TLS.
    pub certificates: Certificates,
    /// How often, and how many at once.
    pub config: ProbeConfig,
    /// Time.
    pub clock: Clock,
    /// Where questions are counted.
    pub metrics: Arc<Metrics>,
}

/// What all visits have in common.
struct Shared {
    prober: Prober,
    permits: Semaphore,
    room: Room,
}

impl Prober {
    /// Asks until told to stop.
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

    /// Members are asked four times as often while something is wrong, for as long as that is news.
    fn pace(&self, report: &Report) -> Duration {
        let usual = Duration::from_millis(self.config.srvr_interval_ms);
        let row = (!report.was_routine).then(|| self.present.board.find(&report.visit.name)).flatten();
        let troubled = row.is_some_and(|row| pace::troubled(&row.status, &report.visit.place.pod, self.clock.now()));
        if troubled { usual / 4 } else { usual }
    }
}

/// With how late it began.
async fn pay(shared: Arc<Shared>, visit: Visit) -> (Report, Duration) {
    // The semaphore is never closed; without a permit the visit would merely be one too many.
    let _permit = shared.permits.acquire().await;
    let delay = visit.due_at.elapsed();
    // On the heap only once it begins: hundreds wait for a permit, and a visit under way is large.
    (Box::pin(visit.pay(&shared.prober, &shared.room)).await, delay)
}
