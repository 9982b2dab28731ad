//! Reports a jump of the load, and growth that will fill a heap. Looks for the clients and the path
//! behind them.

use std::collections::HashMap;

use menagerie_model::ensemble::{
    client_problem::{ClientProblem, ClientReport, Growing, LoadKind},
    explanation::{Clue, ClueSource},
};
use menagerie_state::client_trends::ClientTrends;
use menagerie_view::ensemble::client_load::PathLoad;

use super::Scene;
use crate::clients::{MAX_AGE, reading::Reading, watches::MemberWatches};

/// The time after a member has joined in which its clients reconnect.
const SETTLING_MS: i64 = 120_000;
/// The age up to which a connection counts as new.
const NEW_SESSION_MS: i64 = 30_000;
/// A session that sends no more requests per second than this may only be pinging.
const MAX_PING_RATE: f64 = 1.0;
/// The number of addresses whose pods are looked up.
const MAX_HOSTS: usize = 20;

#[derive(Default)]
pub struct TrendCheck {
    trends: ClientTrends,
    jump: Trend,
    growth: Trend,
}

/// A problem, and its clues once they have been looked for.
#[derive(Default)]
struct Trend {
    problem: Option<ClientProblem>,
    clues: Option<Vec<Clue>>,
}

impl Trend {
    fn update(&mut self, current: Option<ClientProblem>) {
        match (self.problem, current) {
            // Its figures stay those of the time of its clues.
            (
                Some(ClientProblem::Jump { of: before, .. }),
                Some(ClientProblem::Jump { of, .. }),
            ) if of == before => {}
            (
                Some(ClientProblem::Growth { of: before, .. }),
                Some(ClientProblem::Growth { of, .. }),
            ) if of == before => self.problem = current,
            _ => *self = Self { problem: current, clues: None },
        }
    }

    const fn is_due(&self) -> bool {
        self.problem.is_some() && self.clues.is_none()
    }

    fn report(&self) -> Option<ClientReport> {
        Some(ClientReport { problem: self.problem?, clues: self.clues.clone()? })
    }
}

impl TrendCheck {
    pub fn update(&mut self, scene: &Scene<'_>) {
        // Clients crowd onto the other members while one is missing, and come back all at once.
        if !scene.status.members.iter().all(|member| member.state.is_serving()) {
            return self.pause();
        }
        self.trends.record(scene.status, scene.interval_ms, scene.now);
        let is_settled =
            scene.status.members.iter().all(|member| scene.has_waited(member.since, SETTLING_MS));
        let jump = if is_settled { self.trends.jump(scene.status) } else { None };
        self.jump.update(jump);
        self.growth.update(self.trends.growth(scene.status, scene.interval_ms));
    }

    /// Ends the findings, because the polls no longer show whether they hold.
    pub fn pause(&mut self) {
        self.jump = Trend::default();
        self.growth = Trend::default();
    }

    pub const fn is_due(&self) -> bool {
        self.jump.is_due() || self.growth.is_due()
    }

    pub const fn is_tree_growing(&self) -> bool {
        matches!(self.growth.problem, Some(ClientProblem::Growth { of: Growing::Tree, .. }))
    }

    pub fn reports(
        &self,
        growing_branch: Option<&Clue>,
    ) -> impl Iterator<Item = ClientReport> + use<> {
        let mut growth = self.growth.report();
        if let Some(growth) = &mut growth
            && self.is_tree_growing()
        {
            growth.clues.extend(growing_branch.cloned());
        }
        growth.into_iter().chain(self.jump.report())
    }

    pub async fn run(&mut self, scene: &Scene<'_>) {
        for trend in [&mut self.jump, &mut self.growth] {
            if let Some(problem) = trend.problem
                && trend.is_due()
            {
                trend.clues = Some(find_clues(scene, problem).await);
            }
        }
    }
}

async fn find_clues(scene: &Scene<'_>, problem: ClientProblem) -> Vec<Clue> {
    let (service, name) = (scene.service, scene.name());
    let reading = service.read_session_rates(name).await;
    let sessions = reading.sessions.iter();
    let mut path = None;
    let shares: Vec<(i64, f64)> = match problem {
        ClientProblem::Jump {
            of: of @ (LoadKind::Writes | LoadKind::WrittenBytes | LoadKind::Reads),
            ..
        } => {
            path = service
                .read_counters(name)
                .await
                .paths
                .as_deref()
                .and_then(|paths| busiest_path(scene, paths, of));
            sessions
                .filter_map(|(id, session)| {
                    Some((*id, session.rate.filter(|rate| *rate > MAX_PING_RATE)?))
                })
                .collect()
        }
        ClientProblem::Jump { of: LoadKind::NewSessions, .. } => {
            let new_since = scene.now.plus_ms(-NEW_SESSION_MS);
            sessions
                .filter(|(_, session)| session.since.is_some_and(|since| new_since <= since))
                .map(|(id, _)| (*id, 1.0))
                .collect()
        }
        ClientProblem::Jump { of: LoadKind::Ephemerals, .. } => {
            let all = service.read_ephemerals(name, MAX_AGE).await;
            all.iter()
                .flat_map(|all| all.iter())
                .map(|(id, paths)| (id, paths.count as f64))
                .collect()
        }
        ClientProblem::Jump { of: LoadKind::Watches, .. }
        | ClientProblem::Growth { of: Growing::Watches, .. } => watch_counts(scene).await,
        ClientProblem::Growth { of: Growing::Sessions, .. } => {
            sessions.map(|(id, _)| (*id, 1.0)).collect()
        }
        _ => Vec::new(),
    };
    main_client(scene, &reading, &shares).await.into_iter().chain(path).collect()
}

/// Returns nothing unless every member has listed its watches.
async fn watch_counts(scene: &Scene<'_>) -> Vec<(i64, f64)> {
    let mut counts = Vec::new();
    for member in scene.service.read_watches(scene.name(), MAX_AGE).await.values() {
        let MemberWatches::Listed(paths) = member else { return Vec::new() };
        counts.extend(paths.iter().map(|(id, paths)| (id, paths.count as f64)));
    }
    counts
}

fn busiest_path(scene: &Scene<'_>, paths: &[PathLoad], kind: LoadKind) -> Option<Clue> {
    let share = |load: &PathLoad| match kind {
        LoadKind::Reads => load.reads,
        LoadKind::WrittenBytes => load.written_bytes,
        _ => load.writes,
    };
    majority(paths.iter().map(|load| (&load.path, share(load)))).map(|path| scene.znode_clue(path))
}

/// Names the workload, or else the address, that has more than half of the shares, by its busiest
/// pod.
async fn main_client(scene: &Scene<'_>, reading: &Reading, shares: &[(i64, f64)]) -> Option<Clue> {
    let mut own_share = 0.0;
    let mut other_share = 0.0;
    for (id, share) in shares {
        if scene.service.sessions.is_own_session(scene.name(), *id) {
            own_share += share;
        } else {
            other_share += share;
        }
    }
    let is_mostly_own = majority([(true, own_share), (false, other_share)].into_iter())?;
    if is_mostly_own {
        return Some(scene.clue(ClueSource::Client, "Menagerie".to_owned()));
    }
    let mut hosts: HashMap<&str, f64> = HashMap::new();
    for (id, share) in shares {
        *hosts.entry(reading.sessions.get(id).map_or("", |session| session.host())).or_default() +=
            share;
    }
    let mut hosts: Vec<(&str, f64)> = hosts.into_iter().collect();
    hosts.sort_by(|(_, a), (_, b)| b.total_cmp(a));
    let total: f64 = hosts.iter().map(|(_, share)| share).sum();
    hosts.retain(|(host, _)| !host.is_empty());
    hosts.truncate(MAX_HOSTS);
    let pods = scene
        .service
        .clusters
        .find(&scene.name().cluster)?
        .pods_at(hosts.iter().map(|(host, _)| (*host).to_owned()).collect())
        .await;
    let owners: Vec<_> = pods
        .iter()
        .map(|pod| pod.as_ref().and_then(|pod| Some((&pod.namespace, pod.workload.as_ref()?))))
        .collect();
    for (&(host, share), owner) in hosts.iter().zip(&owners) {
        let share_of_owner: f64 = if owner.is_some() {
            let same_owner = hosts.iter().zip(&owners).filter(|(_, other)| *other == owner);
            same_owner.map(|((_, share), _)| share).sum()
        } else {
            share
        };
        if share_of_owner * 2.0 > total {
            return Some(scene.clue(ClueSource::Client, scene.describe_host(host).await));
        }
    }
    None
}

fn majority<T>(shares: impl Iterator<Item = (T, f64)> + Clone) -> Option<T> {
    let total: f64 = shares.clone().map(|(_, share)| share).sum();
    shares.into_iter().find(|(_, share)| share * 2.0 > total).map(|(item, _)| item)
}
