//! The remaining work of a walk, in walk order. Does no I/O.
//!
//! Each round requests the first unread items, regardless of their parents. So requests are full
//! for any tree shape, and the read-ahead grows with the tree's depth, not its size.

use std::{collections::VecDeque, mem};

use menagerie_model::znodes::ZnodePath;

use super::{
    super::{
        MAX_LIST_BYTES,
        multi_read::{Read, ReadOutcome, Reply},
    },
    Step, WalkEntry,
};
use crate::{
    name_list::{NameList, NameRange},
    relay::MAX_REPLY_DATA_BYTES,
};

/// The number of listed names that count as one read.
const NAMES_PER_READ: usize = 16;
/// A longer child list isn't read ahead, so that only the long lists on the current path are in
/// memory.
const MAX_READ_AHEAD_CHILDREN: usize = 10_000;
/// The read-ahead window. Nothing beyond it is read, and large data that has moved beyond it is
/// dropped.
const READ_AHEAD_BYTES: usize = 4 << 20;
/// Above this total, which the small znodes of many levels can reach, rounds shrink to a few reads.
const MAX_BUFFERED_BYTES: usize = 12 << 20;
/// The limit for the paths of one round, which are copied into its requests.
const MAX_ROUND_PATH_BYTES: usize = 512 << 10;
/// Smaller data is kept even beyond the read-ahead window.
const MIN_DROPPED_BYTES: usize = 1_000;
/// The memory limit for the child names of all parents together. It exceeds the limit for one list.
const MAX_NAME_BYTES: usize = MAX_LIST_BYTES + (2 << 20);
/// If a parent has more children than this, a sample is read first. A member builds each entire
/// reply on its heap, which one request for hundreds of large znodes could exhaust.
const SAMPLING_THRESHOLD: usize = 32;
const SAMPLE_SIZE: usize = 2;

#[derive(Default)]
pub struct Frontier {
    slots: VecDeque<Slot>,
    /// The number of rounds started.
    rounds: u64,
}

enum Slot {
    /// A finished step that waits for the slots before it.
    Ready(Step),
    /// Consecutive reads that belong to a round in flight.
    InFlight { round: u64, reads: usize },
    /// A znode whose data must be read again, with its size. Its children follow in slots of their
    /// own.
    WithoutData(ZnodePath, usize),
    /// A `WithoutData` znode that the round with this number is reading.
    Rereading(u64),
    /// A parent whose children haven't been listed, and their count.
    Unlisted(ZnodePath, usize),
    /// Like `Unlisted`, for a parent with very many children or very long names, which is listed in
    /// pages.
    UnlistedRange(ZnodePath, NameRange),
    /// Listed children that are unread from the index `next` on. There is always at least one.
    Unread { parent: ZnodePath, names: NameList, next: usize, size: ChildSize },
}

/// The expected data size of unread children.
#[derive(Clone, Copy)]
enum ChildSize {
    Unsampled,
    /// The slot before this one is the sample.
    Sampling,
    Bytes(usize),
}

impl Slot {
    fn buffered_bytes(&self) -> usize {
        match self {
            Slot::Ready(Step::Found(entry)) => {
                size_of::<Slot>() + entry.path.as_str().len() + entry.bytes().len()
            }
            Slot::Ready(Step::Denied(path)) | Slot::WithoutData(path, _) => {
                size_of::<Slot>() + path.as_str().len()
            }
            _ => 0,
        }
    }
}

/// Reads that are sent together.
pub struct Round {
    pub request: Request,
    number: u64,
}

pub enum Request {
    Reads(Vec<Read>),
    /// One page of a parent's child names.
    Names(ZnodePath, NameRange),
}

impl Round {
    pub const fn is_empty(&self) -> bool {
        matches!(&self.request, Request::Reads(reads) if reads.is_empty())
    }
}

impl Frontier {
    /// Creates a frontier for the subtree at `root`.
    pub fn new(root: &ZnodePath) -> Self {
        let mut frontier = Self::default();
        frontier.push_front(
            root.parent().unwrap_or_else(ZnodePath::root),
            NameList::from_iter([root.name()]),
        );
        frontier
    }

    /// Queues children ahead of all other slots.
    pub fn push_front(&mut self, parent: ZnodePath, names: NameList) {
        if names.is_empty() {
            return;
        }
        if let Some(rest) = names.rest() {
            self.slots.push_front(Slot::UnlistedRange(parent.clone(), rest.clone()));
        }
        let size = if names.len() > SAMPLING_THRESHOLD {
            ChildSize::Unsampled
        } else {
            ChildSize::Bytes(0)
        };
        self.slots.push_front(Slot::Unread { parent, names, next: 0, size });
    }

    pub fn is_empty(&self) -> bool {
        self.slots.is_empty()
    }

    /// Removes and returns the finished steps at the front.
    pub fn take_ready(&mut self) -> Vec<Step> {
        let ready = self.slots.iter().take_while(|slot| matches!(slot, Slot::Ready(_))).count();
        let steps = self
            .slots
            .drain(..ready)
            .filter_map(|slot| if let Slot::Ready(step) = slot { Some(step) } else { None })
            .collect();
        self.drop_distant_data();
        self.drop_distant_names();
        steps
    }

    /// Drops large data beyond the read-ahead window. It would otherwise pile up, because each
    /// level of a deep tree queues its znodes before those that were read ahead.
    fn drop_distant_data(&mut self) {
        let mut bytes_ahead = 0;
        for slot in &mut self.slots {
            if bytes_ahead < READ_AHEAD_BYTES {
                bytes_ahead += slot.buffered_bytes();
            } else if let Slot::Ready(Step::Found(entry)) = slot
                && entry.bytes().len() >= MIN_DROPPED_BYTES
            {
                *slot = Slot::WithoutData(entry.path.clone(), entry.bytes().len());
            }
        }
    }

    /// Drops the lists that exceed [`MAX_NAME_BYTES`], such as those of wide ancestors. They are
    /// listed again when their turn comes.
    pub fn drop_distant_names(&mut self) {
        let mut name_bytes = 0;
        for slot in &mut self.slots {
            let Slot::Unread { parent, names, next, .. } = slot else { continue };
            if name_bytes == 0 || name_bytes + names.memory_bytes() <= MAX_NAME_BYTES {
                name_bytes += names.memory_bytes();
            } else if let Some(unread) = names.range_from(*next) {
                *slot = Slot::UnlistedRange(parent.clone(), unread);
            }
        }
    }

    /// Starts a round with up to `remaining` of the first reads that aren't in flight. The round is
    /// empty if they lie beyond the read-ahead window.
    pub fn start_round(&mut self, mut remaining: usize) -> Round {
        self.rounds += 1;
        let round = self.rounds;
        let mut reads = Vec::new();
        let mut bytes_ahead = 0;
        let mut expected_bytes = 0;
        let mut index = 0;
        if self.slots.iter().map(Slot::buffered_bytes).sum::<usize>() > MAX_BUFFERED_BYTES {
            remaining = remaining.min(SAMPLE_SIZE);
        }
        let mut path_bytes = 0;
        while remaining > 0
            && path_bytes < MAX_ROUND_PATH_BYTES
            && bytes_ahead < READ_AHEAD_BYTES
            && let Some(slot) = self.slots.get_mut(index)
        {
            let free_bytes = MAX_REPLY_DATA_BYTES.saturating_sub(expected_bytes);
            match slot {
                Slot::Ready(_) => bytes_ahead += slot.buffered_bytes(),
                Slot::InFlight { .. }
                | Slot::Rereading(_)
                | Slot::Unread { size: ChildSize::Sampling, .. } => {}
                Slot::WithoutData(_, bytes)
                | Slot::Unread { size: ChildSize::Bytes(bytes), .. }
                    if *bytes > free_bytes && !reads.is_empty() =>
                {
                    break;
                }
                Slot::WithoutData(path, bytes) => {
                    remaining -= 1;
                    expected_bytes += *bytes;
                    path_bytes += path.as_str().len();
                    reads.push(Read::Data(path.clone()));
                    *slot = Slot::Rereading(round);
                }
                Slot::UnlistedRange(..) if index > 0 => break,
                Slot::UnlistedRange(path, range) => {
                    let listing = Round {
                        request: Request::Names(path.clone(), mem::take(range)),
                        number: round,
                    };
                    *slot = Slot::InFlight { round, reads: 1 };
                    return listing;
                }
                Slot::Unlisted(path, children) => {
                    remaining = remaining.saturating_sub(1 + *children / NAMES_PER_READ);
                    path_bytes += path.as_str().len();
                    reads.push(Read::Children(path.clone()));
                    *slot = Slot::InFlight { round, reads: 1 };
                }
                Slot::Unread { parent, names, next, size } => {
                    let unread = names.len() - *next;
                    let count = if let ChildSize::Bytes(bytes) = *size {
                        let taken = remaining
                            .min(unread)
                            .min(free_bytes.checked_div(bytes).unwrap_or(remaining).max(1));
                        expected_bytes += taken * bytes;
                        taken
                    } else {
                        *size = ChildSize::Sampling;
                        remaining.min(SAMPLE_SIZE)
                    };
                    let mut taken = 0;
                    for path in names.range(*next..*next + count).map(|name| parent.child(name)) {
                        taken += 1;
                        path_bytes += path.as_str().len();
                        reads.push(Read::Data(path));
                        if path_bytes >= MAX_ROUND_PATH_BYTES {
                            break;
                        }
                    }
                    remaining -= taken;
                    *next += taken;
                    let in_flight = Slot::InFlight { round, reads: taken };
                    if taken < unread {
                        self.slots.insert(index, in_flight)
                    } else {
                        *slot = in_flight
                    }
                }
            }
            index += 1;
        }
        Round { request: Request::Reads(reads), number: round }
    }

    /// Replaces each of the round's reads with its reply.
    pub fn finish_round(&mut self, finished: Round, replies: Vec<Reply>) {
        let reads = match finished.request {
            Request::Reads(reads) => reads,
            Request::Names(parent, _) => vec![Read::Children(parent)],
        };
        let is_finished = |slot: &Slot| {
            matches!(
                slot,
                Slot::InFlight { round, .. } | Slot::Rereading(round) if *round == finished.number
            )
        };
        let last = self.slots.iter().rposition(is_finished);
        let touched: Vec<Slot> = self.slots.drain(..last.map_or(0, |last| last + 1)).collect();
        let mut results = reads.into_iter().zip(replies).rev();
        for slot in touched.into_iter().rev() {
            match slot {
                Slot::InFlight { reads, .. } if is_finished(&slot) => {
                    let run: Vec<(Read, Reply)> = results.by_ref().take(reads).collect();
                    if let Some(Slot::Unread { size: size @ ChildSize::Sampling, .. }) =
                        self.slots.front_mut()
                    {
                        *size = ChildSize::Bytes(
                            run.iter()
                                .filter_map(|(_, reply)| reply.data_bytes())
                                .max()
                                .unwrap_or(0),
                        );
                    }
                    for (Read::Data(path) | Read::Children(path), reply) in run {
                        self.queue_children(&path, &reply);
                        self.apply_reply(path, reply);
                    }
                }
                Slot::Rereading(_) if is_finished(&slot) => {
                    if let Some((Read::Data(path), reply)) = results.next() {
                        self.apply_reply(path, reply);
                    }
                }
                other => self.slots.push_front(other),
            }
        }
    }

    fn queue_children(&mut self, path: &ZnodePath, reply: &Reply) {
        if let Reply::Complete(ReadOutcome::Data(_, stat)) | Reply::Omitted(stat) = reply
            && stat.num_children > 0
        {
            self.slots.push_front(match stat.num_children.unsigned_abs() as usize {
                children @ ..=MAX_READ_AHEAD_CHILDREN => Slot::Unlisted(path.clone(), children),
                _ => Slot::UnlistedRange(path.clone(), NameRange::default()),
            });
        }
    }

    fn apply_reply(&mut self, path: ZnodePath, reply: Reply) {
        match reply {
            Reply::Omitted(stat) => self
                .slots
                .push_front(Slot::WithoutData(path, stat.data_length.unsigned_abs() as usize)),
            Reply::OmittedNames => {
                self.slots.push_front(Slot::UnlistedRange(path, NameRange::default()))
            }
            Reply::Complete(ReadOutcome::Data(data, stat)) => {
                self.slots.push_front(Slot::Ready(Step::Found(WalkEntry { path, stat, data })))
            }
            Reply::Complete(ReadOutcome::Children(names)) => self.push_front(path, names),
            Reply::Complete(ReadOutcome::Denied) => {
                self.slots.push_front(Slot::Ready(Step::Denied(path)))
            }
            Reply::Complete(ReadOutcome::NotFound) => {}
        }
    }
}

#[cfg(test)]
mod tests;
