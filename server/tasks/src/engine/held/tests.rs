use menagerie_model::{EnsembleStatus, Quorum};

use super::{
    super::conditions::tests::{NOW, changed, look, srvr},
    *,
};

const BEFORE: Held = Held { zxid: Zxid(0x2_0000_0100), znodes: 400 };

/// Returns a snapshot of a single voter that has been serving for `uptime_ms`.
fn alone(for_ms: i64, change: impl FnOnce(&mut Srvr)) -> Look {
    changed(|status: &mut EnsembleStatus| {
        status.members.truncate(1);
        status.quorum = Quorum { voters: 1, serving: 1 };
        status.members[0].since = Some(NOW.plus_ms(-for_ms));
        change(srvr(status, 0));
    })
}

#[test]
fn watermark_is_last_write_not_election() {
    assert_eq!(held(&look(), Some(3)), Some(BEFORE));
    let elected = changed(|status| srvr(status, 0).zxid = Zxid(0x3_0000_0000));
    assert_eq!(held(&elected, Some(3)), Some(BEFORE), "followers report the old zxid until the first write");
    assert_eq!(held(&elected, None).map(|held| held.zxid), Some(Zxid(0)));
    let founded = alone(60_000, |srvr| srvr.zxid = Zxid(0x3_0000_0000));
    assert_eq!(held(&founded, Some(1)).map(|held| held.zxid), Some(Zxid(0x3_0000_0000)), "a single voter is compared with itself");
}

#[test]
fn lower_leader_zxid_is_data_loss() {
    assert_eq!(loss(&look(), BEFORE), None);
    let wiped = changed(|status| (srvr(status, 0).zxid, srvr(status, 0).znodes) = (Zxid(0x1_0000_0002), 5));
    let after = Held { zxid: Zxid(0x1_0000_0002), znodes: 5 };
    assert_eq!(loss(&wiped, BEFORE), Some(Trouble::DataLost { pod: "orders-0".into(), before: BEFORE, after }));
    let elected = changed(|status| srvr(status, 0).zxid = Zxid(0x3_0000_0000));
    assert_eq!(loss(&elected, BEFORE), None);
    let nobody_leads = changed(|status| (status.leader, srvr(status, 0).zxid) = (None, Zxid(0)));
    assert_eq!(loss(&nobody_leads, BEFORE), None, "no loss is reported without a leader");
}

#[test]
fn single_voter_with_fewer_znodes_is_data_loss() {
    let emptied = |srvr: &mut Srvr| (srvr.zxid, srvr.znodes) = (Zxid(0x2_0000_0200), 9);
    assert!(loss(&alone(1_000, emptied), BEFORE).is_some());
    assert_eq!(loss(&alone(10_000, emptied), BEFORE), None, "later its clients may have deleted them");
    assert_eq!(loss(&alone(1_000, |srvr| srvr.znodes = 395), BEFORE), None);
}

#[test]
fn restarted_member_must_reach_watermark() {
    let of = |look: &Look| kept(look, look.member(3).unwrap(), BEFORE);
    assert!(of(&look()).met);
    let behind = of(&changed(|status| srvr(status, 2).zxid = Zxid(0x2_0000_00ff)));
    assert_eq!((behind.met, behind.evidence.as_str()), (false, "0x2000000ff, before 0x200000100"));
}
