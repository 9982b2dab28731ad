//! Plans a new password for the SASL user of OpenSaola's package.
//!
//! The operator that applies it is closed source. It may replace the pods itself or leave that to
//! Menagerie, so logins judge each member.

use menagerie_model::{
    EnsembleStatus,
    actions::{
        intent::Intent,
        security::{SecurityChange, SecurityFact, SecurityStep, rotation, rotation_secret},
    },
    ensemble::{driver::DriverKind, operator_problem::OperatorProblem, storage::Termination},
    plan::{DiffLine, Guard, Plan, Step},
};

use super::{SecurityInputs, WRITE_S, guard};
use crate::{
    assemble, context::PlanContext, data_loss, guards, restart, rollback,
    simulation::QuorumSimulation, upgrade::operator_pause,
};

/// The time that the operator gets to react. pravega's, from which it descends, reconciles at least
/// every 30 s.
pub const OPERATOR_S: u16 = 35;

/// The state of the password, as logins to the serving members show it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PasswordState {
    pub is_rotating: bool,
    /// The pods that accepted the password: the declared one or, during a rotation, the new one.
    pub accepting: Vec<String>,
}

pub fn applies(status: &EnsembleStatus) -> bool {
    status.driver == DriverKind::OpenSaola
}

/// Plans a rotation. An empty change ends an unfinished one.
pub(super) fn plan(cx: &PlanContext<'_>, change: &SecurityChange, inputs: &SecurityInputs) -> Plan {
    let PasswordState { is_rotating, accepting } = &inputs.password;
    let serving = cx.status.members.iter().filter(|member| member.state.is_serving());
    let refusing: Vec<String> =
        serving.map(|member| member.pod.clone()).filter(|pod| !accepting.contains(pod)).collect();
    let is_new = *change == rotation();
    let fact = match (is_new, is_rotating) {
        (false, _) if *change != SecurityChange::default() => SecurityFact::PlatformOnly,
        (false, false) => SecurityFact::NoChange,
        (true, true) => SecurityFact::FinishRotationFirst,
        (true, false) if !refusing.is_empty() => {
            SecurityFact::PasswordNotAccepted { pods: refusing }
        }
        (false, true) if accepting.is_empty() => SecurityFact::RestoresPassword,
        (true, false) | (false, true) => SecurityFact::NoOverlap,
    };
    let mut guards = preconditions(cx, *is_rotating);
    let mut sim = QuorumSimulation::new(cx);
    if matches!(fact, SecurityFact::NoOverlap | SecurityFact::RestoresPassword) {
        let pause = if fact == SecurityFact::NoOverlap { operator_pause(cx) } else { None };
        guards.extend(pause.or_else(|| restart::writes_pause(cx)));
        simulate(&mut sim, cx, fact == SecurityFact::RestoresPassword);
    }
    guards.extend(inputs.dry_run.clone());
    guards.push(guard(fact));
    assemble(cx, Intent::Security(Box::new(change.clone())), guards, sim.finish())
}

/// Returns the guards of every step. During a rotation one voter may be down, because the new
/// password may have broken it.
pub(super) fn preconditions(cx: &PlanContext<'_>, is_rotating: bool) -> Vec<Guard> {
    let tolerated = match rollback::sole_down_voter(cx) {
        Some(voter) if is_rotating => vec![voter.myid],
        _ => Vec::new(),
    };
    let mut guards = rollback::common_guards(cx, &tolerated);
    guards.extend(guards::operator_problems(cx, OperatorProblem::blocks_upgrade));
    guards.extend(guards::voters_serve(cx, &tolerated));
    guards.extend(data_loss::guards(cx, Termination::Rolling));
    guards
}

fn simulate(sim: &mut QuorumSimulation, cx: &PlanContext<'_>, restores: bool) {
    let namespace = &cx.status.name.namespace;
    let middleware = cx.size.map_or(&cx.status.name.name, |size| &size.name);
    let secret = format!("Secret {namespace}/{}", rotation_secret(middleware));
    let keys = ["previous: (set)".to_owned(), "next: (generated)".to_owned()];
    sim.push(Step::Recheck, 1);
    sim.push(Step::Security(SecurityStep::WritePassword { restores }), OPERATOR_S);
    if !restores {
        sim.record_write(secret.clone(), keys.clone().map(DiffLine::Added).into());
    }
    let key = if restores { "previous" } else { "next" };
    let line = format!("spec.parameters.sasl.password: ({key})");
    sim.record_write(format!("Middleware {namespace}/{middleware}"), vec![DiffLine::Added(line)]);
    restart::simulate_all(sim, cx);
    sim.push(Step::Security(SecurityStep::EndRotation), WRITE_S);
    sim.record_write(secret, keys.map(DiffLine::Removed).into());
    sim.push(Step::Watch { seconds: cx.pace.watch_s }, cx.pace.watch_s);
}

#[cfg(test)]
mod tests {
    use menagerie_model::plan::GuardFact;

    use super::*;
    use crate::example::ensemble;

    fn inputs(is_rotating: bool, accepting: u8) -> SecurityInputs {
        let accepting = (0..accepting).map(|ordinal| format!("orders-{ordinal}")).collect();
        SecurityInputs {
            password: PasswordState { is_rotating, accepting },
            ..SecurityInputs::default()
        }
    }

    #[test]
    fn logins_decide_between_rotating_finishing_and_restoring() {
        let finish = SecurityChange::default;
        for (change, inputs, expected) in [
            (rotation(), inputs(false, 3), SecurityFact::NoOverlap),
            (
                rotation(),
                inputs(false, 2),
                SecurityFact::PasswordNotAccepted { pods: vec!["orders-2".into()] },
            ),
            (rotation(), inputs(true, 1), SecurityFact::FinishRotationFirst),
            (finish(), inputs(true, 1), SecurityFact::NoOverlap),
            (finish(), inputs(true, 0), SecurityFact::RestoresPassword),
            (finish(), inputs(false, 3), SecurityFact::NoChange),
            (
                SecurityChange { member_sasl: Some(true), ..rotation() },
                inputs(false, 3),
                SecurityFact::PlatformOnly,
            ),
        ] {
            let plan = plan(&ensemble(3).run_by_opensaola().context(), &change, &inputs);
            assert!(plan.guards.contains(&guard(expected)), "{:?}", plan.guards);
            assert_eq!(plan.steps.is_empty(), plan.blocker().is_some());
        }
    }

    #[test]
    fn down_voter_blocks_a_rotation_but_not_the_way_back() {
        let example = ensemble(3).run_by_opensaola().not_serving(2);
        assert!(matches!(
            plan(&example.context(), &rotation(), &inputs(false, 3)).blocker(),
            Some(GuardFact::VoterDown { .. })
        ));
        assert_eq!(
            plan(&example.context(), &SecurityChange::default(), &inputs(true, 0)).blocker(),
            None
        );
    }
}
