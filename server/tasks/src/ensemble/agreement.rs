//! Decides when the members of each ensemble are compared, and keeps the differences in Postgres.
//!
//! Members diverge when they load or sync their data. So a small ensemble is compared once after
//! each change of its serving members or its leader, and any ensemble as soon as its counters hint
//! at a difference, and for as long as there is one.

use std::{
    collections::{HashMap, HashSet},
    sync::Arc,
    time::Duration,
};

use futures::{FutureExt, StreamExt, stream::FuturesUnordered};
use menagerie_core::error::Error;
use menagerie_model::{EnsembleName, EnsembleStatus, Member, MyId, Timestamp, Uid};
use menagerie_service::Services;
use tokio::time::{Instant, MissedTickBehavior, interval, sleep};
use tokio_util::{sync::CancellationToken, task::AbortOnDropHandle};
use tracing::{debug, warn};

const TICK: Duration = Duration::from_secs(1);
/// How often the differences of other replicas are read.
const FOLLOW_INTERVAL: Duration = Duration::from_secs(10);
/// Only one of them may be a routine comparison, so that a suspected difference doesn't wait for
/// the fleet.
const MAX_RUNNING: usize = 2;
/// The least pause between comparisons of members that differ. It is also at least ten times as
/// long as the last one took.
const MIN_PAUSE: Duration = Duration::from_secs(30);
const PAUSE_FACTOR: u32 = 10;
/// How long all members must have kept their roles before a routine comparison.
const SETTLE_MS: i64 = 15_000;
/// Larger trees are only compared on a hint.
const MAX_ROUTINE_ZNODES: u64 = 100_000;
const MAX_ROUTINE_BYTES: u64 = 64 << 20;

/// The values whose change calls for another comparison.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Situation {
    uid: Uid,
    /// Each serving member, since when it has had its role, and whether it has ever counted a
    /// digest mismatch.
    members: Vec<(MyId, Option<Timestamp>, bool)>,
    leader_epoch: Option<u32>,
}

impl Situation {
    fn of(status: &EnsembleStatus) -> Self {
        let leader = status.leader.and_then(|index| status.members.get(usize::from(index)));
        Self {
            uid: status.uid.clone(),
            members: serving(status)
                .map(|member| (member.myid, member.since, has_counted_mismatches(member)))
                .collect(),
            leader_epoch: leader.and_then(Member::current_srvr).map(|srvr| srvr.value.zxid.epoch()),
        }
    }
}

/// An ensemble's latest comparison.
struct Attempt {
    situation: Situation,
    had_difference: bool,
    has_failed: bool,
    repeat_at: Instant,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Cause {
    Suspicion,
    Routine,
}

/// Loads the differences that were seen before this process started. Operations must not run
/// without them.
pub(crate) async fn load_saved(services: &Services, stop: &CancellationToken) {
    while !stop.is_cancelled() {
        match follow_stored(services).await {
            Ok(()) => return,
            Err(error) => warn!("{}", error.chain()),
        }
        stop.run_until_cancelled(sleep(TICK * 5)).await;
    }
}

async fn follow_stored(services: &Services) -> Result<(), Error> {
    let stored = services.store.data_differences().await?;
    services.state.follow_stored_differences(stored, services.clock.now());
    Ok(())
}

/// Compares members and saves their differences until cancelled.
pub(crate) async fn run(services: Services, stop: CancellationToken) {
    let mut attempts: HashMap<EnsembleName, Attempt> = HashMap::new();
    let mut compared: HashSet<EnsembleName> = HashSet::new();
    let mut running = FuturesUnordered::new();
    let mut tick = interval(TICK);
    tick.set_missed_tick_behavior(MissedTickBehavior::Delay);
    let mut followed_at = Instant::now();
    loop {
        tokio::select! {
            () = stop.cancelled() => return,
            Some((name, attempt)) = running.next() => {
                compared.remove(&name);
                if let Ok(attempt) = attempt {
                    attempts.insert(name, attempt);
                }
                continue;
            }
            _ = tick.tick() => {}
        }
        let statuses = services.state.statuses.statuses();
        if attempts.len() > statuses.len() {
            attempts.retain(|name, _| services.state.statuses.find(name).is_some());
        }
        for (cause, status) in find_due(&services, &statuses, &attempts) {
            let has_room =
                running.len() < MAX_RUNNING && (cause == Cause::Suspicion || running.is_empty());
            if has_room && compared.insert(status.name.clone()) {
                let name = status.name.clone();
                running.push(
                    AbortOnDropHandle::new(tokio::spawn(compare(services.clone(), status)))
                        .map(|attempt| (name, attempt)),
                );
            }
        }
        for status in statuses.iter().filter(|status| status.has_data_difference()) {
            services.state.keep_hinted_difference(&status.name);
        }
        if followed_at.elapsed() >= FOLLOW_INTERVAL
            || !services.state.unsaved_differences().is_empty()
        {
            followed_at = Instant::now();
            if let Some(Err(error)) =
                stop.run_until_cancelled(exchange_differences(&services)).await
            {
                debug!("{}", error.chain());
            }
        }
    }
}

/// Returns the ensembles to compare, the suspected ones first.
fn find_due(
    services: &Services,
    statuses: &[Arc<EnsembleStatus>],
    attempts: &HashMap<EnsembleName, Attempt>,
) -> Vec<(Cause, Arc<EnsembleStatus>)> {
    let now = services.clock.now();
    let has_routine = services.config.probe.survey_interval_s > 0;
    let mut due = Vec::new();
    for status in statuses {
        let cause = due_cause(status, attempts.get(&status.name), now, Instant::now());
        due.extend(
            cause
                .filter(|cause| has_routine || *cause == Cause::Suspicion)
                .map(|cause| (cause, status.clone())),
        );
    }
    due.sort_by_key(|(cause, _)| *cause);
    due
}

fn due_cause(
    status: &EnsembleStatus,
    last: Option<&Attempt>,
    now: Timestamp,
    instant: Instant,
) -> Option<Cause> {
    if status.single_leader().is_none() || serving(status).count() < 2 {
        return None;
    }
    let has_difference = status.has_data_difference();
    let is_due = last.is_none_or(|last| {
        let should_repeat = (has_difference || last.has_failed) && last.repeat_at <= instant;
        should_repeat
            || has_difference && !last.had_difference
            || last.situation != Situation::of(status)
    });
    if !is_due {
        return None;
    }
    if has_difference || serving(status).any(has_counted_mismatches) {
        return Some(Cause::Suspicion);
    }
    let is_small = status.znodes.is_some_and(|znodes| znodes <= MAX_ROUTINE_ZNODES)
        && status.data_size <= Some(MAX_ROUTINE_BYTES);
    let has_settled = serving(status)
        .all(|member| member.since.is_some_and(|since| since.plus_ms(SETTLE_MS) <= now));
    (is_small && has_settled && status.maintenance.is_none()).then_some(Cause::Routine)
}

async fn compare(services: Services, status: Arc<EnsembleStatus>) -> Attempt {
    let began_at = Instant::now();
    let result = services.member_checks().compare_members(&status.name).await;
    if let Err(error) = &result {
        debug!(ensemble = %status.name, "{}", error.chain());
    }
    Attempt {
        situation: Situation::of(&status),
        had_difference: status.has_data_difference(),
        has_failed: result.is_err(),
        repeat_at: Instant::now() + MIN_PAUSE.max(began_at.elapsed() * PAUSE_FACTOR),
    }
}

/// Reads the stored differences, and then saves those that this replica has changed. After a
/// failure, the next tick tries again.
async fn exchange_differences(services: &Services) -> Result<(), Error> {
    follow_stored(services).await?;
    for unsaved in services.state.unsaved_differences() {
        services.store.save_data_difference(&unsaved).await?;
        services.state.on_difference_saved(unsaved);
    }
    Ok(())
}

fn serving(status: &EnsembleStatus) -> impl Iterator<Item = &Member> {
    status.members.iter().filter(|member| member.state.is_serving() && member.facts.is_some())
}

fn has_counted_mismatches(member: &Member) -> bool {
    member.mntr.as_ref().is_some_and(|mntr| mntr.value.digest_mismatches > Some(0))
}

#[cfg(test)]
mod tests {
    use menagerie_state::projection::fixtures::{EnsembleFixture, ensemble};

    use super::*;

    fn three_voters() -> EnsembleFixture {
        ensemble("orders").voters(3).leader(2)
    }

    fn attempt_on(status: &EnsembleStatus, repeat_at: Instant) -> Attempt {
        Attempt {
            situation: Situation::of(status),
            had_difference: status.has_data_difference(),
            has_failed: false,
            repeat_at,
        }
    }

    #[test]
    fn small_ensemble_is_compared_once_after_its_members_have_settled() {
        let instant = Instant::now();
        let status = three_voters().status();
        let later = status.since.plus_ms(SETTLE_MS * 2);
        assert_eq!(due_cause(&status, None, status.since, instant), None);
        assert_eq!(due_cause(&status, None, later, instant), Some(Cause::Routine));
        let last = attempt_on(&status, instant);
        assert_eq!(due_cause(&status, Some(&last), later, instant), None);
        let rejoined = three_voters().not_serving(3).later(100).follower(3).status();
        assert_eq!(due_cause(&rejoined, Some(&last), later, instant), Some(Cause::Routine));
        assert_eq!(
            due_cause(
                &EnsembleStatus { znodes: Some(MAX_ROUTINE_ZNODES + 1), ..status },
                None,
                later,
                instant
            ),
            None
        );
    }

    #[test]
    fn first_mismatch_is_followed_up_at_once_and_a_difference_after_each_pause() {
        let instant = Instant::now();
        let quiet = three_voters().status();
        let counted = three_voters().digest_mismatches(3, 1).status();
        assert_eq!(
            due_cause(
                &counted,
                Some(&attempt_on(&quiet, instant + MIN_PAUSE)),
                quiet.since,
                instant
            ),
            Some(Cause::Suspicion)
        );
        let differing = three_voters().compared(&[&[1, 2], &[3]], true).status();
        let last = attempt_on(&differing, instant + MIN_PAUSE);
        assert_eq!(due_cause(&differing, Some(&last), quiet.since, instant), None);
        assert_eq!(
            due_cause(&differing, Some(&last), quiet.since, instant + MIN_PAUSE),
            Some(Cause::Suspicion)
        );
    }
}
