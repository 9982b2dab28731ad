mod languages;

use menagerie_model::{
    Health, IntoEnumIterator, Language, QuorumBar, Timestamp, Uid, VoterState,
    opensaola::operator::OperatorOverlap,
    plan::{GuardFact, Step},
};
use menagerie_view::fleet::Tally;

use super::{
    ENGLISH, Messages,
    number::{bytes, decimals, thousands},
    time::Span,
};

#[test]
fn span_rounds_down_to_one_unit() {
    let describe = |seconds| (ENGLISH.time.span)(Span::from_secs(seconds));
    assert_eq!(
        [0, 59, 60, 3_599, 3_600, 172_799, 172_800].map(describe),
        ["0 s", "59 s", "1 min", "59 min", "1 h", "47 h", "2 d"]
    );
}

#[test]
fn long_duration_uses_two_units() {
    let duration = ENGLISH.time.duration;
    assert_eq!(
        [400, 31_000, 88_000, 120_000, 3_720_000].map(duration),
        ["0.4 s", "31 s", "1 min 28 s", "2 min", "1 h 2 min"]
    );
}

#[test]
fn numbers_use_separators_and_units() {
    assert_eq!(
        [0, 999, 1_842, 312_763, 1_208_551].map(thousands),
        ["0", "999", "1,842", "312,763", "1,208,551"]
    );
    assert_eq!([1, 214, 18_206, 9_100_000].map(bytes), ["1 byte", "214 bytes", "18 kB", "9.1 MB"]);
    assert_eq!([1.0, 9.94, 9.96, 48.2].map(decimals), ["1.0", "9.9", "10", "48"]);
}

#[test]
fn fleet_headline_names_worst_health_first() {
    let headline = |counts: [u32; 6]| {
        let tally = Tally { all: counts.iter().sum(), by_health: counts, changing: 0 };
        (ENGLISH.fleet.headline)(&tally)
    };
    assert_eq!(headline([1, 2, 3, 2, 38, 1]), "1 ensemble has no quorum; 2 at risk");
    assert_eq!(headline([0, 1, 0, 0, 3, 0]), "1 ensemble is at risk");
    assert_eq!(headline([0, 0, 2, 0, 3, 0]), "2 ensembles are degraded; none is at risk");
    assert_eq!(headline([0, 0, 0, 0, 5, 0]), "All 5 ensembles are healthy");
    assert_eq!(headline([0, 0, 0, 5, 0, 0]), "All 5 ensembles are unknown");
    assert_eq!(headline([0, 0, 0, 0, 1, 0]), "Your ensemble is healthy");
    assert_eq!(headline([0, 0, 0, 0, 4, 2]), "2 ensembles are stopped; the others are healthy");
    assert_eq!(headline([0, 0, 0, 0, 0, 1]), "1 ensemble is stopped");
    assert_eq!(
        headline([0, 0, 0, 1, 3, 1]),
        "1 ensemble is unknown; the others are healthy or stopped"
    );
    assert_eq!(headline([0, 0, 0, 1, 0, 0]), "Your ensemble is unreachable");
    assert_eq!(headline([0; 6]), "No ensembles known");
}

#[test]
fn quorum_bar_has_text_description() {
    let bar = QuorumBar::new(
        vec![
            VoterState::Leader,
            VoterState::Follower,
            VoterState::Lagging,
            VoterState::Follower,
            VoterState::Down,
        ],
        vec![VoterState::Follower],
    );
    assert_eq!(
        (ENGLISH.quorum_bar.describe)(&bar),
        "5 voters, 4 serving, 3 needed, 1 behind, 1 down; survives 1; 1 observer"
    );
    assert_eq!((ENGLISH.quorum_bar.spare)(&bar), "1 of 2 spare");
    let unknown = QuorumBar::new(vec![VoterState::Unknown; 3], vec![]);
    assert_eq!((ENGLISH.quorum_bar.describe)(&unknown), "3 voters, state unknown");
    assert_eq!((ENGLISH.quorum_bar.spare)(&unknown), "spare unknown");
}

#[test]
fn health_labels_are_distinct() {
    let mut labels: Vec<_> = Health::iter().map(ENGLISH.health.label).collect();
    labels.dedup();
    assert_eq!(labels.len(), Health::iter().len());
}

#[test]
fn steps_and_guards_name_members_by_id() {
    let step = Step::RestartMember {
        myid: 3,
        pod: "zk-orders-2".into(),
        uid: Uid::default(),
        leads: true,
    };
    assert_eq!((ENGLISH.plan.step)(&step), "Member 3 · zk-orders-2, the leader");
    assert_eq!(
        (ENGLISH.plan.guard)(&GuardFact::VoterDown { myid: 4, cause: None }),
        "Voter 4 is down."
    );
}

#[test]
fn vote_step_lists_all_members() {
    let step = ENGLISH.plan.step;
    assert_eq!(step(&Step::GiveVote { myid: 4, others: vec![] }), "Member 4 gets its vote");
    assert_eq!(
        step(&Step::GiveVote { myid: 2, others: vec![3] }),
        "Members 2 and 3 get their votes"
    );
    let removal = Step::TakeVote { myid: 5, leads: true, others: vec![4, 3, 2] };
    assert_eq!(step(&removal), "Members 2, 3, 4 and 5 lose their votes, the leader among them");
}

#[test]
fn timestamp_older_than_a_day_includes_date() {
    let at = Timestamp::from_ms(1_795_442_537_000);
    assert_eq!((ENGLISH.time.timestamp)(at, at.plus_ms(1000)), "14:02:17");
    assert_eq!((ENGLISH.time.timestamp)(at, at.plus_ms(90_000_000)), "2026-11-23 14:02:17 UTC");
}

#[test]
fn chinese_counts_use_measure_words() {
    let text = Messages::for_language(Language::Chinese);
    let describe = |seconds| (text.time.ago)(Span::from_secs(seconds));
    assert_eq!(
        [0, 59, 60, 3_600, 172_800].map(describe),
        ["刚刚", "59 秒前", "1 分钟前", "1 小时前", "2 天前"]
    );
    assert_eq!(
        [400, 31_000, 88_000, 120_000, 3_720_000].map(text.time.duration),
        ["0.4 秒", "31 秒", "1 分 28 秒", "2 分钟", "1 小时 2 分"]
    );
    assert_eq!((text.plan.voters)(1), "1 个投票成员");
    assert_eq!((text.plan.voters)(5), "5 个投票成员");
    assert_eq!([1, 214, 18_206].map(text.znodes.bytes), ["1 字节", "214 字节", "18 kB"]);
    let bar =
        QuorumBar::new(vec![VoterState::Leader, VoterState::Follower, VoterState::Down], vec![]);
    assert_eq!(
        (text.quorum_bar.describe)(&bar),
        "3 个投票成员，2 个在服务，需要 2 个，1 个宕机；可再失去 0 个"
    );
}

#[test]
fn package_states_explain_their_effect() {
    use menagerie_model::opensaola::PackageState;
    for language in [Language::English, Language::Chinese] {
        let detail = Messages::for_language(language).package.state_detail;
        for state in [
            PackageState::Disabled,
            PackageState::Installing,
            PackageState::Failed,
            PackageState::Gone,
        ] {
            assert!(detail(state).is_some(), "{state:?}");
        }
    }
    let disabled =
        (Messages::for_language(Language::English).package.state_detail)(PackageState::Disabled)
            .unwrap();
    assert!(disabled.contains("those that use it can still be changed"), "{disabled}");
}

#[test]
fn refused_sign_in_names_fips_mode() {
    let error = menagerie_model::error::AppError::EnsembleRefuses {
        name: menagerie_model::EnsembleName::new("alpha", "prod", "zk"),
    };
    assert!((ENGLISH.problem.describe)(&error).advice.contains("fips-mode=false"));
}

#[test]
fn operator_sharing_a_lock_is_described_as_waiting() {
    let other = OperatorOverlap {
        operator: "system/a".into(),
        namespaces: vec!["shop".into()],
        shares_lock: true,
    };
    let consequence = (ENGLISH.operator.overlap_advice)(&other);
    assert!(
        consequence.contains("only wait") && !consequence.contains("same ensembles"),
        "{consequence}"
    );
}
