//! The URL parameters of a list that a page filters itself.

use serde::{Deserialize, Serialize};

use super::{Href, query};

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct ListQuery {
    /// Words that a row must contain.
    pub q: String,
    /// The page number, from 1.
    pub page: String,
}

impl ListQuery {
    pub fn append_to(&self, url: &Href) -> String {
        url.clone().with_params(&query::encode(self)).to_string()
    }

    /// Returns whether each word is in one of a row's texts, ignoring ASCII case.
    pub fn matches(&self, texts: &[&str]) -> bool {
        self.q
            .to_ascii_lowercase()
            .split_whitespace()
            .all(|word| texts.iter().any(|text| text.to_ascii_lowercase().contains(word)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn filter_needs_every_word_and_keeps_other_parameters() {
        let list = ListQuery { q: "Kafka a&b".into(), page: "2".into() };
        assert!(list.matches(&["orders/kafka-0", "/A&B"]) && !list.matches(&["orders/kafka-0"]));
        assert_eq!(
            list.append_to(&crate::from_path("/rules?scope=alpha")),
            "/rules?scope=alpha&q=Kafka+a%26b&page=2"
        );
    }
}
