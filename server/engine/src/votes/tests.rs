use menagerie_model::{
    MyId,
    operations::{StepRecord, StepState},
    plan::Step,
};
use menagerie_zookeeper::config;

use super::{VoteChange, batched_members, server_line};

const TWO_VOTERS: &str = "server.1=zk-orders-0.zk-orders-headless.prod.svc:2888:3888:participant;0.0.0.0:2181\nserver.2=zk-orders-1.zk-orders-headless.prod.svc:2888:3888:participant;0.0.0.0:2181\nversion=100000000";

#[test]
fn server_line_follows_existing_pattern() {
    let config = config::parse(TWO_VOTERS).unwrap();
    let expected =
        "server.4=zk-orders-3.zk-orders-headless.prod.svc:2888:3888:participant;0.0.0.0:2181";
    assert_eq!(server_line(&config, "zk-orders", 4).as_deref(), Some(expected));
    assert_eq!(
        server_line(&config, "other", 4),
        None,
        "host names with another pattern are not guessed"
    );
}

#[test]
fn vote_change_is_met_only_by_all_its_members() {
    let config = config::parse(TWO_VOTERS).unwrap();
    let met = |myids: &[MyId], should_vote| {
        VoteChange { myids: myids.to_vec(), should_vote }.is_met_by(&config)
    };
    assert!(met(&[1, 2], true) && met(&[3], false));
    assert!(!met(&[2, 3], true) && !met(&[2, 3], false));
}

fn records(steps: &[Step]) -> Vec<StepRecord> {
    let record = |step: &Step| StepRecord {
        step: step.clone(),
        state: StepState::Waiting,
        started_at: None,
        ended_at: None,
        checks: vec![],
        watermark: None,
        created_uid: None,
        count: None,
        stall: None,
    };
    steps.iter().map(record).collect()
}

/// Parses a step as stored by a release that had one member per step.
fn stored(text: &str) -> Step {
    serde_json::from_str(text).unwrap()
}

#[test]
fn adjacent_vote_steps_share_one_commit() {
    let grown = records(&[
        Step::StartMember { myid: 3, pod: "zk-2".into() },
        stored(r#"{"step": "give_vote", "myid": 2}"#),
        stored(r#"{"step": "give_vote", "myid": 3}"#),
        Step::Watch { seconds: 30 },
    ]);
    assert_eq!((batched_members(&grown, 1), batched_members(&grown, 2)), (vec![2, 3], vec![3]));
    let shrunk = records(&[
        stored(r#"{"step": "take_vote", "myid": 3, "leads": false}"#),
        stored(r#"{"step": "take_vote", "myid": 2, "leads": true}"#),
        Step::StopMember { myid: 3, pod: "zk-2".into() },
    ]);
    assert_eq!(batched_members(&shrunk, 0), [3, 2]);
    let separated = records(&[
        stored(r#"{"step": "take_vote", "myid": 5, "leads": false}"#),
        Step::StopMember { myid: 5, pod: "zk-4".into() },
        stored(r#"{"step": "take_vote", "myid": 4, "leads": false}"#),
    ]);
    assert_eq!(batched_members(&separated, 0), [5]);
    let current = records(&[Step::GiveVote { myid: 4, others: vec![5] }]);
    assert_eq!(batched_members(&current, 0), [4, 5]);
}
