//! Plans a change of the ZooKeeper version.
//!
//! For its own StatefulSets, Menagerie writes the image and replaces the pods, the leader last. For
//! the pravega operator it writes the tag, and for OpenSaola the version; the operator replaces
//! them. Under Helm or GitOps the user deploys the tag (`deployed`).
//!
//! # Invariants
//!
//! - While Menagerie upgrades its own StatefulSet, Kubernetes restarts no pod by itself.
//! - An older minor or major release never replaces a newer one on its data. An older patch release
//!   only causes a warning.

pub mod deployed;

use menagerie_model::{
    EnsembleStatus, Member,
    actions::{
        create::{VersionOffer, fact::CreateFact, platform::image_parameters},
        intent::Intent,
        last_good::LastKnownGood,
        restart::RestartFact,
        upgrade::{UpgradeChoice, UpgradeFact, VersionChange},
    },
    ensemble::{
        driver::{DriverKind, ScalingMethod},
        operator_problem::OperatorProblem,
        release::{KnownIssue, parse_version},
        storage::Termination,
    },
    kubernetes::image::split,
    plan::{DiffLine, Guard, GuardFact, Plan, Step},
};

use super::{
    context::PlanContext,
    data_loss, deployment, guards,
    restart::{ELECTION_S, quorum_stops, rejoin_s, simulate_matching, writes_pause},
    rollback,
    simulation::QuorumSimulation,
};
use crate::assemble;

/// Time from writing the image until the controller has observed it.
const WRITE_S: u16 = 2;
/// pravega's status follows its StatefulSet every 30 s (measured: 31 s for three members).
const OPERATOR_S: u16 = 30;
/// Later releases refuse DIGEST-MD5 in FIPS mode, which is their default (ZOOKEEPER-5043).
const LAST_WITH_DIGEST_MD5: &str = "3.9.5";

/// The requested version.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Target {
    pub version: String,
    /// The image for the ensemble's driver, or `None` if the configuration offers none.
    pub image: Option<String>,
    /// Whether a pod in the cluster runs the image, which means that some node has it.
    pub image_seen: bool,
    /// Whether the members have SASL logins, and aren't known to have FIPS mode turned off.
    pub has_sasl_in_fips_mode: bool,
}

/// Plans a change to the target version.
pub fn plan(cx: &PlanContext<'_>, target: &Target) -> Plan {
    let version = target.version.clone();
    let mut guards = preconditions(cx);
    let offered = GuardFact::Upgrade(UpgradeFact::VersionOffered {
        version: version.clone(),
        offered: target.image.is_some(),
    });
    guards.push(if target.image.is_some() {
        Guard::passes(offered)
    } else {
        Guard::blocks(offered)
    });
    let mut sim = QuorumSimulation::new(cx);
    if let Some(image) = &target.image {
        let from = current_version(cx.status, cx.last_good);
        let change = classify_change(cx.status, from.as_deref(), &version, image);
        if target.has_sasl_in_fips_mode
            && refuses_digest_md5(&version)
            && !from.as_deref().is_some_and(refuses_digest_md5)
        {
            guards.push(Guard::warns(UpgradeFact::FipsRefusesSasl { version: version.clone() }));
        }
        guards.push(Guard {
            outcome: change.outcome(),
            fact: GuardFact::Upgrade(UpgradeFact::TargetVersion {
                from,
                to: version.clone(),
                change,
            }),
        });
        if change != VersionChange::SameImage && KnownIssue::for_version(&version).is_some() {
            guards.push(Guard::warns(GuardFact::ReleaseFlawed { version: version.clone() }));
        }
        if !target.image_seen {
            guards.push(Guard::warns(CreateFact::ImagePull { image: image.clone() }));
        }
        if change != VersionChange::SameImage && deployed::applies(cx) {
            guards.extend(deployed::simulate(&mut sim, cx, &version, image));
        } else if change != VersionChange::SameImage && is_supported(cx) {
            simulate(&mut sim, cx, &version, image);
        }
    }
    let image = target.image.clone().unwrap_or_default();
    assemble(cx, Intent::Upgrade { version, image }, guards, sim.finish())
}

/// Returns the reason why the version can't be changed, if there is one.
pub fn blocker(cx: &PlanContext<'_>) -> Option<GuardFact> {
    Guard::first_blocker(preconditions(cx))
}

/// Returns the guards that don't depend on the target.
///
/// Only a voter broken by an earlier change is tolerated. A new version won't help any other
/// non-serving member read its data.
fn preconditions(cx: &PlanContext<'_>) -> Vec<Guard> {
    let tolerated = rollback::tolerated_voters(cx);
    let mut guards = rollback::common_guards(cx, &tolerated);
    if deployed::applies(cx) {
        guards.extend(deployment::check_strategy(cx));
    }
    if !is_supported(cx) && !deployed::applies(cx) && !cx.is_foreign() {
        guards.push(Guard::blocks(UpgradeFact::UpgradeUnsupported { driver: cx.status.driver }));
    }
    guards.extend(guards::operator_problems(cx, OperatorProblem::blocks_upgrade));
    guards.extend(guards::voters_serve(cx, &tolerated));
    guards.extend(data_loss::guards(cx, Termination::Rolling));
    guards.extend(if is_rolled_by_operator(cx) { operator_pause(cx) } else { writes_pause(cx) });
    guards
}

fn refuses_digest_md5(version: &str) -> bool {
    parse_version(version) > parse_version(LAST_WITH_DIGEST_MD5)
}

fn is_rolled_by_operator(cx: &PlanContext<'_>) -> bool {
    matches!(cx.status.driver, DriverKind::Pravega | DriverKind::OpenSaola)
}

fn is_supported(cx: &PlanContext<'_>) -> bool {
    is_rolled_by_operator(cx)
        || cx.status.driver == DriverKind::StatefulSet
            && cx.status.scaling == ScalingMethod::Menagerie
}

/// Warns of the write outage in an operator's rollout. It goes by ordinal, so each member may be
/// the leader when its turn comes.
pub(crate) fn operator_pause(cx: &PlanContext<'_>) -> Option<Guard> {
    match cx.voters().count() as u16 {
        1 | 2 => writes_pause(cx),
        voters => quorum_stops(cx)
            .or(Some(Guard::warns(RestartFact::WritesPause { seconds: ELECTION_S * voters }))),
    }
}

/// Returns the newest version that any member has reported, because that member may have written
/// data with it.
///
/// Falls back to the image's version, unless the template is unverified.
pub fn current_version(status: &EnsembleStatus, last_good: &LastKnownGood) -> Option<String> {
    let reported = status
        .members
        .iter()
        .filter_map(|member| Some(member.srvr.as_ref()?.value.version.clone()));
    if let Some(newest) = reported.max_by_key(|version| parse_version(version)) {
        return Some(newest);
    }
    if last_good.is_template_unverified(&status.members) {
        return None;
    }
    status.version.clone()
}

fn classify_change(
    status: &EnsembleStatus,
    from: Option<&str>,
    version: &str,
    image: &str,
) -> VersionChange {
    let is_current = match deployed::image_for(status, version) {
        Some(_) => deployed::is_complete(status, version),
        None => status.image.as_deref() == Some(image),
    };
    if is_current { VersionChange::SameImage } else { VersionChange::between(from, version) }
}

/// Classifies an offer for an ensemble that runs version `from`.
pub fn choice(status: &EnsembleStatus, from: Option<&str>, offer: &VersionOffer) -> UpgradeChoice {
    let change = classify_change(status, from, &offer.version, &offer.image);
    UpgradeChoice {
        version: offer.version.clone(),
        image: deployed::image_for(status, &offer.version).unwrap_or_else(|| offer.image.clone()),
        change,
    }
}

fn simulate(sim: &mut QuorumSimulation, cx: &PlanContext<'_>, version: &str, image: &str) {
    sim.push(Step::Recheck, 1);
    match cx.size {
        Some(size) => {
            sim.push(
                Step::WriteImage { object: size.object.clone(), image: image.to_owned() },
                WRITE_S,
            );
            sim.record_write(qualified_title(cx, &size.object), owner_diff(cx, image));
            // Show the highest ordinal as restarting, because the operator starts there. The others
            // follow within the same step.
            let first = cx.status.members.iter().map(|member| member.myid).max().unwrap_or(1);
            let estimate_s = OPERATOR_S
                .saturating_add((cx.status.members.len() as u16).saturating_mul(rejoin_s(cx)));
            sim.restart(
                Step::AwaitRollout { object: size.object.clone(), version: version.to_owned() },
                first,
                estimate_s,
            );
        }
        None => {
            let object = format!("StatefulSet {}", cx.stateful_set);
            sim.push(Step::WriteImage { object: object.clone(), image: image.to_owned() }, WRITE_S);
            sim.record_write(qualified_title(cx, &object), stateful_set_diff(cx, version, image));
            // Skip members that already serve with this image, so that a rollback only touches
            // those that were upgraded.
            simulate_matching(sim, cx, |member| !serves_with_image(member, image));
        }
    }
    sim.push(Step::Watch { seconds: cx.pace.watch_s }, cx.pace.watch_s);
}

fn serves_with_image(member: &Member, image: &str) -> bool {
    member.state.is_serving()
        && member.facts.as_ref().is_some_and(|facts| facts.image.as_deref() == Some(image))
}

/// Converts `Kind name` to `Kind namespace/name`.
fn qualified_title(cx: &PlanContext<'_>, object: &str) -> String {
    let (kind, name) = object.split_once(' ').unwrap_or((object, ""));
    format!("{kind} {}/{name}", cx.status.name.namespace)
}

fn stateful_set_diff(cx: &PlanContext<'_>, version: &str, image: &str) -> Vec<DiffLine> {
    let mut lines = vec![
        DiffLine::Same("metadata:".into()),
        DiffLine::Same("  labels:".into()),
        DiffLine::Added(format!("    app.kubernetes.io/version: {version}")),
        DiffLine::Same("spec:".into()),
    ];
    if !cx.update_strategy.is_on_delete() {
        lines.push(DiffLine::Same("  updateStrategy:".into()));
        lines.push(DiffLine::Removed(format!("    type: {}", cx.update_strategy)));
        lines.push(DiffLine::Added("    type: OnDelete".into()));
    }
    for line in ["  template:", "    spec:", "      containers:", "        - name: zookeeper"] {
        lines.push(DiffLine::Same(line.into()));
    }
    lines.extend(value_diff("          image", cx.status.image.as_deref(), image));
    lines
}

pub(crate) fn middleware_diff(cx: &PlanContext<'_>, image: &str) -> Vec<DiffLine> {
    let (old_repository, old_version) = cx.status.image.as_deref().map(image_parameters).unzip();
    let (repository, version) = image_parameters(image);
    let mut lines = vec![DiffLine::Same("spec:".into()), DiffLine::Same("  necessary:".into())];
    if old_repository != Some(repository)
        && let Some(repository) = repository
    {
        lines.extend(value_diff("    repository", old_repository.flatten(), repository));
    }
    lines.extend(value_diff("    version", old_version, version));
    lines
}

fn owner_diff(cx: &PlanContext<'_>, image: &str) -> Vec<DiffLine> {
    if cx.status.driver == DriverKind::OpenSaola {
        return middleware_diff(cx, image);
    }
    let current = cx.status.image.as_deref().map(split);
    let (repository, tag) = split(image);
    let mut lines = vec![DiffLine::Same("spec:".into()), DiffLine::Same("  image:".into())];
    if current.is_none_or(|(current, _)| current != repository) {
        lines.extend(value_diff("    repository", current.map(|(current, _)| current), repository));
    }
    lines.extend(value_diff("    tag", current.map(|(_, current)| current), tag));
    lines
}

fn value_diff(key: &str, from: Option<&str>, to: &str) -> Vec<DiffLine> {
    let removed = from.map(|from| DiffLine::Removed(format!("{key}: {from}")));
    removed.into_iter().chain([DiffLine::Added(format!("{key}: {to}"))]).collect()
}

#[cfg(test)]
mod tests;
