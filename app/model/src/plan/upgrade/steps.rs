//! The steps and writes of an image change.

use super::super::{
    DiffLine, PlanContext, Step,
    restart::{rejoin_s, simulate_matching},
    simulation::QuorumSimulation,
};
use crate::{Member, kubernetes::image::split};

/// Time from writing the image until the controller has observed it.
const WRITE_S: u16 = 2;
/// pravega's status follows its StatefulSet every 30 s (measured: 31 s for three members).
const OPERATOR_S: u16 = 30;

pub(super) fn simulate(sim: &mut QuorumSimulation, cx: &PlanContext<'_>, version: &str, image: &str) {
    sim.push(Step::Recheck, 1);
    match cx.size {
        Some(size) => {
            sim.push(Step::WriteImage { object: size.object.clone(), image: image.to_owned() }, WRITE_S);
            sim.record_write(qualified_title(cx, &size.object), owner_diff(cx, image));
            // Show the highest ordinal as restarting, because the operator starts there. The others follow within the same step.
            let first = cx.status.members.iter().map(|member| member.myid).max().unwrap_or(1);
            let estimate_s = OPERATOR_S.saturating_add((cx.status.members.len() as u16).saturating_mul(rejoin_s(cx)));
            sim.restart(Step::AwaitRollout { object: size.object.clone(), version: version.to_owned() }, first, estimate_s);
        }
        None => {
            let object = format!("StatefulSet {}", cx.stateful_set);
            sim.push(Step::WriteImage { object: object.clone(), image: image.to_owned() }, WRITE_S);
            sim.record_write(qualified_title(cx, &object), stateful_set_diff(cx, version, image));
            // Skip members that already serve with this image, so that a rollback only touches those that were upgraded.
            let is_up_to_date = |member: &Member| {
                member.state.is_serving() && member.facts.as_ref().is_some_and(|facts| facts.image.as_deref() == Some(image))
            };
            simulate_matching(sim, cx, |member| !is_up_to_date(member));
        }
    }
    sim.push(Step::Watch { seconds: cx.pace.watch_s }, cx.pace.watch_s);
}

/// Converts `Kind name` to `Kind namespace/name`.
fn qualified_title(cx: &PlanContext<'_>, object: &str) -> String {
    let (kind, name) = object.split_once(' ').unwrap_or((object, ""));
    format!("{kind} {}/{name}", cx.status.name.namespace)
}

fn stateful_set_diff(cx: &PlanContext<'_>, version: &str, image: &str) -> Vec<DiffLine> {
    let text = |line: &str| DiffLine::Same(line.to_owned());
    let mut lines =
        vec![text("metadata:"), text("  labels:"), DiffLine::Added(format!("    app.kubernetes.io/version: {version}")), text("spec:")];
    if cx.update_strategy != "OnDelete" {
        lines.push(text("  updateStrategy:"));
        lines.push(DiffLine::Removed(format!("    type: {}", cx.update_strategy)));
        lines.push(DiffLine::Added("    type: OnDelete".into()));
    }
    lines.extend(["  template:", "    spec:", "      containers:", "        - name: zookeeper"].map(text));
    lines.extend(value_diff("          image", cx.status.image.as_deref(), image));
    lines
}

fn owner_diff(cx: &PlanContext<'_>, image: &str) -> Vec<DiffLine> {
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
