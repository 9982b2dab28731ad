//! Message loading in the browser. The main bundle has the messages of the fleet page and the
//! layout. Each language has one file for an ensemble's overview, and one for all other pages.
//!
//! # Invariants
//!
//! - The fleet page and the layout use only the messages of the main bundle. The overview uses only
//!   those and its own.

use std::sync::LazyLock;

use leptos::{
    prelude::{ArcTrigger, Notify, Track},
    wasm_split::SplitLoaderError,
};
use menagerie_i18n::{
    CHINESE_OVERVIEW, CHINESE_PAGES, DOWNLOADED_OVERVIEW, DOWNLOADED_PAGES, ENGLISH_OVERVIEW,
    ENGLISH_PAGES, OverviewMessages, PageMessages,
};
use menagerie_model::Language;

use super::language;
use crate::adaptations::on_demand;

static PAGES_LOADED: LazyLock<ArcTrigger> = LazyLock::new(ArcTrigger::new);

on_demand! {
    english_overview,
    fn english_overview() -> Result<&'static OverviewMessages, SplitLoaderError> {
        Ok(&ENGLISH_OVERVIEW)
    }
}

on_demand! {
    chinese_overview,
    fn chinese_overview() -> Result<&'static OverviewMessages, SplitLoaderError> {
        Ok(&CHINESE_OVERVIEW)
    }
}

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

/// Downloads the messages of an ensemble's frame and overview in the document's language. Resolves
/// to `false` on failure.
pub fn load_overview_catalogue() -> impl Future<Output = bool> + Send {
    // The browser is single-threaded.
    send_wrapper::SendWrapper::new(async {
        let messages = match language() {
            Language::English => english_overview().await,
            Language::Chinese => chinese_overview().await,
        };
        messages.map(|messages| DOWNLOADED_OVERVIEW.get_or_init(|| messages)).is_ok()
    })
}

/// Like [`load_overview_catalogue`], for all pages.
pub fn load_page_catalogue() -> impl Future<Output = bool> + Send {
    send_wrapper::SendWrapper::new(async {
        let pages = async {
            match language() {
                Language::English => english_pages().await,
                Language::Chinese => chinese_pages().await,
            }
        };
        let (Ok(messages), true) = futures::future::join(pages, load_overview_catalogue()).await
        else {
            return false;
        };
        if DOWNLOADED_PAGES.set(messages).is_ok() {
            PAGES_LOADED.notify();
        }
        true
    })
}

/// Returns whether the page messages have loaded. A view that calls this renders again when they
/// do.
pub fn has_page_catalogue() -> bool {
    PAGES_LOADED.track();
    DOWNLOADED_PAGES.get().is_some()
}
