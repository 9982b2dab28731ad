//! The settings form and the validated changes derived from it.
//!
//! Omitted settings stay unchanged. An empty value restores the default.

use crate::{checkbox, original::Original};
use menagerie_model::{
    IntoEnumIterator,
    actions::settings::{
        SettingChange, SettingError, SettingKey, SettingValues, SettingsSource,
        table::FROM_TICK_TIME,
    },
    form_field::{Field, FieldError, InvalidField},
};
use serde::{Deserialize, Serialize};

/// The raw form input. It is sent in the URL, so it must contain no secrets.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ConfigureForm {
    // An empty list leaves no parameter in the URL.
    #[serde(default, rename = "typed")]
    pub inputs: Vec<SettingInput>,
    /// Whether to apply the change without restarting the members.
    #[serde(default, with = "checkbox")]
    pub later: bool,
    /// Whether to see the review page.
    #[serde(default, with = "checkbox")]
    pub review: bool,
}

/// The raw input for one setting.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct SettingInput {
    pub key: SettingKey,
    /// Empty for the default.
    pub value: String,
}

impl ConfigureForm {
    /// Parses the pairs of a query string or form body. Ignores unknown names, and fields that the
    /// user left alone.
    pub fn from_pairs(pairs: Vec<(String, String)>) -> Self {
        let mut form = Self::default();
        for (name, value) in Original::from_pairs(&pairs).edited(pairs) {
            match (name.as_str(), SettingKey::from_key(&name)) {
                (_, Some(key)) => form.inputs.push(SettingInput { key, value }),
                ("later", _) => form.later = checkbox::is_checked(&value),
                ("review", _) => form.review = checkbox::is_checked(&value),
                _ => {}
            }
        }
        form
    }

    /// Builds the form that requests exactly these changes.
    pub fn from_changes(changes: &[SettingChange], defer_restart: bool) -> Self {
        let input = |change: &SettingChange| SettingInput {
            key: change.key,
            value: change.after.clone().unwrap_or_default(),
        };
        Self { inputs: changes.iter().map(input).collect(), later: defer_restart, review: true }
    }

    /// Returns each field's name and value.
    pub fn pairs(&self) -> Vec<(&'static str, String)> {
        let input = self.inputs.iter().map(|input| (input.key.key(), input.value.clone()));
        input
            .chain([
                ("later", checkbox::value(self.later).to_owned()),
                ("review", checkbox::value(self.review).to_owned()),
            ])
            .collect()
    }

    /// Returns the last input for `key`.
    pub fn value(&self, key: SettingKey) -> Option<&str> {
        self.inputs.iter().rev().find(|input| input.key == key).map(|input| input.value.as_str())
    }

    /// Returns the requested changes, or all validation errors.
    pub fn changes(
        &self,
        source: SettingsSource,
        current: &SettingValues,
    ) -> Result<Vec<SettingChange>, Vec<InvalidField>> {
        let mut changes = Vec::new();
        let mut errors = Vec::new();
        for key in SettingKey::iter() {
            let Some(input) = self.value(key) else { continue };
            let before = current.get(&key);
            match new_value(source, key, input, before) {
                Ok(after)
                    if after.as_deref() == before.map(|value| key.normalize(value)).as_deref() => {}
                Ok(after) => changes.push(SettingChange { key, before: before.cloned(), after }),
                Err(error) => errors.push(InvalidField {
                    field: Field::Setting(key),
                    error: FieldError::Setting(error),
                }),
            }
        }
        if errors.is_empty() { Ok(changes) } else { Err(errors) }
    }
}

/// Returns the setting's new value. An unchanged value is accepted without validation.
fn new_value(
    source: SettingsSource,
    key: SettingKey,
    input: &str,
    before: Option<&String>,
) -> Result<Option<String>, SettingError> {
    let old_value = before.map_or_else(String::new, |before| key.normalize(before));
    if key.normalize(input) == old_value {
        return Ok(before.map(|_| old_value));
    }
    if !source.supports(key) {
        return Err(SettingError::Unsupported);
    }
    if source.field(key).is_none() {
        return Err(SettingError::Ignored);
    }
    match input.trim() {
        "" if key == SettingKey::Whitelist => key.check("", (0, 0)).map(Some),
        "" if source.default(key).is_none() => Err(SettingError::Required),
        // An operator gets the default explicitly, and it already has that value.
        "" if source != SettingsSource::ConfigMap
            && source.default(key) == Some(old_value.as_str()) =>
        {
            Ok(Some(old_value))
        }
        "" => Ok(None),
        FROM_TICK_TIME if source.default(key) == Some(FROM_TICK_TIME) => Ok(None),
        input => key.check(input, source.bounds(key).unwrap_or_default()).map(Some),
    }
}

#[cfg(test)]
mod tests {
    use menagerie_model::actions::settings::zoo_cfg;

    use super::*;
    use crate::actions::settings::CurrentSetting;

    const ZOO_CFG: &str = "# ours\ntickTime=2000\ninitLimit=30\nsyncLimit=10\nmaxClientCnxns=200\n\
        4lw.commands.whitelist=srvr,mntr,ruok\nextra = kept\n";

    fn form(inputs: &[(&str, &str)]) -> ConfigureForm {
        ConfigureForm::from_pairs(
            inputs.iter().map(|(key, value)| ((*key).to_owned(), (*value).to_owned())).collect(),
        )
    }

    fn changes_for(
        source: SettingsSource,
        inputs: &[(&str, &str)],
    ) -> Vec<(String, Option<String>, Option<String>)> {
        let changes = form(inputs).changes(source, &zoo_cfg::read(ZOO_CFG)).unwrap();
        changes
            .into_iter()
            .map(|change| (change.key.key().to_owned(), change.before, change.after))
            .collect()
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
    fn only_different_value_is_a_change() {
        let text = |value: &str| Some(value.to_owned());
        let source = SettingsSource::ConfigMap;
        assert_eq!(
            changes_for(source, &[("syncLimit", " 10 "), ("tickTime", "02000"), ("other", "5")]),
            []
        );
        assert_eq!(changes_for(source, &[("4lw.commands.whitelist", "srvr, mntr, ruok")]), []);
        assert_eq!(
            changes_for(source, &[("syncLimit", "12")]),
            [("syncLimit".to_owned(), text("10"), text("12"))]
        );
        assert_eq!(
            changes_for(source, &[("maxClientCnxns", "")]),
            [("maxClientCnxns".to_owned(), text("200"), None)]
        );
        assert_eq!(
            changes_for(source, &[("snapCount", "5000")]),
            [("snapCount".to_owned(), None, text("5000"))]
        );
        assert_eq!(changes_for(source, &[("snapCount", "")]), []);
    }

    #[test]
    fn clearing_operator_default_is_not_a_change() {
        assert_eq!(
            form(&[("tickTime", "")]).changes(SettingsSource::Pravega, &zoo_cfg::read(ZOO_CFG)),
            Ok(vec![])
        );
        let changes = form(&[("syncLimit", "")])
            .changes(SettingsSource::Pravega, &zoo_cfg::read(ZOO_CFG))
            .unwrap();
        assert_eq!((changes[0].before.as_deref(), changes[0].after.as_deref()), (Some("10"), None));
    }

    #[test]
    fn errors_are_reported_on_their_field() {
        let source = SettingsSource::ConfigMap;
        assert_eq!(setting_error(source, "syncLimit", ""), SettingError::Required);
        assert_eq!(
            setting_error(source, "syncLimit", "fast"),
            SettingError::NotANumber { value: "fast".into() }
        );
        assert_eq!(
            setting_error(source, "syncLimit", "+3"),
            SettingError::NotANumber { value: "+3".into() }
        );
        assert_eq!(
            setting_error(source, "tickTime", "99"),
            SettingError::OutOfBounds { min: 100, max: 60_000 }
        );
        assert_eq!(
            setting_error(source, "tickTime", "99999999999999"),
            SettingError::OutOfBounds { min: 100, max: 60_000 }
        );
        assert_eq!(
            setting_error(source, "4lw.commands.whitelist", "srvr,ruok"),
            SettingError::MustKeep { commands: vec!["mntr".into()] }
        );
        assert_eq!(
            setting_error(source, "4lw.commands.whitelist", "srvr\nx=1"),
            SettingError::NotACommand { value: "x=1".into() }
        );
        assert!(matches!(
            setting_error(source, "4lw.commands.whitelist", ""),
            SettingError::MustKeep { .. }
        ));
        assert_eq!(
            setting_error(SettingsSource::Pravega, "maxClientCnxns", "0"),
            SettingError::OutOfBounds { min: 1, max: 100_000 }
        );
        assert_eq!(
            setting_error(SettingsSource::Pravega, "4lw.commands.whitelist", "*"),
            SettingError::Ignored
        );
        assert_eq!(
            setting_error(SettingsSource::OpenSaola, "snapCount", "5000"),
            SettingError::Ignored
        );
        assert_eq!(
            setting_error(SettingsSource::OpenSaola, "tickTime", "{{ .Values }}"),
            SettingError::NotANumber { value: "{{ .Values }}".into() }
        );
    }

    #[test]
    fn every_parameter_of_the_package_can_be_changed() {
        let source = SettingsSource::OpenSaola;
        for (key, value) in [
            ("tickTime", "3000"),
            ("initLimit", "12"),
            ("syncLimit", "4"),
            ("skipACL", "no"),
            ("quorumListenOnAllIPs", "true"),
        ] {
            assert_eq!(changes_for(source, &[(key, value)])[0].2.as_deref(), Some(value), "{key}");
        }
        assert_eq!(
            setting_error(source, "skipACL", "false"),
            SettingError::NotOneOf { choices: vec!["yes".into(), "no".into()] }
        );
        assert_eq!(
            setting_error(source, "quorumListenOnAllIPs", "yes"),
            SettingError::NotOneOf { choices: vec!["true".into(), "false".into()] }
        );
        assert_eq!(
            setting_error(SettingsSource::Pravega, "skipACL", "no"),
            SettingError::Ignored,
            "its operator always writes yes"
        );
        let settings = CurrentSetting::all(SettingsSource::ConfigMap, &SettingValues::new());
        assert!(
            settings.iter().all(|setting| setting.key.key() != "skipACL"),
            "members that Menagerie creates always check ACLs"
        );
    }

    #[test]
    fn minus_one_restores_only_a_session_timeout() {
        let current = zoo_cfg::read("maxSessionTimeout=90000");
        let restored = SettingChange {
            key: SettingKey::MaxSessionTimeout,
            before: Some("90000".into()),
            after: None,
        };
        let inputs = form(&[("maxSessionTimeout", " -1"), ("minSessionTimeout", "-1")]);
        assert_eq!(inputs.changes(SettingsSource::ConfigMap, &current), Ok(vec![restored]));
        assert_eq!(
            setting_error(SettingsSource::ConfigMap, "snapCount", "-1"),
            SettingError::NotANumber { value: "-1".into() }
        );
    }

    #[test]
    fn operators_are_not_offered_settings_that_menagerie_cannot_pass_to_them() {
        for source in [SettingsSource::Pravega, SettingsSource::OpenSaola] {
            assert_eq!(setting_error(source, "enforceQuota", "true"), SettingError::Unsupported);
            assert!(
                CurrentSetting::all(source, &SettingValues::new())
                    .iter()
                    .all(|setting| setting.key != SettingKey::EnforceQuota)
            );
        }
    }

    #[test]
    fn form_round_trips_through_changes_and_url() {
        let changes =
            [SettingChange { key: SettingKey::SyncLimit, before: Some("4".into()), after: None }];
        let form = ConfigureForm::from_changes(&changes, true);
        assert!(form.later && form.review);
        let pairs =
            form.pairs().into_iter().map(|(name, value)| (name.to_owned(), value)).collect();
        assert_eq!(ConfigureForm::from_pairs(pairs), form);
    }
}
