//! The values that a form began with, by which a submission changes only what its user changed.
//!
//! A form that edits stored values carries them in one hidden field. If its action takes omitted
//! fields as unchanged, [`Original::edited`] drops those that the user left alone. If it replaces
//! all values, [`Original::rebase`] fills those in with what is stored by then. A submission
//! without that field, such as a link, counts as edited throughout.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize, de::DeserializeOwned};
use serde_json::Value;

/// The original text of each field that wasn't empty, as a JSON object. Empty if unknown. It
/// appears in URLs, like the form itself.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Original(String);

/// A form together with its hidden field.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct WithOriginal<T> {
    #[serde(flatten)]
    pub form: T,
    #[serde(default)]
    pub original: Original,
}

/// The hidden field, as a URL has it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct OriginalQuery {
    pub original: Original,
}

/// How a field lists the entries that users add and remove one by one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ListFormat {
    Commas,
    Lines,
    /// Lines of `key=value`, at most one for each key.
    Pairs,
    /// Lines of `scheme:id:permissions`. ZooKeeper would grant an identity the permissions of all
    /// its lines.
    Acl,
}

impl ListFormat {
    const fn separator(self) -> &'static str {
        if matches!(self, Self::Commas) { "," } else { "\n" }
    }

    /// Returns the part of an entry that only one entry may have.
    fn key(self, entry: &str) -> &str {
        let parts = match self {
            Self::Commas | Self::Lines => None,
            Self::Pairs => entry.split_once('='),
            Self::Acl => entry.rsplit_once(':'),
        };
        parts.map_or(entry, |(key, _)| key.trim_end())
    }

    /// Adds to and removes from the stored entries what the user added to and removed from the
    /// original ones.
    ///
    /// If both have changed the entry of one key, the user's change wins.
    pub fn merge(self, original: &str, input: &str, stored: &str) -> String {
        if is_same(original, stored) {
            return input.to_owned();
        }
        let [original, input, stored]: [Vec<&str>; 3] = [original, input, stored].map(|text| {
            text.split(self.separator()).map(str::trim).filter(|entry| !entry.is_empty()).collect()
        });
        let [was_listed, is_entered, is_stored] =
            [&original, &input, &stored].map(|list| list.iter().copied().collect::<BTreeSet<_>>());
        let edited: BTreeSet<&str> =
            was_listed.symmetric_difference(&is_entered).map(|entry| self.key(entry)).collect();
        let kept = stored
            .into_iter()
            .filter(|entry| is_entered.contains(entry) || !edited.contains(self.key(entry)));
        let added = input
            .into_iter()
            .filter(|entry| !was_listed.contains(entry) && !is_stored.contains(entry));
        kept.chain(added).collect::<Vec<_>>().join(self.separator())
    }
}

impl Original {
    pub const FIELD: &str = "original";

    pub fn new<'a>(fields: impl IntoIterator<Item = (&'a str, &'a str)>) -> Self {
        let fields: BTreeMap<&str, &str> =
            fields.into_iter().filter(|(_, text)| !text.is_empty()).collect();
        Self(serde_json::to_string(&fields).unwrap_or_default())
    }

    /// Takes the text fields of a form.
    pub fn of(form: &impl Serialize) -> Self {
        Self::new(text_fields(form).iter().map(|(name, text)| (name.as_str(), text.as_str())))
    }

    pub fn from_field(text: &str) -> Self {
        Self(text.to_owned())
    }

    pub fn from_pairs(pairs: &[(String, String)]) -> Self {
        pairs
            .iter()
            .find(|(name, _)| name == Self::FIELD)
            .map(|(_, text)| Self::from_field(text))
            .unwrap_or_default()
    }

    pub fn as_str(&self) -> &str {
        &self.0
    }

    pub const fn is_unknown(&self) -> bool {
        self.0.is_empty()
    }

    fn fields(&self) -> Option<BTreeMap<String, String>> {
        serde_json::from_str(&self.0).ok()
    }

    /// Returns a field's original text, or `None` if the original values are unknown.
    pub fn get(&self, name: &str) -> Option<String> {
        Some(self.fields()?.remove(name).unwrap_or_default())
    }

    /// Returns whether the user is known to have left a field alone.
    pub fn is_untouched(&self, name: &str, input: &str) -> bool {
        self.get(name).is_some_and(|original| is_same(&original, input))
    }

    /// Returns the pairs that the user has edited.
    pub fn edited(&self, mut pairs: Vec<(String, String)>) -> Vec<(String, String)> {
        pairs.retain(|(name, input)| !self.is_untouched(name, input));
        pairs
    }

    /// Applies the user's edits to the form of what is stored now. If both have changed a field
    /// that is no list, the user's value wins.
    pub fn rebase<T: Clone + Serialize + DeserializeOwned>(
        &self,
        input: &T,
        current: &T,
        lists: &[(&str, ListFormat)],
    ) -> T {
        let (Some(original), Ok(Value::Object(mut merged))) =
            (self.fields(), serde_json::to_value(input))
        else {
            return input.clone();
        };
        let (entered, stored) = (text_fields(input), text_fields(current));
        for name in original.keys().chain(stored.keys()) {
            let [original, entered, stored] = [&original, &entered, &stored]
                .map(|fields| fields.get(name).map_or("", String::as_str));
            let text = match lists.iter().find(|(list, _)| *list == name.as_str()) {
                _ if is_same(original, entered) => stored.to_owned(),
                Some((_, format)) => format.merge(original, entered, stored),
                None => continue,
            };
            merged.insert(name.clone(), text.into());
        }
        serde_json::from_value(Value::Object(merged)).unwrap_or_else(|_| input.clone())
    }
}

fn text_fields(form: &impl Serialize) -> BTreeMap<String, String> {
    let Ok(Value::Object(fields)) = serde_json::to_value(form) else { return BTreeMap::new() };
    fields
        .into_iter()
        .filter_map(|(name, value)| Some((name, value.as_str()?.to_owned())))
        .collect()
}

/// Ignores the carriage returns that browsers add, and white space at the ends.
fn is_same(original: &str, input: &str) -> bool {
    original.trim().lines().eq(input.trim().lines())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::alerts::receiver::ReceiverForm;

    #[test]
    fn list_gets_the_edits_of_both() {
        for (original, input, stored, expected) in [
            ("a,b", "a, b, c", "a,b,d", "a,b,d,c"),
            ("a,b", "b", "a,d", "d"),
            ("a", "a,c", "a,c", "a,c"),
            ("a", "b; c", "a", "b; c"),
        ] {
            assert_eq!(
                ListFormat::Commas.merge(original, input, stored),
                expected,
                "{original} {input} {stored}"
            );
        }
    }

    #[test]
    fn users_entry_replaces_one_of_the_same_key_that_was_edited_meanwhile() {
        for (format, original, input, stored, expected) in [
            (ListFormat::Pairs, "team=a", "team = b", "team=c\ntier=1", "tier=1\nteam = b"),
            (ListFormat::Pairs, "team=a\ntier=1", "tier=1", "team=c\ntier=2", "tier=2"),
            (
                ListFormat::Acl,
                "ip:fd00::/8:r",
                "ip:fd00::/8:rw",
                "ip:fd00::/8:ra\nsasl:ann:r",
                "sasl:ann:r\nip:fd00::/8:rw",
            ),
            (ListFormat::Lines, "pool=a", "pool=b", "pool=c", "pool=c\npool=b"),
        ] {
            assert_eq!(format.merge(original, input, stored), expected, "{format:?} {input}");
        }
    }

    #[test]
    fn rebase_keeps_the_stored_value_of_an_untouched_field() {
        let form = |severity: &str, labels: &str, language: &str| ReceiverForm {
            severity: severity.into(),
            labels: labels.into(),
            language: language.into(),
            replace: true,
            ..ReceiverForm::default()
        };
        let (input, stored) = (form("", "", " en "), form("critical", "tier=1", "zh"));
        assert_eq!(
            Original::of(&form("warning", "", "en")).rebase(&input, &stored, &[]),
            form("", "tier=1", "zh")
        );
        assert_eq!(Original::default().rebase(&input, &stored, &[]), input);
    }
}
