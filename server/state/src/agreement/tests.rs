use menagerie_core::observed::{Mode, ProbeOutcome};
use menagerie_model::Health;

use super::*;
use crate::projection::fixtures::{EnsembleFixture, ensemble};

/// Member 2 leads.
fn three_voters() -> EnsembleFixture {
    ensemble("orders").voters(3).leader(2)
}

fn complaining(fixture: EnsembleFixture, myid: MyId) -> EnsembleFixture {
    fixture.digest_mismatches(myid, 11).later(100).digest_mismatches(myid, 12)
}

fn disputed(members: &[MyId]) -> Finding {
    Finding::DataDisputed { members: members.to_vec() }
}

#[test]
fn silence_is_neither_agreement_nor_a_finding() {
    let status = three_voters().digest_mismatches(1, 0).digest_mismatches(3, 12).status();
    assert_eq!((status.agreeing, status.findings), (vec![], vec![]));
}

#[test]
fn complaint_blames_neither_the_follower_nor_the_leader() {
    let status = complaining(three_voters(), 1).status();
    assert_eq!((status.health, status.outlier()), (Health::AtRisk, None));
    assert_eq!(status.findings, [disputed(&[1, 2])]);
    assert!(
        (menagerie_i18n::ENGLISH.verdict)(&status, status.since)
            .advice
            .contains("don't restart anything")
    );
}

#[test]
fn comparison_names_the_leader_that_a_follower_complains_about() {
    let status = complaining(three_voters(), 1).compared(&[&[1, 3], &[2]], true).status();
    assert_eq!((status.outlier(), &status.agreeing), (Some(2), &vec![1, 3]));
    assert_eq!(status.findings, [Finding::MemberDiverged { myid: 2 }]);
}

#[test]
fn proof_overrules_only_earlier_complaints() {
    assert_eq!(complaining(three_voters(), 1).compared(&[&[1, 2, 3]], true).status().findings, []);
    assert_eq!(
        complaining(three_voters(), 1).compared(&[&[1, 2, 3]], false).status().findings,
        [disputed(&[1, 2])]
    );
    assert_eq!(
        complaining(three_voters().compared(&[&[1, 2, 3]], true), 1).status().findings,
        [disputed(&[1, 2])]
    );
}

#[test]
fn complaints_about_an_earlier_leader_are_ignored() {
    assert_eq!(
        complaining(three_voters(), 1).later(100).follower(2).leader(3).status().findings,
        []
    );
}

#[test]
fn one_znode_more_is_a_difference_once_both_members_are_idle() {
    let one_more = |fixture: EnsembleFixture| {
        let mut srvr = fixture.status().members[1].srvr.clone().unwrap().value;
        srvr.znodes += 1;
        fixture.responds(3, ProbeOutcome::Serving { mode: Mode::Follower, srvr })
    };
    let once = one_more(three_voters().leader(2));
    assert_eq!(once.status().findings, [], "the count may belong to the next zxid");
    assert_eq!(one_more(once.later(100)).status().findings, [disputed(&[2, 3])]);
}

#[test]
fn restart_ends_a_proof_but_not_a_difference() {
    let compared = || three_voters().compared(&[&[1, 2], &[3]], true).later(100);
    for myid in [1, 3] {
        let status = compared().not_serving(myid).later(100).follower(myid).status();
        assert_eq!(status.findings, [Finding::MemberDiverged { myid: 3 }]);
        assert_eq!(status.outlier(), (myid == 3).then_some(3), "after a restart of {myid}");
    }
    let elected = compared().srvr(2, |srvr| srvr.zxid = Zxid(srvr.zxid.0 + (1 << 32))).status();
    assert_eq!((elected.has_data_difference(), elected.agreeing), (true, vec![]));
}

#[test]
fn incomplete_comparison_withdraws_only_hints_that_have_ceased() {
    let at = Timestamp::from_ms(0);
    let comparison = |groups| Comparison { groups, is_complete: false };
    let finished = |groups| FinishedComparison {
        comparison: comparison(groups),
        since: Baseline { at, zxid: Zxid(1) },
        began_at: at,
    };
    for (is_confirmed, compared, are_counters_steady, remains) in [
        (false, vec![1, 2, 3], true, false),
        (false, vec![1, 2, 3], false, true),
        (false, vec![2, 3], true, true),
        (false, vec![], true, true),
        (true, vec![1, 2, 3], true, true),
    ] {
        let difference =
            Difference { disputed: [1, 2].into(), is_confirmed, ..Difference::default() };
        let mut evidence = DataEvidence { difference, ..DataEvidence::default() };
        evidence.record(&finished(vec![compared.clone()]), &[1, 2, 3], are_counters_steady);
        assert_eq!(
            !evidence.difference.is_empty(),
            remains,
            "{is_confirmed} {compared:?} {are_counters_steady}"
        );
    }
}
