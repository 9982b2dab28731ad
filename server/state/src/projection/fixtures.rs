//! A builder of ensembles for projection tests: `ensemble("orders").voters(3).leader(2).down(3)`.

#![expect(clippy::unwrap_used, reason = "only tests use these fixtures")]

use std::sync::Arc;

use menagerie_core::observed::{
    CommittedConfig, Inspection, Mode, ObservedEnsemble, ObservedMember, ProbeOutcome, ProbeState,
    Probes, ReportedConfig, Sighting, Sign, Startup,
};
use menagerie_model::{
    EnsembleName, EnsembleStatus, Maintenance, MyId, OperationId, Timestamp, Votes, Zxid,
    actions::ActionKind,
    ensemble::{
        agreement::Comparison,
        diagnostics::Diagnostics,
        driver::{DriverKind, ScalingMethod},
        explanation::ClueSource,
        member::{Mntr, Observation, PeerType, PodFacts, Source, Srvr, Volume},
        stopped::Stopped,
    },
    kubernetes::update_strategy::UpdateStrategy,
    operations::{OperationRow, OperationState},
};

use super::project;
use crate::{
    agreement::{Baseline, DataEvidence, FinishedComparison},
    maintenance,
};

const NOON: Timestamp = Timestamp::from_ms(1_795_442_537_000);
const TIMEOUT_MS: i64 = 8_000;
pub const ZXID: Zxid = Zxid(0x2_0000_0100);

pub fn ensemble(name: &str) -> EnsembleFixture {
    EnsembleFixture {
        observed: ObservedEnsemble {
            name: EnsembleName::new("alpha", "prod", name),
            uid: "sts".into(),
            resource_version: "7".into(),
            created_at: None,
            labels: Default::default(),
            driver: DriverKind::StatefulSet,
            scaling: ScalingMethod::Menagerie,
            chain: vec![],
            stateful_set: None,
            colocated: vec![],
            size: None,
            is_reconciled: true,
            operator_problems: vec![],
            default_password_works: None,
            evidence: vec![],
            replicas: 0,
            updated_replicas: 0,
            rolling_out: false,
            outdated: 0,
            settings_written: None,
            last_known_good: Default::default(),
            update_strategy: UpdateStrategy::RollingUpdate,
            rollout_blocker: None,
            membership: Default::default(),
            stale_finalizer: None,
            image: Some("registry:5000/library/zookeeper:3.9.4-jre-17".into()),
            client_port: 2181,
            admin_port: Some(8080),
            startup: Default::default(),
            client_endpoint: None,
            shared_services: vec![],
            members: vec![],
            requirements: Default::default(),
            spare_volumes: vec![],
            deployer: None,
            volumes_deleted_by: None,
            volumes_deleted_on_scale_by: None,
            stopped: None,
            formed: Some(true),
            super_secret: None,
            addresses: None,
            tenant: None,
            events: vec![],
            seen_at: NOON,
        },
        probes: Probes::new(),
        view: None,
        config: None,
        evidence: DataEvidence::default(),
        previous: None,
        unreachable_since: None,
        now: NOON,
    }
}

#[derive(Clone)]
pub struct EnsembleFixture {
    observed: ObservedEnsemble,
    probes: Probes,
    evidence: DataEvidence,
    view: Option<Vec<MyId>>,
    config: Option<CommittedConfig>,
    previous: Option<EnsembleStatus>,
    unreachable_since: Option<Timestamp>,
    now: Timestamp,
}

impl EnsembleFixture {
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
        for myid in 1..=count as MyId {
            self = self.member(myid, true);
        }
        self
    }

    /// Adds a pod beyond the StatefulSet's replica count.
    pub fn surplus_pod(self, myid: MyId) -> Self {
        self.member(myid, false)
    }

    fn member(mut self, myid: MyId, is_desired: bool) -> Self {
        let pod = self.pod(myid);
        let facts = PodFacts {
            uid: format!("uid-{myid}").into(),
            phase: "Running".into(),
            ready: true,
            started_at: Some(self.now.plus_ms(-3_600_000)),
            ..PodFacts::default()
        };
        let ordinal = myid - 1;
        self.observed.members.push(ObservedMember {
            myid,
            ordinal,
            pod,
            is_desired,
            peer_type: PeerType::Participant,
            facts: Some(Arc::new(facts)),
            volume: None,
            mounts: Default::default(),
            names: Default::default(),
        });
        self.mode(myid, Mode::Follower)
    }

    pub fn leader(self, myid: MyId) -> Self {
        self.mode(myid, Mode::Leader)
    }

    pub fn follower(self, myid: MyId) -> Self {
        self.mode(myid, Mode::Follower)
    }

    pub fn mode(self, myid: MyId, mode: Mode) -> Self {
        let srvr = Srvr {
            version: "3.9.7".into(),
            zxid: ZXID,
            latency_avg_ms: 0.4,
            latency_max_ms: 12.0,
            connections: 5,
            outstanding: 0,
            znodes: 400,
        };
        self.responds(myid, ProbeOutcome::Serving { mode, srvr })
    }

    pub fn responds(mut self, myid: MyId, response: ProbeOutcome) -> Self {
        let pod = self.pod(myid);
        let now = self.now;
        let uid =
            self.facts(myid).map_or_else(|| format!("uid-{myid}"), |facts| facts.uid.to_string());
        self.probes.entry(pod).or_default().record_srvr(
            &uid.into(),
            TIMEOUT_MS,
            now,
            response,
            Source::Srvr,
        );
        self
    }

    pub fn not_serving(self, myid: MyId) -> Self {
        self.responds(myid, ProbeOutcome::NotServing)
    }

    pub fn refusing(self, myid: MyId) -> Self {
        self.responds(myid, ProbeOutcome::Refused)
    }

    pub fn unreachable(mut self, myid: MyId) -> Self {
        let pod = self.pod(myid);
        self.probes.remove(&pod);
        self.responds(myid, ProbeOutcome::NoRoute("no route to host".into()))
    }

    /// Removes the member's pod.
    pub fn down(mut self, myid: MyId) -> Self {
        self.member_mut(myid).facts = None;
        self
    }

    pub fn edit_pod(mut self, myid: MyId, change: impl FnOnce(&mut PodFacts)) -> Self {
        if let Some(facts) = self.member_mut(myid).facts.as_mut().map(Arc::make_mut) {
            change(facts);
        }
        self
    }

    pub fn observer(mut self, myid: MyId) -> Self {
        self.member_mut(myid).peer_type = PeerType::Observer;
        self.mode(myid, Mode::Observer)
    }

    /// Sets a committed configuration that was just read. `hosts` are the voters, starting at ID 1.
    pub fn committed_config(mut self, hosts: &[&str], votes: Votes) -> Self {
        let voters = (1..).zip(hosts).map(|(myid, host)| (myid, (*host).to_owned())).collect();
        self.config = Some(CommittedConfig { at: self.now, voters, observers: vec![], votes });
        self
    }

    /// Makes the committed configuration `ms` older, so that it predates the voting view.
    pub fn backdate_config(mut self, ms: i64) -> Self {
        self.config =
            self.config.map(|config| CommittedConfig { at: config.at.plus_ms(-ms), ..config });
        self
    }

    pub fn digest_mismatches(self, myid: MyId, transactions: u64) -> Self {
        self.mntr(
            myid,
            Mntr { digest_mismatches: Some(transactions), ..Mntr::default() },
            Source::Mntr,
        )
    }

    /// Records a comparison that has just found these groups of members.
    pub fn compared(mut self, groups: &[&[MyId]], is_complete: bool) -> Self {
        let status = self.status();
        let comparison =
            Comparison { groups: groups.iter().map(|group| group.to_vec()).collect(), is_complete };
        let finished = FinishedComparison {
            comparison,
            since: Baseline::of(&status, self.now).unwrap(),
            began_at: self.now,
        };
        self.evidence.record(&finished, &status.voter_ids(), false);
        self
    }

    /// Records a member's `mntr` values and their source.
    pub fn mntr(mut self, myid: MyId, value: Mntr, from: Source) -> Self {
        let pod = self.pod(myid);
        let at = self.now;
        self.probes.entry(pod).or_default().record_mntr(Observation { value, at, from });
        self
    }

    pub fn diagnostics(mut self, myid: MyId, diagnostics: Diagnostics) -> Self {
        self.probes.entry(self.pod(myid)).or_default().diagnostics = diagnostics;
        self
    }

    pub fn startup(mut self, startup: Startup) -> Self {
        self.observed.startup = startup;
        self
    }

    /// Sets the reported voting view.
    pub fn voting_view(mut self, view: &[MyId]) -> Self {
        self.view = Some(view.to_vec());
        self
    }

    pub fn quorum_size(mut self, myid: MyId, size: u16) -> Self {
        let pod = self.pod(myid);
        let at = self.now;
        let value = Mntr { quorum_size: Some(size), ..Mntr::default() };
        self.probes.entry(pod).or_default().mntr =
            Some(Arc::new(Observation { value, at, from: Source::Mntr }));
        self
    }

    /// Edits the member's last `srvr` response, and updates its zxid history to match.
    pub fn srvr(mut self, myid: MyId, change: impl FnOnce(&mut Srvr)) -> Self {
        let pod = self.pod(myid);
        let probe = self.probes.get_mut(&pod).unwrap();
        let sample = probe.srvr.as_mut().unwrap();
        change(&mut sample.value);
        probe.zxid_history.last_mut().unwrap().1 = sample.value.zxid;
        self
    }

    pub fn past_zxid(mut self, myid: MyId, ms_ago: i64, zxid: Zxid) -> Self {
        let pod = self.pod(myid);
        let at = self.now.plus_ms(-ms_ago);
        self.probes.get_mut(&pod).unwrap().zxid_history.insert(0, (at, zxid));
        self
    }

    /// Adds a line of the member's log, as if it was just written and read.
    pub fn logs(self, myid: MyId, sign: Sign) -> Self {
        let sighting =
            Sighting { text: format!("{sign:?}"), sign, at: self.now, source: ClueSource::Log };
        let log_read_at = Some(self.now);
        self.inspection(myid, |inspection| {
            inspection.log_read_at = log_read_at;
            inspection.add(sighting);
        })
    }

    pub fn inspection(self, myid: MyId, change: impl FnOnce(&mut Inspection)) -> Self {
        self.probe(myid, |probe| change(probe.inspection.get_or_insert_default()))
    }

    pub fn probe(mut self, myid: MyId, change: impl FnOnce(&mut ProbeState)) -> Self {
        change(self.probes.entry(self.pod(myid)).or_default());
        self
    }

    pub fn edit_objects(mut self, change: impl FnOnce(&mut ObservedEnsemble)) -> Self {
        change(&mut self.observed);
        self
    }

    pub const fn time(&self) -> Timestamp {
        self.now
    }

    /// Gives the member a volume, a pod IP and the host name that its peers use.
    pub fn volume_and_ip(mut self, myid: MyId, claim: &str, ip: &str) -> Self {
        let pod = self.pod(myid);
        let member = self.member_mut(myid);
        let volume = Volume {
            claim: claim.into(),
            phase: "Bound".into(),
            size: Some("10Gi".into()),
            storage_class: None,
            deleting: false,
        };
        member.volume = Some(volume);
        member.names.host = pod;
        self.edit_pod(myid, |facts| facts.ip = Some(ip.into()))
    }

    pub fn unreachable_cluster(mut self) -> Self {
        self.unreachable_since = Some(self.now);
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
    pub fn not_marked_formed(mut self) -> Self {
        self.observed.formed = Some(false);
        self
    }

    pub fn settings_written(mut self) -> Self {
        self.observed.settings_written = Some(NOON);
        self
    }

    pub fn awaiting_restart(mut self, outdated: u16) -> Self {
        self.observed.outdated = outdated;
        self.observed.update_strategy = UpdateStrategy::OnDelete;
        self
    }

    pub fn without_admin_server(self) -> Self {
        self.voting_view(&[])
    }

    pub fn stopped(mut self) -> Self {
        self.observed.replicas = 0;
        self.observed.members.iter_mut().for_each(|member| member.is_desired = false);
        let members = self.observed.members.len() as u16;
        self.observed.stopped =
            Some(Stopped { members, is_recorded: true, since: None, by: Some("mei".into()) });
        self
    }

    /// Removes the record that the ensemble was stopped on purpose.
    pub fn without_stop_marker(mut self) -> Self {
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
        project(
            &self.observed,
            &self.probes,
            &self.reported(),
            &self.evidence,
            self.previous.as_ref(),
            self.unreachable_since,
            self.now,
        )
    }

    /// Returns the maintenance that explains the ensemble's health, given its open operation, if
    /// any.
    pub fn maintenance(
        &self,
        operation: Option<(ActionKind, OperationState)>,
    ) -> Option<Maintenance> {
        let operation = operation.map(|(action, state)| self.operation(action, state));
        maintenance::detect(
            &self.status(),
            &self.observed,
            &self.reported(),
            operation.as_ref(),
            self.now,
        )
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
            requested_by: "mei".into(),
            requested_at: NOON,
            ended_at: None,
        }
    }

    pub fn created_ago(mut self, ms_ago: i64) -> Self {
        self.observed.created_at = Some(self.now.plus_ms(-ms_ago));
        self
    }

    fn reported(&self) -> ReportedConfig {
        let participants = self
            .observed
            .members
            .iter()
            .filter(|m| m.is_desired && m.peer_type == PeerType::Participant)
            .map(|m| m.myid);
        let view = self.view.clone().unwrap_or_else(|| participants.collect());
        ReportedConfig {
            config: self.config.clone(),
            voting_view: Some((NOON, view)),
            ..ReportedConfig::default()
        }
    }

    fn pod(&self, myid: MyId) -> String {
        format!("{}-{}", self.observed.name.name, myid - 1)
    }

    fn member_mut(&mut self, myid: MyId) -> &mut ObservedMember {
        self.observed.members.iter_mut().find(|m| m.myid == myid).unwrap()
    }

    fn facts(&self, myid: MyId) -> Option<&PodFacts> {
        self.observed.members.iter().find(|m| m.myid == myid)?.facts.as_deref()
    }
}
