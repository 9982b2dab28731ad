//! Chooses the sentences of a [`Verdict`](crate::health::Verdict), so that all languages give the
//! same advice.

use menagerie_model::{
    EnsembleStatus, Health, Maintenance, Member, MemberState, MyId, Timestamp,
    ensemble::{driver::ScalingMethod, finding::Finding},
};

/// How long an election and the sync after it may take.
const ELECTION_MS: i64 = 30_000;

pub enum Headline<'a> {
    Maintenance(Maintenance),
    DataVanished(Timestamp),
    RolloutLosesData,
    TwoLeaders(&'a [MyId]),
    SeparateServers,
    /// The members have a quorum, but none serves a new client.
    Unserved,
    NoQuorum,
    ReadOnly,
    LeaderUnreachable,
    Unknown,
    Stopped {
        since: Option<Timestamp>,
        by: Option<&'a str>,
    },
    SingleMember,
    /// The voters that a weighted quorum can't lose.
    CriticalVoters(Vec<MyId>),
    NoSpareVoter,
    SpareVoters(u16),
}

impl<'a> Headline<'a> {
    pub fn choose(status: &'a EnsembleStatus) -> Self {
        if let Some(maintenance) = status.maintenance {
            return Self::Maintenance(maintenance);
        }
        match status.cause() {
            Some(Finding::DataVanished { loss }) => return Self::DataVanished(loss.after.at),
            Some(Finding::RolloutLosesData { .. }) => return Self::RolloutLosesData,
            _ => {}
        }
        if let Some(split) = status.findings.iter().find(|finding| finding.is_split()) {
            return if let Finding::TwoLeaders { members } = split {
                Self::TwoLeaders(members)
            } else {
                Self::SeparateServers
            };
        }
        match (status.health, status.fault_tolerance()) {
            (Health::NoQuorum, _)
                if status.members.iter().any(|member| member.state == MemberState::ReadOnly) =>
            {
                Self::ReadOnly
            }
            (Health::NoQuorum, _) => Self::NoQuorum,
            (Health::Unknown, _) if status.findings.contains(&Finding::LeaderUnreachable) => {
                Self::LeaderUnreachable
            }
            (Health::Unknown, _) => Self::Unknown,
            (Health::Stopped, _) => {
                let recorded = status.findings.iter().find_map(|finding| match finding {
                    Finding::Stopped { since, by, .. } => {
                        Some(Self::Stopped { since: *since, by: by.as_deref() })
                    }
                    _ => None,
                });
                recorded.unwrap_or(Self::Stopped { since: None, by: None })
            }
            _ if status.findings.iter().any(Finding::leaves_clients_unserved) => Self::Unserved,
            (Health::Healthy, _) if status.quorum.voters == 1 => Self::SingleMember,
            (_, Some(0) | None)
                if !status.critical_voters().is_empty() && status.weights.is_some() =>
            {
                Self::CriticalVoters(status.critical_voters())
            }
            (_, Some(0) | None) => Self::NoSpareVoter,
            (_, Some(n)) => Self::SpareVoters(n),
        }
    }
}

pub enum Detail {
    Split,
    LeaderUnreachable,
    Unknown,
    Stopped,
    SingleMember,
    Weighted,
    Majority,
}

impl Detail {
    pub fn choose(status: &EnsembleStatus) -> Self {
        match status.health {
            _ if status.findings.iter().any(Finding::is_split) => Self::Split,
            Health::Unknown if status.findings.contains(&Finding::LeaderUnreachable) => {
                Self::LeaderUnreachable
            }
            Health::Unknown => Self::Unknown,
            Health::Stopped => Self::Stopped,
            Health::Healthy if status.quorum.voters == 1 => Self::SingleMember,
            _ if status.weights.is_some() => Self::Weighted,
            _ => Self::Majority,
        }
    }
}

pub enum Advice<'a> {
    ScaleBack { voters: u16, object: &'a str },
    FixRootCause(&'a Finding),
    AwaitMaintenance,
    Start,
    CheckNetwork,
    AwaitElection,
    ReadLogs,
    RestoreQuorum(Vec<MyId>),
    RestoreVoter(Vec<MyId>),
    AddRedundancy,
    ReadFindings,
    Nothing,
    RaiseHeap,
    AwaitSync,
}

impl<'a> Advice<'a> {
    pub fn choose(status: &'a EnsembleStatus, now: Timestamp) -> Self {
        if let Some(loss) = status.cause().filter(|cause| cause.is_loss()) {
            return Self::FixRootCause(loss);
        }
        if let Some((voters, object)) = status.scaled_below_quorum() {
            return Self::ScaleBack { voters, object };
        }
        if let Some(cause) =
            status.findings.iter().find(|finding| finding.is_root_cause() || finding.is_split())
        {
            return Self::FixRootCause(cause);
        }
        let lost = voter_ids(status, |member| {
            !member.state.is_serving() && member.state != MemberState::Stopped
        });
        let could_elect =
            status.votes().has_quorum(&voter_ids(status, |member| member.state.responds()));
        match status.health {
            _ if status.maintenance.is_some() => Self::AwaitMaintenance,
            Health::Stopped => Self::Start,
            Health::Unknown => status
                .findings
                .iter()
                .find(|finding| matches!(finding, Finding::Address { .. }))
                .map_or(Self::CheckNetwork, Self::FixRootCause),
            Health::NoQuorum if could_elect && status.since.plus_ms(ELECTION_MS) > now => {
                Self::AwaitElection
            }
            Health::NoQuorum if could_elect || lost.is_empty() => Self::ReadLogs,
            Health::NoQuorum => {
                Self::RestoreQuorum(voter_ids(status, |member| !member.state.responds()))
            }
            _ if !lost.is_empty() => Self::RestoreVoter(lost),
            Health::Healthy
                if status.quorum.voters == 1 && status.scaling == ScalingMethod::Menagerie =>
            {
                Self::AddRedundancy
            }
            Health::Healthy if !status.findings.is_empty() => Self::ReadFindings,
            Health::Healthy => Self::Nothing,
            _ => Self::while_all_serve(status),
        }
    }

    fn while_all_serve(status: &'a EnsembleStatus) -> Self {
        match status
            .findings
            .iter()
            .find(|finding| finding.is_data_difference() || finding.leaves_clients_unserved())
        {
            Some(cause) => Self::FixRootCause(cause),
            None if status.is_low_on_heap() => Self::RaiseHeap,
            None if status
                .findings
                .iter()
                .any(|finding| matches!(finding, Finding::MemberLags { .. })) =>
            {
                Self::AwaitSync
            }
            None => Self::ReadFindings,
        }
    }
}

pub enum Avoid {
    DeletingVolumes,
    AnyDisruption,
    Restarting(Vec<MyId>),
    HeapPressure,
    LosingAnotherVoter,
    ChangesWhileUnknown,
    Nothing,
}

impl Avoid {
    pub fn choose(status: &EnsembleStatus) -> Self {
        match status.health {
            _ if status.findings.iter().any(Finding::is_split)
                || status.cause().is_some_and(Finding::is_loss) =>
            {
                Self::AnyDisruption
            }
            Health::NoQuorum
                if status.scaled_below_quorum().is_some()
                    || status.findings.iter().any(Finding::is_root_cause) =>
            {
                Self::DeletingVolumes
            }
            Health::NoQuorum => Self::AnyDisruption,
            Health::AtRisk if status.findings.iter().any(Finding::leaves_clients_unserved) => {
                Self::DeletingVolumes
            }
            Health::AtRisk => Self::Restarting(voter_ids(status, Member::keeps_serving)),
            Health::Degraded if status.is_low_on_heap() => Self::HeapPressure,
            Health::Degraded => Self::LosingAnotherVoter,
            Health::Unknown => Self::ChangesWhileUnknown,
            Health::Healthy | Health::Stopped => Self::Nothing,
        }
    }
}

fn voter_ids(status: &EnsembleStatus, predicate: impl Fn(&Member) -> bool) -> Vec<MyId> {
    status
        .members
        .iter()
        .filter(|member| member.votes() && predicate(member))
        .map(|member| member.myid)
        .collect()
}
