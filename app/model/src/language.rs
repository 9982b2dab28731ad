//! Which language a person reads: as they chose, else as their browser wishes, else English. A page has one language from its first byte on;
//! choosing another loads it anew.

/// The cookie that remembers a choice.
pub const COOKIE: &str = "language";

/// A language of the catalogue.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Language {
    #[default]
    English,
    Chinese,
}

impl Language {
    /// All of them.
    pub const ALL: [Language; 2] = [Language::English, Language::Chinese];

    /// Its tag (BCP 47), for `<html lang>` and the cookie.
    pub const fn tag(self) -> &'static str {
        match self {
            Language::English => "en",
            Language::Chinese => "zh-Hans",
        }
    }

    /// Its name, in itself.
    pub const fn name(self) -> &'static str {
        match self {
            Language::English => "English",
            Language::Chinese => "中文",
        }
    }

    /// The part of the page's program that has its words (`words/loaded.rs`).
    pub const fn part(self) -> &'static str {
        match self {
            Language::English => "english",
            Language::Chinese => "chinese",
        }
    }

    /// Its own of one for each language, in the order of [`Self::ALL`].
    pub const fn own<T>(self, each: &[T; Self::ALL.len()]) -> &T {
        &each[self as usize]
    }

    /// The language with that tag.
    pub fn from_tag(tag: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|language| language.tag() == tag)
    }

    /// What a browser wishes by `Accept-Language`: the best of what there is, English where it wishes none of it.
    pub fn wished(accept: &str) -> Self {
        let wish = |part: &str| {
            let (tag, rest) = part.split_once(';').unwrap_or((part, ""));
            let weight = rest.trim().strip_prefix("q=").map_or(Some(1.0), |q| q.parse::<f32>().ok()).filter(|q| *q > 0.0)?;
            let primary = tag.trim().split('-').next().unwrap_or_default().to_ascii_lowercase();
            let language = Self::ALL.into_iter().find(|language| language.tag().split('-').next() == Some(primary.as_str()))?;
            Some((weight, language))
        };
        // Of equal wishes the first counts.
        let best = accept.split(',').filter_map(wish).reduce(|best, next| if next.0 > best.0 { next } else { best });
        best.map(|(_, language)| language).unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_browsers_best_wish_counts() {
        for chinese in ["zh", "zh-CN,zh;q=0.9,en;q=0.8", "zh-Hant-TW", "fr, zh;q=0.5", "en;q=0.3,zh;q=0.7", "ZH-cn"] {
            assert_eq!(Language::wished(chinese), Language::Chinese, "{chinese}");
        }
        for english in ["", "*", "en", "en-GB,zh;q=0.9", "fr,de", "zh;q=0", "zh;q=x", "en,zh", ";;;,,,"] {
            assert_eq!(Language::wished(english), Language::English, "{english}");
        }
    }

    #[test]
    fn every_tag_leads_back() {
        assert!(Language::ALL.iter().all(|language| Language::from_tag(language.tag()) == Some(*language)));
    }
}
