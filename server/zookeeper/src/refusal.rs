//! Recognises the messages with which a server refuses a four-letter word.

/// Sent by all versions while they have no leader, or haven't synced with it yet.
pub const NOT_SERVING: &str = "This ZooKeeper instance is not currently serving requests";
/// The end of the response to a word that isn't on the whitelist, since 3.4.10.
const NOT_WHITELISTED: &str = "is not executed because it is not in the whitelist.";
/// A refusal is one line. Longer text is a normal response, and isn't searched.
const MAX_REFUSAL_BYTES: usize = 256;

/// The reason why a server refused a four-letter word.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refusal {
    /// The server has no leader, or hasn't synced with it yet.
    NotServing,
    NotWhitelisted,
}

/// Parses a refusal. Returns `None` for any other text.
pub fn parse(text: &str) -> Option<Refusal> {
    if text.len() > MAX_REFUSAL_BYTES {
        None
    } else if text.contains(NOT_SERVING) {
        Some(Refusal::NotServing)
    } else {
        text.contains(NOT_WHITELISTED).then_some(Refusal::NotWhitelisted)
    }
}

/// Returns whether the text is a refusal, including its final newline.
pub fn is_complete(text: &str) -> bool {
    text.ends_with('\n') && parse(text).is_some()
}
