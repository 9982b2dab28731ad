use super::*;

fn change(key: SettingKey, after: Option<&str>) -> SettingChange {
    SettingChange { key, before: None, after: after.map(str::to_owned) }
}

#[test]
fn patch_contains_only_changes() {
    let changes =
        [change(SettingKey::SyncLimit, Some("5")), change(SettingKey::PurgeInterval, None)];
    let pravega = json!({"spec": {"config": {"syncLimit": 5, "autoPurgePurgeInterval": 1}}});
    assert_eq!(build_patch(SettingsSource::Pravega, "", &changes), pravega);
    let platform =
        json!({"spec": {"parameters": {"config": {"syncLimit": 5, "autoPurgePurgeInterval": 48}}}});
    assert_eq!(build_patch(SettingsSource::OpenSaola, "", &changes), platform);
    let config_map = build_patch(
        SettingsSource::ConfigMap,
        "a=b\nsyncLimit=2\nautopurge.purgeInterval=1\n",
        &changes,
    );
    assert_eq!(config_map, json!({"data": {"zoo.cfg": "a=b\nsyncLimit=5\n"}}));
}

#[test]
fn opensaola_values_round_trip_with_schema_types() {
    let changes =
        [change(SettingKey::SkipAcl, Some("no")), change(SettingKey::ListenOnAllIps, Some("true"))];
    let written = build_patch(SettingsSource::OpenSaola, "", &changes);
    assert_eq!(
        written,
        json!({"spec": {"parameters": {"config": {"skipACL": "no", "quorumListenOnAllIPs": true}}}})
    );
    let values = parse_fields(SettingsSource::OpenSaola, &written);
    assert!(
        changes.iter().all(|change| change.is_applied(&values, SettingsSource::OpenSaola)),
        "{values:?}"
    );
}

#[test]
fn numbers_parse_from_numbers_and_strings() {
    let object = json!({
        "spec": {
            "config": {
                "syncLimit": 5,
                "tickTime": "2000",
                "autoPurgeSnapRetainCount": 3,
                "snapSizeLimitInKb": 9,
            },
        },
    });
    let values = parse_fields(SettingsSource::Pravega, &object);
    let pairs: Vec<(&str, &str)> =
        values.iter().map(|(key, value)| (key.key(), value.as_str())).collect();
    assert_eq!(
        pairs,
        [("tickTime", "2000"), ("syncLimit", "5"), ("autopurge.snapRetainCount", "3")]
    );
    assert!(parse_fields(SettingsSource::OpenSaola, &object).is_empty());
}

#[test]
fn snapshots_are_open_unless_both_commands_are_off() {
    assert!(!are_snapshots_open(include_str!("../../bundle/zoo.cfg")), "the bundled zoo.cfg");
    assert!(!are_snapshots_open("admin.snapshot.enabled = false\nadmin.restore.enabled=no"));
    for open in [
        "tickTime=2000",
        "admin.snapshot.enabled=false",
        "#admin.snapshot.enabled=false\nadmin.restore.enabled=false",
    ] {
        assert!(are_snapshots_open(open), "{open}");
    }
}

#[test]
fn bundled_zoo_cfg_parses() {
    let values = zoo_cfg::read(include_str!("../../bundle/zoo.cfg"));
    assert_eq!(values.get(&SettingKey::Whitelist).map(String::as_str), Some("srvr,mntr,ruok"));
    assert_eq!(values.len(), 8);
}

#[test]
fn max_buffer_counts_only_if_script_passes_it_on() {
    let raise = [change(SettingKey::MaxBuffer, Some("4194304"))];
    for (script, is_effective, can_apply) in [
        (include_str!("../../bundle/start.sh"), true, true),
        ("set -e\nexec java Main\n", false, true),
        ("set -e\nexec zkServer.sh start-foreground\n", false, false),
    ] {
        let map = serde_json::from_value(
            json!({"data": {ZOO_CFG: "jute.maxbuffer=2097152", SCRIPT_KEY: script}}),
        )
        .unwrap();
        let live = LiveSettings::from_config_map(map);
        assert_eq!(
            (live.values.contains_key(&SettingKey::MaxBuffer), live.can_apply(&raise)),
            (is_effective, can_apply),
            "{script}"
        );
        assert!(live.can_apply(&[change(SettingKey::SyncLimit, Some("5"))]));
    }
}

#[test]
fn last_line_decides_about_fips_mode() {
    for (zoo_cfg, is_off) in [
        ("a=b\nfips-mode = false", true),
        ("fips-mode=false\nfips-mode=true", false),
        ("#fips-mode=false", false),
    ] {
        assert_eq!(turns_fips_mode_off(zoo_cfg), is_off, "{zoo_cfg}");
    }
}
