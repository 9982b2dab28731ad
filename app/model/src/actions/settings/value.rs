//! Validates and normalises setting values. Only digits, letters and `,*._$` are allowed, because
//! values are written into files and templates.

use super::{
    SettingError, SettingKey,
    table::{DEFAULT_PROVIDER, NO_METRICS, PROMETHEUS, PROMETHEUS_PROVIDER},
};

/// The commands that Menagerie and the probes use.
const REQUIRED_COMMANDS: [&str; 3] = ["srvr", "mntr", "ruok"];
const ALL_COMMANDS: &str = "*";
const MAX_CLASS_LEN: usize = 200;

impl SettingKey {
    /// Normalises a value, so that equivalent values compare equal.
    pub fn normalize(self, value: &str) -> String {
        match self {
            SettingKey::Whitelist => commands(value).collect::<Vec<_>>().join(","),
            SettingKey::MetricsProvider if value.trim().eq_ignore_ascii_case(PROMETHEUS) => {
                PROMETHEUS_PROVIDER.into()
            }
            SettingKey::MetricsProvider if value.trim().eq_ignore_ascii_case(NO_METRICS) => {
                DEFAULT_PROVIDER.into()
            }
            _ => match value.trim().parse::<u32>() {
                Ok(number) => number.to_string(),
                Err(_) => value.trim().to_owned(),
            },
        }
    }

    /// Validates and normalises a value.
    pub fn check(self, value: &str, bounds: (u32, u32)) -> Result<String, SettingError> {
        match (self, self.normalize(value)) {
            (SettingKey::Whitelist, _) => return check_commands(value),
            (SettingKey::AuthProvider, class) => return check_class(class),
            (SettingKey::MetricsProvider, class)
                if [PROMETHEUS_PROVIDER, DEFAULT_PROVIDER].contains(&class.as_str()) =>
            {
                return Ok(class);
            }
            _ => {}
        }
        let (min, max) = bounds;
        let input = value.trim();
        let choices = self.setting().unit.choices();
        if !choices.is_empty() {
            if choices.contains(&input) {
                return Ok(input.to_owned());
            }
            return Err(SettingError::NotOneOf {
                choices: choices.iter().map(|choice| (*choice).to_owned()).collect(),
            });
        }
        if input.is_empty() || !input.bytes().all(|byte| byte.is_ascii_digit()) {
            return Err(SettingError::NotANumber { value: input.to_owned() });
        }
        match input.parse::<u32>() {
            Ok(number) if (min..=max).contains(&number) => Ok(number.to_string()),
            _ => Err(SettingError::OutOfBounds { min, max }),
        }
    }
}

fn is_identifier(part: &str) -> bool {
    part.starts_with(|c: char| c.is_ascii_alphabetic())
        && part.chars().all(|c| c.is_ascii_alphanumeric() || "_$".contains(c))
}

fn check_class(name: String) -> Result<String, SettingError> {
    let is_class =
        name.len() <= MAX_CLASS_LEN && name.contains('.') && name.split('.').all(is_identifier);
    if is_class { Ok(name) } else { Err(SettingError::NotAClass { value: name }) }
}

fn commands(value: &str) -> impl Iterator<Item = &str> {
    value.split(|c: char| c == ',' || c.is_whitespace()).filter(|word| !word.is_empty())
}

fn is_command(word: &str) -> bool {
    word == ALL_COMMANDS || (word.len() == 4 && word.bytes().all(|byte| byte.is_ascii_lowercase()))
}

fn check_commands(value: &str) -> Result<String, SettingError> {
    if let Some(invalid) = commands(value).find(|word| !is_command(word)) {
        return Err(SettingError::NotACommand { value: invalid.to_owned() });
    }
    let missing: Vec<String> = REQUIRED_COMMANDS
        .into_iter()
        .filter(|required| !commands(value).any(|word| word == *required || word == ALL_COMMANDS))
        .map(str::to_owned)
        .collect();
    if missing.is_empty() {
        Ok(SettingKey::Whitelist.normalize(value))
    } else {
        Err(SettingError::MustKeep { commands: missing })
    }
}
