use menagerie_model::access::Role;
use proptest::{prelude::*, test_runner::RngSeed};

use super::*;
use crate::self_service::onboarding::CREATE_ACCOUNTS;

fn parse(fields: &[(&str, &str)]) -> (Policy, Vec<InvalidField>) {
    PolicyForm(fields.iter().map(|&(name, text)| (name.to_owned(), text.to_owned())).collect())
        .parse(Scope::Everything)
}

#[test]
fn empty_form_allows_everything() {
    assert_eq!(parse(&[]), (Policy::new(Scope::Everything), Vec::new()));
}

#[test]
fn allow_list_tells_nothing_from_anything() {
    let (policy, _) = parse(&[
        ("labels", " - "),
        ("annotations", "\r\n"),
        ("tolerations", "spot\r\n\r\n pool=zk "),
    ]);
    assert_eq!(policy.pods.labels, Some(Vec::new()));
    assert_eq!(policy.pods.annotations, None);
    assert_eq!(policy.pods.tolerations.unwrap(), ["spot", "pool=zk"]);
}

#[test]
fn every_malformed_field_is_reported() {
    let (_, errors) = parse(&[
        ("restart", "maybe"),
        ("windows", "Mon 9:00-10:00\nsoon"),
        ("freezes", "2027-02-30"),
        ("max_members", "-1"),
        ("max_memory", "8 GB"),
    ]);
    let fields: Vec<_> = errors.iter().map(|error| error.field.key()).collect();
    assert_eq!(fields, ["rules", "windows", "freezes", "max_members", "max_memory"]);
}

#[test]
fn field_names_are_distinct() {
    let mut names = vec!["scope", "reason", "revision", "step", CREATE_ACCOUNTS];
    names.extend(PolicyField::iter().map(<&str>::from));
    names.extend(PolicyAction::iter().map(<&str>::from));
    names.extend(Preset::iter().map(<&str>::from));
    names.extend(Role::ALL.map(<&str>::from));
    assert_eq!(names.iter().collect::<std::collections::BTreeSet<_>>().len(), names.len());
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn policy_survives_the_form(
        team in r"\PC{0,8}",
        preset in "(yes)?",
        versions in r"(3\.[0-9](\.[0-9])?[, ]{1,2}){0,3}",
        memory in r"[0-9]{1,6}(\.5)?(Mi|G|Gi)?|\PC{0,4}",
        labels in r"-|([a-c]{1,2}(=[a-c]|\*)?\r?\n){0,3}",
        rule in "(free|needs_approval|forbidden)?",
        backups in "(scheduled|continuous)?",
        windows in r"((Mon|Fri-Tue|sat,sun) 1?[0-9]:00-2[0-4]:00\n){0,3}|\PC{0,9}",
        freezes in r"(2027-0[1-9]-1[0-9](\.\.2027-12-31T06:00)?( \PC{0,5})?\n){0,2}",
    ) {
        let (policy, _) = parse(&[
            ("team", &team), ("production", &preset), ("versions", &versions), ("max_memory", &memory),
            ("labels", &labels), ("custom_size", &rule), ("windows", &windows), ("freezes", &freezes), ("backups", &backups),
        ]);
        prop_assert_eq!(PolicyForm::new(&policy, 1).parse(Scope::Everything), (policy, Vec::new()));
    }
}
