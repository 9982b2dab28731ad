//! What the members come to together: the quorum and its strip, clients, version, and figures that one member tells for all.

use menagerie_model::{Member, MemberState, MyId, Quorum, Votes};

use super::Sight;

/// The leader's figure, else the largest of those that answer.
pub fn told(sights: &[Sight<'_>], leader: Option<usize>, figure: impl Fn(&Sight<'_>) -> Option<u64>) -> Option<u64> {
    leader.and_then(|index| figure(&sights[index])).or_else(|| sights.iter().filter_map(&figure).max())
}

/// What the voters come to together.
pub struct Standing {
    /// Voters, and how many of them serve and go on.
    pub quorum: Quorum,
    /// Whether one of them leads, or is followed by the others and not seen.
    pub led: bool,
    pub led_unseen: bool,
    /// Whether those that answer now hold a quorum, those among them whose pods are ending.
    pub holds: bool,
    /// Whether they might hold one, with those that could not be asked.
    pub may_hold: bool,
    /// How many more may be lost, whichever they are.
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

/// Clients of all members that answer.
pub fn clients(sights: &[Sight<'_>]) -> Option<u32> {
    let counts: Vec<u32> = sights.iter().filter_map(|sight| sight.member.clients()).collect();
    (!counts.is_empty()).then(|| counts.iter().sum())
}

/// The leader's version, else that of any member that ever answered, else what the image is called.
pub fn version(sights: &[Sight<'_>], leader: Option<usize>, image: Option<&str>) -> Option<String> {
    let of = |sight: &Sight<'_>| sight.member.srvr.as_ref().map(|seen| seen.value.version.clone());
    leader.and_then(|index| of(&sights[index])).or_else(|| sights.iter().find_map(of)).or_else(|| image.and_then(tag))
}

/// The version in an image's tag: `registry:5000/zookeeper:3.9.4-jre-17@sha256:…` is `3.9.4`.
fn tag(image: &str) -> Option<String> {
    let name = image.rsplit('/').next()?.split('@').next()?;
    let tag = name.split_once(':')?.1.split('-').next()?;
    tag.starts_with(|c: char| c.is_ascii_digit()).then(|| tag.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_version_in_a_tag_is_its_number_and_nothing_else() {
        assert_eq!(tag("registry:5000/library/zookeeper:3.9.4-jre-17@sha256:00").as_deref(), Some("3.9.4"));
        assert_eq!(tag("zookeeper:3.8").as_deref(), Some("3.8"));
        assert_eq!(tag("registry:5000/zookeeper@sha256:00"), None);
        assert_eq!(tag("zookeeper:latest"), None);
    }
}
