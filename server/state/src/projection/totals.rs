//! Aggregates over members: the quorum, the client count, the version, and values that one member
//! reports for the whole ensemble.

use menagerie_model::{Member, MemberState, MyId, Quorum, Votes};

use super::MemberView;
use crate::findings::Leadership;

/// Returns the leader's value, or else the largest among the members that respond.
pub fn leader_or_max(
    views: &[MemberView<'_>],
    leader: Option<usize>,
    value: impl Fn(&MemberView<'_>) -> Option<u64>,
) -> Option<u64> {
    leader.and_then(|index| value(&views[index])).or_else(|| views.iter().filter_map(&value).max())
}

/// Totals over the voters.
pub struct QuorumStatus {
    /// The number of voters, and how many of them are serving and not terminating.
    pub quorum: Quorum,
    /// Whether an observed voter is the leader.
    pub has_leader: bool,
    pub has_unseen_leader: bool,
    /// Whether the serving voters form a quorum, including those whose pods are terminating.
    pub has_quorum: bool,
    /// Whether they might form a quorum together with the voters that couldn't be polled.
    pub may_have_quorum: bool,
    /// How many more voters may fail, in the worst case.
    pub fault_tolerance: Option<u16>,
}

impl QuorumStatus {
    /// Counts by weight where the committed configuration has weights.
    pub fn new(
        views: &[MemberView<'_>],
        Leadership { leader, has_unseen_leader, weights }: Leadership<'_>,
    ) -> Self {
        let all = voter_ids(views, |_| true);
        let staying = voter_ids(views, Member::keeps_serving);
        let serving = voter_ids(views, |member| member.state.is_serving());
        let serving_or_unknown = voter_ids(views, |member| {
            member.state.is_serving() || member.state == MemberState::Unknown
        });
        let equal = Votes::equal(all.iter().copied());
        let votes = weights.unwrap_or(&equal);
        Self {
            quorum: Quorum { voters: all.len() as u16, serving: staying.len() as u16 },
            has_leader: leader.is_some(),
            has_unseen_leader,
            has_quorum: votes.has_quorum(&serving),
            may_have_quorum: serving_or_unknown.len() > serving.len()
                && votes.has_quorum(&serving_or_unknown),
            fault_tolerance: votes.fault_tolerance(&staying),
        }
    }
}

fn voter_ids(views: &[MemberView<'_>], predicate: fn(&Member) -> bool) -> Vec<MyId> {
    views
        .iter()
        .map(|view| &view.member)
        .filter(|member| member.votes() && predicate(member))
        .map(|member| member.myid)
        .collect()
}

fn member_version(view: &MemberView<'_>) -> Option<String> {
    view.member.srvr.as_ref().map(|srvr| srvr.value.version.clone())
}

/// Sums the clients of all members that respond.
pub fn clients(views: &[MemberView<'_>]) -> Option<u32> {
    let counts: Vec<u32> = views.iter().filter_map(|view| view.member.clients()).collect();
    (!counts.is_empty()).then(|| counts.iter().sum())
}

/// Returns the leader's version, or else that of any member that has ever responded, or else the
/// one in the image tag.
pub fn version(
    views: &[MemberView<'_>],
    leader: Option<usize>,
    image: Option<&str>,
) -> Option<String> {
    leader
        .and_then(|index| member_version(&views[index]))
        .or_else(|| views.iter().find_map(member_version))
        .or_else(|| image.and_then(image_version))
}

/// Extracts the version from an image tag: `registry:5000/zookeeper:3.9.4-jre-17@sha256:…` gives
/// `3.9.4`.
fn image_version(image: &str) -> Option<String> {
    let name = image.rsplit('/').next()?.split('@').next()?;
    let (_, tag) = name.split_once(':')?;
    let tag = tag.split('-').next()?;
    tag.starts_with(|c: char| c.is_ascii_digit()).then(|| tag.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn image_version_is_numeric_part_of_tag() {
        assert_eq!(
            image_version("registry:5000/library/zookeeper:3.9.4-jre-17@sha256:00").as_deref(),
            Some("3.9.4")
        );
        assert_eq!(image_version("zookeeper:3.8").as_deref(), Some("3.8"));
        assert_eq!(image_version("registry:5000/zookeeper@sha256:00"), None);
        assert_eq!(image_version("zookeeper:latest"), None);
    }
}
