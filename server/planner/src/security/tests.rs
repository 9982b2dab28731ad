use menagerie_model::{
    actions::{restart::RestartFact, security::TlsChoice},
    plan::GuardOutcome,
};

use super::*;
use crate::example::{Example, ensemble};

fn turn_on_tls() -> SecurityChange {
    SecurityChange {
        tls: Some(TlsChoice::On(CertificateSource::Menagerie)),
        ..SecurityChange::default()
    }
}

fn add_user() -> SecurityChange {
    SecurityChange { add_users: vec!["app".into()], ..SecurityChange::default() }
}

/// Returns the state after `change` has reached the template and the first `restarted` of three
/// pods.
fn state_after(change: &SecurityChange, restarted: u8) -> SecurityState {
    let template = change.apply_to(&Security::default()).unwrap();
    let pod = |ordinal: u8| {
        (
            format!("orders-{ordinal}"),
            if ordinal < restarted { template.clone() } else { Security::default() },
        )
    };
    SecurityState { pods: (0..3).map(pod).collect(), template, is_unreadable: false }
}

fn plan_from(example: &Example, state: &SecurityState, change: &SecurityChange) -> Plan {
    plan(
        &PlanContext { security: Some(state), ..example.context() },
        change,
        &SecurityInputs::default(),
    )
}

fn restarts(plan: &Plan) -> Vec<u16> {
    plan.steps
        .iter()
        .filter_map(|planned| {
            if let Step::RestartMember { myid, .. } = planned.step { Some(myid) } else { None }
        })
        .collect()
}

fn facts(plan: &Plan, outcome: GuardOutcome) -> Vec<SecurityFact> {
    let guards = plan.guards.iter().filter(|guard| guard.outcome == outcome);
    guards
        .filter_map(|guard| {
            if let GuardFact::Security(fact) = &guard.fact { Some(fact.clone()) } else { None }
        })
        .collect()
}

#[test]
fn tls_takes_three_rounds_with_the_leader_last_in_each() {
    let plan = plan(&ensemble(3).context(), &turn_on_tls(), &SecurityInputs::default());
    assert_eq!(restarts(&plan), [2, 3, 1, 2, 3, 1, 2, 3, 1]);
    assert!(plan.guards.contains(&Guard::warns(RestartFact::WritesPause { seconds: 6 })));
    assert!(plan.steps.iter().all(|planned| planned.during.quorum().has_majority()));
}

#[test]
fn empty_change_restarts_only_the_members_that_an_abort_left_behind() {
    let finish = |restarted| {
        plan_from(&ensemble(3), &state_after(&add_user(), restarted), &SecurityChange::default())
    };
    assert_eq!(restarts(&finish(2)), [3]);
    assert_eq!(facts(&finish(3), GuardOutcome::Blocks), [SecurityFact::NoChange]);
}

#[test]
fn logins_for_tenants_bring_isolation_but_a_rotation_does_not() {
    let user = "tenant-0123456789".to_owned();
    let closes_root = |plan: &Plan| {
        plan.steps.iter().any(|planned| planned.step == Step::Security(SecurityStep::CloseRoot))
    };
    let share = SecurityChange { add_users: vec![user.clone()], ..SecurityChange::default() };
    assert!(closes_root(&plan(&ensemble(3).context(), &share, &SecurityInputs::default())));
    let require = |is_required| SecurityChange {
        requires_sasl: Some(is_required),
        ..SecurityChange::default()
    };
    assert_eq!(
        facts(
            &plan_from(&ensemble(3), &state_after(&share, 3), &require(false)),
            GuardOutcome::Blocks
        ),
        [SecurityFact::TenantsNeedIsolation]
    );

    let template =
        Security { users: [(user.clone(), Default::default())].into(), ..Security::default() };
    let earlier = SecurityState { template, ..SecurityState::default() };
    assert!(!closes_root(&plan_from(
        &ensemble(3),
        &earlier,
        &SecurityChange { rotate: vec![user], ..SecurityChange::default() }
    )));
    assert!(closes_root(&plan_from(&ensemble(3), &earlier, &require(true))));
}

#[test]
fn connected_clients_get_time_to_move() {
    let mut example = ensemble(3);
    example.status.clients = Some(2);
    let close = SecurityChange { allows_plaintext: Some(false), ..turn_on_tls() };
    let require = SecurityChange { requires_sasl: Some(true), ..add_user() };
    for (first, second, warning) in [
        (turn_on_tls(), close, SecurityFact::PlaintextCloses),
        (add_user(), require, SecurityFact::SaslBecomesRequired),
    ] {
        let at_once = plan_from(&example, &SecurityState::default(), &second);
        assert_eq!(facts(&at_once, GuardOutcome::Blocks), [SecurityFact::ClientsCannotHaveMoved]);
        let later = plan_from(&example, &state_after(&first, 3), &second);
        assert_eq!((later.blocker(), facts(&later, GuardOutcome::Warns)), (None, vec![warning]));
    }
}

#[test]
fn plan_names_the_logins_that_end() {
    let remove = SecurityChange { remove_users: vec!["app".into()], ..SecurityChange::default() };
    let plan = plan_from(&ensemble(3), &state_after(&add_user(), 1), &remove);
    assert_eq!(
        facts(&plan, GuardOutcome::Warns),
        [SecurityFact::PasswordsEnd { logins: vec!["app".into()] }]
    );
}

#[test]
fn ensembles_that_cannot_take_the_change_are_blocked() {
    let unreadable = SecurityState { is_unreadable: true, ..SecurityState::default() };
    for (example, state, fact) in [
        (ensemble(3).third_party(), SecurityState::default(), SecurityFact::Unsupported),
        (ensemble(3), unreadable, SecurityFact::Unreadable),
    ] {
        assert_eq!(
            facts(&plan_from(&example, &state, &turn_on_tls()), GuardOutcome::Blocks),
            [fact]
        );
    }
}
