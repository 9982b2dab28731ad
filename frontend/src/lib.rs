//! The WebAssembly entry point, which hydrates the server-rendered page. All other browser code
//! belongs in `app`.

// Page types exceed the default limit when components aren't erased, as in release builds.
#![recursion_limit = "256"]

use wasm_bindgen::prelude::wasm_bindgen;

/// Hydrates the page that the server rendered.
#[wasm_bindgen]
pub async fn hydrate() {
    console_error_panic_hook::set_once();
    let root = leptos::prelude::document().document_element();
    let base = root.as_ref().and_then(|root| root.get_attribute("data-base")).unwrap_or_default();
    let is_hydrated = app::hydrate(base).await;
    // Browser tests wait for this attribute. Until it is set, clicks behave as they do without
    // scripts.
    if is_hydrated && let Some(root) = root {
        let _ = root.set_attribute("data-hydrated", "true");
    }
}

/// Does nothing. Its name in the generated JavaScript tells `server/build.rs` how the page was
/// compiled.
#[cfg(erase_components)]
#[wasm_bindgen]
pub fn erases_components() {}
