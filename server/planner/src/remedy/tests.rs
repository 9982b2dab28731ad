mod samples;

use menagerie_model::{
    IntoEnumIterator, Timestamp,
    access::Scope,
    actions::remedy::Purpose,
    alerts::{Alert, Evidence, Rule},
    ensemble::{
        driver::{DriverKind, RolloutBlocker},
        storage::StorageLocation,
    },
};

use super::{for_alert, *};
use crate::example::{Example, ensemble};

const PREFIX: &str = "kubectl --context=alpha --namespace=prod ";

fn versions() -> [VersionOffer; 2] {
    ["3.9.4", "3.8.6"].map(|version| VersionOffer {
        version: version.into(),
        image: format!("docker.io/library/zookeeper:{version}"),
        driver: DriverKind::StatefulSet,
    })
}

/// Returns the remedies for an administrator while there is nothing to repair.
fn offered(example: &Example, finding: &Finding) -> Vec<Remedy> {
    for_finding(&example.context(), finding, &versions(), &|remedy| {
        *remedy != Remedy::Action(ActionKind::Repair)
    })
}

/// Returns the command that remains when no action is available, without its prefix.
fn fallback(example: &Example, finding: &Finding) -> (Purpose, String) {
    match for_finding(&example.context(), finding, &versions(), &|_| false).as_slice() {
        [Remedy::Command(purpose, line)] if line.lines().all(|line| line.starts_with(PREFIX)) => {
            (*purpose, line.replace(PREFIX, ""))
        }
        other => panic!("{finding:?} offers {other:?}"),
    }
}

fn running(mut example: Example, repository: &str, version: &str) -> Example {
    example.status.version = Some(version.into());
    example.status.image = Some(format!("{repository}:{version}"));
    example
}

#[test]
fn cure_is_lacking_only_if_no_remedy_makes_the_change() {
    let example = ensemble(1);
    let without_actions =
        |finding: &Finding| for_finding(&example.context(), finding, &versions(), &|_| false);
    assert!(!lacks_cure(&Finding::SingleMember, &offered(&example, &Finding::SingleMember)));
    assert!(lacks_cure(&Finding::SingleMember, &without_actions(&Finding::SingleMember)));
    assert!(
        !lacks_cure(&Finding::NoLeader, &without_actions(&Finding::NoLeader)),
        "its advice is to read logs"
    );
    let frozen = Finding::Faulty { members: vec![1], fault: ServerFault::Suspended };
    assert!(!lacks_cure(&frozen, &without_actions(&frozen)), "a signal needs no plan");
}

#[test]
fn adoption_is_offered_if_it_unlocks_the_cure() {
    let adoption = Remedy::Action(ActionKind::Adopt);
    let remedies = |example: Example, finding| {
        for_finding(&example.context(), finding, &versions(), &|remedy| *remedy == adoption)
    };
    assert_eq!(
        remedies(ensemble(1).third_party(), &Finding::SingleMember).first(),
        Some(&adoption)
    );
    assert!(!remedies(ensemble(1), &Finding::SingleMember).contains(&adoption));
    assert!(!remedies(ensemble(3).third_party(), &Finding::NoLeader).contains(&adoption));
}

#[test]
fn every_finding_offers_an_action_or_a_command() {
    let examples = [
        ensemble(3),
        ensemble(3).stopped(true),
        ensemble(3).third_party().down(3),
        ensemble(3).in_stateful_sets(3),
        ensemble(3).run_by_opensaola(),
        ensemble(3).run_by_stackable(),
        ensemble(3).owned_by("Kafka"),
    ];
    let is_page = |remedy: &Remedy| {
        matches!(
            remedy,
            Remedy::Logs(_)
                | Remedy::Clients
                | Remedy::Backups
                | Remedy::Credentials
                | Remedy::Addresses
        )
    };
    for finding in samples::findings() {
        for example in &examples {
            // The cure for these lies with the clients.
            let is_of_clients = matches!(finding, Finding::Clients { .. });
            assert!(
                is_of_clients || !offered(example, &finding).iter().all(is_page),
                "{finding:?}"
            );
            let (purpose, line) = fallback(example, &finding);
            let verbs: &[&str] = if purpose.is_write() {
                &["patch ", "scale ", "edit "]
            } else {
                &["get ", "describe ", "logs ", "exec "]
            };
            assert!(verbs.iter().any(|verb| line.starts_with(*verb)), "{finding:?}: {line}");
        }
    }
}

#[test]
fn writes_go_to_the_declared_object_and_wait_for_operations() {
    for finding in samples::findings() {
        let (purpose, line) =
            fallback(&ensemble(3).run_by_pravega().with_parent("SolrCloud"), &finding);
        assert!(!purpose.is_write() || line == "edit solrcloud/umber", "{line}");
        let (purpose, line) = fallback(&ensemble(3).third_party().busy(), &finding);
        assert!(!purpose.is_write(), "{line}");
    }
}

#[test]
fn full_disk_offers_replacement_and_expansion() {
    let finding =
        Finding::Faulty { members: vec![3], fault: ServerFault::DiskFull { volumes: vec![] } };
    for (size, doubled) in [("10Gi", "20Gi"), ("100Mi", "1Gi"), ("5G", "10Gi")] {
        let example = ensemble(3).update_members(
            |_| true,
            |member| member.volume.as_mut().unwrap().size = Some(size.into()),
        );
        let patch =
            r#"'{"spec":{"resources":{"requests":{"storage":"SIZE"}}}}'"#.replace("SIZE", doubled);
        let line = format!(
            "{PREFIX}patch persistentvolumeclaim/data-orders-2 --type=merge --patch {patch}"
        );
        let expected = [
            Remedy::ReplaceMember(3),
            Remedy::Logs("orders-2".into()),
            Remedy::Command(Purpose::ExpandVolume, line),
        ];
        assert_eq!(
            for_finding(&example.context(), &finding, &[], &|remedy| !matches!(
                remedy,
                Remedy::Action(_)
            )),
            expected
        );
        assert_eq!(
            offered(&example, &finding),
            [Remedy::Action(ActionKind::ExpandVolumes), Remedy::Logs("orders-2".into())]
        );
    }
    assert_eq!(fallback(&ensemble(3), &finding).0, Purpose::CheckDisk, "the size is unknown");
}

#[test]
fn expansion_is_not_offered_where_the_class_forbids_it() {
    let finding =
        Finding::Faulty { members: vec![3], fault: ServerFault::DiskFull { volumes: vec![] } };
    let example = ensemble(3).update_members(
        |_| true,
        |member| member.volume.as_mut().unwrap().size = Some("1Gi".into()),
    );
    assert_eq!(fallback(&example, &finding).0, Purpose::CheckDisk);
}

#[test]
fn recovery_is_offered_only_if_the_other_voters_are_no_quorum() {
    let recover = Remedy::Action(ActionKind::Recover);
    for (voters, members, expected) in
        [(1, vec![1], true), (3, vec![1, 3], true), (3, vec![3], false)]
    {
        let finding = Finding::Faulty { members, fault: ServerFault::DataBroken };
        let remedies =
            for_finding(&ensemble(voters).context(), &finding, &[], &|remedy| *remedy == recover);
        assert_eq!(remedies.contains(&recover), expected, "{finding:?}");
    }
}

#[test]
fn repair_replaces_the_restart_that_would_spread_a_failed_change() {
    let remedies =
        for_finding(&ensemble(3).context(), &Finding::RestartNeeded { waiting: 2 }, &[], &|_| true);
    assert_eq!(remedies, [Remedy::Action(ActionKind::Repair)]);
}

#[test]
fn replicas_are_restored_where_they_are_declared() {
    let finding = Finding::VotersScaledAway { voters: 3, desired: 1, object: String::new() };
    assert_eq!(
        fallback(&ensemble(3), &finding).1,
        "scale statefulset.apps/orders --current-replicas=1 --replicas=3"
    );
    let patch = r#"patch zookeepercluster.zookeeper.pravega.io/orders --type=merge --patch '{"spec":{"replicas":3}}'"#;
    assert_eq!(fallback(&ensemble(3).run_by_pravega(), &finding).1, patch);
}

#[test]
fn upgrade_is_offered_only_to_a_version_without_the_finding() {
    let ended = Finding::ReleaseUnsupported { version: "3.7.2".into(), is_packaged: false };
    assert_eq!(
        offered(&running(ensemble(3), "zookeeper", "3.7.2"), &ended),
        [Remedy::UpgradeTo("3.8.6".into())]
    );
    let vulnerable = Finding::ReleaseVulnerable { version: "3.8.6".into(), is_packaged: false };
    let remedies = offered(&running(ensemble(3), "zookeeper", "3.8.6"), &vulnerable);
    assert!(
        matches!(remedies.as_slice(), [Remedy::Command(Purpose::ListImages, _)]),
        "{remedies:?}"
    );
}

#[test]
fn image_is_patched_only_if_the_rollout_is_safe() {
    let finding = Finding::ReleaseUnsupported { version: "3.7.2".into(), is_packaged: false };
    let purpose = |example: Example, repository: &str| {
        fallback(&running(example, repository, "3.7.2"), &finding).0
    };
    let plain = || ensemble(3).third_party();
    assert_eq!(purpose(plain(), "zookeeper"), Purpose::SetImage);
    assert_eq!(purpose(plain(), "bitnami/zookeeper"), Purpose::Edit);
    assert_eq!(purpose(ensemble(1).third_party(), "zookeeper"), Purpose::Edit);
    assert_eq!(
        purpose(plain().with_rollout_blocker(RolloutBlocker::NoReadinessProbe), "zookeeper"),
        Purpose::DescribeOwner
    );
    assert_eq!(purpose(plain().down(2), "zookeeper"), Purpose::DescribeOwner);
    assert_eq!(
        purpose(plain().with_storage(2, &StorageLocation::Pod), "zookeeper"),
        Purpose::DescribeOwner
    );
    assert_eq!(
        purpose(ensemble(3), "zookeeper"),
        Purpose::ListPods,
        "Menagerie can upgrade its own"
    );
}

#[test]
fn no_command_starts_a_rollout_that_stops_a_second_voter() {
    let lost_one = || ensemble(3).third_party().down(2);
    for finding in samples::findings() {
        let (purpose, line) = fallback(&lost_one(), &finding);
        assert!(
            !matches!(purpose, Purpose::Edit | Purpose::Resume | Purpose::SetImage),
            "{finding:?}: {line}"
        );
    }
    let finding = Finding::Faulty { members: vec![2], fault: ServerFault::HeapExhausted };
    assert_eq!(fallback(&lost_one().on_delete(), &finding).0, Purpose::Edit, "nothing restarts");
    let mut outage = lost_one().down(3);
    outage.status.health = menagerie_model::Health::NoQuorum;
    assert_eq!(fallback(&outage, &finding).0, Purpose::Edit, "there is no quorum to lose");
}

#[test]
fn member_that_a_new_template_broke_keeps_its_volume() {
    let offers_replacement = |revision: &str| {
        let example = ensemble(3)
            .on_delete()
            .with_recorded_revision("proven")
            .with_newest_revision(revision)
            .down(3)
            .update_members(
                |_| true,
                |member| {
                    member.facts_mut().unwrap().revision =
                        Some(if member.myid == 3 { revision } else { "proven" }.into())
                },
            );
        example
            .status
            .findings
            .iter()
            .any(|finding| offered(&example, finding).contains(&Remedy::ReplaceMember(3)))
    };
    assert!(offers_replacement("proven"));
    assert!(!offers_replacement("bad"));
}

#[test]
fn awkward_owner_stays_one_argument() {
    let mut example = ensemble(3).owned_by("--Kind");
    example.status.chain[0].name = "it's $HOME\n".into();
    assert_eq!(fallback(&example, &Finding::SingleMember).1, r"describe 'kind/it'\''s $HOME?'");
}

fn alert(rule: Rule, evidence: Evidence) -> Alert {
    let scope = Scope::Ensemble(ensemble(3).status.name);
    let since = Timestamp::from_ms(0);
    Alert {
        id: String::new(),
        scope,
        rule,
        since,
        resolved_at: None,
        evidence,
        acknowledged_by: None,
        diagnosis: None,
        notified: Default::default(),
    }
}

#[test]
fn every_alert_on_an_ensemble_offers_an_action_or_a_command() {
    for rule in Rule::iter().filter(|rule| rule.is_ensemble_rule()) {
        // With a limit of 0, every value that the example has is too high.
        let evidence = rule.limit().map_or(Evidence::Plain, |value| Evidence::Number {
            pod: "orders-1".into(),
            value,
            limit: 0,
        });
        for is_available in [true, false] {
            let remedies = for_alert(
                &ensemble(3).context(),
                &alert(rule, evidence.clone()),
                &versions(),
                &|_| is_available,
            );
            assert!(remedies.iter().any(|remedy| *remedy != Remedy::Clients), "{rule:?}");
            assert!(
                is_available || matches!(remedies.as_slice(), [Remedy::Command(..)]),
                "{rule:?}: {remedies:?}"
            );
        }
    }
}

#[test]
fn alert_follows_the_current_finding_not_the_stored_one() {
    let full = |myid| Finding::Faulty {
        members: vec![myid],
        fault: ServerFault::DiskFull { volumes: vec![] },
    };
    let stored = alert(Rule::MemberDown, Evidence::Finding(full(3)));
    let first = |example: Example| {
        for_alert(&example.context(), &stored, &[], &|remedy| !matches!(remedy, Remedy::Action(_)))
            .remove(0)
    };
    assert_eq!(first(ensemble(3).with_finding(full(2))), Remedy::ReplaceMember(2));
    assert!(matches!(first(ensemble(3)), Remedy::Command(Purpose::DescribePods, _)));
}

#[test]
fn volume_alert_expands_only_a_volume_that_is_still_too_full() {
    let stored =
        alert(Rule::Volume, Evidence::Number { pod: "orders-0".into(), value: 80, limit: 70 });
    let command = |third: f64, is_available: bool| {
        let example = ensemble(3).update_members(
            |_| true,
            |member| {
                member.volume.as_mut().unwrap().size = Some("1Gi".into());
                member.diagnostics.usage.volume = Some(if member.myid == 3 { third } else { 0.4 });
            },
        );
        for_alert(&example.context(), &stored, &[], &|remedy| {
            is_available || matches!(remedy, Remedy::Command(..))
        })
        .remove(0)
    };
    assert_eq!(command(0.8, true), Remedy::Action(ActionKind::ExpandVolumes));
    assert!(matches!(
        command(0.8, false),
        Remedy::Command(Purpose::ExpandVolume, line) if line.contains("data-orders-2")
    ));
    assert!(matches!(command(0.65, true), Remedy::Command(Purpose::DescribePods, _)));
}
