//! The marks between parts of a text that a page puts together.

/// A language's separators, each with the space that follows it. Full-width marks have their space built in.
pub struct Punctuation {
    /// The space after a sentence or a label, if the language has one.
    pub space: Option<&'static str>,
    pub comma: &'static str,
    pub colon: &'static str,
}

impl Punctuation {
    pub(crate) const ENGLISH: Self = Self { space: Some(" "), comma: ", ", colon: ": " };
    pub(crate) const CHINESE: Self = Self { space: None, comma: "，", colon: "：" };

    /// Joins the sentences that aren't empty.
    pub fn join(&self, sentences: &[impl AsRef<str>]) -> String {
        let sentences: Vec<_> = sentences.iter().map(AsRef::as_ref).filter(|sentence| !sentence.is_empty()).collect();
        sentences.join(self.space.unwrap_or_default())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_english_sentences_are_joined_by_spaces() {
        assert_eq!(Punctuation::ENGLISH.join(&["One.", "", "Two.", ""]), "One. Two.");
        assert_eq!(Punctuation::CHINESE.join(&["一。", "", "二。"]), "一。二。");
    }
}
