//! Aggregates over members: the quorum, the client count, the version, and values that one member reports for the whole ensemble.

use menagerie_model::{Member, MemberState, MyId, Quorum, Votes};

use super::Sight;

/// Returns the leader's value, or else the largest among the members that respond.
pub fn told(sights: &[Sight<'_>], leader: Option<usize>, figure: impl Fn(&Sight<'_>) -> Option<u64>) -> Option<u64> {
    leader.and_then(|index| figure(&sights[index])).or_else(|| sights.iter().filter_map(&figure).max())
}

/// Totals over the voters.
pub struct Standing {
    /// The number of voters, and how many of them are serving and not terminating.
    pub quorum: Quorum,
    /// Whether an observed voter is the leader.
    pub led: bool,
    pub led_unseen: bool,
    /// Whether the serving voters form a quorum, including those whose pods are terminating.
    pub holds: bool,
    /// Whether they might form a quorum together with the voters that couldn't be polled.
    pub may_hold: bool,
    /// How many more voters may fail, in the worst case.
    pub survives: Option<u16>,
}

impl Standing {
    /// Counts by weight where the committed configuration has weights.
    pub fn of(sights: &[Sight<'_>], (led, led_unseen): (bool, bool), weights: Option<&Votes>) -> Self {
        let ids = |which: fn(&Member) -> bool| -> Vec<MyId> {
            sights.iter().map(|sight| &sight.member).filter(|member| member.votes() && which(member)).map(|member| member.myid).collect()
        };
        let (all, go_on, answer) = (ids(|_| true), ids(Member::serves_on), ids(|member| member.state.serves()));
        let maybe = ids(|member| member.state.serves() || member.state == MemberState::Unknown);
        let equal = Votes::equal(all.iter().copied());
        let votes = weights.unwrap_or(&equal);
        Self {
            quorum: Quorum { voters: all.len() as u16, serving: go_on.len() as u16 },
            led,
            led_unseen,
            holds: votes.hold(&answer),
            may_hold: maybe.len() > answer.len() && votes.hold(&maybe),
            survives: votes.survive(&go_on),
        }
    }
}

/// Sums the clients of all members that respond.
pub fn clients(sights: &[Sight<'_>]) -> Option<u32> {
    let counts: Vec<u32> = sights.iter().filter_map(|sight| sight.member.clients()).collect();
    (!counts.is_empty()).then(|| counts.iter().sum())
}

/// Returns the leader's version, or else that of any member that has ever responded, or else the one in the image tag.
pub fn version(sights: &[Sight<'_>], leader: Option<usize>, image: Option<&str>) -> Option<String> {
    let of = |sight: &Sight<'_>| sight.member.srvr.as_ref().map(|seen| seen.value.version.clone());
    leader.and_then(|index| of(&sights[index])).or_else(|| sights.iter().find_map(of)).or_else(|| image.and_then(tag))
}

/// Extracts the version from an image tag: `registry:5000/zookeeper:3.9.4-jre-17@sha256:…` gives `3.9.4`.
fn tag(image: &str) -> Option<String> {
    let name = image.rsplit('/').next()?.split('@').next()?;
    let tag = name.split_once(':')?.1.split('-').next()?;
    tag.starts_with(|c: char| c.is_ascii_digit()).then(|| tag.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn image_version_is_numeric_part_of_tag() {
        assert_eq!(tag("registry:5000/library/zookeeper:3.9.4-jre-17@sha256:00").as_deref(), Some("3.9.4"));
        assert_eq!(tag("zookeeper:3.8").as_deref(), Some("3.8"));
        assert_eq!(tag("registry:5000/zookeeper@sha256:00"), None);
        assert_eq!(tag("zookeeper:latest"), None);
    }
}
