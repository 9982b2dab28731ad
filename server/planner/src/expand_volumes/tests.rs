use menagerie_model::{
    Uid,
    actions::expand_volumes::proposed_size,
    ensemble::storage::StorageLocation,
    plan::PlanVerdict,
    self_service::policy::{EnsembleSize, PolicyAction, ProposedChange, TimeLimits},
};

use super::*;
use crate::example::{Example, ensemble, step_labels};

fn claims(sizes: [&str; 3]) -> Vec<ClaimState> {
    let claim = |(ordinal, size): (usize, &str)| ClaimState {
        name: format!("data-orders-{ordinal}"),
        uid: ordinal.to_string().into(),
        purpose: VolumePurpose::Data,
        requested: size.into(),
        capacity: Some(size.into()),
        storage_class: Some("fast".into()),
        allows_expansion: Some(true),
    };
    sizes.into_iter().enumerate().map(claim).collect()
}

fn expand(example: &Example, claims: &[ClaimState]) -> Plan {
    plan(&example.context(), VolumePurpose::Data, "2Gi", claims, &ExpansionInputs::default())
}

fn full(members: &[MyId]) -> Example {
    let example =
        members.iter().fold(ensemble(3).with_revision("a"), |example, myid| example.down(*myid));
    example.with_finding(Finding::Faulty {
        members: members.to_vec(),
        fault: ServerFault::DiskFull { volumes: vec![] },
    })
}

#[test]
fn only_smaller_volumes_grow() {
    let plan = expand(&ensemble(3), &claims(["1024Mi", "2048Mi", "10Gi"]));
    assert_eq!(step_labels(&plan), ["expand 1 claims"]);
    assert_eq!(plan.writes[0].object, "PersistentVolumeClaim prod/data-orders-0");
    assert!(
        plan.guards.contains(&Guard::warns(ExpansionFact::Irreversible { added_bytes: 1 << 30 }))
    );
    let plan = expand(&ensemble(3), &claims(["2Gi", "3G", "10Gi"]));
    assert!(
        plan.guards
            .contains(&Guard::blocks(ExpansionFact::NothingToGrow { storage: "2Gi".into() }))
    );
}

#[test]
fn unbound_claim_does_not_hold_up_the_others() {
    let mut claims = claims(["1Gi"; 3]);
    claims[1].capacity = None;
    let plan = expand(&ensemble(3), &claims);
    assert_eq!(step_labels(&plan), ["expand 2 claims"]);
    assert!(plan.guards.contains(&Guard::warns(ExpansionFact::ClaimsSkipped {
        claims: vec!["data-orders-1".into()]
    })));
}

#[test]
fn class_blocks_only_if_it_is_known_to_forbid() {
    for (allows_expansion, is_blocked) in [(Some(true), false), (None, false), (Some(false), true)]
    {
        let claims: Vec<_> = claims(["1Gi"; 3])
            .into_iter()
            .map(|claim| ClaimState { allows_expansion, ..claim })
            .collect();
        assert_eq!(blocker(&ensemble(3).context(), &claims).is_some(), is_blocked);
        assert_eq!(expand(&ensemble(3), &claims).blocker().is_some(), is_blocked);
    }
}

#[test]
fn quota_must_hold_all_claims_of_its_class() {
    let class = |name| format!("{name}.storageclass.storage.k8s.io/requests.storage");
    let all = || "requests.storage".to_owned();
    for (resource, hard, is_blocked) in [
        (all(), "5Gi", true),
        (all(), "6Gi", false),
        (class("fast"), "5Gi", true),
        (class("slow"), "1Gi", false),
    ] {
        let quota =
            [QuotaUsage { quota: "team".into(), resource, used: "3Gi".into(), hard: hard.into() }];
        let plan = plan(
            &ensemble(3).context(),
            VolumePurpose::Data,
            "2Gi",
            &claims(["1Gi"; 3]),
            &ExpansionInputs { quotas: quota.to_vec(), ..ExpansionInputs::default() },
        );
        assert_eq!(plan.blocker().is_some(), is_blocked, "{quota:?}");
    }
}

#[test]
fn every_known_owner_permits_expansion() {
    let three = || ensemble(3);
    for example in [
        three().third_party(),
        three().run_by_pravega().with_parent("SolrCloud"),
        three().run_by_stackable(),
        three().run_by_opensaola(),
        three().stopped(true),
    ] {
        assert_eq!(expand(&example, &claims(["1Gi"; 3])).verdict, PlanVerdict::Warned);
    }
    for example in
        [three().owned_by("Kafka"), three().run_by_stackable().stopped(true), three().busy()]
    {
        assert_eq!(expand(&example, &claims(["1Gi"; 3])).verdict, PlanVerdict::Blocked);
    }
}

#[test]
fn full_disks_are_cured_without_a_quorum() {
    let plan = expand(&full(&[1, 2]).not_serving(3), &claims(["1Gi"; 3]));
    assert_eq!(plan.verdict, PlanVerdict::Warned);
    assert_eq!(step_labels(&plan), ["expand 3 claims", "recover 2 pods"]);
    assert_eq!(plan.after.quorum().serving, 3);
}

#[test]
fn only_a_cure_passes_a_freeze() {
    let cases = [
        (ensemble(3), "1Gi", TimeLimits::Freezes),
        (full(&[3]), "1Gi", TimeLimits::None),
        (full(&[3]), "2Gi", TimeLimits::Freezes),
    ];
    for (example, third, limits) in cases {
        let plan = expand(&example, &claims(["1Gi", "1Gi", third]));
        let change = ProposedChange::from_plan(&plan, EnsembleSize::default());
        assert_eq!(change.time_limits(), limits);
        assert_eq!(change.actions, [PolicyAction::Scale]);
    }
}

#[test]
fn pod_is_deleted_only_if_that_loses_nothing() {
    let can_delete =
        |example: Example| can_skip_back_off(&example.context(), &example.status.members[2]);
    assert!(can_delete(full(&[3])));
    assert!(!can_delete(full(&[2])));
    assert!(!can_delete(full(&[3]).not_serving(3)));
    assert!(!can_delete(full(&[3]).with_storage(3, &StorageLocation::Pod)));
    assert!(!can_delete(full(&[3]).with_storage(3, &StorageLocation::Unknown)));
    assert!(!can_delete(full(&[3]).with_newest_revision("b")));
}

#[test]
fn request_is_lowered_only_as_planned() {
    for (planned, current, expected) in [
        ("1Gi", "1Gi", true),
        ("1Gi", "2048Mi", false),
        ("1Gi", "5Gi", false),
        ("2Ti", "2Ti", true),
    ] {
        let claim =
            GrowingClaim { name: String::new(), uid: Uid::default(), requested: planned.into() };
        assert_eq!(claim.needs_write(current, "2Gi"), expected, "{planned} {current}");
    }
}

#[test]
fn proposal_evens_out_the_volumes_before_it_doubles_them() {
    assert_eq!(
        proposed_size(&claims(["10Gi", "2Gi", "10Gi"]), VolumePurpose::Data).unwrap(),
        "10Gi"
    );
    assert_eq!(proposed_size(&claims(["10Gi"; 3]), VolumePurpose::Data).unwrap(), "20Gi");
    assert_eq!(proposed_size(&claims(["10Gi"; 3]), VolumePurpose::Log), None);
}

#[test]
fn template_grows_last_and_never_holds_up_the_claims() {
    let smaller = || TemplateState::Smaller("1Gi".into());
    let cases = [
        (smaller(), "1Gi", &["expand 3 claims", "recover 1 pods", "recreate"][..]),
        (smaller(), "2Gi", &["recreate"]),
        (TemplateState::Refused("denied".into()), "1Gi", &["expand 3 claims", "recover 1 pods"]),
    ];
    for (template, size, steps) in cases {
        let plan = plan(
            &full(&[3]).context(),
            VolumePurpose::Data,
            "2Gi",
            &claims([size; 3]),
            &ExpansionInputs { quotas: vec![], template },
        );
        assert_eq!(plan.blocker(), None);
        assert_eq!(step_labels(&plan), steps);
    }
}

#[test]
fn only_own_stateful_sets_are_recreated() {
    let is_managed = |example: Example| manages_template(&example.context(), VolumePurpose::Data);
    assert!(is_managed(ensemble(3).on_delete()));
    assert!(!is_managed(ensemble(3)));
    assert!(!is_managed(ensemble(3).on_delete().third_party()));
    assert!(!is_managed(ensemble(3).on_delete().run_by_pravega()));
}
