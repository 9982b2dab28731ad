//! Compares the warnings of two plans that may be days apart.
//!
//! An election or a live figure must not void an approval. Any other difference does, so a new kind
//! of warning is strict by default.

use crate::{
    actions::{
        create::fact::CreateFact, pod_template::PodTemplateFact, restart::RestartFact,
        scheduling::SchedulingFact, settings::SettingsFact,
    },
    ensemble::deployer::DeployerKind,
    kubernetes::node::NodeFit,
    plan::{GuardFact, GuardOutcome, Plan, preflight::PreflightFact},
};

/// Returns the warnings that a person must accept.
pub fn of(plan: &Plan) -> impl Iterator<Item = &GuardFact> {
    plan.guards
        .iter()
        .filter(|guard| guard.outcome == GuardOutcome::Warns && !is_incidental(&guard.fact))
        .map(|guard| &guard.fact)
}

/// Pauses for elections come and go with the leader, and image pulls with the nodes.
const fn is_incidental(warning: &GuardFact) -> bool {
    matches!(
        warning,
        GuardFact::Restart(RestartFact::WritesPause { .. })
            | GuardFact::Restart(RestartFact::LeaderNotLast { .. })
            | GuardFact::Create(CreateFact::ImagePull { .. })
            | GuardFact::Preflight(PreflightFact::ImagePullRequired { always: false, .. })
    )
}

/// Returns whether one of `accepted` is the same warning.
pub fn is_accepted(warning: &GuardFact, accepted: &[GuardFact]) -> bool {
    let warning = normalize(warning);
    accepted.iter().any(|accepted| normalize(accepted) == warning)
}

/// Clears live figures, and sorts the lists whose order depends on the leader.
pub fn normalize(warning: &GuardFact) -> GuardFact {
    let mut warning = warning.clone();
    match &mut warning {
        GuardFact::VoterDown { cause, .. } => *cause = None,
        GuardFact::ClientsConnected { clients } => *clients = 0,
        GuardFact::Scheduling(SchedulingFact::NodesFit { fit })
        | GuardFact::Preflight(PreflightFact::PodUnschedulable { fit, .. }) => {
            *fit = NodeFit::default()
        }
        GuardFact::PodTemplate(PodTemplateFact::HeapPressure { data_mb, .. }) => *data_mb = 0,
        GuardFact::Settings(SettingsFact::InitLimitShort { needed_s, .. }) => *needed_s = 0,
        GuardFact::Preflight(PreflightFact::QuotaExceeded { used, .. }) => used.clear(),
        GuardFact::Restart(RestartFact::QuorumStops { pods })
        | GuardFact::Preflight(PreflightFact::OtherTemplate { pods, .. })
        | GuardFact::Preflight(PreflightFact::PodsResized { pods }) => pods.sort(),
        // The name of a chart includes its version.
        GuardFact::DeployedBy { deployer, .. } if deployer.kind == DeployerKind::HelmChart => {
            deployer.name.clear()
        }
        GuardFact::DataAtRisk(risk) => risk.pods.sort(),
        _ => {}
    }
    warning
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{actions::size::ScaleFact, ensemble::deployer::Deployer};

    #[test]
    fn only_leader_and_live_figures_are_ignored() {
        let stops = |pods: &[&str]| {
            GuardFact::Restart(RestartFact::QuorumStops {
                pods: pods.iter().map(|&pod| pod.into()).collect(),
            })
        };
        let deployed = |kind, name: &str| GuardFact::DeployedBy {
            deployer: Deployer { kind, namespace: None, name: name.into() },
            is_deletion: false,
        };
        for (accepted, fresh, is_same) in [
            (
                deployed(DeployerKind::HelmChart, "zk-1.0.0"),
                deployed(DeployerKind::HelmChart, "zk-1.0.1"),
                true,
            ),
            (
                deployed(DeployerKind::HelmRelease, "orders"),
                deployed(DeployerKind::HelmRelease, "billing"),
                false,
            ),
            (
                GuardFact::ClientsConnected { clients: 3 },
                GuardFact::ClientsConnected { clients: 40 },
                true,
            ),
            (stops(&["zk-0", "zk-1"]), stops(&["zk-1", "zk-0"]), true),
            (
                GuardFact::PodTemplate(PodTemplateFact::HeapPressure { data_mb: 90, heap_mb: 256 }),
                GuardFact::PodTemplate(PodTemplateFact::HeapPressure { data_mb: 91, heap_mb: 256 }),
                true,
            ),
            (stops(&["zk-0"]), stops(&["zk-0", "zk-1"]), false),
            (
                GuardFact::Scale(ScaleFact::RedundancyFalls { from: 2, to: 1 }),
                GuardFact::Scale(ScaleFact::RedundancyFalls { from: 3, to: 1 }),
                false,
            ),
            (
                GuardFact::ClientsConnected { clients: 3 },
                GuardFact::Restart(RestartFact::SingleMemberOutage),
                false,
            ),
        ] {
            assert_eq!(is_accepted(&fresh, &[accepted]), is_same, "{fresh:?}");
        }
    }

    #[test]
    fn new_leader_or_node_adds_no_warning() {
        let pull = |always| {
            GuardFact::Preflight(PreflightFact::ImagePullRequired {
                image: "zookeeper:3.9.4".into(),
                always,
            })
        };
        for (warning, expected) in [
            (GuardFact::Restart(RestartFact::WritesPause { seconds: 2 }), true),
            (pull(false), true),
            (pull(true), false),
            (GuardFact::ClientsConnected { clients: 1 }, false),
        ] {
            assert_eq!(is_incidental(&warning), expected, "{warning:?}");
        }
    }
}
