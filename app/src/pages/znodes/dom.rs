//! Direct access to the document, for what markup can't express. None of this runs on the server.

use leptos::{
    prelude::*,
    wasm_bindgen::JsCast,
    web_sys::{Element, Event, HtmlElement},
};

pub fn find(selector: &str) -> Option<HtmlElement> {
    document().query_selector(selector).ok()??.dyn_into().ok()
}

/// Returns the event's target or its nearest ancestor that matches.
pub fn closest(event: &Event, selector: &str) -> Option<Element> {
    event.target()?.dyn_into::<Element>().ok()?.closest(selector).ok()?
}

/// Sets a length through the CSS object model, because the Content-Security-Policy forbids `style`
/// attributes.
pub fn set_px(element: &HtmlElement, property: &str, px: i64) {
    // Only computed styles are read-only.
    let _ = HtmlElement::style(element).set_property(property, &format!("{px}px"));
}

/// Focuses an element without scrolling, which would move another row under the pointer.
pub fn focus_in_place(element: &HtmlElement) {
    #[cfg(feature = "hydrate")]
    {
        let options = web_sys::FocusOptions::new();
        options.set_prevent_scroll(true);
        // If focusing fails, the mouse still works.
        let _ = element.focus_with_options(&options);
    }
    #[cfg(not(feature = "hydrate"))]
    let _ = element;
}

/// Keeps the focus on a link through the next render. Leptos sets all attributes of an erased view
/// anew, and Chromium blurs a link that loses its `href`.
pub fn keep_link_focused() {
    let Some(link) = find(".zn a:focus") else { return };
    request_animation_frame(move || {
        if find("body :focus").is_none() {
            focus_in_place(&link);
        }
    });
}
