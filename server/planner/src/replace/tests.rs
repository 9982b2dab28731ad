use menagerie_model::{
    actions::{
        repair::RepairFact,
        replace::{AgreementFact, ReplaceFact},
    },
    ensemble::finding::Finding,
    plan::PlanVerdict,
};

use super::*;
use crate::example::{Example, ensemble, step_labels};

#[test]
fn replace_deletes_claim_then_pod() {
    let plan = ensemble(3).down(2).replace(2);
    assert_eq!(step_labels(&plan), ["check", "replace 2", "watch"]);
    let deleted: Vec<&str> = plan.writes.iter().map(|write| write.object.as_str()).collect();
    assert_eq!(
        deleted,
        ["PersistentVolumeClaim prod/data-orders-1", "Pod prod/orders-1"],
        "the new pod must not get the old claim"
    );
    assert!(plan.steps.iter().all(|planned| planned.during.quorum().has_majority()));
    assert_eq!(plan.verdict, PlanVerdict::Warned, "its data is deleted");
}

#[test]
fn other_voters_must_form_quorum() {
    let cases: [(Example, MyId, Option<GuardFact>); 8] = [
        (ensemble(5).down(2).down(3), 2, None),
        (
            ensemble(5).down(2).down(3).down(4),
            2,
            Some(GuardFact::Replace(ReplaceFact::OthersServe { serving: 2, needed: 3 })),
        ),
        (
            ensemble(2).down(2),
            2,
            Some(GuardFact::Replace(ReplaceFact::OthersServe { serving: 1, needed: 2 })),
        ),
        (ensemble(3), 2, Some(GuardFact::Replace(ReplaceFact::MemberServes { myid: 2 }))),
        (ensemble(3).down(2), 4, Some(GuardFact::NoSuchMember { myid: 4 })),
        (
            ensemble(3).scaled_externally(2),
            3,
            Some(GuardFact::Replace(ReplaceFact::MemberScaledAway { myid: 3, replicas: 2 })),
        ),
        (
            ensemble(3).with_revision("a").failing_on_revision(2, "b"),
            2,
            Some(GuardFact::Repair(RepairFact::Unverified { part: Unverified::Template })),
        ),
        (
            ensemble(3).down(2).owned_by("Kafka"),
            2,
            Some(GuardFact::ManagedByOther { kind: "Kafka".into(), name: "x".into() }),
        ),
    ];
    for (example, myid, fact) in cases {
        assert_eq!(
            example.replace(myid).blocker().cloned(),
            fact,
            "{:?}",
            example.replace(myid).guards
        );
        assert_eq!(blocker(&example.context(), myid), fact);
    }
    let single = ensemble(1).down(1).replace(1);
    assert!(
        single.guards.contains(&Guard::blocks(ReplaceFact::OthersServe { serving: 0, needed: 1 })),
        "no other copy exists"
    );
    let differs = Finding::MemberDiverged { myid: 3 };
    assert!(matches!(
        ensemble(3).down(2).with_finding(differs).replace(2).blocker(),
        Some(GuardFact::DataDiffers { .. })
    ));
}

fn diverged(voters: MyId, myid: MyId) -> Example {
    ensemble(voters).with_finding(Finding::MemberDiverged { myid })
}

#[test]
fn diverged_member_is_saved_and_replaced_whoever_leads() {
    for leader in 1..=3 {
        let example = diverged(3, 3).led_by(leader).agreeing(&[1, 2]);
        let plan = example.replace(3);
        assert_eq!(plan.blocker(), None, "{:?}", plan.guards);
        assert_eq!(step_labels(&plan), ["check", "save 3", "replace 3", "watch"]);
        assert!(plan.guards.contains(&Guard::warns(GuardFact::SingleVoterDiverged { myid: 3 })));
        assert_eq!(candidate(&example.context()), Some(3));
        assert_eq!(
            example.replace(2).blocker(),
            Some(&GuardFact::DataDiffers { myid: 3 }),
            "a good copy is protected"
        );
    }
}

#[test]
fn difference_blocks_unless_those_that_stay_are_proven_to_be_an_agreeing_majority() {
    let unproven = Some(GuardFact::Agreement(AgreementFact::Unproven));
    let cases = [
        (diverged(3, 3), unproven.clone()),
        (diverged(3, 3).agreeing(&[1]), unproven.clone()),
        (diverged(3, 3).down(3), unproven.clone()),
        (diverged(5, 3).agreeing(&[1, 2, 4]), unproven.clone()),
        (diverged(5, 3).agreeing(&[1, 2, 4]).down(5), unproven),
        (diverged(5, 3).agreeing(&[1, 2, 4]).down(5).down(3), None),
        (diverged(5, 3).agreeing(&[1, 2, 4, 5]), None),
        (
            diverged(5, 3).agreeing(&[1, 2, 4]).with_finding(Finding::MemberDiverged { myid: 5 }),
            Some(GuardFact::DataDiffers { myid: 5 }),
        ),
        (
            ensemble(3).with_finding(Finding::DataDisputed { members: vec![1, 3] }),
            Some(GuardFact::Agreement(AgreementFact::Disputed { members: vec![1, 3] })),
        ),
    ];
    for (index, (example, fact)) in cases.into_iter().enumerate() {
        assert_eq!(example.status.outlier().is_some(), fact.is_none(), "case {index}");
        assert_eq!(blocker(&example.context(), 3), fact, "case {index}");
    }
}

#[test]
fn leader_that_agrees_with_the_voters_is_kept_when_an_observer_differs() {
    let disputed = Finding::DataDisputed { members: vec![1, 4] };
    let example =
        ensemble(4).with_observers(&[4]).led_by(1).agreeing(&[1, 2, 3]).with_finding(disputed);
    assert_eq!(example.status.outlier(), None, "the hint doesn't say which of the two is wrong");
    assert!(example.replace(1).blocker().is_some(), "{:?}", example.replace(1).guards);
}

#[test]
fn unknown_agreement_only_warns_if_no_difference_was_seen() {
    let unknown = ensemble(3).down(2).replace(2);
    assert_eq!(unknown.blocker(), None);
    assert!(unknown.guards.contains(&Guard::warns(AgreementFact::Unknown)));
    let proven = ensemble(3).down(2).agreeing(&[1, 3]).replace(2);
    assert!(proven.guards.iter().all(|guard| !matches!(guard.fact, GuardFact::Agreement(_))));
}

#[test]
fn data_that_differs_is_exported_or_retained_unless_it_is_gone() {
    let serving = diverged(3, 3).agreeing(&[1, 2]);
    let down = diverged(3, 3).agreeing(&[1, 2]).down(3);
    let resources = |volume_fate, can_export| MemberResources {
        claim_uid: Some("claim".into()),
        volumes: vec!["pv-3".into()],
        volume_fate,
        can_export,
        ..MemberResources::default()
    };
    let cases = [
        (&serving, resources(VolumeFate::Retained, true), Safeguard::RetainedVolumes),
        (&serving, resources(VolumeFate::Deleted, true), Safeguard::Export),
        (&serving, resources(VolumeFate::Deleted, false), Safeguard::Missing),
        (&serving, MemberResources::default(), Safeguard::Missing),
        (&down, resources(VolumeFate::Retained, false), Safeguard::RetainedVolumes),
        (&down, resources(VolumeFate::Deleted, true), Safeguard::Missing),
        (&down, resources(VolumeFate::Unknown, true), Safeguard::Missing),
        (&down, MemberResources::default(), Safeguard::NotNeeded),
    ];
    for (example, resources, expected) in cases {
        assert_eq!(
            Safeguard::choose(&example.status, &example.status.members[2], &resources),
            expected,
            "{resources:?}"
        );
        let plan = plan(&example.context(), 3, &resources);
        assert_eq!(plan.blocker().is_some(), expected == Safeguard::Missing, "{resources:?}");
        let is_unread = plan.blocker()
            == Some(&GuardFact::Agreement(AgreementFact::ReclaimPolicyUnread { myid: 3 }));
        assert_eq!(is_unread, resources.volume_fate == VolumeFate::Unknown, "{resources:?}");
        assert_eq!(step_labels(&plan).len() == 4, expected == Safeguard::Export, "{resources:?}");
    }
}

#[test]
fn unverified_member_is_replaceable_without_repair() {
    let failed = || ensemble(3).with_revision("a").failing_on_revision(2, "b");
    for example in [failed().third_party(), failed().run_by_pravega(), failed().run_by_stackable()]
    {
        assert_eq!(example.replace(2).blocker(), None, "its volume may have gone with its node");
    }
}

#[test]
fn observer_is_replaceable_while_sole_voter_serves() {
    let shrinking = ensemble(3).observer(2).observer(3).down(2);
    assert_eq!(shrinking.replace(2).blocker(), None);
    assert_eq!(
        shrinking.down(1).replace(1).blocker(),
        Some(&GuardFact::OneLeader { leader: None })
    );
}

#[test]
fn member_with_lost_volume_is_replaceable() {
    let mut lost = ensemble(3);
    if let Some(volume) = &mut lost.status.members[2].volume {
        volume.phase = "Lost".into();
    }
    assert_eq!(lost.replace(3).blocker(), None);
    assert_eq!(candidate(&lost.context()), Some(3));
    assert_eq!(candidate(&ensemble(3).context()), None, "a healthy ensemble has no candidate");
    assert_eq!(
        candidate(&ensemble(3).with_revision("a").failing_on_revision(2, "b").context()),
        None,
        "a failed template needs a repair instead"
    );
}

#[test]
fn replace_supports_operators_and_foreign_sets() {
    for example in [
        ensemble(3).run_by_pravega(),
        ensemble(3).run_by_opensaola(),
        ensemble(3).run_by_stackable(),
        ensemble(3).third_party(),
    ] {
        assert_eq!(example.down(3).replace(3).blocker(), None);
    }
}

#[test]
fn replaced_member_is_tolerated_on_recheck() {
    assert_eq!(super::super::restart::first_member(&ensemble(3).down(2).replace(2)), Some(2));
}

#[test]
fn log_claim_is_found_by_use_or_name() {
    let mut member = ensemble(3).status.members.remove(0);
    let claim = |template: &str| format!("{template}-{}", member.pod);
    let backups = claim("backup-data");
    let txn_log = claim("datalogdir");
    member.storage.other_claims = vec![backups, txn_log.clone()];
    member.storage.log = StorageLocation::Claim { claim: txn_log.clone(), deleting: false };
    assert_eq!(log_claim(&member), Some(&txn_log));
    member.storage.log = StorageLocation::Unknown;
    assert_eq!(log_claim(&member), Some(&txn_log));
    member.storage.data = StorageLocation::External;
    member.storage.log = StorageLocation::External;
    assert_eq!(log_claim(&member), None);
}

#[test]
fn diverged_observer_is_replaceable_if_two_members_agree() {
    let observer = diverged(4, 4).with_observers(&[4]).agreeing(&[1, 2, 3]);
    assert_eq!((observer.replace(4).blocker(), candidate(&observer.context())), (None, Some(4)));
    assert!(
        observer.with_finding(Finding::MemberDiverged { myid: 2 }).replace(4).blocker().is_some(),
        "the voters disagree"
    );
    assert!(
        diverged(2, 2).with_observers(&[2]).agreeing(&[1]).replace(2).blocker().is_some(),
        "either may be right"
    );
}
