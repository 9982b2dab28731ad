//! Plans a restore from an exact backup, and the recovery from a lost quorum. Both replace the
//! files on every member's volume.
//!
//! # Invariants
//!
//! - All members switch to the new files at once, or none does. Their earlier data is saved first.
//! - A volume is deleted only if the user has named its member, its pod can't read it, and the data
//!   to rebuild from is in the store.

use menagerie_model::{
    EnsembleName, EnsembleStatus, Health, Member, MemberState, MyId, Permission, Timestamp,
    VoterState, Zxid,
    actions::{
        intent::Intent,
        replace::{LostMember, ReplaceFact},
        restore::{EXEC, LastWrite, RestoreFact, RestoreStep, VolumeContent},
        settings::{SettingKey, SettingValues, start_config_map},
    },
    backups::exact::Contents,
    ensemble::{agreement::trusted_copies, finding::Finding},
    plan::{DiffLine, Guard, GuardFact, Plan, Step},
};

use super::{
    context::PlanContext, guards, replace::MemberResources, rollback, simulation::QuorumSimulation,
};
use crate::{assemble, replace};

/// Estimates for a small tree. Those that move data grow with it.
const HOLD_S: u16 = 15;
const COPY_S: u16 = 5;
const SERVE_S: u16 = 25;
/// The speed that the estimates assume for each pass over the data.
const COPY_BYTES_PER_S: u64 = 20 << 20;
const DEFAULT_MAX_BUFFER: u64 = 1_048_575;
/// Even an empty ensemble has ZooKeeper's own znodes and those of its operator.
pub const MAX_ZNODES_WHEN_EMPTY: u64 = 7;

/// The facts that aren't in memory.
#[derive(Clone, Debug, Default)]
pub struct RestoreInputs {
    /// The backup to restore, or for a recovery the newest one.
    pub backup: Option<BackupFacts>,
    /// The warnings that the logs around a restore's point give.
    pub log_warnings: Vec<RestoreFact>,
    /// The settings of the ensemble that is restored.
    pub settings: SettingValues,
    pub resources: Vec<(MyId, MemberResources)>,
    /// Only read for a recovery.
    pub volumes: Vec<(MyId, VolumeContent)>,
}

#[derive(Clone, Debug)]
pub struct BackupFacts {
    /// The end of the backup, or of the shipped logs that follow it.
    pub last: LastWrite,
    pub bytes: u64,
    pub contents: Contents,
    pub matches_digest: Option<bool>,
    /// Whether it is of this very ensemble, and not of another one or an earlier one of its name.
    pub is_own: bool,
}

pub fn has_lost_quorum(cx: &PlanContext<'_>) -> bool {
    !cx.is_stopped() && !cx.status.members.iter().any(|member| member.state.is_serving())
}

/// Returns whether to offer a recovery. A quorum that is missing during a planned change would only
/// alarm users.
pub fn is_recovery_offered(cx: &PlanContext<'_>) -> bool {
    cx.status.is_native()
        && has_lost_quorum(cx)
        && cx.status.maintenance.is_none()
        && cx.status.health != Health::Unknown
}

/// Plans a restore of `source` as it was at `at`, or after `zxid`.
pub fn plan(
    cx: &PlanContext<'_>,
    source: &EnsembleName,
    at: Timestamp,
    zxid: Option<Zxid>,
    has_store: bool,
    inputs: &RestoreInputs,
) -> Plan {
    let mut guards = preconditions(cx, has_store);
    let mut sim = QuorumSimulation::new(cx);
    if let Some(backup) = inputs.backup.as_ref()
        && can_plan(cx)
    {
        guards.extend(check_members(cx, &[], inputs));
        // An approval for an empty ensemble must not hold once that is in use.
        let is_empty = cx.status.znodes.is_some_and(|znodes| znodes <= MAX_ZNODES_WHEN_EMPTY);
        if backup.is_own {
            guards.push(Guard::warns(RestoreFact::WritesUndone {
                after: backup.last.at.unwrap_or(at),
            }));
        } else if !is_empty {
            guards.push(Guard::warns(RestoreFact::DataReplaced { source: source.clone() }));
        }
        if zxid.is_some() {
            guards.push(Guard::warns(RestoreFact::StopsAt { last: backup.last }));
        }
        guards.extend(inputs.log_warnings.iter().cloned().map(Guard::warns));
        guards.extend(check_ttl_znodes(backup));
        guards.extend(check_settings(&backup.contents, &inputs.settings).map(Guard::blocks));
        let schemes: Vec<String> = backup.contents.schemes.iter().cloned().collect();
        if !backup.is_own && !schemes.is_empty() {
            guards.push(Guard::warns(RestoreFact::AclSchemes { schemes }));
        }
        if backup.matches_digest == Some(false) {
            guards.push(Guard::warns(RestoreFact::DigestDiffers));
        }
        guards.extend(check_difference(cx.status));
        guards.extend(guards::clients(cx));
        guards.extend(effects_on_clients(inputs));
        simulate(&mut sim, cx, Vec::new(), inputs);
    }
    assemble(cx, Intent::Restore { source: source.clone(), at, zxid }, guards, sim.finish())
}

/// Plans a recovery from the most recent volume or backup, which gives up the volumes of `lost`.
pub fn plan_recovery(
    cx: &PlanContext<'_>,
    lost: &[MyId],
    has_store: bool,
    inputs: &RestoreInputs,
) -> Plan {
    let mut lost = lost.to_vec();
    lost.sort_unstable();
    lost.dedup();
    let mut guards = recovery_preconditions(cx, has_store);
    let mut sim = QuorumSimulation::new(cx);
    if can_plan(cx) && has_lost_quorum(cx) {
        for &myid in &lost {
            if cx.status.desired_members().all(|member| member.myid != myid) {
                guards.push(Guard::blocks(GuardFact::NoSuchMember { myid }));
            }
        }
        guards.extend(check_members(cx, &lost, inputs));
        guards.extend(describe_copies(cx, &lost, inputs));
        guards.extend(check_difference(cx.status));
        // Members that Menagerie can't poll may be serving.
        let has_unknown = cx.status.desired_members().any(|member| {
            member.state == MemberState::Unknown
                && is_available(member, &resources_of(member, inputs))
        });
        if has_unknown {
            guards.push(Guard::blocks(GuardFact::StateUnknown));
        }
        guards.extend(effects_on_clients(inputs));
        let given_up = cx.status.desired_members().filter(|member| lost.contains(&member.myid));
        let given_up: Vec<LostMember> = given_up
            .map(|member| replace::lost_member(member, &resources_of(member, inputs)))
            .collect();
        let claims: Vec<String> =
            given_up.iter().flat_map(LostMember::claims).map(|claim| claim.name.clone()).collect();
        if !claims.is_empty() {
            guards.push(Guard::warns(RestoreFact::ClaimsDeleted { claims }));
        }
        guards.extend(
            given_up
                .iter()
                .filter_map(|member| member.node.clone())
                .map(|node| Guard::warns(ReplaceFact::NodeLost { node })),
        );
        simulate(&mut sim, cx, given_up, inputs);
    }
    assemble(cx, Intent::Recover { lost }, guards, sim.finish())
}

/// Returns what blocks a restore, whatever its backup.
pub fn blocker(cx: &PlanContext<'_>, has_store: bool) -> Option<GuardFact> {
    Guard::first_blocker(preconditions(cx, has_store))
}

/// Returns what blocks a recovery, whichever members are given up.
pub fn recovery_blocker(cx: &PlanContext<'_>, has_store: bool) -> Option<GuardFact> {
    Guard::first_blocker(recovery_preconditions(cx, has_store))
}

/// Returns the last write that a recovery's plan says it keeps.
pub fn promised_write(plan: &Plan) -> Option<LastWrite> {
    plan.guards.iter().find_map(|guard| match guard.fact {
        GuardFact::Restore(RestoreFact::WritesMayBeLost { after }) => Some(after),
        _ => None,
    })
}

/// Returns whether a server keeps TTL znodes. Otherwise it takes them for ephemeral ones, and
/// deletes them.
pub fn allows_ttl(settings: &SettingValues) -> bool {
    settings
        .get(&SettingKey::ExtendedTypes)
        .is_some_and(|value| value.trim().eq_ignore_ascii_case("true"))
}

/// Returns the first setting that the ensemble lacks for this data.
pub fn check_settings(contents: &Contents, settings: &SettingValues) -> Option<RestoreFact> {
    if contents.has_ttl && !allows_ttl(settings) {
        return Some(RestoreFact::NeedsSetting {
            key: SettingKey::ExtendedTypes,
            value: "true".into(),
        });
    }
    let max_buffer = settings
        .get(&SettingKey::MaxBuffer)
        .and_then(|value| parse_number(value.trim()))
        .unwrap_or(DEFAULT_MAX_BUFFER);
    if contents.max_buffer <= max_buffer {
        return None;
    }
    // A response also holds the znode's stat.
    let needed = contents.max_buffer.saturating_add(1).next_multiple_of(1 << 20);
    Some(RestoreFact::NeedsSetting { key: SettingKey::MaxBuffer, value: needed.to_string() })
}

fn parse_number(text: &str) -> Option<u64> {
    match text.strip_prefix("0x") {
        Some(hex) => u64::from_str_radix(hex, 16).ok(),
        None => text.parse().ok(),
    }
}

fn can_plan(cx: &PlanContext<'_>) -> bool {
    cx.status.is_native() && !cx.is_stopped()
}

fn resources_of(member: &Member, inputs: &RestoreInputs) -> MemberResources {
    inputs
        .resources
        .iter()
        .find(|(myid, _)| *myid == member.myid)
        .map(|(_, resources)| resources.clone())
        .unwrap_or_default()
}

fn preconditions(cx: &PlanContext<'_>, has_store: bool) -> Vec<Guard> {
    if !cx.status.is_native() {
        return vec![Guard::blocks(RestoreFact::Unsupported)];
    }
    let (exec, others): (Vec<Permission>, Vec<Permission>) =
        cx.missing.iter().cloned().partition(|permission| *permission == EXEC);
    let mut guards = Vec::new();
    if !has_store {
        guards.push(Guard::blocks(RestoreFact::NoStore));
    }
    if !exec.is_empty() {
        guards.push(Guard::blocks(RestoreFact::NeedsExec));
    }
    guards.extend(guards::missing_permissions(&cx.status.name, &others));
    if cx.is_stopped() {
        guards.push(Guard::blocks(GuardFact::IsStopped { stopped: true }));
    } else if !cx.status.desired_members().any(Member::votes) {
        guards.push(Guard::blocks(GuardFact::StateUnknown));
    }
    guards.extend(guards::no_other_operation(cx));
    // Every pod is recreated from the current template. Without a quorum that costs nothing, and no
    // member could prove it first.
    if !has_lost_quorum(cx) {
        guards.extend(rollback::check_unverified(cx));
    }
    guards
}

fn recovery_preconditions(cx: &PlanContext<'_>, has_store: bool) -> Vec<Guard> {
    let mut guards = preconditions(cx, has_store);
    if can_plan(cx) && !has_lost_quorum(cx) {
        guards.push(Guard::blocks(RestoreFact::HasQuorum));
    }
    guards
}

/// Returns whether the member's next pod would run with its present volume.
pub fn is_available(member: &Member, resources: &MemberResources) -> bool {
    let runs = member.facts.as_ref().is_some_and(|facts| facts.phase == "Running")
        && !resources.node_is_lost;
    let has_lost_volume = member.volume.as_ref().is_some_and(|volume| volume.phase == "Lost");
    runs && !has_lost_volume && member.storage.is_durable() != Some(false)
}

/// Fails unless the member is unavailable if the user has given it up, and available otherwise.
pub fn check_availability(
    member: &Member,
    resources: &MemberResources,
    is_given_up: bool,
) -> Result<(), RestoreFact> {
    let pod = member.pod.clone();
    match (is_given_up, is_available(member, resources)) {
        (true, true) => Err(RestoreFact::MemberNotLost { pod }),
        (false, false) => Err(RestoreFact::MemberUnavailable { myid: member.myid, pod }),
        _ => Ok(()),
    }
}

fn check_members(cx: &PlanContext<'_>, lost: &[MyId], inputs: &RestoreInputs) -> Vec<Guard> {
    let members = cx.status.desired_members();
    members
        .filter_map(|member| {
            check_availability(member, &resources_of(member, inputs), lost.contains(&member.myid))
                .err()
        })
        .map(Guard::blocks)
        .collect()
}

fn check_ttl_znodes(backup: &BackupFacts) -> Option<Guard> {
    if !backup.contents.has_ttl {
        return None;
    }
    Some(Guard::warns(RestoreFact::TtlZnodes { count: backup.contents.ttl_znodes }))
}

fn check_difference(status: &EnsembleStatus) -> Option<Guard> {
    let members: Vec<MyId> = status
        .members
        .iter()
        .map(|member| member.myid)
        .filter(|myid| status.differs(*myid))
        .collect();
    if members.is_empty() {
        return None;
    }
    Some(Guard::warns(RestoreFact::MembersDiffer { members }))
}

fn content_of(member: &Member, inputs: &RestoreInputs) -> VolumeContent {
    match inputs.volumes.iter().find(|(myid, _)| *myid == member.myid) {
        Some((_, content)) => *content,
        None => VolumeContent::Unread,
    }
}

/// Says what each surviving volume and the newest backup hold, and so which writes may be lost.
fn describe_copies(cx: &PlanContext<'_>, lost: &[MyId], inputs: &RestoreInputs) -> Vec<Guard> {
    let survivors = cx.status.desired_members().filter(|member| !lost.contains(&member.myid));
    let volumes: Vec<(&Member, VolumeContent)> =
        survivors.map(|member| (member, content_of(member, inputs))).collect();
    let in_backup = inputs.backup.as_ref().map(|backup| backup.last);
    let with_data =
        volumes.iter().filter_map(|(member, content)| Some((member.myid, content.last_write()?)));
    let on_volumes = trusted_copies(with_data, |myid| {
        cx.status.findings.contains(&Finding::MemberDiverged { myid })
    })
    .into_iter()
    .max();
    let used_backup = if in_backup > on_volumes { inputs.backup.as_ref() } else { None };
    let is_doubtful = used_backup.is_some_and(|backup| backup.matches_digest == Some(false));
    let verdict = match on_volumes.max(in_backup) {
        Some(after) => Some(Guard::warns(RestoreFact::WritesMayBeLost { after })),
        None if volumes.iter().any(|(_, content)| *content == VolumeContent::Unread) => None,
        None => Some(Guard::blocks(RestoreFact::NothingLeft)),
    };
    let mut guards = Vec::new();
    for (member, content) in volumes {
        guards.push(Guard::passes(RestoreFact::VolumeHolds { pod: member.pod.clone(), content }));
    }
    guards.push(Guard::passes(RestoreFact::BackupHolds { last: in_backup }));
    guards.extend(verdict);
    guards.extend(used_backup.and_then(check_ttl_znodes));
    if is_doubtful {
        guards.push(Guard::warns(RestoreFact::DigestDiffers));
    }
    guards
}

fn effects_on_clients(inputs: &RestoreInputs) -> impl Iterator<Item = Guard> {
    let applications = inputs
        .backup
        .iter()
        .flat_map(|backup| &backup.contents.applications)
        .copied()
        .map(RestoreFact::Application);
    applications.chain([RestoreFact::SessionsClosed]).map(Guard::warns)
}

fn simulate(
    sim: &mut QuorumSimulation,
    cx: &PlanContext<'_>,
    lost: Vec<LostMember>,
    inputs: &RestoreInputs,
) {
    let bytes = inputs
        .backup
        .as_ref()
        .map_or(0, |backup| backup.bytes)
        .max(cx.status.data_size.unwrap_or(0));
    let copy_s = COPY_S.saturating_add(u16::try_from(bytes / COPY_BYTES_PER_S).unwrap_or(u16::MAX));
    let namespace = &cx.status.name.namespace;
    let config_map = format!("ConfigMap {namespace}/{}", start_config_map(cx.stateful_set));
    let voters: Vec<MyId> = cx
        .status
        .desired_members()
        .filter(|member| member.votes())
        .map(|member| member.myid)
        .collect();
    let voter_count = voters.len() as u16;
    let data = DiffLine::Same("data:".into());
    let hold = "  hold: the time of the request";

    sim.push(Step::Restore(RestoreStep::Verify), copy_s);
    sim.set_all(
        Step::Restore(RestoreStep::Hold { lost: lost.clone() }),
        VoterState::Stopped,
        HOLD_S,
    );
    let script =
        DiffLine::Added("  restore.sh: makes a member wait, or switch to restored files".into());
    sim.record_write(config_map.clone(), vec![data.clone(), script, DiffLine::Added(hold.into())]);
    sim.push(Step::Restore(RestoreStep::Save), copy_s);
    sim.push(Step::Restore(RestoreStep::Stage { voters }), copy_s.saturating_mul(2));
    for claim in lost.iter().flat_map(LostMember::claims) {
        sim.record_write(
            format!("PersistentVolumeClaim {namespace}/{}", claim.name),
            DiffLine::deletion(&claim.uid),
        );
    }
    sim.set_all(Step::Restore(RestoreStep::Switch), VoterState::Syncing, 1);
    sim.record_write(
        config_map,
        vec![
            data,
            DiffLine::Removed(hold.into()),
            DiffLine::Added("  restored: the time of the request".into()),
        ],
    );
    for member in &cx.status.members {
        if cx.status.is_scaled_away(member) {
            sim.forget(member.myid);
        }
    }
    sim.serve_all(Step::AwaitServing { voters: voter_count }, SERVE_S + cx.pace.steady_s);
    sim.push(Step::Restore(RestoreStep::Compare), copy_s);
    sim.push(Step::Watch { seconds: cx.pace.watch_s }, cx.pace.watch_s);
}

#[cfg(test)]
mod tests;
