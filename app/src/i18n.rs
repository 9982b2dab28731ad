//! The language of the current page, and its messages.

#[cfg(not(feature = "ssr"))]
mod loaded;
#[cfg(test)]
mod tests;

use menagerie_i18n::Words;
use menagerie_model::Language;

#[cfg(not(feature = "ssr"))]
pub use self::loaded::{are_there_for_pages, load_for_pages};

/// The language of the page that is being made or shown. On the server the request's door has put it into the context.
#[cfg(feature = "ssr")]
pub fn language() -> Language {
    leptos::prelude::use_context::<Language>().unwrap_or_default()
}

/// In the browser: that of the document.
#[cfg(not(feature = "ssr"))]
pub fn language() -> Language {
    static OF_DOCUMENT: std::sync::OnceLock<Language> = std::sync::OnceLock::new();
    *OF_DOCUMENT.get_or_init(|| {
        let lang = leptos::prelude::document().document_element().and_then(|html| html.get_attribute("lang"));
        lang.and_then(|tag| Language::from_tag(&tag)).unwrap_or_default()
    })
}

/// The words of the person who reads.
pub fn words() -> &'static Words {
    Words::of(language())
}

/// The server has them all.
#[cfg(feature = "ssr")]
pub const fn are_there_for_pages() -> bool {
    true
}

/// The server has them all.
#[cfg(feature = "ssr")]
pub fn load_for_pages() -> impl Future<Output = bool> {
    std::future::ready(true)
}
