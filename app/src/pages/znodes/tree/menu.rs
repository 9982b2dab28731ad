//! The tree's context menu.

use leptos::{
    ev::{FocusEvent, KeyboardEvent, MouseEvent},
    html,
    prelude::*,
    wasm_bindgen::JsCast,
    web_sys::{Element, HtmlElement},
};
use menagerie_model::znodes::{ZnodePath, escape_invisible};
use menagerie_routes as routes;
use menagerie_view::znodes::{change::action::ZnodeAction, search::FindQuery};

use super::controls::Controls;
use crate::{
    adaptations::erased,
    i18n::messages,
    pages::znodes::dom::{find, set_px},
};

const FIRST_ITEM: &str = ".context [role=menuitem]";
const LAST_ITEM: &str = ".context [role=menuitem]:last-child";

#[derive(Clone)]
pub struct MenuContent {
    pub paths: Vec<ZnodePath>,
    pub actions: Vec<ZnodeAction>,
    /// The pointer's position in the window.
    pub point: Option<(i32, i32)>,
}

#[component]
pub fn ContextMenu(controls: Controls, content: MenuContent) -> impl IntoView {
    let text = &messages().znodes;
    let explorer = controls.explorer;
    let MenuContent { paths, actions, point } = content;
    let single = if paths.len() == 1 { paths.first().cloned() } else { None };
    let title = match single.as_ref() {
        Some(path) => escape_invisible(path.as_str()),
        None => (text.selected)(paths.len() as u64),
    };
    let menu = NodeRef::<html::Div>::new();
    Effect::new(move |_| {
        if let Some(menu) = menu.get() {
            show(&menu, point);
        }
    });
    let items =
        actions.into_iter().map(|action| action_item(controls, &paths, action)).collect_view();
    let links = single.map(|path| {
        let name = explorer.name.get_value();
        let search = routes::find_znodes(
            &name,
            &FindQuery { path: path.to_string(), ..FindQuery::default() },
        )
        .to_string();
        let export = routes::export_znodes(&name, path.as_str()).to_string();
        view! {
            <a role="menuitem" tabindex="-1" href=search>
                {messages().znode_search.open_below}
            </a>
            <a
                role="menuitem"
                tabindex="-1"
                href=export
                rel="external"
                on:click=move |_| close(controls)
            >
                {messages().znode_change.export}
            </a>
        }
    });
    let copy = move |_: MouseEvent| {
        copy_text(&paths.iter().map(ZnodePath::as_str).collect::<Vec<_>>().join("\n"));
        close(controls);
    };
    let on_key = move |event: KeyboardEvent| {
        event.stop_propagation();
        match event.key().as_str() {
            "ArrowDown" => focus_first(&[".context :focus + [role=menuitem]", FIRST_ITEM]),
            "ArrowUp" => focus_first(&[".context [role=menuitem]:has(+ :focus)", LAST_ITEM]),
            "Home" => focus_first(&[FIRST_ITEM]),
            "End" => focus_first(&[LAST_ITEM]),
            "Escape" | "Tab" => close(controls),
            _ => return,
        }
        event.prevent_default();
    };
    let on_leave = move |event: FocusEvent| {
        let next = event.related_target().and_then(|target| target.dyn_into::<Element>().ok());
        if next.is_none_or(|next| next.matches(FIRST_ITEM) != Ok(true)) {
            controls.menu.try_set(None);
        }
    };
    // Safari doesn't focus a clicked button, so pressing one would count as leaving the menu.
    let keep_focus = |event: MouseEvent| event.prevent_default();
    view! {
        <div
            class="float menu context"
            popover="manual"
            role="menu"
            aria-label=text.menu
            node_ref=menu
            on:keydown=on_key
            on:focusout=on_leave
            on:mousedown=keep_focus
            on:contextmenu=|event| event.prevent_default()
        >
            <p class="cut dim mono" aria-hidden="true">
                {title}
            </p>
            {items}
            <button role="menuitem" tabindex="-1" on:click=copy>
                {text.copy_path}
            </button>
            {links}
        </div>
    }
}

fn action_item(controls: Controls, paths: &[ZnodePath], action: ZnodeAction) -> AnyView {
    let explorer = controls.explorer;
    let label = (messages().znode_change.open)(action);
    // Deleting children takes several rounds, which its page leads through.
    if let (ZnodeAction::Clear, [path]) = (action, paths) {
        let href =
            routes::znode_change(&explorer.name.get_value(), action, path.as_str()).to_string();
        return erased(view! {
            <a class="deletes" role="menuitem" tabindex="-1" href=href>
                {label}
            </a>
        });
    }
    let paths = paths.to_vec();
    let run = move |_: MouseEvent| {
        // The tree gets the focus first, so that the dialog returns it there.
        close(controls);
        explorer.editing.open(action, paths.clone());
    };
    let key = match action {
        ZnodeAction::Move => Some("F2"),
        ZnodeAction::Delete => Some("Del"),
        _ => None,
    };
    let key = key.map(|key| view! { <kbd aria-hidden="true">{key}</kbd> });
    let class = if action == ZnodeAction::Delete { "deletes" } else { "" };
    erased(view! {
        <button class=class role="menuitem" tabindex="-1" on:click=run>
            {label}
            {key}
        </button>
    })
}

fn close(controls: Controls) {
    controls.explorer.tree.focus();
    controls.menu.set(None);
}

/// Shows the menu above everything else, and within the window.
fn show(menu: &HtmlElement, point: Option<(i32, i32)>) {
    // A browser without popovers shows the element anyway.
    let _ = menu.show_popover();
    let (x, y) = point.or_else(below_cursor).unwrap_or_default();
    if let Some(window) = document().document_element() {
        set_px(menu, "left", x.min(window.client_width() - menu.offset_width()).max(0).into());
        set_px(menu, "top", y.min(window.client_height() - menu.offset_height()).max(0).into());
    }
    focus_first(&[FIRST_ITEM]);
}

fn focus_first(selectors: &[&str]) {
    // If focusing fails, the mouse still works.
    let _ = selectors.iter().find_map(|selector| find(selector)).map(|item| item.focus());
}

#[cfg(feature = "hydrate")]
fn below_cursor() -> Option<(i32, i32)> {
    let label = find(".tree .cursor .cut")?.get_bounding_client_rect();
    Some((label.left() as i32, label.bottom() as i32))
}

#[cfg(not(feature = "hydrate"))]
const fn below_cursor() -> Option<(i32, i32)> {
    None
}

/// Copies text or, because pages served over plain HTTP have no clipboard, shows it for copying.
fn copy_text(text: &str) {
    #[cfg(feature = "hydrate")]
    if window().is_secure_context() {
        drop(window().navigator().clipboard().write_text(text));
        return;
    }
    let _ = window().prompt_with_message_and_default(messages().znodes.copy_path, text);
}
