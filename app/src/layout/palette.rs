//! The command palette: a combobox in a dialog. The field is in the main bundle, so that nothing
//! typed is lost while the code of the results downloads.

use leptos::{
    ev::{KeyboardEvent, MouseEvent},
    html,
    prelude::*,
    task::spawn_local,
    wasm_split::SplitLoaderError,
    web_sys::Element,
};
use menagerie_routes as routes;

use crate::{
    adaptations::{erased, memo, on_demand, reactive},
    components::{PaletteState, palette_results},
    i18n::{load_page_catalogue, messages, punctuation},
};

type RenderFn = fn(PaletteState) -> AnyView;

on_demand! {
    palette,
    fn palette_code() -> Result<RenderFn, SplitLoaderError> {
        Ok(palette_results)
    }
}

/// Opens each time that `openings` grows. Renders nothing before that.
#[component]
pub fn Palette(openings: RwSignal<u32>) -> impl IntoView {
    let is_used = memo(move || openings.get() > 0);
    reactive(move || is_used().then(|| dialog(PaletteState::new(openings))))
}

fn dialog(state: PaletteState) -> impl IntoView {
    let text = &messages().search;
    let node = NodeRef::<html::Dialog>::new();
    let results = RwSignal::<RenderFn>::new(loading);
    let is_loaded = StoredValue::new(false);
    Effect::new(move |_| {
        state.openings.track();
        let Some(element) = node.get() else { return };
        state.set_term(String::new());
        // This fails only if the dialog is open already.
        let _ = element.show_modal();
        spawn_local(async move {
            let (code, has_messages) =
                futures::future::join(palette_code(), load_page_catalogue()).await;
            if is_loaded.try_get_value() == Some(false) {
                let code = if has_messages { code.ok() } else { None };
                is_loaded.set_value(code.is_some());
                results.set(code.unwrap_or(not_loaded));
            }
        });
    });
    let close = move || {
        if let Some(element) = node.get_untracked() {
            element.close();
        }
    };
    let on_key = move |event: KeyboardEvent| {
        // The page's shortcuts must not see these keys: Escape would cancel the plan behind the
        // dialog.
        event.stop_propagation();
        match event.key().as_str() {
            // An input method uses the arrows and Enter to choose characters.
            _ if event.is_composing() => return,
            "ArrowDown" => state.move_by(1),
            "ArrowUp" => state.move_by(-1),
            "Enter" if event_target::<Element>(&event).tag_name() == "INPUT" => {
                state.is_confirmed.set(true)
            }
            "k" if event.ctrl_key() || event.meta_key() => close(),
            _ => return,
        }
        event.prevent_default();
    };
    // A click on the backdrop has the dialog as its target.
    let on_click = move |event: MouseEvent| {
        if event_target::<Element>(&event).matches("dialog, button, a, a *").unwrap_or_default() {
            close();
        }
    };
    let has_options = move || state.count.get() > 0;
    view! {
        <dialog
            class="float palette"
            aria-label=text.title
            node_ref=node
            on:keydown=on_key
            on:click=on_click
        >
            <input
                role="combobox"
                aria-label=text.hint
                placeholder=text.hint
                autocomplete="off"
                autocapitalize="off"
                spellcheck="false"
                aria-autocomplete="list"
                aria-controls="palette-options"
                aria-expanded=move || has_options().to_string()
                aria-activedescendant=move || {
                    has_options().then(|| PaletteState::option_id(state.active.get()))
                }
                prop:value=move || state.term.get()
                on:input:target=move |event| state.set_term(event.target().value())
            />
            {reactive(move || results.get()(state))}
            <div class="more">
                <span>{text.examples}</span>
                <button type="button" class="btn s end">
                    {messages().shell.close}
                </button>
            </div>
        </dialog>
    }
}

fn loading(_: PaletteState) -> AnyView {
    erased(view! { <p role="status">{messages().shell.working}</p> })
}

fn not_loaded(_: PaletteState) -> AnyView {
    let text = &messages().shell;
    erased(view! {
        <p role="alert">
            {text.not_loaded_detail}{punctuation().space}
            <a rel="external" href=routes::search().to_string()>
                {text.retry}
            </a>
        </p>
    })
}
