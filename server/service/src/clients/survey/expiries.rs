//! Names a client that keeps losing its session.
//!
//! The leader counts the sessions that expire, but doesn't say whose they were. So from the first
//! one on, this follows which sessions leave the members' lists.

use std::collections::{HashMap, VecDeque};

use menagerie_model::{
    Health, Timestamp,
    ensemble::{
        client_problem::{ClientProblem, ClientReport},
        explanation::ClueSource,
    },
    timestamp::MINUTE,
};

use super::{MIN_INTERVAL_MS, Scene, sessions::PAUSE_MS_PER_SESSION};
use crate::clients::MAX_AGE;

const WINDOW_MS: i64 = 15 * MINUTE;
const MIN_LOST: usize = 3;
const MAX_ENDED: usize = 10_000;

/// An address, and the timeout of its sessions.
type Client = (String, u32);

#[derive(Default)]
pub struct ExpiryCheck {
    /// The leader's epoch, and its count at the last poll.
    counted: Option<(u32, u64)>,
    /// The rises of that count within the window.
    expiries: VecDeque<(Timestamp, u64)>,
    listed: HashMap<i64, Client>,
    listed_at: Option<Timestamp>,
    /// The sessions that have left the lists within the window.
    ended: VecDeque<(Timestamp, i64, Client)>,
    report: Option<ClientReport>,
}

impl ExpiryCheck {
    pub fn report(&self) -> Option<ClientReport> {
        self.report.clone()
    }

    pub fn update(&mut self, scene: &Scene<'_>) {
        let epoch = scene.leader.current_srvr().map(|srvr| srvr.value.zxid.epoch());
        let count = scene.leader_mntr().and_then(|mntr| Some(mntr.load.activity?.expiries));
        if let Some((epoch, count)) = epoch.zip(count)
            && let Some((earlier_epoch, earlier)) = self.counted.replace((epoch, count))
            && earlier_epoch == epoch
            && count > earlier
        {
            self.expiries.push_back((scene.now, count - earlier));
        }
        let oldest = scene.now.plus_ms(-WINDOW_MS);
        self.expiries.retain(|(at, _)| *at > oldest);
        self.ended.retain(|(at, ..)| *at > oldest);
        if self.expiries.is_empty() {
            *self = Self { counted: self.counted, ..Self::default() };
        }
    }

    pub fn is_due(&self, scene: &Scene<'_>) -> bool {
        let pause_ms = MIN_INTERVAL_MS.max(PAUSE_MS_PER_SESSION * self.listed.len() as i64);
        !self.expiries.is_empty() && scene.has_waited(self.listed_at, pause_ms)
    }

    pub async fn run(&mut self, scene: &Scene<'_>) {
        self.listed_at = Some(scene.now);
        let (service, name) = (scene.service, scene.name());
        let reading = service.read_sessions(name, MAX_AGE).await;
        if reading.coverage.is_complete() {
            let others = reading.sessions.iter();
            let others = others.filter(|(id, _)| !service.sessions.is_own_session(name, **id));
            let listed = others.map(|(id, it)| (*id, (it.host().to_owned(), it.timeout_ms)));
            self.follow(listed.collect(), scene.now);
        }
        self.report = None;
        let Some(((host, timeout_ms), ended)) = self.find_loser() else { return };
        let began_at = self.expiries.front().map_or(scene.now, |(at, _)| *at);
        let problem = ClientProblem::Expiring {
            expired: self.expired().try_into().unwrap_or(u32::MAX),
            ended: ended.try_into().unwrap_or(u32::MAX),
            timeout_ms,
            was_healthy: scene.status.health == Health::Healthy && scene.status.since <= began_at,
        };
        let clue = scene.clue(ClueSource::Client, scene.describe_host(&host).await);
        self.report = Some(ClientReport { problem, clues: vec![clue] });
    }

    fn follow(&mut self, listed: HashMap<i64, Client>, now: Timestamp) {
        self.ended.retain(|(_, id, _)| !listed.contains_key(id));
        let earlier = std::mem::replace(&mut self.listed, listed);
        let gone = earlier.into_iter().filter(|(id, _)| !self.listed.contains_key(id));
        self.ended.extend(gone.map(|(id, client)| (now, id, client)));
        self.ended.drain(..self.ended.len().saturating_sub(MAX_ENDED));
    }

    /// Returns the rises that the ended sessions can explain. An end is noticed a little late.
    fn rises(&self) -> impl Iterator<Item = usize> {
        let since = self.ended.front().map(|(at, ..)| at.plus_ms(-MIN_INTERVAL_MS));
        let later = self.expiries.iter().filter(move |(at, _)| Some(*at) >= since);
        later.map(|(_, count)| *count as usize)
    }

    fn expired(&self) -> usize {
        self.rises().sum()
    }

    /// Returns the client with most ended sessions, unless too many of them may have been closed.
    /// Those that end together are one event, such as the end of a process.
    fn find_loser(&self) -> Option<(Client, usize)> {
        let mut ends: HashMap<&Client, Vec<Timestamp>> = HashMap::new();
        for (at, _, client) in &self.ended {
            ends.entry(client).or_default().push(*at);
        }
        let (client, mut times) = ends.into_iter().max_by_key(|(_, times)| times.len())?;
        let (ended, closed) = (times.len(), self.ended.len().saturating_sub(self.expired()));
        times.dedup();
        let is_repeated = times.len().min(self.rises().count()) >= MIN_LOST;
        (is_repeated && ended >= MIN_LOST + closed).then(|| (client.clone(), ended))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Lists the sessions of these hosts, each time with new ones.
    fn loser(rises: &[u64], lists: &[&[&str]]) -> Option<(String, usize)> {
        let mut check = ExpiryCheck::default();
        check.expiries.extend(rises.iter().map(|count| (Timestamp::from_ms(0), *count)));
        let mut ids = 0..;
        for (second, hosts) in (0..).zip(lists) {
            let listed = hosts.iter().zip(&mut ids).map(|(host, id)| (id, ((*host).into(), 10)));
            check.follow(listed.collect(), Timestamp::from_ms(second * 1_000));
        }
        check.find_loser().map(|((host, _), ended)| (host, ended))
    }

    #[test]
    fn client_is_named_only_if_its_sessions_must_have_expired_again_and_again() {
        let repeated: &[&[&str]] = &[&["a"], &["a"], &["a", "b"], &[]];
        assert_eq!(loser(&[1, 1, 2], repeated), Some(("a".into(), 3)));
        assert_eq!(loser(&[9], repeated), None, "others have expired at once");
        assert_eq!(loser(&[1; 3], repeated), None, "one of its three may have been closed");
        assert_eq!(loser(&[1; 3], &[&["a", "a", "a"], &[]]), None, "a process has ended");
        assert_eq!(loser(&[1; 3], &[&["a"], &["b"], &["c"], &[]]), None, "a rollout");
    }
}
