//! Finds clients that keep being refused. Only the members' logs tell, so they are read after
//! several attempts to connect.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, HashMap},
    net::IpAddr,
};

use menagerie_model::{
    Member, MyId, Timestamp,
    ensemble::{
        client_problem::{ClientProblem, ClientReport, Refusal},
        explanation::{Clue, ClueSource},
        log::LogEntry,
    },
    timestamp::MINUTE,
};
use menagerie_zookeeper::log::{find_refusal, quote};

use super::{MAX_CLUES, Scene};

/// The time through which attempts are counted.
const WINDOW_MS: i64 = 5 * MINUTE;
/// The time between two reads. It doubles while they find no refusal, because clients that are
/// served connect too.
const READ_INTERVAL_MS: i64 = 30_000;
const MAX_DOUBLINGS: u8 = 3;
/// A client that meets a lagging member, or starts before its password is valid, is refused only
/// briefly.
const MIN_ATTEMPTS: u32 = 5;
const MIN_DURATION_MS: i64 = 10_000;
/// The canaries of other replicas connect too, so this many attempts a minute are no reason to
/// read.
const USUAL_ATTEMPTS: u64 = 2;

#[derive(Default)]
pub struct RefusalCheck {
    /// The attempts to connect that the members had counted at the last run.
    connects: Option<u64>,
    at: Option<Timestamp>,
    empty_reads: u8,
    /// When the usual attempts were last added to `connects`.
    discounted_at: Option<Timestamp>,
    /// Each with the time of its last attempt.
    reports: Vec<(Timestamp, ClientReport)>,
}

impl RefusalCheck {
    pub fn reports(&self, now: Timestamp) -> impl Iterator<Item = ClientReport> {
        self.reports
            .iter()
            .filter(move |(last_at, _)| last_at.plus_ms(WINDOW_MS) > now)
            .map(|(_, report)| report.clone())
    }

    pub fn update(&mut self, scene: &Scene<'_>) {
        if self.discounted_at.is_some_and(|at| (0..MINUTE).contains(&(scene.now.ms() - at.ms()))) {
            return;
        }
        self.discounted_at = Some(scene.now);
        let before = self.connects.unwrap_or_default();
        if let Some(count) = connects(scene).filter(|count| *count > before) {
            self.connects = Some(count.min(before + USUAL_ATTEMPTS));
        }
    }

    pub fn is_due(&self, scene: &Scene<'_>) -> bool {
        match connects(scene) {
            Some(count) => {
                count.abs_diff(self.connects.unwrap_or_default()) >= MIN_ATTEMPTS.into()
                    && scene.has_waited(self.at, READ_INTERVAL_MS << self.empty_reads)
            }
            None => scene.has_waited(self.at, scene.interval_ms),
        }
    }

    pub async fn run(&mut self, scene: &Scene<'_>) {
        self.connects = connects(scene);
        self.at = Some(scene.now);
        let mut tally = Tally::default();
        scene.read_logs(scene.now.plus_ms(-WINDOW_MS), |entry| tally.add(entry)).await;
        self.empty_reads =
            if tally.0.is_empty() { MAX_DOUBLINGS.min(self.empty_reads + 1) } else { 0 };
        self.reports.clear();
        for (reason, clients) in tally.into_lasting() {
            self.reports.extend(to_report(scene, reason, clients).await);
        }
    }
}

/// Returns the attempts to connect that all members have counted, unless none counts them.
fn connects(scene: &Scene<'_>) -> Option<u64> {
    scene.status.members.iter().filter_map(member_connects).reduce(u64::saturating_add)
}

fn member_connects(member: &Member) -> Option<u64> {
    let load = member.mntr.as_ref()?.value.load;
    Some(load.activity?.connects.saturating_add(load.signals.rejected_connections))
}

/// The refused attempts of one client for one reason.
struct Attempts {
    host: IpAddr,
    count: u32,
    first_at: Timestamp,
    last_at: Timestamp,
    /// The member and the line of one attempt.
    myid: MyId,
    line: String,
}

impl Attempts {
    fn clue(&self, source: ClueSource, text: String) -> Clue {
        Clue { myid: self.myid, at: self.last_at, source, text }
    }
}

#[derive(Default)]
struct Tally(HashMap<(Refusal, IpAddr), Attempts>);

impl Tally {
    fn add(&mut self, entry: &LogEntry) {
        let Some(refused) = find_refusal(&entry.text) else { return };
        let at = Timestamp::from_ms(entry.at_ns / 1_000_000);
        let first = Attempts {
            host: refused.host,
            count: 0,
            first_at: at,
            last_at: at,
            myid: entry.myid,
            line: String::new(),
        };
        let attempts = self.0.entry((refused.reason, refused.host)).or_insert(first);
        attempts.count = attempts.count.saturating_add(refused.attempts);
        attempts.first_at = attempts.first_at.min(at);
        if at >= attempts.last_at {
            attempts.last_at = at;
            attempts.myid = entry.myid;
            attempts.line = quote(entry.text.lines().next().unwrap_or_default());
        }
    }

    /// Returns the clients that keep being refused, by reason, those with the most attempts first.
    fn into_lasting(self) -> BTreeMap<Refusal, Vec<Attempts>> {
        let mut lasting: BTreeMap<Refusal, Vec<Attempts>> = BTreeMap::new();
        for ((reason, _), attempts) in self.0 {
            if attempts.count >= MIN_ATTEMPTS
                && attempts.first_at.plus_ms(MIN_DURATION_MS) <= attempts.last_at
            {
                lasting.entry(reason).or_default().push(attempts);
            }
        }
        for clients in lasting.values_mut() {
            clients.sort_by_key(|attempts| (Reverse(attempts.count), attempts.host));
        }
        lasting
    }
}

async fn to_report(
    scene: &Scene<'_>,
    reason: Refusal,
    clients: Vec<Attempts>,
) -> Option<(Timestamp, ClientReport)> {
    let worst = clients.first()?;
    let mut clues = Vec::new();
    for attempts in clients.iter().take(MAX_CLUES) {
        let client = scene.describe_host(&attempts.host.to_string()).await;
        clues.push(attempts.clue(ClueSource::Client, client));
    }
    clues.push(worst.clue(ClueSource::Log, worst.line.clone()));
    let last_at = clients.iter().map(|attempts| attempts.last_at).max()?;
    let problem = ClientProblem::Refused { reason, attempts: worst.count };
    Some((last_at, ClientReport { problem, clues }))
}

#[cfg(test)]
mod tests {
    use menagerie_zookeeper::log::EntryParser;

    use super::*;

    #[test]
    fn only_a_client_that_is_refused_often_and_for_a_while_counts() {
        let mut tally = Tally::default();
        let mut parser = EntryParser::new(1, "zk-0", false);
        for (host, seconds) in [
            ("10.0.0.1", &[0, 3, 6, 9, 12][..]),
            ("10.0.0.2", &[0, 1, 1, 2, 2, 3]),
            ("10.0.0.3", &[0, 20, 40]),
        ] {
            for second in seconds {
                parser.push(&format!(
                    "2026-12-21T14:02:{second:02}Z WARN Client /{host}:4000 \
                     failed to SASL authenticate: {{}}"
                ));
                tally.add(&parser.flush().unwrap());
            }
        }
        let lasting = tally.into_lasting();
        let found: Vec<_> = lasting[&Refusal::Login]
            .iter()
            .map(|attempts| (attempts.host.to_string(), attempts.count))
            .collect();
        assert_eq!(found, [("10.0.0.1".to_owned(), 5)]);
    }
}
