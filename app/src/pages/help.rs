//! A page of the manual beside its table of contents. The server renders the Markdown, so the
//! browser needs no parser.

use leptos::prelude::*;
use leptos_router::hooks::use_params_map;

use crate::{
    adaptations::erased,
    components::PageTitle,
    i18n::{language, messages},
    server_fns::{self, HelpPage},
    state::subscribe_layout,
    ui::Loaded,
};

#[component]
pub fn Help() -> impl IntoView {
    let params = use_params_map();
    let path = move || params.with(|params| params.get("path").unwrap_or_default());
    let page = server_fns::page_resource(path, server_fns::get_help);
    subscribe_layout();
    view! {
        <PageTitle text=messages().shell.help />
        <Loaded resource=page now=|_: &HelpPage| None view=body />
    }
}

fn body(page: HelpPage) -> AnyView {
    let text = &messages().shell;
    let HelpPage { title, html, contents, is_untranslated } = page;
    let note = is_untranslated.then(|| view! { <p class="dim">{text.help_untranslated}</p> });
    let lang = if is_untranslated { "en" } else { language().tag() };
    erased(view! {
        <PageTitle text=title />
        <div class="help-page">
            <div class="stack">{note} <article lang=lang inner_html=html></article></div>
            <nav class="nav" aria-label=text.help_contents inner_html=contents></nav>
        </div>
    })
}
