use std::path::Path;

use menagerie_model::actions::ActionKind;
use menagerie_wire::{Policy, Setting};
use proptest::{prelude::*, test_runner::RngSeed};

use super::{
    ensemble_steps::{Current, matching_field, steps},
    file::read_text,
    *,
};

fn parse(text: &str) -> Result<File, String> {
    File::parse(Path::new("team.yaml"), text)
}

#[test]
fn published_schema_is_current() {
    let published: serde_json::Value =
        serde_json::from_str(include_str!("../../../../docs/apply.schema.json")).unwrap();
    assert_eq!(
        published,
        Declarations::json_schema(),
        "run: menagerie schema > docs/apply.schema.json"
    );
}

#[test]
fn unquoted_text_is_read_as_written() {
    let file = parse("policies:\n- {scope: alpha, team: no, versions: [3.10], ceilings: {cpu: 2}}")
        .unwrap();
    assert_eq!(
        json!(file.content.policies),
        json!([{"scope": "alpha", "team": "no", "versions": ["3.10"], "ceilings": {"cpu": "2"}}])
    );
}

#[test]
fn number_may_be_quoted() {
    let file = parse("policies:\n- {scope: alpha, ceilings: {members: '5'}}").unwrap();
    assert_eq!(
        json!(file.content.policies),
        json!([{"scope": "alpha", "ceilings": {"members": 5}}])
    );
}

#[test]
fn error_names_file_line_and_field() {
    for (line, expected) in [
        ("celings: {}", "policies[0].celings: "),
        ("ceilings: {members: many}", "policies[0].ceilings.members: expected a whole number"),
        ("contact: #platform", "policies[0].contact: the value is missing"),
        ("scope: beta", "policies[0].scope: "),
        ("windows: Sat 02:00-04:00", "policies[0].windows: expected a list"),
    ] {
        let error = parse(&format!("policies:\n- scope: alpha\n  {line}\n  team: Checkout\n"))
            .err()
            .unwrap();
        assert!(error.starts_with(&format!("team.yaml:3: {expected}")), "{error}");
    }
}

#[test]
fn pasted_secret_is_rejected_without_being_quoted() {
    for field in ["url", "urlFrom", "secret", "secretFrom"] {
        let error = parse(&format!("receivers:\n- {field}: hunter2")).err().unwrap();
        assert!(error.contains(field) && !error.contains("hunter2"), "{error}");
    }
}

#[test]
fn lists_continue_across_documents() {
    let file = parse(
        "policies: [{scope: a}]\n---\n# nothing\n---\npolicies:\n- scope: b\n  \
         ceilings:\n    cpu: 1\n---\n",
    )
    .unwrap();
    assert_eq!(file.content.policies.len(), 2);
    assert_eq!(file.locate("policies[1].ceilings.cpu"), "team.yaml:8: policies[1].ceilings.cpu");
    assert_eq!(file.locate("policies[1].team"), "team.yaml:6: policies[1].team");
}

#[test]
fn byte_order_mark_selects_encoding() {
    let text = "\u{feff}team: 结算\r\n";
    let utf16 =
        |to_bytes: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(to_bytes).collect::<Vec<_>>();
    for bytes in [text.as_bytes().to_vec(), utf16(u16::to_le_bytes), utf16(u16::to_be_bytes)] {
        assert_eq!(read_text(bytes.as_slice()).unwrap(), "team: 结算\r\n");
    }
    for bytes in [&b"caf\xe9"[..], b"a\0b\0", b"\xff\xfea"] {
        assert!(read_text(bytes).is_err(), "{bytes:?}");
    }
}

#[test]
fn file_reads_the_same_however_it_was_saved() {
    let plain = "policies:\n- scope: alpha\n  team: 结算\n  contact: mei\n";
    let expected = parse(plain).unwrap().content;
    for (text, contact_line) in [
        (format!("\u{feff}{}", plain.replace('\n', "\r\n")), 4),
        (plain.replace('\n', "\r"), 4),
        (plain.trim_end().to_owned(), 4),
        (plain.replace('\n', "  \n\n"), 7),
        (format!("# 团队\n{}", plain.replace('\n', " # note: x\n")), 5),
        (format!("%YAML 1.2\n---\n{plain}...\n"), 6),
        (format!("bindings: []\n---\n{plain}---\n").replace('\n', "\r\n"), 6),
        (plain.replace('\n', "\n    "), 4),
        (plain.replace("mei", ">-\n    mei").replace('\n', "\r\n"), 4),
        (plain.replace("contact: mei", "\"contact\": 'mei'"), 4),
        (r#"{"policies":[{"scope":"alpha","team":"\u7ed3\u7b97","contact":"mei"}]}"#.to_owned(), 1),
    ] {
        let file = parse(&read_text(text.as_bytes()).unwrap())
            .unwrap_or_else(|error| panic!("{text:?}: {error}"));
        assert_eq!(file.content, expected, "{text:?}");
        assert_eq!(
            file.locate("policies[0].contact"),
            format!("team.yaml:{contact_line}: policies[0].contact"),
            "{text:?}"
        );
    }
}

#[test]
fn only_real_differences_become_actions() {
    use ActionKind::{Configure, Create, PodTemplate, Scale, Upgrade};
    let ensemble = |fields: &str| {
        parse(&format!("ensembles: [{{name: a/b/c, {fields}}}]"))
            .unwrap()
            .content
            .ensembles
            .remove(0)
    };
    let actions = |fields: &str, current| {
        steps(&ensemble(fields), current)
            .unwrap()
            .iter()
            .map(|step| step.action)
            .collect::<Vec<_>>()
    };
    let setting: Setting = serde_json::from_value(json!({
        "key": "maxClientCnxns",
        "default": "60",
        "unit": "connections",
        "changeable": true,
    }))
    .unwrap();
    let pods = ensemble("pods: {cpu: 500m, tolerations: [a, b], labels: {team: x}}").pods;
    let current = Current {
        members: 3,
        version: "3.9.4".into(),
        pods,
        settings: vec![setting],
        ..Current::default()
    };
    for (fields, expected) in [
        ("members: 3, onCreate: {storage: 1Ti}", &[][..]),
        (
            "pods: {cpu: 0.5, tolerations: [b, a], annotations: {}}, settings: {maxClientCnxns: \
             60}",
            &[],
        ),
        ("settings: {maxClientCnxns: null}", &[]),
        (
            "members: 5, version: 3.9.5, pods: {labels: {}}, settings: {maxClientCnxns: 9}",
            &[Upgrade, PodTemplate, Configure, Scale],
        ),
    ] {
        assert_eq!(actions(fields, Some(&current)), expected, "{fields}");
    }
    assert_eq!(
        actions("version: 3.9.4, pods: {cpu: 1}, settings: {syncLimit: 7}", None),
        [Create, Configure]
    );
    assert_eq!(
        steps(&ensemble("version: 3.9.4, settings: {syncLimit: soon}"), None).err().unwrap().field,
        "settings.syncLimit"
    );
}

#[test]
fn new_ensemble_is_checked_against_its_driver() {
    for (driver, fields, rejected) in [
        ("stateful_set", "pods: {logLevel: WARN}, settings: {autopurge.purgeInterval: 0}", None),
        ("stateful_set", "settings: {syncLimit: null}", Some("settings.syncLimit")),
        (
            "pravega",
            "pods: {heapMb: 96}, settings: {maxClientCnxns: 77, syncLimit: null, skipACL: yes}",
            None,
        ),
        ("pravega", "pods: {logLevel: WARN}", Some("pods.logLevel")),
        (
            "pravega",
            "settings: {autopurge.purgeInterval: 0}",
            Some("settings.autopurge.purgeInterval"),
        ),
        ("stateful_set", "settings: {minSessionTimeout: -1}", None),
        ("pravega", "settings: {enforceQuota: true}", Some("settings.enforceQuota")),
        ("pravega", "settings: {skipACL: no}", Some("settings.skipACL")),
        ("open_saola", "settings: {maxClientCnxns: 77}", Some("settings.maxClientCnxns")),
        ("stackable", "pods: {heapMb: 96}", Some("pods.heapMb")),
        ("stackable", "settings: {syncLimit: 7}", Some("settings.syncLimit")),
    ] {
        let file = parse(&format!(
            "ensembles: [{{name: a/b/c, version: 3.9.4, onCreate: {{driver: {driver}}}, {fields}}}]"
        ))
        .unwrap();
        let field = steps(&file.content.ensembles[0], None).err().map(|error| error.field);
        assert_eq!(field.as_deref(), rejected, "{driver}: {fields}");
    }
}

#[test]
fn missing_field_names_its_entry() {
    assert_eq!(
        parse("policies:\n- team: a\n  contact: b").err().unwrap(),
        "team.yaml:2: policies[0].scope: the field is required"
    );
}

#[test]
fn declared_field_without_a_step_must_not_change() {
    let declared = parse("ensembles: [{name: a/b/c, members: 5, version: 3.9.5}]")
        .unwrap()
        .content
        .ensembles
        .remove(0);
    let steps = steps(&declared, Some(&Current { members: 5, ..Current::default() })).unwrap();
    let fields =
        [ActionKind::Scale, ActionKind::Upgrade, ActionKind::Configure, ActionKind::Restart]
            .map(|action| matching_field(&declared, &steps, action));
    assert_eq!(fields, [Some("members"), None, None, None]);
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn written_file_reads_back(text in r##"[-*#&:,'" ~a0.\[{]{1,6}|null|\PC{1,8}|([a-z]{1,9} {1,2}){20}x"##) {
        let policy = Policy { scope: "*".into(), contact: text.clone(), freezes: vec![text], ..Policy::default() };
        let content = Declarations { policies: vec![policy], ..Declarations::default() };
        prop_assert_eq!(parse(&to_yaml(&content)).unwrap().content, content);
    }

    #[test]
    fn any_text_is_read_or_names_its_file(text in r"(policies|scope|: |- |\n|  |[\[\]{},?]|&a |\*a|---|\PC){0,20}") {
        prop_assert!(parse(&text).err().is_none_or(|error| error.starts_with("team.yaml:")));
    }
}
