//! Chooses the configured version that fixes a finding, and the patch for an ensemble that
//! Menagerie can't upgrade.

use std::cmp::Reverse;

use menagerie_model::{
    actions::{
        create::VersionOffer,
        remedy::{Purpose, Remedy},
        restart::RestartBy,
        upgrade::VersionChange,
    },
    ensemble::{
        driver::DriverKind,
        finding::Finding,
        release::{KnownIssue, parse_version, vulnerabilities},
    },
    kubernetes::image::{canonical, repository},
};

use super::{
    command::{edit_if_unsupported, is_unsupported},
    kubectl::Kubectl,
};
use crate::{context::PlanContext, restart, upgrade};

/// Returns the newer versions that have neither the finding nor a known issue: the smallest step
/// first, then the newest.
pub(super) fn fixes(
    cx: &PlanContext<'_>,
    finding: &Finding,
    versions: &[VersionOffer],
) -> Vec<VersionOffer> {
    if finding.fixed_release().is_none() {
        return Vec::new();
    }
    let mut offers =
        upgrades(cx, versions, &[VersionChange::Patch, VersionChange::Minor, VersionChange::Skips]);
    offers.retain(|offer| {
        !matches!(finding, Finding::ReleaseVulnerable { .. })
            || vulnerabilities(&offer.version).is_none()
    });
    offers
}

fn upgrades(
    cx: &PlanContext<'_>,
    versions: &[VersionOffer],
    steps: &[VersionChange],
) -> Vec<VersionOffer> {
    let from = upgrade::current_version(cx.status, cx.last_good);
    let rank = |offer: &VersionOffer| {
        steps
            .iter()
            .position(|step| *step == VersionChange::between(from.as_deref(), &offer.version))
    };
    let mut offers: Vec<VersionOffer> = versions
        .iter()
        .filter(|offer| offer.driver == cx.status.driver && rank(offer).is_some())
        .filter(|offer| KnownIssue::for_version(&offer.version).is_none())
        .cloned()
        .collect();
    offers.sort_by_key(|offer| (rank(offer), Reverse(parse_version(&offer.version))));
    offers
}

pub(super) fn command(
    cx: &PlanContext<'_>,
    finding: &Finding,
    versions: &[VersionOffer],
) -> Remedy {
    if finding.fixed_release().is_none() {
        return Kubectl(cx).describe_owners();
    }
    let fixes = fixes(cx, finding, versions);
    let purpose = if fixes.is_empty() { Purpose::ListImages } else { Purpose::ListPods };
    manual_upgrade(cx, &fixes).unwrap_or_else(|| Kubectl(cx).list_pods(purpose))
}

/// Returns the command to use instead of Upgrade, or `None` if Menagerie supports that action here.
pub fn manual_upgrade(cx: &PlanContext<'_>, versions: &[VersionOffer]) -> Option<Remedy> {
    let blocker = upgrade::blocker(cx);
    if !is_unsupported(cx, blocker.clone()) {
        return None;
    }
    Some(image_patch(cx, versions).unwrap_or_else(|| edit_if_unsupported(cx, blocker)))
}

/// Returns the patch for a plain StatefulSet, if the rollout that it starts keeps the data and the
/// quorum.
fn image_patch(cx: &PlanContext<'_>, versions: &[VersionOffer]) -> Option<Remedy> {
    if cx.status.driver != DriverKind::StatefulSet {
        return None;
    }
    let current = cx.status.image.as_deref()?;
    // An image from another repository has other paths and variables, and might start without the
    // data.
    let offer =
        upgrades(cx, versions, &[VersionChange::Patch, VersionChange::Minor]).into_iter().find(
            |offer| repository(&canonical(&offer.image)) == repository(&canonical(current)),
        )?;
    let keeps_quorum =
        cx.voters().all(|voter| voter.keeps_serving() && cx.status.has_quorum_without(voter.myid));
    let is_safe = keeps_quorum && restart::plan(cx, RestartBy::Owner).blocker().is_none();
    is_safe.then(|| Kubectl(cx).set_image(current, &offer.image))
}
