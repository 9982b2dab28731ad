//! The title of a page, as the browser's tab shows it.
//!
//! # Invariants
//!
//! - The title is computed while its page renders, so a page never gets the title of another
//!   request.

use leptos::{prelude::*, text_prop::TextProp};
use leptos_meta::Title;

use crate::i18n::messages;

/// The page's name followed by the product's.
///
/// The server evaluates it while the page renders, because `<head>` is written later, on a thread
/// whose context may have another request's language, or none.
#[component]
pub fn PageTitle(#[prop(into)] text: TextProp) -> impl IntoView {
    let full_title = move || (messages().shell.title)(&text.get());
    #[cfg(feature = "ssr")]
    let full_title = full_title();
    view! { <Title text=full_title /> }
}
