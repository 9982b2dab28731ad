//! The language of the current page, and its messages.

#[cfg(not(feature = "ssr"))]
mod loaded;
#[cfg(test)]
mod tests;

use menagerie_i18n::{Messages, punctuation::Punctuation};
use menagerie_model::Language;

#[cfg(not(feature = "ssr"))]
pub use self::loaded::{has_page_catalogue, load_overview_catalogue, load_page_catalogue};

/// Returns the language of the page being rendered, which the request handler has put into the
/// context.
#[cfg(feature = "ssr")]
pub fn language() -> Language {
    leptos::prelude::use_context::<Language>().unwrap_or_default()
}

/// Returns the document's language.
#[cfg(not(feature = "ssr"))]
pub fn language() -> Language {
    static DOCUMENT_LANGUAGE: std::sync::OnceLock<Language> = std::sync::OnceLock::new();
    *DOCUMENT_LANGUAGE.get_or_init(|| {
        let lang = leptos::prelude::document()
            .document_element()
            .and_then(|html| html.get_attribute("lang"));
        lang.and_then(|tag| Language::from_tag(&tag)).unwrap_or_default()
    })
}

/// Returns the messages in the current language.
pub fn messages() -> &'static Messages {
    Messages::for_language(language())
}

/// Returns the separators of the current language.
pub fn punctuation() -> &'static Punctuation {
    &messages().shell.punctuation
}

/// Returns `true`: the server has all messages compiled in.
#[cfg(feature = "ssr")]
pub const fn has_page_catalogue() -> bool {
    true
}

/// Resolves to `true` at once: the server has all messages compiled in.
#[cfg(feature = "ssr")]
pub fn load_page_catalogue() -> impl Future<Output = bool> {
    std::future::ready(true)
}

#[cfg(feature = "ssr")]
pub use load_page_catalogue as load_overview_catalogue;
