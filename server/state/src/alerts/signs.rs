//! Whether each rule holds at this moment.

use std::sync::Arc;

use menagerie_model::{
    EnsembleStatus, Health, MemberState, Timestamp,
    alert::{Evidence, InForce, Rule},
    ensemble::gauge::Gauge,
    fleet::ClusterState,
};

/// What one look shows.
#[derive(Clone, Debug, PartialEq)]
pub enum Sign {
    /// The rule holds.
    Holds(Evidence),
    /// It holds, but another alert says the same or more: its time runs, and it does not fire.
    Covered,
    /// Nobody knows, or its number is just short of the limit: it neither begins nor ends.
    Undecided,
    /// It does not hold.
    Clear,
}

/// An alert ends once its number is so far from its limit.
const BAND: f64 = 0.1;

impl Sign {
    /// Of a rule that says all by itself.
    pub const fn plain(holds: bool) -> Self {
        if holds { Self::Holds(Evidence::Plain) } else { Self::Clear }
    }
}

/// Of a rule about one ensemble. `is_cut_off` says that an alert of its cluster explains why it is unknown.
pub fn of_ensemble(rule: Rule, in_force: InForce, status: &EnsembleStatus, is_cut_off: bool, now: Timestamp) -> Sign {
    match rule.gauge().zip(in_force.limit) {
        _ if status.health == Health::Stopped => Sign::Clear,
        _ if status.underway.is_some() => Sign::Undecided,
        Some((gauge, limit)) => of_number(gauge, limit, status, now),
        None if status.health == Health::Unknown => match rule {
            Rule::Unreachable if is_cut_off => Sign::Covered,
            Rule::Unreachable => Sign::plain(true),
            _ => Sign::Undecided,
        },
        None => of_health(rule, status),
    }
}

/// The worse includes the better, so that a verdict which wavers between them is one trouble.
fn of_health(rule: Rule, status: &EnsembleStatus) -> Sign {
    let holds = match rule {
        Rule::NoQuorum => status.health == Health::NoQuorum,
        Rule::AtRisk => status.health <= Health::AtRisk,
        Rule::MemberDown => status.members.iter().any(|member| !member.state.serves() && member.state != MemberState::Stopped),
        Rule::Degraded => true,
        _ => false,
    };
    match status.findings.first() {
        _ if !holds || status.health > Health::Degraded => Sign::Clear,
        Some(worst) => Sign::Holds(Evidence::Finding(worst.clone())),
        None => Sign::plain(true),
    }
}

fn of_number(gauge: Gauge, limit: u32, status: &EnsembleStatus, now: Timestamp) -> Sign {
    let near = f64::from(limit) * if gauge.runs_out() { 1.0 + BAND } else { 1.0 - BAND };
    match gauge.worst(&status.members, now) {
        Some((member, value)) if gauge.is_beyond(value, limit.into()) => {
            Sign::Holds(Evidence::Number { pod: member.pod.clone(), value: gauge.whole(value), limit })
        }
        Some((_, value)) if gauge.is_beyond(value, near) => Sign::Undecided,
        // A number that was too high has not become better by its member going away.
        None if status.health == Health::NoQuorum || status.health == Health::Unknown => Sign::Undecided,
        _ => Sign::Clear,
    }
}

/// Of the two rules about a cluster, with its ensembles: that its API server is away, and that most of them can't be polled at once.
pub fn of_cluster(cluster: &ClusterState, statuses: &[&Arc<EnsembleStatus>]) -> [(Rule, Sign); 2] {
    let count = |which: fn(Health) -> bool| statuses.iter().filter(|status| status.underway.is_none() && which(status.health)).count();
    let (unknown, running) = (count(|health| health == Health::Unknown), count(|health| health != Health::Stopped));
    let is_silent = !cluster.ready || cluster.silent_since.is_some();
    let network = if is_silent { Sign::Undecided } else { Sign::plain(unknown > 1 && unknown * 2 > running) };
    [(Rule::ClusterSilent, Sign::plain(is_silent)), (Rule::Network, network)]
}
