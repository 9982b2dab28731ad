//! Evaluates alert rules at one point in time.

use std::sync::Arc;

use menagerie_model::{
    EnsembleStatus, Health, MemberState, Timestamp,
    alert::{Evidence, InForce, Rule},
    ensemble::gauge::Gauge,
    fleet::ClusterState,
};

/// The result of evaluating a rule once.
#[derive(Clone, Debug, PartialEq)]
pub enum Sign {
    /// The rule's condition is met.
    Holds(Evidence),
    /// The condition is met, but another alert covers it. Its timer runs, but it doesn't fire.
    Covered,
    /// The state is unknown, or the value is just short of the limit. The alert neither fires nor resolves.
    Undecided,
    /// The condition is not met.
    Clear,
}

/// How far a value must move back from the limit for its alert to resolve, as a fraction of the limit.
const BAND: f64 = 0.1;

impl Sign {
    /// Returns the result for a rule that needs no evidence.
    pub const fn plain(holds: bool) -> Self {
        if holds { Self::Holds(Evidence::Plain) } else { Self::Clear }
    }
}

/// Evaluates a rule for one ensemble. `has_cluster_alert` means that an alert on its cluster explains why its health is unknown.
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

/// Evaluates a health rule. Worse health also meets the milder rules, so a flapping verdict counts as one incident.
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
        // A value over the limit hasn't recovered just because its member stopped reporting.
        None if status.health == Health::NoQuorum || status.health == Health::Unknown => Sign::Undecided,
        _ => Sign::Clear,
    }
}

/// Evaluates the two cluster rules: the API server is unreachable, and most of the cluster's ensembles are unreachable at once.
pub fn of_cluster(cluster: &ClusterState, statuses: &[&Arc<EnsembleStatus>]) -> [(Rule, Sign); 2] {
    let count = |which: fn(Health) -> bool| statuses.iter().filter(|status| status.underway.is_none() && which(status.health)).count();
    let (unknown, running) = (count(|health| health == Health::Unknown), count(|health| health != Health::Stopped));
    let is_silent = !cluster.ready || cluster.silent_since.is_some();
    let network = if is_silent { Sign::Undecided } else { Sign::plain(unknown > 1 && unknown * 2 > running) };
    [(Rule::ClusterSilent, Sign::plain(is_silent)), (Rule::Network, network)]
}
