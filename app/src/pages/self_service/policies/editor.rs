//! The page that adds or edits a policy: first the form, then its review.

use leptos::prelude::*;
use menagerie_routes as routes;
use menagerie_view::self_service::policy_form::{
    PoliciesQuery, PolicyEditorPage, PolicyQuery, parse_scope,
};

use super::{fields::policy_form, review::review};
use crate::{
    adaptations::erased,
    components::PageTitle,
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_query},
    ui::Loaded,
};

#[component]
pub fn PolicyEditor() -> impl IntoView {
    let query = use_query::<PolicyQuery>();
    let page = server_fns::page_resource(move || query.get().scope, server_fns::get_policy_editor);
    subscribe_layout();
    view! {
        <PageTitle text=messages().policy_editor.edit />
        <div class="view policies-page">
            <Loaded
                resource=page
                now=|_: &PolicyEditorPage| None
                view=move |page| body(page, &query.get_untracked().scope)
            />
        </div>
    }
}

fn body(PolicyEditorPage { state, preview }: PolicyEditorPage, scope: &str) -> AnyView {
    let text = &messages().policy_editor;
    let target = routes::edit_policy(scope);
    let cancel = match parse_scope(scope) {
        Ok(scope) => routes::policy(&scope),
        Err(_) => routes::policies(&PoliciesQuery::default()),
    };
    let heading = if state.form.is_new() { text.add } else { text.edit };
    let content = match preview {
        Some(preview) => review(&state, &preview, &target, text.save.to_owned()),
        None => policy_form(&state, None, &target, &cancel),
    };
    erased(view! {
        <header class="row">
            <h1>{heading}</h1>
        </header>
        <p class="soft">{text.intro}</p>
        {content}
    })
}
