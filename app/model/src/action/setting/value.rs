//! Validates and normalises setting values. Only digits, letters, commas and `*` are allowed, because values are written into files and
//! templates.

use super::{SettingError, SettingKey};

/// The commands that Menagerie and the probes use.
const REQUIRED_COMMANDS: [&str; 3] = ["srvr", "mntr", "ruok"];
const ALL_COMMANDS: &str = "*";

impl SettingKey {
    /// Normalises a value, so that equivalent values compare equal.
    pub fn normalize(self, value: &str) -> String {
        match self {
            SettingKey::Whitelist => commands(value).collect::<Vec<_>>().join(","),
            _ => value.trim().parse::<u32>().map_or_else(|_| value.trim().to_owned(), |number| number.to_string()),
        }
    }

    /// Validates and normalises a value.
    pub fn check(self, value: &str, bounds: (u32, u32)) -> Result<String, SettingError> {
        if self == SettingKey::Whitelist {
            return check_commands(value);
        }
        let (min, max) = bounds;
        let input = value.trim();
        let choices = self.setting().unit.choices();
        if !choices.is_empty() {
            let choice = choices.iter().find(|choice| **choice == input).map(|choice| (*choice).to_owned());
            return choice.ok_or_else(|| SettingError::NotOneOf { choices: choices.iter().map(|choice| (*choice).to_owned()).collect() });
        }
        if input.is_empty() || !input.bytes().all(|byte| byte.is_ascii_digit()) {
            return Err(SettingError::NotANumber { value: input.to_owned() });
        }
        let number = input.parse::<u32>().ok().filter(|number| (min..=max).contains(number));
        number.map(|number| number.to_string()).ok_or(SettingError::OutOfBounds { min, max })
    }
}

fn commands(value: &str) -> impl Iterator<Item = &str> {
    value.split(|c: char| c == ',' || c.is_whitespace()).filter(|word| !word.is_empty())
}

fn check_commands(value: &str) -> Result<String, SettingError> {
    let is_command = |word: &&str| *word == ALL_COMMANDS || (word.len() == 4 && word.bytes().all(|byte| byte.is_ascii_lowercase()));
    if let Some(invalid) = commands(value).find(|word| !is_command(word)) {
        return Err(SettingError::NotACommand { value: invalid.to_owned() });
    }
    let has = |command: &str| commands(value).any(|word| word == command || word == ALL_COMMANDS);
    let missing: Vec<String> = REQUIRED_COMMANDS.into_iter().filter(|required| !has(required)).map(str::to_owned).collect();
    if missing.is_empty() { Ok(SettingKey::Whitelist.normalize(value)) } else { Err(SettingError::MustKeep { commands: missing }) }
}
