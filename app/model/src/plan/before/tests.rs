use super::*;
use crate::{kubernetes::node::Misfit, plan::GuardOutcome};

fn pod(name: &str) -> Comeback {
    Comeback { pod: name.into(), fit: Some(NodeFit { nodes: 3, fit: 1, ..NodeFit::default() }), ..Comeback::default() }
}

fn cordoned() -> NodeFit {
    NodeFit { nodes: 3, fit: 0, misfits: vec![(Misfit::Volume, 2), (Misfit::Cordoned, 1)], ..NodeFit::default() }
}

fn quota(used: &str, hard: &str) -> QuotaUse {
    QuotaUse { quota: "team".into(), resource: "requests.memory".into(), used: used.into(), hard: hard.into() }
}

#[test]
fn unknown_facts_do_not_block() {
    assert_eq!(guards(&Before::default()), []);
    let unread = Comeback { pod: "zk-0".into(), ..Comeback::default() };
    assert_eq!(guards(&Before { pods: vec![unread, pod("zk-1")], quotas: vec![quota("?", "1Gi")], ..Before::default() }), []);
}

#[test]
fn each_recreation_problem_blocks_or_warns() {
    let of = |change: fn(&mut Before)| {
        let mut before = Before { pods: vec![pod("zk-0")], ..Before::default() };
        change(&mut before);
        let guards = guards(&before);
        assert_eq!(guards.len(), 1, "{guards:?}");
        guards[0].clone()
    };
    let (blocks, warns) = (GuardOutcome::Blocks, GuardOutcome::Warns);
    for (guard, outcome) in [
        (of(|before| before.missing = vec!["Secret creds".into()]), blocks),
        (of(|before| before.security = Some(("restricted".into(), vec!["runAsNonRoot".into()]))), blocks),
        (of(|before| before.quotas = vec![quota("3Gi", "2Gi"), quota("2Gi", "2Gi")]), blocks),
        (of(|before| before.pods[0].behind = Some("zk-1".into())), blocks),
        (of(|before| before.pods[0].fit = Some(cordoned())), blocks),
        (of(|before| before.pods[0].fit = Some(NodeFit { may_grow: true, ..cordoned() })), warns),
        (of(|before| before.pods[0].pull = Some(("registry.example/zookeeper:3.9.4".into(), false))), warns),
    ] {
        assert_eq!(guard.outcome, outcome, "{guard:?}");
    }
}

#[test]
fn foreign_image_or_volume_change_blocks_restart() {
    let image = Some(("zookeeper:3.8.4".to_owned(), "zookeeper:3.9.4".to_owned()));
    let changed = |name: &str, image: &Option<(String, String)>, volumes| {
        let change = TemplateChange { lines: vec![], image: image.clone(), volumes };
        Comeback { change: Some(change), ..pod(name) }
    };
    let told = |pods: Vec<Comeback>, is_ours| -> Vec<(GuardOutcome, usize)> {
        let many = |fact: &GuardFact| if let GuardFact::OtherTemplate { pods, .. } = fact { pods.len() } else { 0 };
        guards(&Before { pods, is_ours, ..Before::default() }).iter().map(|guard| (guard.outcome, many(&guard.fact))).collect()
    };
    let both = || vec![changed("zk-0", &image, false), changed("zk-1", &image, false), pod("zk-2")];
    assert_eq!(told(both(), false), [(GuardOutcome::Blocks, 2)]);
    assert_eq!(told(both(), true), [(GuardOutcome::Warns, 2)], "a restart completes Menagerie's own aborted upgrade");
    assert_eq!(told(vec![changed("zk-0", &None, true)], false), [(GuardOutcome::Blocks, 1)]);
    assert_eq!(told(vec![changed("zk-0", &None, false)], false), [(GuardOutcome::Warns, 1)]);
}
