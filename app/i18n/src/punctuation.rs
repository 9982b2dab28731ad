//! The marks between parts of a text that a page puts together.

/// A language's separators, each with the space that follows it. Full-width marks have their space
/// built in.
pub struct Punctuation {
    /// The space after a sentence or a label, if the language has one.
    pub space: Option<&'static str>,
    pub comma: &'static str,
    pub colon: &'static str,
}

impl Punctuation {
    /// Joins the sentences that aren't empty.
    pub fn join(&self, sentences: &[impl AsRef<str>]) -> String {
        let sentences: Vec<_> =
            sentences.iter().map(AsRef::as_ref).filter(|sentence| !sentence.is_empty()).collect();
        sentences.join(self.space.unwrap_or_default())
    }
}

#[cfg(test)]
mod tests {
    use menagerie_model::Language;

    use crate::Messages;

    #[test]
    fn only_english_sentences_are_joined_by_spaces() {
        assert_eq!(
            Messages::for_language(Language::English)
                .shell
                .punctuation
                .join(&["One.", "", "Two.", ""]),
            "One. Two."
        );
        assert_eq!(
            Messages::for_language(Language::Chinese).shell.punctuation.join(&["一。", "", "二。"]),
            "一。二。"
        );
    }
}
