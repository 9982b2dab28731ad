//! Selects the UI language: the user's choice, then the browser's preference, then English.
//!
//! A page has one language from its first byte, so switching reloads it.

use strum::{EnumIter, IntoEnumIterator, VariantArray};

/// The cookie that stores the user's choice.
pub const COOKIE: &str = "language";

/// A language of the catalogue.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, EnumIter, VariantArray,
)]
pub enum Language {
    #[default]
    English,
    Chinese,
}

impl Language {
    /// Returns the BCP 47 tag, for `<html lang>` and the cookie.
    pub const fn tag(self) -> &'static str {
        match self {
            Language::English => "en",
            Language::Chinese => "zh-Hans",
        }
    }

    /// Returns the language's native name.
    pub const fn name(self) -> &'static str {
        match self {
            Language::English => "English",
            Language::Chinese => "中文",
        }
    }

    /// Returns the name of the lazily loaded wasm chunk that contains this language's messages.
    pub const fn chunk_name(self) -> &'static str {
        match self {
            Language::English => "english",
            Language::Chinese => "chinese",
        }
    }

    /// Returns this language's element of an array in the order of [`Self::VARIANTS`].
    pub const fn select<T>(self, per_language: &[T; Self::VARIANTS.len()]) -> &T {
        &per_language[self as usize]
    }

    pub fn from_tag(tag: &str) -> Option<Self> {
        Self::iter().find(|language| language.tag() == tag)
    }

    /// Returns the best supported language in an `Accept-Language` header, or English if there is
    /// none.
    pub fn from_accept_language(accept: &str) -> Self {
        let mut best = Self::default();
        let mut best_weight = 0.0;
        for (language, weight) in accept.split(',').filter_map(parse_preference) {
            // The first of equal weights wins, and a weight of 0 never does.
            if weight > best_weight {
                best = language;
                best_weight = weight;
            }
        }
        best
    }
}

/// Parses a part such as `zh-CN;q=0.8` into a supported language and its weight.
fn parse_preference(part: &str) -> Option<(Language, f32)> {
    let (tag, rest) = part.split_once(';').unwrap_or((part, ""));
    let weight = match rest.trim().strip_prefix("q=") {
        Some(weight) => weight.parse().ok()?,
        None => 1.0,
    };
    let primary = tag.trim().split('-').next().unwrap_or_default().to_ascii_lowercase();
    let language = Language::iter()
        .find(|language| language.tag().split('-').next() == Some(primary.as_str()))?;
    Some((language, weight))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn highest_weighted_supported_language_wins() {
        for chinese in [
            "zh",
            "zh-CN,zh;q=0.9,en;q=0.8",
            "zh-Hant-TW",
            "fr, zh;q=0.5",
            "en;q=0.3,zh;q=0.7",
            "ZH-cn",
        ] {
            assert_eq!(Language::from_accept_language(chinese), Language::Chinese, "{chinese}");
        }
        for english in
            ["", "*", "en", "en-GB,zh;q=0.9", "fr,de", "zh;q=0", "zh;q=x", "en,zh", ";;;,,,"]
        {
            assert_eq!(Language::from_accept_language(english), Language::English, "{english}");
        }
    }

    #[test]
    fn tags_round_trip() {
        assert!(
            Language::VARIANTS
                .iter()
                .all(|language| Language::from_tag(language.tag()) == Some(*language))
        );
    }
}
