use strum::IntoEnumIterator;

use super::*;
use crate::form_field::Field;

const ZOO_CFG: &str = "# ours\ntickTime=2000\ninitLimit=30\nsyncLimit=10\nmaxClientCnxns=200\n\
    4lw.commands.whitelist=srvr,mntr,ruok\nextra = kept\n";

#[test]
fn table_is_in_key_order() {
    for key in SettingKey::iter() {
        assert_eq!(key.setting().key, key);
        assert_eq!(SettingKey::from_key(key.key()), Some(key));
        assert_eq!(serde_json::to_string(&key).unwrap(), format!("\"{}\"", key.key()));
        assert_eq!(Field::Setting(key).key(), key.key());
        if let (Some(default), Some((min, max))) =
            (key.setting().default, SettingsSource::ConfigMap.bounds(key))
        {
            assert!(
                default == table::FROM_TICK_TIME || (min..=max).contains(&default.parse().unwrap()),
                "{default}"
            );
        }
    }
}

#[test]
fn set_modifies_only_the_changed_line() {
    let set = zoo_cfg::set(ZOO_CFG, SettingKey::SyncLimit, Some("12"));
    assert_eq!(set, ZOO_CFG.replace("syncLimit=10", "syncLimit=12"));
    assert_eq!(
        zoo_cfg::set(ZOO_CFG, SettingKey::MaxClientCnxns, None),
        ZOO_CFG.replace("maxClientCnxns=200\n", "")
    );
    assert_eq!(
        zoo_cfg::set(ZOO_CFG, SettingKey::SnapCount, Some("5000")),
        format!("{ZOO_CFG}snapCount=5000\n")
    );
    assert_eq!(
        zoo_cfg::set("tickTime = 1\ntickTime: 2\n", SettingKey::TickTime, Some("3")),
        "tickTime=3\n"
    );
    assert_eq!(
        zoo_cfg::read("tickTime = 1\n#tickTime=9\ntickTime: 2")
            .get(&SettingKey::TickTime)
            .map(String::as_str),
        Some("2")
    );
}

#[test]
fn operator_gets_default_explicitly() {
    let change =
        SettingChange { key: SettingKey::SyncLimit, before: Some("4".into()), after: None };
    assert_eq!(change.desired_value(SettingsSource::ConfigMap), None);
    assert_eq!(change.desired_value(SettingsSource::Pravega), Some("2"));
    assert!(change.is_applied(&zoo_cfg::read("syncLimit=2"), SettingsSource::OpenSaola));
    assert!(change.is_applied(&SettingValues::new(), SettingsSource::ConfigMap));
    assert!(change.is_untouched(&zoo_cfg::read("syncLimit=4")));
}

#[test]
fn providers_are_classes_and_nothing_else() {
    assert_eq!(
        SettingKey::MetricsProvider.check(" Prometheus", (0, 0)).as_deref(),
        Ok(PROMETHEUS_PROVIDER)
    );
    assert!(
        SettingKey::MetricsProvider.check("com.example.Missing", (0, 0)).is_err(),
        "no member would start"
    );
    assert_eq!(
        SettingKey::AuthProvider.check(" com.example.Ldap ", (0, 0)).as_deref(),
        Ok("com.example.Ldap")
    );
    for input in ["sasl", "a.B\nskipACL=yes", "a..B", "a.B\\"] {
        assert!(
            matches!(
                SettingKey::AuthProvider.check(input, (0, 0)),
                Err(SettingError::NotAClass { .. })
            ),
            "{input}"
        );
    }
}
