//! Finds the members of one ensemble outside Kubernetes, and keeps them current in the fleet state.
//! The prober polls them from there.
//!
//! Opening a session is a write for the whole ensemble. So while polls show a calm ensemble, this
//! opens one only every ten minutes.

use std::{collections::HashMap, net::IpAddr, sync::Arc, time::Duration};

use futures::future::{join, join_all};
use menagerie_core::{
    addresses::AllowList,
    error::LogError,
    observed::{Endpoint, ObservedEnsemble},
};
use menagerie_model::{
    EnsembleStatus, Health, MemberState, Timestamp,
    access::CredentialId,
    addresses::{AddressProblem, BY_ADDRESS},
    ensemble::finding::Finding,
};
use menagerie_service::{Services, addresses::resolve};
use menagerie_store::{FoundMembers, StoredAddress};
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
/// How often the configuration is read, and the entry points are identified, without a sign of
/// change.
const REREAD_INTERVAL: Duration = Duration::from_secs(600);
/// The least time between two passes, which matters while elections follow each other.
const MIN_PASS_GAP: Duration = Duration::from_secs(3);
/// A new member is unknown until its first poll, which takes less than this.
const FIRST_POLL_MS: i64 = 3_000;
/// The sessions that show whether one server answers at an address. A random choice among three
/// passes for one in 1 of 27 cases.
const IDENTITY_SAMPLES: usize = 4;
/// How many ensembles are looked for at once. Each takes a few lookups and sessions.
const MAX_PASSES: usize = 32;
/// How long a replica that starts waits for an ensemble's first pass, which servers that hang can
/// delay for minutes.
const FIRST_PASS_TIMEOUT: Duration = Duration::from_secs(5);

/// Polls have shown that the ensemble serves, so it needs no sessions.
const LIST_INCOMPLETE: Finding =
    Finding::Address { members: Vec::new(), problem: AddressProblem::ListIncomplete };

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
    /// A name keeps its last addresses while DNS fails.
    resolved: HashMap<String, Vec<IpAddr>>,
    found: FoundMembers,
    /// The parsed configuration of `found`.
    config: Option<EnsembleConfig>,
    /// When the configuration was last read, and the signs as they were then.
    last_read: Option<(Instant, Signs)>,
    identities: HashMap<String, Identity>,
    accepted_at: HashMap<String, Timestamp>,
}

/// The values whose change suggests that the configuration has changed, or can be read now.
#[derive(Clone, Default, PartialEq, Eq)]
struct Signs {
    epoch: Option<u32>,
    voters: Option<u16>,
    /// When a member last began to serve. Another server may have taken its address.
    joined_at: Option<Timestamp>,
    credentials: Vec<CredentialId>,
}

/// A member that polls leave unknown, or the ensemble's health.
struct Unknown {
    /// The member's label, or `None` for the health.
    label: Option<String>,
    since: Timestamp,
}

/// An address whose server is to be identified.
struct Sampling {
    endpoint: Endpoint,
    /// The sessions to open if nothing is known about the address.
    first_samples: usize,
    /// Whether a known server is checked again.
    should_repeat: bool,
}

impl Discovery {
    pub fn new(services: Services, stored: StoredAddress) -> Self {
        Self {
            services,
            stored,
            resolved: HashMap::new(),
            found: FoundMembers::default(),
            config: None,
            last_read: None,
            identities: HashMap::new(),
            accepted_at: HashMap::new(),
        }
    }

    /// Runs until it is dropped. A new allowed list applies at once, without waiting for a pass.
    pub async fn run(mut self, pace: Arc<Pace>, mut lists: watch::Receiver<Arc<AllowList>>) {
        self.found = self
            .services
            .store
            .found_members(&self.stored)
            .await
            .ok_or_debug("could not read the last members")
            .unwrap_or_default();
        self.config = self.found.configuration.as_deref().and_then(parse_config);
        self.resolve_hosts().await;
        let mut allowed = lists.borrow_and_update().clone();
        let mut unchecked =
            (!self.services.state.is_listed(BY_ADDRESS)).then(|| self.to_observed(&allowed));
        loop {
            let listing = list_in_time(self.services.clone(), unchecked.take());
            let following = join(Box::pin(self.follow(&pace, &allowed)), listing);
            tokio::select! {
                _ = following => return,
                changed = lists.changed() => if changed.is_err() { return },
            }
            allowed = lists.borrow_and_update().clone();
            self.publish(&allowed);
        }
    }

    async fn follow(&mut self, pace: &Pace, allowed: &AllowList) {
        let mut ticks = interval_at(pace.first_tick, TICK);
        ticks.set_missed_tick_behavior(MissedTickBehavior::Skip);
        while let Ok(slot) = pace.passes.acquire().await {
            let began = Instant::now();
            let began_at = self.services.clock.now();
            let signs = self.signs();
            Box::pin(self.pass(allowed, &signs)).await;
            drop(slot);
            sleep(MIN_PASS_GAP).await;
            while began.elapsed() < PASS_INTERVAL && !self.has_news(began_at, &signs) {
                ticks.tick().await;
            }
        }
    }

    fn has_news(&self, since: Timestamp, signs: &Signs) -> bool {
        let is_newly_unknown =
            self.unknown().iter().any(|unknown| unknown.since.plus_ms(FIRST_POLL_MS) > since);
        is_newly_unknown || self.signs() != *signs
    }

    async fn pass(&mut self, allowed: &AllowList, signs: &Signs) {
        let saved = self.found.clone();
        self.resolve_hosts().await;
        let is_current = self
            .last_read
            .as_ref()
            .is_some_and(|(at, then)| at.elapsed() < REREAD_INTERVAL && then == signs);
        let has_read = !is_current && self.read_config(allowed).await;
        if has_read {
            self.resolve_hosts().await;
        }
        self.prove_members(allowed, !is_current).await;
        self.identify_servers(allowed, !is_current).await;
        if has_read || self.found != saved {
            self.services
                .store
                .save_found_members(&self.stored, &self.found)
                .await
                .ok_or_debug("could not save the last members");
        }
        if has_read {
            self.last_read = Some((Instant::now(), signs.clone()));
        }
        self.accepted_at = self.try_sessions(allowed).await;
        self.publish(allowed);
    }

    fn publish(&self, allowed: &AllowList) {
        self.services.state.observe(self.to_observed(allowed), None, self.services.clock.now());
        self.services.sessions().cut_stale_connections(&self.stored.address.name);
    }

    fn to_observed(&self, allowed: &AllowList) -> ObservedEnsemble {
        layout::to_observed(
            &self.stored,
            &self.survey(allowed),
            self.accepted_at.clone(),
            self.services.clock.now(),
        )
    }

    async fn resolve_hosts(&mut self) {
        let listed = self
            .config
            .iter()
            .flat_map(|config| &config.servers)
            .map(|server| server.client_address().0);
        let mut hosts: Vec<String> = self
            .stored
            .address
            .connect_string
            .hosts
            .iter()
            .map(|entry| entry.host.as_str())
            .chain(listed)
            .map(str::to_owned)
            .collect();
        hosts.sort_unstable();
        hosts.dedup();
        self.resolved.retain(|host, _| hosts.contains(host));
        let found = join_all(hosts.iter().map(|host| resolve(host))).await;
        self.resolved.extend(hosts.into_iter().zip(found).filter(|(_, ips)| !ips.is_empty()));
    }

    /// Asks the entry points, then the members that they have led to. Returns whether any has
    /// answered.
    async fn read_config(&mut self, allowed: &AllowList) -> bool {
        let survey = self.survey(allowed);
        let mut endpoints = survey.entry_points();
        let others: Vec<_> = survey
            .members()
            .into_iter()
            .map(|member| member.endpoint)
            .filter(|endpoint| !endpoints.contains(endpoint))
            .collect();
        endpoints.extend(others);
        let Some((first, others)) = endpoints.split_first() else { return false };
        let mut text = self.config_at(first).await;
        if text.is_none() {
            // All at once, so that the timeouts of an outage don't add up.
            text = join_all(others.iter().map(|endpoint| self.config_at(endpoint)))
                .await
                .into_iter()
                .flatten()
                .next();
        }
        let Some(text) = text else { return false };
        self.config = parse_config(&text);
        self.found.configuration = self.config.is_some().then_some(text);
        self.read_longer_list(allowed).await;
        true
    }

    /// Asks the entry points that the list lacks. One that is being added lists itself and all the
    /// others, and that must show whichever host comes first.
    async fn read_longer_list(&mut self, allowed: &AllowList) {
        self.resolve_hosts().await;
        let survey = self.survey(allowed);
        let mut unlisted = survey.entry_points();
        unlisted.retain(|entry| survey.config.is_some() && !survey.is_listed(entry));
        let texts = join_all(unlisted.iter().map(|entry| self.config_at(entry))).await;
        for text in texts.into_iter().flatten() {
            if let (Some(known), Some(other)) = (&self.config, parse_config(&text))
                && other.servers.len() > known.servers.len()
                && known.servers.iter().all(|server| other.servers.contains(server))
            {
                (self.config, self.found.configuration) = (Some(other), Some(text));
            }
        }
    }

    /// Returns the server's configuration. That of a standalone server is empty, whatever its znode
    /// says.
    async fn config_at(&self, endpoint: &Endpoint) -> Option<String> {
        let text = self.visit(endpoint).await?.config?;
        let is_foreign = !text.is_empty()
            && self.services.sessions().is_standalone(&self.stored.address, endpoint).await;
        Some(if is_foreign { String::new() } else { text })
    }

    /// Checks whether the members that the connect string doesn't name share a quorum with its
    /// hosts. A silent one keeps its proof.
    async fn prove_members(&mut self, allowed: &AllowList, should_repeat: bool) {
        let survey = self.survey(allowed);
        let (mut proven, mut due): (Vec<_>, Vec<_>) =
            survey.unnamed().into_iter().partition(|endpoint| survey.is_proven(endpoint));
        if should_repeat {
            due.extend(proven.iter().cloned());
        }
        if let Some(answers) = self.check_quorum(&survey.entry_points(), &due).await {
            proven.retain(|endpoint| !answers.contains_key(&endpoint.label));
            proven.extend(
                due.into_iter().filter(|endpoint| answers.get(&endpoint.label) == Some(&true)),
            );
        } else if should_repeat
            && self
                .check_quorum(&proven, &proven)
                .await
                .is_some_and(|answers| answers.values().any(|is_shared| !is_shared))
        {
            // Without an entry point, nothing says which of them has left.
            proven.clear();
        }
        self.found.proven = proven.iter().filter_map(Endpoint::address).collect();
    }

    async fn check_quorum(
        &self,
        known: &[Endpoint],
        candidates: &[Endpoint],
    ) -> Option<HashMap<String, bool>> {
        let address = &self.stored.address;
        self.services.sessions().check_quorum((address, known), (address, candidates)).await
    }

    /// Finds out which server is at each entry point that the configuration doesn't explain, and at
    /// each guess.
    async fn identify_servers(&mut self, allowed: &AllowList, should_repeat: bool) {
        let survey = self.survey(allowed);
        let unlisted = survey.entry_points().into_iter().filter(|entry| !survey.is_listed(entry));
        let mut samplings: Vec<Sampling> = unlisted
            .map(|endpoint| Sampling { endpoint, first_samples: IDENTITY_SAMPLES, should_repeat })
            .collect();
        for endpoint in survey.guesses() {
            samplings.push(Sampling { endpoint, first_samples: 1, should_repeat: false });
        }
        let found = join_all(samplings.iter().map(|sampling| self.identify(sampling))).await;
        self.identities = samplings
            .into_iter()
            .zip(found)
            .filter_map(|(sampling, identity)| Some((sampling.endpoint.label, identity?)))
            .collect();
    }

    async fn identify(&self, sampling: &Sampling) -> Option<Identity> {
        let entry = &sampling.endpoint;
        let mut identity = self.identities.get(&entry.label).copied();
        let samples = match identity {
            None => sampling.first_samples,
            Some(Identity::Server(_)) => sampling.should_repeat.into(),
            Some(Identity::Several) => 0,
        };
        for _ in 0..samples {
            let Some(visit) = self.visit(entry).await else { break };
            let seen = Identity::Server(visit.id_byte());
            if *identity.get_or_insert(seen) != seen {
                return Some(Identity::Several);
            }
        }
        identity
    }

    /// Tries a session with each member that polls leave unknown, and with the entry points if the
    /// health is unknown too.
    async fn try_sessions(&self, allowed: &AllowList) -> HashMap<String, Timestamp> {
        let unknown = self.unknown();
        let survey = self.survey(allowed);
        let mut endpoints: Vec<Endpoint> =
            survey.members().into_iter().map(|member| member.endpoint).collect();
        endpoints.retain(|endpoint| {
            unknown.iter().any(|unknown| unknown.label.as_ref() == Some(&endpoint.label))
        });
        if unknown.iter().any(|unknown| unknown.label.is_none()) {
            let entries: Vec<_> = survey
                .entry_points()
                .into_iter()
                .filter(|entry| !endpoints.contains(entry))
                .collect();
            endpoints.extend(entries);
        }
        let began_at = self.services.clock.now();
        let visits = join_all(endpoints.iter().map(|endpoint| self.visit(endpoint))).await;
        endpoints
            .into_iter()
            .zip(visits)
            .filter_map(|(endpoint, visit)| visit.map(|_| (endpoint.label, began_at)))
            .collect()
    }

    /// Lists what has been unknown for a while.
    fn unknown(&self) -> Vec<Unknown> {
        let Some(status) = self.status() else { return Vec::new() };
        let mut unknown = Vec::new();
        for member in &status.members {
            if member.state == MemberState::Unknown
                && let Some(since) = member.since
            {
                unknown.push(Unknown { label: Some(member.pod.clone()), since });
            }
        }
        if status.health == Health::Unknown && !status.findings.contains(&LIST_INCOMPLETE) {
            unknown.push(Unknown { label: None, since: status.since });
        }
        let now = self.services.clock.now();
        unknown.retain(|unknown| unknown.since.plus_ms(FIRST_POLL_MS) <= now);
        unknown
    }

    fn signs(&self) -> Signs {
        let Some(status) = self.status() else { return Signs::default() };
        // The last responses count, so that a member's failure alone changes neither the epoch nor
        // the voters.
        Signs {
            epoch: status
                .members
                .iter()
                .filter_map(|member| member.srvr.as_ref())
                .map(|srvr| srvr.value.zxid.epoch())
                .max(),
            voters: status
                .members
                .iter()
                .filter_map(|member| member.mntr.as_ref()?.value.quorum_size)
                .max(),
            joined_at: status
                .members
                .iter()
                .filter(|member| member.state.is_serving())
                .filter_map(|member| member.since)
                .max(),
            credentials: self.services.addresses().credential_ids(&status.name),
        }
    }

    fn status(&self) -> Option<Arc<EnsembleStatus>> {
        self.services.state.statuses.find(&self.stored.address.name).map(|row| row.status)
    }

    async fn visit(&self, endpoint: &Endpoint) -> Option<Visit> {
        self.services.sessions().visit(&self.stored.address, endpoint).await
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
            proven: &self.found.proven,
        }
    }
}

/// Lists an ensemble as it was last known if its first pass takes too long, so that the replica can
/// become ready.
async fn list_in_time(services: Services, unchecked: Option<ObservedEnsemble>) {
    let Some(observed) = unchecked else { return };
    sleep(FIRST_PASS_TIMEOUT).await;
    if services.state.observed(&observed.name).is_none() {
        services.state.observe(observed, None, services.clock.now());
    }
}

fn parse_config(text: &str) -> Option<EnsembleConfig> {
    config::parse(text).filter(|config| !config.voters().is_empty())
}
