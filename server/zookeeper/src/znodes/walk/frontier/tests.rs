use super::{super::super::convert, *};
use crate::{
    name_list::{NameSink, Selection},
    relay::DataBudget,
};

const ROUND: usize = 200;
/// Holds about 8,000 names.
const LIST_BYTES: usize = 100_000;

#[derive(Default)]
struct Walked {
    paths: Vec<ZnodePath>,
    rounds: usize,
    most_slots: usize,
    most_bytes: usize,
    most_name_bytes: usize,
    /// The data that a member would have put into its largest reply.
    largest_reply: usize,
}

/// Walks a tree in which each znode has `shape[depth]` children.
fn walk(shape: &[usize], size_of: fn(&ZnodePath) -> usize, at_once: usize) -> Walked {
    let children_of = |path: &ZnodePath| shape.get(path.depth()).copied().unwrap_or_default();
    walk_tree(children_of, |index| index.to_string(), size_of, at_once)
}

fn walk_tree(
    children_of: impl Fn(&ZnodePath) -> usize,
    name_of: fn(usize) -> String,
    size_of: fn(&ZnodePath) -> usize,
    at_once: usize,
) -> Walked {
    let reply = |read: &Read, range: Option<NameRange>, budget: &mut DataBudget| {
        let children = children_of(read.path());
        let stat = convert::stat(&zookeeper_client::Stat {
            czxid: 1,
            mzxid: 1,
            pzxid: 1,
            ctime: 0,
            mtime: 0,
            version: 0,
            cversion: 0,
            aversion: 0,
            ephemeral_owner: 0,
            data_length: size_of(read.path()) as i32,
            num_children: children as i32,
        });
        match read {
            Read::Data(path) if budget.admits(stat.data_length) => Reply::Answer(Answer::Data(Some(vec![0; size_of(path)]), stat)),
            Read::Data(_) => Reply::Omitted(stat),
            Read::Children(_) => {
                let max_bytes = if range.is_some() { LIST_BYTES } else { MAX_LIST_BYTES };
                let mut selection = Selection::new(range.unwrap_or_default(), max_bytes);
                (0..children).rev().for_each(|index| selection.add(&name_of(index)));
                Reply::Answer(Answer::Children(selection.finish()))
            }
        }
    };
    let (mut frontier, mut walked) = (Frontier::at(&ZnodePath::root()), Walked::default());
    let mut under_way = VecDeque::new();
    while !frontier.is_empty() {
        under_way.extend((under_way.len()..at_once).map(|_| frontier.begin(ROUND)).filter(|round| !round.is_empty()));
        let round = under_way.pop_front().unwrap();
        let mut budget = DataBudget::default();
        let replies: Vec<Reply> = match &round.request {
            Request::Reads(reads) => reads.iter().map(|read| reply(read, None, &mut budget)).collect(),
            Request::Names(parent, range) => vec![reply(&Read::Children(parent.clone()), Some(range.clone()), &mut budget)],
        };
        assert!((1..=ROUND).contains(&replies.len()));
        walked.largest_reply = walked.largest_reply.max(replies.iter().filter_map(Reply::data_bytes).sum());
        frontier.end(round, replies);
        walked.rounds += 1;
        walked.most_slots = walked.most_slots.max(frontier.slots.len());
        walked.most_bytes = walked.most_bytes.max(frontier.slots.iter().map(Slot::held_bytes).sum());
        for step in frontier.take_ready() {
            assert!(matches!(&step, Step::Found(found) if found.bytes().len() == size_of(&found.path)));
            walked.paths.push(step.path().clone());
        }
        let name_bytes = |slot: &Slot| if let Slot::Unread { names, .. } = slot { names.memory_bytes() } else { 0 };
        walked.most_name_bytes = walked.most_name_bytes.max(frontier.slots.iter().map(name_bytes).sum());
    }
    assert!(walked.paths.is_sorted_by(|one, other| one.as_str().split('/').lt(other.as_str().split('/'))));
    walked
}

#[test]
fn large_znodes_are_read_in_bounded_memory() {
    let everywhere: fn(&ZnodePath) -> usize = |_| 300_000;
    let after_small_ones: fn(&ZnodePath) -> usize = |path| if path.name() > "5" { 900_000 } else { 10 };
    let above_every_limit: fn(&ZnodePath) -> usize = |_| 5 << 20;
    for (shape, size_of, znodes) in
        [(&[2; 10][..], everywhere, 2_047), (&[1_000], after_small_ones, 1_001), (&[3, 3], above_every_limit, 13)]
    {
        for at_once in [1, 3] {
            let walked = walk(shape, size_of, at_once);
            assert_eq!(walked.paths.len(), znodes);
            let largest = walked.paths.iter().map(size_of).max().unwrap();
            assert!(walked.most_bytes <= AHEAD + MAX_REPLY_DATA_BYTES + 2 * largest, "{shape:?}: {} bytes", walked.most_bytes);
        }
    }
}

#[test]
fn large_siblings_are_read_in_small_batches() {
    let walked = walk(&[3, 500], |path| if path.as_str().starts_with("/2/") { 400_000 } else { 10 }, 3);
    assert_eq!(walked.paths.len(), 1_504);
    assert!(walked.largest_reply <= MAX_REPLY_DATA_BYTES, "{} bytes", walked.largest_reply);
}

#[test]
fn any_tree_shape_fills_rounds_with_few_slots() {
    for (shape, znodes) in [(&[20_000][..], 20_001), (&[10_000, 1], 20_001), (&[7; 5], 19_608), (&[500, 1, 12, 1], 13_001)] {
        for at_once in [1, 3] {
            let Walked { paths, rounds, most_slots: held, .. } = walk(shape, |_| 0, at_once);
            assert_eq!(paths.len(), znodes);
            assert!(rounds <= 2 * znodes / ROUND, "{shape:?}: {rounds} rounds");
            assert!(held <= 2 * at_once * ROUND * shape.len(), "{shape:?}: {held} held");
        }
    }
}

#[test]
fn wide_ancestors_share_name_budget() {
    // Each of the five levels has 4 MB of names, and continues below its first child.
    let children_of = |path: &ZnodePath| if path.depth() < 5 && path.name().len() <= 1 { 400 } else { 0 };
    let name_of = |index: usize| if index == 0 { "0".to_owned() } else { format!("n{index}{}", "x".repeat(10_000)) };
    for at_once in [1, 3] {
        let walked = walk_tree(children_of, name_of, |_| 0, at_once);
        assert_eq!(walked.paths.len(), 2_001);
        assert!(walked.most_name_bytes <= MAX_NAME_BYTES, "{} bytes", walked.most_name_bytes);
    }
}

#[test]
fn long_paths_and_deep_trees_use_bounded_memory() {
    let below_long_path = |path: &ZnodePath| [1, 400, 0][path.depth()];
    let long_first = |index: usize| if index == 0 { "x".repeat(30_000) } else { index.to_string() };
    let walked = walk_tree(below_long_path, long_first, |_| 0, 3);
    assert_eq!(walked.paths.len(), 402);
    assert!(walked.most_bytes <= 2 * MAX_ROUND_PATH_BYTES, "{} bytes", walked.most_bytes);

    let chain = |path: &ZnodePath| if path.depth() < 60 && matches!(path.name(), "" | "0") { 100 } else { 0 };
    let name_of = |index: usize| if index == 0 { "0".to_owned() } else { format!("n{index}{}", "x".repeat(3_000)) };
    let walked = walk_tree(chain, name_of, |_| 990, 3);
    assert_eq!(walked.paths.len(), 6_001);
    // Three rounds are in flight when the limit is reached. The whole tree takes 24 MB.
    assert!(walked.most_bytes <= MAX_HELD_BYTES + 3 * MAX_ROUND_PATH_BYTES + MAX_REPLY_DATA_BYTES, "{} bytes", walked.most_bytes);
}
