//! Majority arithmetic and the quorum strip: how many voters there are, serve, and may still be lost.

use serde::{Deserialize, Serialize};

use crate::{Member, MyId, Votes};

/// Voters of an ensemble and how many of them serve now.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Quorum {
    /// Participants in the voting view.
    pub voters: u16,
    /// Voters that lead or follow now.
    pub serving: u16,
}

impl Quorum {
    /// A majority of the voters: the number that must serve.
    pub const fn needed(self) -> u16 {
        self.voters / 2 + 1
    }

    /// Whether a majority serves.
    pub const fn holds(self) -> bool {
        self.voters > 0 && self.serving >= self.needed()
    }

    /// How many more voters may be lost before writes stop; `None` where there is no quorum to lose.
    pub const fn survives(self) -> Option<u16> {
        if self.holds() { Some(self.serving - self.needed()) } else { None }
    }

    /// The same voters with one serving voter less.
    pub const fn without_one(self) -> Self {
        Self { voters: self.voters, serving: self.serving.saturating_sub(1) }
    }
}

/// One place in the quorum strip. The order of the variants is the order of drawing, left to right.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Cell {
    /// Leads.
    Leader,
    /// Follows and is up to date. An observer that serves is this, too.
    Follower,
    /// Follows, but its zxid is behind for longer than a moment.
    Lagging,
    /// Catches up with the leader, or is being restarted by an operation.
    Syncing,
    /// Looks for a leader.
    Electing,
    /// Does not serve.
    Down,
    /// Nobody could ask it.
    Unknown,
    /// Stopped on purpose.
    Stopped,
    /// Will be added by a plan.
    Planned,
}

impl Cell {
    /// Whether the place counts as filled.
    pub const fn serves(self) -> bool {
        matches!(self, Cell::Leader | Cell::Follower | Cell::Lagging)
    }
}

/// The strip: voters sorted (leader, followers, those that do not serve), the majority post, observers apart.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Strip {
    /// The number of places left of the post.
    pub needed: u16,
    /// Voters in order of drawing.
    pub voters: Vec<Cell>,
    /// Observers in order of drawing.
    pub observers: Vec<Cell>,
    /// What the voters come to where they do not all count the same.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub by_weight: Option<ByWeight>,
}

/// What voters of different weights come to, drawn as places.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ByWeight {
    /// How many more may be lost, whichever they are; `None` without a quorum.
    pub survives: Option<u16>,
}

impl Strip {
    /// Sorts the cells so that all healthy strips of one size look the same.
    pub fn new(mut voters: Vec<Cell>, mut observers: Vec<Cell>) -> Self {
        voters.sort_unstable();
        observers.sort_unstable();
        let needed = Quorum { voters: voters.len() as u16, serving: 0 }.needed();
        Self { needed, voters, observers, by_weight: None }
    }

    /// The strip of members as each is drawn.
    pub fn of<'a>(members: impl Iterator<Item = &'a Member> + Clone, weights: Option<&Votes>) -> Self {
        Self::counted(members.map(|member| (member.myid, member.votes(), member.cell)), weights)
    }

    /// The places of members, each with whether it votes; where weights are given, these decide what the voters come to.
    pub fn counted(members: impl Iterator<Item = (MyId, bool, Cell)> + Clone, weights: Option<&Votes>) -> Self {
        let cells = |votes: bool| members.clone().filter(|member| member.1 == votes).map(|member| member.2).collect();
        let by_weight = weights.map(|weights| {
            let there: Vec<MyId> = members.clone().filter(|member| member.1 && member.2.serves()).map(|member| member.0).collect();
            ByWeight { survives: weights.survive(&there) }
        });
        Self { by_weight, ..Self::new(cells(true), cells(false)) }
    }

    /// The same places when nobody knows how they are. Places that are stopped or planned stay what they are.
    pub fn unknown(self) -> Self {
        let doubt = |cell| if matches!(cell, Cell::Stopped | Cell::Planned) { cell } else { Cell::Unknown };
        let all = |cells: Vec<Cell>| cells.into_iter().map(doubt).collect();
        Self { needed: self.needed, voters: all(self.voters), observers: all(self.observers), by_weight: self.by_weight }
    }

    /// Majority arithmetic of what is drawn.
    pub fn quorum(&self) -> Quorum {
        Quorum { voters: self.voters.len() as u16, serving: self.voters.iter().filter(|c| c.serves()).count() as u16 }
    }

    /// How many more voters may be lost, whichever they are, before the quorum is; `None` where there is none.
    pub fn survives(&self) -> Option<u16> {
        self.by_weight.map_or_else(|| self.quorum().survives(), |counted| counted.survives)
    }

    /// Whether those that are drawn as serving hold a quorum.
    pub fn holds(&self) -> bool {
        self.survives().is_some()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_even_number_of_voters_survives_no_more_than_one_less() {
        let all = |n| Quorum { voters: n, serving: n }.survives();
        assert_eq!([1, 2, 3, 4, 5, 6, 7].map(all), [0, 0, 1, 1, 2, 2, 3].map(Some));
    }

    #[test]
    fn without_a_majority_nothing_is_survived() {
        assert_eq!(Quorum { voters: 3, serving: 1 }.survives(), None);
        assert_eq!(Quorum { voters: 0, serving: 0 }.survives(), None);
    }

    #[test]
    fn a_strip_puts_the_leader_first_and_the_lost_last() {
        let strip = Strip::new(vec![Cell::Down, Cell::Follower, Cell::Leader], vec![]);
        assert_eq!(strip.voters, [Cell::Leader, Cell::Follower, Cell::Down]);
        assert_eq!(strip.needed, 2);
        assert_eq!(strip.quorum().survives(), Some(0));
    }
}
