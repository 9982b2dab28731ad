//! Series of changes, in logs that are built here.

use menagerie_datadir::{LogFile, SessionId};
use menagerie_model::znodes::ZnodePath;

use super::*;

/// Returns a backup of the empty tree, and a segment with these deletions, as session, time and
/// path.
fn ship_deletes(deletes: &[(u64, i64, &str)]) -> (Vec<u8>, Vec<u8>) {
    let mut volume = FakeVolume::recorded("3.9.4");
    let (backup, copied) = volume.back_up(0, 0);
    let mut log = LogFile::new(Zxid(1));
    for (zxid, (session, time_ms, path)) in (1..).zip(deletes) {
        log.push_delete(Zxid(zxid), *time_ms, SessionId(*session), path);
    }
    volume.files.retain(|name, _| name == "snapshot.0");
    volume.files.insert(log.name, log.bytes);
    (backup, volume.ship(&copied.last, deletes.len() as u64).unwrap().0)
}

fn surroundings(deletes: &[(u64, i64, &str)], until: Until) -> Surroundings {
    let (backup, segment) = ship_deletes(deletes);
    read_surroundings(&point(&[&backup, &segment], until).segments, &Keys::default(), until)
        .unwrap()
}

const RECURSIVE_DELETE: [(u64, i64, &str); 6] = [
    (7, 1_000, "/topics/old"),
    (9, 5_000, "/other"),
    (7, 5_930, "/topics/orders/0"),
    (7, 5_990, "/topics/orders/1"),
    (7, 6_010, "/topics/orders"),
    (7, 6_020, "/topics"),
];

#[test]
fn point_within_a_recursive_delete_names_the_zxid_before_it() {
    let time = |ms| Until::Time(Timestamp::from_ms(ms));
    for (until, expected) in [
        (time(6_000), Some(2)),
        (Until::Zxid(Zxid(3)), Some(2)),
        (Until::Zxid(Zxid(5)), Some(2)),
        (time(5_930), None),
        (Until::Zxid(Zxid(2)), None),
        (Until::Zxid(Zxid(6)), None),
    ] {
        let found = surroundings(&RECURSIVE_DELETE, until);
        assert_eq!(
            (found.divided.map(|series| series.before.0), found.may_begin_earlier),
            (expected, false),
            "{until:?}"
        );
    }
}

#[test]
fn backup_within_a_recursive_delete_divides_it() {
    let mut volume = FakeVolume::recorded("3.9.4");
    let mut log = LogFile::new(Zxid(1));
    for (zxid, (session, time_ms, path)) in (1..).zip(RECURSIVE_DELETE) {
        log.push_delete(Zxid(zxid), time_ms, SessionId(session), path);
    }
    volume.files.retain(|name, _| name == "snapshot.0");
    volume.files.insert(log.name, log.bytes);
    let (backup, copied) = volume.back_up(0, 4);
    let (segment, _) = volume.ship(&copied.last, 6).unwrap();
    let Point { backup, mut segments, until, keys, .. } =
        point(&[&backup, &segment], Until::Zxid(Zxid(4)));
    segments.insert(0, backup);
    assert_eq!(
        read_surroundings(&segments, &keys, until).unwrap().divided.map(|series| series.before),
        Some(Zxid(2))
    );
}

#[test]
fn writes_to_one_znode_are_no_series() {
    assert_eq!(
        surroundings(&[(7, 1, "/beat"), (7, 2, "/beat"), (7, 3, "/beat")], Until::Zxid(Zxid(2)))
            .divided,
        None
    );
}

#[test]
fn clock_that_went_back_is_noticed() {
    let deletes = [(7, 1_000, "/a"), (8, 9_000, "/b"), (9, 2_000, "/c")];
    for (ms, expected) in [(5_000, true), (1_500, false), (9_500, false)] {
        assert_eq!(
            surroundings(&deletes, Until::Time(Timestamp::from_ms(ms))).has_earlier_times,
            expected,
            "{ms}"
        );
    }
}

#[test]
fn history_lists_the_series_below_its_path() {
    let (backup, segment) = ship_deletes(&RECURSIVE_DELETE);
    let series = |path| {
        let past = point(&[&backup, &segment], Until::End)
            .read_past(&ZnodePath::parse(path).unwrap(), None)
            .unwrap();
        past.series
            .into_iter()
            .map(|series| (series.before.0, series.began_at.ms(), series.deletes))
            .collect::<Vec<_>>()
    };
    assert_eq!(series("/topics"), [(2, 5_930, 4), (0, 1_000, 1)]);
    assert_eq!(series("/topics/orders"), [(2, 5_930, 3)]);
    assert_eq!(series("/top"), []);
}

#[test]
fn accident_stays_first_however_long_a_queue_is_consumed() {
    let items: Vec<String> = (0..500).map(|number| format!("/queue/item-{number:010}")).collect();
    // Each ten of them are a series, which is larger than the accident.
    let consumed = (0..).zip(&items).map(|(index, item)| (9, 10_000 + index / 10 * 5_000, &**item));
    let deletes: Vec<_> = RECURSIVE_DELETE.into_iter().chain(consumed).collect();
    let (backup, segment) = ship_deletes(&deletes);
    let past = point(&[&backup, &segment], Until::End).read_past(&ZnodePath::root(), None).unwrap();
    assert_eq!((past.series[0].path.as_str(), past.series[0].deletes), ("/topics", 4));
    assert!(past.series.len() <= 20);
}
