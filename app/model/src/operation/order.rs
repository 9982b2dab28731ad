//! Reorders the steps that haven't started.

use super::{StepRecord, StepState};
use crate::{MyId, plan::Step};

/// Moves the current leader's restart after all other pending restarts, in case the leader has changed since planning.
pub fn move_leader_last(steps: &mut [StepRecord], leader: MyId) {
    let mut waiting: Vec<usize> = Vec::new();
    for (index, record) in steps.iter_mut().enumerate() {
        if let Step::RestartMember { myid, leads, .. } = &mut record.step
            && record.state == StepState::Waiting
        {
            *leads = *myid == leader;
            waiting.push(index);
        }
    }
    let leads = |record: &StepRecord| matches!(record.step, Step::RestartMember { leads: true, .. });
    let from = waiting.iter().position(|index| leads(&steps[*index]));
    for pair in from.map(|from| waiting[from..].windows(2)).into_iter().flatten() {
        steps.swap(pair[0], pair[1]);
    }
}
