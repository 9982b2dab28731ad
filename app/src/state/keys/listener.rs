//! The browser's implementation of keyboard shortcuts.

use std::cell::Cell;

use leptos::{ev, prelude::*};
use wasm_bindgen::JsCast;
use web_sys::{
    Element, HtmlDetailsElement, HtmlDialogElement, HtmlElement, KeyboardEvent, MouseEvent,
};

/// The local storage key of the setting that disables shortcuts.
const STORAGE_KEY: &str = "keys";

/// The selector of the open menu.
const OPEN_MENU: &str = "details:is(.facet, .burger)[open]";

/// Listens on the window until the current owner is disposed.
pub fn listen() {
    let was_g = Cell::new(false);
    let handle = window_event_listener(ev::keydown, move |event| {
        if event.key() == "Escape" {
            handle_escape(&event);
            return;
        }
        if event.key() == "k"
            && (event.ctrl_key() || event.meta_key())
            && click("[data-go='search']")
        {
            event.prevent_default();
            return;
        }
        if is_typing(&event)
            || event.ctrl_key()
            || event.meta_key()
            || event.alt_key()
            || are_shortcuts_off()
        {
            return;
        }
        let after_g = was_g.replace(event.key() == "g");
        let is_handled = match (after_g, event.key().as_str()) {
            (true, key @ ("f" | "i" | "o" | "a" | "s" | "h")) => {
                click(&format!("[data-go='{key}']"))
            }
            (false, "j") => focus_row(1),
            (false, "k") => focus_row(-1),
            (false, "/") => focus("main [type=search]"),
            (false, "t") => focus("main [role=tree]"),
            (false, "?") => show_shortcuts(),
            (false, key @ ("r" | "s" | "u" | "b" | "e" | "p" | "c")) => {
                click(&format!("main [data-key='{key}']"))
            }
            _ => false,
        };
        if is_handled {
            event.prevent_default();
        }
    });
    let clicks = window_event_listener(ev::click, |event| close_menu_on_click(&event));
    on_cleanup(move || {
        handle.remove();
        clicks.remove();
    });
}

/// Focuses the new page after a navigation, so that screen readers announce it and Tab starts
/// there.
pub fn focus_page() {
    // The page has rendered by the next frame.
    request_animation_frame(|| {
        if !focus("main [autofocus]") {
            focus("#main");
        }
    });
}

/// Focuses a lazily loaded page once it has loaded. Leaves the focus alone on the initial,
/// server-rendered page.
pub fn focus_lazy_page() {
    if find("html[data-hydrated]").is_some() {
        focus_page();
    }
}

/// Closes the open menu on a click outside it or on one of its links.
fn close_menu_on_click(event: &MouseEvent) {
    let Some(target) = event.target().and_then(|target| target.dyn_into::<Element>().ok()) else {
        return;
    };
    let Some(menu) = find(OPEN_MENU).and_then(|menu| menu.dyn_into::<HtmlDetailsElement>().ok())
    else {
        return;
    };
    let on_link = target.closest("a").ok().flatten().is_some();
    if on_link || !menu.contains(Some(&target)) {
        menu.set_open(false);
    }
}

/// Closes the open menu, or else leaves the focused field, or else cancels the plan. The browser
/// closes dialogs itself.
fn handle_escape(event: &KeyboardEvent) {
    let menu = find(OPEN_MENU).and_then(|menu| menu.dyn_into::<HtmlDetailsElement>().ok());
    if let Some(menu) = menu {
        menu.set_open(false);
        let summary = menu
            .query_selector("summary")
            .ok()
            .flatten()
            .and_then(|e| e.dyn_into::<HtmlElement>().ok());
        // If focusing fails, the focus stays where the menu was.
        let _ = summary.map(|summary| summary.focus());
    } else if is_typing(event) {
        let field = event.target().and_then(|target| target.dyn_into::<HtmlElement>().ok());
        let _ = field.map(|field| field.blur());
    } else if find("dialog[open]").is_none() && !are_shortcuts_off() {
        click("main [data-key='Escape']");
    }
}

/// Returns whether shortcuts are disabled in this browser.
pub fn are_shortcuts_off() -> bool {
    storage().and_then(|storage| storage.get_item(STORAGE_KEY).ok().flatten()).as_deref()
        == Some("off")
}

/// Disables or enables shortcuts in this browser.
pub fn set_shortcuts_off(off: bool) {
    if let Some(storage) = storage() {
        // If storage fails, the setting is lost. There is nowhere to report that.
        let _ = if off {
            storage.set_item(STORAGE_KEY, "off")
        } else {
            storage.remove_item(STORAGE_KEY)
        };
    }
}

fn storage() -> Option<web_sys::Storage> {
    window().local_storage().ok().flatten()
}

fn is_typing(event: &KeyboardEvent) -> bool {
    let target = event.target().and_then(|t| t.dyn_into::<HtmlElement>().ok());
    target.is_some_and(|t| {
        matches!(t.tag_name().as_str(), "INPUT" | "TEXTAREA" | "SELECT") || t.is_content_editable()
    })
}

fn find(selector: &str) -> Option<HtmlElement> {
    document().query_selector(selector).ok().flatten().and_then(|e| e.dyn_into().ok())
}

fn click(selector: &str) -> bool {
    find(selector).is_some_and(|element| {
        element.click();
        true
    })
}

fn focus(selector: &str) -> bool {
    find(selector).is_some_and(|element| element.focus().is_ok())
}

fn show_shortcuts() -> bool {
    let dialog = find("#keys").and_then(|e| e.dyn_into::<HtmlDialogElement>().ok());
    dialog.is_some_and(|dialog| dialog.open() || dialog.show_modal().is_ok())
}

/// Focuses the next or previous row.
fn focus_row(offset: i32) -> bool {
    let Ok(rows) = document().query_selector_all("main .go") else { return false };
    let rows: Vec<Element> =
        (0..rows.length()).filter_map(|i| rows.get(i)?.dyn_into().ok()).collect();
    let active = document().active_element();
    let index = rows.iter().position(|row| active.as_ref() == Some(row)).map(|index| index as i32);
    let last = rows.len() as i32 - 1;
    let next = match index {
        Some(index) => (index + offset).clamp(0, last),
        None if offset > 0 => 0,
        None => last,
    };
    rows.get(next as usize)
        .and_then(|row| row.dyn_ref::<HtmlElement>())
        .is_some_and(|row| row.focus().is_ok())
}
