//! Finds the session with the most ephemeral paths.
//!
//! From 3.6 on, the transaction that closes a session lists them all. No member can read one that
//! is too large (ZOOKEEPER-4306).

use menagerie_model::{
    Timestamp,
    ensemble::{
        client_problem::{ClientProblem, ClientReport},
        release::parse_version,
    },
    znodes::{ZnodePath, usage::PACKET_LIMIT},
};
use menagerie_state::is_client_finding;
use menagerie_zookeeper::clients::PathsBySession;

use super::{MIN_INTERVAL_MS, Scene};
use crate::clients::MAX_AGE;

/// Fewer would need paths of 10 kB to matter.
const MIN_EPHEMERALS: u64 = 50;
const MAX_QUICK_RETRIES: u8 = 3;
/// The length prefix of each path in a transaction.
const PREFIX_BYTES: u64 = 4;

#[derive(Default)]
pub struct EphemeralCheck {
    /// The ensemble's number of ephemeral znodes at the last run.
    count: u64,
    at: Option<Timestamp>,
    report: Option<ClientReport>,
    /// The last `jute.maxbuffer` that a member reported.
    max_buffer: Option<u64>,
    /// The runs in a row that couldn't read everything.
    failures: u8,
}

impl EphemeralCheck {
    pub fn report(&self) -> Option<ClientReport> {
        self.report.clone()
    }

    pub fn is_due(&self, scene: &Scene<'_>) -> bool {
        let count = relevant_count(scene);
        if self.failures > 0 && count > 0 {
            let is_quick = self.failures < MAX_QUICK_RETRIES;
            let pause_ms = if is_quick { MIN_INTERVAL_MS } else { scene.interval_ms };
            return scene.has_waited(self.at, pause_ms);
        }
        let is_reported =
            self.report.as_ref().is_some_and(|report| is_client_finding(report.problem));
        let tolerance = if is_reported { self.count / 100 } else { self.count / 10 };
        if count.abs_diff(self.count) > tolerance {
            return scene.has_waited(self.at, MIN_INTERVAL_MS);
        }
        scene.has_waited(self.at, scene.interval_ms) && (count != self.count || is_reported)
    }

    pub async fn run(&mut self, scene: &Scene<'_>) {
        self.count = relevant_count(scene);
        self.at = Some(scene.now);
        if self.count == 0 {
            self.report = None;
            self.failures = 0;
            return;
        }
        let all = scene.service.read_ephemerals(scene.name(), MAX_AGE).await;
        for source in scene.service.client_sources(scene.name()) {
            if let Some(bytes) = source.max_buffer().await {
                self.max_buffer = Some(bytes);
                break;
            }
        }
        // The default is assumed only once the members have had several chances to report another
        // limit.
        let max_buffer = match self.max_buffer {
            None if self.failures >= MAX_QUICK_RETRIES - 1 => Some(PACKET_LIMIT),
            reported => reported,
        };
        match (Option::as_ref(&all), max_buffer) {
            (Some(all), Some(max_buffer)) => {
                self.report = find_largest(scene, all, max_buffer).await;
                self.failures = 0;
            }
            // A failure is no sign that the session is gone.
            _ => self.failures = self.failures.saturating_add(1),
        }
    }
}

/// Returns the number of ephemeral znodes, or 0 if they can't matter.
fn relevant_count(scene: &Scene<'_>) -> u64 {
    let logs_paths = scene
        .status
        .version
        .as_deref()
        .and_then(parse_version)
        .is_some_and(|version| version >= (3, 6, 0));
    match scene.leader_mntr().and_then(|mntr| mntr.ephemerals) {
        Some(count) if logs_paths && count >= MIN_EPHEMERALS => count,
        _ => 0,
    }
}

async fn find_largest(
    scene: &Scene<'_>,
    all: &PathsBySession,
    max_buffer: u64,
) -> Option<ClientReport> {
    let sizes = all
        .iter()
        .map(|(session, paths)| (paths.bytes + PREFIX_BYTES * paths.count, session, paths));
    let (bytes, session, paths) = sizes.max_by_key(|(bytes, session, _)| (*bytes, *session))?;
    let problem = ClientProblem::EphemeralPaths { znodes: paths.count, bytes, max_buffer };
    let mut clues = Vec::new();
    if is_client_finding(problem) {
        clues.push(scene.session_clue(session).await);
        clues.extend(
            paths
                .paths
                .first()
                .and_then(|path| ZnodePath::parse(path).ok()?.parent())
                .map(|parent| scene.znode_clue(&parent)),
        );
    }
    Some(ClientReport { problem, clues })
}
