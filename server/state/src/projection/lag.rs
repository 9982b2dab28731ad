//! Computes replication lag without false alarms.
//!
//! Responses arrive at different times, and a busy leader moves ahead between them. A member
//! therefore lags only if it is missing transactions that the leader had several seconds before the
//! member responded.

use menagerie_model::{MemberState, Timestamp, Zxid};

use super::MemberView;

/// The age below which missing transactions don't count as lag.
const GRACE_MS: i64 = 5_000;

/// Fills in how far each serving member is behind. The lag is unknown without a leader or across
/// epochs.
pub fn fill(views: &mut [MemberView<'_>], leader: Option<usize>) {
    let Some(leader) = leader else { return };
    let leader_probe = views[leader].probe;
    for (index, view) in views.iter_mut().enumerate() {
        view.member.behind = match view.member.state {
            _ if index == leader => Some(0),
            MemberState::Follower | MemberState::Observer => {
                transactions_behind(&leader_probe.zxid_history, &view.probe.zxid_history)
            }
            _ => None,
        };
    }
}

fn transactions_behind(leader: &[(Timestamp, Zxid)], member: &[(Timestamp, Zxid)]) -> Option<u32> {
    let (responded_at, zxid) = *member.last()?;
    let (_, newest) = *leader.last()?;
    if zxid.behind(newest) == Some(0) {
        return Some(0);
    }
    let (_, before) = leader.iter().rev().find(|(at, _)| at.plus_ms(GRACE_MS) <= responded_at)?;
    zxid.behind(*before)
}
