use menagerie_model::{EnsembleStatus, Quorum};

use super::{
    super::conditions::tests::{NOW, snapshot, snapshot_with, srvr},
    *,
};

const BEFORE: DataWatermark = DataWatermark { zxid: Zxid(0x2_0000_0100), znodes: 400 };

/// Returns a snapshot of a single voter that has been serving for `uptime_ms`.
fn single_voter(uptime_ms: i64, change: impl FnOnce(&mut Srvr)) -> Snapshot {
    snapshot_with(|status: &mut EnsembleStatus| {
        status.members.truncate(1);
        status.quorum = Quorum { voters: 1, serving: 1 };
        status.members[0].since = Some(NOW.plus_ms(-uptime_ms));
        change(srvr(status, 0));
    })
}

#[test]
fn watermark_is_last_write_not_election() {
    assert_eq!(current_watermark(&snapshot(), Some(3)), Some(BEFORE));
    let elected = snapshot_with(|status| srvr(status, 0).zxid = Zxid(0x3_0000_0000));
    assert_eq!(
        current_watermark(&elected, Some(3)),
        Some(BEFORE),
        "followers report the old zxid until the first write"
    );
    assert_eq!(current_watermark(&elected, None).map(|watermark| watermark.zxid), Some(Zxid(0)));
    let single = single_voter(60_000, |srvr| srvr.zxid = Zxid(0x3_0000_0000));
    assert_eq!(
        current_watermark(&single, Some(1)).map(|watermark| watermark.zxid),
        Some(Zxid(0x3_0000_0000)),
        "a single voter is compared with itself"
    );
}

#[test]
fn lower_leader_zxid_is_data_loss() {
    assert_eq!(detect_loss(&snapshot(), BEFORE), None);
    let wiped = snapshot_with(|status| {
        (srvr(status, 0).zxid, srvr(status, 0).znodes) = (Zxid(0x1_0000_0002), 5)
    });
    let after = DataWatermark { zxid: Zxid(0x1_0000_0002), znodes: 5 };
    assert_eq!(
        detect_loss(&wiped, BEFORE),
        Some(FailureReason::DataLost { pod: "orders-0".into(), before: BEFORE, after })
    );
    let elected = snapshot_with(|status| srvr(status, 0).zxid = Zxid(0x3_0000_0000));
    assert_eq!(detect_loss(&elected, BEFORE), None);
    let leaderless =
        snapshot_with(|status| (status.leader, srvr(status, 0).zxid) = (None, Zxid(0)));
    assert_eq!(detect_loss(&leaderless, BEFORE), None, "no loss is reported without a leader");
}

#[test]
fn single_voter_with_fewer_znodes_is_data_loss() {
    let emptied = |srvr: &mut Srvr| (srvr.zxid, srvr.znodes) = (Zxid(0x2_0000_0200), 9);
    assert!(detect_loss(&single_voter(1_000, emptied), BEFORE).is_some());
    assert_eq!(
        detect_loss(&single_voter(10_000, emptied), BEFORE),
        None,
        "later its clients may have deleted them"
    );
    assert_eq!(detect_loss(&single_voter(1_000, |srvr| srvr.znodes = 395), BEFORE), None);
}

#[test]
fn restarted_member_must_reach_watermark() {
    let check_member =
        |snapshot: &Snapshot| data_preserved(snapshot, snapshot.member(3).unwrap(), BEFORE);
    assert!(check_member(&snapshot()).met);
    let behind = check_member(&snapshot_with(|status| srvr(status, 2).zxid = Zxid(0x2_0000_00ff)));
    assert_eq!((behind.met, behind.evidence.as_str()), (false, "0x2000000ff, before 0x200000100"));
}
