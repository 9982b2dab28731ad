//! Messages about what stands behind a finding.

use menagerie_model::{
    Timestamp,
    ensemble::explanation::{Clue, ClueSource, Explanation, RuledOut},
};

use crate::ensemble::finding::FindingMessages;

pub struct ExplanationMessages {
    /// A clue's member, source and time.
    pub origin: fn(&Clue, Timestamp) -> String,
    /// Replaces the text of a clue that the viewer may not read.
    pub hidden: fn(ClueSource) -> &'static str,
    pub consequences: &'static str,
    pub unknown: &'static str,
    pub ruled_out: fn(&[RuledOut]) -> String,
    pub unread: fn(ClueSource) -> &'static str,
    /// The label of the button that downloads the file for a ticket.
    pub download: &'static str,
}

impl FindingMessages {
    /// Returns the paragraphs that follow the evidence: the consequences, and the state of the
    /// search for the cause.
    pub fn notes(&self, explanation: &Explanation, now: Timestamp) -> Vec<String> {
        let facts = self.join_facts(&explanation.consequences.iter().collect::<Vec<_>>(), now);
        let consequences = (!facts.is_empty())
            .then(|| self.punctuation.join(&[self.explanation.consequences, &facts]));
        self.unknown_cause(explanation).into_iter().chain(consequences).collect()
    }

    /// Says that the cause is unknown, what has been ruled out, and what couldn't be read.
    pub fn unknown_cause(&self, explanation: &Explanation) -> Option<String> {
        let text = &self.explanation;
        let unknown = explanation.unknown.as_ref()?;
        let mut sentences = vec![text.unknown.to_owned()];
        sentences
            .extend((!unknown.ruled_out.is_empty()).then(|| (text.ruled_out)(&unknown.ruled_out)));
        sentences.extend(unknown.unread.iter().map(|source| (text.unread)(*source).to_owned()));
        Some(self.punctuation.join(&sentences))
    }

    /// Returns the evidence and the notes as lines of plain text.
    pub fn details(&self, explanation: &Explanation, now: Timestamp) -> Vec<String> {
        let line = |clue: &Clue| {
            let quote = if clue.text.is_empty() {
                (self.explanation.hidden)(clue.source).to_owned()
            } else {
                clue.quote()
            };
            [&(self.explanation.origin)(clue, now), self.punctuation.colon, &quote].concat()
        };
        explanation.clues.iter().map(line).chain(self.notes(explanation, now)).collect()
    }
}
