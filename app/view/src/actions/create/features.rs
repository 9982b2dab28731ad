//! Validates the observers, settings, metrics, TLS and SASL of a new ensemble. Only Menagerie's own
//! ensembles get them at their creation.

use menagerie_model::{
    actions::{
        security::{SecurityFact, SecurityField},
        settings::{PROMETHEUS_PROVIDER, SettingChange, SettingKey, SettingValues, SettingsSource},
        size::MAX_SIZE,
    },
    ensemble::{driver::DriverKind, security::Security},
    form_field::{Field, FieldError, InvalidField},
};

use super::CreateForm;
use crate::actions::settings::form::{ConfigureForm, SettingInput};

pub(crate) fn check_observers(
    input: &str,
    voters: u16,
    driver: DriverKind,
) -> Result<u16, FieldError> {
    let limit = MAX_SIZE.saturating_sub(voters);
    match input.trim() {
        "" | "0" => Ok(0),
        _ if driver != DriverKind::StatefulSet => Err(FieldError::NeedsOwnDriver),
        text => match text.parse() {
            Ok(observers) if observers <= limit => Ok(observers),
            Ok(_) => Err(FieldError::AtMost { limit }),
            Err(_) => Err(FieldError::NotOffered { value: text.into() }),
        },
    }
}

pub(crate) fn check_security(
    form: &CreateForm,
    driver: DriverKind,
) -> Result<Security, Vec<InvalidField>> {
    let invalid = |field, error| vec![InvalidField { field: Field::Security(field), error }];
    let security =
        form.security_form().to_change()?.apply_to(&Security::default()).map_err(|fact| {
            let field = if fact == SecurityFact::PlaintextNeeded {
                SecurityField::Plaintext
            } else {
                SecurityField::AddUsers
            };
            invalid(field, FieldError::Security(fact))
        })?;
    if security.is_default() || driver == DriverKind::StatefulSet {
        return Ok(security);
    }
    let field = match security {
        Security { tls: Some(_), .. } => SecurityField::Tls,
        _ if security.has_client_sasl() => SecurityField::AddUsers,
        _ => SecurityField::MemberSasl,
    };
    Err(invalid(field, FieldError::NeedsOwnDriver))
}

/// Reports every error on the one text field, with the key of its setting.
pub(crate) fn check_settings(
    form: &CreateForm,
    driver: DriverKind,
) -> Result<Vec<SettingChange>, Vec<InvalidField>> {
    let invalid = |field, error| vec![InvalidField { field, error }];
    let mut inputs = Vec::new();
    match form.metrics.trim() {
        "" | "no" => {}
        "yes" if driver != DriverKind::StatefulSet => {
            return Err(invalid(Field::Metrics, FieldError::NeedsOwnDriver));
        }
        "yes" => inputs.push(SettingInput {
            key: SettingKey::MetricsProvider,
            value: PROMETHEUS_PROVIDER.into(),
        }),
        value => {
            return Err(invalid(Field::Metrics, FieldError::NotOffered { value: value.into() }));
        }
    }
    for line in form
        .settings
        .lines()
        .map(str::trim)
        .filter(|line| !line.is_empty() && !line.starts_with('#'))
    {
        let setting = line.split_once('=').and_then(|(key, value)| {
            Some(SettingInput { key: SettingKey::from_key(key.trim())?, value: value.into() })
        });
        inputs.push(setting.ok_or_else(|| {
            invalid(Field::Settings, FieldError::NotOffered { value: line.into() })
        })?);
    }
    if !inputs.is_empty() && driver != DriverKind::StatefulSet {
        return Err(invalid(Field::Settings, FieldError::NeedsOwnDriver));
    }
    let in_text = |InvalidField { field, error }| match (field, error) {
        (Field::Setting(key), FieldError::Setting(error)) => {
            InvalidField { field: Field::Settings, error: FieldError::InSetting { key, error } }
        }
        (field, error) => InvalidField { field, error },
    };
    let changes = ConfigureForm { inputs, ..ConfigureForm::default() }
        .changes(SettingsSource::ConfigMap, &SettingValues::new());
    changes.map_err(|errors| errors.into_iter().map(in_text).collect())
}

#[cfg(test)]
mod tests {
    use menagerie_model::actions::create::Preset;

    use super::*;

    fn preset(preset: Preset, driver: DriverKind) -> CreateForm {
        CreateForm {
            preset: preset.into_str().into(),
            driver: driver.into_str().into(),
            ..CreateForm::default()
        }
    }

    #[test]
    fn production_preset_adds_what_locks_no_client_out() {
        let form = preset(Preset::Production, DriverKind::StatefulSet).apply_preset();
        let security = check_security(&form, DriverKind::StatefulSet).unwrap();
        assert!(
            security.tls.is_some()
                && security.has_sasl()
                && security.allows_plaintext()
                && !security.requires_sasl
        );
        assert_eq!(
            check_settings(&form, DriverKind::StatefulSet).unwrap()[0].after.as_deref(),
            Some(PROMETHEUS_PROVIDER)
        );
    }

    #[test]
    fn preset_leaves_choices_and_other_drivers_alone() {
        let declined = CreateForm {
            tls: "off".into(),
            member_sasl: "no".into(),
            metrics: "no".into(),
            ..preset(Preset::Production, DriverKind::StatefulSet)
        };
        for form in [
            declined,
            preset(Preset::Development, DriverKind::StatefulSet),
            preset(Preset::Production, DriverKind::Pravega),
        ] {
            let form = form.apply_preset();
            let driver = form.driver.parse::<DriverKind>().unwrap();
            assert_eq!(
                (check_security(&form, driver), check_settings(&form, driver)),
                (Ok(Security::default()), Ok(Vec::new()))
            );
        }
    }

    #[test]
    fn settings_are_read_as_pasted_from_a_zoo_cfg() {
        let check = |text: &str| {
            check_settings(
                &CreateForm { settings: text.into(), ..CreateForm::default() },
                DriverKind::StatefulSet,
            )
        };
        let changes = check("# for Solr\r\njute.maxbuffer = 4194304\r\n\r\ntickTime=1000").unwrap();
        assert_eq!(
            Vec::from_iter(changes.iter().map(|change| change.after.as_deref().unwrap())),
            ["1000", "4194304"]
        );
        assert_eq!(
            check("dataDir=/tmp").unwrap_err()[0].error,
            FieldError::NotOffered { value: "dataDir=/tmp".into() }
        );
        assert!(matches!(
            check("tickTime=2s").unwrap_err()[0].error,
            FieldError::InSetting { key: SettingKey::TickTime, .. }
        ));
    }

    #[test]
    fn observers_fill_the_room_that_the_voters_leave() {
        let check = |input| check_observers(input, 3, DriverKind::StatefulSet);
        assert_eq!(
            [check(""), check(" 6 "), check("7")],
            [Ok(0), Ok(6), Err(FieldError::AtMost { limit: 6 })]
        );
        assert_eq!(check_observers("1", 3, DriverKind::Pravega), Err(FieldError::NeedsOwnDriver));
    }

    #[test]
    fn other_drivers_refuse_instead_of_dropping_a_feature() {
        let form = CreateForm {
            add_users: "app".into(),
            settings: "tickTime=1000".into(),
            ..CreateForm::default()
        };
        assert_eq!(
            check_security(&form, DriverKind::OpenSaola).unwrap_err()[0].field,
            Field::Security(SecurityField::AddUsers)
        );
        assert_eq!(
            check_settings(&form, DriverKind::OpenSaola).unwrap_err()[0].error,
            FieldError::NeedsOwnDriver
        );
    }
}
