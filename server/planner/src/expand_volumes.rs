//! Plans the expansion of the members' volumes.
//!
//! No serving member is touched, so the plan needs neither a quorum nor a known state: a full disk
//! may have cost both. It writes to the claims under every operator, because none passes a new size
//! on to existing claims. pravega's was seen to keep an expanded one.

#[cfg(test)]
mod tests;

use menagerie_model::{
    Member, MemberState, MyId, ServerFault,
    actions::{
        ActionKind,
        expand_volumes::{ClaimState, DATA_TEMPLATE, ExpansionFact, GrowingClaim, VolumePurpose},
        intent::Intent,
        restart::PlannedPod,
    },
    ensemble::{driver::ScalingMethod, finding::Finding},
    kubernetes::quantity::Quantity,
    plan::{DiffLine, Guard, GuardFact, Plan, Step, preflight::QuotaUsage},
};

use super::{
    context::PlanContext, guards, outage, replace::log_claim, restart::rejoin_s,
    simulation::QuorumSimulation,
};
use crate::assemble;

/// The kubelet grows a file system at its next sync of the pod, by default once a minute.
const EXPANSION_S: u16 = 90;
const RECREATION_S: u16 = 10;

/// The facts that aren't cached, and are read at planning time.
#[derive(Clone, Debug, Default)]
pub struct ExpansionInputs {
    pub quotas: Vec<QuotaUsage>,
    pub template: TemplateState,
}

/// The claim template, compared with the new size.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum TemplateState {
    /// It isn't Menagerie's to change.
    #[default]
    Unmanaged,
    LargeEnough,
    /// It has this size, and can grow.
    Smaller(String),
    /// The dry run of the recreation failed with this message.
    Refused(String),
}

/// Returns the names of a member's claims for data and transaction log.
pub fn claims_of(member: &Member) -> impl Iterator<Item = (VolumePurpose, &String)> {
    let data = member.volume.as_ref().map(|volume| (VolumePurpose::Data, &volume.claim));
    data.into_iter().chain(log_claim(member).map(|claim| (VolumePurpose::Log, claim)))
}

/// Returns whether Menagerie may recreate the StatefulSet. Any other owner would go on applying the
/// old template, which Kubernetes refuses. Only `OnDelete` rules out that the new object restarts
/// pods.
pub fn manages_template(cx: &PlanContext<'_>, volume: VolumePurpose) -> bool {
    let is_own = cx.status.scaling == ScalingMethod::Menagerie
        && cx.status.deployer.is_none()
        && cx.status.unwatched_owner().is_none();
    is_own && volume == VolumePurpose::Data && cx.update_strategy.is_on_delete()
}

/// Plans the expansion of those `claims` that hold `volume` and are smaller than `storage`.
pub fn plan(
    cx: &PlanContext<'_>,
    volume: VolumePurpose,
    storage: &str,
    claims: &[ClaimState],
    inputs: &ExpansionInputs,
) -> Plan {
    let intent = Intent::ExpandVolumes { volume, storage: storage.to_owned() };
    let claims: Vec<&ClaimState> = claims.iter().filter(|claim| claim.purpose == volume).collect();
    let growing: Vec<&ClaimState> =
        claims.iter().copied().filter(|claim| claim.is_below(storage)).collect();
    let mut guards = preconditions(cx);
    let mut sim = QuorumSimulation::new(cx);
    let skipped: Vec<String> = claims
        .iter()
        .filter(|claim| claim.capacity.is_none())
        .map(|claim| claim.name.clone())
        .collect();
    if !skipped.is_empty() {
        guards.push(Guard::warns(ExpansionFact::ClaimsSkipped { claims: skipped }));
    }
    if claims.is_empty() {
        guards.push(Guard::blocks(ExpansionFact::NoClaims { volume }));
    } else if growing.is_empty() {
        // The template alone may catch up with claims that were expanded earlier.
        if !matches!(inputs.template, TemplateState::Smaller(_))
            || claims.iter().all(|claim| claim.capacity.is_none())
        {
            guards
                .push(Guard::blocks(ExpansionFact::NothingToGrow { storage: storage.to_owned() }));
        }
    } else {
        guards.extend(growing.iter().find_map(|claim| check_class(claim)));
        guards
            .extend(inputs.quotas.iter().filter_map(|quota| check_quota(quota, &growing, storage)));
        let added_bytes =
            growth_bytes(growing.iter().filter_map(|claim| claim.capacity.as_deref()), storage);
        guards.push(Guard::warns(ExpansionFact::Irreversible { added_bytes }));
        simulate_expansion(&mut sim, cx, &growing, storage);
        simulate_recovery(&mut sim, cx, &growing);
    }
    match &inputs.template {
        TemplateState::Unmanaged if !growing.is_empty() => {
            guards.push(Guard::warns(ExpansionFact::TemplateKept))
        }
        TemplateState::Unmanaged | TemplateState::LargeEnough => {}
        TemplateState::Refused(message) => {
            guards.push(Guard::warns(ExpansionFact::TemplateRefused { message: message.clone() }))
        }
        // Last, so that the template never gets a size that the provider has rejected.
        TemplateState::Smaller(size) => simulate_recreation(&mut sim, cx, size, storage),
    }
    assemble(cx, intent, guards, sim.finish())
}

/// Returns the reason why no volume can grow, whatever the size.
pub fn blocker(cx: &PlanContext<'_>, claims: &[ClaimState]) -> Option<GuardFact> {
    let unsupported = match claims.first() {
        None => Some(Guard::blocks(ExpansionFact::NoClaims { volume: VolumePurpose::Data })),
        Some(first) if claims.iter().all(|claim| check_class(claim).is_some()) => {
            check_class(first)
        }
        Some(_) => None,
    };
    Guard::first_blocker(preconditions(cx).into_iter().chain(unsupported))
}

/// Returns whether deleting the pod only ends its back-off: its server is down, and a new pod has
/// the same data and template.
pub fn can_skip_back_off(cx: &PlanContext<'_>, member: &Member) -> bool {
    let has_newest_template = member
        .facts
        .as_ref()
        .is_some_and(|facts| facts.revision.is_some() && facts.revision == cx.last_good.newest);
    member.state == MemberState::Down
        && member.storage.is_durable() == Some(true)
        && has_newest_template
        && cx.colocated.is_empty()
}

/// Returns the bytes that it takes to bring each of `sizes` up to `storage`.
fn growth_bytes<'a>(sizes: impl Iterator<Item = &'a str>, storage: &str) -> u64 {
    sizes.map(|size| bytes(storage).saturating_sub(bytes(size))).fold(0, u64::saturating_add)
}

fn bytes(size: &str) -> u64 {
    Quantity::parse(size).map_or(0, Quantity::units)
}

fn preconditions(cx: &PlanContext<'_>) -> Vec<Guard> {
    let mut guards = Vec::new();
    guards.extend(guards::managed_by_other(cx));
    guards.extend(guards::missing_permissions(&cx.status.name, cx.missing));
    if cx.is_stopped() && !outage::allows_while_stopped(cx, ActionKind::ExpandVolumes) {
        guards.push(Guard::blocks(GuardFact::IsStopped { stopped: true }));
    }
    guards.extend(guards::no_other_operation(cx));
    guards
}

/// Leaves an unreadable class to the dry run.
fn check_class(claim: &ClaimState) -> Option<Guard> {
    (claim.allows_expansion == Some(false))
        .then(|| Guard::blocks(ExpansionFact::ClassForbids { class: claim.storage_class.clone() }))
}

/// Adds up the claims, because a dry run checks each one alone.
fn check_quota(quota: &QuotaUsage, claims: &[&ClaimState], storage: &str) -> Option<Guard> {
    let class = quota.resource.strip_suffix(".storageclass.storage.k8s.io/requests.storage");
    let counted =
        claims.iter().filter(|claim| class.is_none() || class == claim.storage_class.as_deref());
    let needed_bytes = growth_bytes(counted.map(|claim| claim.requested.as_str()), storage);
    let free_bytes = bytes(&quota.hard).saturating_sub(bytes(&quota.used));
    (needed_bytes > free_bytes).then(|| {
        Guard::blocks(ExpansionFact::QuotaTooSmall {
            quota: quota.quota.clone(),
            needed_bytes,
            free_bytes,
        })
    })
}

fn simulate_expansion(
    sim: &mut QuorumSimulation,
    cx: &PlanContext<'_>,
    growing: &[&ClaimState],
    storage: &str,
) {
    let claims: Vec<GrowingClaim> = growing
        .iter()
        .map(|claim| GrowingClaim {
            name: claim.name.clone(),
            uid: claim.uid.clone(),
            requested: claim.requested.clone(),
        })
        .collect();
    sim.push(
        Step::ExpandClaims { claims: claims.clone(), storage: storage.to_owned() },
        EXPANSION_S,
    );
    for claim in claims.iter().filter(|claim| claim.needs_write(&claim.requested, storage)) {
        let lines = size_diff("spec.resources.requests.storage", &claim.requested, storage);
        sim.record_write(
            format!("PersistentVolumeClaim {}/{}", cx.status.name.namespace, claim.name),
            lines,
        );
    }
}

fn size_diff(field: &str, before: &str, after: &str) -> Vec<DiffLine> {
    vec![
        DiffLine::Removed(format!("{field}: {before}")),
        DiffLine::Added(format!("{field}: {after}")),
    ]
}

fn simulate_recovery(sim: &mut QuorumSimulation, cx: &PlanContext<'_>, growing: &[&ClaimState]) {
    let mut pods = Vec::new();
    let mut back = Vec::new();
    for member in &cx.status.members {
        let is_cured = has_full_disk(cx, member.myid)
            && claims_of(member).any(|(_, name)| growing.iter().any(|claim| claim.name == *name));
        let awaits_quorum = cx.leader().is_none() && member.state == MemberState::NotServing;
        if is_cured && let Some(facts) = &member.facts {
            pods.push(PlannedPod { pod: member.pod.clone(), uid: facts.uid.clone() });
        }
        if is_cured || awaits_quorum {
            back.push(member.myid);
        }
    }
    if pods.is_empty() {
        return;
    }
    sim.recover(Step::RecoverMembers { pods }, &back, rejoin_s(cx) + cx.pace.steady_s);
}

fn simulate_recreation(
    sim: &mut QuorumSimulation,
    cx: &PlanContext<'_>,
    before: &str,
    storage: &str,
) {
    sim.push(
        Step::RecreateStatefulSet { template: DATA_TEMPLATE.into(), storage: storage.to_owned() },
        RECREATION_S,
    );
    let field =
        format!("spec.volumeClaimTemplates[{DATA_TEMPLATE}].spec.resources.requests.storage");
    let lines = size_diff(&field, before, storage);
    sim.record_write(
        format!("StatefulSet {}/{}", cx.status.name.namespace, cx.stateful_set),
        lines,
    );
}

fn has_full_disk(cx: &PlanContext<'_>, myid: MyId) -> bool {
    cx.status.findings.iter().any(|finding| match finding {
        Finding::Faulty { members, fault: ServerFault::DiskFull { .. } } => members.contains(&myid),
        _ => false,
    })
}
