//! Plans a restart that the owner performs.
//!
//! The owner is triggered once and restarts by ordinal, regardless of the leader. It waits for pod
//! readiness rather than for a quorum, and can't be paused. Every voter must therefore be serving
//! beforehand.
//!
//! # Invariants
//!
//! - No restart is requested that would do nothing, or stop several members at once.

use menagerie_model::{
    actions::{
        intent::Intent,
        restart::{PlannedPod, RestartBy, RestartFact, RestartTrigger},
    },
    ensemble::{
        driver::ScalingMethod, member::Member, operator_problem::OperatorProblem,
        storage::Termination,
    },
    plan::{DiffLine, Guard, GuardFact, Plan, Step},
};

use super::{quorum_stops, rejoin_s, writes_pause};
use crate::{
    assemble, context::PlanContext, data_loss, guards, restart::trigger::triggers,
    simulation::QuorumSimulation,
};

/// Time from the trigger until the first pod terminates (measured: under a second if an operator
/// reacts, and a minute to establish that none does).
const TRIGGER_S: u16 = 2;
/// The longest election in such a restart (measured: 1 to 6 s, because the next pod terminated
/// before the previous one had rejoined).
const ELECTION_S: u16 = 6;
/// The election time if Ready may only mean an open port, as in third-party StatefulSets. A second
/// member then stops before the first serves (measured: 28 s without a leader for three members on
/// a busy machine).
const UNKNOWN_PROBE_ELECTION_S: u16 = 15;

pub(super) fn plan(cx: &PlanContext<'_>, by: RestartBy) -> Plan {
    let mut guards = guards::common(cx);
    guards.extend(guards::operator_problems(cx, OperatorProblem::blocks_operator_restart));
    guards.extend(guards::voters_serve(cx, &[]));
    let mut sim = QuorumSimulation::new(cx);
    match triggers(cx, by) {
        // Another guard already reports the unknown owner.
        Err(_) if cx.is_foreign() => {}
        Err(reason) => guards.push(Guard::blocks(RestartFact::NoTrigger { reason })),
        Ok(triggers) if !cx.is_stopped() => {
            guards.extend(data_loss::guards(cx, Termination::RollingOnReady));
            guards.extend(limitations(cx, &triggers));
            simulate(&mut sim, cx, &triggers);
        }
        Ok(_) => {}
    }
    assemble(cx, Intent::Restart { by }, guards, sim.finish())
}

/// Warns of the drawbacks compared with a restart by Menagerie.
fn limitations(cx: &PlanContext<'_>, triggers: &[RestartTrigger]) -> Vec<Guard> {
    let voters = cx.voters().count() as u16;
    let pause = match voters {
        0..=2 => writes_pause(cx),
        _ if quorum_stops(cx).is_some() => quorum_stops(cx),
        _ => {
            let per_election_s = if cx.status.scaling == ScalingMethod::Other {
                UNKNOWN_PROBE_ELECTION_S
            } else {
                ELECTION_S
            };
            Some(Guard::warns(RestartFact::WritesPause { seconds: per_election_s * (voters - 1) }))
        }
    };
    let mut guards = Vec::new();
    for trigger in triggers {
        if let RestartTrigger::Action { cluster, .. } = trigger {
            let object = format!("ZookeeperCluster {cluster}");
            guards.push(Guard::warns(RestartFact::TriggerIgnored { object }));
            break;
        }
    }
    if voters > 1 {
        guards.push(Guard::warns(RestartFact::LeaderNotLast { elections: voters }));
    }
    guards.push(Guard::warns(GuardFact::Restart(RestartFact::CannotPause)));
    guards.extend(pause);
    guards
}

fn simulate(sim: &mut QuorumSimulation, cx: &PlanContext<'_>, triggers: &[RestartTrigger]) {
    sim.push(Step::Recheck, 1);
    for trigger in triggers {
        let members: Vec<&Member> =
            cx.status.members.iter().filter(|member| trigger.restarts(member)).collect();
        let pods: Vec<PlannedPod> = members
            .iter()
            .filter_map(|member| {
                Some(PlannedPod {
                    pod: member.pod.clone(),
                    uid: member.facts.as_ref()?.uid.clone(),
                })
            })
            .collect();
        sim.push(Step::TriggerRestart { trigger: trigger.clone(), pods: pods.clone() }, TRIGGER_S);
        let (object, lines) = trigger_diff(trigger);
        let (kind, name) = object.split_once(' ').unwrap_or((&object, ""));
        sim.record_write(format!("{kind} {}/{name}", cx.status.name.namespace), lines);
        // Show the highest ordinal as restarting, because the owner starts there. The others follow
        // within the same step.
        let first = members.iter().map(|member| member.myid).max().unwrap_or(1);
        let estimate_s =
            (pods.len() as u16).saturating_mul(rejoin_s(cx)).saturating_add(cx.pace.steady_s);
        sim.restart(Step::AwaitRestart { object: trigger.object(), pods }, first, estimate_s);
    }
    sim.push(Step::Watch { seconds: cx.pace.watch_s }, cx.pace.watch_s);
}

/// Returns the diff that adds `line` under these YAML keys.
fn nested(keys: &[&str], line: &str) -> Vec<DiffLine> {
    let mut lines = Vec::new();
    for (depth, key) in keys.iter().enumerate() {
        lines.push(DiffLine::Same(format!("{}{key}:", "  ".repeat(depth))));
    }
    lines.push(DiffLine::Added(format!("{}{line}", "  ".repeat(keys.len()))));
    lines
}

/// Returns the object that the trigger writes, and the diff.
fn trigger_diff(trigger: &RestartTrigger) -> (String, Vec<DiffLine>) {
    match trigger {
        RestartTrigger::Flag { .. } => {
            let mut lines = nested(&["metadata", "annotations"], "menagerie.dev/restart: …");
            lines.extend(nested(&["spec"], "triggerRollingRestart: true"));
            (trigger.object(), lines)
        }
        RestartTrigger::Action { middleware, .. } => {
            let mut lines = nested(&["spec"], "baseline: zookeeper-restart");
            lines.push(DiffLine::Added(format!("  middlewareName: {middleware}")));
            (format!("MiddlewareAction {middleware}-restart-…"), lines)
        }
        RestartTrigger::Parameter { .. } => {
            let line = "menagerie.dev/restart: …";
            (trigger.object(), nested(&["spec", "parameters", "pod", "annotations"], line))
        }
        RestartTrigger::Template { .. } => {
            let line = "kubectl.kubernetes.io/restartedAt: (time of the request)";
            (trigger.object(), nested(&["spec", "template", "metadata", "annotations"], line))
        }
    }
}

#[cfg(test)]
mod tests;
