//! The browser's entry: it brings the rendered page to life. Nothing else stands here.

// The types of a whole page nest deeper than the compiler's default where components are not erased, as in a release.
#![recursion_limit = "256"]

use wasm_bindgen::prelude::wasm_bindgen;

/// Takes over the page that the server rendered.
#[wasm_bindgen]
pub async fn hydrate() {
    console_error_panic_hook::set_once();
    let root = leptos::prelude::document().document_element();
    let base = root.as_ref().and_then(|root| root.get_attribute("data-base")).unwrap_or_default();
    let is_live = app::hydrate(base).await;
    // Tests of the page wait for this mark: before it a click does what it does without scripts.
    if let Some(root) = root.filter(|_| is_live) {
        let _ = root.set_attribute("data-hydrated", "true");
    }
}

/// Does nothing. Its name in the generated JavaScript tells `server/build.rs` how the page was compiled.
#[cfg(erase_components)]
#[wasm_bindgen]
pub fn erases_components() {}
