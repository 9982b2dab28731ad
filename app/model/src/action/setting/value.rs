//! Validates and normalises setting values. Only digits, letters, commas and `*` are allowed, because values are written into files and
//! templates.

use super::{SettingFault, SettingKey};

/// The commands that Menagerie and the probes use.
const ASKED: [&str; 3] = ["srvr", "mntr", "ruok"];
const EVERY: &str = "*";

impl SettingKey {
    /// Normalises a value, so that equivalent values compare equal.
    pub fn tidy(self, value: &str) -> String {
        match self {
            SettingKey::Whitelist => commands(value).collect::<Vec<_>>().join(","),
            _ => value.trim().parse::<u32>().map_or_else(|_| value.trim().to_owned(), |number| number.to_string()),
        }
    }

    /// Validates and normalises a value.
    pub fn check(self, value: &str, bounds: (u32, u32)) -> Result<String, SettingFault> {
        if self == SettingKey::Whitelist {
            return check_commands(value);
        }
        let (least, most) = bounds;
        let typed = value.trim();
        let words = self.setting().unit.words();
        if !words.is_empty() {
            let word = words.iter().find(|word| **word == typed).map(|word| (*word).to_owned());
            return word.ok_or_else(|| SettingFault::NotOneOf { words: words.iter().map(|word| (*word).to_owned()).collect() });
        }
        if typed.is_empty() || !typed.bytes().all(|byte| byte.is_ascii_digit()) {
            return Err(SettingFault::NotANumber { value: typed.to_owned() });
        }
        let number = typed.parse::<u32>().ok().filter(|number| (least..=most).contains(number));
        number.map(|number| number.to_string()).ok_or(SettingFault::OutOfBounds { least, most })
    }
}

fn commands(value: &str) -> impl Iterator<Item = &str> {
    value.split(|c: char| c == ',' || c.is_whitespace()).filter(|word| !word.is_empty())
}

fn check_commands(value: &str) -> Result<String, SettingFault> {
    let is_command = |word: &&str| *word == EVERY || (word.len() == 4 && word.bytes().all(|byte| byte.is_ascii_lowercase()));
    if let Some(wrong) = commands(value).find(|word| !is_command(word)) {
        return Err(SettingFault::NotACommand { value: wrong.to_owned() });
    }
    let has = |wanted: &str| commands(value).any(|word| word == wanted || word == EVERY);
    let missing: Vec<String> = ASKED.into_iter().filter(|asked| !has(asked)).map(str::to_owned).collect();
    if missing.is_empty() { Ok(SettingKey::Whitelist.tidy(value)) } else { Err(SettingFault::MustKeep { commands: missing }) }
}
