//! The settings form and the validated changes derived from it.
//!
//! Omitted settings stay unchanged. An empty value restores the default.

use serde::{Deserialize, Serialize};

use super::{SettingChange, SettingFault, SettingKey, SettingsHome, Values};
use crate::action::create::{CreateFault, Field, FieldFault};

/// The raw form input. It is sent in the URL, so it must contain no secrets.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ConfigureForm {
    #[serde(default)]
    pub typed: Vec<TypedSetting>,
    /// `yes` to apply the change without restarting the members.
    #[serde(default)]
    pub later: String,
    /// `yes` to see the review page.
    #[serde(default)]
    pub review: String,
}

/// The raw input for one setting.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct TypedSetting {
    pub key: SettingKey,
    /// Empty for the default.
    pub value: String,
}

impl ConfigureForm {
    /// Parses the pairs of a query string or form body. Ignores unknown names.
    pub fn from_pairs(pairs: Vec<(String, String)>) -> Self {
        let mut form = Self::default();
        for (name, value) in pairs {
            match (name.as_str(), SettingKey::from_key(&name)) {
                (_, Some(key)) => form.typed.push(TypedSetting { key, value }),
                ("later", _) => form.later = value,
                ("review", _) => form.review = value,
                _ => {}
            }
        }
        form
    }

    /// Builds the form that requests exactly these changes.
    pub fn of(changes: &[SettingChange], later: bool) -> Self {
        let typed = |change: &SettingChange| TypedSetting { key: change.key, value: change.after.clone().unwrap_or_default() };
        Self { typed: changes.iter().map(typed).collect(), later: yes(later), review: yes(true) }
    }

    /// Returns each field's name and value.
    pub fn pairs(&self) -> Vec<(&'static str, String)> {
        let typed = self.typed.iter().map(|typed| (typed.key.key(), typed.value.clone()));
        typed.chain([("later", self.later.clone()), ("review", self.review.clone())]).collect()
    }

    /// Returns whether the user requested the review.
    pub fn is_review(&self) -> bool {
        self.review == "yes"
    }

    pub fn is_later(&self) -> bool {
        self.later == "yes"
    }

    /// Returns the last input for `key`.
    pub fn value(&self, key: SettingKey) -> Option<&str> {
        self.typed.iter().rev().find(|typed| typed.key == key).map(|typed| typed.value.as_str())
    }

    /// Returns the requested changes, or all validation errors.
    pub fn changes(&self, home: SettingsHome, present: &Values) -> Result<Vec<SettingChange>, Vec<CreateFault>> {
        let (mut changes, mut faults) = (Vec::new(), Vec::new());
        for key in SettingKey::ALL {
            let Some(typed) = self.value(key) else { continue };
            let before = present.get(&key);
            match after(home, key, typed, before) {
                Ok(after) if after.as_deref() == before.map(|value| key.tidy(value)).as_deref() => {}
                Ok(after) => changes.push(SettingChange { key, before: before.cloned(), after }),
                Err(fault) => faults.push(CreateFault { field: Field::Setting(key), fault: FieldFault::Setting(fault) }),
            }
        }
        if faults.is_empty() { Ok(changes) } else { Err(faults) }
    }
}

/// Returns the setting's new value. An unchanged value is accepted without validation.
fn after(home: SettingsHome, key: SettingKey, typed: &str, before: Option<&String>) -> Result<Option<String>, SettingFault> {
    let same = before.map_or_else(String::new, |before| key.tidy(before));
    if key.tidy(typed) == same {
        return Ok(before.map(|_| same));
    }
    if home.field(key).is_none() {
        return Err(SettingFault::Ignored);
    }
    match typed.trim() {
        "" if key == SettingKey::Whitelist => key.check("", (0, 0)).map(Some),
        "" if home.default(key).is_none() => Err(SettingFault::Needed),
        // An operator gets the default explicitly, and it already has that value.
        "" if home != SettingsHome::ConfigMap && home.default(key) == Some(same.as_str()) => Ok(Some(same)),
        "" => Ok(None),
        typed => key.check(typed, home.bounds(key).unwrap_or_default()).map(Some),
    }
}

fn yes(is: bool) -> String {
    if is { "yes".to_owned() } else { String::new() }
}
