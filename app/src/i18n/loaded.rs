//! Message loading in the browser. The main bundle has the messages of the fleet page and the layout. Those of all other pages are in one
//! file per language.
//!
//! # Invariants
//!
//! - The fleet page and the layout use only the messages of the main bundle.

use std::sync::LazyLock;

use leptos::{
    prelude::{ArcTrigger, Notify, Track},
    wasm_split::SplitLoaderError,
};
use menagerie_i18n::{CHINESE_PAGES, DOWNLOADED_PAGES, ENGLISH_PAGES, PageMessages};
use menagerie_model::Language;

use super::language;
use crate::on_demand::on_demand;

static PAGES_LOADED: LazyLock<ArcTrigger> = LazyLock::new(ArcTrigger::new);

on_demand! {
    english_pages,
    fn english_pages() -> Result<&'static PageMessages, SplitLoaderError> {
        Ok(&ENGLISH_PAGES)
    }
}

on_demand! {
    chinese_pages,
    fn chinese_pages() -> Result<&'static PageMessages, SplitLoaderError> {
        Ok(&CHINESE_PAGES)
    }
}

/// Downloads the messages of the other pages in the document's language. Resolves to `false` on failure.
pub fn load_page_catalogue() -> impl Future<Output = bool> + Send {
    // The browser is single-threaded.
    send_wrapper::SendWrapper::new(async {
        let messages = match language() {
            Language::English => english_pages().await,
            Language::Chinese => chinese_pages().await,
        };
        let Ok(messages) = messages else { return false };
        if DOWNLOADED_PAGES.set(messages).is_ok() {
            PAGES_LOADED.notify();
        }
        true
    })
}

/// Returns whether the page messages have loaded. A view that calls this renders again when they do.
pub fn has_page_catalogue() -> bool {
    PAGES_LOADED.track();
    DOWNLOADED_PAGES.get().is_some()
}
