//! The words in a browser. Those of the fleet and the frame come with the program; for all other pages each language has a file.

use std::sync::LazyLock;

use leptos::{
    prelude::{ArcTrigger, Notify, Track},
    wasm_split::SplitLoaderError,
};
use menagerie_i18n::{CHINESE_PAGES, DOWNLOADED_PAGES, ENGLISH_PAGES, PageWords};
use menagerie_model::Language;

use super::language;
use crate::on_demand::on_demand;

static PAGES_CAME: LazyLock<ArcTrigger> = LazyLock::new(ArcTrigger::new);

on_demand! {
    english_pages,
    fn english_pages() -> Result<&'static PageWords, SplitLoaderError> {
        Ok(&ENGLISH_PAGES)
    }
}

on_demand! {
    chinese_pages,
    fn chinese_pages() -> Result<&'static PageWords, SplitLoaderError> {
        Ok(&CHINESE_PAGES)
    }
}

/// Fetches the words of all other pages in the document's language, and answers whether they came.
pub fn load_for_pages() -> impl Future<Output = bool> + Send {
    // A browser has one thread.
    send_wrapper::SendWrapper::new(async {
        let words = match language() {
            Language::English => english_pages().await,
            Language::Chinese => chinese_pages().await,
        };
        let Ok(words) = words else { return false };
        if DOWNLOADED_PAGES.set(words).is_ok() {
            PAGES_CAME.notify();
        }
        true
    })
}

/// Whether those have come. A view that asks is drawn again when they do.
pub fn are_there_for_pages() -> bool {
    PAGES_CAME.track();
    DOWNLOADED_PAGES.get().is_some()
}
