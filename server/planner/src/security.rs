//! Plans a change of TLS and SASL: rounds that each write the pod template and restart the members,
//! the leader last.
//!
//! The plan starts from what the template and the pods have, so it also finishes or reverses an
//! interrupted change.

pub mod platform;

use std::collections::BTreeSet;

use menagerie_model::{
    EnsembleStatus,
    actions::{
        intent::Intent,
        security::{SecurityChange, SecurityFact, SecurityStep},
    },
    ensemble::{
        security::{CertificateSource, Enforcement, SUPER_USER, Security, SecurityState},
        storage::Termination,
    },
    plan::{DiffLine, Guard, GuardFact, Plan, Step},
};

use super::{context::PlanContext, data_loss, guards, restart, simulation::QuorumSimulation};
use crate::assemble;

const WRITE_S: u16 = 2;

/// The inputs of a plan that the service reads from the cluster.
#[derive(Clone, Debug, Default)]
pub struct SecurityInputs {
    pub facts: Vec<SecurityFact>,
    pub dry_run: Option<Guard>,
    pub password: platform::PasswordState,
    /// For each round, the title and diff of every object that it writes.
    pub writes: Vec<Vec<(String, Vec<DiffLine>)>>,
}

/// Returns whether the action can change anything for such an ensemble.
pub fn is_offered(status: &EnsembleStatus) -> bool {
    status.is_native() || platform::applies(status)
}

/// Returns what the template and each pod have. Without any annotation, that is the default for
/// all.
pub fn current_state(status: &EnsembleStatus, observed: Option<&SecurityState>) -> SecurityState {
    let mut state = observed.cloned().unwrap_or_default();
    for member in &status.members {
        state.pods.entry(member.pod.clone()).or_insert_with(|| state.template.clone());
    }
    state
}

pub fn plan(cx: &PlanContext<'_>, change: &SecurityChange, inputs: &SecurityInputs) -> Plan {
    if platform::applies(cx.status) {
        return platform::plan(cx, change, inputs);
    }
    let mut guards = preconditions(cx);
    let mut sim = QuorumSimulation::new(cx);
    let state = current_state(cx.status, cx.security);
    match change.apply_to(&state.template) {
        _ if !cx.status.is_native() => {}
        Err(fact) => guards.push(guard(fact)),
        Ok(target) => {
            let rounds = state.rounds_to(&target);
            let count = rounds.len() as u8;
            if count == 0 {
                guards.push(guard(SecurityFact::NoChange));
            } else {
                let has_clients = cx.status.clients.is_some_and(|clients| clients > 0);
                let mut facts = vec![SecurityFact::Rounds { count }];
                facts.extend(effects_on_clients(&state, &target, has_clients));
                facts.extend(check_authority(&target));
                facts.extend(inputs.facts.iter().cloned());
                guards.extend(facts.into_iter().map(guard));
                guards.extend(inputs.dry_run.clone());
                guards.extend(restart::writes_pause_in_rounds(cx, count.into()));
                simulate(&mut sim, cx, &state, &rounds, inputs);
            }
        }
    }
    assemble(cx, Intent::Security(Box::new(change.clone())), guards, sim.finish())
}

/// Returns what blocks a change at any step.
pub fn blocker(cx: &PlanContext<'_>) -> Option<GuardFact> {
    Guard::first_blocker(if platform::applies(cx.status) {
        platform::preconditions(cx, true)
    } else {
        preconditions(cx)
    })
}

fn preconditions(cx: &PlanContext<'_>) -> Vec<Guard> {
    if !cx.status.is_native() {
        return vec![guard(SecurityFact::Unsupported)];
    }
    let mut guards = guards::common(cx);
    if cx.security.is_some_and(|state| state.is_unreadable) {
        guards.push(guard(SecurityFact::Unreadable));
    }
    guards.extend(guards::voters_serve(cx, &[]));
    guards.extend(data_loss::guards(cx, Termination::Rolling));
    guards
}

/// Warns if TLS alone guards the members' ports, with a CA that issues certificates to others too.
pub(crate) fn check_authority(security: &Security) -> Option<SecurityFact> {
    let is_shared = *security.certificate_source()? != CertificateSource::Menagerie;
    (is_shared && security.member_sasl == Enforcement::Off).then_some(SecurityFact::SharedAuthority)
}

/// Lists what some member offers to clients now, and none will afterwards.
fn effects_on_clients(
    state: &SecurityState,
    target: &Security,
    has_clients: bool,
) -> Vec<SecurityFact> {
    let closes_plaintext =
        state.all().any(Security::allows_plaintext) && !target.allows_plaintext();
    let requires_sasl = state.all().any(|old| !old.requires_sasl) && target.requires_sasl;
    let has_tls = state.all().any(|old| old.tls.is_some());
    let has_sasl = state.all().any(Security::has_client_sasl);
    // For sharing, the service lists the clients. Their number alone would count Menagerie's own
    // sessions.
    let is_sasl_premature = requires_sasl && !has_sasl && !target.is_shared;
    let is_premature = (closes_plaintext && !has_tls) || is_sasl_premature;
    let presented = target.certificate_source();
    let changes_authority = presented.is_some()
        && state.all().any(|old| old.tls.is_some() && old.certificate_source() != presented);
    let valid = logins(target);
    let ending = Vec::from_iter(
        state
            .all()
            .flat_map(logins)
            .filter(|login| !valid.contains(login))
            .collect::<BTreeSet<_>>(),
    );
    let facts = [
        (is_premature && has_clients, SecurityFact::ClientsCannotHaveMoved),
        (closes_plaintext, SecurityFact::PlaintextCloses),
        (has_tls && target.tls.is_none(), SecurityFact::TlsPortCloses),
        (requires_sasl, SecurityFact::SaslBecomesRequired),
        (changes_authority, SecurityFact::AuthorityChanges),
        (!ending.is_empty(), SecurityFact::PasswordsEnd { logins: ending }),
    ];
    facts.into_iter().filter_map(|(applies, fact)| applies.then_some(fact)).collect()
}

fn logins(security: &Security) -> Vec<String> {
    let super_user = security.super_user.all().map(|generation| (SUPER_USER, *generation));
    security
        .passwords()
        .chain(super_user)
        .map(|(user, generation)| generation.login(user))
        .collect()
}

fn simulate(
    sim: &mut QuorumSimulation,
    cx: &PlanContext<'_>,
    state: &SecurityState,
    rounds: &[Security],
    inputs: &SecurityInputs,
) {
    sim.push(Step::Recheck, 1);
    let mut from = &state.template;
    for (index, to) in rounds.iter().enumerate() {
        let step = SecurityStep::BeginRound {
            number: index as u8 + 1,
            of: rounds.len() as u8,
            from: from.clone().into(),
            to: to.clone().into(),
        };
        sim.push(Step::Security(step), WRITE_S);
        for (object, lines) in inputs.writes.get(index).into_iter().flatten() {
            sim.record_write(object.clone(), lines.clone());
        }
        restart::simulate_matching(sim, cx, |member| {
            index > 0 || state.pods.get(&member.pod) != Some(to)
        });
        from = to;
    }
    if from.is_shared && !state.is_shared() {
        sim.push(Step::Security(SecurityStep::CloseRoot), WRITE_S);
    }
    let mut earlier: Vec<Security> = Vec::new();
    for security in state.all().chain(rounds).filter(|security| *security != from) {
        if !earlier.contains(security) {
            earlier.push(security.clone());
        }
    }
    sim.push(Step::Security(SecurityStep::CleanUp { earlier }), WRITE_S);
    sim.push(Step::Watch { seconds: cx.pace.watch_s }, cx.pace.watch_s);
}

pub fn guard(fact: SecurityFact) -> Guard {
    let outcome = match fact {
        SecurityFact::Rounds { .. } => Guard::passes,
        SecurityFact::PlaintextCloses
        | SecurityFact::TlsPortCloses
        | SecurityFact::SaslBecomesRequired
        | SecurityFact::PasswordsEnd { .. }
        | SecurityFact::AuthorityChanges
        | SecurityFact::SharedAuthority
        | SecurityFact::ForeignPolicy
        | SecurityFact::NoOverlap
        | SecurityFact::RestoresPassword
        | SecurityFact::NamesMissing { .. } => Guard::warns,
        _ => Guard::blocks,
    };
    outcome(GuardFact::Security(fact))
}

#[cfg(test)]
mod tests;
