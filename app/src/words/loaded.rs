//! The words in a browser. Each language has two files: one for the fleet and the frame, and one for all other pages.

use std::{
    ops::Deref,
    sync::{LazyLock, OnceLock},
};

use leptos::{
    prelude::{ArcTrigger, Notify, Track},
    wasm_split::{SplitLoaderError, wasm_split},
};

use super::{Language, PageWords, Words, en, language, zh};

static FIRST: OnceLock<&'static Words> = OnceLock::new();
static PAGES: OnceLock<&'static PageWords> = OnceLock::new();
static PAGES_CAME: LazyLock<ArcTrigger> = LazyLock::new(ArcTrigger::new);

#[wasm_split(english, wasm_split_path = leptos::wasm_split, fallible)]
fn english() -> Result<&'static Words, SplitLoaderError> {
    Ok(&en::ENGLISH)
}

#[wasm_split(chinese, wasm_split_path = leptos::wasm_split, fallible)]
fn chinese() -> Result<&'static Words, SplitLoaderError> {
    Ok(&zh::CHINESE)
}

#[wasm_split(english_pages, wasm_split_path = leptos::wasm_split, fallible)]
fn english_pages() -> Result<&'static PageWords, SplitLoaderError> {
    Ok(&en::PAGES)
}

#[wasm_split(chinese_pages, wasm_split_path = leptos::wasm_split, fallible)]
fn chinese_pages() -> Result<&'static PageWords, SplitLoaderError> {
    Ok(&zh::PAGES)
}

/// Fetches the first words of the document's language, and answers whether they came. Nothing may be shown before.
pub async fn load() -> bool {
    let words = match language() {
        Language::English => english().await,
        Language::Chinese => chinese().await,
    };
    words.map(|words| FIRST.get_or_init(|| words)).is_ok()
}

/// The same for the words of all other pages.
pub fn load_for_pages() -> impl Future<Output = bool> + Send {
    // A browser has one thread.
    send_wrapper::SendWrapper::new(async {
        let words = match language() {
            Language::English => english_pages().await,
            Language::Chinese => chinese_pages().await,
        };
        let Ok(words) = words else { return false };
        if PAGES.set(words).is_ok() {
            PAGES_CAME.notify();
        }
        true
    })
}

/// Whether those have come. A view that asks is drawn again when they do.
pub fn are_there_for_pages() -> bool {
    PAGES_CAME.track();
    PAGES.get().is_some()
}

/// The words of the person who reads.
pub fn words() -> &'static Words {
    FIRST.get().copied().unwrap_or_else(|| unreachable!("the words come before the page"))
}

impl Deref for Words {
    type Target = PageWords;

    fn deref(&self) -> &PageWords {
        PAGES.get().copied().unwrap_or_else(|| unreachable!("a page comes with its words"))
    }
}
