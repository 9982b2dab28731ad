//! The language of the sentences in responses. It is task-local, so that conversions from the model
//! stay plain `From` implementations.

use menagerie_i18n::Messages;
use menagerie_model::Language;

/// The request header that selects the language. Many HTTP clients send `Accept-Language` unasked,
/// so that one is ignored.
pub const HEADER: &str = "menagerie-language";

tokio::task_local! {
    static LANGUAGE: Language;
}

/// Runs a future in a language. Tasks that it spawns and streams that it returns use English.
pub fn scope<F: Future>(language: Language, future: F) -> impl Future<Output = F::Output> {
    LANGUAGE.scope(language, future)
}

/// Returns the messages of the enclosing [`scope`], or else the English ones.
pub fn messages() -> &'static Messages {
    Messages::for_language(LANGUAGE.try_with(|language| *language).unwrap_or_default())
}
