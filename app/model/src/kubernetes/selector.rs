//! Label selectors for ensembles, in kubectl syntax: `team=orders,tier!=test,backup`.

use std::{collections::BTreeMap, fmt, str::FromStr};

use serde::{Deserialize, Serialize};

/// The labels of an object.
pub type Labels = BTreeMap<String, String>;

/// A list of terms that must all match. An empty selector matches everything.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Selector(Vec<Term>);

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Term {
    key: String,
    /// `None` matches any value.
    value: Option<String>,
    is_negated: bool,
}

/// The error for a string that isn't a valid selector.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("expected labels like `team=orders,tier!=test`")]
pub struct SelectorError;

/// Maximum length of a selector, in bytes.
const MAX_LEN: usize = 1_000;

impl Selector {
    pub const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns whether an object with these labels matches.
    pub fn selects(&self, labels: &Labels) -> bool {
        self.0.iter().all(|term| term.matches(labels))
    }
}

impl Term {
    fn matches(&self, labels: &Labels) -> bool {
        let has_label = labels
            .get(&self.key)
            .is_some_and(|value| self.value.as_ref().is_none_or(|expected| expected == value));
        has_label != self.is_negated
    }
}

impl FromStr for Selector {
    type Err = SelectorError;

    fn from_str(text: &str) -> Result<Self, SelectorError> {
        if text.len() > MAX_LEN {
            return Err(SelectorError);
        }
        let terms = text.split(',').map(str::trim).filter(|term| !term.is_empty()).map(parse_term);
        let mut terms: Vec<Term> = terms.collect::<Option<_>>().ok_or(SelectorError)?;
        terms.sort();
        terms.dedup();
        Ok(Self(terms))
    }
}

fn parse_term(text: &str) -> Option<Term> {
    let (key, value, is_negated) = match text.split_once('=') {
        Some((key, value)) => match key.strip_suffix('!') {
            Some(key) => (key, Some(value), true),
            None => (key, Some(value.strip_prefix('=').unwrap_or(value)), false),
        },
        None => match text.strip_prefix('!') {
            Some(key) => (key, None, true),
            None => (text, None, false),
        },
    };
    let key = key.trim();
    let value = value.map(str::trim);
    if key.is_empty() || !is_valid(key) || !value.is_none_or(is_valid) {
        return None;
    }
    Some(Term { key: key.into(), value: value.map(Into::into), is_negated })
}

fn is_valid(text: &str) -> bool {
    text.chars().all(|c| c.is_ascii_alphanumeric() || "-_./".contains(c))
}

impl fmt::Display for Selector {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, Term { key, value, is_negated }) in self.0.iter().enumerate() {
            let comma = if index > 0 { "," } else { "" };
            let not = if *is_negated { "!" } else { "" };
            match value {
                Some(value) => write!(f, "{comma}{key}{not}={value}"),
                None => write!(f, "{comma}{not}{key}"),
            }?;
        }
        Ok(())
    }
}

impl TryFrom<String> for Selector {
    type Error = SelectorError;

    fn try_from(text: String) -> Result<Self, SelectorError> {
        text.parse()
    }
}

impl From<Selector> for String {
    fn from(selector: Selector) -> Self {
        selector.to_string()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn selector_matches_like_kubectl() {
        let labels = Labels::from([
            ("team".into(), "orders".into()),
            ("app.kubernetes.io/name".into(), "zookeeper".into()),
        ]);
        let selects =
            |text: &str| text.parse::<Selector>().map(|selector| selector.selects(&labels));
        for text in
            ["", " team = orders , ", "team==orders,tier!=test", "app.kubernetes.io/name", "!tier"]
        {
            assert_eq!(selects(text), Ok(true), "{text}");
        }
        for text in ["team=shop", "team!=orders", "tier", "!team", "team=", "team=orders,tier=1"] {
            assert_eq!(selects(text), Ok(false), "{text}");
        }
        for text in ["team: orders", "team in (a,b)", "=a", "!", "team=a b", "团队=a"] {
            assert_eq!(selects(text), Err(SelectorError), "{text}");
        }
    }

    #[test]
    fn all_short_selectors_round_trip() {
        const LETTERS: [char; 6] = ['a', 'b', '=', '!', ',', ' '];
        let text = |number: usize| {
            (0..6).map(|place| LETTERS[number / 6_usize.pow(place) % 6]).collect::<String>()
        };
        let parsed: Vec<Selector> =
            (0..6_usize.pow(6)).filter_map(|number| text(number).parse().ok()).collect();
        assert!(parsed.len() > 1_000);
        assert!(
            parsed.iter().all(|selector| selector.to_string().parse().as_ref() == Ok(selector))
        );
    }
}
