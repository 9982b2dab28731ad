//! Why members outside Kubernetes can't be polled.

use menagerie_model::{MemberState, addresses::AddressProblem, ensemble::finding::Finding};

use super::{Cause, MemberView, Scene};

pub fn unusable(scene: &Scene<'_>, view: &MemberView<'_>) -> Option<Cause> {
    let problem = scene.observed.addresses.as_ref()?.member(&view.member.pod)?.ip.err()?;
    cause(view, problem)
}

/// The member has accepted a session since it stopped answering polls.
pub fn commands_closed(scene: &Scene<'_>, view: &MemberView<'_>) -> Option<Cause> {
    let accepted_at = *scene.observed.addresses.as_ref()?.accepted_at.get(&view.member.pod)?;
    if Some(accepted_at) >= view.member.since {
        cause(view, AddressProblem::CommandsClosed)
    } else {
        None
    }
}

fn cause(view: &MemberView<'_>, problem: AddressProblem) -> Option<Cause> {
    let finding = Finding::Address { members: vec![view.member.myid], problem };
    (view.member.state == MemberState::Unknown).then_some(Cause { finding, clues: Vec::new() })
}
