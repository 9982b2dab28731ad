use menagerie_model::{
    kubernetes::node::{NodeFit, Unschedulable},
    plan::{GuardOutcome, preflight::PreflightFact},
};

use super::*;

fn pod(name: &str) -> PodPreflight {
    PodPreflight {
        pod: name.into(),
        fit: Some(NodeFit { nodes: 3, fit: 1, ..NodeFit::default() }),
        ..PodPreflight::default()
    }
}

fn cordoned() -> NodeFit {
    NodeFit {
        nodes: 3,
        fit: 0,
        reasons: vec![(Unschedulable::Volume, 2), (Unschedulable::Cordoned, 1)],
        ..NodeFit::default()
    }
}

fn quota(used: &str, hard: &str) -> QuotaUsage {
    QuotaUsage {
        quota: "team".into(),
        resource: "requests.memory".into(),
        used: used.into(),
        hard: hard.into(),
    }
}

#[test]
fn unknown_facts_do_not_block() {
    assert_eq!(guards(&Preflight::default()), []);
    let unknown = PodPreflight { pod: "zk-0".into(), ..PodPreflight::default() };
    assert_eq!(
        guards(&Preflight {
            pods: vec![unknown, pod("zk-1")],
            quotas: vec![quota("?", "1Gi")],
            ..Preflight::default()
        }),
        []
    );
}

#[test]
fn each_recreation_problem_blocks_or_warns() {
    let guard_for = |change: fn(&mut Preflight)| {
        let mut preflight = Preflight { pods: vec![pod("zk-0")], ..Preflight::default() };
        change(&mut preflight);
        let guards = guards(&preflight);
        assert_eq!(guards.len(), 1, "{guards:?}");
        guards[0].clone()
    };
    let blocks = GuardOutcome::Blocks;
    let warns = GuardOutcome::Warns;
    for (guard, outcome) in [
        (guard_for(|preflight| preflight.missing = vec!["Secret creds".into()]), blocks),
        (
            guard_for(|preflight| {
                preflight.security = Some(("restricted".into(), vec!["runAsNonRoot".into()]))
            }),
            blocks,
        ),
        (
            guard_for(|preflight| {
                preflight.quotas = vec![quota("3Gi", "2Gi"), quota("2Gi", "2Gi")]
            }),
            blocks,
        ),
        (guard_for(|preflight| preflight.pods[0].waits_for = Some("zk-1".into())), blocks),
        (guard_for(|preflight| preflight.pods[0].fit = Some(cordoned())), blocks),
        (
            guard_for(|preflight| {
                preflight.pods[0].fit = Some(NodeFit { may_grow: true, ..cordoned() })
            }),
            warns,
        ),
        (
            guard_for(|preflight| {
                preflight.pods[0].pull = Some(("registry.example/zookeeper:3.9.4".into(), false))
            }),
            warns,
        ),
    ] {
        assert_eq!(guard.outcome, outcome, "{guard:?}");
    }
}

#[test]
fn foreign_image_or_volume_change_blocks_restart() {
    let image = Some(("zookeeper:3.8.4".to_owned(), "zookeeper:3.9.4".to_owned()));
    let changed = |name: &str, image: &Option<(String, String)>, volumes| {
        let change = TemplateChange { lines: vec![], image: image.clone(), volumes };
        PodPreflight { change: Some(change), ..pod(name) }
    };
    let outcomes = |pods: Vec<PodPreflight>, owns_template| -> Vec<(GuardOutcome, usize)> {
        let pod_count = |fact: &GuardFact| {
            if let GuardFact::Preflight(PreflightFact::OtherTemplate { pods, .. }) = fact {
                pods.len()
            } else {
                0
            }
        };
        guards(&Preflight { pods, owns_template, ..Preflight::default() })
            .iter()
            .map(|guard| (guard.outcome, pod_count(&guard.fact)))
            .collect()
    };
    let both = || vec![changed("zk-0", &image, false), changed("zk-1", &image, false), pod("zk-2")];
    assert_eq!(outcomes(both(), false), [(GuardOutcome::Blocks, 2)]);
    assert_eq!(
        outcomes(both(), true),
        [(GuardOutcome::Warns, 2)],
        "a restart completes Menagerie's own aborted upgrade"
    );
    assert_eq!(outcomes(vec![changed("zk-0", &None, true)], false), [(GuardOutcome::Blocks, 1)]);
    assert_eq!(outcomes(vec![changed("zk-0", &None, false)], false), [(GuardOutcome::Warns, 1)]);
}
