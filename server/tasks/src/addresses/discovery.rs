//! Finds the members of one ensemble outside Kubernetes, and keeps them current in the fleet state. The prober polls them from there.
//!
//! Opening a session is a write for the whole ensemble. So while polls show a calm ensemble, this opens one only every ten minutes.

use std::{collections::HashMap, net::IpAddr, sync::Arc, time::Duration};

use futures::future::join_all;
use menagerie_core::{addresses::AllowList, error::LogError, observed::Endpoint};
use menagerie_model::{
    EnsembleStatus, Health, MemberState, Timestamp, access::CredentialId, addresses::AddressProblem, ensemble::finding::Finding,
};
use menagerie_service::{Services, addresses::resolve};
use menagerie_store::StoredAddress;
use menagerie_zookeeper::{
    config::{self, EnsembleConfig},
    visit::Visit,
};
use tokio::{
    sync::{Semaphore, watch},
    time::{Instant, MissedTickBehavior, interval_at, sleep},
};

use super::layout::{self, Identity, Survey};

const TICK: Duration = Duration::from_secs(1);
/// How often names are resolved, and sessions are tried where polls fail.
const PASS_INTERVAL: Duration = Duration::from_secs(30);
/// How often the configuration is read, and the entry points are identified, without a sign of change.
const REREAD_INTERVAL: Duration = Duration::from_secs(600);
/// The least time between two passes, which matters while elections follow each other.
const MIN_PASS_GAP: Duration = Duration::from_secs(3);
/// A new member is unknown until its first poll, which takes less than this.
const FIRST_POLL_MS: i64 = 3_000;
/// The sessions that show whether one server answers at an address. A random choice among three passes for one in 1 of 27 cases.
const IDENTITY_SAMPLES: usize = 4;
/// How many ensembles are looked for at once. Each takes a few lookups and sessions.
const MAX_PASSES: usize = 32;

/// Polls have shown that the ensemble serves, so it needs no sessions.
const LIST_INCOMPLETE: Finding = Finding::Address { members: Vec::new(), problem: AddressProblem::ListIncomplete };

/// Paces the discoveries of all ensembles.
pub struct Pace {
    passes: Semaphore,
    /// They tick together, because waking a thread costs more than the check that follows.
    first_tick: Instant,
}

impl Pace {
    pub fn new() -> Self {
        Self { passes: Semaphore::new(MAX_PASSES), first_tick: Instant::now() }
    }
}

pub struct Discovery {
    services: Services,
    stored: StoredAddress,
    allowed: watch::Receiver<Arc<AllowList>>,
    /// A name keeps its last addresses while DNS fails.
    resolved: HashMap<String, Vec<IpAddr>>,
    config: Option<EnsembleConfig>,
    /// When the configuration was last read, and the signs as they were then.
    last_read: Option<(Instant, Signs)>,
    identities: HashMap<String, Identity>,
}

/// The values whose change suggests that the configuration has changed, or can be read now.
#[derive(Clone, Default, PartialEq, Eq)]
struct Signs {
    epoch: Option<u32>,
    voters: Option<u16>,
    credentials: Vec<CredentialId>,
}

impl Discovery {
    pub fn new(services: Services, stored: StoredAddress, allowed: watch::Receiver<Arc<AllowList>>) -> Self {
        Self { services, stored, allowed, resolved: HashMap::new(), config: None, last_read: None, identities: HashMap::new() }
    }

    /// Runs until it is dropped.
    pub async fn run(mut self, pace: Arc<Pace>) {
        let saved = self.services.store.address_configuration(&self.stored).await.ok_or_debug("could not read the last configuration");
        self.config = saved.flatten().as_deref().and_then(parse_config);
        let mut ticks = interval_at(pace.first_tick, TICK);
        ticks.set_missed_tick_behavior(MissedTickBehavior::Skip);
        while let Ok(slot) = pace.passes.acquire().await {
            let has_new_list = self.allowed.has_changed().unwrap_or_default();
            let allowed = self.allowed.borrow_and_update().clone();
            let (began, began_at, signs) = (Instant::now(), self.services.clock.now(), self.signs());
            Box::pin(self.pass(&allowed, &signs)).await;
            drop(slot);
            if has_new_list {
                // A pooled session may be connected to an address that is no longer allowed.
                self.services.znodes().close_sessions(&self.stored.address.name);
            }
            sleep(MIN_PASS_GAP).await;
            while began.elapsed() < PASS_INTERVAL && !self.has_news(began_at, &signs) {
                ticks.tick().await;
            }
        }
    }

    fn has_news(&self, since: Timestamp, signs: &Signs) -> bool {
        let is_newly_unknown = self.unknown().iter().any(|(_, at)| at.plus_ms(FIRST_POLL_MS) > since);
        is_newly_unknown || self.allowed.has_changed().unwrap_or_default() || self.signs() != *signs
    }

    async fn pass(&mut self, allowed: &AllowList, signs: &Signs) {
        self.resolve_hosts().await;
        let is_current = self.last_read.as_ref().is_some_and(|(at, then)| at.elapsed() < REREAD_INTERVAL && then == signs);
        if !is_current && self.read_config(allowed).await {
            self.last_read = Some((Instant::now(), signs.clone()));
            self.resolve_hosts().await;
        }
        self.identify_servers(allowed, !is_current).await;
        let accepted_at = self.try_sessions(allowed).await;
        let now = self.services.clock.now();
        self.services.state.observe(layout::to_observed(&self.stored, &self.survey(allowed), accepted_at, now), None, now);
    }

    async fn resolve_hosts(&mut self) {
        let listed = self.config.iter().flat_map(|config| &config.servers).map(|server| server.client_address().0);
        let mut hosts: Vec<String> =
            self.stored.address.connect_string.hosts.iter().map(|entry| entry.host.as_str()).chain(listed).map(str::to_owned).collect();
        hosts.sort_unstable();
        hosts.dedup();
        self.resolved.retain(|host, _| hosts.contains(host));
        let found = join_all(hosts.iter().map(|host| resolve(host))).await;
        self.resolved.extend(hosts.into_iter().zip(found).filter(|(_, ips)| !ips.is_empty()));
    }

    /// Asks the entry points, then the members that they have led to. Returns whether any has answered.
    async fn read_config(&mut self, allowed: &AllowList) -> bool {
        let survey = self.survey(allowed);
        let mut endpoints = survey.entry_points();
        let others: Vec<_> =
            survey.members().into_iter().map(|member| member.endpoint).filter(|endpoint| !endpoints.contains(endpoint)).collect();
        endpoints.extend(others);
        let Some((first, others)) = endpoints.split_first() else { return false };
        let mut text = self.visit(first).await.and_then(|visit| visit.config);
        if text.is_none() {
            // All at once, so that the timeouts of an outage don't add up.
            text = join_all(others.iter().map(|endpoint| self.visit(endpoint))).await.into_iter().find_map(|visit| visit?.config);
        }
        let Some(text) = text else { return false };
        self.config = parse_config(&text);
        let saved = self.services.store.save_address_configuration(&self.stored, self.config.is_some().then_some(&text)).await;
        saved.ok_or_debug("could not save the last configuration");
        true
    }

    /// Finds out which server is at each entry point that the configuration doesn't explain, and at each guess.
    async fn identify_servers(&mut self, allowed: &AllowList, should_repeat: bool) {
        let survey = self.survey(allowed);
        let unlisted = survey.entry_points().into_iter().filter(|entry| !survey.is_listed(entry));
        let mut endpoints: Vec<_> = unlisted.map(|entry| (entry, IDENTITY_SAMPLES, should_repeat)).collect();
        endpoints.extend(survey.guesses().into_iter().map(|guess| (guess, 1, false)));
        let found =
            join_all(endpoints.iter().map(|(endpoint, samples, should_repeat)| self.identify(endpoint, *samples, *should_repeat))).await;
        self.identities =
            endpoints.into_iter().zip(found).filter_map(|((endpoint, ..), identity)| Some((endpoint.label, identity?))).collect();
    }

    async fn identify(&self, entry: &Endpoint, first_samples: usize, should_repeat: bool) -> Option<Identity> {
        let mut identity = self.identities.get(&entry.label).copied();
        let samples = match identity {
            None => first_samples,
            Some(Identity::Server(_)) => should_repeat.into(),
            Some(Identity::Several) => 0,
        };
        for _ in 0..samples {
            let Some(visit) = self.visit(entry).await else { break };
            let seen = Identity::Server(visit.myid());
            if *identity.get_or_insert(seen) != seen {
                return Some(Identity::Several);
            }
        }
        identity
    }

    /// Tries a session with each member that polls leave unknown, and with the entry points if the health is unknown too.
    async fn try_sessions(&self, allowed: &AllowList) -> HashMap<String, Timestamp> {
        let unknown = self.unknown();
        let survey = self.survey(allowed);
        let mut endpoints: Vec<Endpoint> = survey.members().into_iter().map(|member| member.endpoint).collect();
        endpoints.retain(|endpoint| unknown.iter().any(|(label, _)| label.as_ref() == Some(&endpoint.label)));
        if unknown.iter().any(|(label, _)| label.is_none()) {
            let entries: Vec<_> = survey.entry_points().into_iter().filter(|entry| !endpoints.contains(entry)).collect();
            endpoints.extend(entries);
        }
        let began_at = self.services.clock.now();
        let visits = join_all(endpoints.iter().map(|endpoint| self.visit(endpoint))).await;
        endpoints.into_iter().zip(visits).filter_map(|(endpoint, visit)| visit.map(|_| (endpoint.label, began_at))).collect()
    }

    /// Lists the members that have been unknown for a while, and since when. `None` stands for the health.
    fn unknown(&self) -> Vec<(Option<String>, Timestamp)> {
        let Some(status) = self.status() else { return Vec::new() };
        let members = status.members.iter().filter(|member| member.state == MemberState::Unknown);
        let members = members.filter_map(|member| Some((Some(member.pod.clone()), member.since?)));
        let is_unproven = status.health == Health::Unknown && !status.findings.contains(&LIST_INCOMPLETE);
        let now = self.services.clock.now();
        members.chain(is_unproven.then_some((None, status.since))).filter(|(_, since)| since.plus_ms(FIRST_POLL_MS) <= now).collect()
    }

    fn signs(&self) -> Signs {
        let Some(status) = self.status() else { return Signs::default() };
        // The last responses count, so that a member's failure alone changes nothing.
        Signs {
            epoch: status.members.iter().filter_map(|member| member.srvr.as_ref()).map(|srvr| srvr.value.zxid.epoch()).max(),
            voters: status.members.iter().filter_map(|member| member.mntr.as_ref()?.value.quorum_size).max(),
            credentials: self.services.addresses().credential_ids(&status.name),
        }
    }

    fn status(&self) -> Option<Arc<EnsembleStatus>> {
        self.services.state.statuses.find(&self.stored.address.name).map(|row| row.status)
    }

    async fn visit(&self, endpoint: &Endpoint) -> Option<Visit> {
        self.services.znodes().visit(&self.stored.address, endpoint).await
    }

    fn survey<'a>(&'a self, allowed: &'a AllowList) -> Survey<'a> {
        let address = &self.stored.address;
        Survey {
            hosts: &address.connect_string.hosts,
            uses_tls: address.uses_tls,
            allowed,
            resolved: &self.resolved,
            config: self.config.as_ref(),
            identities: &self.identities,
        }
    }
}

fn parse_config(text: &str) -> Option<EnsembleConfig> {
    config::parse(text).filter(|config| !config.voters().is_empty())
}
