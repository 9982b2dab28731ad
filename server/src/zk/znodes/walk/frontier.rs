//! What a walk has before it, in its order. A round asks for the first things that are not known, whichever parents they have: so requests are full in a
//! tree of any shape, and what is read ahead grows with the depth of the tree and not with its size. Pure.

use std::{collections::VecDeque, vec};

use app::model::znode::ZnodePath;

use super::{
    super::many::{Answer, Read},
    Found, Step,
};

/// So many names in a list count as one read.
const NAMES_A_READ: usize = 16;
/// Behind so many bytes that wait for their turn nothing more is read.
const AHEAD: usize = 8 << 20;

#[derive(Default)]
pub struct Frontier {
    slots: VecDeque<Slot>,
    /// How many have begun.
    rounds: u64,
}

enum Slot {
    /// It waits for those before it.
    Known(Step),
    /// So many reads of the round with that number, which is under way.
    Asked { round: u64, reads: usize },
    /// The children of a znode, of which only the number is known.
    Unlisted(ZnodePath, usize),
    /// Children of which only the names are known; never none.
    Unread(ZnodePath, vec::IntoIter<String>),
}

/// Reads that are sent together.
pub struct Round {
    pub reads: Vec<Read>,
    number: u64,
}

impl Frontier {
    /// One znode, with whatever is below it.
    pub fn at(root: &ZnodePath) -> Self {
        let mut this = Self::default();
        this.put_first(root.parent().unwrap_or_else(ZnodePath::root), vec![root.name().to_owned()]);
        this
    }

    /// Puts children before everything else.
    pub fn put_first(&mut self, parent: ZnodePath, mut names: Vec<String>) {
        if !names.is_empty() {
            names.sort_unstable();
            self.slots.push_front(Slot::Unread(parent, names.into_iter()));
        }
    }

    pub fn is_empty(&self) -> bool {
        self.slots.is_empty()
    }

    /// The steps before which nothing is unknown.
    pub fn take_ready(&mut self) -> Vec<Step> {
        let ready = self.slots.iter().take_while(|slot| matches!(slot, Slot::Known(_))).count();
        self.slots.drain(..ready).filter_map(|slot| if let Slot::Known(step) = slot { Some(step) } else { None }).collect()
    }

    /// So many reads at most, of the first that no other round has; none where that would be too far ahead.
    pub fn begin(&mut self, mut left: usize) -> Round {
        self.rounds += 1;
        let (round, mut reads, mut ahead, mut index) = (self.rounds, Vec::new(), 0, 0);
        while left > 0
            && ahead < AHEAD
            && let Some(slot) = self.slots.get_mut(index)
        {
            match slot {
                Slot::Known(step) => ahead += size_of::<Slot>() + if let Step::Found(found) = step { found.bytes().len() } else { 0 },
                Slot::Asked { .. } => {}
                Slot::Unlisted(path, children) => {
                    left = left.saturating_sub(1 + *children / NAMES_A_READ);
                    reads.push(Read::Children(path.clone()));
                    *slot = Slot::Asked { round, reads: 1 };
                }
                Slot::Unread(parent, names) => {
                    let taken = left.min(names.len());
                    left -= taken;
                    reads.extend(names.by_ref().take(taken).map(|name| Read::Data(parent.child(&name))));
                    let asked = Slot::Asked { round, reads: taken };
                    if names.len() > 0 { self.slots.insert(index, asked) } else { *slot = asked }
                }
            }
            index += 1;
        }
        Round { reads, number: round }
    }

    /// Puts an answer in the place of each read.
    pub fn end(&mut self, ended: Round, answers: Vec<Answer>) {
        let last = self.slots.iter().rposition(|slot| matches!(slot, Slot::Asked { round, .. } if *round == ended.number));
        let touched: Vec<Slot> = self.slots.drain(..last.map_or(0, |last| last + 1)).collect();
        let mut answered = ended.reads.into_iter().zip(answers).rev();
        for slot in touched.into_iter().rev() {
            match slot {
                Slot::Asked { round, reads } if round == ended.number => {
                    for (Read::Data(path) | Read::Children(path), answer) in answered.by_ref().take(reads) {
                        self.learn(path, answer);
                    }
                }
                other => self.slots.push_front(other),
            }
        }
    }

    fn learn(&mut self, path: ZnodePath, answer: Answer) {
        match answer {
            Answer::Data(data, stat) => {
                if stat.num_children > 0 {
                    self.slots.push_front(Slot::Unlisted(path.clone(), stat.num_children.unsigned_abs() as usize));
                }
                self.slots.push_front(Slot::Known(Step::Found(Found { path, stat, data })));
            }
            Answer::Children(names) => self.put_first(path, names),
            Answer::Denied => self.slots.push_front(Slot::Known(Step::Denied(path))),
            Answer::Gone => {}
        }
    }
}

#[cfg(test)]
mod tests;
