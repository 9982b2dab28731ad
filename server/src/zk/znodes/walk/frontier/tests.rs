use super::{super::super::convert, *};

const ROUND: usize = 200;

/// Walks a tree with so many children a znode at each depth: its paths, the rounds, and the most that was held.
fn walked(shape: &[usize], at_once: usize) -> (Vec<ZnodePath>, usize, usize) {
    let answer = |read: &Read| {
        let children = shape.get(read.path().depth()).copied().unwrap_or_default();
        let stat = zookeeper_client::Stat {
            czxid: 1,
            mzxid: 1,
            pzxid: 1,
            ctime: 0,
            mtime: 0,
            version: 0,
            cversion: 0,
            aversion: 0,
            ephemeral_owner: 0,
            data_length: 0,
            num_children: children as i32,
        };
        match read {
            Read::Data(_) => Answer::Data(None, convert::stat(&stat)),
            Read::Children(_) => Answer::Children((0..children).rev().map(|name| name.to_string()).collect()),
        }
    };
    let (mut frontier, mut paths, mut rounds, mut held) = (Frontier::at(&ZnodePath::root()), Vec::new(), 0, 0);
    let mut under_way = VecDeque::new();
    while !frontier.is_empty() {
        under_way.extend((under_way.len()..at_once).map(|_| frontier.begin(ROUND)).filter(|round| !round.reads.is_empty()));
        let round = under_way.pop_front().unwrap();
        assert!((1..=ROUND).contains(&round.reads.len()));
        let answers = round.reads.iter().map(answer).collect();
        frontier.end(round, answers);
        (rounds, held) = (rounds + 1, held.max(frontier.slots.len()));
        paths.extend(frontier.take_ready().iter().map(|step| step.path().clone()));
    }
    (paths, rounds, held)
}

#[test]
fn a_tree_of_any_shape_is_read_in_full_rounds_and_little_of_it_is_held() {
    for (shape, znodes) in [(&[20_000][..], 20_001), (&[10_000, 1], 20_001), (&[7; 5], 19_608), (&[500, 1, 12, 1], 13_001)] {
        for at_once in [1, 3] {
            let (paths, rounds, held) = walked(shape, at_once);
            assert_eq!(paths.len(), znodes);
            assert!(paths.is_sorted_by(|one, other| one.as_str().split('/').lt(other.as_str().split('/'))), "{shape:?}");
            assert!(rounds <= 2 * znodes / ROUND, "{shape:?}: {rounds} rounds");
            assert!(held <= 2 * at_once * ROUND * shape.len(), "{shape:?}: {held} held");
        }
    }
}
