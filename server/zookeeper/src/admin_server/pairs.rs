//! Parses a flat JSON object into borrowed keys and values. `monitor` has about 500, of which only 20 are needed.

use std::{borrow::Cow, fmt};

use serde::{
    Deserialize, Deserializer,
    de::{MapAccess, Visitor},
};
use serde_json::value::RawValue;

/// Keys and values in document order.
#[derive(Default)]
pub(super) struct Pairs<'a>(Vec<(Key<'a>, &'a RawValue)>);

/// A key, copied only if it contains an escape.
#[derive(Deserialize)]
struct Key<'a>(#[serde(borrow)] Cow<'a, str>);

impl<'a> Pairs<'a> {
    /// Iterates over the pairs, without the quotes around string values.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (&str, &str)> {
        let unquote = |raw: &&'a RawValue| raw.get().strip_prefix('"').and_then(|text| text.strip_suffix('"')).unwrap_or(raw.get());
        self.0.iter().map(move |(key, value)| (&*key.0, unquote(value)))
    }
}

impl<'a> Deserialize<'a> for Pairs<'a> {
    fn deserialize<D: Deserializer<'a>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_map(Self::default())
    }
}

impl<'a> Visitor<'a> for Pairs<'a> {
    type Value = Self;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an object")
    }

    fn visit_map<M: MapAccess<'a>>(mut self, mut map: M) -> Result<Self, M::Error> {
        while let Some(pair) = map.next_entry()? {
            self.0.push(pair);
        }
        Ok(self)
    }
}
