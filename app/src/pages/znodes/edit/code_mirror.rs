//! Loads and configures the elements `<znode-editor>` and `<znode-diff>`, whose source is in
//! `frontend/editor`.

use std::sync::atomic::{AtomicBool, Ordering};

use futures::channel::oneshot;
use leptos::{
    prelude::*,
    wasm_bindgen::{JsCast, closure::Closure},
    web_sys::Event,
};
use menagerie_routes as routes;
use serde::Serialize;

use super::Draft;
use crate::i18n::messages;

/// Defines the elements. Returns `None` if the script didn't arrive; the next call tries again.
pub async fn load() -> Option<()> {
    static IS_LOADED: AtomicBool = AtomicBool::new(false);
    if IS_LOADED.load(Ordering::Relaxed) {
        return Some(());
    }
    let (sender, outcome) = oneshot::channel();
    let listener = Closure::once_into_js(move |event: Event| {
        let _ = sender.send(event.type_() == "load");
    });
    let script = document().create_element("script").ok()?;
    script.set_attribute("src", &routes::from_path("/editor/editor.js").to_string()).ok()?;
    for event in ["load", "error"] {
        script.add_event_listener_with_callback(event, listener.unchecked_ref()).ok()?;
    }
    document().head()?.append_child(&script).ok()?;
    outcome.await.ok()?.then(|| IS_LOADED.store(true, Ordering::Relaxed))
}

#[derive(Serialize)]
struct Config<'a> {
    name: &'a str,
    label: &'a str,
    original: &'a str,
    text: &'a str,
    syntax: &'a str,
    phrases: Vec<(&'a str, &'a str)>,
}

/// Returns the property `config` of either element. An element reads it only once.
pub fn config(draft: &Draft, label: &str, original: &str, text: &str) -> String {
    let syntax = draft.syntax.get_untracked();
    let phrases = messages().znode_change.editor_phrases.to_vec();
    let config =
        Config { name: draft.path.name(), label, original, text, syntax: &syntax, phrases };
    serde_json::to_string(&config).unwrap_or_default()
}
