use super::*;
use crate::form_field::{Field, FieldError};

const ZOO_CFG: &str =
    "# ours\ntickTime=2000\ninitLimit=30\nsyncLimit=10\nmaxClientCnxns=200\n4lw.commands.whitelist=srvr,mntr,ruok\nextra = kept\n";

fn form(inputs: &[(&str, &str)]) -> ConfigureForm {
    ConfigureForm::from_pairs(inputs.iter().map(|(key, value)| ((*key).to_owned(), (*value).to_owned())).collect())
}

fn changes_for(source: SettingsSource, inputs: &[(&str, &str)]) -> Vec<(String, Option<String>, Option<String>)> {
    let changes = form(inputs).changes(source, &zoo_cfg::read(ZOO_CFG)).unwrap();
    changes.into_iter().map(|change| (change.key.key().to_owned(), change.before, change.after)).collect()
}

fn setting_error(source: SettingsSource, key: &str, value: &str) -> SettingError {
    let errors = form(&[(key, value)]).changes(source, &zoo_cfg::read(ZOO_CFG)).unwrap_err();
    assert_eq!(errors.len(), 1);
    assert_eq!(errors[0].field.key(), key);
    match &errors[0].error {
        FieldError::Setting(error) => error.clone(),
        other => panic!("{other:?}"),
    }
}

#[test]
fn table_is_in_key_order() {
    for key in SettingKey::ALL {
        assert_eq!(key.setting().key, key);
        assert_eq!(SettingKey::from_key(key.key()), Some(key));
        assert_eq!(serde_json::to_string(&key).unwrap(), format!("\"{}\"", key.key()));
        assert_eq!(Field::Setting(key).key(), key.key());
        if let (Some(default), Some((min, max))) = (key.setting().default, SettingsSource::ConfigMap.bounds(key)) {
            assert!(default == table::FROM_TICK_TIME || (min..=max).contains(&default.parse().unwrap()), "{default}");
        }
    }
}

#[test]
fn only_different_value_is_a_change() {
    let text = |value: &str| Some(value.to_owned());
    let source = SettingsSource::ConfigMap;
    assert_eq!(changes_for(source, &[("syncLimit", " 10 "), ("tickTime", "02000"), ("other", "5")]), []);
    assert_eq!(changes_for(source, &[("4lw.commands.whitelist", "srvr, mntr, ruok")]), []);
    assert_eq!(changes_for(source, &[("syncLimit", "12")]), [("syncLimit".to_owned(), text("10"), text("12"))]);
    assert_eq!(changes_for(source, &[("maxClientCnxns", "")]), [("maxClientCnxns".to_owned(), text("200"), None)]);
    assert_eq!(changes_for(source, &[("snapCount", "5000")]), [("snapCount".to_owned(), None, text("5000"))]);
    assert_eq!(changes_for(source, &[("snapCount", "")]), []);
}

#[test]
fn clearing_operator_default_is_not_a_change() {
    assert_eq!(form(&[("tickTime", "")]).changes(SettingsSource::Pravega, &zoo_cfg::read(ZOO_CFG)), Ok(vec![]));
    let changes = form(&[("syncLimit", "")]).changes(SettingsSource::Pravega, &zoo_cfg::read(ZOO_CFG)).unwrap();
    assert_eq!((changes[0].before.as_deref(), changes[0].after.as_deref()), (Some("10"), None));
}

#[test]
fn errors_are_reported_on_their_field() {
    let source = SettingsSource::ConfigMap;
    assert_eq!(setting_error(source, "syncLimit", ""), SettingError::Required);
    assert_eq!(setting_error(source, "syncLimit", "fast"), SettingError::NotANumber { value: "fast".into() });
    assert_eq!(setting_error(source, "syncLimit", "+3"), SettingError::NotANumber { value: "+3".into() });
    assert_eq!(setting_error(source, "tickTime", "99"), SettingError::OutOfBounds { min: 100, max: 60_000 });
    assert_eq!(setting_error(source, "tickTime", "99999999999999"), SettingError::OutOfBounds { min: 100, max: 60_000 });
    assert_eq!(setting_error(source, "4lw.commands.whitelist", "srvr,ruok"), SettingError::MustKeep { commands: vec!["mntr".into()] });
    assert_eq!(setting_error(source, "4lw.commands.whitelist", "srvr\nx=1"), SettingError::NotACommand { value: "x=1".into() });
    assert!(matches!(setting_error(source, "4lw.commands.whitelist", ""), SettingError::MustKeep { .. }));
    assert_eq!(setting_error(SettingsSource::Pravega, "maxClientCnxns", "0"), SettingError::OutOfBounds { min: 1, max: 100_000 });
    assert_eq!(setting_error(SettingsSource::Pravega, "4lw.commands.whitelist", "*"), SettingError::Ignored);
    assert_eq!(setting_error(SettingsSource::OpenSaola, "snapCount", "5000"), SettingError::Ignored);
    assert_eq!(
        setting_error(SettingsSource::OpenSaola, "tickTime", "{{ .Values }}"),
        SettingError::NotANumber { value: "{{ .Values }}".into() }
    );
}

#[test]
fn every_parameter_of_the_package_can_be_changed() {
    let source = SettingsSource::OpenSaola;
    for (key, value) in [("tickTime", "3000"), ("initLimit", "12"), ("syncLimit", "4"), ("skipACL", "no"), ("quorumListenOnAllIPs", "true")]
    {
        assert_eq!(changes_for(source, &[(key, value)])[0].2.as_deref(), Some(value), "{key}");
    }
    assert_eq!(setting_error(source, "skipACL", "false"), SettingError::NotOneOf { choices: vec!["yes".into(), "no".into()] });
    assert_eq!(
        setting_error(source, "quorumListenOnAllIPs", "yes"),
        SettingError::NotOneOf { choices: vec!["true".into(), "false".into()] }
    );
    assert_eq!(setting_error(SettingsSource::Pravega, "skipACL", "no"), SettingError::Ignored, "its operator always writes yes");
    let settings = CurrentSetting::all(SettingsSource::ConfigMap, &SettingValues::new());
    assert!(settings.iter().all(|setting| setting.key.key() != "skipACL"), "members that Menagerie creates always check ACLs");
}

#[test]
fn minus_one_restores_only_a_session_timeout() {
    let current = zoo_cfg::read("maxSessionTimeout=90000");
    let restored = SettingChange { key: SettingKey::MaxSessionTimeout, before: Some("90000".into()), after: None };
    let inputs = form(&[("maxSessionTimeout", " -1"), ("minSessionTimeout", "-1")]);
    assert_eq!(inputs.changes(SettingsSource::ConfigMap, &current), Ok(vec![restored]));
    assert_eq!(setting_error(SettingsSource::ConfigMap, "snapCount", "-1"), SettingError::NotANumber { value: "-1".into() });
}

#[test]
fn operators_are_not_offered_settings_that_menagerie_cannot_pass_to_them() {
    for source in [SettingsSource::Pravega, SettingsSource::OpenSaola] {
        assert_eq!(setting_error(source, "enforceQuota", "true"), SettingError::Unsupported);
        assert!(CurrentSetting::all(source, &SettingValues::new()).iter().all(|setting| setting.key != SettingKey::EnforceQuota));
    }
}

#[test]
fn set_modifies_only_the_changed_line() {
    let set = zoo_cfg::set(ZOO_CFG, SettingKey::SyncLimit, Some("12"));
    assert_eq!(set, ZOO_CFG.replace("syncLimit=10", "syncLimit=12"));
    assert_eq!(zoo_cfg::set(ZOO_CFG, SettingKey::MaxClientCnxns, None), ZOO_CFG.replace("maxClientCnxns=200\n", ""));
    assert_eq!(zoo_cfg::set(ZOO_CFG, SettingKey::SnapCount, Some("5000")), format!("{ZOO_CFG}snapCount=5000\n"));
    assert_eq!(zoo_cfg::set("tickTime = 1\ntickTime: 2\n", SettingKey::TickTime, Some("3")), "tickTime=3\n");
    assert_eq!(zoo_cfg::read("tickTime = 1\n#tickTime=9\ntickTime: 2").get(&SettingKey::TickTime).map(String::as_str), Some("2"));
}

#[test]
fn operator_gets_default_explicitly() {
    let change = SettingChange { key: SettingKey::SyncLimit, before: Some("4".into()), after: None };
    assert_eq!(change.desired_value(SettingsSource::ConfigMap), None);
    assert_eq!(change.desired_value(SettingsSource::Pravega), Some("2"));
    assert!(change.is_applied(&zoo_cfg::read("syncLimit=2"), SettingsSource::OpenSaola));
    assert!(change.is_applied(&SettingValues::new(), SettingsSource::ConfigMap));
    assert!(change.is_untouched(&zoo_cfg::read("syncLimit=4")));
}

#[test]
fn form_round_trips_through_changes_and_url() {
    let changes = [SettingChange { key: SettingKey::SyncLimit, before: Some("4".into()), after: None }];
    let form = ConfigureForm::from_changes(&changes, true);
    assert!(form.defers_restart() && form.is_review());
    let pairs = form.pairs().into_iter().map(|(name, value)| (name.to_owned(), value)).collect();
    assert_eq!(ConfigureForm::from_pairs(pairs), form);
}

#[test]
fn providers_are_classes_and_nothing_else() {
    assert_eq!(SettingKey::MetricsProvider.check(" Prometheus", (0, 0)).as_deref(), Ok(PROMETHEUS_PROVIDER));
    assert!(SettingKey::MetricsProvider.check("com.example.Missing", (0, 0)).is_err(), "no member would start");
    assert_eq!(SettingKey::AuthProvider.check(" com.example.Ldap ", (0, 0)).as_deref(), Ok("com.example.Ldap"));
    for input in ["sasl", "a.B\nskipACL=yes", "a..B", "a.B\\"] {
        assert!(matches!(SettingKey::AuthProvider.check(input, (0, 0)), Err(SettingError::NotAClass { .. })), "{input}");
    }
}
