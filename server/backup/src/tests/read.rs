//! The streamed tree against the one that is replayed in memory.

use std::sync::LazyLock;

use menagerie_datadir::{AclId, Change, Lifetime, SnapshotReader, SnapshotWriter, StoredAcl};
use menagerie_model::znodes::Acl;
use proptest::{prelude::*, test_runner::RngSeed};

use menagerie_model::{backups::past::ChangeKind, znodes::ZnodePath};

use super::*;
use crate::acl_checksum::AclChecksum;

static HISTORY: LazyLock<Vec<(Transaction, Tree)>> = LazyLock::new(|| history("3.9.4"));

/// Recorded with `closeSessionTxn.enabled=false`.
const WITHOUT_EPHEMERAL_LISTS: &str = "3.8.6";

/// A backup of the empty tree, and a segment with all transactions.
fn everything_shipped() -> (Vec<u8>, Vec<u8>) {
    let mut volume = FakeVolume::recorded("3.9.4");
    let (backup, copied) = volume.back_up(0, 0);
    (backup, volume.ship(&copied.last, HISTORY.len() as u64).unwrap().0)
}

#[test]
fn backup_from_any_snapshot_has_the_tree_and_its_digest() {
    for name in RECORDINGS.into_iter().filter(|name| *name != WITHOUT_EPHEMERAL_LISTS) {
        let (last, tree) = history(name).pop().unwrap();
        for snapshot in 0..4 {
            let (file, _) = FakeVolume::recorded(name).back_up(snapshot, last.zxid.0);
            let point = point(&[&file], Until::End);
            let summary = point.summarize().unwrap();
            assert_eq!(
                (&walk(&point), &unpack(&point)),
                (tree.znodes(), &tree),
                "{name} {snapshot}"
            );
            assert_eq!(
                summary.matches_digest,
                (!name.ends_with("without-digests")).then_some(true)
            );
            assert_eq!(
                (summary.zxid, summary.znodes, summary.contents.has_ttl),
                (last.zxid, tree.znodes().len() as u64, true)
            );
        }
    }
}

#[test]
fn ephemeral_znodes_that_the_logs_do_not_list_go_with_their_session() {
    let (last, tree) = history(WITHOUT_EPHEMERAL_LISTS).pop().unwrap();
    for snapshot in 0..4 {
        let (file, _) =
            FakeVolume::recorded(WITHOUT_EPHEMERAL_LISTS).back_up(snapshot, last.zxid.0);
        let point = point(&[&file], Until::End);
        assert_eq!(unpack(&point), tree, "{snapshot}");
        let summary = point.summarize().unwrap();
        assert_eq!(
            (summary.matches_digest, summary.znodes),
            (Some(true), tree.znodes().len() as u64),
            "{snapshot}"
        );
    }
}

#[test]
fn summary_and_snapshot_are_the_same_in_little_memory() {
    for name in ["3.9.4", WITHOUT_EPHEMERAL_LISTS] {
        let (last, tree) = history(name).pop().unwrap();
        let (file, _) = FakeVolume::recorded(name).back_up(0, last.zxid.0);
        let opened = std::cell::Cell::new(0);
        let mut point = point(&[&file], Until::End);
        let expected = point.summarize().unwrap();
        point.backup = Box::new(|| {
            opened.set(opened.get() + 1);
            Ok(Box::new(file.as_slice()))
        });
        for max_bytes in (0..6_000).step_by(500) {
            opened.set(0);
            let survey = point.survey_within(max_bytes).unwrap();
            assert!(opened.get() >= 4, "it was opened {} times", opened.get());
            assert_eq!(survey.summary, expected, "{max_bytes}");
            assert_eq!(unpack_surveyed(&point, survey, None), tree, "{max_bytes}");
        }
    }
}

/// Asserts that each budget gives the znodes of the walk in memory, in its order.
fn assert_same_when_spilled(point: &Point<'_>, keeps: fn(&str) -> bool) {
    let mut expected = Vec::new();
    let push = |path: &str, znode: Znode| {
        expected.push((path.to_owned(), znode));
        Ok(())
    };
    point.walk(keeps, push).unwrap();
    for max_bytes in [0, 3_000, usize::MAX] {
        let mut actual = Vec::new();
        let push = |path: &str, znode: Znode| {
            actual.push((path.to_owned(), znode));
            Ok(())
        };
        point.walk_within(max_bytes, keeps, push).unwrap();
        assert_eq!(actual, expected, "{max_bytes} {:?}", point.until);
    }
}

#[test]
fn walk_of_any_snapshot_is_the_same_with_a_temporary_file() {
    for name in ["3.9.4", WITHOUT_EPHEMERAL_LISTS] {
        let (last, _) = history(name).pop().unwrap();
        for snapshot in 0..4 {
            let (file, _) = FakeVolume::recorded(name).back_up(snapshot, last.zxid.0);
            let point = point(&[&file], Until::End);
            assert_same_when_spilled(&point, |_| true);
            assert_same_when_spilled(&point, |path| path.len() % 2 == 1);
        }
    }
}

#[test]
fn walk_of_shipped_logs_is_the_same_with_a_temporary_file() {
    for (snapshot, cut) in [(0, 0), (1, 0x70)] {
        let mut volume = FakeVolume::recorded("3.9.4");
        let (backup, copied) = volume.back_up(snapshot, cut);
        let (segment, _) = volume.ship(&copied.last, HISTORY.len() as u64).unwrap();
        for zxid in (cut + 1..=HISTORY.len() as u64).rev().step_by(13) {
            let point = point(&[&backup, &segment], Until::Zxid(Zxid(zxid)));
            assert_same_when_spilled(&point, |_| true);
        }
    }
}

/// Backs up a snapshot in which the root and one child for each ACL exist.
fn backup_with_acls(acls: &[StoredAcl]) -> Vec<u8> {
    let stat = HISTORY[0].1.znodes()["/"].stat;
    let mut writer = SnapshotWriter::new(Vec::new(), std::iter::empty(), acls.len()).unwrap();
    let ids: Vec<AclId> = acls.iter().map(|acl| writer.write_acl(acl).unwrap()).collect();
    writer.write_znode("/", None, AclId::OPEN, &stat).unwrap();
    for (index, id) in ids.into_iter().enumerate() {
        writer.write_znode(&format!("/{index}"), None, id, &stat).unwrap();
    }
    let files = [("snapshot.0".to_owned(), writer.finish().unwrap())].into();
    FakeVolume { files, ..FakeVolume::default() }.back_up(0, 0).0
}

#[test]
fn acls_count_against_the_memory_only_where_their_text_is_kept() {
    let entry = StoredAcl::open().entries().next().unwrap();
    let acl = |index: usize| {
        StoredAcl::from_iter([Acl { id: format!("\u{20bb7}{index:9999}"), ..entry.clone() }])
    };
    let acls: Vec<StoredAcl> = (0..20).map(acl).collect();
    let file = backup_with_acls(&acls);
    let point = point(&[&file], Until::End);
    let within = |max_bytes| {
        point
            .with_snapshot(|_, content| {
                Ok(SnapshotReader::<StoredAcl>::with_acls(content, max_bytes, |_| {}).is_ok())
            })
            .unwrap()
    };
    assert_eq!([within(100_000), within(300_000)], [false, true]);
    let checksums_fit = point.with_snapshot(|_, content| {
        Ok(SnapshotReader::<AclChecksum>::with_acls(content, 1_000, |_| {}).is_ok())
    });
    assert!(checksums_fit.unwrap());
    assert_eq!(unpack(&point).znodes()["/7"].acl.as_ref(), Some(&acls[7]));
}

#[test]
fn fingerprint_tells_every_change_of_the_tree() {
    let (backup, segment) = everything_shipped();
    let fingerprint =
        |zxid| point(&[&backup, &segment], Until::Zxid(zxid)).summarize().unwrap().fingerprint;
    let fingerprints: Vec<u64> =
        HISTORY.iter().map(|(transaction, _)| fingerprint(transaction.zxid)).collect();
    for (states, hashes) in HISTORY.windows(2).zip(fingerprints.windows(2)) {
        assert_eq!(
            states[0].1.znodes() == states[1].1.znodes(),
            hashes[0] == hashes[1],
            "{:?}",
            states[1].0
        );
    }
}

#[test]
fn time_leaves_out_the_writes_from_then_on() {
    let (backup, segment) = everything_shipped();
    let at = HISTORY[150].0.time_ms;
    let (_, expected) =
        HISTORY.iter().take_while(|(transaction, _)| transaction.time_ms < at).last().unwrap();
    assert_eq!(
        &walk(&point(&[&backup, &segment], Until::Time(Timestamp::from_ms(at)))),
        expected.znodes()
    );
}

#[test]
fn point_before_the_backup_or_behind_a_gap_is_refused() {
    let mut volume = FakeVolume::recorded("3.9.4");
    let (backup, _) = volume.back_up(1, 0x90);
    let (later, _) =
        volume.ship(&LogPosition { zxid: Zxid(0xa0), at: None, record: None }, 0xb0).unwrap();
    assert!(matches!(
        point(&[&backup], Until::Zxid(Zxid(0x20))).summarize(),
        Err(Error::TooEarly(_))
    ));
    assert!(matches!(
        point(&[&backup], Until::Zxid(Zxid(0x91))).summarize(),
        Err(Error::EndsEarly { .. })
    ));
    assert!(matches!(point(&[&backup, &later], Until::End).summarize(), Err(Error::Gap { .. })));
    assert!(matches!(point(&[&later], Until::End).summarize(), Err(Error::Format(_))));
    assert_eq!(
        point(&[&backup, &later], Until::Zxid(Zxid(0x90))).summarize().unwrap().zxid.0,
        0x90
    );
}

#[test]
fn file_that_was_swapped_is_refused() {
    let (file, _) = FakeVolume::recorded("3.9.4").back_up(1, 0x90);
    for (uid, ms, is_encrypted, is_accepted) in [
        ("uid", 0, false, true),
        ("other", 0, false, false),
        ("uid", 1, false, false),
        ("uid", 0, true, false),
    ] {
        let origin = Some(Origin {
            ensemble_uid: uid.into(),
            taken_at: Timestamp::from_ms(ms),
            is_encrypted,
        });
        assert_eq!(
            Point { origin, ..point(&[&file], Until::End) }.summarize().is_ok(),
            is_accepted
        );
    }
}

#[test]
fn closing_sessions_removes_only_ephemeral_znodes() {
    let (file, _) = FakeVolume::recorded("3.9.4").back_up(3, HISTORY.len() as u64);
    let mut point = point(&[&file], Until::End);
    let survey = point.survey().unwrap();
    let [closing, appended] = [(); 2].map(|()| survey.close_sessions(5, Timestamp::from_ms(1)));
    let tree = unpack_surveyed(&point, survey, Some(closing));
    point.appended = Some(appended.log);
    let before = HISTORY.last().unwrap().1.znodes();
    let lasting: Vec<&String> = before
        .keys()
        .filter(|path| !matches!(before[*path].stat.lifetime, Lifetime::Ephemeral(_)))
        .collect();
    assert!(tree.sessions.is_empty() && lasting.len() < before.len());
    assert_eq!((Vec::from_iter(tree.znodes().keys()), tree.znodes()), (lasting, &walk(&point)));
    assert_eq!(point.summarize().unwrap().zxid.epoch(), 5);
}

#[test]
fn history_has_each_write_with_the_state_before_and_after() {
    let mut volume = FakeVolume::recorded("3.9.4");
    let (backup, copied) = volume.back_up(1, 0x70);
    let (segment, _) = volume.ship(&copied.last, HISTORY.len() as u64).unwrap();
    let mut listed = 0;
    for path in HISTORY
        .iter()
        .flat_map(|(_, tree)| tree.znodes().keys())
        .collect::<std::collections::BTreeSet<_>>()
    {
        let past = point(&[&backup, &segment], Until::End)
            .read_past(&ZnodePath::parse(path).unwrap(), None)
            .unwrap();
        let version = |zxid: u64| {
            let znode = HISTORY[zxid as usize - 1].1.znodes().get(path)?.clone();
            Some(Version {
                data: menagerie_datadir::Retained::new(path, znode.data),
                acl: znode.acl.unwrap(),
            })
        };
        // Between the writes of a `multi`, there is no tree to compare with.
        for write in past
            .writes
            .iter()
            .filter(|write| HISTORY[write.zxid.0 as usize - 1].0.changes.len() == 1)
        {
            assert_eq!(
                (&write.before, &write.after),
                (&version(write.zxid.0 - 1), &version(write.zxid.0)),
                "{path}"
            );
        }
        let sets = HISTORY[0x70..].iter().flat_map(|(transaction, _)| &transaction.changes);
        let sets = sets
            .filter(|change| matches!(change, Change::SetData { path: set, .. } if set == path))
            .count();
        assert!(past.writes.len() >= sets || past.complete_from.is_some(), "{path}");
        assert_eq!(
            past.znode.map(|znode| znode.stat),
            HISTORY.last().unwrap().1.znodes().get(path).map(|znode| znode.stat)
        );
        listed += past.writes.len();
    }
    assert!(listed > 50, "{listed}");
}

#[test]
fn history_of_one_kind_has_the_same_versions() {
    let mut volume = FakeVolume::recorded("3.9.4");
    let (backup, copied) = volume.back_up(0, 0);
    let (segment, _) = volume.ship(&copied.last, HISTORY.len() as u64).unwrap();
    let point = point(&[&backup, &segment], Until::End);
    let paths = HISTORY.iter().flat_map(|(_, tree)| tree.znodes().keys());
    let mut listed = 0;
    for path in paths.collect::<std::collections::BTreeSet<_>>() {
        let read = |kind| point.read_past(&ZnodePath::parse(path).unwrap(), kind).unwrap();
        let all = read(None);
        let deletions = read(Some(ChangeKind::Delete)).writes;
        assert!(deletions.iter().eq(all.writes.iter().filter(|write| write.after.is_none())));
        for write in read(Some(ChangeKind::Acl)).writes {
            assert!(all.writes.contains(&write) || all.complete_from.is_some(), "{path}");
            listed += 1;
        }
        listed += deletions.len();
    }
    assert!(listed > 5, "{listed}");
}

#[test]
fn point_within_a_backup_is_exact_or_refused() {
    let last = HISTORY.len() as u64;
    let (backup, _) = FakeVolume::recorded("3.9.4").back_up(1, last);
    let mut read = Vec::new();
    for zxid in 1..last {
        match point(&[&backup], Until::Zxid(Zxid(zxid))).summarize() {
            Ok(summary) => {
                assert_eq!((summary.zxid.0, summary.matches_digest), (zxid, Some(true)));
                read.push(zxid);
            }
            Err(Error::TooEarly(_)) => assert!(read.is_empty(), "{zxid}"),
            Err(error) => panic!("{zxid}: {error}"),
        }
    }
    let past = point(&[&backup], Until::End).read_past(&ZnodePath::root(), None).unwrap();
    assert_eq!(past.earliest.map(|zxid| zxid.0), Some(read[0]));
}

fn gunzip(file: &[u8]) -> Option<Vec<u8>> {
    let mut bytes = Vec::new();
    io::Read::read_to_end(&mut flate2::read::GzDecoder::new(file), &mut bytes).ok().map(|_| bytes)
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 64, rng_seed: RngSeed::Fixed(41), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn segments_lead_to_the_tree_after_any_transaction(cut in 0x70..0x90_u64, steps in prop::collection::vec(1..20_u64, 1..5), back in 0..9_u64) {
        let mut volume = FakeVolume::recorded("3.9.4");
        let (backup, _) = volume.back_up(1, cut);
        // The first segment overlaps the backup.
        let mut from = LogPosition { zxid: Zxid(cut - back), at: None, record: None };
        let mut files = vec![backup];
        for step in steps {
            let (segment, copied) = volume.ship(&from, from.zxid.0.max(cut) + step).unwrap();
            files.push(segment);
            from = copied.last;
        }
        let until = cut.max(from.zxid.0 - back);
        let point = point(&files.iter().map(Vec::as_slice).collect::<Vec<_>>(), Until::Zxid(Zxid(until)));
        prop_assert_eq!(&walk(&point), HISTORY[until as usize - 1].1.znodes());
        prop_assert_eq!(point.summarize().unwrap().matches_digest, Some(true));
    }

    #[test]
    fn damaged_or_cut_file_is_never_accepted(is_encrypted: bool, at in 0.0..1.0_f64, bit in prop::option::of(0..8_u8)) {
        let keys = if is_encrypted { Keys::parse(SECRET).unwrap() } else { Keys::default() };
        let (mut file, _) = FakeVolume::recorded("3.9.4").back_up_with(1, Some(Zxid(0x90)), &keys).unwrap();
        // The gzip header has a time and flags that nothing checks.
        let at = 10 + (at * (file.len() - 10) as f64) as usize;
        let whole = gunzip(&file);
        match bit {
            Some(bit) => file[at] ^= 1 << bit,
            None => file.truncate(at),
        }
        // Deflate has several codes for the same bytes, such as any distance into a run of zeros.
        prop_assume!(whole.is_none() || gunzip(&file) != whole);
        prop_assert!(point(&[&file], Until::End).summarize().is_err());
    }
}
