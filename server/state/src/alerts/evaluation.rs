//! Evaluates alert rules at one point in time.

use std::sync::Arc;

use menagerie_model::{
    EnsembleStatus, Health, MemberState, Timestamp,
    alerts::{Evidence, Rule, RuleSettings},
    clusters::ClusterState,
    ensemble::client_problem::ClientProblem,
    ensemble::{finding::Finding, gauge::Gauge},
};

use crate::projection::tenant::fullest_quota;

/// The result of evaluating a rule once.
#[derive(Clone, Debug, PartialEq)]
pub enum Evaluation {
    /// The rule's condition is met.
    Active(Evidence),
    /// The condition is met, but another alert covers it. Its timer runs, but it doesn't fire.
    Inhibited,
    /// The state is unknown, or the value is just short of the limit. The alert neither fires nor
    /// resolves.
    Undecided,
    /// The condition is not met.
    Clear,
}

/// How far a value must move back from the limit for its alert to resolve, as a fraction of the
/// limit.
const HYSTERESIS: f64 = 0.1;

impl Evaluation {
    /// Returns the result for a rule that needs no evidence.
    pub const fn from_bool(is_active: bool) -> Self {
        if is_active { Self::Active(Evidence::Plain) } else { Self::Clear }
    }
}

/// Evaluates a rule for one ensemble. `has_cluster_alert` means that an alert on its cluster
/// explains why its health is unknown.
pub fn evaluate_ensemble(
    rule: Rule,
    settings: RuleSettings,
    status: &EnsembleStatus,
    has_cluster_alert: bool,
    now: Timestamp,
) -> Evaluation {
    match rule.gauge().zip(settings.limit) {
        _ if rule == Rule::DataVanished => match status.data_loss() {
            Some(&loss) => Evaluation::Active(Evidence::Finding(Finding::DataVanished { loss })),
            None => Evaluation::Clear,
        },
        _ if status.health == Health::Stopped => Evaluation::Clear,
        _ if status.maintenance.is_some() => Evaluation::Undecided,
        Some((gauge, limit)) => {
            with_client_finding(evaluate_gauge(gauge, limit, status, now), rule, status)
        }
        None if status.health == Health::Unknown => match rule {
            Rule::Unreachable if status.is_partly_visible() => Evaluation::Clear,
            Rule::Unreachable if has_cluster_alert => Evaluation::Inhibited,
            Rule::Unreachable => Evaluation::from_bool(true),
            _ => Evaluation::Undecided,
        },
        None => evaluate_health(rule, status),
    }
}

/// Evaluates a health rule. Worse health also meets the milder rules, so a flapping verdict counts
/// as one incident.
fn evaluate_health(rule: Rule, status: &EnsembleStatus) -> Evaluation {
    let is_active = match rule {
        Rule::NoQuorum => status.health == Health::NoQuorum,
        Rule::AtRisk => status.health <= Health::AtRisk,
        Rule::MemberDown => status
            .members
            .iter()
            .any(|member| !member.state.is_serving() && member.state != MemberState::Stopped),
        Rule::Degraded => true,
        _ => false,
    };
    // Data that has vanished has a rule of its own.
    let worst = status.causes().find(|cause| !matches!(cause, Finding::DataVanished { .. }));
    match worst {
        _ if !is_active || status.health > Health::Degraded => Evaluation::Clear,
        Some(worst) => Evaluation::Active(Evidence::Finding(worst.clone())),
        None => Evaluation::from_bool(rule != Rule::Degraded || status.data_loss().is_none()),
    }
}

fn evaluate_gauge(gauge: Gauge, limit: u32, status: &EnsembleStatus, now: Timestamp) -> Evaluation {
    let factor = if gauge.is_lower_worse() { 1.0 + HYSTERESIS } else { 1.0 - HYSTERESIS };
    let clear_limit = f64::from(limit) * factor;
    let worst = match fullest_quota(status).and_then(ClientProblem::measure) {
        Some((measured, value)) if measured == gauge => Some((&status.name.name, value)),
        _ => gauge.worst(&status.members, now).map(|(member, value)| (&member.pod, value)),
    };
    match worst {
        Some((pod, value)) if gauge.is_worse(value, limit.into()) => {
            Evaluation::Active(Evidence::Number {
                pod: pod.clone(),
                value: gauge.round(value),
                limit,
            })
        }
        Some((_, value)) if gauge.is_worse(value, clear_limit) => Evaluation::Undecided,
        // A value over the limit hasn't recovered just because its member stopped reporting.
        None if status.health == Health::NoQuorum || status.health == Health::Unknown => {
            Evaluation::Undecided
        }
        _ => Evaluation::Clear,
    }
}

/// Gives an active rule about clients its finding as evidence, whose clues name the path or the
/// client.
fn with_client_finding(evaluation: Evaluation, rule: Rule, status: &EnsembleStatus) -> Evaluation {
    let finding = status.findings.iter().find(|finding| match finding {
        Finding::Clients { problem } => Rule::for_clients(*problem) == Some(rule),
        _ => false,
    });
    match (evaluation, finding) {
        (Evaluation::Active(_), Some(finding)) => {
            Evaluation::Active(Evidence::Finding(finding.clone()))
        }
        (evaluation, _) => evaluation,
    }
}

/// Evaluates the two cluster rules: the API server is unreachable, and most of the cluster's
/// ensembles are unreachable at once.
pub fn evaluate_cluster(
    cluster: &ClusterState,
    statuses: &[&Arc<EnsembleStatus>],
) -> [(Rule, Evaluation); 2] {
    let judged = statuses.iter().filter(|status| status.maintenance.is_none());
    let unknown = judged.clone().filter(|status| status.health == Health::Unknown).count();
    let running = judged.filter(|status| status.health != Health::Stopped).count();
    let is_unreachable = !cluster.ready || cluster.unreachable_since.is_some();
    let network = if is_unreachable {
        Evaluation::Undecided
    } else {
        Evaluation::from_bool(unknown > 1 && unknown * 2 > running)
    };
    [(Rule::ClusterSilent, Evaluation::from_bool(is_unreachable)), (Rule::Network, network)]
}
