//! English messages about restart methods, and about restarts that the ensemble's owner performs.

use menagerie_model::{
    actions::restart::{RestartTrigger, TriggerBlocker},
    ensemble::driver::{DriverKind, RolloutBlocker},
    operations::FailureReason,
    plan::GuardFact,
};

use super::{super::restart::RestartMessages, count, time::TIME};

pub const RESTART: RestartMessages = RestartMessages {
    method: "Restart method",
    method_note: "Menagerie's own is the safest",
    server: "Menagerie, leader last",
    server_hint: "One pod at a time, each only when all voters are synced. At most one election. Can be paused.",
    owner,
    owner_hint,
    annotation: "Pod annotation",
    annotation_hint: "Set in the Middleware's parameters. Kubernetes replaces the pods, highest number first.",
    unavailable,
};

pub const AWAIT_NOTE: &str = "Checks that every pod is new, all members are up and one leads. Operator status is ignored.";

const fn owner(driver: DriverKind) -> &'static str {
    match driver {
        DriverKind::Pravega => "The pravega operator",
        DriverKind::OpenSaola => "OpenSaola's restart action",
        DriverKind::Stackable | DriverKind::StatefulSet | DriverKind::Foreign => "Kubernetes rollout",
    }
}

const fn owner_hint(driver: DriverKind) -> &'static str {
    match driver {
        DriverKind::Pravega => "Sets triggerRollingRestart. Highest number first, regardless of the leader; can't be paused.",
        DriverKind::OpenSaola => {
            "Supported only by HarmonyCloud's operator. If nothing happens within a minute, the step fails and cleans up."
        }
        DriverKind::Stackable | DriverKind::StatefulSet | DriverKind::Foreign => {
            "Same as kubectl rollout restart. Highest number first, regardless of the leader; can't be paused."
        }
    }
}

fn unavailable(reason: &TriggerBlocker) -> String {
    match reason {
        TriggerBlocker::Unsupported => "Not supported for this ensemble.".into(),
        TriggerBlocker::NoStatefulSet => "There is no StatefulSet, so nothing would be restarted.".into(),
        TriggerBlocker::NoCluster => "There is no ZookeeperCluster below the Middleware, so nothing would be restarted.".into(),
        TriggerBlocker::Name { name } => format!("The name “{name}” is not safe: OpenSaola passes it to a shell."),
        TriggerBlocker::Rollout(RolloutBlocker::OnDelete) => "The StatefulSet's update strategy is OnDelete: nothing would happen.".into(),
        TriggerBlocker::Rollout(RolloutBlocker::Partition { from }) => {
            format!("The StatefulSet's update strategy has partition {from}: members below that number would not restart.")
        }
        TriggerBlocker::Rollout(RolloutBlocker::Parallel { at_once }) => {
            format!("The StatefulSet's update strategy has maxUnavailable {at_once}: several members would be down at once.")
        }
        TriggerBlocker::Rollout(RolloutBlocker::NoReadinessProbe) => {
            "The StatefulSet has no readiness probe: Kubernetes would replace all pods within seconds, and the ensemble would go down."
                .into()
        }
    }
}

pub fn guard(fact: &GuardFact) -> String {
    match fact {
        GuardFact::SizeUnsettled { object, declared, replicas, voters } => {
            let voters = count(*voters, "member has", "members have");
            format!("{object} is between two sizes: it declares {declared}, its StatefulSet wants {replicas}, and {voters} a vote.")
        }
        GuardFact::NoTrigger { reason } => unavailable(reason),
        GuardFact::TriggerIgnored { object } => format!("It may have no effect: it only sets an annotation on {object}."),
        GuardFact::LeaderNotLast { elections } => {
            format!("The leader may not restart last: up to {}.", count(*elections, "election", "elections"))
        }
        GuardFact::CannotPause => "It can't be paused once started.".into(),
        _ => String::new(),
    }
}

pub fn note(fact: &GuardFact) -> String {
    match fact {
        GuardFact::SizeUnsettled { .. } => "Its operator is still scaling it. Wait until that has finished.".into(),
        GuardFact::NoTrigger { .. } => "Let Menagerie restart the members instead.".into(),
        GuardFact::TriggerIgnored { .. } => {
            "The public pravega operator ignores it. If no pod changes within a minute, the step fails and the annotation is removed."
                .into()
        }
        GuardFact::LeaderNotLast { .. } => {
            "Highest number first; the next pod follows as soon as the last one is Ready, which may be before it has rejoined the quorum."
                .into()
        }
        GuardFact::CannotPause => "It continues even if a voter is lost.".into(),
        _ => String::new(),
    }
}

pub fn step(trigger: &RestartTrigger) -> String {
    match trigger {
        RestartTrigger::Flag { .. } => format!("Set the restart trigger in {}", trigger.object()),
        RestartTrigger::Action { .. } => format!("Request a restart of {} from OpenSaola", trigger.object()),
        RestartTrigger::Parameter { .. } | RestartTrigger::Template { .. } => format!("Annotate the pods of {}", trigger.object()),
    }
}

pub const fn step_note(trigger: &RestartTrigger) -> &'static str {
    match trigger {
        RestartTrigger::Flag { .. } => "Sets spec.triggerRollingRestart. Reverted if nothing has changed after a minute.",
        RestartTrigger::Action { .. } => {
            "Creates a MiddlewareAction. If no pod has changed after a minute, its annotations on the ZookeeperCluster are removed."
        }
        RestartTrigger::Parameter { .. } => "Reverted if nothing has changed after a minute.",
        RestartTrigger::Template { .. } => "Sets kubectl.kubernetes.io/restartedAt in the template, like kubectl rollout restart.",
    }
}

/// Describes a restart trigger that no operator reacted to.
pub fn trigger_ignored(failure: &FailureReason) -> String {
    let FailureReason::TriggerIgnored { object, after_s, removed } = failure else { return String::new() };
    let time = (TIME.duration)(u64::from(*after_s) * 1000);
    let cleanup = if removed.is_empty() { "No cleanup was needed.".to_owned() } else { format!("Cleaned up: {}.", removed.join(", ")) };
    format!("No operator reacted to the restart of {object} within {time}. {cleanup} Let Menagerie restart it.")
}
