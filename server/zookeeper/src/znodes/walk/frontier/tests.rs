use super::{super::super::convert, *};
use crate::{
    name_list::{NameSink, Selection},
    relay::DataBudget,
};

const READS_PER_ROUND: usize = 200;
/// Holds about 8,000 names.
const LIST_BYTES: usize = 100_000;

#[derive(Default)]
struct WalkStats {
    paths: Vec<ZnodePath>,
    rounds: usize,
    peak_slots: usize,
    peak_bytes: usize,
    peak_name_bytes: usize,
    /// The data that a member would have put into its largest reply.
    largest_reply: usize,
}

/// Walks a tree in which each znode has `shape[depth]` children.
fn walk(shape: &[usize], size_of: fn(&ZnodePath) -> usize, concurrency: usize) -> WalkStats {
    let children_of = |path: &ZnodePath| shape.get(path.depth()).copied().unwrap_or_default();
    walk_tree(children_of, |index| index.to_string(), size_of, concurrency)
}

fn walk_tree(
    children_of: impl Fn(&ZnodePath) -> usize,
    name_of: fn(usize) -> String,
    size_of: fn(&ZnodePath) -> usize,
    concurrency: usize,
) -> WalkStats {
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
            Read::Data(path) if budget.try_take(stat.data_length) => {
                Reply::Complete(ReadOutcome::Data(Some(vec![0; size_of(path)]), stat))
            }
            Read::Data(_) => Reply::Omitted(stat),
            Read::Children(_) => {
                let max_bytes = if range.is_some() { LIST_BYTES } else { MAX_LIST_BYTES };
                let mut selection = Selection::new(range.unwrap_or_default(), max_bytes);
                (0..children).rev().for_each(|index| selection.add(&name_of(index)));
                Reply::Complete(ReadOutcome::Children(selection.finish()))
            }
        }
    };
    let mut frontier = Frontier::new(&ZnodePath::root());
    let mut stats = WalkStats::default();
    let mut in_flight = VecDeque::new();
    while !frontier.is_empty() {
        in_flight.extend(
            (in_flight.len()..concurrency)
                .map(|_| frontier.start_round(READS_PER_ROUND))
                .filter(|round| !round.is_empty()),
        );
        let round = in_flight.pop_front().unwrap();
        let mut budget = DataBudget::default();
        let replies: Vec<Reply> = match &round.request {
            Request::Reads(reads) => {
                reads.iter().map(|read| reply(read, None, &mut budget)).collect()
            }
            Request::Names(parent, range) => {
                vec![reply(&Read::Children(parent.clone()), Some(range.clone()), &mut budget)]
            }
        };
        assert!((1..=READS_PER_ROUND).contains(&replies.len()));
        stats.largest_reply =
            stats.largest_reply.max(replies.iter().filter_map(Reply::data_bytes).sum());
        frontier.finish_round(round, replies);
        stats.rounds += 1;
        stats.peak_slots = stats.peak_slots.max(frontier.slots.len());
        stats.peak_bytes =
            stats.peak_bytes.max(frontier.slots.iter().map(Slot::buffered_bytes).sum());
        for step in frontier.take_ready() {
            assert!(
                matches!(&step, Step::Found(entry) if entry.bytes().len() == size_of(&entry.path))
            );
            stats.paths.push(step.path().clone());
        }
        let name_bytes = |slot: &Slot| {
            if let Slot::Unread { names, .. } = slot { names.memory_bytes() } else { 0 }
        };
        stats.peak_name_bytes =
            stats.peak_name_bytes.max(frontier.slots.iter().map(name_bytes).sum());
    }
    assert!(stats.paths.is_sorted_by(|a, b| a.as_str().split('/').lt(b.as_str().split('/'))));
    stats
}

#[test]
fn large_znodes_are_read_in_bounded_memory() {
    let all_large: fn(&ZnodePath) -> usize = |_| 300_000;
    let small_then_large: fn(&ZnodePath) -> usize =
        |path| if path.name() > "5" { 900_000 } else { 10 };
    let oversized: fn(&ZnodePath) -> usize = |_| 5 << 20;
    for (shape, size_of, znodes) in [
        (&[2; 10][..], all_large, 2_047),
        (&[1_000], small_then_large, 1_001),
        (&[3, 3], oversized, 13),
    ] {
        for concurrency in [1, 3] {
            let stats = walk(shape, size_of, concurrency);
            assert_eq!(stats.paths.len(), znodes);
            let largest = stats.paths.iter().map(size_of).max().unwrap();
            assert!(
                stats.peak_bytes <= READ_AHEAD_BYTES + MAX_REPLY_DATA_BYTES + 2 * largest,
                "{shape:?}: {} bytes",
                stats.peak_bytes
            );
        }
    }
}

#[test]
fn large_siblings_are_read_in_small_batches() {
    let stats =
        walk(&[3, 500], |path| if path.as_str().starts_with("/2/") { 400_000 } else { 10 }, 3);
    assert_eq!(stats.paths.len(), 1_504);
    assert!(stats.largest_reply <= MAX_REPLY_DATA_BYTES, "{} bytes", stats.largest_reply);
}

#[test]
fn any_tree_shape_fills_rounds_with_few_slots() {
    for (shape, znodes) in [
        (&[20_000][..], 20_001),
        (&[10_000, 1], 20_001),
        (&[7; 5], 19_608),
        (&[500, 1, 12, 1], 13_001),
    ] {
        for concurrency in [1, 3] {
            let WalkStats { paths, rounds, peak_slots: slots, .. } =
                walk(shape, |_| 0, concurrency);
            assert_eq!(paths.len(), znodes);
            assert!(rounds <= 2 * znodes / READS_PER_ROUND, "{shape:?}: {rounds} rounds");
            assert!(
                slots <= 2 * concurrency * READS_PER_ROUND * shape.len(),
                "{shape:?}: {slots} held"
            );
        }
    }
}

#[test]
fn wide_ancestors_share_name_budget() {
    // Each of the five levels has 4 MB of names, and continues below its first child.
    let children_of =
        |path: &ZnodePath| if path.depth() < 5 && path.name().len() <= 1 { 400 } else { 0 };
    let name_of = |index: usize| {
        if index == 0 { "0".to_owned() } else { format!("n{index}{}", "x".repeat(10_000)) }
    };
    for concurrency in [1, 3] {
        let stats = walk_tree(children_of, name_of, |_| 0, concurrency);
        assert_eq!(stats.paths.len(), 2_001);
        assert!(stats.peak_name_bytes <= MAX_NAME_BYTES, "{} bytes", stats.peak_name_bytes);
    }
}

#[test]
fn long_paths_and_deep_trees_use_bounded_memory() {
    let below_long_path = |path: &ZnodePath| [1, 400, 0][path.depth()];
    let long_first = |index: usize| if index == 0 { "x".repeat(30_000) } else { index.to_string() };
    let stats = walk_tree(below_long_path, long_first, |_| 0, 3);
    assert_eq!(stats.paths.len(), 402);
    assert!(stats.peak_bytes <= 2 * MAX_ROUND_PATH_BYTES, "{} bytes", stats.peak_bytes);

    let chain = |path: &ZnodePath| {
        if path.depth() < 60 && matches!(path.name(), "" | "0") { 100 } else { 0 }
    };
    let name_of = |index: usize| {
        if index == 0 { "0".to_owned() } else { format!("n{index}{}", "x".repeat(3_000)) }
    };
    let stats = walk_tree(chain, name_of, |_| 990, 3);
    assert_eq!(stats.paths.len(), 6_001);
    // Three rounds are in flight when the limit is reached. The whole tree takes 24 MB.
    assert!(
        stats.peak_bytes <= MAX_BUFFERED_BYTES + 3 * MAX_ROUND_PATH_BYTES + MAX_REPLY_DATA_BYTES,
        "{} bytes",
        stats.peak_bytes
    );
}
