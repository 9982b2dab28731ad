use serde_json::json;
use strum::{IntoEnumIterator, VariantArray};

use super::{
    CheckResult::{NeedsApproval, Passes, Refuses},
    check_granted, *,
};
use crate::{
    actions::{
        ActionKind,
        intent::Intent,
        pod_template::{PodChange, PodKey},
    },
    error::AppError,
};

fn policy(rules: &[(PolicyAction, Rule)]) -> Policy {
    Policy {
        rules: rules.iter().copied().collect(),
        ..Policy::new("alpha/orders".parse().unwrap())
    }
}

fn strings(items: &[&str]) -> Vec<String> {
    items.iter().map(ToString::to_string).collect()
}

fn create(members: u16, cpu: &str, memory: &str, storage: &str) -> Intent {
    let intent = json!({
        "action": "create",
        "members": members,
        "version": "3.9.4",
        "image": "zookeeper",
        "cpu": cpu,
        "memory": memory,
        "heap_mb": 512,
        "storage": storage,
    });
    serde_json::from_value(intent).unwrap()
}

fn upgrade(version: &str) -> Intent {
    Intent::Upgrade { version: version.into(), image: String::new() }
}

fn pods(key: PodKey, before: &str, after: &str) -> Intent {
    let value = |text: &str| (!text.is_empty()).then(|| text.to_owned());
    Intent::PodTemplate {
        changes: vec![PodChange { key, before: value(before), after: value(after) }],
    }
}

/// Returns the strictest result for an ensemble whose members have 1 CPU and 2Gi.
fn result(policy: &Policy, members: u16, intent: &Intent) -> CheckResult {
    let change =
        ProposedChange::from_intent(intent, EnsembleSize::new(members, Some("1"), Some("2Gi")));
    policy.evaluate(&change).iter().map(|check| check.result).min().unwrap()
}

#[test]
fn actions_share_keys_with_operations() {
    for kind in ActionKind::ON_MEMBERS {
        let expected = match kind {
            ActionKind::ExpandVolumes => "scale",
            ActionKind::Security => "configure",
            ActionKind::Adopt => "upgrade",
            ActionKind::UndoAdoption => "repair",
            ActionKind::Recover => "restore",
            _ => kind.into_str(),
        };
        assert_eq!(PolicyAction::from(kind).into_str(), expected);
        assert!(PolicyAction::VARIANTS.contains(&kind.into()));
    }
}

#[test]
fn strictest_policy_wins_and_is_named() {
    let change = ProposedChange::new(&[PolicyAction::ZnodeWrite, PolicyAction::ZnodeDelete], None);
    for wide in Rule::iter() {
        for narrow in Rule::iter() {
            let global =
                Policy { scope: Scope::Everything, ..policy(&[(PolicyAction::ZnodeDelete, wide)]) };
            let policies = [global, policy(&[(PolicyAction::ZnodeDelete, narrow)])];
            let decision = PolicyDecision::new(
                policies.iter().flat_map(|policy| policy.evaluate(&change)).collect(),
                Timing::Open,
            );
            assert_eq!(decision.checks[0].result, wide.max(narrow).into());
            assert_eq!(decision.checks[0].scope == Scope::Everything, wide >= narrow);
            assert_eq!(decision.ensure_allowed().is_err(), wide.max(narrow) == Rule::Forbidden);
        }
    }
}

#[test]
fn unavailable_policies_allow_nothing() {
    assert_eq!(PolicyDecision::unavailable().ensure_allowed(), Err(AppError::CannotRecord));
}

#[test]
fn other_ways_to_restart_need_approval() {
    for rule in [Rule::NeedsApproval, Rule::Forbidden] {
        for (intent, expected) in [
            (Intent::RESTART, rule.into()),
            (Intent::Stop, NeedsApproval),
            (upgrade("3.9.4"), NeedsApproval),
            (pods(PodKey::Labels, "", "a=b"), NeedsApproval),
            (Intent::Configure { changes: Vec::new(), later: false }, NeedsApproval),
            (Intent::Configure { changes: Vec::new(), later: true }, Passes),
            (Intent::Start, Passes),
            (Intent::Repair, Passes),
            (Intent::Replace { myid: 1 }, Passes),
        ] {
            assert_eq!(
                result(&policy(&[(PolicyAction::Restart, rule)]), 3, &intent),
                expected,
                "{intent:?}"
            );
        }
    }
    let no_stop = policy(&[
        (PolicyAction::Restart, Rule::NeedsApproval),
        (PolicyAction::Stop, Rule::Forbidden),
    ]);
    assert_eq!(result(&no_stop, 3, &Intent::Stop), Refuses);
}

#[test]
fn restore_needs_approval_where_writes_are_restricted() {
    let rules = Rule::iter()
        .map(|rule| policy(&[(PolicyAction::ZnodeWrite, rule)]).rule(PolicyAction::Restore));
    assert_eq!(rules.collect::<Vec<_>>(), [Rule::Free, Rule::NeedsApproval, Rule::NeedsApproval]);
}

#[test]
fn presets_bind_creation_and_growth() {
    let production = Policy { presets: vec![Preset::Production], ..policy(&[]) };
    for (members, intent, expected) in [
        (0, create(3, "2000m", "4096Mi", "50Gi"), Passes),
        (0, create(1, "1", "2Gi", "20Gi"), Refuses),
        (0, create(3, "2", "4Gi", "51Gi"), NeedsApproval),
        (1, Intent::Scale { to: 3 }, Passes),
        (3, Intent::Scale { to: 5 }, NeedsApproval),
        (3, Intent::Scale { to: 1 }, NeedsApproval),
        (7, Intent::Scale { to: 5 }, Passes),
        (3, pods(PodKey::Memory, "2Gi", "4Gi"), Passes),
        (3, pods(PodKey::Memory, "2Gi", "5Gi"), NeedsApproval),
        (3, pods(PodKey::Memory, "2Gi", ""), NeedsApproval),
        (5, pods(PodKey::Cpu, "1", "2"), NeedsApproval),
        (5, pods(PodKey::Cpu, "1", "500m"), Passes),
    ] {
        assert_eq!(
            result(&production, members, &intent),
            expected,
            "{members} members, {intent:?}"
        );
        assert_eq!(result(&policy(&[]), members, &intent), Passes);
    }
}

#[test]
fn custom_size_rule_without_list_allows_every_preset() {
    let policy = policy(&[(PolicyAction::CustomSize, Rule::Forbidden)]);
    assert_eq!(result(&policy, 0, &create(1, "1", "2Gi", "20Gi")), Passes);
    assert_eq!(result(&policy, 0, &create(3, "1", "2Gi", "20Gi")), Refuses);
}

#[test]
fn versions_match_whole_numbers() {
    let policy = Policy { versions: strings(&["3.8", "3.9.1"]), ..policy(&[]) };
    for (version, expected) in [
        ("3.8.4", Passes),
        ("3.9.1-jre-17", Passes),
        ("3.9.10", Refuses),
        ("3.80.0", Refuses),
        ("", Refuses),
    ] {
        assert_eq!(result(&policy, 3, &upgrade(version)), expected, "{version}");
    }
    assert_eq!(result(&policy, 0, &create(1, "1", "2Gi", "20Gi")), Refuses);
}

#[test]
fn windows_parse_to_one_spelling() {
    for (text, expected) in [
        (" monday, TUE,wed 9:00 – 17:00 ", Some("Mon-Wed 09:00-17:00")),
        ("Fri-Mon 22:00-00:00", Some("Mon,Fri-Sun 22:00-00:00")),
        ("Sun 00:00-24:00", Some("Sun 00:00-24:00")),
        ("Sun 09:00-09:00", None),
        ("Sun 24:00-01:00", None),
        ("Sun 09:00-24:01", None),
        ("Sun 09:60-11:00", None),
        ("Sun 09:00-11:00 UTC", None),
        ("Sun, 09:00-11:00", None),
        ("09:00-11:00", None),
    ] {
        assert_eq!(text.parse::<Window>().ok().map(String::from).as_deref(), expected, "{text}");
    }
}

#[test]
fn freezes_parse_to_their_length() {
    for (text, hours) in [
        ("2028-02-29", Some(24)),
        ("2027-12-31..2028-01-01 2028 begins", Some(48)),
        ("2027-11-26T18:00..2027-11-27T06:00 双十一", Some(12)),
        ("2027-02-29", None),
        ("2027-01-02..2027-01-01", None),
        ("2027-01-01T10:00", None),
        ("2027-01-01..", None),
        ("2027-12-20 .. 2028-01-03", None),
        ("2027-12-20 to 2028-01-03", None),
        ("2027-12-20 18:00..2027-12-21 06:00", None),
        ("2027-12-20 18:00-20:00", None),
    ] {
        assert_eq!(
            text.parse::<Freeze>().ok().map(|freeze| freeze.minutes().count() / 60),
            hours,
            "{text}"
        );
    }
}

#[test]
fn normalizing_drops_what_has_no_effect() {
    let entered = Policy {
        versions: strings(&["3.9 ", "3.9"]),
        time_zone: " ".into(),
        ..policy(&[(PolicyAction::Stop, Rule::Free)])
    };
    assert_eq!(entered.normalized(), Policy { versions: strings(&["3.9"]), ..policy(&[]) });
}

#[test]
fn wider_scope_governs_policy() {
    let scopes = enclosing_scopes(&"alpha/orders/zk:/config".parse().unwrap());
    assert_eq!(
        scopes.iter().map(Scope::to_string).collect::<Vec<_>>(),
        ["*", "alpha", "alpha/orders", "alpha/orders/zk"]
    );
    assert_eq!(
        scopes.iter().map(|scope| governing_scope(scope).to_string()).collect::<Vec<_>>(),
        ["*", "*", "alpha", "alpha/orders"]
    );
}

#[test]
fn creation_with_settings_or_users_also_counts_as_configuring() {
    let actions = |extra: serde_json::Value| {
        let mut intent = json!(create(3, "2", "4Gi", "50Gi"));
        intent.as_object_mut().unwrap().extend(extra.as_object().unwrap().clone());
        ProposedChange::from_intent(
            &serde_json::from_value(intent).unwrap(),
            EnsembleSize::default(),
        )
        .actions
    };
    assert_eq!(actions(json!({"security": {"member_sasl": "required"}})), [PolicyAction::Create]);
    for extra in [
        json!({"security": {"users": {"app": {"current": 1}}}}),
        json!({"settings": [{"key": "tickTime", "after": "1000"}]}),
    ] {
        assert_eq!(actions(extra), [PolicyAction::Create, PolicyAction::Configure]);
    }
}

#[test]
fn service_account_needs_a_policy_wider_than_its_ensemble() {
    let listing = |scope: &str| {
        let pods = PodAllowLists {
            service_accounts: Some(strings(&["zookeeper"])),
            ..PodAllowLists::default()
        };
        Policy { pods, ..Policy::new(scope.parse().unwrap()) }
    };
    let is_granted = |policies: &[Policy], name: Option<&str>| {
        let change = PodChange {
            key: PodKey::ServiceAccount,
            before: Some("old".into()),
            after: name.map(str::to_owned),
        };
        let intent = Intent::PodTemplate { changes: vec![change] };
        check_granted(policies, &ProposedChange::from_intent(&intent, EnsembleSize::default()))
            .is_empty()
    };
    assert!(is_granted(&[], None) && is_granted(&[listing("alpha/shop")], Some("zookeeper")));
    assert!(!is_granted(&[], Some("zookeeper")) && !is_granted(&[policy(&[])], Some("zookeeper")));
    assert!(
        !is_granted(&[listing("alpha/shop")], Some("admin"))
            && !is_granted(&[listing("alpha/shop/zk")], Some("zookeeper"))
    );
}

#[test]
fn allow_lists_bind_added_entries() {
    let lists = PodAllowLists {
        tolerations: Some(strings(&["pool=orders", "spot"])),
        node_selectors: Some(Vec::new()),
        labels: Some(strings(&["example.com/*", "team"])),
        ..PodAllowLists::default()
    };
    let policy = Policy { pods: lists, ..policy(&[]) };
    for (key, before, after, expected) in [
        (PodKey::Tolerations, "", "pool=orders:NoSchedule\nspot:NoExecute for 30s", Passes),
        (PodKey::Tolerations, "", "pool=gpu", Refuses),
        (PodKey::Tolerations, "", "pool", Refuses),
        (PodKey::Tolerations, "", "*:NoSchedule", Refuses),
        (PodKey::NodeSelector, "", "disk=ssd", Refuses),
        (PodKey::NodeSelector, "disk=ssd", "", Passes),
        (PodKey::Labels, "old=1", "example.com/a=b\nold=1\nteam=x", Passes),
        (PodKey::Labels, "old=1", "old=2", Refuses),
        (PodKey::Labels, "", "teams=x", Refuses),
        (PodKey::Annotations, "", "any=thing", Passes),
    ] {
        assert_eq!(result(&policy, 3, &pods(key, before, after)), expected, "{after}");
    }
}
