//! A builder of ensembles for projection tests: `ensemble("orders").voters(3).leader(2).down(3)`.

use menagerie_core::observed::{Answer, Committed, LastWords, Mode, ObservedEnsemble, ObservedMember, Probes, Startup, Told};
use menagerie_model::{
    EnsembleName, EnsembleStatus, MyId, OperationId, Timestamp, Underway, Votes, Zxid,
    action::ActionKind,
    ensemble::{
        driver::{DriverKind, Layout},
        member::{Mntr, PeerType, PodFacts, Seen, Source, Srvr, Volume},
        stopped::Stopped,
        survey::Survey,
    },
    operation::{OperationRow, OperationState},
};

use super::project;
use crate::underway;

const NOON: Timestamp = Timestamp::from_ms(1_795_442_537_000);
const PATIENCE_MS: i64 = 8_000;
pub const ZXID: Zxid = Zxid(0x2_0000_0100);

pub fn ensemble(name: &str) -> Example {
    Example {
        observed: ObservedEnsemble {
            name: EnsembleName::new("alpha", "prod", name),
            uid: "sts".into(),
            resource_version: "7".into(),
            created_at: None,
            labels: Default::default(),
            driver: DriverKind::StatefulSet,
            layout: Layout::Menagerie,
            chain: vec![],
            stateful_set: None,
            beside: vec![],
            size: None,
            caught_up: true,
            troubles: vec![],
            default_opens: None,
            evidence: vec![],
            replicas: 0,
            updated_replicas: 0,
            rolling_out: false,
            outdated: 0,
            settings_written: None,
            served: Default::default(),
            update_strategy: "RollingUpdate".into(),
            rollout_hold: None,
            membership: Default::default(),
            idle_finalizer: None,
            image: Some("registry:5000/library/zookeeper:3.9.4-jre-17".into()),
            client_port: 2181,
            admin_port: Some(8080),
            startup: Default::default(),
            client_endpoint: None,
            shared_services: vec![],
            members: vec![],
            asks: Default::default(),
            spare_volumes: vec![],
            volumes_go_by: None,
            volumes_go_with_members: None,
            stopped: None,
            formed: Some(true),
            super_secret: None,
            events: vec![],
            seen_at: NOON,
        },
        probes: Probes::new(),
        view: None,
        config: None,
        previous: None,
        silent_since: None,
        now: NOON,
    }
}

#[derive(Clone)]
pub struct Example {
    observed: ObservedEnsemble,
    probes: Probes,
    view: Option<Vec<MyId>>,
    config: Option<Committed>,
    previous: Option<EnsembleStatus>,
    silent_since: Option<Timestamp>,
    now: Timestamp,
}

impl Example {
    pub fn packaged(mut self) -> Self {
        self.observed.driver = DriverKind::OpenSaola;
        self
    }

    /// Returns the observed Kubernetes objects.
    pub fn observed(self) -> ObservedEnsemble {
        self.observed
    }

    /// Adds `count` members to the StatefulSet, all of them followers.
    pub fn voters(mut self, count: u16) -> Self {
        self.observed.replicas = count;
        for myid in 1..=count as u8 {
            self = self.member(myid, true);
        }
        self
    }

    /// Adds a pod beyond the StatefulSet's replica count.
    pub fn beyond(self, myid: MyId) -> Self {
        self.member(myid, false)
    }

    fn member(mut self, myid: MyId, wanted: bool) -> Self {
        let pod = self.pod(myid);
        let facts = PodFacts {
            uid: format!("uid-{myid}"),
            phase: "Running".into(),
            ready: true,
            started_at: Some(self.now.plus_ms(-3_600_000)),
            ..PodFacts::default()
        };
        let ordinal = u16::from(myid) - 1;
        self.observed.members.push(ObservedMember {
            myid,
            ordinal,
            pod,
            wanted,
            peer_type: PeerType::Participant,
            facts: Some(facts),
            volume: None,
            mounts: Default::default(),
            names: Default::default(),
        });
        self.says(myid, Mode::Follower)
    }

    pub fn leader(self, myid: MyId) -> Self {
        self.says(myid, Mode::Leader)
    }

    pub fn says(self, myid: MyId, mode: Mode) -> Self {
        let srvr = Srvr {
            version: "3.9.7".into(),
            zxid: ZXID,
            latency_avg_ms: 0.4,
            latency_max_ms: 12.0,
            connections: 5,
            outstanding: 0,
            znodes: 400,
        };
        self.answers(myid, Answer::Serving { mode, srvr })
    }

    pub fn answers(mut self, myid: MyId, answer: Answer) -> Self {
        let (pod, now) = (self.pod(myid), self.now);
        let uid = self.facts(myid).map_or_else(|| format!("uid-{myid}"), |facts| facts.uid.clone());
        self.probes.entry(pod).or_default().learn(&uid, PATIENCE_MS, now, answer, Source::Srvr);
        self
    }

    pub fn not_serving(self, myid: MyId) -> Self {
        self.answers(myid, Answer::NotServing)
    }

    pub fn refusing(self, myid: MyId) -> Self {
        self.answers(myid, Answer::Refused)
    }

    pub fn unreachable(mut self, myid: MyId) -> Self {
        let pod = self.pod(myid);
        self.probes.remove(&pod);
        self.answers(myid, Answer::NoWay("no route to host".into()))
    }

    /// Removes the member's pod.
    pub fn down(mut self, myid: MyId) -> Self {
        self.place(myid).facts = None;
        self
    }

    pub fn pod_is(mut self, myid: MyId, change: impl FnOnce(&mut PodFacts)) -> Self {
        if let Some(facts) = &mut self.place(myid).facts {
            change(facts);
        }
        self
    }

    pub fn observer(mut self, myid: MyId) -> Self {
        self.place(myid).peer_type = PeerType::Observer;
        self.says(myid, Mode::Observer)
    }

    /// Sets a committed configuration that was just read. `hosts` are the voters, starting at ID 1.
    pub fn configured(mut self, hosts: &[&str], votes: Votes) -> Self {
        let voters = (1..).zip(hosts).map(|(myid, host)| (myid, (*host).to_owned())).collect();
        self.config = Some(Committed { at: self.now, voters, observers: vec![], votes });
        self
    }

    /// Makes the committed configuration `ms` older, so that it predates the voting view.
    pub fn read_before(mut self, ms: i64) -> Self {
        self.config = self.config.map(|config| Committed { at: config.at.plus_ms(-ms), ..config });
        self
    }

    pub fn digest_mismatches(self, myid: MyId, transactions: u64) -> Self {
        self.mntr(myid, Mntr { digest_mismatches: Some(transactions), ..Mntr::default() }, Source::Mntr)
    }

    /// Records a member's `mntr` values and their source.
    pub fn mntr(mut self, myid: MyId, value: Mntr, from: Source) -> Self {
        let (pod, at) = (self.pod(myid), self.now);
        self.probes.entry(pod).or_default().told(Seen { value, at, from });
        self
    }

    pub fn surveyed(mut self, myid: MyId, survey: Survey) -> Self {
        self.probes.entry(self.pod(myid)).or_default().survey = survey;
        self
    }

    pub fn started(mut self, startup: Startup) -> Self {
        self.observed.startup = startup;
        self
    }

    /// Sets the reported voting view.
    pub fn voting_view(mut self, view: &[MyId]) -> Self {
        self.view = Some(view.to_vec());
        self
    }

    pub fn quorum_size(mut self, myid: MyId, size: u16) -> Self {
        let (pod, at) = (self.pod(myid), self.now);
        let value = Mntr { quorum_size: Some(size), ..Mntr::default() };
        self.probes.entry(pod).or_default().mntr = Some(Seen { value, at, from: Source::Mntr });
        self
    }

    /// Edits the member's last `srvr` response, and updates its zxid history to match.
    pub fn srvr(mut self, myid: MyId, change: impl FnOnce(&mut Srvr)) -> Self {
        let pod = self.pod(myid);
        let memory = self.probes.get_mut(&pod).unwrap();
        let seen = memory.srvr.as_mut().unwrap();
        change(&mut seen.value);
        memory.trail.last_mut().unwrap().1 = seen.value.zxid;
        self
    }

    pub fn stood(mut self, myid: MyId, ms_ago: i64, zxid: Zxid) -> Self {
        let (pod, at) = (self.pod(myid), self.now.plus_ms(-ms_ago));
        self.probes.get_mut(&pod).unwrap().trail.insert(0, (at, zxid));
        self
    }

    /// Sets the member's crash log, as if it was just read.
    pub fn logged(mut self, myid: MyId, words: LastWords) -> Self {
        let (pod, now) = (self.pod(myid), self.now);
        self.probes.entry(pod).or_default().last_words = Some((now, words));
        self
    }

    /// Gives the member a volume, a pod IP and the host name that its peers use.
    pub fn placed(mut self, myid: MyId, claim: &str, ip: &str) -> Self {
        let pod = self.pod(myid);
        let place = self.place(myid);
        let volume = Volume { claim: claim.into(), phase: "Bound".into(), size: Some("10Gi".into()), storage_class: None, deleting: false };
        (place.volume, place.names.host) = (Some(volume), pod);
        self.pod_is(myid, |facts| facts.ip = Some(ip.into()))
    }

    pub fn silent_cluster(mut self) -> Self {
        self.silent_since = Some(self.now);
        self
    }

    pub fn rolling_out(mut self) -> Self {
        self.observed.rolling_out = true;
        self
    }

    pub fn service_shared(mut self, service: &str, with: &str) -> Self {
        self.observed.shared_services.push((service.into(), with.into()));
        self
    }

    /// Makes this an ensemble created by Menagerie that isn't marked as having served.
    pub fn unnoted(mut self) -> Self {
        self.observed.formed = Some(false);
        self
    }

    pub fn settings_written(mut self) -> Self {
        self.observed.settings_written = Some(NOON);
        self
    }

    pub fn waits_for_a_restart(mut self, outdated: u16) -> Self {
        (self.observed.outdated, self.observed.update_strategy) = (outdated, "OnDelete".into());
        self
    }

    pub fn without_an_admin_server(self) -> Self {
        self.voting_view(&[])
    }

    pub fn stopped(mut self) -> Self {
        self.observed.replicas = 0;
        self.observed.members.iter_mut().for_each(|member| member.wanted = false);
        let members = self.observed.members.len() as u16;
        self.observed.stopped = Some(Stopped { members, noted: true, since: None, by: Some("mei".into()) });
        self
    }

    /// Removes the record that the ensemble was stopped on purpose.
    pub fn unasked(mut self) -> Self {
        self.observed.stopped = None;
        self
    }

    /// Advances the clock by `ms`. The current status becomes the previous one.
    pub fn later(mut self, ms: i64) -> Self {
        self.previous = Some(self.status());
        self.now = self.now.plus_ms(ms);
        self
    }

    pub fn status(&self) -> EnsembleStatus {
        project(&self.observed, &self.probes, &self.told(), self.previous.as_ref(), self.silent_since, self.now)
    }

    /// Returns the maintenance that explains the ensemble's health, given its open operation, if any.
    pub fn underway(&self, held: Option<(ActionKind, OperationState)>) -> Option<Underway> {
        let held = held.map(|(action, state)| self.operation(action, state));
        underway::of(&self.status(), &self.observed, &self.told(), held.as_ref(), self.now)
    }

    pub fn operation(&self, action: ActionKind, state: OperationState) -> OperationRow {
        OperationRow {
            id: OperationId("1".into()),
            ensemble: self.observed.name.clone(),
            action,
            sizes: None,
            state,
            done: 0,
            steps: 5,
            asked_by: "mei".into(),
            asked_at: NOON,
            ended_at: None,
        }
    }

    pub fn created(mut self, ms_ago: i64) -> Self {
        self.observed.created_at = Some(self.now.plus_ms(-ms_ago));
        self
    }

    fn told(&self) -> Told {
        let all = self.observed.members.iter().filter(|m| m.wanted && m.peer_type == PeerType::Participant).map(|m| m.myid);
        let view = self.view.clone().unwrap_or_else(|| all.collect());
        Told { config: self.config.clone(), view: Some((NOON, view)), list_of: None }
    }

    fn pod(&self, myid: MyId) -> String {
        format!("{}-{}", self.observed.name.name, myid - 1)
    }

    fn place(&mut self, myid: MyId) -> &mut ObservedMember {
        self.observed.members.iter_mut().find(|m| m.myid == myid).unwrap()
    }

    fn facts(&self, myid: MyId) -> Option<&PodFacts> {
        self.observed.members.iter().find(|m| m.myid == myid)?.facts.as_ref()
    }
}
