//! Watches what the clients of one ensemble do to it, while no user looks.
//!
//! Each check runs only when the regular polls show a reason, so an ensemble at rest costs next to
//! nothing. The findings are in memory.

mod deletions;
mod ephemerals;
mod expiries;
mod refusals;
mod sessions;
mod suspects;
mod tree;
mod trends;

use std::{io, time::Duration};

use menagerie_core::error::LogError;
use menagerie_kubernetes::{LogRequest, READ_LOG};
use menagerie_model::{
    EnsembleName, EnsembleStatus, Member, Timestamp,
    ensemble::{
        client::{ClientPod, format_session_id},
        client_problem::ClientReport,
        explanation::{Clue, ClueSource},
        log::LogEntry,
        member::Mntr,
    },
    znodes::{ZnodePath, usage::Usage},
};
use menagerie_zookeeper::log::EntryParser;
use tokio::time::timeout;

use self::{
    deletions::DeletionCheck, ephemerals::EphemeralCheck, expiries::ExpiryCheck,
    refusals::RefusalCheck, sessions::SessionCheck, tree::TreeCheck, trends::TrendCheck,
};
use super::ClientService;
use crate::boxed;

pub use self::deletions::Deletion;
pub(super) use self::suspects::Suspects;

/// The shortest time between two runs of a check.
const MIN_INTERVAL_MS: i64 = 10_000;
/// The number of paths or clients that a finding names.
const MAX_CLUES: usize = 3;
/// The lines of a log that are read at most. A failed login takes about 15.
const TAIL_LINES: u32 = 2_000;
const LOG_TIMEOUT: Duration = Duration::from_secs(15);

/// The state of one ensemble's checks.
#[derive(Default)]
pub struct Survey {
    deletions: DeletionCheck,
    ephemerals: EphemeralCheck,
    expiries: ExpiryCheck,
    refusals: RefusalCheck,
    sessions: SessionCheck,
    tree: TreeCheck,
    trends: TrendCheck,
}

/// An ensemble at one moment.
struct Scene<'a> {
    service: &'a ClientService,
    status: &'a EnsembleStatus,
    leader: &'a Member,
    /// `probe.survey_interval_s`. It paces the checks of members that report no counters.
    interval_ms: i64,
    now: Timestamp,
}

impl<'a> Scene<'a> {
    /// Returns `None` without a leader, and during planned work, when clients and counters are
    /// unsteady.
    fn new(service: &'a ClientService, status: &'a EnsembleStatus) -> Option<Self> {
        if status.maintenance.is_some() || service.lookup.running_operation(&status.name).is_some()
        {
            return None;
        }
        let interval_ms = i64::try_from(service.config.probe.survey_interval_s)
            .unwrap_or(i64::MAX)
            .saturating_mul(1_000)
            .max(1);
        Some(Self {
            service,
            status,
            leader: status.members.get(usize::from(status.leader?))?,
            interval_ms,
            now: service.clock.now(),
        })
    }

    const fn name(&self) -> &EnsembleName {
        &self.status.name
    }

    fn leader_mntr(&self) -> Option<&Mntr> {
        self.leader.mntr.as_ref().map(|mntr| &mntr.value)
    }

    /// Returns whether something was never done, or at least this long ago. A clock that goes back
    /// ends the wait too.
    fn has_waited(&self, last: Option<Timestamp>, ms: i64) -> bool {
        last.is_none_or(|last| {
            !(0..ms.min(self.interval_ms)).contains(&(self.now.ms() - last.ms()))
        })
    }

    fn clue(&self, source: ClueSource, text: String) -> Clue {
        Clue { myid: self.leader.myid, at: self.now, source, text }
    }

    fn znode_clue(&self, path: &ZnodePath) -> Clue {
        self.clue(ClueSource::Znode, path.to_string())
    }

    /// Visits the last entries of each serving member's log, if Menagerie may read them.
    async fn read_logs(&self, since: Timestamp, mut visit: impl FnMut(&LogEntry) + Send) {
        let namespace = &self.name().namespace;
        let cluster = self.service.clusters.find(&self.name().cluster);
        let Some(cluster) =
            cluster.filter(|cluster| cluster.has_permissions(&[READ_LOG], namespace))
        else {
            return;
        };
        for member in self.status.members.iter().filter(|member| member.state.is_serving()) {
            let read = async {
                let image = member.facts.as_ref().and_then(|facts| facts.image.as_deref());
                let request = LogRequest {
                    pod: &member.pod,
                    image,
                    previous: false,
                    tail: TAIL_LINES,
                    since: Some(since),
                };
                let mut parser = EntryParser::new(member.myid, &member.pod, false);
                cluster
                    .visit_log_lines(namespace, &request, |line| {
                        drop(parser.push(line).inspect(&mut visit))
                    })
                    .await?;
                parser.flush().inspect(&mut visit);
                io::Result::Ok(())
            };
            timeout(LOG_TIMEOUT, read)
                .await
                .unwrap_or_else(|elapsed| Err(elapsed.into()))
                .ok_or_debug("could not read a log for clients");
        }
    }

    /// Names the client at an address, as far as Kubernetes knows it.
    async fn describe_host(&self, host: &str) -> String {
        let pod = match self.service.clusters.find(&self.name().cluster) {
            Some(cluster) => cluster.pods_at(vec![host.to_owned()]).await.pop().flatten(),
            None => None,
        };
        match pod {
            Some(ClientPod { namespace, name, workload: Some(workload), .. }) => {
                format!("{namespace}/{workload}, Pod {name}, {host}")
            }
            Some(ClientPod { namespace, name, .. }) => format!("{namespace}/Pod {name}, {host}"),
            None => host.to_owned(),
        }
    }

    /// Names a session and, if it is connected, its client.
    async fn session_clue(&self, id: i64) -> Clue {
        let session = format_session_id(id);
        let reading = self.service.read_sessions(self.name(), super::MAX_AGE).await;
        let text = match reading.sessions.get(&id) {
            Some(client) => format!("{}, {session}", self.describe_host(client.host()).await),
            None => session,
        };
        self.clue(ClueSource::Client, text)
    }
}

/// What the shipped logs say about the client of a deletion.
pub enum Deleter {
    /// They don't cover it yet.
    Pending,
    Unknown,
    Named(String),
}

impl Survey {
    /// Returns the deletion whose client should be looked for now.
    pub fn unattributed_deletion(&self, now: Timestamp) -> Option<Deletion> {
        self.deletions.unattributed(now).cloned()
    }

    pub fn set_deleter(&mut self, deleter: Deleter, now: Timestamp) {
        match deleter {
            Deleter::Pending => self.deletions.postpone_search(now),
            Deleter::Unknown => self.deletions.attribute(None),
            Deleter::Named(client) => self.deletions.attribute(Some(client)),
        }
    }

    fn reports(&self, now: Timestamp) -> Vec<ClientReport> {
        let reports = self
            .deletions
            .report(now)
            .into_iter()
            .chain(self.ephemerals.report())
            .chain(self.expiries.report())
            .chain(self.refusals.reports(now))
            .chain(self.tree.reports(now));
        reports.chain(self.trends.reports(self.tree.growing_branch())).collect()
    }
}

impl ClientService {
    /// Follows the polls, and publishes what is known. Returns whether [`Self::run_survey`] has
    /// work. Makes no requests.
    pub fn update_survey(&self, survey: &mut Survey, status: &EnsembleStatus) -> bool {
        let Some(scene) = Scene::new(self, status) else {
            let now = self.clock.now();
            survey.trends.pause();
            self.state.set_client_reports(&status.name, &status.uid, survey.reports(now), now);
            return false;
        };
        if let Some(suspects) = self.cache.suspects.lock().remove(&status.name) {
            survey.tree.add_suspects(suspects);
        }
        survey.deletions.update(&scene);
        survey.expiries.update(&scene);
        survey.trends.update(&scene);
        survey.refusals.update(&scene);
        self.state.set_client_reports(
            &status.name,
            &status.uid,
            survey.reports(scene.now),
            scene.now,
        );
        survey.deletions.needs_outline(&scene)
            || survey.deletions.unattributed(scene.now).is_some()
            || survey.ephemerals.is_due(&scene)
            || survey.expiries.is_due(&scene)
            || survey.sessions.is_due(&scene)
            || survey.refusals.is_due(&scene)
            || survey.trends.is_due()
            || survey.tree.is_due(&scene, survey.trends.is_tree_growing())
    }

    /// Runs the checks that are due, the most urgent first.
    #[boxed]
    pub async fn run_survey(&self, survey: &mut Survey, status: &EnsembleStatus) {
        let Some(scene) = Scene::new(self, status) else { return };
        let publish = |survey: &Survey| {
            self.state.set_client_reports(
                &status.name,
                &status.uid,
                survey.reports(scene.now),
                self.clock.now(),
            )
        };
        if survey.ephemerals.is_due(&scene) {
            Box::pin(survey.ephemerals.run(&scene)).await;
            publish(survey);
        }
        if survey.sessions.is_due(&scene) {
            Box::pin(survey.sessions.run(&scene)).await;
        }
        if survey.expiries.is_due(&scene) {
            Box::pin(survey.expiries.run(&scene)).await;
        }
        if survey.trends.is_due() {
            Box::pin(survey.trends.run(&scene)).await;
        }
        if survey.refusals.is_due(&scene) {
            Box::pin(survey.refusals.run(&scene)).await;
        }
        let is_tree_growing = survey.trends.is_tree_growing();
        let needs_outline = survey.deletions.needs_outline(&scene);
        if needs_outline || survey.tree.is_due(&scene, is_tree_growing) {
            publish(survey);
            let outline = Box::pin(survey.tree.run(&scene, is_tree_growing, needs_outline)).await;
            if needs_outline {
                Box::pin(survey.deletions.compare(&scene, outline)).await;
            }
        }
        publish(survey);
    }

    /// Has the survey keep an eye on the wide parents and high counters that a measurement has
    /// found.
    pub(crate) fn suspect(&self, name: &EnsembleName, usage: &Usage) {
        if !usage.wide.is_empty() || !usage.counters.is_empty() {
            self.cache
                .suspects
                .lock()
                .entry(name.clone())
                .or_default()
                .add(&usage.wide, &usage.counters);
        }
    }
}
