//! The steps and writes of an image change.

use super::super::{
    DiffLine, Situation, Step,
    rehearsal::Rehearsal,
    restart::{back_s, those},
};
use crate::{Member, kubernetes::image::split};

/// Time from writing the image until the controller has observed it.
const WRITE_S: u16 = 2;
/// pravega's status follows its StatefulSet every 30 s (measured: 31 s for three members).
const OPERATOR_S: u16 = 30;

pub(super) fn rehearse(thought: &mut Rehearsal, s: &Situation<'_>, version: &str, image: &str) {
    thought.quiet(Step::CheckAgain, 1);
    match s.size {
        Some(size) => {
            thought.quiet(Step::WriteImage { object: size.object.clone(), image: image.to_owned() }, WRITE_S);
            thought.writes(in_namespace(s, &size.object), owner_lines(s, image));
            // Show the highest ordinal as restarting, because the operator starts there. The others follow within the same step.
            let first = s.status.members.iter().map(|member| member.myid).max().unwrap_or(1);
            let about_s = OPERATOR_S.saturating_add((s.status.members.len() as u16).saturating_mul(back_s(s)));
            thought.restart(Step::AwaitRollout { object: size.object.clone(), version: version.to_owned() }, first, about_s);
        }
        None => {
            let object = format!("StatefulSet {}", s.stateful_set);
            thought.quiet(Step::WriteImage { object: object.clone(), image: image.to_owned() }, WRITE_S);
            thought.writes(in_namespace(s, &object), own_lines(s, version, image));
            // Skip members that already serve with this image, so that a rollback only touches those that were upgraded.
            let has_it =
                |member: &Member| member.state.serves() && member.facts.as_ref().is_some_and(|facts| facts.image.as_deref() == Some(image));
            those(thought, s, |member| !has_it(member));
        }
    }
    thought.quiet(Step::Watch { seconds: s.pace.watch_s }, s.pace.watch_s);
}

/// Converts `Kind name` to `Kind namespace/name`.
fn in_namespace(s: &Situation<'_>, object: &str) -> String {
    let (kind, name) = object.split_once(' ').unwrap_or((object, ""));
    format!("{kind} {}/{name}", s.status.name.namespace)
}

fn own_lines(s: &Situation<'_>, version: &str, image: &str) -> Vec<DiffLine> {
    let text = |line: &str| DiffLine::Same(line.to_owned());
    let mut lines =
        vec![text("metadata:"), text("  labels:"), DiffLine::Added(format!("    app.kubernetes.io/version: {version}")), text("spec:")];
    if s.update_strategy != "OnDelete" {
        lines.push(text("  updateStrategy:"));
        lines.push(DiffLine::Removed(format!("    type: {}", s.update_strategy)));
        lines.push(DiffLine::Added("    type: OnDelete".into()));
    }
    lines.extend(["  template:", "    spec:", "      containers:", "        - name: zookeeper"].map(text));
    lines.extend(replaced("          image", s.status.image.as_deref(), image));
    lines
}

fn owner_lines(s: &Situation<'_>, image: &str) -> Vec<DiffLine> {
    let now = s.status.image.as_deref().map(split);
    let (repository, tag) = split(image);
    let mut lines = vec![DiffLine::Same("spec:".into()), DiffLine::Same("  image:".into())];
    if now.is_none_or(|(now, _)| now != repository) {
        lines.extend(replaced("    repository", now.map(|(now, _)| now), repository));
    }
    lines.extend(replaced("    tag", now.map(|(_, now)| now), tag));
    lines
}

fn replaced(key: &str, from: Option<&str>, to: &str) -> Vec<DiffLine> {
    let was = from.map(|from| DiffLine::Removed(format!("{key}: {from}")));
    was.into_iter().chain([DiffLine::Added(format!("{key}: {to}"))]).collect()
}
